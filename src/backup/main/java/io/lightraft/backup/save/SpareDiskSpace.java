package io.lightraft.backup.save;

import io.lightraft.sql.apply.DatabaseCopies;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;

/** Keeps backup copies from filling a node's disk: the last free space is reserved for the log. */
record SpareDiskSpace(Path directory) {

    private static final long BYTES = 256L << 20;

    /**
     * Checks that a file of this size fits on the disk besides the reserve.
     *
     * @throws IOException if it doesn't
     */
    void checkFor(long bytes) throws IOException {
        DatabaseCopies.checkDiskSpace(bytes + BYTES, directory);
    }

    /** Throws if the reserve is no longer free. Call this regularly while writing a file to the directory. */
    void check() {
        try {
            checkFor(0);
        } catch (IOException e) {
            throw new UncheckedIOException("the test restore was aborted: not enough disk space in " + directory, e);
        }
    }
}
