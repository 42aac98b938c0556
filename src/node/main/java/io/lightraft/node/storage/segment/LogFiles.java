package io.lightraft.node.storage.segment;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;

/**
 * The file system as the log uses it: one flat directory. Tests replace it by one that loses what was not synced. Names are
 * plain file names.
 */
public interface LogFiles extends Closeable {

    /** Returns the full path of a file for use in messages, or that of the directory for {@code ""}. */
    String describe(String name);

    List<String> list() throws IOException;

    /**
     * Creates and opens a new file.
     *
     * @throws IOException also if the file already exists
     */
    OpenFile create(String name) throws IOException;

    OpenFile open(String name) throws IOException;

    /** Renames a file, replacing {@code to} if it exists. Durable after {@link #syncDirectory}. */
    void rename(String from, String to) throws IOException;

    /** Deletes a file. Durable after {@link #syncDirectory}. */
    void delete(String name) throws IOException;

    /** Makes creations, renames and deletions durable. */
    void syncDirectory() throws IOException;

    /** Releases the lock of the directory. Open files must be closed before. */
    @Override
    void close() throws IOException;

    /** An open file; reads and writes may come from different threads. */
    interface OpenFile extends Closeable {

        long size() throws IOException;

        /** Fills {@code target}; a file that ends before that is an {@link java.io.EOFException}. */
        void read(ByteBuffer target, long position) throws IOException;

        /** Writes all that remains in {@code source}. */
        void write(ByteBuffer source, long position) throws IOException;

        /** Makes what was written durable (fdatasync: the file's size too, where it has changed). */
        void sync() throws IOException;
    }
}
