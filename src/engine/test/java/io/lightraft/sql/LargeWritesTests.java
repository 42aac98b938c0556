package io.lightraft.sql;

import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.sql.api.ReadLevel;
import io.lightraft.sql.api.ReadOptions;
import io.lightraft.sql.api.WriteOptions;
import io.lightraft.sql.apply.SqliteStateMachine;
import io.lightraft.sql.command.Command;
import io.lightraft.sql.command.SqlErrors;
import io.lightraft.sql.command.Statement;
import io.lightraft.sql.connection.ClusterLimits;
import io.lightraft.sql.plan.ParsedStatement;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A write that takes more work than an entry may is first run as a transaction. A write that is too long for an entry
 * goes through the log in parts.
 */
@Tag("thorough")
class LargeWritesTests {

    private static final ClusterLimits SMALL =
            new ClusterLimits(100_000, 32 << 20, 32 << 20, 32 << 20, 1_000_000, false);
    private static final String ROWS = "WITH RECURSIVE r(n) AS (VALUES(1) UNION ALL SELECT n + 1 FROM r LIMIT 20000)";
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    @TempDir
    Path directory;

    private final Session session = new Session();
    private SingleNode node;

    @BeforeEach
    void open() throws IOException {
        node = new SingleNode(directory, 2, SMALL);
        run("CREATE TABLE t(a INTEGER PRIMARY KEY, b UNIQUE)");
    }

    /** A node that applies the whole log in one batch must reach the same state. */
    @AfterEach
    void close() {
        node.close();
        try (SqliteStateMachine other = SqliteStateMachine.open(directory.resolve("other.sqlite"), SMALL);
                SqliteStateMachine own = SqliteStateMachine.open(node.machine.file(), SMALL)) {
            other.apply(node.committed);
            assertThat(other.runningHash()).isEqualTo(own.runningHash());
        }
    }

    private List<String> run(String sql) throws IOException {
        RecordingSink sink = new RecordingSink();
        node.database.run(session, Statement.of(sql), ReadOptions.DEFAULT, sink);
        return sink.lines;
    }

    private List<String> execute(WriteOptions options, String... statements) throws IOException {
        RecordingSink sink = new RecordingSink();
        node.database.execute(
                new Session(), Arrays.stream(statements).map(Statement::of).toList(), options, sink);
        return sink.lines;
    }

    @Test
    void aWriteThatFreesAWholeTableOrIndexHasTheTimeOfAHeavyOneUnlessItsClientHasSetALimit() throws IOException {
        run("CREATE INDEX i ON t(b, a)");
        WriteOptions byDefault = new WriteOptions(true, TIMEOUT);

        execute(byDefault, "DELETE FROM t WHERE a = 1");
        assertThat(node.lastApplyTime).isZero();
        execute(new WriteOptions(true, TIMEOUT, /* endsWork= */ true, null), "DELETE FROM t");
        assertThat(node.lastApplyTime).isZero();
        for (String sql : List.of("DELETE FROM t", "DROP INDEX i", "DROP TABLE t")) {
            node.lastApplyTime = Duration.ZERO;
            execute(byDefault, sql);
            assertThat(node.lastApplyTime).as(sql).isGreaterThan(Duration.ofMinutes(5));
        }
    }

    @Test
    void aHeavyWriteIsDoneAsIfItWasAnyOther() throws IOException {
        assertThat(run(ROWS + " INSERT INTO t SELECT n, 'x' || n FROM r")).containsExactly("changed 20000 20000");
        assertThat(run("SELECT changes(), last_insert_rowid()")).contains("row [20000, 20000]");
        assertThat(run("UPDATE t SET b = upper(b) WHERE a > 19998 OR lower(b) = 'x1' RETURNING b"))
                .containsExactly("columns [b]", "row [X1]", "row [X19999]", "row [X20000]", "end");
        assertThat(run("CREATE INDEX i ON t(lower(b), length(b))")).containsExactly("changed 0 20000");
        assertThat(run("CREATE TABLE u AS SELECT max(a) AS a FROM t GROUP BY a % 7"))
                .containsExactly("changed 0 20000");
        assertThat(run("SELECT count(*) FROM u")).contains("row [7]");
    }

    @Test
    void aHeavyStatementFailsOnItsOwn() throws IOException {
        String heavy = ROWS + " INSERT INTO t(b) SELECT n % 19999 FROM r";
        String[] statements = {"INSERT INTO t(b) VALUES('before')", heavy, "INSERT INTO t(b) VALUES('behind')"};
        assertThat(execute(new WriteOptions(false, TIMEOUT), statements))
                .containsExactly("changed 1 1", "failed 2067 UNIQUE constraint failed: t.b", "changed 1 2");
        assertThat(execute(new WriteOptions(true, TIMEOUT), "DELETE FROM t", heavy, "INSERT INTO t(b) VALUES('x')"))
                .containsExactly("changed 2 2", "failed 2067 UNIQUE constraint failed: t.b");
        assertThat(run("SELECT b FROM t")).containsExactly("columns [b]", "row [before]", "row [behind]", "end");
    }

    /** The statements after a write that Lightraft refused may depend on that write. */
    @Test
    void aRefusalEndsWhatWasSentWithIt() throws IOException {
        run(ROWS + " INSERT INTO t SELECT n, n FROM r");
        for (String first :
                List.of("UPDATE t SET b = -a", "UPDATE t SET b = -a WHERE a = 1")) { // a heavy and a light one
            RecordingSink sink = new RecordingSink();
            List<List<ParsedStatement>> lines = Stream.of(
                            first, "INSERT INTO t VALUES(9223372036854775807, 'last')", "INSERT INTO t(b) VALUES('x')")
                    .map(line -> ParsedStatement.parse(Statement.of(line)))
                    .toList();
            node.database.runQueued(session, RecordedStatement.ofLines(lines), ReadOptions.DEFAULT, sink);
            assertThat(sink.lines).as(first).hasSize(2).last().asString().startsWith("failed " + SqlErrors.REFUSED);
        }
        assertThat(run("SELECT max(a) FROM t")).contains("row [20000]");
    }

    /** The write's parts are gone by then, so a repeat can't be recognized. Only its client can send it again. */
    @Test
    void aWriteOfSeveralEntriesWithAKeyIsNotProposedAgain() throws IOException {
        node.repeats = true;
        WriteOptions keyed = new WriteOptions(false, TIMEOUT, "k");
        String insert = "INSERT INTO t(b) VALUES('" + "x".repeat(3 << 20) + "')";
        assertThat(execute(keyed, insert)).containsExactly("changed 1 1");
        assertThat(execute(keyed, insert)).containsExactly("changed 1 1");
        assertThat(run("SELECT count(*) FROM t")).contains("row [1]");
    }

    @Test
    void aRollbackByATriggerCostsOnlyItsOwnStatement() throws IOException {
        run(
                "CREATE TRIGGER checks BEFORE INSERT ON t WHEN new.b = 'bad' BEGIN SELECT RAISE(ROLLBACK, 'bad value'); END");
        assertThat(execute(
                        new WriteOptions(false, TIMEOUT),
                        "INSERT INTO t(b) VALUES('before')",
                        ROWS + " INSERT INTO t(b) SELECT n FROM r",
                        "INSERT INTO t(b) VALUES('bad')",
                        "INSERT INTO t(b) VALUES('behind')"))
                .containsExactly("changed 1 1", "changed 20000 20001", "failed 1811 bad value", "changed 1 20002");
        assertThat(run("SELECT count(*) FROM t")).contains("row [20002]");
    }

    @Test
    void aHeavyWriteWithAKeyIsDoneOnce() throws IOException {
        WriteOptions keyed = new WriteOptions(false, TIMEOUT, "k");
        String[] statements = {"DELETE FROM t WHERE a = 7", ROWS + " INSERT INTO t(b) SELECT n FROM r"};
        List<String> first = execute(keyed, statements);
        assertThat(first).containsExactly("changed 0 0", "changed 20000 20000");
        assertThat(execute(keyed, statements)).isEqualTo(first);
        assertThat(run("SELECT count(*) FROM t")).contains("row [20000]");
    }

    @Test
    void aHeavyWriteGoesByTheSettingsOfItsSession() throws IOException {
        run("CREATE TABLE c(a REFERENCES t)");
        String heavy = ROWS + " INSERT INTO c SELECT n FROM r";
        assertThat(run(heavy)).containsExactly("changed 20000 20000");
        run("PRAGMA foreign_keys = ON");
        assertThat(run(heavy)).containsExactly("failed 787 FOREIGN KEY constraint failed");
        assertThat(execute(
                        new WriteOptions(true, TIMEOUT),
                        "PRAGMA foreign_keys = ON",
                        "CREATE TEMP TABLE ids AS " + ROWS + " SELECT n FROM r",
                        "INSERT INTO t(a) SELECT n FROM ids",
                        "INSERT INTO c SELECT n FROM ids"))
                .endsWith("changed 20000 20000", "changed 20000 40000");
    }

    private static final String ENDLESS =
            "WITH RECURSIVE r(n) AS (VALUES(1) UNION ALL SELECT n + 1 FROM r) INSERT INTO t(b) SELECT n FROM r";
    private static final ReadOptions SOON = new ReadOptions(ReadLevel.LINEARIZABLE, null, Duration.ofMillis(300));

    @Test
    void whatTravelledWithAWriteThatNeverEndsIsNotTakenForDone() throws IOException {
        List<ParsedStatement> both = ParsedStatement.parse(Statement.of("INSERT INTO t(b) VALUES('x');" + ENDLESS));
        for (List<List<ParsedStatement>> lines :
                List.of(List.of(both), List.of(both.subList(0, 1), both.subList(1, 2)))) {
            RecordingSink sink = new RecordingSink();
            node.database.runQueued(session, RecordedStatement.ofLines(lines), SOON, sink);
            assertThat(sink.lines).isNotEmpty().allMatch(line -> line.startsWith("failed -13 "));
            assertThat(run("SELECT count(*) FROM t")).contains("row [0]");
        }
    }

    @Test
    void aSchemaThatIsLongerThanStatementsMayBeNowCanStillBeRead() throws IOException {
        run("CREATE TABLE commented(a /* " + "x".repeat(6_000) + " */)");
        node.database.commands().changeSettings(Map.of("statementBytes", 5_000L), TIMEOUT);
        assertThat(run("INSERT INTO commented VALUES(1)")).containsExactly("changed 1 1");
        assertThat(run("SELECT * FROM commented")).contains("row [1]"); // and close() checks that the node restarts
    }

    @Test
    void aTransactionGoesNoFurtherBehindAStatementThatNeverEnds() throws IOException {
        run("BEGIN");
        run("INSERT INTO t(b) VALUES('x')");
        RecordingSink sink = new RecordingSink();
        node.database.run(session, Statement.of(ENDLESS), SOON, sink);
        assertThat(sink.lines.toString()).contains("took longer than", "the transaction was rolled back");
        assertThat(run("INSERT INTO t(b) VALUES('y')").toString()).contains("not run");
        assertThat(run("COMMIT").toString()).contains("the transaction was rolled back");
        assertThat(run("SELECT count(*) FROM t")).contains("row [0]");
    }

    @Test
    void aWriteThatNeverEndsIsEndedByItsClient() throws IOException {
        RecordingSink sink = new RecordingSink();
        node.database.run(session, Statement.of(ENDLESS), SOON, sink);
        // The timeout is a result, because clients retry when the node is busy, and a retry would take as long.
        assertThat(sink.lines)
                .containsExactly("failed -13 execute timeout: nothing was done, as it took longer than 300"
                        + " ms (workMs, or the client's timeout)");
        assertThat(run("INSERT INTO t(b) VALUES(1)")).containsExactly("changed 1 1");
    }

    @Test
    void aLongStatementGoesThroughTheLogInParts() throws IOException {
        String text = "längere Zeile\n".repeat(250_000);
        int proposals = node.proposals;
        assertThat(run("INSERT INTO t(b) VALUES('" + text + "')")).containsExactly("changed 1 1");
        assertThat(node.proposals - proposals).isGreaterThan(text.length() / Command.PART_BYTES);
        RecordingSink sink = new RecordingSink();
        byte[] blob = new byte[3 << 20];
        node.database.execute(
                session,
                List.of(new Statement("INSERT INTO t(b) VALUES(?)", List.of(blob), Map.of())),
                new WriteOptions(true, TIMEOUT),
                sink);
        assertThat(sink.lines).containsExactly("changed 1 2");
        assertThat(run("SELECT length(b) FROM t")).contains("row [" + text.length() + "]", "row [" + blob.length + "]");
        assertThat(node.machine.applied().index()).isEqualTo(node.committed.size());
    }

    @Test
    void aLongTransactionDoesSoWhenItIsCommitted() throws IOException {
        run("BEGIN");
        int proposals = node.proposals;
        for (int i = 0; i < 5; i++) {
            assertThat(run("INSERT INTO t(b) VALUES('" + i + "x".repeat(900_000) + "')")
                            .get(0))
                    .startsWith("changed 1 ");
        }
        assertThat(node.proposals).isEqualTo(proposals);
        assertThat(run("COMMIT")).containsExactly("columns []", "end");
        assertThat(node.proposals).isGreaterThan(proposals + 4);
        assertThat(run("SELECT count(*), sum(length(b)) FROM t")).contains("row [5, 4500005]");
    }

    /** The limits are settings of the cluster, so changing them needs no restart. */
    @Test
    void limitsChangeWhileTheClusterRuns() throws IOException {
        node.database.commands().changeSettings(Map.of("statementBytes", 1_000_000L, "foreignKeys", 1L), TIMEOUT);
        assertThat(run("SELECT '" + "x".repeat(1_000_000) + "'"))
                .containsExactly("failed -10 the statement is longer than 1000000 bytes (statementBytes)");
        assertThat(run("PRAGMA foreign_keys")).contains("row [1]");
        run("CREATE TABLE c(a REFERENCES t)");
        assertThat(run("INSERT INTO c VALUES(7)")).containsExactly("failed 787 FOREIGN KEY constraint failed");
    }
}
