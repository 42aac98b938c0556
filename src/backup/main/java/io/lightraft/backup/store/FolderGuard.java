package io.lightraft.backup.store;

import io.lightraft.backup.store.api.PlaceException;
import io.lightraft.common.Disks;
import io.lightraft.common.PrivateFiles;
import java.io.IOException;
import java.nio.channels.ClosedByInterruptException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Checks that the disk of a backup folder is mounted. Otherwise backups would fill the disk under the mount point, and
 * a restore would find nothing.
 */
final class FolderGuard {

    /** This system's message for an unsupported fsync. Some file servers don't support it for directories. */
    private static final @Nullable String NOT_SUPPORTED = failureOfSync(Path.of("/dev/null"));

    private final Path folder;
    private volatile boolean wasMounted;
    private volatile boolean closed;

    FolderGuard(Path folder) {
        this.folder = folder;
    }

    void close() {
        closed = true;
    }

    void checkOpen() throws PlaceException {
        if (closed) {
            throw PlaceException.closed(folder.toString());
        }
    }

    void check() throws IOException {
        checkOpen();
        try {
            if (!Files.readAttributes(folder, "isDirectory").containsValue(true)) {
                throw new NotDirectoryException(folder.toString());
            }
            if (isMountPoint()) {
                wasMounted = true;
            } else if (wasMounted) {
                throw PlaceException.permanent(
                        "the disk of " + folder.toAbsolutePath() + " is not mounted any more: mount it again", null);
            }
        } catch (NoSuchFileException e) {
            throw PlaceException.permanent(
                    "there is no folder " + folder.toAbsolutePath()
                            + ". If it is on another disk or a file server, mount that; otherwise create the folder",
                    e);
        } catch (NotDirectoryException e) {
            throw PlaceException.permanent(
                    folder.toAbsolutePath() + " is a file, but backups need a folder: choose another path", e);
        } catch (IOException e) {
            throw explain("reached", e);
        }
    }

    private boolean isMountPoint() throws IOException {
        Path real = folder.toRealPath();
        return real.getParent() != null
                && real.getFileSystem().supportedFileAttributeViews().contains("unix")
                && !Objects.equals(
                        Files.getAttribute(real, "unix:dev"), Files.getAttribute(real.getParent(), "unix:dev"));
    }

    /**
     * Turns a failure into one with a message for the user.
     *
     * @param use completes the sentence "the folder can't be ...", for example "written"
     */
    IOException explain(String use, IOException failure) {
        if (failure instanceof PlaceException || failure instanceof ClosedByInterruptException) {
            return failure;
        }
        String what = folder.toAbsolutePath() + " can't be " + use + ": ";
        if (failure instanceof AccessDeniedException denied) {
            return PlaceException.permanent(
                    what + "the user " + System.getProperty("user.name") + " has no permission for " + denied.getFile(),
                    failure);
        }
        boolean hasReason = failure instanceof FileSystemException named && named.getReason() != null;
        return PlaceException.temporary(
                what + (hasReason ? ((FileSystemException) failure).getReason() : failure.getMessage()), failure);
    }

    /** Creates directories below the folder, but never the folder itself: its disk may be unmounted. */
    void createDirectories(@Nullable Path directory) throws IOException {
        if (directory == null || directory.equals(folder) || Files.isDirectory(directory)) {
            return;
        }
        createDirectories(directory.getParent());
        try {
            PrivateFiles.createDirectory(directory);
        } catch (FileAlreadyExistsException e) {
            if (!Files.isDirectory(directory)) { // otherwise another thread just created it
                throw e;
            }
        }
    }

    /** Syncs a directory in which a file was created, and those above it up to the folder. */
    void sync(@Nullable Path directory) throws IOException {
        if (directory == null) {
            return;
        }
        String failure = failureOfSync(directory);
        if (failure != null && !failure.equals(NOT_SUPPORTED)) {
            throw new IOException(failure);
        }
        if (!directory.equals(folder)) {
            sync(directory.getParent());
        }
    }

    private static @Nullable String failureOfSync(Path path) {
        try {
            Disks.sync(path);
            return null;
        } catch (IOException e) {
            return Objects.requireNonNullElse(e.getMessage(), e.toString());
        }
    }
}
