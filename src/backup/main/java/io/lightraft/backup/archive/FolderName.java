package io.lightraft.backup.archive;

import java.security.SecureRandom;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The name of a backup folder, such as {@code 20261222T182900Z-5f0c9a1e}: its creation time and a random part. A folder
 * that continues that one after entry 1234 has the suffix {@code _20261222T182900Z-5f0c9a1e_1234}.
 *
 * @param parentId the id of the folder that this one continues, or null
 * @param parentIndex the last index of that folder that also belongs to this history
 */
public record FolderName(String id, @Nullable String parentId, long parentIndex) {

    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("yyyyMMdd'T'HHmmss'Z'", Locale.ROOT).withZone(ZoneOffset.UTC);
    private static final SecureRandom RANDOM = new SecureRandom();
    private static final String ID = "(\\d{8}T\\d{6}Z-[0-9a-f]{8})";
    private static final Pattern FORMAT = Pattern.compile(ID + "(?:_" + ID + "_(\\d{1,18}))?");

    /** Returns a new name, unique even among folders created in the same second. */
    public static FolderName first(Instant now) {
        return new FolderName(TIME.format(now) + String.format(Locale.ROOT, "-%08x", RANDOM.nextInt()), null, 0);
    }

    /** Returns the name of a new folder that continues this one after the given index. */
    public FolderName next(Instant now, long newBehind) {
        return new FolderName(first(now).id, id, newBehind);
    }

    /** Parses a name. Returns null if it is not the name of a backup folder. */
    public static @Nullable FolderName parse(String name) {
        Matcher parts = FORMAT.matcher(name);
        if (!parts.matches()) {
            return null;
        }
        String index = parts.group(3);
        return new FolderName(parts.group(1), parts.group(2), index == null ? 0 : Long.parseLong(index));
    }

    /** Returns the name prefix of all folders created in the same hour as the given time. */
    public static String ofHour(Instant time) {
        return TIME.format(time).substring(0, "yyyyMMddTHH".length());
    }

    public Instant begun() {
        return begun(id);
    }

    /** Returns the creation time from a folder's name or id. */
    static Instant begun(String name) {
        return TIME.parse(name.substring(0, name.indexOf('-')), Instant::from);
    }

    @Override
    public String toString() {
        return parentId == null ? id : id + "_" + parentId + "_" + parentIndex;
    }
}
