package io.lightraft.jdbc.keys;

import java.sql.SQLException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Protects a program that takes a sequence's value for a block of keys, and keeps that block beyond its transaction, as
 * Hibernate does. A transaction that holds the write lock can't commit a value at once, so its rollback would let the sequence
 * give the same block again.
 */
public final class CachedDraws {

    /** Ends a {@code SELECT nextval(…)} of such a program. */
    public static final String MARK = " /* cached */";

    /** A value that is not committed is only good for the transaction that has drawn it. */
    public record Drawn<T>(T value, boolean isCommitted) {}

    /** Set only within {@link #watch}. It is per thread, because Hibernate's optimizers don't see the connection. */
    private static final ThreadLocal<@Nullable Boolean> IS_COMMITTED = new ThreadLocal<>();

    private CachedDraws() {}

    /** Runs a marked query for a caller that can do with an uncommitted value. */
    public static <T> Drawn<T> watch(Supplier<T> query) {
        IS_COMMITTED.set(true);
        try {
            T value = query.get();
            return new Drawn<>(value, Boolean.TRUE.equals(IS_COMMITTED.get()));
        } finally {
            IS_COMMITTED.remove();
        }
    }

    /** Notes that a marked query has drawn an uncommitted value, and fails unless its caller is watching for that. */
    public static void drewUncommitted() throws SQLException {
        if (IS_COMMITTED.get() == null) {
            throw new SQLException(
                    "Cannot reserve a block of ids in a transaction that holds the write lock or has changed the sequence,"
                            + " because a rollback would free them. Commit first, or use GenerationType.IDENTITY.",
                    "25001");
        }
        IS_COMMITTED.set(false);
    }
}
