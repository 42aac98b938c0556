package io.lightraft.sql.apply;

import io.lightraft.common.LargeFiles;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import org.sqlite.ProgressHandler;
import org.sqlite.core.DB;

/** Syncs a copy while SQLite writes it, as {@link LargeFiles} does. SQLite's callbacks can't throw, so closing does. */
final class GrowingCopy extends ProgressHandler implements DB.ProgressObserver, Closeable {

    private final Path file;
    private long bytes;
    private @Nullable IOException failure;

    GrowingCopy(Path file) {
        this.file = file;
    }

    @Override
    public void progress(int remainingPages, int pages) {
        syncIfDue();
    }

    @Override
    protected int progress() {
        syncIfDue();
        return 0;
    }

    private void syncIfDue() {
        long before = bytes;
        bytes = file.toFile().length();
        try {
            LargeFiles.syncIfDue(file, before, bytes);
        } catch (IOException e) {
            failure = e; // some systems report a lost write only once, so SQLite may not learn of it
        }
    }

    @Override
    public void close() throws IOException {
        if (failure != null) {
            throw failure;
        }
    }
}
