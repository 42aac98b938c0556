package io.lightraft.sql.schema;

import io.lightraft.sql.command.SqlErrors;
import io.lightraft.sql.connection.Queries;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.List;

/**
 * Makes PRAGMA table_list cheap. That pragma prepares a query on each view whose columns are not known yet, which takes
 * gigabytes if views use each other's columns several times. PRAGMA table_info finds the columns without that cost.
 */
public final class TableList {

    private static final String LIST = "table_list";
    private static final String VIEWS = "SELECT name FROM main.sqlite_schema WHERE type = 'view'";
    private static final String COLUMNS = "SELECT count(*) FROM pragma_table_info(?, 'main')";
    private static final String SHADOW_TABLES = "SELECT name FROM main.pragma_table_list WHERE type = 'shadow'";

    private TableList() {}

    /** Whether a user's statement may use table_list, and so needs {@link #learnViews} first. */
    public static boolean mayBeIn(String sql) {
        for (int at = sql.indexOf('_'); at >= 0; at = sql.indexOf('_', at + 1)) {
            if (sql.regionMatches(true, at - LIST.indexOf('_'), LIST, 0, LIST.length())) {
                return true;
            }
        }
        return false;
    }

    /** Returns the names of the tables in which virtual tables keep their data. Only this pragma knows them. */
    public static List<String> shadowTables(Connection connection) throws SQLException {
        learnViews(connection);
        return Queries.list(connection, SHADOW_TABLES, row -> row.getString(1));
    }

    /**
     * Makes SQLite learn the columns of all views. Call it right before they are needed, as SQLite forgets them at the
     * next schema change.
     */
    public static void learnViews(Connection connection) throws SQLException {
        for (String view : Queries.list(connection, VIEWS, row -> row.getString(1))) {
            try (PreparedStatement select = connection.prepareStatement(COLUMNS)) {
                select.setString(1, view);
                select.executeQuery().close();
            } catch (SQLException e) {
                if (!SqlErrors.isPrimary(e, SqlErrors.ERROR)) {
                    throw e;
                } // the view refers to something that is gone, so table_list is quick for it too
            }
        }
    }
}
