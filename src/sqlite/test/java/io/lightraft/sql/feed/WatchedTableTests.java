package io.lightraft.sql.feed;

import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.sql.command.Rules;
import io.lightraft.sql.connection.Queries;
import io.lightraft.sql.connection.SqliteConnections;
import java.sql.DriverManager;
import java.sql.SQLException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.sqlite.SQLiteConnection;

class WatchedTableTests {

    @ParameterizedTest
    @ValueSource(strings = {"lower(a)", "a, b + 1", "lower(a), (b || '') COLLATE NOCASE", "a COLLATE NOCASE || b"})
    void conflictsAreLookedUpInTheIndex(String terms) throws SQLException {
        try (SQLiteConnection connection = (SQLiteConnection) DriverManager.getConnection("jdbc:sqlite:")) {
            SqliteConnections.execute(connection, "CREATE TABLE t(id INTEGER PRIMARY KEY, a TEXT, b INT)");
            SqliteConnections.execute(connection, "CREATE UNIQUE INDEX i ON t(" + terms + ")");
            WatchedTable table = WatchedTable.describe(connection, "t", Rules.NEWEST);

            String query =
                    "EXPLAIN QUERY PLAN " + table.conflicts.queries().get(1).sql();

            assertThat(Queries.list(connection, query, row -> row.getString("detail")))
                    .anyMatch(step -> step.matches("SEARCH .* INDEX i \\(.*<expr>=\\?\\)"));
        }
    }
}
