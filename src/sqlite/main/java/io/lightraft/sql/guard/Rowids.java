package io.lightraft.sql.guard;

import io.lightraft.sql.connection.SqliteConnections;
import io.lightraft.sql.schema.TableDefinition;
import io.lightraft.sql.text.Token;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.JdbcTemplate;
import org.sqlite.SQLiteConnection;

/** Finds a name for a table's rowid. Any table may have a column called rowid, which then hides the real one. */
public final class Rowids {

    /** Lists the columns, and whether each is the rowid: that is the only primary key without an index. */
    private static final String COLUMNS = "SELECT name, pk AND NOT EXISTS(SELECT 1 FROM pragma_index_list(?1, ?2)"
            + " WHERE origin = 'pk') FROM pragma_table_xinfo(?1, ?2)";

    /** The largest rowid allowed in SQLite's own tables. It leaves room for any number of rows that SQLite adds. */
    static final long MAX_IN_SYSTEM_TABLES = 1L << 62;

    private static final String SYSTEM_TABLES = "SELECT 'sqlite_schema' UNION ALL SELECT name FROM main.sqlite_schema"
            + " WHERE type = 'table' AND name IN ('sqlite_sequence', 'sqlite_stat1', 'sqlite_stat4')";

    private Rowids() {}

    /** Renumbers the rows of SQLite's own tables that are above {@link #MAX_IN_SYSTEM_TABLES}, and keeps their order. */
    public static void lowerInSystemTables(Connection connection) throws SQLException {
        JdbcTemplate jdbc = SqliteConnections.jdbc(connection);
        for (String table : jdbc.queryForList(SYSTEM_TABLES, String.class)) {
            for (long rowid : jdbc.queryForList(
                    "SELECT rowid FROM main." + table + " WHERE rowid > ? ORDER BY rowid",
                    Long.class,
                    MAX_IN_SYSTEM_TABLES)) {
                SqliteConnections.execute(connection, "PRAGMA writable_schema = ON");
                try {
                    SqliteConnections.execute(
                            connection,
                            ("UPDATE main.%1$s SET rowid = (SELECT coalesce(max(rowid), 0) + 1"
                                            + " FROM main.%1$s WHERE rowid < %2$s) WHERE rowid = %2$s")
                                    .formatted(table, rowid));
                } finally {
                    SqliteConnections.execute(connection, "PRAGMA writable_schema = OFF");
                }
            }
        }
    }

    /**
     * Returns the name as it is written in SQL, or null if columns hide all names. If the table has no rowids, a
     * statement with this name fails with "no such column".
     *
     * @param schema main or temp
     */
    public static @Nullable String name(Connection connection, String schema, String table) throws SQLException {
        List<String> free = new ArrayList<>(TableDefinition.ROWID_ALIASES);
        try (PreparedStatement select = connection.prepareStatement(COLUMNS)) {
            select.setString(1, table);
            select.setString(2, schema);
            String key = null;
            try (ResultSet column = select.executeQuery()) {
                while (column.next()) {
                    free.remove(column.getString(1).toLowerCase(Locale.ROOT));
                    key = column.getBoolean(2) ? Token.quoted(column.getString(1)) : key;
                }
            }
            return free.isEmpty() ? key : free.get(0);
        }
    }

    /**
     * Whether a statement takes a number from an AUTOINCREMENT key. SQLite reports "full" both for a full disk, which
     * is a failure of the node, and for an exhausted key, which is an ordinary result.
     */
    public static boolean takesFromSequence(SQLiteConnection connection, String sql) throws SQLException {
        // NewRowid has the register of the highest number so far in P3 when the key is AUTOINCREMENT.
        return SqliteConnections.program(connection, sql).stream()
                .anyMatch(step -> step.opcode().equals("NewRowid") && step.p3() != 0);
    }
}
