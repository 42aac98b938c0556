package io.lightraft.sql.connection;

import io.lightraft.sql.text.SqlHead;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.sqlite.SQLiteConnection;

/**
 * The statements that a connection ran most recently, users' and Lightraft's own. They stay prepared, as a short
 * statement takes longer to prepare than to run. Confined to the connection's user; closed with the connection.
 *
 * <p>On a writer, a cached statement must have the plan that a fresh one would get, or nodes could store rows in
 * different orders. So its statements are closed whenever the schema, its statistics or the settings change.
 */
public final class StatementCache {

    private static final int MAX_STATEMENTS = 128;
    private static final int FEW_STATEMENTS = 16;
    /** Longer texts contain literal values, and are rarely sent twice. */
    private static final int MAX_CHARS = 4_000;

    /** The statements by their texts, least recently used first. */
    private final Map<String, CachedStatement> statements = new LinkedHashMap<>(MAX_STATEMENTS, 0.75f, true);

    private final SQLiteConnection connection;
    private int capacity = MAX_STATEMENTS;
    private Function<String, SqlHead> heads = SqlHead::of;

    public StatementCache(SQLiteConnection connection) {
        this.connection = connection;
    }

    /** Sets how heads are read, which on a writer depends on the rules. */
    public void readHeadsWith(Function<String, SqlHead> reader) {
        heads = reader;
        clear();
    }

    public static boolean accepts(String sql) {
        return sql.length() <= MAX_CHARS;
    }

    /** Returns the entry for a user's statement. That of a long text is not stored. */
    public CachedStatement get(String sql) {
        return accepts(sql) ? stored(sql) : new CachedStatement(connection, sql, false, heads);
    }

    /** Returns the entry for a text if the cache has one, and otherwise null. */
    public @Nullable CachedStatement find(String sql) {
        return statements.get(sql);
    }

    private CachedStatement stored(String sql) {
        CachedStatement statement = statements.get(sql);
        if (statement == null) {
            statement = new CachedStatement(connection, sql, true, heads);
            statements.put(sql, statement);
            evictExcess();
        }
        return statement;
    }

    /** Sets whether to keep only a few statements. Each takes tens of kilobytes, which adds up over many connections. */
    public void keepFew(boolean few) {
        capacity = few ? FEW_STATEMENTS : MAX_STATEMENTS;
        evictExcess();
    }

    private void evictExcess() {
        while (statements.size() > capacity) {
            Iterator<CachedStatement> all = statements.values().iterator();
            all.next().evict();
            all.remove();
        }
    }

    /** Runs one of Lightraft's own statements, and ignores its rows. */
    public void execute(String sql, @Nullable Object... parameters) throws SQLException {
        firstRow(sql, (database, statement) -> null, parameters);
    }

    /** Returns the first value of one of Lightraft's own queries; 0 if it has no row. */
    public long number(String sql, @Nullable Object... parameters) throws SQLException {
        Long number = firstRow(sql, (database, statement) -> database.column_long(statement, 0), parameters);
        return number == null ? 0 : number;
    }

    /** Runs one of Lightraft's own statements. Returns its first row as the reader converts it, or null without a row. */
    public <T> @Nullable T firstRow(String sql, Prepared.RowReader<@Nullable T> reader, @Nullable Object... parameters)
            throws SQLException {
        try (Prepared prepared = stored(sql).take()) {
            bind(prepared, parameters);
            T row = prepared.start() ? prepared.<@Nullable T>read(reader) : null;
            prepared.keep();
            return row;
        }
    }

    /** Returns the first row of one of Lightraft's own queries, which must list its columns. Empty if it has no row. */
    public List<@Nullable Object> row(String sql, @Nullable Object... parameters) throws SQLException {
        List<List<@Nullable Object>> rows = rows(sql, 1, parameters);
        return rows.isEmpty() ? List.of() : rows.get(0);
    }

    /** Like {@link #row}, for at most a number of rows. */
    public List<List<@Nullable Object>> rows(String sql, int limit, @Nullable Object... parameters)
            throws SQLException {
        try (Prepared prepared = stored(sql).take()) {
            bind(prepared, parameters);
            Cursor cursor = new Cursor(prepared, () -> true);
            List<List<@Nullable Object>> rows = new ArrayList<>(1);
            while (rows.size() < limit) {
                @Nullable Object[] row = cursor.next();
                if (row == null) {
                    break;
                }
                rows.add(Arrays.asList(row));
            }
            prepared.keep();
            return rows;
        }
    }

    private static void bind(Prepared prepared, @Nullable Object[] parameters) throws SQLException {
        for (int i = 0; i < parameters.length; i++) {
            prepared.setObject(i + 1, parameters[i]);
        }
    }

    /** Closes the prepared statements, but keeps what is known about their texts. */
    void closePrepared() {
        statements.values().forEach(CachedStatement::closePrepared);
    }

    public void clear() {
        statements.values().forEach(CachedStatement::evict);
        statements.clear();
    }
}
