package io.lightraft.sql.connection;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The only handle on the database file besides SQLite's own. Closing any handle releases all locks that the process has on
 * a file, after which another program would delete the write-ahead log. So this stays open as long as the connections do.
 * Confined to the apply worker.
 */
public final class DatabaseHandle {

    private static final Logger log = LoggerFactory.getLogger(DatabaseHandle.class);

    private final Path file;
    private @Nullable FileChannel channel;

    public DatabaseHandle(Path file) {
        this.file = file;
    }

    Path file() {
        return file;
    }

    /** Use it only on a thread that nobody interrupts, as that would close it. */
    FileChannel channel() throws IOException {
        if (channel == null) {
            channel = FileChannel.open(file, StandardOpenOption.WRITE);
        }
        return channel;
    }

    /**
     * Puts off freeing the file until {@link #release}, if it is replaced meanwhile. That takes seconds for a large one.
     * Windows would refuse to replace an open file.
     */
    public void keepBlocks() {
        if (file.getFileSystem().supportedFileAttributeViews().contains("posix")) {
            try {
                channel();
            } catch (IOException e) {
                log.debug("Can't open {}, so it is freed at once: {}", file, e.toString());
            }
        }
    }

    /** Call it only after the file's connections are closed. */
    public void release() {
        FileChannel open = channel;
        channel = null;
        if (open != null) {
            try {
                open.close();
            } catch (IOException e) {
                log.warn("Can't close {}: {}", file, e.toString());
            }
        }
    }
}
