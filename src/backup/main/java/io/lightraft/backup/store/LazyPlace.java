package io.lightraft.backup.store;

import io.lightraft.backup.store.api.Place;
import io.lightraft.backup.store.api.PlaceException;
import io.lightraft.backup.store.api.PlaceSettings;
import java.io.IOException;
import java.io.InputStream;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A place that is opened on first use. If that fails, the next use tries again. This lets a node start before its key
 * file exists.
 */
final class LazyPlace implements Place {

    private final PlaceSettings settings;
    private @Nullable Place opened;
    private boolean closed;

    LazyPlace(PlaceSettings settings) {
        this.settings = settings;
    }

    private synchronized Place open() throws IOException {
        if (closed) {
            throw PlaceException.closed(toString());
        }
        if (opened == null) {
            opened = Places.open(settings);
        }
        return opened;
    }

    @Override
    public void list(String prefix, Consumer<FileInfo> reader) throws IOException {
        open().list(prefix, reader);
    }

    @Override
    public InputStream read(String name) throws IOException {
        return open().read(name);
    }

    @Override
    public long write(String name, Body body) throws IOException {
        return open().write(name, body);
    }

    @Override
    public void delete(String name) throws IOException {
        open().delete(name);
    }

    @Override
    public void makePrivate(String folder) throws IOException {
        open().makePrivate(folder);
    }

    @Override
    public String toString() {
        return settings.to().strip();
    }

    @Override
    public synchronized void close() {
        closed = true;
        if (opened != null) {
            opened.close();
        }
    }
}
