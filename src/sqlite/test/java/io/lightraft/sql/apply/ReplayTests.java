package io.lightraft.sql.apply;

import static io.lightraft.sql.apply.Log.apply;
import static io.lightraft.sql.apply.Log.run;
import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.node.api.state.CommittedEntry;
import io.lightraft.sql.command.Command;
import io.lightraft.sql.command.RecordedStatement;
import io.lightraft.sql.command.SessionValues;
import io.lightraft.sql.command.Statement;
import io.lightraft.sql.command.StatementResult;
import io.lightraft.sql.table.RunningHash;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests how a node applies the statements that an interactive transaction recorded. */
class ReplayTests {

    private static final RecordedStatement.Moment MOMENT = new RecordedStatement.Moment(1_700_000_000_000L, 7);

    @TempDir
    Path directory;

    private SqliteStateMachine open() {
        return SqliteStateMachine.open(directory.resolve("a.sqlite"), Log.ROOMY.withForeignKeys(true));
    }

    private static CommittedEntry recorded(SqliteStateMachine machine, long base, long digest, String... sql) {
        List<RecordedStatement> statements = Arrays.stream(sql)
                .map(one -> new RecordedStatement(Statement.of(one), MOMENT))
                .toList();
        return new Log(machine.applied().index())
                .entry(new Command.Transaction(SessionValues.NONE, null, base, digest, sql.length, statements));
    }

    private static long digest(StatementResult... results) {
        long digest = 0;
        for (int i = 0; i < results.length; i++) {
            digest = RunningHash.fold(digest, i, List.of(results[i]));
        }
        return digest;
    }

    private static StatementResult changed(long rows, long rowid) {
        return new StatementResult.Changed(rows, rowid);
    }

    @Test
    void isKeptWhenBaseAndDigestAgree() {
        try (SqliteStateMachine machine = open()) {
            run(machine, "CREATE TABLE t(a INTEGER PRIMARY KEY, b)");
            long digest = digest(changed(1, 1), changed(1, 1), new StatementResult.Failed(1, ""), changed(1, 5));
            List<StatementResult> results = apply(
                            machine,
                            recorded(
                                    machine,
                                    1,
                                    digest,
                                    "INSERT INTO t VALUES(1, 'x')",
                                    "SAVEPOINT s",
                                    "INSERT INTO nowhere VALUES(1)",
                                    "INSERT INTO t VALUES(5, 'y')"))
                    .get(0);
            assertThat(results).containsExactly(changed(1, 5));
            assertThat(run(machine, "SELECT count(*) FROM t").get(0).toString()).contains("[[2]]");
        }
    }

    /** Otherwise the order of an unsorted INSERT … SELECT would depend on when a node was started. */
    @Test
    void whatItAnalysedGuidesTheNextEntryAsAfterARestart() throws SQLException {
        String plan = "EXPLAIN QUERY PLAN SELECT * FROM big JOIN small USING (b)";
        List<StatementResult> planned;
        try (SqliteStateMachine machine = open()) {
            run(machine, "CREATE TABLE big(a, b)", "CREATE TABLE small(a, b)", "CREATE INDEX i ON small(b)");
            run(
                    machine,
                    "WITH RECURSIVE r(n) AS (VALUES(1) UNION ALL SELECT n + 1 FROM r LIMIT 5000)"
                            + " INSERT INTO big SELECT n, n FROM r",
                    "INSERT INTO small SELECT a, b FROM big WHERE a < 4");
            List<StatementResult> before = run(machine, plan);
            Command analysed =
                    Log.recorded(machine, Log.command(false, "CREATE INDEX j ON big(b)", "ANALYZE"), new Random(1));
            assertThat(apply(machine, new Log(machine.applied().index()).entry(analysed))
                            .get(0))
                    .hasOnlyElementsOfType(StatementResult.Changed.class);
            planned = run(machine, plan);
            assertThat(planned).isNotEqualTo(before);
        }
        try (SqliteStateMachine machine = open()) {
            assertThat(run(machine, plan)).isEqualTo(planned);
        }
    }

    @Test
    void findsTheSameTemporaryObjectsAsWhereItWasRecorded() throws SQLException {
        try (SqliteStateMachine machine = open()) {
            run(machine, "CREATE TABLE t(a INTEGER PRIMARY KEY)");
            Command counted = Log.recorded(
                    machine,
                    Log.command(
                            false,
                            "CREATE TEMP TABLE own(a)",
                            "INSERT INTO t SELECT count(*) FROM sqlite_temp_schema RETURNING a"),
                    new Random(1));
            assertThat(apply(machine, new Log(machine.applied().index()).entry(counted))
                            .get(0))
                    .doesNotContain(Replay.CONFLICT);
        }
    }

    @Test
    void isAConflictWhenAnotherEntryCameBetween() {
        try (SqliteStateMachine machine = open()) {
            run(machine, "CREATE TABLE t(a INTEGER PRIMARY KEY, b)");
            run(machine, "INSERT INTO t VALUES(9, 'other')");
            List<StatementResult> results = apply(
                            machine, recorded(machine, 1, digest(changed(1, 1)), "INSERT INTO t VALUES(1, 'x')"))
                    .get(0);
            assertThat(results).containsExactly(Replay.CONFLICT);
            assertThat(run(machine, "SELECT count(*) FROM t").get(0).toString()).contains("[[1]]");
        }
    }

    @Test
    void isAConflictWhenAnOutcomeDiffers() {
        try (SqliteStateMachine machine = open()) {
            run(machine, "CREATE TABLE t(a INTEGER PRIMARY KEY, b)");
            List<StatementResult> results = apply(
                            machine, recorded(machine, 1, digest(changed(2, 1)), "INSERT INTO t VALUES(1, 'x')"))
                    .get(0);
            assertThat(results).containsExactly(Replay.CONFLICT);
            assertThat(run(machine, "SELECT count(*) FROM t").get(0).toString()).contains("[[0]]");
        }
    }

    @Test
    void entriesWithoutStatementsDoNotMoveTheBase() {
        try (SqliteStateMachine machine = open()) {
            run(machine, "CREATE TABLE t(a INTEGER PRIMARY KEY, b)");
            Log log = new Log(1);
            apply(machine, log.empty(null), log.entry(Command.Write.EMPTY));
            List<StatementResult> results = apply(
                            machine, recorded(machine, 1, digest(changed(1, 1)), "INSERT INTO t VALUES(1, 'x')"))
                    .get(0);
            assertThat(results).containsExactly(changed(1, 1));
        }
    }

    @Test
    void aDeferredViolationAtCommitUndoesAllOfIt() {
        try (SqliteStateMachine machine = open()) {
            run(
                    machine,
                    "CREATE TABLE p(id INTEGER PRIMARY KEY)",
                    "CREATE TABLE c(p REFERENCES p DEFERRABLE INITIALLY DEFERRED)");
            List<StatementResult> results = apply(
                            machine, recorded(machine, 1, digest(changed(1, 1)), "INSERT INTO c VALUES(1)"))
                    .get(0);
            assertThat(results.get(0))
                    .isInstanceOfSatisfying(
                            StatementResult.Failed.class,
                            failed -> assertThat(failed.message()).isEqualTo("FOREIGN KEY constraint failed"));
            assertThat(run(machine, "SELECT count(*) FROM c").get(0).toString()).contains("[[0]]");
        }
    }
}
