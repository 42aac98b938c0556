package io.lightraft.backup.store;

import io.lightraft.backup.store.api.BodyStream;
import io.lightraft.backup.store.api.FileNames;
import io.lightraft.backup.store.api.Place;
import io.lightraft.common.Disks;
import io.lightraft.common.LargeFiles;
import io.lightraft.common.PrivateFiles;
import java.io.BufferedOutputStream;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.UUID;
import java.util.function.Consumer;

/**
 * A place that stores backups in a folder, which may be a mounted disk or a network share.
 *
 * <p>A file is first written to the folder {@link #UNFINISHED}, and moved when all of it is on disk. Names that start
 * with a dot are not listed. That hides this folder, and the leftovers that NFS keeps of files deleted while open.
 */
final class Folder implements Place {

    static final String UNFINISHED = ".unfinished";

    private static final int BUFFER = 1 << 16;
    private static final Duration TEMPORARY_FILE_LIFETIME = Duration.ofDays(1);

    private final String asWritten;
    private final Path folder;
    private final FolderGuard guard;

    Folder(String asWritten, Path folder) {
        this.asWritten = asWritten;
        this.folder = folder;
        this.guard = new FolderGuard(folder);
    }

    @Override
    public void list(String prefix, Consumer<FileInfo> reader) throws IOException {
        guard.check();
        try {
            new FolderListing(guard, prefix, reader).read(folder, "");
        } catch (IOException e) {
            throw guard.explain("read", e);
        }
        guard.check(); // if the disk was unmounted meanwhile, the remaining files looked deleted
    }

    @Override
    public InputStream read(String name) throws IOException {
        guard.check(); // with the disk unmounted, the file would just seem to be missing
        Path file = file(name);
        if (Files.isDirectory(file)) {
            throw new NoSuchFileException(file.toString());
        }
        try {
            return new FilterInputStream(Files.newInputStream(file)) {
                @Override
                public int read(byte[] target, int offset, int length) throws IOException {
                    guard.checkOpen();
                    return super.read(target, offset, length);
                }
            };
        } catch (NoSuchFileException e) {
            throw e;
        } catch (IOException e) {
            throw guard.explain("read", e);
        }
    }

    @Override
    public long write(String name, Body body) throws IOException {
        Path file = file(name);
        guard.check();
        Path unfinished = createUnfinished();
        try {
            long bytes = fill(unfinished, body);
            publish(unfinished, file);
            return bytes;
        } finally {
            Files.deleteIfExists(unfinished);
        }
    }

    private Path createUnfinished() throws IOException {
        try {
            Path aside = folder.resolve(UNFINISHED);
            guard.createDirectories(aside);
            Path unfinished =
                    PrivateFiles.ensure(aside.resolve(UUID.randomUUID().toString()));
            deleteForgotten(aside, Files.getLastModifiedTime(unfinished).toInstant());
            return unfinished;
        } catch (IOException e) {
            throw guard.explain("written", e);
        }
    }

    /**
     * Deletes the unfinished files that killed writers have left behind.
     *
     * @param now the time by the file system's clock, which may be another machine's
     */
    private static void deleteForgotten(Path aside, Instant now) throws IOException {
        try (DirectoryStream<Path> files = Files.newDirectoryStream(aside)) {
            for (Path file : files) {
                try {
                    // A file server may have folders of its own here.
                    if (Files.isRegularFile(file)
                            && Files.getLastModifiedTime(file)
                                    .toInstant()
                                    .isBefore(now.minus(TEMPORARY_FILE_LIFETIME))) {
                        Files.deleteIfExists(file);
                    }
                } catch (IOException e) {
                    // Either its writer has just moved it, or it can't be deleted and stays.
                }
            }
        } catch (DirectoryIteratorException e) {
            throw e.getCause();
        }
    }

    private long fill(Path file, Body body) throws IOException {
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
            long bytes = BodyStream.write(body, new BufferedOutputStream(new FileOutput(channel, file), BUFFER));
            try {
                channel.force(true);
            } catch (IOException e) {
                throw guard.explain("written", e);
            }
            return bytes;
        }
    }

    /** Turns disk failures into {@link PlaceException}s, to distinguish them from failures of the body. */
    private final class FileOutput extends OutputStream {

        private final OutputStream out;

        FileOutput(FileChannel channel, Path file) {
            this.out = LargeFiles.syncing(Channels.newOutputStream(channel), file);
        }

        @Override
        public void write(int b) throws IOException {
            write(new byte[] {(byte) b}, 0, 1);
        }

        @Override
        public void write(byte[] source, int offset, int length) throws IOException {
            guard.checkOpen();
            try {
                out.write(source, offset, length);
            } catch (IOException e) {
                throw guard.explain("written", e);
            }
        }
    }

    private void publish(Path unfinished, Path file) throws IOException {
        try {
            guard.createDirectories(file.getParent());
            Disks.rename(unfinished, file);
            guard.sync(file.getParent());
        } catch (IOException e) {
            throw guard.explain("written", e);
        }
    }

    @Override
    public void delete(String name) throws IOException {
        Path file = file(name);
        guard.check();
        if (Files.isDirectory(file)) {
            return;
        }
        try {
            Files.deleteIfExists(file);
        } catch (IOException e) {
            throw guard.explain("written", e);
        }
    }

    @Override
    public void makePrivate(String name) throws IOException {
        PrivateFiles.tighten(file(name));
    }

    private Path file(String name) {
        FileNames.check(name);
        return folder.resolve(name);
    }

    @Override
    public String toString() {
        return asWritten;
    }

    @Override
    public void close() {
        guard.close();
    }
}
