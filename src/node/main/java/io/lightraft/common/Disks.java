package io.lightraft.common;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.Objects;
import java.util.function.LongSupplier;

/** Makes files durable, and checks free disk space. */
public final class Disks {

    private static final boolean CAN_SYNC_DIRECTORIES =
            !System.getProperty("os.name").startsWith("Windows");

    private Disks() {}

    /**
     * Syncs a file, or the entries of a directory, to disk. On Windows, Java can't open a directory. NTFS journals its
     * entries in order, and writes the journal when any file is synced.
     */
    public static void sync(Path path) throws IOException {
        if (!CAN_SYNC_DIRECTORIES && Files.isDirectory(path)) {
            return;
        }
        // Some systems sync a file only if it is open for writing; a directory can't be opened that way.
        StandardOpenOption mode = Files.isRegularFile(path) ? StandardOpenOption.WRITE : StandardOpenOption.READ;
        try (FileChannel channel = FileChannel.open(path, mode)) {
            channel.force(true);
        }
    }

    /** Renames a file atomically, replacing the target. This is durable only after the directory is synced. */
    public static void rename(Path from, Path to) throws IOException {
        Files.move(from, to, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
    }

    /** Gives a finished file its final name. After a crash, that name has either the old or the whole new content. */
    public static void publish(Path finished, Path file) throws IOException {
        sync(finished);
        rename(finished, file);
        sync(directoryOf(file));
    }

    /** Returns the directory that a file is in, or will be, even if its path is only a file name. */
    public static Path directoryOf(Path file) {
        return Objects.requireNonNull(file.toAbsolutePath().getParent(), () -> file + " has no parent directory");
    }

    /** Returns how many bytes this process can still use on the disk of an existing file or directory. */
    public static long freeBytes(Path path) throws IOException {
        // Finding the file store reads the table of mounts, but only that tells a full disk from an error.
        long bytes = freeBytesOrZero(path);
        return bytes > 0 ? bytes : Files.getFileStore(path).getUsableSpace();
    }

    /** Like {@link #freeBytes}, but 0 if the answer is unknown. */
    public static long freeBytesOrZero(Path path) {
        return path.toFile().getUsableSpace();
    }

    /** Like {@link #freeBytesOrZero}, for the directory of a file that may not exist yet. */
    public static long freeBytesBeside(Path file) {
        return freeBytesOrZero(directoryOf(file));
    }

    /**
     * Whether a disk has too little space left for writes. Free pages in the database count as space, but only while half
     * of the minimum is really free, as the logs can't use them.
     *
     * @param reusableBytes the size of those pages; asked only if it matters
     */
    public static boolean isShort(long freeBytes, long minFreeBytes, LongSupplier reusableBytes) {
        return freeBytes < minFreeBytes && (freeBytes < minFreeBytes / 2 || reusableBytes.getAsLong() < minFreeBytes);
    }

    /** Returns whether a directory has space for a file, and the reserve on top. */
    public static boolean hasSpace(Path directory, long bytes, long reserveBytes) throws IOException {
        return bytes <= freeBytes(directory) - reserveBytes;
    }
}
