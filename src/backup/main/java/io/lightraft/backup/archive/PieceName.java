package io.lightraft.backup.archive;

import io.lightraft.backup.store.api.Place;
import java.io.IOException;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The file name of a piece of the log. It includes the indexes and timestamps of the entries, so a listing is enough to
 * find an entry.
 *
 * @param folder the folder that holds the piece
 * @param first the index of its first entry
 * @param last the index of its last entry
 * @param earliestMillis the lowest timestamp of its entries (clocks can go back), or 0 if no entry has one
 * @param latestMillis the highest timestamp of its entries
 * @param digest the first characters of the {@link HistoryDigest} up to its last entry
 * @param loads whether it loads a whole database or raises the rules; a restore had better start after that
 */
public record PieceName(
        String folder, long first, long last, long earliestMillis, long latestMillis, String digest, boolean loads)
        implements StoredFile {

    static final int DIGEST_CHARS = 16;

    private static final String LOADS = "-load";

    private static final Pattern FORMAT =
            Pattern.compile("(\\d{16})-(\\d{16})-(\\d{13})-(\\d{13})-([0-9a-f]{16})(" + LOADS + ")?");
    private static final long MAX_MILLIS = 9_999_999_999_999L;

    public PieceName {
        earliestMillis = Math.min(Math.max(earliestMillis, 0), MAX_MILLIS);
        latestMillis = Math.min(Math.max(latestMillis, 0), MAX_MILLIS);
    }

    /** Parses a file name. Returns null if it is not the name of a piece. */
    static @Nullable PieceName parse(String folder, String name) {
        Matcher parts = FORMAT.matcher(name);
        return parts.matches()
                ? new PieceName(
                        folder,
                        Long.parseLong(parts.group(1)),
                        Long.parseLong(parts.group(2)),
                        Long.parseLong(parts.group(3)),
                        Long.parseLong(parts.group(4)),
                        parts.group(5),
                        parts.group(6) != null)
                : null;
    }

    public boolean covers(long index) {
        return first <= index && index <= last;
    }

    /**
     * Reads the entries.
     *
     * @throws IOException if the file is damaged or missing; the message names it
     */
    public Piece read(Place place) throws IOException {
        return read(place, Piece::readFrom);
    }

    /**
     * Reads the piece and checks that its content matches its name.
     *
     * @throws IOException if the file is damaged or missing; the message names it
     */
    public void check(Place place) throws IOException {
        Piece piece = read(place);
        check(piece, piece.after());
    }

    /**
     * Checks that a piece that has been read matches this name.
     *
     * @param after the piece's digest, which is costly to compute again
     */
    void check(Piece piece, HistoryDigest after) throws IOException {
        PieceName ofContent = piece.name(folder, after, loads);
        if (!ofContent.equals(this)) {
            throw new IOException(path() + " does not match its name: it has the content of " + ofContent);
        }
    }

    @Override
    public BackupOrigin readOrigin(Place place) throws IOException {
        return read(place, Piece::readOrigin);
    }

    @Override
    public String path() {
        return folder + "/log/" + this;
    }

    @Override
    public String toString() {
        String name = String.format(
                Locale.ROOT, "%016d-%016d-%013d-%013d-%s", first, last, earliestMillis, latestMillis, digest);
        return loads ? name + LOADS : name;
    }
}
