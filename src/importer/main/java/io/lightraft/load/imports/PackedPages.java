package io.lightraft.load.imports;

import static io.lightraft.sql.command.ImportStep.PAGE_BYTES;

import io.lightraft.common.DaemonThreads;
import io.lightraft.common.PrivateFiles;
import java.io.Closeable;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.zip.Deflater;
import java.util.zip.DeflaterOutputStream;

/** Writes the pages of a SQLite file compressed, with the first page last. Another thread compresses them. */
final class PackedPages implements Closeable {

    /** SQLite takes its locks on the page at 1 GiB, and never stores data there. */
    private static final int LOCK_PAGE = (1 << 30) / PAGE_BYTES + 1;

    private static final int PAGES_PER_BATCH = 32;

    private final Deflater deflater = new Deflater(Deflater.BEST_SPEED);
    private final ExecutorService thread = Executors.newSingleThreadExecutor(DaemonThreads.named("import-pack"));
    private final OutputStream file;
    private final DeflaterOutputStream out;
    private CompletableFuture<?> writing = CompletableFuture.completedFuture(null);
    private List<byte[]> batch = new ArrayList<>();

    /** The number of the page that was added last. Page 1 is left for {@link #finish}. */
    private int lastPage = 1;

    PackedPages(Path path) throws IOException {
        file = Files.newOutputStream(PrivateFiles.ensure(path));
        out = new DeflaterOutputStream(file, deflater, 2 * PAGE_BYTES);
    }

    /** Returns the number of the next page that may hold data. */
    static int after(int page) {
        return page + 1 == LOCK_PAGE ? page + 2 : page + 1;
    }

    int nextNumber() {
        return after(lastPage);
    }

    /** Appends a page, and returns its number. */
    int add(byte[] page) throws IOException {
        if (lastPage + 1 == LOCK_PAGE) {
            batch.add(new byte[PAGE_BYTES]);
        }
        batch.add(page);
        if (batch.size() >= PAGES_PER_BATCH) {
            flush();
        }
        lastPage = nextNumber();
        return lastPage;
    }

    /** Returns the length of the SQLite file. */
    long finish(byte[] firstPage) throws IOException {
        batch.add(firstPage);
        flush();
        await();
        out.finish();
        return (long) lastPage * PAGE_BYTES;
    }

    private void flush() throws IOException {
        await();
        List<byte[]> pages = batch;
        batch = new ArrayList<>();
        writing = CompletableFuture.runAsync(() -> write(pages), thread);
    }

    private void write(List<byte[]> pages) {
        try {
            for (byte[] page : pages) {
                out.write(page);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void await() throws IOException {
        try {
            writing.join();
        } catch (CompletionException e) {
            if (e.getCause() instanceof UncheckedIOException failure) {
                throw failure.getCause();
            }
            throw e;
        }
    }

    @Override
    public void close() throws IOException {
        writing.exceptionally(failure -> null).join(); // the deflater may still be in use
        thread.shutdown();
        deflater.end();
        file.close();
    }
}
