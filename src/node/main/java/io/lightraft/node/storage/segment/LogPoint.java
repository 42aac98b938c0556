package io.lightraft.node.storage.segment;

/** A place in the log: an entry's index and its term. */
public record LogPoint(long index, long term) {

    public static final LogPoint START = new LogPoint(0, 0);
}
