package io.lightraft.sql.connection;

import io.lightraft.common.Disks;
import java.nio.file.Path;
import java.util.Objects;

/** Finds the directory of a file, even if its path is only a file name. */
public final class Directories {

    private Directories() {}

    /** The directory that a file is in, or will be. */
    public static Path of(Path file) {
        return Objects.requireNonNull(file.toAbsolutePath().getParent(), () -> file + " has no parent directory");
    }

    /** Returns how many bytes this process can still use on the file's disk, or 0 if that is unknown. */
    public static long freeBytes(Path file) {
        return Disks.freeBytesOrZero(of(file));
    }
}
