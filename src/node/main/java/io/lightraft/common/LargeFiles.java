package io.lightraft.common;

import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Writes large files no faster than the disk takes them. The system would otherwise collect gigabytes, and each sync of
 * the Raft log would wait behind those for a second or more.
 */
public final class LargeFiles {

    private static final long BYTES_PER_SYNC = 16 << 20;

    private LargeFiles() {}

    /** Call it whenever a file has grown from one length to another. */
    public static void syncIfDue(Path file, long bytesBefore, long bytes) throws IOException {
        if (bytes / BYTES_PER_SYNC > bytesBefore / BYTES_PER_SYNC) {
            Disks.sync(file);
        }
    }

    /**
     * Empties a file piece by piece, if it exists. Deleting gigabytes at once can keep a disk from syncing for seconds.
     * Nobody else may have the file open.
     */
    public static void empty(Path file) throws IOException {
        if (!Files.exists(file)) {
            return;
        }
        try (RandomAccessFile open = new RandomAccessFile(file.toFile(), "rw")) { // an interrupt would close a channel
            for (long bytes = open.length(); bytes > 0; bytes = open.length()) {
                open.setLength(Math.max(0, bytes - BYTES_PER_SYNC));
            }
        }
    }

    /** Writes a stream to a file that doesn't exist yet. Its end is not synced. */
    public static void copy(InputStream content, Path file) throws IOException {
        try (OutputStream out = create(file)) {
            content.transferTo(out);
        }
    }

    /** Opens a private file that doesn't exist yet. */
    public static OutputStream create(Path file) throws IOException {
        return syncing(PrivateFiles.create(file), file);
    }

    /** Wraps a stream that writes a file from its beginning. */
    public static OutputStream syncing(OutputStream stream, Path file) {
        return new FilterOutputStream(stream) {
            private long written;

            @Override
            public void write(int b) throws IOException {
                write(new byte[] {(byte) b}, 0, 1);
            }

            @Override
            public void write(byte[] source, int offset, int length) throws IOException {
                out.write(source, offset, length);
                written += length;
                syncIfDue(file, written - length, written);
            }
        };
    }
}
