package io.lightraft.sql.transaction.replay;

import io.lightraft.sql.command.ResultCodec;
import io.lightraft.sql.command.Sha256;
import io.lightraft.sql.command.StatementResult;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** What a statement must return when it is replayed: the result itself if that is small, and otherwise its hash. */
public sealed interface ExpectedResult {

    /** The size up to which a result is kept. */
    int MAX_KEPT_BYTES = 256;

    static ExpectedResult of(StatementResult result) {
        return bytes(result) <= MAX_KEPT_BYTES && !hasBlob(result) ? new Kept(result) : new Hashed(hash(result));
    }

    /** Compares the column names, the rows in order with the type of each value, the counts and the rowid, or the error. */
    boolean matches(StatementResult result);

    record Kept(StatementResult expected) implements ExpectedResult {
        @Override
        public boolean matches(StatementResult result) {
            return expected.equals(result);
        }
    }

    record Hashed(byte[] sha256) implements ExpectedResult {
        @Override
        public boolean matches(StatementResult result) {
            return Arrays.equals(sha256, hash(result));
        }
    }

    /** Returns about how many bytes a result has. */
    static long bytes(StatementResult result) {
        long bytes = 2 * Long.BYTES;
        if (result instanceof StatementResult.Rows rows) {
            for (List<@Nullable Object> row : rows.rows()) {
                for (Object value : row) {
                    bytes += Long.BYTES + length(value);
                }
            }
        }
        return bytes;
    }

    /** Returns the length of a text or blob, and 0 for other values. */
    static int length(@Nullable Object value) {
        if (value instanceof String text) {
            return text.length();
        }
        return value instanceof byte[] blob ? blob.length : 0;
    }

    /** Arrays are never equal. */
    private static boolean hasBlob(StatementResult result) {
        if (result instanceof StatementResult.Rows rows) {
            for (List<@Nullable Object> row : rows.rows()) {
                for (Object value : row) {
                    if (value instanceof byte[]) {
                        return true;
                    }
                }
            }
        }
        return false;
    }

    private static byte[] hash(StatementResult result) {
        return Sha256.begin().digest(ResultCodec.encode(List.of(result)));
    }
}
