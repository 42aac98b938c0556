package io.lightraft.node.storage.segment;

import io.lightraft.raft.log.LogEnd;

/** A place in the log: an entry's index and its term. */
public record LogPoint(long index, long term) {

    public static final LogPoint START = new LogPoint(0, 0);

    public LogEnd asEnd() {
        return new LogEnd(index, term);
    }
}
