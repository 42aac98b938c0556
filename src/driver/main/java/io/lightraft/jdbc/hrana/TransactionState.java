package io.lightraft.jdbc.hrana;

/** The state of a session's transaction, as the end of a reply reports it. */
public enum TransactionState {
    NONE,
    /** It has neither written nor locked anything. */
    READING,
    /** It has something to commit, and doesn't hold the write lock. */
    WRITING,
    /** It holds the write lock. */
    LOCKED,
    /** It was rolled back, and statements fail until the client ends it. */
    FAILED,
    /** It is in any of the other states but {@link #NONE}, and the node has not said in which. */
    OPEN;

    static TransactionState of(int code) {
        return switch (code) {
            case 0 -> NONE;
            case 'R' -> READING;
            case 'W' -> WRITING;
            case 'L' -> LOCKED;
            case 'F' -> FAILED;
            default -> OPEN;
        };
    }
}
