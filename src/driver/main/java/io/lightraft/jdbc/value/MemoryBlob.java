package io.lightraft.jdbc.value;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.sql.Blob;
import java.sql.SQLDataException;
import java.sql.SQLException;
import java.util.Arrays;

/** A Blob in memory. Changes reach the database only when the Blob is set as a parameter. */
public final class MemoryBlob implements Blob {

    private byte[] bytes;

    public MemoryBlob(byte[] bytes) {
        this.bytes = bytes.clone();
    }

    @Override
    public long length() {
        return bytes.length;
    }

    @Override
    public byte[] getBytes(long position, int length) throws SQLException {
        int from = from(position);
        return Arrays.copyOfRange(bytes, from, from + Math.min(bytes.length - from, checked(length)));
    }

    private static int checked(int length) throws SQLException {
        if (length < 0) {
            throw new SQLDataException("The length cannot be negative.", "22011");
        }
        return length;
    }

    private int from(long position) throws SQLException {
        if (position < 1 || position > bytes.length + 1L) {
            throw new SQLDataException(
                    "Position " + position + " is not between 1 and " + (bytes.length + 1L) + ".", "22003");
        }
        return (int) position - 1;
    }

    @Override
    public InputStream getBinaryStream() {
        return new ByteArrayInputStream(bytes);
    }

    @Override
    public InputStream getBinaryStream(long position, long length) throws SQLException {
        return new ByteArrayInputStream(getBytes(position, (int) Math.min(length, Integer.MAX_VALUE)));
    }

    @Override
    public long position(byte[] pattern, long start) throws SQLException {
        for (int at = from(start); at <= bytes.length - pattern.length; at++) {
            if (Arrays.equals(bytes, at, at + pattern.length, pattern, 0, pattern.length)) {
                return at + 1L;
            }
        }
        return -1;
    }

    @Override
    public long position(Blob pattern, long start) throws SQLException {
        return position(pattern.getBytes(1, (int) pattern.length()), start);
    }

    @Override
    public int setBytes(long position, byte[] newBytes) throws SQLException {
        return setBytes(position, newBytes, 0, newBytes.length);
    }

    @Override
    public int setBytes(long position, byte[] newBytes, int offset, int length) throws SQLException {
        int from = from(position);
        bytes = Arrays.copyOf(bytes, Math.max(bytes.length, from + length));
        System.arraycopy(newBytes, offset, bytes, from, length);
        return length;
    }

    @Override
    public OutputStream setBinaryStream(long position) throws SQLException {
        from(position);
        return new ByteArrayOutputStream() {
            @Override
            public void close() throws IOException {
                try {
                    setBytes(position, toByteArray());
                } catch (SQLException e) {
                    throw new IOException(e);
                }
            }
        };
    }

    @Override
    public void truncate(long length) throws SQLException {
        bytes = Arrays.copyOf(bytes, from(length + 1));
    }

    @Override
    public void free() {
        bytes = new byte[0];
    }
}
