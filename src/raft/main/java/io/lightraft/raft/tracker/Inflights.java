package io.lightraft.raft.tracker;

import java.util.ArrayDeque;
import java.util.Deque;

/** The window of appends that are under way to one peer, oldest first, bounded in number and in payload bytes. */
public final class Inflights {

    private record Append(long lastIndex, long bytes) {}

    private final int maxMessages;
    private final long maxBytes;
    private final Deque<Append> appends = new ArrayDeque<>();
    private long bytes;

    /**
     * Creates an empty window.
     *
     * @param maxBytes the limit on the payload in flight, 0 for no limit
     */
    public Inflights(int maxMessages, long maxBytes) {
        this.maxMessages = maxMessages;
        this.maxBytes = maxBytes;
    }

    /** Records that an append up to {@code lastIndex} was sent. Must not be called when {@link #isFull}. */
    public void add(long lastIndex, long payloadBytes) {
        if (isFull()) {
            throw new IllegalStateException("too many append messages are in flight");
        }
        appends.addLast(new Append(lastIndex, payloadBytes));
        bytes += payloadBytes;
    }

    /** Removes the appends up to {@code index}, which the peer has acknowledged. */
    public void freeUpTo(long index) {
        while (!appends.isEmpty() && appends.getFirst().lastIndex() <= index) {
            bytes -= appends.removeFirst().bytes();
        }
    }

    /** Whether a limit is reached. The last append that was added may exceed the byte limit. */
    public boolean isFull() {
        return appends.size() >= maxMessages || (maxBytes != 0 && bytes >= maxBytes);
    }

    public int count() {
        return appends.size();
    }

    void clear() {
        appends.clear();
        bytes = 0;
    }
}
