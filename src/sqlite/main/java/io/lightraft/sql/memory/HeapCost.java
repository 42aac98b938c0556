package io.lightraft.sql.memory;

import io.lightraft.sql.command.Statement;
import io.lightraft.sql.text.StatementScanner;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Estimates the heap that the parts of a request take on the node that receives it, until it is answered. They are
 * decoded, parsed, encoded for the log or the leader, and decoded again to be applied.
 */
public final class HeapCost {
    /** The buffers that encryption adds to a connection. */
    public static final int TLS_BYTES = 48 << 10;

    /** How often the bytes of a request are in memory at once. */
    private static final int COPIES = 4;

    /** The objects of a statement and its parsed text. */
    private static final int STATEMENT_BYTES = 300;

    /** The objects of a result with a row or an error, and of the statement as it is applied. */
    private static final int RESULT_BYTES = 300;

    // These are in memory twice: as received, and as applied.
    private static final int SLOT_BYTES = 2 * Integer.BYTES;
    private static final int ARRAY_BYTES = 2 * 24;
    private static final int MAP_ENTRY_BYTES = 2 * 52;
    private static final int NUMBER_BYTES = 2 * 16;
    private static final int STRING_BYTES = 2 * 42;

    /** A parameter's name, with its place in the parser's table. Statements that repeat it share it. */
    private static final int NAME_BYTES = 84;

    /** The kind and the length, in a command. */
    private static final int VALUE_HEAD_BYTES = 2;

    private HeapCost() {}

    public static long of(List<Statement> statements) {
        long bytes = 0;
        Map<String, ?> previous = Map.of();
        for (Statement statement : statements) {
            bytes += of(statement, previous);
            previous = statement.named();
        }
        return bytes;
    }

    public static long of(Statement statement) {
        return of(statement, Map.of());
    }

    private static long of(Statement statement, Map<String, ?> previous) {
        long bytes = ofSql(statement.sql());
        for (Object value : statement.positional()) {
            bytes += ofValue(value);
        }
        for (Map.Entry<String, @Nullable Object> named : statement.named().entrySet()) {
            bytes += ofNamed(named.getKey(), named.getValue(), previous);
        }
        return bytes;
    }

    /** Returns the least cost of statements that run as one write, which keeps all their results. */
    public static long ofOneWrite(int statements) {
        return (long) statements * (STATEMENT_BYTES + RESULT_BYTES);
    }

    /** Returns the cost of statements that were received elsewhere, and are only applied here. */
    public static long ofApplying(List<Statement> statements) {
        return of(statements) / 2;
    }

    /** Returns the cost of a text with any number of statements. */
    public static long ofSql(String sql) {
        return (long) STATEMENT_BYTES * StatementScanner.count(sql) + ofBytes(sql.length());
    }

    /** Returns the cost of each use of a stored text, which is received only once. */
    public static long ofStoredSql(String sql) {
        return ofSql(sql) - sql.length();
    }

    public static long ofValue(@Nullable Object value) {
        if (value instanceof String text) {
            return SLOT_BYTES + ofBytes((long) VALUE_HEAD_BYTES + text.length());
        } else if (value instanceof byte[] blob) {
            return SLOT_BYTES + ARRAY_BYTES + ofBytes(blob.length);
        }
        return SLOT_BYTES + ofBytes(value == null ? VALUE_HEAD_BYTES : Long.BYTES);
    }

    /** Returns the cost of a named value, given those of the previous statement. */
    public static long ofNamed(String name, @Nullable Object value, Map<String, ?> previous) {
        long ofName = ofBytes(name.length()) + (previous.containsKey(name) ? 0 : NAME_BYTES);
        return MAP_ENTRY_BYTES + ofName + (value instanceof String ? STRING_BYTES : NUMBER_BYTES) + ofValue(value);
    }

    /** Returns the cost of byte arrays that are merely kept. */
    public static long ofArrays(int count, long totalLength) {
        return (long) ARRAY_BYTES / 2 * count + totalLength;
    }

    public static long ofBytes(long length) {
        return COPIES * length;
    }
}
