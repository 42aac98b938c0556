package io.lightraft.backup.archive;

import io.lightraft.node.api.state.EntryHeader;
import io.lightraft.raft.api.Entry;
import io.lightraft.raft.api.EntryType;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;

/**
 * A piece of the log in a backup: consecutive entries.
 *
 * @param before the {@link HistoryDigest} of the log before the first entry
 * @param entries the entries; never empty
 * @param outcomes by index, a hash of an entry's results on the node that saved it. That node knows them only
 *     for recent entries, and earlier releases saved none
 */
public record Piece(BackupOrigin origin, String before, List<Entry> entries, Map<Long, Integer> outcomes) {

    private static final String KIND = "log 1";

    /** The end marker, written after the last entry where the next index would be. */
    private static final long END = 0;

    private record Head(BackupOrigin origin, String before, long first, long last) {}

    public Piece {
        entries = List.copyOf(entries);
        outcomes = Map.copyOf(outcomes);
    }

    public long first() {
        return entries.get(0).index();
    }

    public long last() {
        return entries.get(entries.size() - 1).index();
    }

    /** The digest up to the last entry. */
    public HistoryDigest after() {
        HistoryDigest digest = HistoryDigest.of(before);
        entries.forEach(digest::add);
        return digest;
    }

    /** Returns the leader's time when it appended the entry, or 0 if the entry has no command. */
    public static long clockMillis(Entry entry) {
        return entry.type() == EntryType.NORMAL && entry.data().length > 0
                ? EntryHeader.of(entry.data()).clockMillis()
                : 0;
    }

    /**
     * Returns the file name for this piece.
     *
     * @param folder the folder that holds the piece
     * @param after the digest up to the last entry
     * @param loads whether this piece loads a whole database or raises the rules
     */
    public PieceName name(String folder, HistoryDigest after, boolean loads) {
        LongSummaryStatistics clocks = entries.stream()
                .mapToLong(Piece::clockMillis)
                .filter(clock -> clock > 0)
                .summaryStatistics();
        return new PieceName(
                folder,
                first(),
                last(),
                clocks.getCount() == 0 ? 0 : clocks.getMin(),
                clocks.getCount() == 0 ? 0 : clocks.getMax(),
                after.toString().substring(0, PieceName.DIGEST_CHARS),
                loads);
    }

    public void writeTo(OutputStream stream) throws IOException {
        try (DataOutputStream out = PackedFile.begin(stream, KIND, new Head(origin, before, first(), last()))) {
            for (Entry entry : entries) {
                out.writeLong(entry.index());
                out.writeLong(entry.term());
                out.writeByte(entry.type().number());
                out.writeInt(entry.data().length);
                out.write(entry.data());
            }
            out.writeLong(END);
            for (Entry entry : entries) { // earlier releases skip what follows the end
                Integer outcome = outcomes.get(entry.index());
                out.writeBoolean(outcome != null);
                if (outcome != null) {
                    out.writeInt(outcome);
                }
            }
        }
    }

    /**
     * Reads a stored piece.
     *
     * @throws IOException if it is damaged, or its format is unknown to this release
     */
    public static Piece readFrom(InputStream stream) throws IOException {
        try {
            return read(stream);
        } catch (RuntimeException e) { // garbage is parsed before the checksum at the end reveals it
            throw new IOException("it is damaged: " + e.getMessage(), e);
        }
    }

    static BackupOrigin readOrigin(InputStream stream) throws IOException {
        try (DataInputStream in = PackedFile.open(stream, KIND)) {
            return PackedFile.head(in, Head.class).origin();
        }
    }

    private static Piece read(InputStream stream) throws IOException {
        try (DataInputStream in = PackedFile.open(stream, KIND)) {
            Head head = PackedFile.head(in, Head.class);
            List<Entry> entries = new ArrayList<>();
            for (long index = in.readLong(); index != END; index = in.readLong()) {
                if (index != head.first() + entries.size()) {
                    throw new IOException(
                            "found log entry " + index + ", expected entry " + (head.first() + entries.size()));
                }
                long term = in.readLong();
                EntryType type = EntryType.of(in.readByte());
                int length = in.readInt();
                byte[] data = in.readNBytes(length);
                if (data.length != length) {
                    throw new IOException("it is truncated in log entry " + index);
                }
                entries.add(new Entry(term, index, type, data));
            }
            if (entries.isEmpty() || head.first() + entries.size() - 1 != head.last()) {
                throw new IOException("it is incomplete: it has " + entries.size()
                        + " log entries, and its header gives the last index as " + head.last());
            }
            Map<Long, Integer> outcomes = new HashMap<>();
            for (Entry entry : entries) {
                if (in.read() > 0) {
                    outcomes.put(entry.index(), in.readInt());
                }
            }
            while (in.read() >= 0) {
                // Read to the end, so that gzip verifies its checksum.
            }
            return new Piece(head.origin(), head.before(), entries, outcomes);
        }
    }
}
