package io.lightraft.raft.confchange;

import io.lightraft.raft.api.Entry;
import io.lightraft.raft.api.EntryType;
import java.util.List;

/**
 * A membership change, carried by an entry of the log.
 *
 * @param legacy whether it is written as {@link EntryType#CONF_CHANGE}, which holds exactly one change
 * @param changes the changes, applied in this order; an empty list leaves the joint configuration
 * @param context the proposer's own data; the core never reads it
 */
public record ConfChange(boolean legacy, Transition transition, List<Change> changes, byte[] context) {

    private static final byte[] NO_CONTEXT = {};

    /** How to get from the old membership to the new one. */
    public enum Transition {
        /** Directly for a single change. Otherwise through a joint configuration that is left automatically. */
        AUTO(0),
        /** Through a joint configuration that is left automatically. */
        JOINT_IMPLICIT(1),
        /** Through a joint configuration that stays until {@link #leaveJoint()} is proposed. */
        JOINT_EXPLICIT(2);

        private final int number;

        Transition(int number) {
            this.number = number;
        }

        /** The number that stands for this constant in an entry of the log. */
        int number() {
            return number;
        }

        static Transition of(int number) {
            return switch (number) {
                case 0 -> AUTO;
                case 1 -> JOINT_IMPLICIT;
                case 2 -> JOINT_EXPLICIT;
                default -> throw new IllegalArgumentException("unknown membership transition " + number);
            };
        }
    }

    /** What happens to one member. */
    public enum Kind {
        ADD_VOTER(0),
        REMOVE(1),
        /** Leaves the membership as it is. The actual update is in the context. */
        UPDATE(2),
        ADD_LEARNER(3);

        private final int number;

        Kind(int number) {
            this.number = number;
        }

        /** The number that stands for this constant in an entry of the log. */
        int number() {
            return number;
        }

        static Kind of(int number) {
            return switch (number) {
                case 0 -> ADD_VOTER;
                case 1 -> REMOVE;
                case 2 -> UPDATE;
                case 3 -> ADD_LEARNER;
                default -> throw new IllegalArgumentException("unknown membership change type " + number);
            };
        }
    }

    /** One change of one member; {@code nodeId} 0 changes nothing. */
    public record Change(Kind kind, long nodeId) {}

    public ConfChange {
        changes = List.copyOf(changes);
        if (legacy && (changes.size() != 1 || transition != Transition.AUTO)) {
            throw new IllegalArgumentException(
                    "a legacy membership change must have exactly one change and no transition");
        }
    }

    public static ConfChange of(Transition transition, List<Change> changes) {
        return new ConfChange(false, transition, changes, NO_CONTEXT);
    }

    public static ConfChange of(Kind kind, long nodeId) {
        return of(Transition.AUTO, List.of(new Change(kind, nodeId)));
    }

    public static ConfChange legacy(Kind kind, long nodeId) {
        return new ConfChange(true, Transition.AUTO, List.of(new Change(kind, nodeId)), NO_CONTEXT);
    }

    public static ConfChange leaveJoint() {
        return of(Transition.AUTO, List.of());
    }

    public EntryType entryType() {
        return legacy ? EntryType.CONF_CHANGE : EntryType.CONF_CHANGE_V2;
    }

    /** Whether this change leaves the joint configuration. */
    public boolean leavesJoint() {
        return transition == Transition.AUTO && changes.isEmpty();
    }

    /** Whether this change goes through a joint configuration. */
    public boolean entersJoint() {
        return transition != Transition.AUTO || changes.size() > 1;
    }

    /** Whether the leader leaves this change's joint configuration automatically. */
    public boolean autoLeave() {
        return transition != Transition.JOINT_EXPLICIT;
    }

    /** Encodes this change as the data of a log entry. */
    public byte[] encode() {
        return ConfChangeCodec.encode(this);
    }

    /**
     * Decodes an entry of type {@link EntryType#CONF_CHANGE} or {@link EntryType#CONF_CHANGE_V2}.
     *
     * @throws IllegalArgumentException when the data is not a membership change
     */
    public static ConfChange decode(Entry entry) {
        return ConfChangeCodec.decode(entry.type(), entry.data());
    }
}
