package io.lightraft.jdbc.hrana;

import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.util.function.BooleanSupplier;

/** A socket's input, which waits until a deadline or until its {@link SocketWatch} gives up. */
final class SocketInput extends InputStream {

    /** How often a read that waits asks whether to give up. */
    private static final int CHECK_MILLIS = 500;

    private final InetSocketAddress node;
    private final Socket socket;
    private final InputStream in;
    private final SocketWatch watch;
    private Deadline deadline = Deadline.NONE;
    private Deadline overtime = Deadline.PASSED;
    private long maxSilenceMillis;
    private BooleanSupplier isReplaced = () -> false;

    SocketInput(InetSocketAddress node, Socket socket, SocketWatch watch) throws IOException {
        this.node = node;
        this.socket = socket;
        this.watch = watch;
        in = socket.getInputStream();
    }

    void setDeadline(Deadline newDeadline) {
        deadline = newDeadline;
    }

    /** Lets reads pass their deadline until this one, as long as the node is at work. */
    void allowOvertime(Deadline until) {
        overtime = until;
    }

    /** Makes reading fail when the node sends nothing for this long, even if it is alive. 0 means no limit. */
    void limitSilence(long millis) {
        maxSilenceMillis = millis;
    }

    /** Until {@link #keepWaiting}, makes a waiting read fail when another node has replaced this one as the leader. */
    void giveUpIf(BooleanSupplier nodeIsReplaced) {
        isReplaced = nodeIsReplaced;
    }

    void keepWaiting() {
        isReplaced = () -> false;
    }

    @Override
    public int read() throws IOException {
        byte[] one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : Byte.toUnsignedInt(one[0]);
    }

    @Override
    public int read(byte[] bytes, int offset, int length) throws IOException {
        watch.beginWait(Deadline.NONE); // a read times out by itself, and leaves the socket open
        try {
            int count = readInTime(bytes, offset, length);
            watch.heard(TimeoutPolicy.Report.WORKING);
            return count;
        } catch (IOException e) {
            throw watch.explain(e);
        } finally {
            watch.endWait();
        }
    }

    private int readInTime(byte[] bytes, int offset, int length) throws IOException {
        for (long silentMillis = CHECK_MILLIS; ; silentMillis += CHECK_MILLIS) {
            socket.setSoTimeout((int) Math.max(1, Math.min(deadline.remainingMillis(), CHECK_MILLIS)));
            try {
                return in.read(bytes, offset, length);
            } catch (SocketTimeoutException e) {
                checkAfterSilence(silentMillis, e);
            }
        }
    }

    /** Throws if it is time to stop waiting. */
    private void checkAfterSilence(long silentMillis, SocketTimeoutException timeout) throws IOException {
        if (deadline.hasPassed() && watch.isNodeWorking()) {
            deadline = Deadline.in(CHECK_MILLIS).or(overtime);
        }
        boolean silentTooLong = maxSilenceMillis > 0 && silentMillis >= maxSilenceMillis;
        if (deadline.hasPassed() || silentTooLong) {
            throw timeout;
        } else if (isReplaced.getAsBoolean()) {
            throw new IOException(node + " is not responding, and another node has become the leader", timeout);
        }
    }
}
