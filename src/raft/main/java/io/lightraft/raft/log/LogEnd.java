package io.lightraft.raft.log;

/** The last entry of a log. It decides which of two logs is more up to date (Raft §5.4.1). */
public record LogEnd(long index, long term) {
    public boolean isAtLeast(LogEnd other) {
        return term > other.term || (term == other.term && index >= other.index);
    }
}
