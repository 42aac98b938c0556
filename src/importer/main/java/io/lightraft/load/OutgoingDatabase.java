package io.lightraft.load;

import io.lightraft.node.api.ReplicaException;
import io.lightraft.sql.Session;
import io.lightraft.sql.command.Command;
import io.lightraft.sql.command.Sha256;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.DigestInputStream;
import java.util.zip.Deflater;
import java.util.zip.DeflaterInputStream;
import org.jspecify.annotations.Nullable;

/**
 * A loaded database that is being written to the log, part by part. Its file is deleted as soon as the log has all of it,
 * as every node needs that space for the new database. Until then it can be cancelled.
 */
final class OutgoingDatabase extends InputStream {

    /** The deflater's buffer size. With the default of 512 bytes, compressing takes 50% longer. */
    private static final int BUFFER_BYTES = 64 << 10;

    private final Path file;
    private @Nullable InputStream in;
    private volatile boolean cancelled;

    private OutgoingDatabase(Path file, Session session) {
        this.file = file;
        try {
            in = Files.newInputStream(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        session.setCanceller(() -> cancelled = true);
    }

    static Command.Load command(Path file, boolean replace, Session session) throws IOException {
        return new Command.Load(
                replace, Files.size(file), sha256(file), () -> packed(new OutgoingDatabase(file, session)));
    }

    static InputStream packed(InputStream in) {
        Deflater deflater = new Deflater(Deflater.BEST_SPEED);
        return new DeflaterInputStream(in, deflater, BUFFER_BYTES) {
            @Override
            public void close() throws IOException {
                deflater.end(); // the stream frees only a deflater that it has created itself
                super.close();
            }
        };
    }

    private static byte[] sha256(Path file) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            DigestInputStream digested = new DigestInputStream(in, Sha256.begin());
            digested.transferTo(OutputStream.nullOutputStream());
            return digested.getMessageDigest().digest();
        }
    }

    @Override
    public int read() throws IOException {
        byte[] one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : one[0] & 0xFF;
    }

    @Override
    public int read(byte[] buffer, int offset, int length) throws IOException {
        if (cancelled) {
            throw new ReplicaException.Rejected("the load was cancelled. Nothing was changed.");
        }
        int count = in == null ? -1 : in.read(buffer, offset, length);
        if (count < 0) {
            close();
            Files.deleteIfExists(file);
        }
        return count;
    }

    @Override
    public void close() throws IOException {
        if (in != null) {
            in.close();
            in = null;
        }
    }
}
