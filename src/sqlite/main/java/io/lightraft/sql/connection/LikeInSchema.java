package io.lightraft.sql.connection;

import io.lightraft.sql.command.Settings.Setting;
import io.lightraft.sql.command.SqlErrors;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import org.jspecify.annotations.Nullable;
import org.sqlite.SQLiteConfig;

/**
 * Finds definitions that a connection can't read after {@code PRAGMA case_sensitive_like}: indexes and generated
 * columns that use LIKE. It tries each definition on an empty in-memory database.
 */
public final class LikeInSchema {

    private static final String SUSPECT = "SELECT s.name, s.sql, t.sql FROM main.sqlite_schema s"
            + " LEFT JOIN main.sqlite_schema t ON t.type = 'table' AND t.name = s.tbl_name AND s.type = 'index'"
            + " WHERE s.rootpage > 0 AND instr(lower(s.sql), 'like') > 0";

    private static final String PROHIBITED = "non-deterministic";

    private LikeInSchema() {}

    /** Returns the name of the first index or table with such a LIKE, or null if there is none. */
    static @Nullable String find(Connection connection) throws SQLException {
        try (PreparedStatement select = connection.prepareStatement(SUSPECT);
                ResultSet row = select.executeQuery()) {
            while (row.next()) {
                if (complaint(row.getString(3), row.getString(2)) != null) {
                    return row.getString(1);
                }
            }
            return null;
        }
    }

    /**
     * Returns SQLite's error if it rejects a definition's LIKE after {@code PRAGMA case_sensitive_like}, else null.
     *
     * @param table for an index, the definition of its table; null if the definition is a table's
     */
    public static @Nullable String complaint(@Nullable String table, String definition) throws SQLException {
        try (Connection empty = SqliteConnections.open(":memory:", new SQLiteConfig())) {
            if (table != null) {
                SqliteConnections.execute(empty, table);
            }
            SqliteConnections.execute(empty, "PRAGMA " + Setting.CASE_SENSITIVE_LIKE.pragma() + " = 0");
            SqliteConnections.execute(empty, definition);
            return null;
        } catch (SQLException e) {
            return SqlErrors.message(e).contains(PROHIBITED) ? SqlErrors.message(e) : null;
        }
    }
}
