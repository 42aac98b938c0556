package io.lightraft.app.config;

import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;

/** Explains in words for an operator why a file can't be used. */
public final class FileErrors {

    private FileErrors() {}

    /**
     * Returns a readable reason for a failure. Many file system exceptions have only a path as their message, and their
     * class says what is wrong.
     */
    public static String reason(Throwable failure) {
        if (failure instanceof AccessDeniedException denied) {
            return "permission denied: " + denied.getFile();
        }
        if (failure instanceof NoSuchFileException missing) {
            return "no such file: " + missing.getFile();
        }
        boolean bare = failure instanceof FileSystemException other && other.getReason() == null;
        return bare || failure.getMessage() == null ? failure.toString() : failure.getMessage();
    }

    /**
     * Returns advice to append to an error message if the locale can't encode this file name, or else "". Java takes
     * the encoding of file names from the locale at startup. Containers and cron have no locale, which leaves only
     * ASCII.
     */
    public static String remedy(String name) {
        boolean ascii = name.chars().allMatch(character -> character < 0x80);
        String encoding = System.getProperty("sun.jnu.encoding", "UTF-8");
        return ascii || encoding.startsWith("UTF")
                ? ""
                : ": file names are limited to " + encoding
                        + " by the locale. Set the environment variable LC_ALL=C.UTF-8";
    }
}
