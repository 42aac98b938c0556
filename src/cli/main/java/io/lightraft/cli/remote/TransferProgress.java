package io.lightraft.cli.remote;

import io.lightraft.cli.command.ProgressLine;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.util.concurrent.TimeUnit;

/** Prints once a second how much of a long stream has been read. */
final class TransferProgress extends FilterInputStream {

    private static final long INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final long bytes;
    private final ProgressLine line;
    private long soFar;
    private boolean complete;
    private long nextNanoTime = System.nanoTime() + INTERVAL_NANOS;
    private boolean shown;

    /**
     * @param bytes the expected length, or -1 if it is unknown
     */
    TransferProgress(InputStream in, long bytes, PrintStream out) {
        super(in);
        this.bytes = bytes;
        line = new ProgressLine(out);
    }

    /** Whether the stream has been read to its end. */
    boolean isComplete() {
        return complete;
    }

    @Override
    public int read() throws IOException {
        int value = super.read();
        count(value < 0 ? -1 : 1);
        return value;
    }

    @Override
    public int read(byte[] buffer, int offset, int length) throws IOException {
        int count = super.read(buffer, offset, length);
        count(count);
        return count;
    }

    /** @param more what a read has returned: a number of bytes, or -1 at the end */
    private void count(int more) {
        if (soFar == 0) {
            delayNextReport(); // connecting doesn't count
        }
        soFar += Math.max(0, more);
        complete = more < 0 || soFar == bytes;
        if (!complete && System.nanoTime() - nextNanoTime > 0) {
            line.show(report());
            shown = true;
            delayNextReport();
        } else if (complete && shown) {
            line.show(report());
            line.close();
            shown = false;
        }
    }

    private void delayNextReport() {
        nextNanoTime = System.nanoTime() + INTERVAL_NANOS;
    }

    private String report() {
        String total = bytes < 0 ? "" : " of " + (bytes >> 20);
        return (soFar >> 20) + total + " MiB";
    }
}
