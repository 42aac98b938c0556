package io.lightraft.sql.table;

import io.lightraft.sql.command.StatementResult;
import io.lightraft.sql.connection.ClusterLimits;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A running hash of what every entry did, equal on nodes with equal states. It is 64-bit FNV-1a over words: it must
 * catch accidents, not forgery, and it runs on the apply thread, where it must cost next to nothing.
 */
public final class RunningHash {

    private static final long PRIME = 0x100000001b3L;

    private RunningHash() {}

    /**
     * Returns the hash before the first entry. It covers the settings that affect results, so that nodes that began
     * with different settings are detected.
     */
    public static long of(ClusterLimits limits) {
        return foldValues(0, limits.seed().settingsByName().values().toArray());
    }

    public static long fold(long before, long index, List<StatementResult> results) {
        long hash = add(before, index);
        for (StatementResult result : results) {
            switch (result) {
                case StatementResult.Changed changed ->
                    hash = add(add(add(hash, 1), changed.rowsAffected()), changed.lastInsertRowid());
                case StatementResult.Rows rows -> {
                    hash = add(add(add(hash, 2), rows.rowsAffected()), rows.lastInsertRowid());
                    for (List<@Nullable Object> row : rows.rows()) {
                        hash = foldValues(hash, row.toArray());
                    }
                }
                case StatementResult.Failed failed -> hash = add(add(hash, 3), failed.code());
            }
        }
        return hash;
    }

    /** Adds SQLite values to a hash. */
    public static long foldValues(long before, @Nullable Object... values) {
        long hash = before;
        for (Object value : values) {
            if (value == null) {
                hash = add(hash, 0);
            } else if (value instanceof Long number) {
                hash = add(hash, number);
            } else if (value instanceof Double number) {
                hash = add(hash, Double.doubleToRawLongBits(number));
            } else if (value instanceof byte[] blob) {
                hash = add(hash, blob.length);
                for (byte b : blob) {
                    hash = add(hash, b);
                }
            } else {
                String text = value.toString();
                hash = add(hash, text.length());
                for (int i = 0; i < text.length(); i++) {
                    hash = add(hash, text.charAt(i));
                }
            }
        }
        return hash;
    }

    private static long add(long hash, long word) {
        long mixed = (hash ^ word) * PRIME;
        return mixed ^ mixed >>> 32;
    }
}
