package io.lightraft.sql.apply;

import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.node.api.state.CommittedEntry;
import io.lightraft.sql.command.Command;
import io.lightraft.sql.command.Seed;
import io.lightraft.sql.command.SessionValues;
import io.lightraft.sql.command.SqlErrors;
import io.lightraft.sql.command.Statement;
import io.lightraft.sql.command.StatementResult;
import io.lightraft.sql.connection.ClusterLimits;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DeterministicFunctionsTests {

    @TempDir
    Path directory;

    private SqliteStateMachine open(String name) {
        return SqliteStateMachine.open(directory.resolve(name), ClusterLimits.DEFAULT);
    }

    private static List<List<@Nullable Object>> rows(StatementResult result) {
        return ((StatementResult.Rows) result).rows();
    }

    @Test
    void giveTheSameOnEveryNodeWhereverTheyStand() {
        Log log = new Log(0);
        List<CommittedEntry> entries = List.of(
                log.entry("CREATE TABLE t(a, r DEFAULT (random()), at DEFAULT CURRENT_TIMESTAMP,"
                        + " d AS (date(at)) STORED)"),
                log.entry("CREATE TRIGGER tr AFTER INSERT ON t WHEN new.a < 9 BEGIN"
                        + " INSERT INTO t(a, r) VALUES(9, hex(randomblob(8)) || time('now')); END"),
                log.entry("CREATE INDEX i ON t(date(at))"),
                log.entry("INSERT INTO t(a) VALUES(1), (2), (3)", "INSERT INTO t(a) VALUES(4)"),
                log.entry("INSERT INTO t SELECT a, random(), CURRENT_TIME || CURRENT_DATE FROM t ORDER BY random()"),
                log.entry("SELECT *, julianday('now') FROM t"));
        String first = null;
        for (String name : List.of("a", "b")) {
            try (SqliteStateMachine machine = open(name)) {
                List<List<StatementResult>> results = name.equals("a")
                        ? machine.apply(entries)
                        : entries.stream()
                                .map(entry -> machine.apply(List.of(entry)).get(0))
                                .toList();
                assertThat(first == null ? results.toString() : first).isEqualTo(results.toString());
                first = results.toString();
                List<List<@Nullable Object>> rows = rows(results.get(5).get(0));
                assertThat(rows).hasSize(20);
                assertThat(rows.stream().map(row -> row.get(1)).distinct().count())
                        .isEqualTo(20);
            }
        }
    }

    /** The expected bytes are those of {@code openssl enc -aes-256-ctr}. */
    @Test
    void drawTheKeyStreamOfAesFromAStrongSeed() {
        Command.Write write =
                seeded("SELECT lower(hex(randomblob(21))), lower(hex(randomblob(16)))", "SELECT random()");
        try (SqliteStateMachine machine = open("a")) {
            List<StatementResult> results =
                    machine.apply(List.of(new Log(0).entry(write))).get(0);

            assertThat(rows(results.get(0)))
                    .containsExactly(
                            List.of("ddfc64ec9f4dc5202574e33a4da6a582eb1b0feae5", "9188fb36431f59647aaa742eebc0510a"));
            assertThat(rows(results.get(1))).containsExactly(List.of(0xa610c95301ff34dbL));
        }
    }

    @Test
    void keepUuidsOfVersion7InOrderWithoutDerivingOneFromTheLast() {
        Command.Write write = seeded(
                "WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n LIMIT 5000) SELECT uuid7() FROM n");
        try (SqliteStateMachine machine = SqliteStateMachine.open(directory.resolve("a"), Log.ROOMY)) {
            List<StatementResult> results =
                    machine.apply(List.of(new Log(0).entry(write))).get(0);

            List<String> ids = rows(results.get(0)).stream()
                    .map(row -> String.valueOf(row.get(0)))
                    .toList();
            assertThat(ids).hasSize(5000).isSorted().allMatch(id -> id.matches("018bcfe5-680[12]-7...-[89ab].{16}"));
            assertThat(ids.stream().map(id -> id.substring(19, 28)).distinct()).hasSize(5000);
        }
    }

    private static Command.Write seeded(String... sql) {
        List<Statement> statements = Stream.of(sql).map(Statement::of).toList();
        return new Command.Write(
                statements, Command.Mode.EACH, SessionValues.NONE, null, Optional.of(new Seed.Strong(1, 2, 3, 4)));
    }

    @Test
    void answerFromTheEntrysClock() {
        try (SqliteStateMachine machine = open("a")) {
            // The log's clock is 1_700_000_000_001 ms at index 1.
            assertThat(rows(Log.run(
                                    machine,
                                    "SELECT CURRENT_TIMESTAMP, CURRENT_DATE, CURRENT_TIME, datetime(), date('NOW'),"
                                            + " time('now', '+1 hour', 'localtime'), datetime('subsec'), unixepoch(),"
                                            + " strftime('%s'), strftime('%f', 'now'), timediff('now', 'subsec'),"
                                            + " datetime('now', 'start of month', 'utc'), typeof(julianday('now'))")
                            .get(0)))
                    .containsExactly(List.of(
                            "2023-11-14 22:13:20",
                            "2023-11-14",
                            "22:13:20",
                            "2023-11-14 22:13:20",
                            "2023-11-14",
                            "23:13:20",
                            "2023-11-14 22:13:20.001",
                            1_700_000_000L,
                            "1700000000",
                            "20.001",
                            "+0000-00-00 00:00:00.000",
                            "2023-11-01 00:00:00",
                            "real"));
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "date('2024-02-29', '+1 year')",
                "datetime(1700000000, 'unixepoch')",
                "datetime(1700000000, 'auto', 'subsec')",
                "julianday('2000-01-01 12:00')",
                "typeof(julianday(2451545))",
                "unixepoch('2024-01-01', 'subsec')",
                "time('garbage')",
                "date(NULL)",
                "date('2024-01-01', NULL)",
                "date(x'01')",
                "strftime('%Y-%j %W', '2024-05-01')",
                "strftime(NULL, '2024-05-01')",
                "strftime()",
                "timediff('2024-05-01', '2023-01-01')",
                "typeof(random())",
                "length(randomblob(16))",
                "length(randomblob(0))",
                "length(randomblob(-5))",
                "length(randomblob(NULL))",
                "length(randomblob(2.9))",
                "typeof(current_time)",
                "instr('größe 😀x', 'x')",
                "instr('abc', '')",
                "instr('', 'a')",
                "instr(x'00ff01', x'ff01')",
                "instr('a' || char(0) || 'b', 'b')",
                "instr(12345, 34)",
                "instr(NULL, 'a')",
                "instr('a', x'61')",
                "quote(replace('banana', 'an', ''))",
                "quote(replace('banana', '', 'x'))",
                "hex(replace('a' || char(0) || 'b' || char(0), char(0), 'é'))",
                "quote(replace(x'6162', 'a', 'z'))",
                "quote(replace(1.5, '.', ','))",
                "replace('a', NULL, 'b')",
                "replace('aaa', 'a', NULL)",
                "quote(trim('  x  ', ' '))",
                "quote(trim('ééxé', 'é'))",
                "quote(ltrim('121x12', 12))",
                "quote(rtrim('xaab', 'ab'))",
                "quote(trim(x'616261', 'a'))",
                "trim('x', NULL)",
                "trim('abc', 'abc')",
                "charindex('na', 'banana')",
                "charindex('na', 'banana', 4)",
                "strfilter('abcba', 'ab')",
                "instr(x'', x'')",
                "quote(replace(x'', 'a', 'b'))",
                "quote(trim(x'', 'a'))",
                "quote(strftime(x'', '2024-05-01'))",
                "length(datetime('subsec', 'auto'))"
            })
    void giveWhatTheBuiltInOnesGive(String expression) throws Exception {
        Object wanted;
        try (Connection plain = DriverManager.getConnection("jdbc:sqlite::memory:")) {
            try (ResultSet row = plain.createStatement().executeQuery("SELECT " + expression)) {
                wanted = row.getObject(1);
            } catch (java.sql.SQLException e) {
                wanted = SqlErrors.message(e);
            }
        }
        try (SqliteStateMachine machine = open("a")) {
            StatementResult result = Log.run(machine, "SELECT " + expression).get(0);
            Object given = result instanceof StatementResult.Failed failed
                    ? failed.message()
                    : rows(result).get(0).get(0);
            assertThat(String.valueOf(given)).isEqualTo(String.valueOf(wanted));
        }
    }

    @Test
    void refuseABlobThatIsTooBigAsAResult() {
        try (SqliteStateMachine machine = open("a")) {
            assertThat(Log.run(machine, "SELECT length(randomblob(1000000000))").get(0))
                    .isInstanceOfSatisfying(
                            StatementResult.Failed.class,
                            failed -> assertThat(failed.message()).isEqualTo("string or blob too big (valueBytes)"));
        }
    }

    /** SQLite must find a row's index entry again, although 'now' would give another value by then. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "CREATE INDEX i ON t(date(d))",
                "CREATE INDEX i ON t(a) WHERE julianday(d) > 5",
                "ALTER TABLE t ADD COLUMN g AS (strftime('%s', d))",
                "CREATE UNIQUE INDEX i ON t(strftime('%f', d), a)"
            })
    void leaveNothingInAnIndexOfRowsThatHeldTheWordNow(String definition) {
        try (SqliteStateMachine machine = open("a")) {
            Log.run(machine, "CREATE TABLE t(a, d)", definition);
            for (int i = 0; i < 5; i++) {
                Log.run(machine, "INSERT INTO t VALUES(" + i + ", 'now'), (" + i + " + 10, date('now'))");
            }
            assertThat(Log.run(machine, "UPDATE t SET d = '2024-05-01' WHERE a < 3", "DELETE FROM t WHERE d = 'now'"))
                    .containsExactly(new StatementResult.Changed(3, 10), new StatementResult.Changed(2, 10));
            assertThat(rows(Log.run(machine, "PRAGMA integrity_check").get(0))).containsExactly(List.of("ok"));
        }
    }

    @Test
    void letOrFailKeepWhatSqliteKeeps() {
        try (SqliteStateMachine machine = open("a")) {
            Log.run(machine, "CREATE TABLE t(a UNIQUE, at)");
            assertThat(Log.run(machine, "INSERT OR FAIL INTO t VALUES(1, date('now')), (1, date('now')), (2, 0)"))
                    .first()
                    .isInstanceOf(StatementResult.Failed.class);
            assertThat(rows(Log.run(machine, "SELECT a FROM t").get(0))).containsExactly(List.of(1L));
        }
    }
}
