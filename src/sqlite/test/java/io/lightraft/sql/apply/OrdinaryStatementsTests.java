package io.lightraft.sql.apply;

import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.sql.command.Command;
import io.lightraft.sql.command.Commands;
import io.lightraft.sql.command.Statement;
import io.lightraft.sql.command.StatementResult;
import io.lightraft.sql.command.StatementResult.Changed;
import io.lightraft.sql.command.StatementResult.Failed;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.Timeout.ThreadMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests plausible statements that have stopped nodes in the past. Each must be answered, and the next write must work.
 */
class OrdinaryStatementsTests {

    @TempDir
    Path directory;

    private TwinNodes nodes;

    @BeforeEach
    void open() throws Exception {
        nodes = new TwinNodes(directory);
        nodes.run(
                "CREATE TABLE t(a, b)",
                "CREATE TABLE k(id INTEGER PRIMARY KEY, v)",
                "CREATE TABLE log(id INTEGER PRIMARY KEY, v)",
                "CREATE TRIGGER logs AFTER INSERT ON t WHEN new.a = 'log' BEGIN INSERT INTO log VALUES(new.b + 1, 1); END",
                "CREATE INDEX i ON t(b)",
                "CREATE VIRTUAL TABLE f USING fts5(c)",
                "CREATE VIRTUAL TABLE g USING fts4(c)",
                "CREATE VIRTUAL TABLE r USING rtree(id, low, high)",
                "INSERT INTO k VALUES(1, 2)",
                "INSERT INTO f VALUES('word')");
    }

    @AfterEach
    void close() {
        nodes.close();
    }

    @Tag("thorough")
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '^', textBlock = """
        INSERT INTO t VALUES(?100000, 1)                       | has 100000 parameters but 0 values were given
        INSERT INTO t VALUES($a('), 1)                         | there is no value for parameter "a(')"
        CREATE INDEX x ON f_data(id)                           | "f_data" can't be written to, nor have an index
        CREATE TRIGGER x AFTER INSERT ON f_idx BEGIN SELECT 1; END | "f_idx" can't be written to, nor have an index
        CREATE TRIGGER x AFTER INSERT ON k BEGIN DELETE FROM G_segdir; END | "g_segdir" can't be written to, nor have
        CREATE VIEW w AS SELECT 1 AS a; CREATE TRIGGER x INSTEAD OF INSERT ON w BEGIN UPDATE OR FAIL r_node SET data = 1; END | "r_node" can't
        CREATE TRIGGER x AFTER INSERT ON k BEGIN DELETE FROM n_data; END; CREATE VIRTUAL TABLE n USING fts5(c) | "x" is on "n_data" or writes to it
        CREATE VIRTUAL TABLE n USING fts5(c); DELETE FROM n_data | "n_data" can't be written to
        DELETE FROM f_data                                     | "f_data" can't be written to
        INSERT INTO G_segments VALUES(1, 2)                    | "G_segments" can't be written to
        ALTER TABLE f_data ADD COLUMN x                        | "f_data" can't be written to
        DROP TABLE f_config                                    | "f_config" can't be written to
        PRAGMA writable_schema = 1; ALTER TABLE t DROP COLUMN b | error in index i after drop column: no such column: b
        PRAGMA writable_schema = 1; UPDATE sqlite_schema SET sql = 'x' | may not be modified
        CREATE TRIGGER x AFTER INSERT ON k BEGIN DELETE FROM sqlite_schema; END; PRAGMA writable_schema = 1; INSERT INTO k VALUES(7, 7) | may not be modified
        PRAGMA writable_schema = 1; INSERT INTO sqlite_schema VALUES('table','f','f',0,'CREATE VIRTUAL TABLE f USING fts5(c)') | table f already exists
        PRAGMA writable_schema = 1; INSERT INTO sqlite_schema VALUES('table','n','n',0,'CREATE VIRTUAL TABLE n USING') | incomplete input
        UPDATE k SET id = 9223372036854775806 + 1              | the rowid 9223372036854775807 can't be used in table "k"
        INSERT INTO k VALUES(1, 3) ON CONFLICT DO UPDATE SET id = 9223372036854775806 + 1 | can't be used in table "k"
        INSERT INTO t VALUES('log', 9223372036854775806)       | can't be used in table "log"
        INSERT INTO r VALUES(1e999, 1, 2)                      | can't be used in table "r"
        INSERT INTO f(rowid, c) VALUES(9223372036854775806 + 1, 1) | can't be used in table "f"
        SELECT json_extract('{', '$')                          | malformed JSON
        CREATE TABLE IF NOT EXISTS if(a)                       | malformed database schema (if) - near "(": syntax error
        CREATE TRIGGER IF NOT EXISTS if AFTER INSERT ON k BEGIN SELECT 1; END | malformed database schema (if) - near
        INSERT INTO f WITH RECURSIVE c(i) AS (VALUES(1) UNION ALL SELECT i + 1 FROM c LIMIT 900) SELECT 'a b' FROM c; CREATE VIRTUAL TABLE w USING fts5vocab(f, instance); INSERT INTO f SELECT hex(randomblob(3000)) FROM w | query aborted
        """)
    void areAnswered(String statements, String answer) throws Exception {
        List<StatementResult> results = new ArrayList<>();
        for (String entry : List.of(statements)) {
            results.addAll(nodes.run(entry.split("; (?!END)")));
        }
        assertThat(results.get(results.size() - 1))
                .isInstanceOfSatisfying(
                        Failed.class, failed -> assertThat(failed.message()).contains(answer));
        assertThat(nodes.run("INSERT INTO t VALUES(1, 1)", "INSERT INTO log(v) VALUES(1)", "INSERT INTO f VALUES('a')"))
                .doesNotHaveAnyElementsOfTypes(Failed.class);
    }

    /** SQLite 3.55 rolls back the whole transaction when a write hits its length limit for text. */
    @Test
    void aLongTextInTheMidstOfOthersIsDoneWithThem() throws Exception {
        String letters = "replace(hex(zeroblob(20000)), '0', '%s')";
        String trim = "INSERT INTO t VALUES(length(trim(" + letters.formatted("a") + ", " + letters.formatted("b")
                + " || 'a')), 1)";
        assertThat(nodes.run("INSERT INTO t VALUES(1, 1)", trim, "UPDATE t SET b = length(trim(b, 'x'))", trim))
                .containsExactly(new Changed(1, 1), new Changed(1, 2), new Changed(2, 2), new Changed(1, 3));
        assertThat(nodes.run(Commands.write(List.of(Statement.of("DELETE FROM t"), Statement.of(trim)), true, null)))
                .containsExactly(new Changed(3, 3), new Changed(1, 1));
        assertThat(nodes.run("INSERT INTO t VALUES(length(replace(hex(zeroblob(300000)), '00', '%s')), 1)")
                        .get(0))
                .isEqualTo(new Changed(1, 2));
        assertThat(nodes.value("SELECT group_concat(a) FROM t")).isEqualTo("0,600000");
    }

    /** A new limit applies only to what is stored from then on. */
    @Test
    @Tag("thorough")
    void aLimitBelowWhatIsThereIsNoObstacle() throws Exception {
        nodes.run(
                "CREATE VIEW long AS SELECT 1 /* " + "x".repeat(3_000_000) + " */",
                "INSERT INTO t VALUES(zeroblob(5000000), 1)");
        assertThat(nodes.run(new Command.ChangeSettings(Map.of("valueBytes", 1024L, "statementBytes", 1024L))))
                .isEmpty();
        assertThat(nodes.run("INSERT INTO t VALUES(1, 1)", "CREATE TABLE later(a)"))
                .doesNotHaveAnyElementsOfTypes(Failed.class);
        assertThat(nodes.run("INSERT INTO t VALUES(zeroblob(5000000), 1)").get(0))
                .isInstanceOf(Failed.class);
        assertThat(nodes.run("DELETE FROM t").get(0)).isEqualTo(new Changed(2, 2));
    }

    /** These definitions date from when they were still accepted. They may break full-text search, but nothing else. */
    @Tag("thorough")
    @ParameterizedTest
    @ValueSource(
            strings = {
                "CREATE INDEX old ON f_data(id)",
                "CREATE INDEX old ON f_data(block)",
                "CREATE INDEX old ON f_content(c0)",
                "CREATE TRIGGER old AFTER INSERT ON f_idx BEGIN INSERT INTO log(v) VALUES(1); END",
                "CREATE TRIGGER old AFTER INSERT ON f_data BEGIN DELETE FROM f_data; END",
                "CREATE TRIGGER old AFTER INSERT ON k BEGIN DELETE FROM f_data; END",
                "CREATE TRIGGER old AFTER INSERT ON k BEGIN DELETE FROM f_content; END",
                "CREATE TRIGGER old AFTER INSERT ON k BEGIN DELETE FROM g_segdir; END"
            })
    void definitionsOnTheTablesOfVirtualOnesThatAreThereEndNoNode(String sql) throws Exception {
        nodes.edit(sql);
        for (int i = 0; i < 3; i++) {
            nodes.run("INSERT INTO k(v) VALUES(1)", "INSERT INTO f VALUES('a b c')", "INSERT INTO g VALUES('a b c')");
            nodes.run(
                    "INSERT INTO r VALUES(NULL, 1, 2)",
                    "DELETE FROM f",
                    "DELETE FROM r",
                    "SELECT * FROM f WHERE f MATCH 'a'");
        }
        assertThat(nodes.run("INSERT INTO t VALUES(1, 1)").get(0)).isInstanceOf(Changed.class);
        assertThat(nodes.run((sql.contains("INDEX") ? "DROP INDEX" : "DROP TRIGGER") + " old")
                        .get(0))
                .isInstanceOf(Changed.class);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "INSERT INTO k SELECT NULL, 'y'",
                "INSERT INTO k VALUES(nullif(1, 1), 'y')",
                "INSERT INTO k VALUES(NULL, 'y')",
                "INSERT INTO k(id, v) SELECT a, b FROM t",
                "INSERT INTO q VALUES(9223372036854775807, 'y')"
            })
    void noRowidIsDrawnByChance(String sql) throws Exception {
        nodes.run(
                "INSERT INTO t VALUES(NULL, 'z')", "CREATE TABLE q(id INTEGER PRIMARY KEY /* no AUTOINCREMENT */, v)");
        nodes.edit("INSERT INTO k VALUES(9223372036854775807, 'of a file that was loaded')");
        assertThat(nodes.run(sql).get(0)).isInstanceOf(Failed.class);
        assertThat(nodes.run("INSERT INTO k VALUES(7, 'NULL')", "REPLACE INTO k(v, id) VALUES(1, 9)"))
                .containsExactly(new Changed(1, 7), new Changed(1, 9));
    }

    @Test
    void eachWriteOfATransactionMayReturnAsMuchAsOneByItself() throws Exception {
        nodes.run(new Command.ChangeSettings(Map.of("returnedBytes", 1024L)));
        String insert = "INSERT INTO t VALUES(1, '" + "x".repeat(200) + "') RETURNING b";
        nodes.runAsTransaction(insert, insert, insert, insert);
        assertThat(nodes.value("SELECT count(*) FROM t")).isEqualTo(4L);
    }

    /** Such a row dates from before the check existed, or comes from a loaded file. */
    @Test
    void aTableThatHasTheLargestRowidTakesRowsWithOneOfTheirOwn() throws Exception {
        nodes.edit("INSERT INTO k VALUES(9223372036854775807, 1)");
        assertThat(nodes.run("INSERT INTO k(v) VALUES(1)").get(0))
                .isInstanceOfSatisfying(
                        Failed.class,
                        failed -> assertThat(failed.message())
                                .startsWith("table \"k\" has a row with the rowid 9223372036854775807")
                                .endsWith("UPDATE \"k\" SET rowid = ... WHERE rowid = 9223372036854775807"));
        assertThat(nodes.run("UPDATE k SET v = 2 WHERE id > 7").get(0)).isInstanceOf(Changed.class);
        assertThat(nodes.run(
                        "INSERT INTO k VALUES(5, 1)", "UPDATE k SET id = 7 WHERE id > 7", "INSERT INTO k(v) VALUES(1)"))
                .containsExactly(new Changed(1, 5), new Changed(1, 5), new Changed(1, 8));
    }

    @Test
    void aViolatedConstraintIsNotBlamedOnALargestRowidThatWasThereBefore() throws Exception {
        nodes.edit("INSERT INTO k VALUES(9223372036854775807, 1)");
        assertThat(nodes.run("INSERT INTO k VALUES(1, 'failed')").get(0))
                .isInstanceOfSatisfying(
                        Failed.class, failed -> assertThat(failed.message()).contains("UNIQUE"));
    }

    /** Java's own case conversion copies the whole text for each letter that becomes two. */
    @ParameterizedTest
    @ValueSource(strings = {"INSERT INTO t VALUES(1, '%s')", "CREATE TABLE n(a DEFAULT '%s')"})
    @Timeout(value = 20, threadMode = ThreadMode.SEPARATE_THREAD)
    void aLongTurkishTextHoldsUpNoNode(String statement) throws Exception {
        assertThat(nodes.run(statement.formatted("İ".repeat(450_000))).get(0)).isInstanceOf(Changed.class);
    }
}
