package io.lightraft.sql;

import static io.lightraft.sql.plan.QueuedStatement.Dependency.ANSWER;
import static io.lightraft.sql.plan.QueuedStatement.Dependency.NONE;
import static io.lightraft.sql.plan.QueuedStatement.Dependency.SUCCESS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.lightraft.node.api.ReplicaException;
import io.lightraft.sql.api.ReadOptions;
import io.lightraft.sql.plan.QueuedStatement;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StatementQueueTests {

    private static final String INSERT = "INSERT INTO t(v) VALUES(1)";

    @TempDir
    Path directory;

    private final Session session = new Session();
    private SingleNode node;
    private StatementQueue queue;

    @BeforeEach
    void start() throws IOException {
        node = new SingleNode(directory, 2);
        queue = new StatementQueue(node.database, session, () -> ReadOptions.DEFAULT);
        queue.runAll(List.of(new RecordedStatement("CREATE TABLE t(id INTEGER PRIMARY KEY, v)", NONE)));
        node.proposals = 0;
    }

    @AfterEach
    void stop() {
        node.close();
    }

    @Test
    void writesThatWaitTogetherAreOneEntryAndEachGetsItsOwnAnswer() throws IOException {
        List<RecordedStatement> statements = List.of(
                new RecordedStatement(INSERT, NONE),
                new RecordedStatement("INSERT INTO t VALUES(1, 1)", NONE),
                new RecordedStatement(INSERT, NONE));
        for (RecordedStatement statement : statements) {
            queue.add(statement);
        }
        assertThat(node.proposals).isZero();
        queue.flush();
        assertThat(node.proposals).isOne();
        assertThat(statements)
                .flatMap(statement -> statement.lines)
                .containsExactly("changed 1 1", "failed 1555 UNIQUE constraint failed: t.id", "changed 1 2");
    }

    @Test
    void aStreamOfStatementsIsRunAStepAtATime() throws IOException {
        for (int i = 0; i < 2_500; i++) {
            queue.add(new RecordedStatement(INSERT, NONE));
        }
        assertThat(node.proposals).isEqualTo(2);
        queue.add(new RecordedStatement("INSERT INTO t(v) VALUES('" + "x".repeat(1 << 20) + "')", NONE));
        assertThat(queue.isEmpty()).as("it is full by length").isTrue();
    }

    @Test
    void aTransactionThatHasArrivedWholeIsOneEntryHoweverLong() throws IOException {
        List<RecordedStatement> statements = new ArrayList<>(List.of(new RecordedStatement("BEGIN", NONE)));
        for (int i = 0; i < 1_001; i++) {
            statements.add(new RecordedStatement(INSERT, SUCCESS));
        }
        statements.add(new RecordedStatement("COMMIT", SUCCESS));
        queue.runAll(statements);
        assertThat(node.proposals).isOne();
        assertThat(node.lastLock).as("the lock of a transaction on the leader").isNull();
        assertThat(statements.get(1_001).lines).containsExactly("changed 1 1001");
    }

    @Test
    void aStatementRunsAfterAFailureThatItDependsOnOnlyIfItTakesItsTurn() throws IOException {
        for (QueuedStatement.Dependency dependency : List.of(SUCCESS, ANSWER)) {
            RecordedStatement declining = new RecordedStatement(INSERT, dependency) {
                @Override
                public boolean takeTurn() {
                    return false;
                }
            };
            RecordedStatement count = new RecordedStatement("SELECT count(*) FROM t", dependency);
            queue.runAll(List.of(new RecordedStatement("INSERT INTO missing VALUES(1)", NONE), declining, count));
            assertThat(declining.lines).isEmpty();
            assertThat(count.lines).contains("row [0]");
        }
    }

    @Test
    void whatIsThrownGoesToTheFirstStatementWithoutAnAnswer() throws IOException {
        RuntimeException busy = new ReplicaException.Busy("busy");
        List<Throwable> reported = new ArrayList<>();
        RecordedStatement reporting = new RecordedStatement(INSERT, NONE) {
            @Override
            public boolean report(Throwable thrown) {
                return reported.add(thrown);
            }
        };
        RecordedStatement next = new RecordedStatement(INSERT, NONE);
        node.failNextProposal(busy);
        queue.runAll(List.of(new RecordedStatement("SELECT 1", NONE), reporting, next));
        assertThat(reported).singleElement().isInstanceOf(ReplicaException.Busy.class);
        assertThat(next.lines).containsExactly("changed 1 1");
    }

    @Test
    void whatAStatementDoesNotReportEndsTheQueue() {
        RecordedStatement next = new RecordedStatement("SELECT 1", NONE);
        node.failNextProposal(new ReplicaException.Busy("busy"));
        assertThatThrownBy(() -> queue.runAll(List.of(new RecordedStatement(INSERT, NONE), next)))
                .isInstanceOf(ReplicaException.Busy.class);
        assertThat(next.lines).isEmpty();
    }

    /** The others were committed with it, so they must neither run again nor be called not run. */
    @Test
    void anAnswerThatRunsOutOfMemoryLeavesTheRestOfItsEntryUnknown() throws IOException {
        RecordedStatement tooLong = new RecordedStatement(INSERT + " RETURNING v", NONE) {
            @Override
            public void row(@Nullable Object[] values) {
                throw new OutOfMemoryError("Java heap space");
            }

            @Override
            public boolean report(Throwable thrown) {
                return true;
            }
        };
        RecordedStatement next = new RecordedStatement(INSERT, NONE);
        RecordedStatement count = new RecordedStatement("SELECT count(*) FROM t", NONE);
        queue.runAll(List.of(tooLong, next, count));
        assertThat(next.lines).singleElement().asString().contains("outcome unknown");
        assertThat(count.lines).contains("row [2]");
    }
}
