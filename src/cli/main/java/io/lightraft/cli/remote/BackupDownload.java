package io.lightraft.cli.remote;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.lightraft.jdbc.hrana.NodeResponse;
import io.lightraft.sql.command.Sha256;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.Base64;
import java.util.zip.GZIPInputStream;
import java.util.zip.ZipException;

/**
 * Receives a backup, and checks that it is one, and whole. HTTP can't be trusted with that: a proxy may end a cut
 * response properly, or answer with a page of its own.
 *
 * @param text whether it is SQL text, and not a SQLite file
 * @param packed whether it is compressed with gzip
 */
public record BackupDownload(boolean text, boolean packed) {

    public static final BackupDownload FILE = new BackupDownload(false, false);
    public static final BackupDownload SQL = new BackupDownload(true, false);

    private static final byte[] SQL_BEGINNING = "PRAGMA foreign_keys=OFF;\nBEGIN TRANSACTION;\n".getBytes(US_ASCII);
    private static final byte[] SQL_END = "\nCOMMIT;\n".getBytes(US_ASCII);
    private static final byte[] FILE_BEGINNING = "SQLite format 3\0".getBytes(US_ASCII);

    private static final int PAGE_SIZE_OFFSET = 16;
    private static final int PAGE_COUNT_OFFSET = 28;

    /** The header writes this page size as 1. */
    private static final int LARGEST_PAGE = 65_536;

    private static final int BUFFER_BYTES = 64 << 10;

    /** Returns the path and the parameters to ask for. */
    public String path() {
        return "/db/backup?fmt=" + (text ? "sql" : "binary") + (packed ? "&compress" : "");
    }

    /**
     * Copies the body of a response.
     *
     * @throws IOException if it is not the whole backup; a part may have been written
     */
    public void copy(NodeResponse response, InputStream body, OutputStream out) throws IOException {
        MessageDigest sha256 = Sha256.begin();
        String digest = response.header("Repr-Digest");
        InputStream copying = new Copying(body, digest == null ? out : new DigestOutputStream(out, sha256));
        try (InputStream content = packed ? new GZIPInputStream(copying, BUFFER_BYTES) : copying) {
            check(content);
            copying.transferTo(OutputStream.nullOutputStream());
        } catch (ZipException e) {
            throw notABackup();
        } catch (EOFException e) {
            throw incomplete();
        }
        // SQL text needs this, as a value may contain the line that ends it.
        if (digest != null
                && !digest.contains("sha-256=:" + Base64.getEncoder().encodeToString(sha256.digest()) + ":")) {
            throw incomplete();
        }
    }

    private void check(InputStream content) throws IOException {
        byte[] head = content.readNBytes(SQL_BEGINNING.length);
        byte[] beginning = text ? SQL_BEGINNING : FILE_BEGINNING;
        if (head.length < SQL_BEGINNING.length || !Arrays.equals(Arrays.copyOf(head, beginning.length), beginning)) {
            throw notABackup();
        }
        boolean isWhole = text
                ? endsWithCommit(head, content)
                : head.length + content.transferTo(OutputStream.nullOutputStream()) == fileLength(head);
        if (!isWhole) {
            throw incomplete();
        }
    }

    private static long fileLength(byte[] head) {
        ByteBuffer header = ByteBuffer.wrap(head);
        int pageSize = Short.toUnsignedInt(header.getShort(PAGE_SIZE_OFFSET));
        return Integer.toUnsignedLong(header.getInt(PAGE_COUNT_OFFSET)) * (pageSize == 1 ? LARGEST_PAGE : pageSize);
    }

    private static boolean endsWithCommit(byte[] head, InputStream rest) throws IOException {
        int kept = SQL_END.length;
        byte[] buffer = new byte[kept + BUFFER_BYTES]; // begins with the last bytes so far
        System.arraycopy(head, head.length - kept, buffer, 0, kept);
        for (int count = rest.read(buffer, kept, BUFFER_BYTES);
                count >= 0;
                count = rest.read(buffer, kept, BUFFER_BYTES)) {
            System.arraycopy(buffer, count, buffer, 0, kept);
        }
        return Arrays.equals(buffer, 0, kept, SQL_END, 0, kept);
    }

    private static IOException notABackup() {
        return new IOException(
                "the response is not a backup. Check that the URL leads to a Lightraft node, and not to a"
                        + " proxy's own page.");
    }

    private static IOException incomplete() {
        return new IOException("the backup is incomplete: the node or a proxy has ended it early. Retry.");
    }

    /** Writes whatever is read from it to a second stream. Closing it closes neither. */
    private static final class Copying extends InputStream {

        private final InputStream in;
        private final OutputStream copy;

        Copying(InputStream in, OutputStream copy) {
            this.in = in;
            this.copy = copy;
        }

        @Override
        public int read() throws IOException {
            int one = in.read();
            if (one >= 0) {
                copy.write(one);
            }
            return one;
        }

        @Override
        public int read(byte[] bytes, int offset, int length) throws IOException {
            int count = in.read(bytes, offset, length);
            if (count > 0) {
                copy.write(bytes, offset, count);
            }
            return count;
        }
    }
}
