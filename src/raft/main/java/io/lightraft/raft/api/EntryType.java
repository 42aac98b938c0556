package io.lightraft.raft.api;

/** What an entry of the log carries. */
public enum EntryType {
    /** A command for the state machine, or the empty entry that a new leader appends first (Raft §8). */
    NORMAL(0),
    /** A membership change of one server. Kept for etcd's test files; new clusters write {@link #CONF_CHANGE_V2}. */
    CONF_CHANGE(1),
    /** A membership change, possibly of several servers through a joint configuration (Raft §6). */
    CONF_CHANGE_V2(2);

    private final int number;

    EntryType(int number) {
        this.number = number;
    }

    /** The number that stands for this type on disk and on the wire. */
    public int number() {
        return number;
    }

    /**
     * Returns the type with this number.
     *
     * @throws IllegalArgumentException if there is none
     */
    public static EntryType of(int number) {
        return switch (number) {
            case 0 -> NORMAL;
            case 1 -> CONF_CHANGE;
            case 2 -> CONF_CHANGE_V2;
            default -> throw new IllegalArgumentException("unknown log entry type " + number);
        };
    }
}
