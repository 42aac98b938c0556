package io.lightraft.sql;

import io.lightraft.sql.api.KeyReusedException;
import io.lightraft.sql.api.ReadOptions;
import io.lightraft.sql.api.SqlFailure;
import io.lightraft.sql.api.WriteOptions;
import io.lightraft.sql.command.Statement;
import io.lightraft.sql.command.StatementResult;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A Java API for one client's SQL session, on any node. It runs single statements and transactions, which mean the same
 * as when they are typed into nc.
 *
 * <pre>{@code
 * try (SqlSession sql = new SqlSession(engine, ReadOptions.DEFAULT)) {
 *     sql.begin();
 *     long balance = (Long) sql.rows("SELECT v FROM account WHERE id = ?", 1L).get(0).get(0);
 *     sql.run("UPDATE account SET v = ? WHERE id = ?", balance - 10, 1L);
 *     sql.commit();
 * }
 * }</pre>
 *
 * <p>Returned values are Long, Double, String, byte[] or null. Parameters may also be Java's smaller number types, or
 * Boolean (1 and 0). Each call blocks, at most for the options' timeout. Any call may throw {@link SqlFailure} if the
 * statement failed, or a {@link io.lightraft.node.api.ReplicaException} whose type says whether the statement was done:
 * {@code NoLeader}, {@code Busy} (not done; try again), {@code OutcomeUnknown} (check before repeating it), {@code
 * Rejected}, {@code Stopped}. Used by one thread at a time.
 */
public final class SqlSession implements AutoCloseable {

    private final SqlEngine engine;
    private final Session session = new Session();
    private ReadOptions options;

    /**
     * Opens a session.
     *
     * @param options how fresh reads outside of transactions are, and how long a call may take
     */
    public SqlSession(SqlEngine engine, ReadOptions options) {
        this.engine = engine;
        this.options = options;
    }

    /** Sets the options of the reads and calls that follow. */
    public void use(ReadOptions newOptions) {
        options = newOptions;
    }

    /**
     * Opens a transaction. Its reads see one snapshot, taken by the first of them, plus its own writes. Its first write
     * waits for other writing transactions. A {@link SqlFailure} with code 517 means that the snapshot has become
     * stale: roll back and begin again, or use {@code run("BEGIN IMMEDIATE")}.
     */
    public void begin() {
        run("BEGIN");
    }

    /**
     * Commits the transaction, which is over afterwards whatever the result. After a {@link SqlFailure} none of it was
     * done. Only {@code OutcomeUnknown} leaves the result open.
     */
    public void commit() {
        run("COMMIT");
    }

    /** Rolls the transaction back. */
    public void rollback() {
        run("ROLLBACK");
    }

    /** Whether a transaction is open. That includes one that has failed and still awaits its rollback or commit. */
    public boolean isInTransaction() {
        return session.isInTransaction();
    }

    /**
     * Runs one statement, reading or writing, within the transaction if one is open.
     *
     * @param values the parameter values, in order
     * @throws IllegalArgumentException for a value of a type that SQLite doesn't have, before anything was done
     * @return {@link StatementResult.Changed} or {@link StatementResult.Rows}, with all rows in memory
     */
    public StatementResult run(String sql, @Nullable Object... values) {
        List<@Nullable Object> ofSqlite = new ArrayList<>(values.length);
        for (Object value : values) {
            ofSqlite.add(ofSqlite(value));
        }
        return run(new Statement(sql, ofSqlite, Map.of()));
    }

    /** Runs one statement like {@link #run(String, Object...)}, but also supports named parameters. */
    public StatementResult run(Statement statement) {
        Collector collector = new Collector(session);
        try {
            engine.run(session, statement, options, collector);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return collector.only();
    }

    /**
     * Runs statements as one log entry. This is also the way to give a write an idempotency key. Not allowed within a
     * transaction.
     *
     * @return one result per statement that was run. A failure is returned, not thrown, as other statements may have
     *     succeeded. In an atomic write a failure is the last result, and nothing was done
     * @throws KeyReusedException if the key was used before with other statements; nothing was done
     * @throws IllegalStateException if a transaction is open
     */
    public List<StatementResult> execute(List<Statement> statements, WriteOptions write) {
        if (session.isInTransaction()) {
            throw new IllegalStateException(
                    "a transaction is open: commit or roll it back before running statements that"
                            + " form their own transaction");
        }
        Collector collector = new Collector(session);
        try {
            engine.execute(session, statements, write, collector);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return collector.results();
    }

    /** Runs a query and returns its rows. */
    public List<List<@Nullable Object>> rows(String sql, @Nullable Object... values) {
        return run(sql, values) instanceof StatementResult.Rows rows ? rows.rows() : List.of();
    }

    /** Rolls back the open transaction, if any. */
    @Override
    public void close() {
        engine.close(session);
    }

    private static @Nullable Object ofSqlite(@Nullable Object value) {
        if (value instanceof Integer || value instanceof Short || value instanceof Byte) {
            return ((Number) value).longValue();
        } else if (value instanceof Float number) {
            return number.doubleValue();
        } else if (value instanceof Boolean yes) {
            return yes ? 1L : 0L;
        } else if (value == null
                || value instanceof Long
                || value instanceof Double
                || value instanceof String
                || value instanceof byte[]) {
            return value;
        }
        throw new IllegalArgumentException(
                "unsupported parameter type " + value.getClass() + ": use Long, Double, String, byte[] or null");
    }
}
