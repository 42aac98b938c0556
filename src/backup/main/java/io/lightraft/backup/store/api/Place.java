package io.lightraft.backup.store.api;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * A store for backups: a folder or an S3 bucket that holds files by name. Thread-safe. A call fails soon after its
 * thread is interrupted.
 *
 * <p>The parts of a name are separated by {@code /}. No part is empty or starts with a dot.
 */
public interface Place extends AutoCloseable {

    /**
     * The name and size of a stored file.
     *
     * @param bytes the stored size, including the overhead of encryption
     */
    record FileInfo(String name, long bytes) {}

    /** Writes the content of a new file. It may close the stream. If it throws, the file is not stored. */
    interface Body {
        void writeTo(OutputStream out) throws IOException;

        /** About the most that will be written, or 0 if unknown. S3 needs to know it for files of over 150 GiB. */
        default long expectedBytes() {
            return 0;
        }

        static Body expecting(long bytes, Body body) {
            return new Body() {
                @Override
                public void writeTo(OutputStream out) throws IOException {
                    body.writeTo(out);
                }

                @Override
                public long expectedBytes() {
                    return bytes;
                }
            };
        }
    }

    /**
     * Passes all files whose names start with the prefix to the reader, at any depth. They come one at a time, as there
     * may be hundreds of thousands. Names are in byte order; a store that lists folder by folder keeps that order only
     * within each folder.
     */
    void list(String prefix, Consumer<FileInfo> reader) throws IOException;

    /** Returns all files whose names start with the prefix. Use it only where there are few. */
    default List<FileInfo> list(String prefix) throws IOException {
        List<FileInfo> found = new ArrayList<>();
        list(prefix, found::add);
        return found;
    }

    /**
     * Opens a file for reading.
     *
     * @throws java.nio.file.NoSuchFileException if there is no file of this name
     */
    InputStream read(String name) throws IOException;

    /**
     * Stores a file, replacing any file of the same name. If this returns, the whole file is stored durably. If it
     * throws, nothing is stored, except that a connection that broke at the very end may have left the complete file.
     *
     * @return the number of bytes stored
     */
    long write(String name, Body body) throws IOException;

    /** Deletes a file. Does nothing if there is no file of this name. */
    void delete(String name) throws IOException;

    /** Keeps the machine's other users out of a folder. Does nothing in a store that has its own access control. */
    default void makePrivate(String folder) throws IOException {}

    /** The place as the user wrote it. */
    @Override
    String toString();

    /** Closes the place. Calls in progress on other threads soon fail with an exception. */
    @Override
    void close();
}
