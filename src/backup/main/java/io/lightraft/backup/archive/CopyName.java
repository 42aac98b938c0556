package io.lightraft.backup.archive;

import io.lightraft.backup.store.api.Place;
import io.lightraft.node.membership.ClusterBootstrap;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The file name of a copy in a backup. It includes the copy's index, timestamp and hash, so a listing is enough to
 * choose a copy.
 *
 * @param folder the folder that holds the copy
 * @param index the index of the last entry applied to the copy
 * @param clockMillis the timestamp of that entry, or of the last earlier entry that has one
 * @param contentHash the hash of all data that users can see
 * @param isLink whether the file is a {@link CopyLink}; older releases ignore these
 */
public record CopyName(String folder, long index, long clockMillis, String contentHash, boolean isLink)
        implements StoredFile {

    private static final String LINK = "-link";
    private static final Pattern FORMAT = Pattern.compile("(\\d{16})-(\\d{13})-([0-9a-f]{16})(" + LINK + ")?");

    public CopyName(String folder, long index, long clockMillis, String contentHash) {
        this(folder, index, clockMillis, contentHash, false);
    }

    /** Whether this is the empty database with which a new cluster began. */
    public boolean isEmptyState() {
        return index == ClusterBootstrap.FIRST_INDEX;
    }

    /** Parses a file name. Returns null if it is not the name of a copy. */
    static @Nullable CopyName parse(String folder, String name) {
        Matcher parts = FORMAT.matcher(name);
        return parts.matches()
                ? new CopyName(
                        folder,
                        Long.parseLong(parts.group(1)),
                        Long.parseLong(parts.group(2)),
                        parts.group(3),
                        parts.group(4) != null)
                : null;
    }

    /**
     * Reads the copy's header.
     *
     * @throws IOException if the file is damaged or missing; the message names it
     */
    public Copy readHead(Place place) throws IOException {
        return isLink ? readLink(place).asCopy() : read(place, Copy::readHead);
    }

    public CopyLink readLink(Place place) throws IOException {
        return read(place, CopyLink::readFrom);
    }

    @Override
    public BackupOrigin readOrigin(Place place) throws IOException {
        return readHead(place).origin();
    }

    /**
     * Reads the whole copy to check that it is intact.
     *
     * @throws IOException if the file is damaged or missing; the message names it
     */
    public void check(Place place) throws IOException {
        read(place, in -> isLink ? CopyLink.readFrom(in) : Copy.check(in));
    }

    /**
     * Unpacks the SQLite file. Not for links.
     *
     * @param file the file to create; it must not exist yet
     * @throws IOException if the copy is damaged or missing, or the disk is too full; the message names the copy
     */
    public Copy read(Place place, Path file, Copy.Watcher watcher) throws IOException {
        return read(place, in -> {
            Copy copy = Copy.readFrom(in, file, watcher);
            if (copy.index() != index) {
                throw new IOException("its name does not match its content, a database copy at index " + copy.index());
            }
            return copy;
        });
    }

    @Override
    public String path() {
        return folder + "/copies/" + this;
    }

    @Override
    public String toString() {
        return String.format(Locale.ROOT, "%016d-%013d-%s", index, clockMillis, contentHash) + (isLink ? LINK : "");
    }
}
