package io.lightraft.backup.archive;

import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The record of a successful trial: a restore up to a copy gave the same content as the copy.
 *
 * @param folder the folder that holds the copy
 * @param index the index of the copy
 * @param atMillis the time of the trial
 */
public record Proof(String folder, long index, long atMillis) {

    private static final Pattern FORMAT = Pattern.compile("(\\d{16})-(\\d{13})");

    /** Parses a file name. Returns null if it is not the name of a proof. */
    static @Nullable Proof parse(String folder, String name) {
        Matcher parts = FORMAT.matcher(name);
        return parts.matches()
                ? new Proof(folder, Long.parseLong(parts.group(1)), Long.parseLong(parts.group(2)))
                : null;
    }

    public boolean isOf(CopyName copy) {
        return folder.equals(copy.folder()) && index == copy.index();
    }

    /** The path of the proof's file at the place. */
    public String path() {
        return folder + "/proofs/" + this;
    }

    @Override
    public String toString() {
        return String.format(Locale.ROOT, "%016d-%013d", index, atMillis);
    }
}
