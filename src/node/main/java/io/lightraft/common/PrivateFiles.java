package io.lightraft.common;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.FileChannel;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Set;

/**
 * Creates files and directories that only their owner can use, whatever the umask: Java can't set that, and an embedded
 * node shares it with its application. Without POSIX modes, as on Windows, they inherit the rights of their directory.
 */
public final class PrivateFiles {

    private static final Set<PosixFilePermission> FILE = PosixFilePermissions.fromString("rw-------");
    private static final Set<PosixFilePermission> DIRECTORY = PosixFilePermissions.fromString("rwx------");

    private PrivateFiles() {}

    /** Like {@link FileChannel#open}. A file that exists keeps its mode. */
    public static FileChannel open(Path file, OpenOption... options) throws IOException {
        return FileChannel.open(file, Set.of(options), mode(file, FILE));
    }

    /**
     * Creates an empty file unless one exists, for code that can't set a mode. SQLite takes an empty file for a new
     * database, and gives its journals the same mode.
     *
     * @return the file
     */
    public static Path ensure(Path file) throws IOException {
        try {
            return Files.createFile(file, mode(file, FILE));
        } catch (FileAlreadyExistsException exists) {
            return file;
        }
    }

    /** Opens a file that doesn't exist yet. */
    public static OutputStream create(Path file) throws IOException {
        return Files.newOutputStream(Files.createFile(file, mode(file, FILE)), StandardOpenOption.WRITE);
    }

    /** Like {@link Files#createDirectory}. */
    public static void createDirectory(Path directory) throws IOException {
        Files.createDirectory(directory, mode(directory, DIRECTORY));
    }

    /** Creates a directory unless it exists. Missing parents get the usual mode, as other programs may need them. */
    public static void createDirectories(Path directory) throws IOException {
        if (!Files.isDirectory(directory)) {
            Files.createDirectories(Disks.directoryOf(directory));
            Files.createDirectories(directory, mode(directory, DIRECTORY));
        }
    }

    /**
     * Takes all rights on a file or directory from other users. Does nothing if it is gone.
     *
     * @throws IOException if the file system refuses, as some network shares do, or it belongs to another user
     */
    public static void tighten(Path path) throws IOException {
        if (!hasModes(path)) {
            return;
        }
        try {
            Set<PosixFilePermission> rights = Files.getPosixFilePermissions(path);
            if (rights.retainAll(DIRECTORY)) {
                Files.setPosixFilePermissions(path, rights);
            }
        } catch (NoSuchFileException gone) {
            // Nobody can read it any more.
        }
    }

    private static FileAttribute<?>[] mode(Path path, Set<PosixFilePermission> rights) {
        return hasModes(path)
                ? new FileAttribute<?>[] {PosixFilePermissions.asFileAttribute(rights)}
                : new FileAttribute<?>[0];
    }

    private static boolean hasModes(Path path) {
        return path.getFileSystem().supportedFileAttributeViews().contains("posix");
    }
}
