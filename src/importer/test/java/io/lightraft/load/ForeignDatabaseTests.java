package io.lightraft.load;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.lightraft.node.api.ReplicaException;
import io.lightraft.sql.api.WriteOptions;
import io.lightraft.sql.apply.PlainSqlite;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Loads application databases that have something wrong with them. A cluster must be able to use whatever SQLite could
 * still use, and no later write may stop a node.
 */
class ForeignDatabaseTests extends ForeignDatabaseTestSupport {

    @Test
    void whatIsInOrderIsNotTalkedAbout() throws Exception {
        assertCanBeUsed(file(
                "CREATE TABLE \"größe\"(a VARCHAR(20) DEFAULT (upper('x')), b DECIMAL(10,5) CHECK (b IN (1, 2)), UNIQUE(a))",
                "CREATE VIEW v AS WITH r(n) AS (SELECT 1), s(m) AS MATERIALIZED (VALUES(2)) SELECT count(*) FILTER (WHERE"
                        + " n > 0) OVER (), json_extract(value, '$') FROM r, s, json_each('[1]') WHERE (SELECT 1) IN (1)",
                "CREATE VIEW w AS SELECT * FROM(SELECT 1)",
                "CREATE TRIGGER tr AFTER INSERT ON t WHEN (new.a > 3) BEGIN INSERT INTO \"größe\"(a) VALUES(abs(new.a));"
                        + " SELECT RAISE(IGNORE) WHERE NOT EXISTS (SELECT 1); END",
                "CREATE INDEX i ON t(lower(b)) WHERE (a > 0)",
                "CREATE VIRTUAL TABLE f USING fts5(x)",
                "CREATE VIRTUAL TABLE r USING rtree(id, low, high)"));
        assertThat(sql.rows("SELECT * FROM v")).hasSize(1);
    }

    @Test
    void statisticsOfAnotherProgramComeWithAdviceToRunAnalyze() throws Exception {
        assertCanBeUsed(file("CREATE INDEX i ON t(b)", "ANALYZE"), "run ANALYZE once");
    }

    @Test
    void aBackupRemembersWhichStatisticsWereMeasured() throws Exception {
        assertCanBeUsed(file("CREATE INDEX i ON t(b)", "CREATE TABLE tuned(a UNIQUE)", "INSERT INTO tuned VALUES(1)"));
        sql.run("INSERT INTO t VALUES(1, 'x')");
        sql.run("ANALYZE");
        Path measured = directory.resolve("measured.sqlite");
        node.machine.exportTo(measured);
        sql.run("UPDATE sqlite_stat1 SET stat = '5000 1' WHERE tbl = 'tuned'");
        Path edited = directory.resolve("edited.sqlite");
        node.machine.exportTo(edited);

        assertThat(load(measured)).isEmpty();
        assertThat(sql.rows("SELECT DISTINCT tbl FROM sqlite_stat4 ORDER BY 1"))
                .containsExactly(List.of("t"), List.of("tuned"));
        assertThat(load(edited)).singleElement().asString().contains("the statistics of tuned are");
    }

    @Test
    void whatOnlyTheApplicationHadIsNamed() throws Exception {
        assertCanBeUsed(
                file(
                        "CREATE TRIGGER tr AFTER INSERT ON t BEGIN SELECT app(new.a); END",
                        "CREATE VIEW v AS SELECT app(a) FROM t",
                        "CREATE TABLE c(a CHECK(app(a)))",
                        "INSERT INTO c VALUES(1)",
                        "CREATE TABLE sorted(a COLLATE mine)",
                        "INSERT INTO sorted VALUES('x'), ('y')",
                        "CREATE INDEX i ON sorted(a)",
                        "CREATE TABLE computed(a)",
                        "INSERT INTO computed VALUES(1), (2)",
                        "CREATE INDEX j ON computed(app(a))",
                        "PRAGMA writable_schema = ON",
                        "INSERT INTO sqlite_schema VALUES('table', 'places', 'places', 0,"
                                + " 'CREATE VIRTUAL TABLE places USING spatial(x)')"),
                "the trigger \"tr\" needs the function app(), which no node has",
                "the view \"v\" needs the function app()",
                "the table \"c\" needs the function app()",
                "the table \"sorted\" needs the collation mine",
                "the index \"j\" needs the function app()",
                "the table \"places\" needs the module spatial");
        assertThat(sql.rows("SELECT count(*) FROM sorted")).containsExactly(List.of(2L));
        write("DELETE FROM c", "DELETE FROM sorted WHERE a = 'x'", "DELETE FROM computed", "DROP TABLE places");
        assertThat(sql.run("CREATE TABLE next(a)")).isNotNull();
    }

    /** Gives an index the entries of another index. quick_check doesn't detect that. */
    private static void exchangeIndexes(Path file) throws SQLException {
        try (Connection plain = DriverManager.getConnection("jdbc:sqlite:" + file);
                Statement statement = plain.createStatement()) {
            long first = page(statement, "i");
            long second = page(statement, "j");
            statement.execute("PRAGMA writable_schema = ON");
            statement.execute(
                    "UPDATE sqlite_schema SET rootpage = " + (first + second) + " - rootpage WHERE name IN ('i', 'j')");
        }
    }

    private static long page(Statement statement, String index) throws SQLException {
        try (ResultSet row =
                statement.executeQuery("SELECT rootpage FROM sqlite_schema WHERE name = '" + index + "'")) {
            return row.getLong(1);
        }
    }

    @Test
    void indexesThatDontFitTheirRowsAreMadeAnew() throws Exception {
        Path file = file(
                "CREATE TABLE u(a INTEGER PRIMARY KEY, b)",
                "INSERT INTO u VALUES(1, 'x'), (5, 'q'), (6, 'r')",
                "CREATE INDEX i ON t(b)",
                "CREATE INDEX j ON u(b)");
        exchangeIndexes(file);

        assertCanBeUsed(
                file, "the index \"i\" didn't match its table, and was rebuilt", "the index \"j\" didn't match");
        write("DELETE FROM u WHERE a = 5");

        assertThat(PlainSqlite.content(node.machine.file(), "table")).startsWith("ok|");
    }

    @Test
    void rebuildsAnIndexWhoseNameContainsTheWordIndex() throws Exception {
        Path file = file(
                "CREATE TABLE u(a INTEGER PRIMARY KEY, b)",
                "INSERT INTO u VALUES(1, 'x'), (5, 'q')",
                "CREATE INDEX \"my index one\" ON u(b) WHERE a = 1",
                "PRAGMA writable_schema = ON",
                "UPDATE sqlite_schema SET sql = replace(sql, ' WHERE a = 1', '') WHERE name = 'my index one'");

        assertCanBeUsed(file, "the index \"my index one\" didn't match its table, and was rebuilt");
    }

    @Test
    void oneThatCantBeMadeAnewIsRefused() throws Exception {
        Path file = file(
                "CREATE TABLE u(a INTEGER PRIMARY KEY, b)",
                "INSERT INTO u VALUES(1, 'x'), (5, 'y'), (6, 'y')",
                "CREATE UNIQUE INDEX i ON t(b)",
                "CREATE INDEX j ON u(b)");
        exchangeIndexes(file);
        try (Connection plain = DriverManager.getConnection("jdbc:sqlite:" + file);
                Statement statement = plain.createStatement()) {
            statement.execute("PRAGMA writable_schema = ON");
            statement.execute("UPDATE sqlite_schema SET sql = 'CREATE UNIQUE INDEX j ON u(b)' WHERE name = 'j'");
        }
        assertThatThrownBy(() -> load(file))
                .isInstanceOf(ReplicaException.Rejected.class)
                .hasMessageContaining("the index \"j\" doesn't match its table, and can't be rebuilt")
                .hasMessageEndingWith("load it again. Nothing was changed.");
    }

    @Test
    void rowsThatATableWouldNotTakeNowStay() throws Exception {
        assertCanBeUsed(
                file(
                        "PRAGMA ignore_check_constraints = ON",
                        "CREATE TABLE c(a CHECK(a > 0))",
                        "WITH RECURSIVE n(i) AS (VALUES(1) UNION ALL SELECT i + 1 FROM n LIMIT 500)"
                                + " INSERT INTO c SELECT -i FROM n"),
                "some rows violate their table's constraints: CHECK constraint failed in c");
        assertThat(sql.rows("SELECT count(*) FROM c")).containsExactly(List.of(500L));
    }

    /** If a virtual table can't be opened, each table is checked separately, and SQLite stops at 100 messages. */
    @Test
    void manySuchRowsHideNoBrokenIndex() throws Exception {
        Path file = file(
                "PRAGMA ignore_check_constraints = ON",
                "CREATE TABLE c(a CHECK(a > 0))",
                "WITH RECURSIVE n(i) AS (VALUES(1) UNION ALL SELECT i + 1 FROM n LIMIT 150)"
                        + " INSERT INTO c SELECT -i FROM n",
                "CREATE TABLE u AS SELECT * FROM c",
                "UPDATE u SET a = 5 WHERE a = -150",
                "CREATE INDEX i ON c(a)",
                "CREATE INDEX j ON u(a)",
                "CREATE VIRTUAL TABLE f USING fts4(x)",
                "PRAGMA writable_schema = ON",
                "UPDATE sqlite_schema SET sql = 'CREATE VIRTUAL TABLE f USING fts4(x, tokenize=icu)' WHERE name = 'f'");
        exchangeIndexes(file);

        assertThat(load(file)).anyMatch(note -> note.startsWith("the index \"i\"") && note.endsWith("rebuilt"));
        assertThat(sql.rows("SELECT a FROM c INDEXED BY i WHERE a = -150")).hasSize(1);
    }

    @Test
    void whatReachesIntoClosedTablesIsLeftOut() throws Exception {
        assertCanBeUsed(
                file(
                        "CREATE VIRTUAL TABLE f USING fts5(x)",
                        "INSERT INTO f VALUES('some words')",
                        "CREATE TABLE log(a)",
                        "CREATE INDEX i ON f_data(id)",
                        "CREATE TRIGGER audit AFTER INSERT ON f_idx BEGIN INSERT INTO log VALUES(1); END",
                        "CREATE TRIGGER cleaner AFTER DELETE ON log BEGIN DELETE FROM f_data; END",
                        "CREATE TABLE _lightraft_state(applied_index)",
                        "CREATE VIEW _lightraft_members AS SELECT 1",
                        "CREATE TRIGGER tr AFTER INSERT ON t BEGIN UPDATE _lightraft_state SET applied_index = 0; END"),
                "the index \"i\" was left out: it modifies a shadow table",
                "the trigger \"audit\" was left out",
                "the trigger \"cleaner\" was left out",
                "the view \"_lightraft_members\" was left out: it refers to Lightraft's own tables",
                "the trigger \"tr\" was left out");
        assertThat(sql.run("INSERT INTO f VALUES('other words')")).isNotNull();
        assertThat(sql.rows("SELECT count(*) FROM f WHERE f MATCH 'words'")).containsExactly(List.of(2L));
    }

    @Test
    void whatTellsOfOneNodesFileGetsIntoNoWrite() throws Exception {
        assertCanBeUsed(
                file(
                        "CREATE VIEW size AS SELECT page_count AS pages FROM pragma_page_count",
                        "CREATE TRIGGER tr AFTER INSERT ON t BEGIN"
                                + " UPDATE t SET b = (SELECT page_count FROM pragma_page_count); END"),
                "the trigger \"tr\" was left out: \"pragma_page_count\" can't be part of a write",
                "the view \"size\" can't be used in a write: \"pragma_page_count\" can't be part of a write");
        assertThat(sql.rows("SELECT pages > 0 FROM size")).containsExactly(List.of(1L));
    }

    @Test
    void aFullTextIndexThatIsDamagedIsMadeAnew() throws Exception {
        assertCanBeUsed(
                file(
                        "CREATE VIRTUAL TABLE f USING fts5(x)",
                        "INSERT INTO f VALUES('some words')",
                        "DELETE FROM f_data WHERE id > 10"),
                "the index of the full-text table \"f\" didn't match its rows");
        assertThat(sql.rows("SELECT x FROM f WHERE f MATCH 'words'")).containsExactly(List.of("some words"));
    }

    @Test
    void aVirtualTableThatWouldEndANodeIsRefused() throws Exception {
        Path file = file("CREATE VIRTUAL TABLE f USING fts5(x)", "DROP TABLE f_idx");
        assertThatThrownBy(() -> load(file))
                .isInstanceOf(ReplicaException.Rejected.class)
                .hasMessageContaining("its virtual table \"f\" is damaged")
                .hasMessageContaining("Drop or recreate it");
    }

    @Test
    void aVirtualTableThatCantBeOpenedIsNamed() throws Exception {
        assertCanBeUsed(
                file(
                        "CREATE VIRTUAL TABLE f USING fts4(x)",
                        "INSERT INTO f VALUES('some words')",
                        "CREATE VIRTUAL TABLE r USING rtree(id, low, high)",
                        "DELETE FROM r_node",
                        "PRAGMA writable_schema = ON",
                        "UPDATE sqlite_schema SET sql = 'CREATE VIRTUAL TABLE f USING fts4(x, tokenize=icu)' WHERE name = 'f'"),
                "the virtual table \"f\" can't be opened: unknown tokenizer: icu",
                "the virtual table \"r\" can't be opened: undersize RTree blobs");
        write("DELETE FROM f", "INSERT INTO r VALUES(1, 2, 3)", "DROP TABLE r", "DROP TABLE f");
    }

    /** Preparing a query on the last view would take gigabytes and never end. */
    @Test
    @Timeout(60)
    void viewsAreTakenAsTheyAre() throws Exception {
        String[] views = new String[40];
        for (int i = 0; i < views.length; i++) {
            views[i] = "CREATE VIEW v" + i + " AS SELECT x + x AS x FROM "
                    + (i == 0 ? "(SELECT a AS x FROM t)" : "v" + (i - 1));
        }
        assertCanBeUsed(file(views));
    }

    @Test
    void theLargestRowidIsGivenUpOrNamed() throws Exception {
        assertCanBeUsed(
                file(
                        "CREATE TABLE hidden(a)",
                        "INSERT INTO hidden(rowid, a) VALUES(5, 'x'), (9223372036854775807, 'y')",
                        "CREATE TABLE key(id INTEGER PRIMARY KEY)",
                        "INSERT INTO key VALUES(9223372036854775807)",
                        "CREATE TABLE counted(id INTEGER PRIMARY KEY AUTOINCREMENT)",
                        "INSERT INTO counted VALUES(9223372036854775807)"),
                "a row of the table \"hidden\" had the largest rowid",
                "the table \"key\" has a row with the largest rowid, 9223372036854775807");
        sql.run("INSERT INTO hidden VALUES('z')");
        write("INSERT INTO key DEFAULT VALUES", "INSERT INTO key SELECT NULL FROM t");
        assertThat(sql.rows("SELECT rowid FROM hidden")).containsExactly(List.of(5L), List.of(6L), List.of(7L));
    }

    @Test
    void aHiddenRowidIsNotMistakenForAKey() throws Exception {
        assertCanBeUsed(
                file(
                        "CREATE TABLE named(no_autoincrement)",
                        "INSERT INTO named(rowid) VALUES(9223372036854775807)",
                        "CREATE TABLE pair(a INTEGER, b, PRIMARY KEY(a, b))",
                        "INSERT INTO pair(rowid, a, b) VALUES(9223372036854775807, 1, 2)"),
                "a row of the table \"named\" had the largest rowid",
                "a row of the table \"pair\" had the largest rowid");

        assertThat(sql.rows("SELECT named.rowid, pair.rowid FROM named, pair")).containsExactly(List.of(1L, 1L));
    }

    @Test
    void renumbersLargeRowidsInSqlitesOwnTables() throws Exception {
        assertCanBeUsed(file(
                "CREATE TABLE counted(id INTEGER PRIMARY KEY AUTOINCREMENT)",
                "INSERT INTO counted VALUES(7)",
                "UPDATE sqlite_sequence SET rowid = 9223372036854775806"));
        assertThat(sql.rows("SELECT rowid, seq FROM sqlite_sequence")).containsExactly(List.of(1L, 7L));
    }

    @Test
    void likeMayBePartOfASchema() throws Exception {
        assertCanBeUsed(file(
                "CREATE INDEX i ON t(b) WHERE b LIKE 'x%'",
                "CREATE INDEX j ON t(b LIKE 'y')",
                "CREATE TABLE g(a, b AS (a LIKE 'x%') STORED)",
                "INSERT INTO g(a) VALUES('xx')"));
        write("INSERT INTO g(a) VALUES('y')");
        assertThat(sql.rows("SELECT b FROM g")).containsExactly(List.of(1L), List.of(0L));
    }

    @Test
    void aResentWriteRunsAgainAfterItsDatabaseWasReplaced() throws Exception {
        Path file = file();
        WriteOptions keyed = new WriteOptions(false, Duration.ofSeconds(10), "key");
        for (int i = 0; i < 2; i++) {
            load(file);
            sql.execute(List.of(io.lightraft.sql.command.Statement.of("INSERT INTO t(b) VALUES('new')")), keyed);
            assertThat(sql.rows("SELECT count(*) FROM t")).containsExactly(List.of(4L));
        }
    }
}
