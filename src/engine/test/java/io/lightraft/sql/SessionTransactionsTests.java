package io.lightraft.sql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.lightraft.Fastest;
import io.lightraft.common.NodeId;
import io.lightraft.node.api.NodeRole;
import io.lightraft.node.api.PeerCalls;
import io.lightraft.node.api.ReplicaException;
import io.lightraft.node.api.ReplicaStatus;
import io.lightraft.node.api.Replicator;
import io.lightraft.raft.api.ConfState;
import io.lightraft.sql.api.ReadLevel;
import io.lightraft.sql.api.ReadOptions;
import io.lightraft.sql.apply.Log;
import io.lightraft.sql.command.Statement;
import io.lightraft.sql.command.StatementResult;
import io.lightraft.sql.transaction.TransactionClient;
import io.lightraft.sql.transaction.TransactionLimits;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Tests a session on node 1 whose transaction runs on node 0. Then node 0 freezes: it accepts requests and never
 * answers.
 */
class SessionTransactionsTests {

    private static final NodeId HERE = NodeId.of(1);
    private static final Duration TIMEOUT = Duration.ofMillis(400);
    private static final Duration LONG = Duration.ofSeconds(30);

    /** A client's deadline is one timeout for waiting plus one for the work. */
    private static final Duration BOTH = TIMEOUT.plus(TIMEOUT);

    private static final String LEADER_CHANGED = "the transaction was rolled back: the leader changed";

    private enum Leader {
        WELL,
        /** The leader carries out requests, but its answers are lost. */
        SILENT,
        FROZEN
    }

    @TempDir
    Path directory;

    private final Session session = new Session();
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final CountDownLatch never = new CountDownLatch(1);
    private final CountDownLatch unanswered = new CountDownLatch(1);
    private SingleNode node;
    private Database database;
    private volatile @Nullable NodeId leader = NodeId.of(0);
    private volatile Leader state = Leader.WELL;

    @BeforeEach
    void open() throws IOException {
        node = new SingleNode(directory, 3);
        PeerCalls peers = (peer, json, timeout) -> {
            byte[] answer = state == Leader.FROZEN ? new byte[0] : node.transactions.handle(NodeId.of(0), json);
            if (state != Leader.WELL) {
                unanswered.countDown();
                await(never);
            }
            return answer;
        };
        Observation seen = new Observation();
        database = new Database(
                new Database.Cluster(
                        seen,
                        new TransactionClient(
                                HERE,
                                seen,
                                node.transactions,
                                peers,
                                threads,
                                new LocalTransactionFates(NodeId.of(0), node.readers)),
                        peers,
                        node.machine.rules().inForce()),
                node.readers,
                TransactionLimits.DEFAULT,
                new RequestLog(Duration.ZERO, name -> false));
        node.commitElsewhere("CREATE TABLE t(a)");
        node.catchUp();
    }

    @AfterEach
    void close() {
        threads.shutdownNow();
        node.close();
    }

    private static void await(CountDownLatch latch) throws IOException {
        try {
            latch.await();
        } catch (InterruptedException e) {
            throw new IOException(e);
        }
    }

    /** The cluster as node 1 sees it. */
    private final class Observation implements Replicator<List<StatementResult>> {
        @Override
        public CompletableFuture<List<StatementResult>> propose(byte[] command, Duration timeout) {
            return node.propose(command, timeout);
        }

        @Override
        public CompletableFuture<Long> readIndex(Duration timeout) {
            return node.readIndex(timeout);
        }

        @Override
        public ReplicaStatus status() {
            return new ReplicaStatus(
                    HERE,
                    NodeRole.FOLLOWER,
                    1,
                    leader,
                    0,
                    0,
                    0,
                    0,
                    0,
                    true,
                    null,
                    null,
                    null,
                    ReplicaStatus.Counts.NONE,
                    List.of());
        }
    }

    private String run(String sql, Duration timeout) {
        RecordingSink sink = new RecordingSink();
        try {
            database.run(session, Statement.of(sql), new ReadOptions(ReadLevel.LINEARIZABLE, null, timeout), sink);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return String.join("\n", sink.lines);
    }

    /** Begins a transaction and writes in it, then puts node 0 into the given state. */
    private void write(Leader then) {
        run("BEGIN", LONG);
        assertThat(run("INSERT INTO t VALUES(1)", LONG)).isEqualTo("changed 1 1");
        state = then;
    }

    private String rows() {
        state = Leader.WELL;
        return ((StatementResult.Rows)
                        Log.run(node.machine, "SELECT count(*) FROM t").get(0))
                .rows()
                .toString();
    }

    private static Duration since(long startNanos) {
        return Duration.ofNanos(System.nanoTime() - startNanos);
    }

    /** The session's node may have applied more entries than the leader, which runs the transaction. */
    @Test
    void aPragmaAtTheBeginningSeesWhatWasAcknowledgedBefore() throws Exception {
        node.commitElsewhere("INSERT INTO t VALUES(1)");
        try (SqlSession session = new SqlSession(node.database, ReadOptions.DEFAULT)) {
            session.run("BEGIN");
            session.run("PRAGMA defer_foreign_keys = ON");
            session.run("PRAGMA foreign_keys = OFF");
            session.run("INSERT INTO t VALUES(2)");
            session.run("COMMIT");
            assertThat(session.rows("SELECT count(*) FROM t")).isEqualTo(List.of(List.of(2L)));
        }
    }

    @Tag("timing")
    @Test
    void theFateOfACommitIsUnknownWhenItsLeaderIsFrozenUntilTheDeadline() {
        write(Leader.FROZEN);
        long startNanos = System.nanoTime();
        assertThatThrownBy(() -> run("COMMIT", TIMEOUT))
                .isInstanceOf(ReplicaException.OutcomeUnknown.class)
                .hasMessageStartingWith(
                        "outcome unknown: the leader did not answer while the transaction was being" + " committed");
        assertThat(since(startNanos)).isBetween(TIMEOUT, BOTH.plusMillis(2_500));
        assertThat(session.isInTransaction()).isFalse();
    }

    @Test
    void aCommitWhoseAnswerWasLostIsFoundInTheState() {
        write(Leader.SILENT);
        leader = NodeId.of(2);
        assertThat(run("COMMIT", LONG)).isEqualTo("columns []\nend");
        assertThat(rows()).isEqualTo("[[1]]");
    }

    /** Applications call the engine from their own threads, and may interrupt those threads. */
    @ParameterizedTest
    @EnumSource(names = {"WELL", "SILENT"})
    void whoIsInterruptedHearsWhatBecameOfTheCommit(Leader then) {
        write(then);
        leader = then == Leader.SILENT ? NodeId.of(2) : leader;
        Thread.currentThread().interrupt();
        assertThat(run("COMMIT", LONG)).isEqualTo("columns []\nend");
        assertThat(Thread.interrupted()).isTrue();
        assertThat(rows()).isEqualTo("[[1]]");
    }

    @Tag("timing")
    @Test
    void whoIsInterruptedDoesNotWaitForALeaderThatIsFrozen() {
        write(Leader.FROZEN);
        Thread.currentThread().interrupt();
        long startNanos = System.nanoTime();
        assertThatThrownBy(() -> run("COMMIT", LONG)).isInstanceOf(ReplicaException.OutcomeUnknown.class);
        assertThat(Thread.interrupted()).isTrue();
        assertThat(since(startNanos)).isLessThan(LONG.dividedBy(2));
    }

    @Test
    void aCommitWhoseKeyIsNoneLeavesTheTransactionOpen() {
        write(Leader.WELL);
        session.useKey("k".repeat(300));
        assertThatThrownBy(() -> run("COMMIT", LONG)).isInstanceOf(ReplicaException.Rejected.class);
        session.useKey(null);
        assertThat(run("COMMIT", LONG)).isEqualTo("columns []\nend");
        assertThat(rows()).isEqualTo("[[1]]");
    }

    @Test
    void aCommitThatDidNotGetIntoTheLogIsKnownByTheFirstEntryOfTheNextLeader() {
        write(Leader.FROZEN);
        CompletableFuture<String> commit = CompletableFuture.supplyAsync(() -> run("COMMIT", LONG), threads);
        leader = NodeId.of(2);
        node.machine.apply(List.of(
                new Log(node.machine.applied().index()).empty(ConfState.ofVoters(List.of(1L, 2L))))); // of term 2
        assertThat(commit).succeedsWithin(Duration.ofSeconds(10)).asString().contains(LEADER_CHANGED);
        assertThat(rows()).isEqualTo("[[0]]");
    }

    @Tag("timing")
    @Test
    void aCommitOfWhatWasOnlyReadNeedsNoLeader() {
        run("BEGIN", LONG);
        assertThat(run("SELECT 1", LONG)).contains("1");
        state = Leader.FROZEN;
        long startNanos = System.nanoTime();
        assertThat(run("COMMIT", LONG)).isEqualTo("columns []\nend");
        assertThat(since(startNanos)).as("its deadline is further away").isLessThan(LONG.dividedBy(2));
    }

    @Tag("timing")
    @Test
    void aCommitBehindAStaleSnapshotIsAnsweredAtOnce() {
        run("BEGIN", LONG);
        assertThat(run("SELECT count(*) FROM t", LONG)).contains("row [0]");
        Log.run(node.machine, "INSERT INTO t VALUES(1)");
        assertThat(run("INSERT INTO t VALUES(2)", LONG)).startsWith("failed 517 database is locked: another write");
        long startNanos = System.nanoTime();
        assertThat(run("COMMIT", LONG)).isEqualTo("columns []\nend");
        assertThat(since(startNanos)).isLessThan(Duration.ofSeconds(5));
        assertThat(rows()).isEqualTo("[[1]]");
    }

    @Tag("timing")
    @Test
    void aRollbackDoesNotWaitForALeaderThatIsFrozen() throws Exception {
        Duration closeTimeout = Duration.ofSeconds(2);
        assertThat(Fastest.of(closeTimeout, () -> {
                    write(Leader.FROZEN);
                    long startNanos = System.nanoTime();
                    assertThat(run("ROLLBACK", LONG)).isEqualTo("columns []\nend");
                    Duration time = since(startNanos);
                    thaw();
                    return time;
                }))
                .isLessThan(closeTimeout);
        assertThat(session.isInTransaction()).isFalse();
    }

    @Tag("timing")
    @Test
    void aStatementWhoseLeaderIsFrozenEndsTheTransactionAndItsRollbackIsImmediate() throws Exception {
        assertThat(Fastest.of(TIMEOUT, () -> {
                    write(Leader.FROZEN);
                    assertThat(run("SELECT 2", TIMEOUT))
                            .contains("the transaction was rolled back: the leader did not answer");
                    assertThat(run("SELECT 3", LONG)).contains("not run: the transaction was rolled back");
                    long startNanos = System.nanoTime();
                    run("ROLLBACK", LONG);
                    Duration time = since(startNanos);
                    thaw();
                    return time;
                }))
                .isLessThan(TIMEOUT);
    }

    @Tag("timing")
    @Test
    void aStatementOfANodeThatIsCutOffIsAnsweredAtItsDeadlineHoweverLongItMayWork() throws Exception {
        write(Leader.FROZEN);
        leader = null;
        RecordingSink sink = new RecordingSink();
        long startNanos = System.nanoTime();
        database.run(
                session, Statement.of("SELECT 2"), new ReadOptions(ReadLevel.LINEARIZABLE, null, TIMEOUT, false), sink);
        assertThat(since(startNanos)).isLessThan(LONG.dividedBy(2));
        assertThat(sink.lines.toString()).contains("the transaction was rolled back: the leader");
    }

    /** Lets the leader continue, after it has ended the transactions that nobody could tell it to end. */
    private void thaw() {
        node.transactions.suspend();
        node.transactions.resume();
        state = Leader.WELL;
    }

    @Test
    void textThatIsNotUnicodeIsRefusedAtOnceAndTheTransactionGoesOn() {
        run("BEGIN", LONG);
        assertThatThrownBy(() -> run("INSERT INTO t VALUES('\uD800')", LONG))
                .isInstanceOf(ReplicaException.Rejected.class);
        assertThat(run("SELECT count(*) FROM t", LONG)).contains("row [0]");
    }

    @Test
    void aTransactionBeginsWithTheNextLeaderWhenTheFirstIsFrozen() throws InterruptedException {
        state = Leader.FROZEN;
        CompletableFuture<String> first = CompletableFuture.supplyAsync(
                () -> {
                    run("BEGIN", LONG);
                    return run("INSERT INTO t VALUES(1)", LONG);
                },
                threads);
        assertThat(unanswered.await(LONG.toSeconds(), TimeUnit.SECONDS))
                .as("the frozen leader was asked")
                .isTrue();
        leader = HERE; // this node leads now, so no call is needed
        assertThat(first).succeedsWithin(LONG.dividedBy(2)).isEqualTo("changed 1 1");
        run("COMMIT", LONG);
        assertThat(rows()).isEqualTo("[[1]]");
    }
}
