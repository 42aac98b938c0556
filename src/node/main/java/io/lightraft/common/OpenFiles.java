package io.lightraft.common;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Divides the process's file descriptors, as the log and the database must always be able to open a file. */
public final class OpenFiles {

    private static final Pattern LIMIT = Pattern.compile("Max open files +(\\d+)");

    /** HTTP connections, nc sessions and transactions get one each. The last is for the node's own files and peers. */
    private static final int SHARES = 4;

    private OpenFiles() {}

    /** Returns how many of one kind of client there may be, if each takes that many descriptors. */
    public static int allow(int wanted, int descriptorsEach) {
        return (int) Math.min(wanted, limit() / SHARES / descriptorsEach);
    }

    /** Returns how many files this process may open, where the system tells. */
    private static long limit() {
        try {
            Matcher limit = LIMIT.matcher(Files.readString(Path.of("/proc/self/limits")));
            return limit.find() ? Long.parseLong(limit.group(1)) : Long.MAX_VALUE;
        } catch (IOException e) {
            return Long.MAX_VALUE;
        }
    }
}
