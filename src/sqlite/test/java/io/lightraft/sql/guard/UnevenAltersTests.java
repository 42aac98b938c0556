package io.lightraft.sql.guard;

import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.OtherSqlite;
import io.lightraft.sql.connection.Queries;
import io.lightraft.sql.connection.SqliteConnections;
import io.lightraft.sql.schema.SchemaReader;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class UnevenAltersTests {

    private static final List<String> SCHEMA = List.of(
            "CREATE TABLE t(a UNIQUE, b, oid)",
            "CREATE TABLE u(a, c)",
            "CREATE TABLE w(c, d)",
            "CREATE TABLE k(id INTEGER PRIMARY KEY, e, f, g)",
            "CREATE VIEW of_k AS SELECT rowid, \"e\", k.\"f\" FROM k",
            "INSERT INTO t VALUES(1, 2, 3)",
            "CREATE VIEW by_name AS SELECT d FROM u NATURAL JOIN w",
            "CREATE VIEW by_list AS SELECT b FROM t JOIN u USING(a)",
            "CREATE TRIGGER copy AFTER INSERT ON w BEGIN"
                    + " INSERT INTO t(a) VALUES(new.c) ON CONFLICT DO UPDATE SET b = excluded.a; END");

    @ParameterizedTest
    @ValueSource(
            strings = {
                "t ADD rowid",
                "t ADD COLUMN \"_ROWID_\" INT",
                "t DROP COLUMN oid",
                "main.t RENAME oid TO x",
                "t RENAME COLUMN b TO rowid",
                "t RENAME a TO A",
                "w RENAME c TO x",
                "t RENAME TO x",
                "k RENAME id TO x",
                "k RENAME e TO x",
                "k DROP e",
                "k DROP f",
                "k DROP g",
                "t ADD x VARCHAR(9) NOT NULL DEFAULT 0.00",
                "t ADD x TEXT DEFAULT -1e3",
                "t ADD x TEXT DEFAULT '0.00'",
                "t ADD x TEXT DEFAULT 5",
                "t ADD x NUMERIC(9, 2) DEFAULT 0.00",
                "t ADD x",
                "t RENAME b TO x",
                "u RENAME TO x",
                "w RENAME TO x"
            })
    void anAlterIsRefusedIfTheReleasesDiffer(String action) throws Exception {
        String alter = "ALTER TABLE " + action;
        try (Connection old = OtherSqlite.OF_SPRING_BOOT.connect();
                Connection ours = DriverManager.getConnection("jdbc:sqlite::memory:")) {
            for (String sql : SCHEMA) {
                SqliteConnections.execute(old, sql);
                SqliteConnections.execute(ours, sql);
            }
            boolean isRefused =
                    UnevenAlters.refusal(alter, SchemaReader.of(ours)).isPresent();

            assertThat(isRefused).isEqualTo(!resultOf(alter, old).equals(resultOf(alter, ours)));
        }
    }

    private static List<Object> resultOf(String alter, Connection connection) {
        try {
            SqliteConnections.execute(connection, alter);
            String table = alter.endsWith(" t RENAME TO x") ? "x" : "t";
            return List.of(
                    Queries.list(
                            connection, "SELECT sql FROM sqlite_schema WHERE sql NOT NULL", row -> row.getString(1)),
                    Queries.list(
                            connection,
                            "SELECT * FROM " + table,
                            row -> row.getMetaData().getColumnCount() + " "
                                    + row.getString(row.getMetaData().getColumnCount())));
        } catch (SQLException e) {
            return List.of(e.getErrorCode());
        }
    }
}
