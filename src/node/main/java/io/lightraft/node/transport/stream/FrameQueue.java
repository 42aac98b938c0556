package io.lightraft.node.transport.stream;

import io.lightraft.node.transport.frame.Frame;
import io.lightraft.raft.api.Entry;
import io.lightraft.raft.api.Message;
import java.util.ArrayDeque;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** The frames that wait for one stream's sender. Many threads add, one at a time removes. Bounded by count and by bytes. */
final class FrameQueue {

    /** How long a frame that can wait is held back. Usually the next entries come sooner. */
    private static final int GATHER_MILLIS = 2;

    /** About how much a frame's line takes besides its payload, and each entry or command in it. */
    private static final long BYTES_PER_FRAME = 100;

    private static final long BYTES_PER_ITEM = 20;

    /** What became of an offered frame. */
    enum Outcome {
        QUEUED,
        /** Dropped, as the first one since the queue was last empty. */
        FIRST_DROPPED,
        DROPPED
    }

    private final int maxFrames;
    private final long maxBytes;
    private final ArrayDeque<Frame> frames = new ArrayDeque<>();
    private long bytes;
    private boolean overflowing;
    /** Whether a frame is queued that can't wait for others. */
    private boolean urgent;
    /** Whether this stream has frames that can wait. On the others, being patient would only cost a wake-up. */
    private boolean gathers;

    /** Whether the sender keeps sleeping as long as no urgent frame is queued. */
    private boolean patient;

    /** How many threads are between {@link #beginQuiet} and {@link #endQuiet}. */
    private int quiet;

    private boolean woken;

    FrameQueue(int maxFrames, long maxBytes) {
        this.maxFrames = maxFrames;
        this.maxBytes = maxBytes;
    }

    /**
     * Adds a frame, or drops it if the queue is full.
     *
     * @param canWait whether the frame may wait a moment to go with the next one, which saves waking the sender and the
     *     peer
     */
    synchronized Outcome offer(Frame frame, boolean canWait) {
        long size = approximateBytes(frame);
        // A frame that is larger than the bound must still get through, alone.
        boolean exceedsBytes = !frames.isEmpty() && bytes + size > maxBytes;
        if (frames.size() >= maxFrames || exceedsBytes) {
            Outcome outcome = overflowing ? Outcome.DROPPED : Outcome.FIRST_DROPPED;
            overflowing = true;
            return outcome;
        }
        frames.add(frame);
        bytes += size;
        urgent |= !canWait;
        gathers |= canWait;
        boolean isSenderNeeded = urgent || !patient;
        if (isSenderNeeded && quiet == 0) {
            notifyAll();
        }
        return Outcome.QUEUED;
    }

    /** Lets new frames leave the sender asleep, until {@link #endQuiet}, because the caller will try to write them. */
    synchronized void beginQuiet() {
        quiet++;
    }

    synchronized void endQuiet() {
        quiet--;
        if (!frames.isEmpty()) {
            notifyAll();
        }
    }

    /** The next frame, or null at once when there is none. */
    synchronized @Nullable Frame poll() {
        Frame frame = frames.poll();
        if (frame == null) {
            overflowing = false;
            urgent = false;
        } else {
            bytes -= approximateBytes(frame);
        }
        return frame;
    }

    /** Waits for a frame, the timeout or {@link #wake}. Returns whether there is a frame. */
    synchronized boolean await(long waitMillis) throws InterruptedException {
        patient = gathers;
        boolean wasWoken = patient && waitFor(() -> urgent, GATHER_MILLIS);
        patient = false;
        if (!wasWoken) {
            waitFor(() -> !frames.isEmpty(), waitMillis);
        }
        return !frames.isEmpty();
    }

    /** Waits, whatever is queued, until the time is over or {@link #wake} is called. */
    synchronized void pause(long waitMillis) throws InterruptedException {
        waitFor(() -> false, waitMillis);
    }

    /** Waits for the condition, the timeout or {@link #wake}. Returns whether {@link #wake} was called. */
    private boolean waitFor(BooleanSupplier condition, long waitMillis) throws InterruptedException {
        long deadline = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(waitMillis);
        long left = waitMillis;
        while (!condition.getAsBoolean() && !woken && left > 0) {
            wait(left);
            left = TimeUnit.NANOSECONDS.toMillis(deadline - System.nanoTime());
        }
        boolean wasWoken = woken;
        woken = false;
        return wasWoken;
    }

    /** Ends the sender's current wait, or its next one if it isn't waiting. */
    synchronized void wake() {
        woken = true;
        notifyAll();
    }

    synchronized void clear() {
        frames.clear();
        bytes = 0;
        overflowing = false;
        urgent = false;
    }

    /** Estimates the length of a frame's line. It has to be cheap, as it runs on the raft loop. */
    static long approximateBytes(Frame frame) {
        long payload = 0;
        int items = 0;
        if (frame instanceof Frame.Proposals proposals) {
            items = proposals.commands().size();
            for (byte[] command : proposals.commands()) {
                payload += command.length;
            }
        } else if (frame instanceof Frame.Raft raft) {
            List<Entry> entries = List.of();
            if (raft.message() instanceof Message.AppendEntries append) {
                entries = append.entries();
            } else if (raft.message() instanceof Message.Propose propose) {
                entries = propose.entries();
            } else if (raft.message() instanceof Message.InstallSnapshot install) {
                payload = install.snapshot().data().length;
            }
            items = entries.size();
            for (Entry entry : entries) {
                payload += entry.data().length;
            }
        }
        long base64Bytes = payload * 4 / 3;
        return BYTES_PER_FRAME + items * BYTES_PER_ITEM + base64Bytes;
    }
}
