package io.lightraft.jdbc.value;

import java.io.IOException;
import java.io.InputStream;
import java.io.Reader;
import java.io.StringWriter;
import java.sql.Blob;
import java.sql.Clob;
import java.sql.SQLDataException;
import java.sql.SQLException;
import java.util.Calendar;
import java.util.Collection;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Converts a program's parameters to SQLite's types: Long, Double, String, byte[] or null. */
public final class Parameters {

    private static final int BUFFER_CHARS = 8192;

    private Parameters() {}

    /**
     * Converts a parameter to a SQLite value. Exact decimals are sent as text, which a numeric column turns into a
     * number.
     *
     * @param calendar gives the time zone of dates and times, or null for the default zone
     */
    public static @Nullable Object toSqlite(@Nullable Object value, DateTimes dateTimes, @Nullable Calendar calendar)
            throws SQLException {
        if (value == null || value instanceof Long || value instanceof String) {
            return value;
        } else if (value instanceof Boolean yes) {
            return yes ? 1L : 0L;
        } else if (value instanceof Integer || value instanceof Short || value instanceof Byte) {
            return ((Number) value).longValue();
        } else if (value instanceof Double || value instanceof Float) {
            double real = ((Number) value).doubleValue();
            return Double.isNaN(real) ? null : real; // as in SQLite
        } else if (value instanceof byte[] bytes) {
            return bytes.clone();
        } else if (value instanceof Blob blob) {
            return bytes(blob);
        } else if (value instanceof Clob clob) {
            return text(clob);
        } else if (value instanceof InputStream stream) {
            return bytes(stream, Long.MAX_VALUE);
        } else if (value instanceof Reader reader) {
            return text(reader, Long.MAX_VALUE);
        } else if (value instanceof Enum<?> one) {
            return one.name();
        }
        Object dateOrTime = dateTimes.write(value, calendar);
        return dateOrTime == null ? asText(value) : dateOrTime;
    }

    private static String asText(Object value) throws SQLException {
        if (value.getClass().isArray() || value instanceof Collection || value instanceof Map) {
            throw new SQLDataException(
                    "Unsupported parameter type: " + value.getClass().getSimpleName()
                            + ". Use one parameter for each value, or pass a JSON string.",
                    "22018");
        }
        return value.toString();
    }

    private static byte[] bytes(Blob blob) throws SQLException {
        int length = (int) blob.length();
        return length == 0 ? new byte[0] : blob.getBytes(1, length); // an empty one has no position 1
    }

    /** Reads at most {@code length} bytes from a stream. */
    public static byte[] bytes(InputStream stream, long length) throws SQLException {
        checkLength(length);
        try {
            return stream.readNBytes((int) Math.min(length, Integer.MAX_VALUE));
        } catch (IOException e) {
            throw new SQLDataException("Cannot read the parameter's InputStream: " + e.getMessage(), "22000", e);
        }
    }

    private static String text(Clob clob) throws SQLException {
        int length = (int) clob.length();
        return length == 0 ? "" : clob.getSubString(1, length);
    }

    /** Reads at most {@code length} characters from a reader. */
    public static String text(Reader reader, long length) throws SQLException {
        checkLength(length);
        try {
            StringWriter text = new StringWriter();
            char[] buffer = new char[BUFFER_CHARS];
            long left = length;
            int count;
            while ((count = reader.read(buffer, 0, (int) Math.min(left, buffer.length))) > 0) {
                text.write(buffer, 0, count);
                left -= count;
            }
            return text.toString();
        } catch (IOException e) {
            throw new SQLDataException("Cannot read the parameter's Reader: " + e.getMessage(), "22000", e);
        }
    }

    private static void checkLength(long length) throws SQLException {
        if (length < 0) {
            throw new SQLDataException("The length of a parameter must not be negative: " + length + ".", "22023");
        }
    }
}
