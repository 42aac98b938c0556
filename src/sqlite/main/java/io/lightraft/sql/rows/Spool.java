package io.lightraft.sql.rows;

import static java.nio.file.StandardOpenOption.CREATE_NEW;
import static java.nio.file.StandardOpenOption.DELETE_ON_CLOSE;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import io.lightraft.common.PrivateFiles;
import io.lightraft.sql.connection.WorkMeter;
import io.lightraft.sql.connection.WriteConnection;
import java.io.BufferedInputStream;
import java.io.ByteArrayInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Bytes that are appended or cut off. All but the last megabyte are in a temporary file. Any thread may close it. */
public final class Spool extends OutputStream {

    static final int MAX_BUFFER_BYTES = 1 << 20;

    private final Path database;
    private final WorkMeter meter;

    /** The bytes after those in the file. */
    private byte[] buffer = new byte[0];

    private int buffered;
    private long inFile;
    private @Nullable FileChannel file;
    private boolean isClosed;

    /** @param database the file beside which it keeps its own */
    public Spool(Path database, WorkMeter meter) {
        this.database = database;
        this.meter = meter;
    }

    public Spool(WriteConnection writer) {
        this(writer.file(), writer.meter());
    }

    public long size() {
        return inFile + buffered;
    }

    public int heapBytes() {
        return buffer.length;
    }

    @Override
    public void write(int value) throws IOException {
        makeRoom();
        buffer[buffered++] = (byte) value;
    }

    @Override
    public void write(byte[] bytes, int offset, int length) throws IOException {
        int copied = 0;
        while (copied < length) {
            makeRoom();
            int count = Math.min(length - copied, buffer.length - buffered);
            System.arraycopy(bytes, offset + copied, buffer, buffered, count);
            buffered += count;
            copied += count;
        }
    }

    private void makeRoom() throws IOException {
        if (buffered == MAX_BUFFER_BYTES) {
            ByteBuffer full = ByteBuffer.wrap(buffer);
            while (full.hasRemaining()) {
                file().write(full, inFile + full.position());
            }
            meter.spilled(buffered);
            inFile += buffered;
            buffered = 0;
        } else if (buffered == buffer.length) {
            buffer = Arrays.copyOf(buffer, Math.max(256, 2 * buffered));
        }
    }

    private synchronized FileChannel file() throws IOException {
        if (isClosed) {
            throw new IOException("the spool is closed");
        } else if (file == null) {
            Path path = Path.of(database + ".rows-" + UUID.randomUUID());
            file = PrivateFiles.open(path, CREATE_NEW, READ, WRITE, DELETE_ON_CLOSE);
        }
        return file;
    }

    /** Removes all bytes from a position on. */
    public void truncate(long size) {
        inFile = Math.min(inFile, size);
        buffered = (int) (size - inFile);
    }

    /** Reads a range, which must end before anything more is written. */
    public InputStream read(long from, long length) {
        return from >= inFile
                ? new ByteArrayInputStream(buffer, (int) (from - inFile), (int) length)
                : new BufferedInputStream(new Range(from, from + length));
    }

    private final class Range extends InputStream {

        private long position;
        private final long end;

        Range(long start, long end) {
            position = start;
            this.end = end;
        }

        @Override
        public int read() throws IOException {
            byte[] one = new byte[1];
            return read(one, 0, 1) < 0 ? -1 : Byte.toUnsignedInt(one[0]);
        }

        @Override
        public int read(byte[] into, int offset, int length) throws IOException {
            Objects.checkFromIndexSize(offset, length, into.length);
            if (position == end) {
                return -1;
            }
            int count = (int) Math.min(length, end - position);
            if (position >= inFile) {
                System.arraycopy(buffer, (int) (position - inFile), into, offset, count);
            } else {
                count = file().read(ByteBuffer.wrap(into, offset, (int) Math.min(count, inFile - position)), position);
                if (count < 0) {
                    throw new EOFException("the temporary file was cut off");
                }
            }
            position += count;
            return count;
        }
    }

    @Override
    public synchronized void close() {
        isClosed = true;
        try {
            if (file != null) {
                file.close();
            }
        } catch (IOException e) {
            // Nothing in it is needed any more.
        }
    }
}
