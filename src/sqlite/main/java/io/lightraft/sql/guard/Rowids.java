package io.lightraft.sql.guard;

import io.lightraft.sql.connection.Cleanup;
import io.lightraft.sql.connection.Queries;
import io.lightraft.sql.connection.SqliteConnections;
import io.lightraft.sql.schema.SchemaReader;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import org.sqlite.SQLiteConnection;

/** Deals with rowids that SQLite assigns by itself: in its own tables, and from AUTOINCREMENT keys. */
public final class Rowids {

    /** The largest rowid allowed in SQLite's own tables. It leaves room for any number of rows that SQLite adds. */
    static final long MAX_IN_SYSTEM_TABLES = 1L << 62;

    /** SQLite's own tables that exist only once they are needed. */
    private static final List<String> OPTIONAL_SYSTEM_TABLES =
            List.of("sqlite_sequence", "sqlite_stat1", "sqlite_stat4");

    private static final String RENUMBER = "UPDATE main.%1$s SET rowid = (SELECT coalesce(max(rowid), 0) + 1"
            + " FROM main.%1$s WHERE rowid < %2$s) WHERE rowid = %2$s";

    private Rowids() {}

    /** Renumbers the rows of SQLite's own tables that are above {@link #MAX_IN_SYSTEM_TABLES}, and keeps their order. */
    public static void lowerInSystemTables(Connection connection) throws SQLException {
        lower(connection, "sqlite_schema");
        for (String table : OPTIONAL_SYSTEM_TABLES) {
            if (SchemaReader.of(connection).contains(table)) {
                lower(connection, table);
            }
        }
    }

    @SuppressWarnings("try")
    private static void lower(Connection connection, String table) throws SQLException {
        String tooLarge = "SELECT rowid FROM main." + table + " WHERE rowid > ? ORDER BY rowid";
        for (long rowid : Queries.list(connection, tooLarge, row -> row.getLong(1), MAX_IN_SYSTEM_TABLES)) {
            SqliteConnections.execute(connection, "PRAGMA writable_schema = ON");
            try (Cleanup protect = () -> SqliteConnections.execute(connection, "PRAGMA writable_schema = OFF")) {
                SqliteConnections.execute(connection, RENUMBER.formatted(table, rowid));
            }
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
