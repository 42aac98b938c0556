package io.lightraft.backup.store.api;

import java.util.Arrays;

/** Checks the names of files in a backup: they have to be valid in every kind of place, so that a backup can be moved. */
public final class FileNames {

    private FileNames() {}

    public static boolean isValid(String name) {
        return Arrays.stream(name.split("/", -1))
                .noneMatch(part -> part.isEmpty() || part.startsWith(".") || part.indexOf('\0') >= 0);
    }

    public static void check(String name) {
        if (!isValid(name)) {
            throw new IllegalArgumentException("invalid backup file name: '" + name + "'");
        }
    }
}
