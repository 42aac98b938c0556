package io.lightraft.sql.apply;

import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.sql.command.Command;
import io.lightraft.sql.command.Command.Mode;
import io.lightraft.sql.command.SessionValues;
import io.lightraft.sql.command.Settings;
import io.lightraft.sql.command.Settings.Setting;
import io.lightraft.sql.command.Statement;
import io.lightraft.sql.command.StatementResult;
import io.lightraft.sql.command.StatementResult.Changed;
import io.lightraft.sql.command.StatementResult.Failed;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests cases where SQLite acts at random, or depends on how a connection learned the schema. */
class SameOnEveryNodeTests {

    @TempDir
    Path directory;

    private TwinNodes nodes;

    @BeforeEach
    void open() {
        nodes = new TwinNodes(directory);
    }

    @AfterEach
    void close() {
        nodes.close();
    }

    @Test
    void brokenKeysAreListedInOneOrder() throws Exception {
        nodes.run("CREATE TABLE found(name)");
        for (int i = 0; i < 12; i++) {
            nodes.run("CREATE TABLE t" + i + "(a REFERENCES nowhere)", "INSERT INTO t" + i + " VALUES(1)");
        }
        nodes.run("DROP TABLE t5", "CREATE TABLE t5(a REFERENCES nowhere)");
        nodes.run("INSERT INTO found SELECT \"table\" FROM pragma_foreign_key_check");
        assertThat(nodes.value("SELECT count(*) FROM found")).isEqualTo(11L);
    }

    @Test
    void aJoinOfTablesThatAllHaveAnIdCanBeStored() throws Exception {
        StringBuilder join = new StringBuilder("t0");
        nodes.run("CREATE TABLE t0(id)", "INSERT INTO t0 VALUES(0)");
        for (int i = 1; i < 8; i++) {
            nodes.run("CREATE TABLE t" + i + "(id)", "INSERT INTO t" + i + " VALUES(" + i + ")");
            join.append(", t").append(i);
        }
        nodes.run("CREATE TABLE all_of_them AS SELECT * FROM " + join);
        assertThat(nodes.run("INSERT INTO all_of_them SELECT * FROM all_of_them")
                        .get(0))
                .isInstanceOf(StatementResult.Changed.class);
        assertThat(nodes.value("SELECT group_concat(name, ' ') FROM pragma_table_info('all_of_them')"))
                .isEqualTo("id id:1 id:2 id:3 id:4 id:5 id:6 id:7");
    }

    /** The transaction has replaced SQLite's functions on the connection, see {@code LongTexts}. */
    @ParameterizedTest
    @ValueSource(
            strings = {"replace(x'e9', 'b', 'x')", "trim(x'e920', ' ')", "replace(CAST(x'63e9' AS TEXT), 'c', 'x')"})
    void bytesThatAreNoUtf8AreKeptBehindATransactionAsWithoutOne(String call) throws Exception {
        nodes.run("CREATE TABLE t(a)");
        nodes.runAsTransaction("INSERT INTO t VALUES(replace('abc', 'b', 'x'))");
        assertThat(nodes.run("INSERT INTO t VALUES(" + call + ")")).containsExactly(new Changed(1, 2));
    }

    /** Virtual tables keep their statements prepared, and SQLite's step count carries over between runs of them. */
    @Test
    @Tag("thorough")
    void aWriteIntoAFullTextTableIsTooMuchForAllNodesOrForNone() throws Exception {
        nodes.run(new Command.ChangeSettings(Map.of("steps", 100_000L)));
        nodes.run(
                "CREATE VIRTUAL TABLE f USING fts5(a)",
                "CREATE TABLE n(i INTEGER PRIMARY KEY)",
                "WITH RECURSIVE r(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM r LIMIT 400) INSERT INTO n SELECT i FROM r");
        Set<Boolean> seen = new HashSet<>();
        for (int rows = 250; rows < 370; rows += 3) {
            Command write = Log.command(
                    true,
                    "INSERT INTO f SELECT 'word' || i FROM n WHERE i <= " + rows,
                    "INSERT INTO nowhere VALUES(1)");
            seen.add(nodes.run(write).contains(StatementRunner.TOO_HEAVY));
        }
        assertThat(seen).containsExactlyInAnyOrder(true, false);
    }

    /** Once a table has the largest rowid, SQLite picks new rowids at random. */
    @Test
    void theLargestRowidIsKnownByTheTablesNewName() throws Exception {
        nodes.run("CREATE TABLE t(id INTEGER PRIMARY KEY, v)");
        nodes.edit("INSERT INTO t VALUES(9223372036854775807, 'of a file that was loaded')");
        assertThat(nodes.run("INSERT INTO t(v) VALUES(1)").get(0)).isInstanceOf(Failed.class);
        nodes.run("ALTER TABLE t RENAME TO u");
        assertThat(nodes.run("INSERT INTO u(v) VALUES(1)").get(0)).isInstanceOf(Failed.class);
    }

    @Test
    void theLargestRowidIsRefusedWhereAForeignKeyWouldWriteIt() throws Exception {
        nodes.run(
                "CREATE TABLE p(code INTEGER UNIQUE)",
                "CREATE TABLE m(code UNIQUE REFERENCES p(code) ON UPDATE CASCADE)",
                "CREATE TABLE c(id INTEGER PRIMARY KEY REFERENCES m(code) ON UPDATE CASCADE, v)",
                "INSERT INTO p VALUES(1)",
                "INSERT INTO m VALUES(1)",
                "INSERT INTO c VALUES(1, 'x')");
        SessionValues keys = new SessionValues(0L, 0, Settings.NONE.with(Setting.FOREIGN_KEYS, true));
        List<Statement> update = List.of(Statement.of("UPDATE p SET code = 9223372036854775807"));
        assertThat(nodes.run(new Command.Write(update, Mode.EACH, keys, null)).get(0))
                .isInstanceOfSatisfying(
                        Failed.class, failed -> assertThat(failed.message()).contains("can't be used in table \"c\""));
        assertThat(nodes.run("INSERT INTO c(v) VALUES('y')")).containsExactly(new Changed(1, 2));
    }

    /** Each script ends with the write under test. # stands for the largest rowid, which no statement spells out. */
    @Tag("thorough")
    @ParameterizedTest
    @ValueSource(
            strings = {
                "UPDATE t SET a = (SELECT max(a) FROM t), id = #",
                "UPDATE t SET a = a IS DISTINCT FROM 2, id = #",
                "UPDATE t SET (a, 'id') = (2, #)",
                "UPDATE t SET a = \"where\", /* FROM */ [_rowid_] = #",
                "INSERT INTO t(id) VALUES(1) ON ConFlict DO UPDATE SET id = #",
                "INSERT OR FAIL INTO t(id) VALUES(#), (1)",
                "CREATE TRIGGER r AFTER UPDATE ON t BEGIN SELECT RAISE(FAIL, 'no');END; UPDATE t SET id = #",
                "CREATE TABLE u(id INTEGER PRIMARY KEY, rowid, oid, _rowid_); INSERT INTO u(id) VALUES(#)",
                "CREATE TABLE u(id INTEGER PRIMARY KEY, rowid AS (1)); INSERT INTO u VALUES(#)",
                "CREATE TABLE p(k UNIQUE); CREATE TABLE c(k REFERENCES p(k) ON DELETE CASCADE);"
                        + " CREATE TRIGGER r AFTER DELETE ON c BEGIN UPDATE t SET id = #;END;"
                        + " INSERT INTO p VALUES(1); INSERT INTO c VALUES(1); INSERT Or Replace INTO p VALUES(1)",
                "CREATE TABLE p(k UNIQUE ON CONFLICT REPLACE); CREATE TABLE c(k REFERENCES p(k) ON DELETE CASCADE);"
                        + " CREATE TRIGGER r AFTER DELETE ON c BEGIN UPDATE t SET id = #;END;"
                        + " INSERT INTO p VALUES(1); INSERT INTO c VALUES(1); INSERT INTO p VALUES(1)",
                "CREATE TABLE p(k UNIQUE); CREATE TABLE c(k REFERENCES p(k) ON UPDATE SET NULL);"
                        + " CREATE TRIGGER r AFTER UPDATE ON c BEGIN UPDATE t SET id = #;END;"
                        + " INSERT INTO p VALUES(1); INSERT INTO c VALUES(1); UPDATE p SET k = 2",
                "REPLACE INTO t(id, a) VALUES(#, 2), (NULL, 2)",
                "INSERT INTO t(id, a) VALUES(#, 2), (NULL, 3), (5, 2) ON CONFLICT(a) DO UPDATE SET id = 5",
                "INSERT INTO t(id, a) VALUES(#, 2), (NULL, 3), (1, 4)",
                "INSERT OR ROLLBACK INTO t(id, a) VALUES(#, 2), (NULL, 3), (1, 4)",
                "CREATE TRIGGER r AFTER UPDATE ON t BEGIN INSERT INTO t(id) VALUES(#), (NULL);"
                        + "DELETE FROM t WHERE id = #;END; UPDATE t SET a = 2",
                "CREATE VIRTUAL TABLE f USING fts5(c); CREATE TRIGGER r AFTER DELETE ON t BEGIN"
                        + " INSERT INTO f(rowid) VALUES(#), (NULL);DELETE FROM f WHERE rowid = #;END; DELETE FROM t",
                "CREATE VIRTUAL TABLE f USING rtree(id, a, b); CREATE TRIGGER r AFTER DELETE ON t BEGIN INSERT INTO f"
                        + " VALUES(#, 1, 1), (NULL, 1, 1);DELETE FROM f WHERE id = #;END; DELETE FROM t",
                "CREATE TABLE s(id INTEGER PRIMARY KEY AUTOINCREMENT); INSERT INTO sqlite_sequence(rowid) VALUES(#)",
                "CREATE TABLE p(k UNIQUE); CREATE TABLE c(k REFERENCES p(k) ON DELETE CASCADE);"
                        + " CREATE TRIGGER r AFTER DELETE ON c BEGIN UPDATE t SET id = #;END;"
                        + " INSERT INTO p VALUES(1); INSERT INTO c VALUES(1); DROP TABLE p",
                "CREATE TABLE p(k UNIQUE); CREATE TABLE c(id INTEGER PRIMARY KEY DEFAULT (#) REFERENCES p(k)"
                        + " ON DELETE SET DEFAULT DEFERRABLE INITIALLY DEFERRED); CREATE TRIGGER r AFTER UPDATE ON c"
                        + " BEGIN INSERT INTO t(id) SELECT id FROM c;DELETE FROM c;END;"
                        + " INSERT INTO p VALUES(1); INSERT INTO c VALUES(1); DROP TABLE p"
            })
    void theLargestRowidIsRefusedHoweverItIsWritten(String script) throws Exception {
        List<Statement> statements = Stream.of(
                        ("CREATE TABLE t(id INTEGER PRIMARY KEY, a UNIQUE, \"where\"); INSERT INTO t VALUES(1, 1, 1); "
                                        + script.replace("#", "9223372036854775806 + 1"))
                                .split("; "))
                .map(Statement::of)
                .toList();
        SessionValues keys = new SessionValues(0L, 0, Settings.NONE.with(Setting.FOREIGN_KEYS, true));
        assertThat(nodes.run(new Command.Write(statements, Mode.EACH, keys, null)))
                .hasSameSizeAs(statements)
                .last()
                .isInstanceOfSatisfying(
                        Failed.class, failed -> assertThat(failed.message()).contains("can't be used in table"));
        assertThat(nodes.value("SELECT max(id) FROM t")).isEqualTo(1L);
    }

    /** The tables have the largest rowid already, as those of a loaded file may. */
    @Tag("thorough")
    @ParameterizedTest
    @ValueSource(
            strings = {
                "INSERT INTO t VALUES(1 / 0)",
                "INSERT OR IGNORE INTO odd VALUES(NULL)",
                "INSERT OR IGNORE INTO odd VALUES(1 / 0)",
                "INSERT OR IGNORE INTO odd VALUES(9e999 - 9e999)",
                "INSERT INTO v VALUES(1)",
                "INSERT INTO \"f😀\"(c) VALUES('x')",
                "INSERT INTO f(c) VALUES('rowid')",
                "INSERT INTO f(rowid, c) VALUES(NULL, 'x')"
            })
    void noRowIsAddedWithARandomRowid(String insert) throws Exception {
        nodes.run(
                "CREATE TABLE t(id INTEGER PRIMARY KEY)",
                "CREATE TABLE odd(id INTEGER PRIMARY KEY CHECK(id % 1000 = 807))",
                "CREATE VIRTUAL TABLE f USING fts5(c)",
                "CREATE VIRTUAL TABLE \"f😀\" USING fts5(c)",
                "CREATE TABLE v(a)",
                "CREATE TRIGGER r AFTER INSERT ON v BEGIN INSERT OR IGNORE INTO odd VALUES(nullif(new.a, 1)); END");
        for (String table : List.of("t", "odd", "f", "\"f😀\"")) {
            nodes.edit("INSERT INTO " + table + "(rowid) VALUES(9223372036854775807)");
        }
        assertThat(nodes.run(insert).get(0))
                .isInstanceOfSatisfying(
                        Failed.class, failed -> assertThat(failed.message()).contains("has a row with the rowid"));
        List<Statement> withRowids = List.of(
                Statement.of("INSERT INTO t VALUES(2), (-2)"),
                new Statement("INSERT INTO f(rowid, c) VALUES(?, ?)", List.of(3L, "x"), Map.of()));
        assertThat(nodes.run(new Command.Write(withRowids, Mode.EACH, SessionValues.NONE, null)))
                .allMatch(Changed.class::isInstance);
    }

    /** The rollback takes the table's definition with it, if that is not committed yet. */
    @Test
    void theLargestRowidIsHarmlessWithAutoincrementEvenIfTheTableIsRolledBack() throws Exception {
        List<StatementResult> results = nodes.run(
                "CREATE TABLE s(id INTEGER PRIMARY KEY AUTOINCREMENT)",
                "INSERT OR ROLLBACK INTO s VALUES(9223372036854775807), (1), (1)");
        assertThat(results.get(1))
                .isInstanceOfSatisfying(
                        Failed.class, failed -> assertThat(failed.message()).contains("UNIQUE"));
    }

    @Test
    void olderRulesLookForTheLargestRowidOnlyInTheTableThatAStatementNames() throws Exception {
        nodes.run(
                "CREATE TABLE t(id INTEGER PRIMARY KEY)",
                "CREATE TABLE u(a)",
                "CREATE TRIGGER r AFTER INSERT ON u BEGIN INSERT INTO t VALUES(new.a); END");
        nodes.edit("UPDATE _lightraft_state SET format_version = 3");
        assertThat(nodes.run("INSERT INTO t VALUES(9223372036854775807)").get(0))
                .isInstanceOf(Failed.class);
        assertThat(nodes.run("INSERT INTO u VALUES(9223372036854775807)")).containsExactly(new Changed(1, 1));
    }

    /** The driver reports these names to the hook in the same way, and wrongly. */
    @Test
    void tablesWhoseNamesHaveEmojisAreToldApartWhereThatIsSafe() throws Exception {
        String insert = "INSERT INTO \"t😀\" VALUES(9223372036854775807)";
        nodes.run("CREATE TABLE \"t😀\"(id INTEGER PRIMARY KEY AUTOINCREMENT)");
        assertThat(nodes.run(insert).get(0)).isInstanceOf(Changed.class);
        nodes.run("CREATE TABLE \"t😁\"(id INTEGER PRIMARY KEY)");
        assertThat(nodes.run(insert.replace("😀", "😁")).get(0))
                .isInstanceOfSatisfying(
                        Failed.class, failed -> assertThat(failed.message()).contains("t😁"));
    }

    /**
     * The other nodes would run the refused statement again, and it might end in another way there. Whether it has
     * picked a random rowid can't be known: a CHECK may have rejected that row.
     */
    @ParameterizedTest
    @ValueSource(strings = {"INSERT INTO t VALUES(#)", "INSERT OR IGNORE INTO t VALUES(#), (NULL)"})
    void theLargestRowidEndsItsTransaction(String insert) throws Exception {
        try (SqliteStateMachine node = SqliteStateMachine.open(directory.resolve("leader"), Log.ROOMY)) {
            Log.run(node, "CREATE TABLE t(id INTEGER PRIMARY KEY CHECK(id % 1000 = 807))");
            assertThat(Log.recorded(node, Log.command(false, insert.replace("#", "807")), new Random(1)))
                    .isInstanceOf(Command.Transaction.class);
            assertThat(Log.recorded(node, Log.command(false, insert.replace("#", "" + Long.MAX_VALUE)), new Random(1)))
                    .isNotInstanceOf(Command.Transaction.class);
        }
    }

    @Test
    void theLargestRowidIsKnownAgainWhenItsRemovalIsUndone() throws Exception {
        nodes.run("CREATE TABLE t(id INTEGER PRIMARY KEY, v)");
        nodes.edit("INSERT INTO t VALUES(9223372036854775807, 'of a file that was loaded')");
        nodes.runAsTransaction(
                "SAVEPOINT s",
                "DELETE FROM t",
                "CREATE TABLE u(a)",
                "INSERT INTO u VALUES(1)",
                "ROLLBACK TO s",
                "INSERT INTO t(v) VALUES(1)");
        assertThat(nodes.value("SELECT count(*) FROM t")).isEqualTo(1L);
    }

    @Test
    void aTemporaryTableDoesNotHideTheLargestRowid() throws Exception {
        nodes.run("CREATE TABLE t(id INTEGER PRIMARY KEY)");
        nodes.runAsTransaction(
                "CREATE TEMP TABLE t(a)", "INSERT INTO main.t VALUES(9223372036854775807)", "DROP TABLE temp.t");
        assertThat(nodes.value("SELECT count(*) FROM t")).isEqualTo(0L);
    }

    /** The limit for values is never less than the longest definition in the schema. */
    @Tag("thorough")
    @Test
    void theLimitForValuesGoesByTheDefinitionsThatThereAreNow() throws Exception {
        nodes.run("CREATE TABLE t(a)", "CREATE VIEW v AS SELECT '" + "x".repeat(3_000_000) + "' AS a");
        nodes.run(new Command.ChangeSettings(Map.of("valueBytes", 1_000_000L)));
        nodes.run("DROP VIEW v");
        assertThat(nodes.run("INSERT INTO t VALUES(hex(zeroblob(1000000)))").get(0))
                .isInstanceOf(Failed.class);
    }
}
