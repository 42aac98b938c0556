package io.lightraft.jdbc.hrana;

import java.io.IOException;
import java.io.OutputStream;
import java.util.concurrent.locks.ReentrantLock;

/** A socket's output. A write blocks if the node doesn't read, and has no timeout, so a {@link SocketWatch} ends it. */
final class SocketOutput extends OutputStream {

    /** Each piece that the network takes is a sign of life. */
    private static final int PIECE_BYTES = 64 << 10;

    private final OutputStream out;
    private final SocketWatch watch;
    private final ReentrantLock lock = new ReentrantLock();

    SocketOutput(OutputStream out, SocketWatch watch) {
        this.out = out;
        this.watch = watch;
    }

    @Override
    public void write(int one) throws IOException {
        write(new byte[] {(byte) one}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int offset, int length) throws IOException {
        write(bytes, offset, length, Deadline.NONE);
    }

    void write(byte[] bytes, int offset, int length, Deadline deadline) throws IOException {
        watch.beginWait(deadline);
        lock.lock();
        try {
            for (int left = length; left > 0; left -= PIECE_BYTES) {
                out.write(bytes, offset + length - left, Math.min(PIECE_BYTES, left));
                watch.heard(TimeoutPolicy.Report.WORKING);
            }
        } catch (IOException e) {
            throw watch.explain(e);
        } finally {
            lock.unlock();
            watch.endWait();
        }
    }

    /** Writes a byte, unless a request is being written. May be called from any thread. */
    void writeUnlessBusy(byte one) throws IOException {
        if (lock.tryLock()) {
            try {
                out.write(one);
            } finally {
                lock.unlock();
            }
        }
    }
}
