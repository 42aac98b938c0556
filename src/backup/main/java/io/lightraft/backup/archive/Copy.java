package io.lightraft.backup.archive;

import io.lightraft.common.Disks;
import io.lightraft.common.LargeFiles;
import io.lightraft.sql.apply.DatabaseCopies;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * The header of a database copy in a backup. In the stored file, the SQLite file follows it.
 *
 * @param term the term of the last entry applied to the copy
 * @param bytes the length of the SQLite file
 */
public record Copy(BackupOrigin origin, long index, long term, long bytes) {

    private static final String KIND = "copy 1";
    private static final int BUFFER_BYTES = 1 << 18;

    /**
     * Writes this header and the SQLite file to the stream.
     *
     * @param file a self-contained SQLite file
     */
    public void writeTo(OutputStream stream, Path file) throws IOException {
        try (DataOutputStream out = PackedFile.begin(stream, KIND, this)) {
            if (Files.copy(file, out) != bytes) {
                throw new IOException(file + " changed while it was being read");
            }
        }
    }

    public static Copy readHead(InputStream stream) throws IOException {
        try (DataInputStream in = PackedFile.open(stream, KIND)) {
            return PackedFile.head(in, Copy.class);
        }
    }

    /** Receives frequent updates on how many bytes of the SQLite file have been unpacked. */
    public interface Watcher {
        void read(long bytes, long of);
    }

    /** Reads a copy to its end, to find out whether it is damaged. */
    static Copy check(InputStream stream) throws IOException {
        try (DataInputStream in = PackedFile.open(stream, KIND)) {
            return PackedFile.head(in, Copy.class).unpack(in, OutputStream.nullOutputStream(), (bytes, of) -> {});
        }
    }

    /**
     * Unpacks a copy.
     *
     * @param file the file to create; it must not exist yet
     * @throws IOException if the copy is damaged, its format is unknown to this release, or the disk is too full
     */
    static Copy readFrom(InputStream stream, Path file, Watcher watcher) throws IOException {
        try (DataInputStream in = PackedFile.open(stream, KIND)) {
            Copy head = PackedFile.head(in, Copy.class);
            DatabaseCopies.checkDiskSpace(head.bytes(), Disks.directoryOf(file));
            try (OutputStream out = LargeFiles.create(file)) {
                return head.unpack(in, out, watcher);
            }
        }
    }

    private Copy unpack(InputStream in, OutputStream out, Watcher watcher) throws IOException {
        long done = 0;
        byte[] buffer = new byte[BUFFER_BYTES];
        for (int count = in.read(buffer); count >= 0; count = in.read(buffer)) {
            out.write(buffer, 0, count);
            done += count;
            watcher.read(done, bytes);
        }
        if (done != bytes) {
            throw new IOException("the database copy has " + done + " bytes, expected " + bytes);
        }
        return this;
    }
}
