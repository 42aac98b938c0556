package io.lightraft.load;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.lightraft.backup.dump.Backups;
import io.lightraft.sql.api.ReadOptions;
import io.lightraft.sql.api.SqlFailure;
import io.lightraft.sql.connection.Queries;
import io.lightraft.sql.connection.SqliteConnections;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Databases that name functions, collations and modules which only their application had. */
class MissingCodeTests extends ForeignDatabaseTestSupport {

    @Test
    void leavesOutAnIndexThatLacksRowsAndCannotBeRebuilt() throws Exception {
        assertCanBeUsed(
                file(
                        "CREATE INDEX i ON t(b) WHERE 0",
                        "PRAGMA writable_schema = ON",
                        "UPDATE sqlite_schema SET sql = 'CREATE INDEX i ON t(app(b))' WHERE name = 'i'"),
                "the index \"i\" was left out");
        sql.run("INSERT INTO t VALUES(1, 'x')");
        assertThat(sql.rows("SELECT count(*) FROM t")).containsExactly(List.of(1L));
    }

    private Path fileWithApplicationCode() throws SQLException {
        return file(
                "CREATE TABLE c(a CHECK(app(a) IS 1))",
                "INSERT INTO c VALUES(5)",
                "CREATE INDEX j ON c(app(a))",
                "CREATE TABLE sorted(a COLLATE mine UNIQUE)",
                "INSERT INTO sorted VALUES('x'), ('z'), ('y')",
                "CREATE TABLE keyed(a COLLATE mine PRIMARY KEY) WITHOUT ROWID",
                "INSERT INTO keyed VALUES('x')");
    }

    @Test
    void vacuumKeepsWhatNeedsTheApplicationsCode() throws Exception {
        load(fileWithApplicationCode());
        Path small = directory.resolve("small.sqlite");
        node.machine.rewriteTo(small);
        try (Connection application = application(small);
                Statement statement = application.createStatement();
                ResultSet check = statement.executeQuery(
                        "SELECT integrity_check, (SELECT group_concat(a) FROM sorted INDEXED BY sqlite_autoindex_sorted_1) FROM pragma_integrity_check")) {
            assertThat(check.getString(1)).isEqualTo("ok");
            assertThat(check.getString(2)).isEqualTo("z,y,x");
        }
    }

    @Test
    void vacuumNamesAnIndexWhoseOrderItCannotKeep() throws Exception {
        load(file("CREATE INDEX i ON t(b COLLATE mine DESC)"));
        assertThatThrownBy(() -> node.machine.rewriteTo(directory.resolve("small.sqlite")))
                .hasMessageContaining("\"i\" is sorted DESC");
    }

    @Test
    void vacuumKeepsADescendingIndexWithLightraftsOwnCollation() throws Exception {
        Path file = file();
        try (Connection connection = SqliteConnections.openScratchCopy(file)) {
            SqliteConnections.execute(connection, "CREATE INDEX i ON t(b COLLATE unicode_nocase DESC)");
        }
        load(file);
        Path small = directory.resolve("small.sqlite");
        node.machine.rewriteTo(small);
        try (Connection copy = SqliteConnections.openCopy(small)) {
            assertThat(Queries.list(copy, "PRAGMA integrity_check", row -> row.getString(1)))
                    .containsExactly("ok");
        }
    }

    @Test
    void loadsItsOwnDumpOfWhatNeedsTheApplicationsCode() throws Exception {
        load(fileWithApplicationCode());
        Path dump = directory.resolve("dump.sql");
        try (Backups.Backup backup =
                        new Backups(node.database, node.machine, directory).take(ReadOptions.DEFAULT, false);
                OutputStream out = Files.newOutputStream(dump)) {
            backup.writeSqlTo(out, List.of());
        }
        assertThat(load(dump))
                .anyMatch(note -> note.contains("\"j\" was left out"))
                .anyMatch(note -> note.contains("\"c\" needs the function app()"));
        assertThat(sql.rows("SELECT a, (SELECT count(*) FROM sorted) FROM c")).containsExactly(List.of(5L, 3L));

        for (String usesIt : List.of("INSERT INTO t VALUES(9, app(1));", "DELETE FROM sorted WHERE a = 'x';")) {
            Path script = Files.writeString(directory.resolve("script.sql"), Files.readString(dump) + usesIt);
            assertThatThrownBy(() -> load(script))
                    .isInstanceOf(SqlFailure.class)
                    .hasMessageContaining("no such");
        }
    }

    @Test
    void aDumpMayHaveAVirtualColumnOfAMissingFunctionButNoStoredOne() throws Exception {
        String dump = "CREATE TABLE g(a UNIQUE, b AS (app(a)) %s); INSERT INTO g(a) VALUES(1);";
        load(Files.writeString(directory.resolve("dump.sql"), dump.formatted("VIRTUAL")));
        assertThat(sql.rows("SELECT a FROM g")).containsExactly(List.of(1L));
        for (String stored : List.of("STORED", "UNIQUE")) {
            Path script = Files.writeString(directory.resolve("dump.sql"), dump.formatted(stored));
            assertThatThrownBy(() -> load(script))
                    .isInstanceOf(SqlFailure.class)
                    .hasMessageContaining("function: app");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"spatial(x)", "fts4(x, tokenize=icu)"})
    void dropsAVirtualTableThatCannotBeOpened(String module) throws Exception {
        load(file(
                "PRAGMA writable_schema = ON",
                "INSERT INTO sqlite_schema VALUES('table', 'v_data', 'v_data', 0, 'CREATE VIRTUAL TABLE v_data USING "
                        + module + "')"));
        String count = "SELECT count(*) FROM sqlite_schema WHERE name = 'v_data' AND type = 'table'";
        write("DROP VIEW v_data", "DROP TABLE temp.v_data", "DROP TABLE other.v_data");
        sql.begin();
        sql.run("DROP TABLE v_data");
        sql.rollback();
        assertThat(sql.rows(count)).containsExactly(List.of(1L));

        sql.run("DROP TABLE IF EXISTS V_data");
        assertThat(sql.rows(count)).containsExactly(List.of(0L));
        sql.run("CREATE TABLE v_data(a)");
        assertThat(sql.rows("SELECT * FROM v_data")).isEmpty();
    }
}
