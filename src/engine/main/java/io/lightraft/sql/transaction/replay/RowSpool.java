package io.lightraft.sql.transaction.replay;

import static java.nio.file.StandardOpenOption.CREATE_NEW;
import static java.nio.file.StandardOpenOption.DELETE_ON_CLOSE;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Keeps listed rows out of the heap until they are in the log. Its file is created with the first. Not thread-safe. */
final class RowSpool implements AutoCloseable {
    /** Where some bytes are. */
    record Slice(long offset, int length) {}

    private final Path database;
    private final long maxBytes;
    private @Nullable FileChannel file;
    private long size;

    RowSpool(Path database, long maxBytes) {
        this.database = database;
        this.maxBytes = maxBytes;
    }

    boolean isFull() {
        return size >= maxBytes;
    }

    /** Empty if they exceed the limit, or can't be written. */
    Optional<Slice> add(byte[] bytes) {
        if (size + bytes.length > maxBytes) {
            return Optional.empty();
        }
        try {
            if (file == null) {
                Path path = Path.of(database + ".rows-" + UUID.randomUUID());
                file = FileChannel.open(path, CREATE_NEW, READ, WRITE, DELETE_ON_CLOSE);
            }
            Channels.newOutputStream(file.position(size)).write(bytes);
        } catch (IOException e) {
            return Optional.empty(); // the write keeps its guards
        }
        Slice slice = new Slice(size, bytes.length);
        size += bytes.length;
        return Optional.of(slice);
    }

    byte[] read(Slice slice) throws IOException {
        return Channels.newInputStream(Objects.requireNonNull(file).position(slice.offset))
                .readNBytes(slice.length);
    }

    @Override
    public void close() throws IOException {
        if (file != null) {
            file.close();
        }
    }
}
