package io.lightraft.sql.apply;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.lightraft.node.api.state.CommittedEntry;
import io.lightraft.node.api.state.EntryHeader;
import io.lightraft.node.api.state.StateMachine;
import io.lightraft.node.api.state.UnappliableEntryException;
import io.lightraft.raft.api.ConfState;
import io.lightraft.sql.apply.CommandExecutor.TransactionLost;
import io.lightraft.sql.command.Column;
import io.lightraft.sql.command.Command;
import io.lightraft.sql.command.Command.Mode;
import io.lightraft.sql.command.CommandCodec;
import io.lightraft.sql.command.Commands;
import io.lightraft.sql.command.RecordedStatement;
import io.lightraft.sql.command.RecordedStatement.Moment;
import io.lightraft.sql.command.SessionValues;
import io.lightraft.sql.command.Settings;
import io.lightraft.sql.command.Settings.Setting;
import io.lightraft.sql.command.SqlErrors;
import io.lightraft.sql.command.Statement;
import io.lightraft.sql.command.StatementResult;
import io.lightraft.sql.command.StatementResult.Changed;
import io.lightraft.sql.command.StatementResult.Failed;
import io.lightraft.sql.command.StatementResult.Rows;
import io.lightraft.sql.connection.ClusterLimits;
import io.lightraft.sql.connection.NodeFault;
import io.lightraft.sql.connection.WriteAheadLog;
import io.lightraft.sql.connection.WriteConnection;
import io.lightraft.sql.text.SqlText;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SqliteStateMachineTests {

    private static final ConfState THREE = ConfState.ofVoters(List.of(1L, 2L, 3L));
    private static final ClusterLimits SMALL = new ClusterLimits(1_000_000, 1000, 10_000, 100_000, 1_000_000, false);
    private static final Settings ENFORCED = Settings.NONE.with(Setting.FOREIGN_KEYS, true);
    private static final Failed BROKEN_KEY = new Failed(787, "FOREIGN KEY constraint failed");

    @TempDir
    Path directory;

    private Path file;
    private SqliteStateMachine machine;

    @BeforeEach
    void open() {
        file = directory.resolve("data/lightraft-0.sqlite");
        machine = SqliteStateMachine.open(file, Log.ROOMY);
    }

    @AfterEach
    void close() {
        machine.close();
    }

    /** Otherwise an INSERT … SELECT without ORDER BY would number its rows differently on different nodes. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "DROP INDEX sizes",
                "CREATE INDEX more ON small(b)",
                "ALTER TABLE big RENAME TO other; ALTER TABLE other RENAME TO big",
                "DROP TABLE small; CREATE TABLE small(a INTEGER PRIMARY KEY, b)"
            })
    void plansAsANodeDoesThatWasStartedSince(String change) {
        run("CREATE TABLE big(a, b)", "CREATE TABLE small(a, b)", "CREATE INDEX sizes ON small(a)");
        run("WITH RECURSIVE r(n) AS (VALUES(1) UNION ALL SELECT n + 1 FROM r LIMIT 5000)"
                + " INSERT INTO big SELECT n, n FROM r");
        run("INSERT INTO small SELECT a, b FROM big WHERE a < 400");
        run("ANALYZE");
        run(change.split("; "));
        String join = "EXPLAIN QUERY PLAN SELECT * FROM big JOIN small USING (b)";
        List<StatementResult> plan = run(join);
        reopen();
        assertThat(run(join)).isEqualTo(plan);
    }

    /** SQLite reads the statistics without ORDER BY, and the planner relies on their order. */
    @Test
    void aSessionThatReversesUnorderedRowsDoesNotReverseTheStatistics() {
        run("CREATE TABLE t(a, b)", "CREATE INDEX i ON t(a)");
        run("WITH RECURSIVE r(n) AS (VALUES(1) UNION ALL SELECT n + 1 FROM r LIMIT 5000)"
                + " INSERT INTO t SELECT n * n, n FROM r");
        run(Settings.NONE.with(Setting.REVERSE_UNORDERED_SELECTS, true), "ANALYZE");
        String query = "EXPLAIN QUERY PLAN SELECT b FROM t WHERE a BETWEEN 2000 AND 300000";
        List<StatementResult> plan = run(query);
        reopen();
        assertThat(run(query)).isEqualTo(plan);
    }

    /** SQLite also evaluates date('now') while it prepares the statement, to estimate the number of rows. */
    @Test
    void plansWithTheTimeOfTheEntryAfterARestartAsWell() {
        run("CREATE TABLE events(day, kind)", "CREATE INDEX days ON events(day)", "CREATE INDEX kinds ON events(kind)");
        run("WITH RECURSIVE r(n) AS (VALUES(0) UNION ALL SELECT n + 1 FROM r LIMIT 5000)"
                + " INSERT INTO events SELECT date('now', (10 - n) || ' days'), n % 5 FROM r");
        run("ANALYZE");
        String plan = "EXPLAIN QUERY PLAN SELECT * FROM events WHERE day > date('now') AND kind = 3";
        List<StatementResult> before = run(plan);
        reopen();
        assertThat(run(plan)).isEqualTo(before);
        assertThat(before.toString()).contains("INDEX days");
    }

    /** A full-text index buffers its changes, and writes them at the next savepoint or at COMMIT. */
    @ParameterizedTest
    @ValueSource(strings = {"fts4", "fts5"})
    void aFullTextIndexLeavesTheRowidToTheNextEntryInWhateverBatch(String module) {
        run("CREATE VIRTUAL TABLE f USING " + module + "(a)", "CREATE TABLE t(rowid_before, changes_before)");
        String insert = "INSERT INTO f(rowid, a) VALUES(40, 'some'), (41, 'words')";
        String ask = "INSERT INTO t VALUES(last_insert_rowid(), changes())";
        Log log = new Log(machine.applied().index());
        machine.apply(List.of(log.entry(insert), log.entry(ask)));
        run("DELETE FROM f");
        run(insert);
        run(ask);
        run("DELETE FROM f");
        run(insert, ask);
        assertThat(run("SELECT * FROM t").get(0))
                .isInstanceOfSatisfying(
                        Rows.class,
                        found -> assertThat(found.rows())
                                .containsExactly(List.of(41L, 0L), List.of(41L, 0L), List.of(41L, 2L)));
    }

    @Test
    void findsBrokenKeysInTheSameOrderAfterARestart() {
        run("CREATE TABLE parent(id INTEGER PRIMARY KEY)");
        List<String> check = new ArrayList<>(List.of("PRAGMA defer_foreign_keys = ON", "PRAGMA foreign_key_check"));
        for (int i = 0; i < 60; i++) {
            run("CREATE TABLE t" + i + "(a REFERENCES parent)");
        }
        for (int i = 0; i < 48; i++) {
            run("DROP TABLE t" + i);
        }
        for (int i = 48; i < 60; i++) {
            check.add(1, "INSERT INTO t" + i + " VALUES(1)");
            check.add("DELETE FROM t" + i);
        }
        String[] statements = check.toArray(String[]::new);
        StatementResult broken = run(statements).get(13);
        reopen();
        assertThat(run(statements).get(13))
                .isEqualTo(broken)
                .isInstanceOfSatisfying(
                        Rows.class, found -> assertThat(found.rows()).hasSize(12));
    }

    /** SQLite compiles all the triggers and foreign key actions in one recursion, on the caller's stack. */
    @Test
    void triggersAndKeysThatRunIntoEachOtherDontEndTheProcess() {
        StringBuilder table = new StringBuilder("CREATE TABLE t(id INTEGER PRIMARY KEY");
        for (int i = 0; i < 300; i++) {
            table.append(", c").append(i).append(" REFERENCES t ON DELETE CASCADE");
        }
        assertThat(run(ENFORCED, table + ")", "DELETE FROM t"))
                .last()
                .isEqualTo(new Failed(1, "triggers nested too deep"));
        String tree = "CREATE TABLE tree(id INTEGER PRIMARY KEY, parent REFERENCES tree ON DELETE CASCADE)";
        String rows = "WITH RECURSIVE r(n) AS (VALUES(1) UNION ALL SELECT n + 1 FROM r LIMIT 200)"
                + " INSERT INTO tree SELECT n, nullif(n - 1, 0) FROM r";
        run(tree, "CREATE INDEX parents ON tree(parent)", rows);
        assertThat(run(ENFORCED, "DELETE FROM tree WHERE id = 1", "SELECT count(*) FROM tree"))
                .last()
                .isInstanceOfSatisfying(
                        Rows.class, left -> assertThat(left.rows()).containsExactly(List.of(0L)));
    }

    /** Each table holds a statement on the other, so SQLite can't close a connection that has used them. */
    @ParameterizedTest
    @ValueSource(strings = {"fts4", "fts5"})
    void fullTextTablesThatReadEachOtherHoldNoSnapshot(String module) throws Exception {
        String create = "CREATE VIRTUAL TABLE %s USING " + module + "(c, content='%s')";
        run(create.formatted("a", "b"), create.formatted("b", "a"));
        run("INSERT INTO a(rowid, c) VALUES(1, 'x')", "SELECT * FROM a WHERE rowid = 1", "SELECT * FROM b");
        CompletableFuture<String> hash = new CompletableFuture<>();
        machine.hashes().onContent((index, content) -> hash.complete(content.hash()));
        Log.apply(machine, new Log(machine.applied().index()).entry(new Command.HashContent()));
        hash.get(10, TimeUnit.SECONDS);
        run("CREATE TABLE t(a)");
        reopen();
        assertThat(run("INSERT INTO t VALUES(1)")).containsExactly(new Changed(1, 1));
        machine.close();
        assertThat(Path.of(file + "-wal").toFile().length()).isZero(); // empty, or gone
        open();
    }

    @Test
    void aFileThatIsWrittenAnewKeepsTheOrderOfItsSchema() throws Exception {
        run("CREATE TABLE a(x)", "CREATE INDEX i ON a(x)", "CREATE VIEW v AS SELECT 1", "CREATE TABLE b(x UNIQUE)");
        run("CREATE TABLE c(x)", "CREATE TRIGGER tr AFTER INSERT ON a BEGIN SELECT 1; END", "DROP TABLE b");
        run("CREATE TABLE d(x PRIMARY KEY)");
        Path copy = directory.resolve("copy");
        machine.rewriteTo(copy);
        assertThat(schema(copy)).isEqualTo(schema(file)).endsWith("a|i|v|c|tr|d|sqlite_autoindex_d_1");
    }

    @Test
    void aFileThatIsWrittenAnewKeepsTheSequencesOfTablesThatAreGone() throws Exception {
        run("CREATE TABLE a(id INTEGER PRIMARY KEY AUTOINCREMENT)", "CREATE TABLE b(x)", "DROP TABLE a");
        run("INSERT INTO sqlite_sequence VALUES('b', 5)");
        Path copy = directory.resolve("copy");
        machine.rewriteTo(copy);
        assertThat(schema(copy)).isEqualTo(schema(file));
        assertThat(DetachedState.contentHash(copy)).isEqualTo(DetachedState.contentHash(file));
    }

    @Test
    void whatIsStoredOfTheSchemaDoesNotGoByTheFile() throws Exception {
        String read = SqlText.parse("SELECT * FROM sqlite_schema").sql();
        run("CREATE TABLE gone(a UNIQUE)", "CREATE TABLE t(a)", "CREATE VIEW v AS SELECT 1", "DROP TABLE gone");
        List<StatementResult> before = run(read);
        Path copy = directory.resolve("copy");
        machine.rewriteTo(copy);
        machine.replaceWith(copy);
        assertThat(run(read)).isEqualTo(before);
    }

    private static String schema(Path database) throws SQLException {
        try (Connection connection = DriverManager.getConnection("jdbc:sqlite:" + database);
                ResultSet rows = connection
                        .createStatement()
                        .executeQuery("SELECT group_concat(s.rowid, '|') || group_concat(s.name, '|'), integrity_check"
                                + " FROM sqlite_schema s, pragma_integrity_check")) {
            assertThat(rows.getString(2)).isEqualTo("ok");
            return rows.getString(1);
        }
    }

    private void reopen() {
        machine.close();
        open();
    }

    private List<StatementResult> run(String... statements) {
        return Log.run(machine, statements);
    }

    private static Command.Write write(@Nullable Settings settings, Mode mode, String... sql) {
        return new Command.Write(
                Arrays.stream(sql).map(Statement::of).toList(), mode, new SessionValues(null, 0, settings), null);
    }

    private List<StatementResult> run(Settings settings, String... sql) {
        Log log = new Log(machine.applied().index());
        return Log.apply(machine, log.entry(write(settings, Mode.EACH, sql))).get(0);
    }

    private StatementResult run(String sql, List<@Nullable Object> values) {
        Command command = Commands.write(List.of(new Statement(sql, values, Map.of())), false, null);
        return machine.apply(List.of(new Log(machine.applied().index()).entry(command)))
                .get(0)
                .get(0);
    }

    private List<List<@Nullable Object>> rows(String sql) {
        return ((Rows) run(sql).get(0)).rows();
    }

    @Test
    void answersWithWhatSqliteAnswers() {
        assertThat(run("CREATE TABLE t(a INTEGER PRIMARY KEY, b VARCHAR(20))", "INSERT INTO t(b) VALUES('x'),('y')"))
                .containsExactly(new Changed(0, 0), new Changed(2, 2));
        assertThat(run("INSERT INTO t(b) VALUES('z') RETURNING a, b, a + 1 AS c"))
                .containsExactly(new Rows(
                        List.of(new Column("a", "INTEGER"), new Column("b", "VARCHAR(20)"), new Column("c", null)),
                        List.of(List.of(3L, "z", 4L)),
                        1,
                        3));
        assertThat(run("INSERT INTO nosuch VALUES(1)", "INSERT INTO t VALUES(1, 'dup')", "SELEC 1"))
                .containsExactly(
                        new Failed(1, "no such table: nosuch"),
                        new Failed(1555, "UNIQUE constraint failed: t.a"),
                        new Failed(1, "near \"SELEC\": syntax error"));
    }

    @Test
    void keepsChangesOverStatementsThatDoNotSetThem() {
        run("CREATE TABLE t(a)", "INSERT INTO t VALUES(1)");
        assertThat(run("DROP TABLE t")).containsExactly(new Changed(1, 1)); // as rqlite-js's own test expects
    }

    @Test
    void startsASessionsEntryFromItsOwnRowid() {
        run("CREATE TABLE t(a)", "INSERT INTO t VALUES(1)");
        Log log = new Log(machine.applied().index());
        Command mine = Commands.write(List.of(Statement.of("SELECT last_insert_rowid(), changes()")), false, 77L);
        assertThat(Log.apply(machine, log.entry(mine)).get(0).get(0))
                .isInstanceOfSatisfying(
                        Rows.class, rows -> assertThat(rows.rows()).containsExactly(List.of(77L, 0L)));
        reopen();
        Command next = Commands.write(List.of(Statement.of("SELECT last_insert_rowid(), changes()")), false, null);
        assertThat(Log.apply(machine, log.entry(next)).get(0).get(0))
                .isInstanceOfSatisfying(
                        Rows.class, rows -> assertThat(rows.rows()).containsExactly(List.of(77L, 0L)));
    }

    @Test
    void startsASessionsEntryFromItsOwnChangesUntilAStatementSetsThem() {
        run("CREATE TABLE t(a)", "INSERT INTO t VALUES(1), (2), (3)");
        List<Statement> statements = Stream.of(
                        "CREATE TABLE u(a)",
                        "INSERT INTO u VALUES(changes()), (changes())",
                        "INSERT INTO u VALUES(changes())",
                        "DELETE FROM u WHERE a > 9",
                        "INSERT INTO u VALUES(changes())",
                        "SELECT group_concat(a) FROM u")
                .map(Statement::of)
                .toList();
        Log log = new Log(machine.applied().index());
        Command mine = Commands.write(statements, false, 1L, null, 5);
        assertThat(Log.apply(machine, log.entry(mine)).get(0).get(5))
                .isInstanceOfSatisfying(
                        Rows.class, rows -> assertThat(rows.rows()).containsExactly(List.of("5,5,2,0")));
        run("UPDATE t SET a = 0");
        assertThat(run("INSERT INTO t VALUES(changes()) RETURNING a").get(0))
                .isInstanceOfSatisfying(
                        Rows.class, rows -> assertThat(rows.rows()).containsExactly(List.of(0L)));
    }

    /** This is how people wrote upserts before SQLite had ON CONFLICT DO UPDATE. */
    @Test
    void aTriggerInsertsWhatItFoundNoRowToUpdateFor() {
        run("CREATE TABLE sale(what, n)", "CREATE TABLE total(what PRIMARY KEY, n)");
        run("CREATE TRIGGER counts AFTER INSERT ON sale BEGIN"
                + " UPDATE total SET n = n + new.n WHERE what = new.what;"
                + " INSERT INTO total SELECT new.what, new.n WHERE changes() = 0; END");
        run("INSERT INTO sale VALUES('apple', 1)");
        run("INSERT INTO sale VALUES('pear', 2), ('plum', 3), ('apple', 4)", "INSERT INTO sale VALUES('fig', 5)");
        run("INSERT INTO sale VALUES('date', 6)");
        assertThat(run("SELECT group_concat(what || n) FROM total").get(0))
                .isInstanceOfSatisfying(
                        Rows.class,
                        rows -> assertThat(rows.rows()).containsExactly(List.of("apple5,pear2,plum3,fig5,date6")));
    }

    @Test
    void aTriggerCountsItsOwnRowsBehindALargeWrite() {
        run("CREATE TABLE log(a INTEGER PRIMARY KEY)", "CREATE TABLE total(n)", "CREATE TABLE t(a)");
        run(
                "WITH RECURSIVE r(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM r LIMIT 3000) INSERT INTO log SELECT i FROM r");
        run("CREATE TRIGGER tidy AFTER INSERT ON t BEGIN INSERT INTO total SELECT changes();"
                + " DELETE FROM log WHERE a <= 1000; INSERT INTO total SELECT changes(); END");
        Log log = new Log(machine.applied().index());
        List<Statement> statements =
                List.of(Statement.of("INSERT INTO t VALUES(1)"), Statement.of("SELECT group_concat(n) FROM total"));
        Command write = Commands.write(statements, false, 1L, null, 5_000_000);
        assertThat(Log.apply(machine, log.entry(write)).get(0).get(1))
                .isInstanceOfSatisfying(
                        Rows.class, rows -> assertThat(rows.rows()).containsExactly(List.of("5000000,1000")));
    }

    @Test
    @Tag("thorough")
    void aFunctionWhoseResultWasTooLongWorksTheNextTime() {
        run("CREATE TABLE t(a)", "INSERT INTO t VALUES(replace(hex(zeroblob(6000000)), '0', 'a'))");
        for (int i = 0; i < 2; i++) {
            assertThat(run("UPDATE t SET a = replace(a, 'a', 'bbb')").get(0))
                    .isEqualTo(new Failed(18, "string or blob too big (valueBytes)"));
            assertThat(run("INSERT INTO t VALUES(replace('abc', 'b', 'x'))").get(0))
                    .isInstanceOf(Changed.class);
        }
    }

    /** R-tree and full-text indexes don't notice when SQLite rejects their own blobs as too long. */
    @Test
    void aRecursionLeavesIndexesWhole() {
        run("CREATE VIRTUAL TABLE boxes USING rtree(id, low, high)", "INSERT INTO boxes VALUES(100, 1, 2)");
        run("CREATE TABLE t(a)", "CREATE VIRTUAL TABLE f USING fts5(a, content = 't')");
        run("CREATE TRIGGER words AFTER INSERT ON t BEGIN"
                + " INSERT INTO f(rowid, a) VALUES(new.rowid, new.a); INSERT INTO boxes VALUES(new.rowid, 1, 2); END");
        String recursion = "WITH RECURSIVE n(i) AS (VALUES(1) UNION ALL SELECT i + 1 FROM n LIMIT 3)";
        assertThat(run(recursion + " INSERT INTO t SELECT 'word ' || i FROM n")).containsExactly(new Changed(3, 3));
        assertThat(run("SELECT count(*), rtreecheck('boxes') FROM boxes"))
                .first()
                .isInstanceOfSatisfying(
                        Rows.class, boxes -> assertThat(boxes.rows()).containsExactly(List.of(4L, "ok")));
        assertThat(run("INSERT INTO f(f) VALUES('integrity-check')")).first().isInstanceOf(Changed.class);
    }

    @Test
    void keepsEveryValueExactly() {
        run("CREATE TABLE t(a)");
        List<@Nullable Object> values = Arrays.asList(
                Long.MIN_VALUE,
                Long.MAX_VALUE,
                3.0,
                -0.0,
                Double.MAX_VALUE,
                "a\0b",
                "",
                "żółć 😀",
                new byte[0],
                new byte[] {0, -1},
                null);
        for (Object value : values) {
            run("INSERT INTO t VALUES(?)", Arrays.asList(value));
        }
        List<@Nullable Object> read = rows("SELECT a FROM t ORDER BY rowid").stream()
                .map(row -> row.get(0))
                .toList();
        assertThat(read).usingRecursiveComparison().isEqualTo(values);
        assertThat(rows("SELECT hex(a), length(CAST(a AS BLOB)) FROM t WHERE rowid = 6"))
                .containsExactly(List.of("610062", 3L));
    }

    @Test
    void bindsPositionalAndNamedParametersAsSqliteNumbersThem() {
        Statement mixed = new Statement("SELECT ?, :n, ?, @n, $n, ?2", List.of(1L, 2L), Map.of("n", "x", "unused", 1L));
        Statement numbered = new Statement("SELECT ?2, ?1", List.of(1L, 2L), Map.of());
        Statement positionalNames = new Statement("SELECT :a, :b, :a", List.of(1L, 2L), Map.of());
        Command command = Commands.write(List.of(mixed, numbered, positionalNames), false, null);
        List<StatementResult> results =
                Log.apply(machine, new Log(0).entry(command)).get(0);
        assertThat(results.stream().map(result -> ((Rows) result).rows().get(0)))
                .containsExactly(List.of(1L, "x", 2L, "x", "x", "x"), List.of(2L, 1L), List.of(1L, 2L, 1L));
    }

    @Test
    void saysWhichValueIsMissing() {
        assertThat(run("SELECT ?, ?", List.of(1L)))
                .isEqualTo(new Failed(25, "the statement has 2 parameters but 1 value was given"));
        assertThat(run("SELECT 1", List.of(1L)))
                .isEqualTo(new Failed(25, "the statement has 0 parameters but 1 value was given"));
        assertThat(run("SELECT :age", List.of())).isEqualTo(new Failed(1, "there is no value for parameter \"age\""));
    }

    @Test
    void undoesAnAtomicCommandAtItsFirstFailure() {
        run("CREATE TABLE t(a PRIMARY KEY)");
        Log log = new Log(machine.applied().index());
        assertThat(Log.apply(
                                machine,
                                log.atomic(
                                        "INSERT INTO t VALUES(1)",
                                        "INSERT INTO t VALUES(1)",
                                        "INSERT INTO t VALUES(2)"))
                        .get(0))
                .containsExactly(new Changed(1, 1), new Failed(1555, "UNIQUE constraint failed: t.a"));
        assertThat(rows("SELECT count(*) FROM t")).containsExactly(List.of(0L));
    }

    @Test
    void keepsWhatOrFailKeepsAndNothingElseOfAFailedStatement() {
        run("CREATE TABLE t(a PRIMARY KEY)");
        assertThat(run("INSERT OR FAIL INTO t VALUES(1),(1)").get(0)).isInstanceOf(Failed.class);
        assertThat(run("INSERT INTO t VALUES(2),(1)").get(0)).isInstanceOf(Failed.class);
        assertThat(rows("SELECT a FROM t")).containsExactly(List.of(1L));
    }

    @Test
    void letsTheOtherStatementsOfACommandStandWhenOneRollsBack() {
        run("CREATE TABLE t(a PRIMARY KEY)");
        assertThat(run("INSERT INTO t VALUES(1)", "INSERT OR ROLLBACK INTO t VALUES(1)", "INSERT INTO t VALUES(2)"))
                .containsExactly(
                        new Changed(1, 1), new Failed(1555, "UNIQUE constraint failed: t.a"), new Changed(1, 2));
        assertThat(rows("SELECT a FROM t")).containsExactly(List.of(1L), List.of(2L));
    }

    @Test
    void enforcesForeignKeysWhereTheSessionWantsIt() {
        run("CREATE TABLE p(a PRIMARY KEY)", "CREATE TABLE c(a REFERENCES p)");
        assertThat(run(ENFORCED, "INSERT INTO c VALUES(1)")).containsExactly(BROKEN_KEY);
        assertThat(run("INSERT INTO c VALUES(1)")).containsExactly(new Changed(1, 1));
        assertThat(run(ENFORCED, "INSERT INTO c VALUES(1)")).containsExactly(BROKEN_KEY);
    }

    @Test
    void reportsADeferredKeyAtTheEndOfItsOwnEntry() {
        run("CREATE TABLE p(a PRIMARY KEY)", "CREATE TABLE c(a REFERENCES p(a) DEFERRABLE INITIALLY DEFERRED)");
        Log log = new Log(machine.applied().index());
        List<List<StatementResult>> results = Log.apply(
                machine,
                log.entry("INSERT INTO p VALUES(1)"),
                log.entry(write(ENFORCED, Mode.EACH, "INSERT INTO c VALUES(2)")),
                log.entry(write(ENFORCED, Mode.ATOMIC, "INSERT INTO c VALUES(3)", "INSERT INTO p VALUES(3)")));
        assertThat(results.get(1)).containsExactly(BROKEN_KEY);
        assertThat(results.get(2)).hasSize(2).allMatch(Changed.class::isInstance);
        assertThat(rows("SELECT a FROM c")).containsExactly(List.of(3L));
        assertThat(machine.applied().index()).isEqualTo(log.empty(null).index());
    }

    /** The write's origin then runs it as a transaction. */
    @Test
    void doesNothingOfAWriteThatTakesTooMuchWork() {
        machine.close();
        file = directory.resolve("small.sqlite");
        machine = SqliteStateMachine.open(file, SMALL);
        String endless = "WITH RECURSIVE x(n) AS (SELECT 1 UNION ALL SELECT n + 1 FROM x) ";
        run("CREATE TABLE t(a)");
        for (String heavy : List.of("SELECT max(n) FROM x", "INSERT INTO t SELECT n FROM x")) {
            assertThat(run("INSERT INTO t VALUES(1)", endless + heavy, "INSERT INTO t VALUES(2)"))
                    .singleElement()
                    .isInstanceOfSatisfying(
                            Failed.class, failed -> assertThat(failed.code()).isEqualTo(SqlErrors.TOO_HEAVY));
        }
        assertThat(rows("SELECT a FROM t")).isEmpty();
        assertThat(run("WITH RECURSIVE x(n) AS (SELECT 1 UNION ALL SELECT n + 1 FROM x LIMIT 200) SELECT n FROM x"))
                .satisfiesExactly(result -> assertThat(((Failed) result).code()).isEqualTo(18));
        assertThat(run("INSERT INTO t SELECT zeroblob(2000000)").get(0))
                .isEqualTo(new Failed(18, "string or blob too big (valueBytes)"));
        machine.close();
        machine = SqliteStateMachine.open(file, Log.ROOMY);
        assertThat(machine.limits().seed()).as("the cluster's, not the seed").isEqualTo(SMALL);
    }

    @Test
    void goesByTheLimitsThatAnEntrySetsFromTheNextOneOn() {
        run("CREATE TABLE t(a)");
        String some = "INSERT INTO t SELECT printf('%5000d', 1) RETURNING a";
        Log log = new Log(machine.applied().index());
        List<List<StatementResult>> results = Log.apply(
                machine,
                log.entry(some),
                log.entry(new Command.ChangeSettings(Map.of("returnedBytes", 1000L, "foreignKeys", 1L))),
                log.entry(some),
                log.entry("CREATE TABLE c(a REFERENCES t)", "INSERT INTO c VALUES(7)"));
        assertThat(results.get(0).get(0)).isInstanceOf(Rows.class);
        assertThat(results.get(2).get(0))
                .isInstanceOfSatisfying(
                        Failed.class, failed -> assertThat(failed.message()).contains("returnedBytes"));
        assertThat(results.get(3).get(1)).isInstanceOf(Failed.class);
        assertThat(machine.limits().maxReturnedBytes()).isEqualTo(1000);
        reopen();
        assertThat(machine.limits().maxReturnedBytes()).isEqualTo(1000);
    }

    @Test
    void assemblesALongCommandFromItsParts() {
        run("CREATE TABLE t(a)");
        byte[] command = CommandCodec.encode(write(null, Mode.EACH, "INSERT INTO t VALUES('long')"));
        UUID id = new UUID(0, 7);
        Log log = new Log(machine.applied().index());
        Log.apply(machine, log.entry(new Command.Part(id, 0, Arrays.copyOf(command, 5))));
        reopen();
        List<List<StatementResult>> results = Log.apply(
                machine,
                log.entry("INSERT INTO t VALUES('between')"),
                log.entry(new Command.Part(id, 1, Arrays.copyOfRange(command, 5, command.length))),
                log.entry(new Command.Assembled(id, 2)),
                log.entry(new Command.Assembled(id, 2)));
        assertThat(results.get(2)).containsExactly(new Changed(1, 2));
        assertThat(results.get(3))
                .as("its parts are gone")
                .singleElement()
                .isInstanceOfSatisfying(
                        Failed.class, failed -> assertThat(failed.message()).endsWith("Send it again."));
        assertThat(rows("SELECT a FROM t")).containsExactly(List.of("between"), List.of("long"));
        assertThat(rows("SELECT count(*) FROM _lightraft_parts")).containsExactly(List.of(0L));
    }

    @Test
    void temporaryObjectsEndWithTheirEntry() {
        run("CREATE TABLE t(a)");
        String[] statements = {
            "CREATE TEMP TABLE x AS SELECT 5 AS a",
            "CREATE TEMP TRIGGER y AFTER INSERT ON t BEGIN INSERT INTO x VALUES(new.a); END",
            "CREATE TEMP VIEW t AS SELECT 'hides the table' AS a",
            "INSERT INTO main.t VALUES(6)",
            "SELECT group_concat(a) FROM x, (SELECT 1 FROM t)"
        };
        Log log = new Log(machine.applied().index());
        List<List<StatementResult>> results = Log.apply(
                machine,
                log.entry("INSERT INTO t VALUES(1)"),
                log.entry(statements),
                log.entry("INSERT INTO t VALUES(2)"),
                log.entry("SELECT * FROM x"));
        assertThat(((Rows) results.get(1).get(4)).rows()).containsExactly(List.of("5,6"));
        assertThat(results.get(3)).containsExactly(new Failed(1, "no such table: x"));
        assertThat(rows("SELECT a FROM t")).containsExactly(List.of(1L), List.of(6L), List.of(2L));
    }

    @Test
    void takesAnExhaustedSequenceForAResult() {
        run("CREATE TABLE t(id INTEGER PRIMARY KEY AUTOINCREMENT)", "INSERT INTO t VALUES(9223372036854775807)");
        assertThat(run("INSERT INTO t VALUES(NULL)"))
                .containsExactly(new Failed(1, "an AUTOINCREMENT key has no number left"));
        run("CREATE TABLE u(id INTEGER PRIMARY KEY AUTOINCREMENT)", "DELETE FROM t", "DELETE FROM sqlite_sequence");
        assertThat(run("INSERT INTO u VALUES(9223372036854775807),(NULL)").get(0))
                .isInstanceOf(Failed.class);
        assertThat(rows("SELECT count(*) FROM u")).containsExactly(List.of(0L));
    }

    /**
     * SQLite before 3.55 rolls back the whole transaction, so nodes of the previous release would stop at the COMMIT.
     */
    @Test
    void aSequenceThatHasEndedEndsATransactionAsLongAsANodeMayHaveAnOlderSqlite() throws Exception {
        run("CREATE TABLE s(id INTEGER PRIMARY KEY AUTOINCREMENT)", "INSERT INTO s VALUES(9223372036854775807)");
        machine.database().writer().execute("UPDATE _lightraft_state SET format_version = 3");
        try (WriteConnection writer = new WriteConnection(file, ClusterLimits.DEFAULT);
                CommandExecutor executor = new CommandExecutor(writer)) {
            writer.begin();
            executor.start(SessionValues.NONE, 0);
            Statement insert = Statement.of("INSERT INTO s VALUES(NULL), (NULL)");
            assertThatThrownBy(() -> executor.step(new RecordedStatement(insert, new Moment(1, 1))))
                    .isInstanceOf(TransactionLost.class)
                    .hasMessage("an AUTOINCREMENT key has no number left");
            writer.rollback();
            writer.begin();
            executor.start(SessionValues.NONE, 0);
            // An older leader may have continued the transaction after this failure.
            assertThat(executor.repeat(new RecordedStatement(insert, new Moment(1, 1))))
                    .isInstanceOf(Failed.class);
        }
    }

    @Test
    void takesMisuseOfFullTextSearchForAResult() {
        assertThat(run("CREATE VIRTUAL TABLE f USING fts5(a)", "INSERT INTO f(f, rank) VALUES('rank', 'nosuch(')"))
                .last()
                .isInstanceOf(Failed.class);
        assertThat(run("INSERT INTO f(rowid, a) VALUES('x', 'y')"))
                .containsExactly(new Failed(20, "datatype mismatch"));
        assertThat(run("CREATE TABLE s(a INT) STRICT", "INSERT INTO s VALUES('x')"))
                .last()
                .isEqualTo(new Failed(3091, "cannot store TEXT value in INT column s.a"));
    }

    // Both want to write to the index at once, on one connection.
    @Test
    void takesALockThatAStatementHoldsAgainstItselfForAResult() {
        run("CREATE VIRTUAL TABLE f USING fts4(a)", "CREATE TABLE t(a)");
        run("INSERT INTO f VALUES('x')");
        run("INSERT INTO f VALUES('y')");
        assertThat(run("INSERT INTO t SELECT optimize(f) FROM f LIMIT 1", "INSERT INTO t VALUES(1)"))
                .containsExactly(new Failed(5, "database is locked"), new Changed(1, 1));
    }

    @Test
    void survivesWhatUsersDoToShadowTables() {
        run("CREATE VIRTUAL TABLE f USING fts5(a)", "INSERT INTO f VALUES('x'),('y')", "DELETE FROM f_data");
        run(
                "SELECT * FROM f WHERE f MATCH 'x'",
                "INSERT INTO f VALUES('z')",
                "UPDATE f_content SET id = 99 WHERE id = 1");
        run("DELETE FROM f", "INSERT INTO f(f) VALUES('integrity-check')", "INSERT INTO f(f) VALUES('rebuild')");
        run("CREATE VIRTUAL TABLE r USING rtree(id, a, b)", "INSERT INTO r VALUES(1, 0, 1),(2, 0, 1)");
        run("INSERT INTO r SELECT id + 10, a, b FROM r", "UPDATE r SET a = 0 WHERE id IN (SELECT id FROM r)");
        run("DELETE FROM r_node", "SELECT * FROM r", "INSERT INTO r VALUES(9, 0, 1)", "DROP TABLE r", "DROP TABLE f");
        run("CREATE VIRTUAL TABLE f3 USING fts3(a)", "INSERT INTO f3 VALUES('x')", "DELETE FROM f3_content");
        run("SELECT * FROM f3 WHERE f3 MATCH 'x'", "SELECT optimize(f3) FROM f3", "DELETE FROM f3", "DROP TABLE f3");
        assertThat(run("SELECT 1").get(0)).isInstanceOf(Rows.class);
    }

    @Test
    void stopsAtTheEntryForWhichTheDatabaseIsFullAndRecordsNothingOfIt() {
        run("CREATE TABLE t(a)");
        long applied = machine.applied().index();
        long pages = ((Long) rows("PRAGMA max_page_count=30").get(0).get(0));
        assertThat(pages).isEqualTo(30);
        Log log = new Log(applied + 1);
        CommittedEntry fits = log.entry("INSERT INTO t VALUES('fits')");
        CommittedEntry tooBig = log.entry("INSERT INTO t VALUES(zeroblob(1000000))");
        assertThatThrownBy(() -> Log.apply(machine, fits, tooBig))
                .isInstanceOf(NodeFault.class)
                .hasMessageContaining("full")
                .hasMessageContaining("index " + (applied + 3));
        reopen();
        assertThat(machine.applied().index()).isEqualTo(applied + 2);
        Log.apply(machine, fits, tooBig);
        assertThat(rows("SELECT count(*) FROM t")).containsExactly(List.of(2L));
    }

    @Test
    void stopsWhenTheFileIsDamaged() throws Exception {
        run("CREATE TABLE t(a)", "INSERT INTO t SELECT zeroblob(20000)");
        machine.close();
        byte[] bytes = Files.readAllBytes(file);
        Arrays.fill(bytes, bytes.length - 4 * 4096, bytes.length, (byte) 0x55);
        Files.write(file, bytes);
        machine = SqliteStateMachine.open(file, Log.ROOMY);
        assertThatThrownBy(() -> run("UPDATE t SET a = 1")).isInstanceOf(NodeFault.class);
    }

    @Test
    void appliesAnEntryOnceHoweverOftenItComes() {
        Log log = new Log(0);
        CommittedEntry create = log.entry("CREATE TABLE t(a)");
        CommittedEntry insert = log.entry("INSERT INTO t VALUES(1)");
        Log.apply(machine, create, insert);
        CommittedEntry third = log.entry("SELECT count(*) FROM t");
        List<List<StatementResult>> again = Log.apply(machine, create, insert, third);
        assertThat(again.subList(0, 2)).containsOnlyNulls();
        assertThat(((Rows) again.get(2).get(0)).rows()).containsExactly(List.of(1L));
    }

    @Test
    void hasTheIndexAndTheDataOfTheSameMomentInEveryCopyOfTheFile() throws Exception {
        Log log = new Log(0);
        Log.apply(machine, log.entry("CREATE TABLE t(a)"));
        for (int i = 0; i < 20; i++) {
            Log.apply(machine, log.entry("INSERT INTO t VALUES(1)"), log.entry("INSERT INTO t VALUES(2)"));
            Path copy = Files.createDirectory(directory.resolve("copy" + i)); // as a crash would leave the files
            for (String suffix : List.of("", "-wal")) {
                Files.copy(Path.of(file + suffix), copy.resolve("db" + suffix));
            }
            try (SqliteStateMachine crashed = SqliteStateMachine.open(copy.resolve("db"), ClusterLimits.DEFAULT)) {
                long applied = crashed.applied().index();
                assertThat(((Rows) Log.run(crashed, "SELECT count(*) FROM t").get(0)).rows())
                        .containsExactly(List.of(applied - 1));
            }
        }
    }

    @Test
    void remembersMembershipAndTermOfEntriesWithoutCommands() {
        machine.bootstrap(new StateMachine.AppliedPosition(1, 1, THREE));
        assertThat(machine.applied().confState()).isEqualTo(THREE);
        ConfState joint = new ConfState(List.of(1L, 2L), List.of(4L), List.of(1L, 3L), List.of(3L), true);
        Log log = new Log(1);
        assertThat(Log.apply(machine, log.empty(null), log.empty(joint))).containsExactly(null, null);
        reopen();
        assertThat(machine.applied().index()).isEqualTo(3);
        assertThat(machine.applied().term()).isEqualTo(2);
        assertThat(machine.applied().confState()).isEqualTo(joint);
    }

    @Test
    void refusesEntriesItCannotRead() {
        EntryHeader newer = new EntryHeader(2, 0, 0, new UUID(0, 0), 1);
        assertThatThrownBy(() -> Log.apply(
                        machine, new CommittedEntry(1, 1, newer, ByteBuffer.wrap(new byte[] {1, 0, 0}), null)))
                .isInstanceOf(UnappliableEntryException.class)
                .hasMessageContaining("entry format version 2")
                .hasMessageContaining("newer release");
        EntryHeader known = new EntryHeader(1, 0, 0, new UUID(0, 0), 1);
        assertThatThrownBy(() -> Log.apply(
                        machine, new CommittedEntry(1, 1, known, ByteBuffer.wrap(new byte[] {99, 0, 0}), null)))
                .isInstanceOf(UnappliableEntryException.class)
                .hasMessageContaining("command format version 99");
        assertThatThrownBy(() -> Log.apply(machine, new Log(5).entry("SELECT 1")))
                .isInstanceOf(NodeFault.class);
        assertThat(machine.applied().index()).isZero();
    }

    @Test
    void hasNoWayToBackupOrRestore() {
        Path stolen = directory.resolve("stolen");
        assertThat(run("backup to '" + stolen + "'", "restore from '" + file + "'"))
                .allMatch(Failed.class::isInstance);
        assertThat(stolen).doesNotExist();
    }

    @Test
    void checkpointsAfterTheResultsAndOnlyOnceEnoughIsWritten() throws IOException {
        Log log = new Log(0);
        long emptyBytes = Files.size(file);
        machine.apply(List.of(log.entry("CREATE TABLE t(a)")));
        machine.afterResults();
        for (int i = 0; i < 10; i++) {
            machine.apply(List.of(log.entry("INSERT INTO t VALUES(zeroblob(2000000))")));
        }
        assertThat(file).hasSize(emptyBytes);

        machine.afterResults();

        assertThat(Files.size(file)).isGreaterThan(20_000_000);
    }

    @Test
    void checkpointsALargeWriteWhileLaterEntriesAreAppliedAndThenResetsTheLog() throws Exception {
        Log log = new Log(0);
        Path wal = Path.of(file + "-wal");
        machine.apply(List.of(log.entry("CREATE TABLE t(a)")));
        try (Connection reader = DriverManager.getConnection("jdbc:sqlite:" + file)) {
            reader.setAutoCommit(false);
            reader.createStatement().executeQuery("SELECT count(*) FROM t").close();
            for (int i = 0; i < 35; i++) {
                machine.apply(List.of(log.entry("INSERT INTO t VALUES(zeroblob(2000000))")));
            }
            machine.afterResults();
            assertThat(machine.makeDurable())
                    .as("while a reader needs the old pages")
                    .isFalse();
        }

        await().pollInterval(Duration.ofMillis(20))
                .atMost(Duration.ofSeconds(60))
                .until(() -> {
                    machine.apply(List.of(log.entry("INSERT INTO t VALUES(1)")));
                    machine.afterResults();
                    return Files.size(wal) <= WriteAheadLog.LONG_BYTES;
                });

        assertThat(Files.size(file)).isGreaterThan(70_000_000);
        assertThat(machine.makeDurable()).isTrue();
    }

    @Test
    void leavesOneCompleteFileBehind() throws Exception {
        run("CREATE TABLE t(a)", "INSERT INTO t VALUES('kept')");
        machine.close();
        assertThat(Path.of(file + "-wal")).doesNotExist();
        assertThat(Path.of(file + "-shm")).doesNotExist();
        try (Connection plain = DriverManager.getConnection("jdbc:sqlite:" + file)) {
            assertThat(plain.createStatement().executeQuery("SELECT a FROM t").getString(1))
                    .isEqualTo("kept");
        }
        open();
    }

    @Test
    void onlyADeferredKeyPreventsGroupCommit() {
        run("CREATE TABLE jobs(id INTEGER PRIMARY KEY, deferred_until, state DEFAULT 'initially deferred')");
        assertThat(machine.allowsGroupCommit()).isTrue();
        run("CREATE TABLE steps(job REFERENCES jobs deferrable initially/**/deferred)");
        assertThat(machine.allowsGroupCommit()).isFalse();
    }

    @Test
    void closesTheFileEvenIfTheLastCheckpointFails() throws SQLException {
        WriteConnection writer = machine.database().writer();
        writer.begin(); // SQLite refuses a checkpoint within a transaction
        assertThatThrownBy(machine::close).isInstanceOf(NodeFault.class).hasMessageContaining("locked");
        assertThat(writer.connection().isClosed()).isTrue();
        open();
    }

    @Test
    void aRewriteThatCannotReadTheFileFailsWithAnIoException() throws IOException {
        Path garbage = Files.writeString(directory.resolve("garbage"), "not a database ".repeat(100));
        assertThatThrownBy(() -> DatabaseCopies.rewrite(garbage, directory.resolve("copy")))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("file is not a database");
    }

    @Test
    void refusesAFileThatIsNotItsOwn() throws SQLException {
        Path foreign = directory.resolve("foreign.sqlite");
        try (Connection plain = DriverManager.getConnection("jdbc:sqlite:" + foreign)) {
            plain.createStatement().execute("CREATE TABLE precious(a)");
        }
        assertThatThrownBy(() -> SqliteStateMachine.open(foreign, ClusterLimits.DEFAULT))
                .isInstanceOf(NodeFault.class)
                .hasMessageContaining("did not create");
    }

    @Test
    void foldsOutcomesIntoAHashThatTellsStatesApart() {
        run("CREATE TABLE t(a)");
        long before = machine.runningHash();
        Log log = new Log(machine.applied().index());
        Log.apply(machine, log.empty(null));
        assertThat(machine.runningHash()).isEqualTo(before);
        Log.apply(machine, log.entry("INSERT INTO t VALUES(1)"));
        long after = machine.runningHash();
        assertThat(after).isNotEqualTo(before);
        reopen();
        assertThat(machine.runningHash()).isEqualTo(after);
    }

    @Test
    void aDamagedPageStopsTheNodeAndTellsHowToGoOn() throws Exception {
        run("CREATE TABLE t(a)", "INSERT INTO t VALUES('x')");
        long rootPage = (Long) rows("SELECT rootpage FROM sqlite_schema WHERE name = 't'")
                .get(0)
                .get(0);
        machine.close();
        byte[] bytes = Files.readAllBytes(file);
        Arrays.fill(bytes, (int) (rootPage - 1) * 4096, (int) rootPage * 4096, (byte) 0x55);
        Files.write(file, bytes);
        open();
        assertThatThrownBy(() -> run("INSERT INTO t VALUES('y')"))
                .isInstanceOf(NodeFault.class)
                .hasMessageContainingAll(
                        "at index " + (machine.applied().index() + 1), "malformed", "damaged", "restart this node")
                .hasMessageNotContainingAny("skip", "empty");
    }
}
