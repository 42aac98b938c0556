package io.lightraft.jdbc.value;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.Reader;
import java.io.StringReader;
import java.io.StringWriter;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.sql.Clob;
import java.sql.NClob;
import java.sql.SQLDataException;
import java.sql.SQLException;

/** A Clob in memory. Changes reach the database only when the Clob is set as a parameter. */
public final class MemoryClob implements NClob {

    private final StringBuilder text;

    public MemoryClob(String text) {
        this.text = new StringBuilder(text);
    }

    @Override
    public long length() {
        return text.length();
    }

    @Override
    public String getSubString(long position, int length) throws SQLException {
        int from = from(position);
        return text.substring(from, from + Math.min(text.length() - from, checked(length)));
    }

    private static int checked(int length) throws SQLException {
        if (length < 0) {
            throw new SQLDataException("The length cannot be negative.", "22011");
        }
        return length;
    }

    private int from(long position) throws SQLException {
        if (position < 1 || position > text.length() + 1L) {
            throw new SQLDataException(
                    "Position " + position + " is not between 1 and " + (text.length() + 1L) + ".", "22003");
        }
        return (int) position - 1;
    }

    @Override
    public Reader getCharacterStream() {
        return new StringReader(text.toString());
    }

    @Override
    public Reader getCharacterStream(long position, long length) throws SQLException {
        return new StringReader(getSubString(position, (int) Math.min(length, Integer.MAX_VALUE)));
    }

    /** Returns the text as UTF-8, which has the same bytes as ASCII for ASCII text. */
    @Override
    public InputStream getAsciiStream() {
        return new ByteArrayInputStream(text.toString().getBytes(StandardCharsets.UTF_8));
    }

    @Override
    public long position(String pattern, long start) throws SQLException {
        int at = text.indexOf(pattern, from(start));
        return at < 0 ? -1 : at + 1L;
    }

    @Override
    public long position(Clob pattern, long start) throws SQLException {
        return position(pattern.getSubString(1, (int) pattern.length()), start);
    }

    @Override
    public int setString(long position, String newText) throws SQLException {
        int from = from(position);
        text.replace(from, Math.min(text.length(), from + newText.length()), newText);
        return newText.length();
    }

    @Override
    public int setString(long position, String newText, int offset, int length) throws SQLException {
        return setString(position, newText.substring(offset, offset + length));
    }

    @Override
    public Writer setCharacterStream(long position) throws SQLException {
        from(position);
        return new StringWriter() {
            @Override
            public void close() throws IOException {
                put(position, toString());
            }
        };
    }

    @Override
    public OutputStream setAsciiStream(long position) throws SQLException {
        from(position);
        return new ByteArrayOutputStream() {
            @Override
            public void close() throws IOException {
                put(position, toString(StandardCharsets.UTF_8));
            }
        };
    }

    private void put(long position, String written) throws IOException {
        try {
            setString(position, written);
        } catch (SQLException e) {
            throw new IOException(e);
        }
    }

    @Override
    public void truncate(long length) throws SQLException {
        text.setLength(from(length + 1));
    }

    @Override
    public void free() {
        text.setLength(0);
    }
}
