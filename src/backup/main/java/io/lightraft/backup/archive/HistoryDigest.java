package io.lightraft.backup.archive;

import io.lightraft.raft.api.Entry;
import io.lightraft.sql.command.Sha256;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.util.HexFormat;

/** A hash chain over log entries. Two digests are equal only if all their entries are equal. Not thread-safe. */
public final class HistoryDigest {

    private static final int BYTES = 32;

    private final MessageDigest sha;
    private final ByteBuffer head = ByteBuffer.allocate(Long.BYTES + Long.BYTES + 1);
    private byte[] value;

    /** Starts an empty chain. */
    public HistoryDigest() {
        this(new byte[BYTES]);
    }

    private HistoryDigest(byte[] value) {
        this.value = value;
        sha = Sha256.begin();
    }

    /**
     * Parses the output of {@link #toString}.
     *
     * @throws IllegalArgumentException if the text is not a digest
     */
    public static HistoryDigest of(String text) {
        byte[] value = HexFormat.of().parseHex(text);
        if (value.length != BYTES) {
            throw new IllegalArgumentException("a digest must have " + BYTES + " bytes, not " + value.length);
        }
        return new HistoryDigest(value);
    }

    public void add(Entry entry) {
        sha.update(value);
        head.clear();
        sha.update(head.putLong(entry.term())
                .putLong(entry.index())
                .put((byte) entry.type().number())
                .flip());
        value = sha.digest(entry.data());
    }

    @Override
    public String toString() {
        return HexFormat.of().formatHex(value);
    }
}
