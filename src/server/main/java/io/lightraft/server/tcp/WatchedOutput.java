package io.lightraft.server.tcp;

import java.io.IOException;
import java.io.OutputStream;
import java.net.Socket;
import java.util.concurrent.locks.ReentrantLock;

/**
 * The output of an nc session. It lets a watchdog find out whether a write hangs and whether the client is still there, as
 * java.net has no write timeout, and a busy session doesn't read. Written by the thread that runs the session's work.
 */
final class WatchedOutput extends OutputStream {

    private final Socket wire;
    private final OutputStream out;
    private final ReentrantLock writing = new ReentrantLock();
    private volatile long lastWriteNanos = System.nanoTime();

    WatchedOutput(OutputStream out, Socket wire) {
        this.out = out;
        this.wire = wire;
    }

    @Override
    public void write(int b) throws IOException {
        write(new byte[] {(byte) b}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int offset, int length) throws IOException {
        lastWriteNanos = System.nanoTime(); // before the lock is taken, or a new write would look stuck
        writing.lock();
        try {
            out.write(bytes, offset, length);
        } finally {
            writing.unlock();
        }
    }

    boolean isStuckFor(long nanos) {
        return writing.isLocked() && isSilentFor(nanos);
    }

    /** Whether the last write began more than this long ago. */
    boolean isSilentFor(long nanos) {
        return System.nanoTime() - lastWriteNanos > nanos;
    }

    /**
     * Probes the client with a byte of TCP urgent data, which it doesn't see unless it asks for it. If the client is
     * gone, its machine resets the connection, and the next call returns false. Use this sparingly: TCP has one urgent
     * byte at a time, and an earlier one that the client has not reached yet becomes part of the text.
     */
    boolean reachesClient() {
        if (!writing.tryLock()) {
            return true;
        }
        try {
            wire.sendUrgentData(0);
            return true;
        } catch (IOException e) {
            return false;
        } finally {
            writing.unlock();
        }
    }
}
