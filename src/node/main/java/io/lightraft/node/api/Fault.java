package io.lightraft.node.api;

import java.util.Locale;

/** What is wrong with a running node. A node with several faults reports the one that comes first here. */
public enum Fault {
    QUARANTINE("its data is wrong"),
    /** It waits for disk space, is stuck at an entry, or runs a statement that can't be interrupted. */
    BLOCKED("it can't apply entries"),
    LOG_STALLED("its disk does not respond"),
    APPLY_STALLED("its database does not respond"),
    RECEIVE_STALLED("it receives no entries"),
    SEND_STALLED("entries don't pass between it and its followers"),
    FORWARD_STALLED("its clients' writes don't reach the leader"),
    LOG_SLOW("its disk syncs much more slowly than the others"),
    APPLY_SLOW("it applies entries much more slowly than the others"),
    RECEIVE_SLOW("it receives entries much later than the others"),
    LOW_DISK_SPACE("its disk is almost full"),
    WRONG_CLOCK("its clock differs from the majority's"),
    NONE("it works");

    private final String description;
    private final String label = name().toLowerCase(Locale.ROOT);

    Fault(String description) {
        this.description = description;
    }

    /** Returns the fault with this label. One that only a later release knows counts as {@link #BLOCKED}. */
    public static Fault ofLabel(String label) {
        for (Fault fault : values()) {
            if (fault.label.equals(label)) {
                return fault;
            }
        }
        return BLOCKED;
    }

    /** The name in metrics and between nodes. */
    public String label() {
        return label;
    }

    /** A clause about the node, without a full stop. */
    public String description() {
        return description;
    }

    /** Whether the node makes no progress while others could, so that requests in flight may never be answered. */
    public boolean isStalled() {
        return this == LOG_STALLED
                || this == APPLY_STALLED
                || this == RECEIVE_STALLED
                || this == SEND_STALLED
                || this == FORWARD_STALLED;
    }

    /** Whether the node makes progress, but far less than the others. */
    public boolean isSlow() {
        return this == LOG_SLOW || this == APPLY_SLOW || this == RECEIVE_SLOW;
    }

    /** Whether the node keeps up with the others all the same. */
    public boolean keepsUp() {
        return this == NONE || this == WRONG_CLOCK || this == LOW_DISK_SPACE;
    }
}
