package io.lightraft.node.transport.stream;

import io.lightraft.node.transport.frame.Frame;
import io.lightraft.node.transport.frame.FrameHandler;
import io.lightraft.node.transport.frame.ProtocolException;
import java.util.concurrent.TimeUnit;

/** A stream of frames from a peer, which this node has accepted. */
public final class InboundStream {

    /** What arrives of a line at once, before its first packet is lost, doesn't show that the rest will follow. */
    private static final long SLOW_LINE_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    private final StreamHead head;
    private final String lineage;
    private final PeerLink link;
    private final FrameHandler handler;
    private final long selfId;
    private boolean superseded;

    // These belong to the thread that reads.
    private boolean withinLine;
    private long lineStartNanos;

    public InboundStream(StreamHead head, String lineage, PeerLink link, FrameHandler handler, long selfId) {
        this.head = head;
        this.lineage = lineage;
        this.link = link;
        this.handler = handler;
        this.selfId = selfId;
    }

    public StreamHead head() {
        return head;
    }

    /** The lineage of the sender's data when it opened the stream. */
    public String lineage() {
        return lineage;
    }

    public PeerLink link() {
        return link;
    }

    public void heard() {
        link.heard(head.lane());
        long now = link.heardAt(head.lane());
        if (!withinLine) {
            withinLine = true;
            lineStartNanos = now;
        } else if (now - lineStartNanos > SLOW_LINE_NANOS) {
            link.heardMore();
        }
    }

    public void lineEnded() {
        withinLine = false;
    }

    long silentNanos() {
        return System.nanoTime() - link.heardAt(head.lane());
    }

    /**
     * Hands a frame on, unless a newer stream has taken this one's place.
     *
     * @throws ProtocolException when the frame was meant for another node
     */
    public void deliver(Frame frame) throws ProtocolException {
        if (frame instanceof Frame.Raft raft && raft.message().to() != selfId) {
            throw new ProtocolException(
                    "received a message for Raft id " + raft.message().to() + ", but this node has Raft id " + selfId);
        }
        link.sendAfter(() -> handOn(frame));
    }

    private synchronized void handOn(Frame frame) {
        if (!superseded) {
            link.delivered(frame);
            handler.received(head.from(), frame);
        }
    }

    /** Marks the stream as replaced. From then on none of its frames reaches the handler, though lines may be read. */
    synchronized void supersede() {
        superseded = true;
    }

    public synchronized boolean isSuperseded() {
        return superseded;
    }
}
