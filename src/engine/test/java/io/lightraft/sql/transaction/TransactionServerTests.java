package io.lightraft.sql.transaction;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.lightraft.common.NodeId;
import io.lightraft.node.api.WriteLock;
import io.lightraft.sql.SingleNode;
import io.lightraft.sql.apply.Log;
import io.lightraft.sql.command.Column;
import io.lightraft.sql.command.Command;
import io.lightraft.sql.command.Command.Mode;
import io.lightraft.sql.command.IdempotencyKey;
import io.lightraft.sql.command.SessionValues;
import io.lightraft.sql.command.SqlErrors;
import io.lightraft.sql.command.Statement;
import io.lightraft.sql.command.StatementResult;
import io.lightraft.sql.transaction.leader.RequestRunner;
import io.lightraft.sql.transaction.protocol.TransactionCodec;
import io.lightraft.sql.transaction.protocol.TransactionReply;
import io.lightraft.sql.transaction.protocol.TransactionReply.Status;
import io.lightraft.sql.transaction.protocol.TransactionRequest;
import io.lightraft.sql.transaction.protocol.TransactionRequest.Kind;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A transaction's requests come over a network that may deliver them late or twice. */
class TransactionServerTests {

    private static final TransactionLimits SMALL = new TransactionLimits(60_000, 5_000, 600_000, 60_000, 1 << 20);

    @TempDir
    Path directory;

    private final UUID name = UUID.randomUUID();
    private SingleNode node;
    private TransactionServer server;

    @BeforeEach
    void open() {
        node = new SingleNode(directory, 1);
        server = node.transactions;
    }

    @AfterEach
    void close() {
        server.close();
        node.close();
    }

    private TransactionReply ask(long sequence, String... sql) {
        return ask(name, sequence, Kind.RUN, sql);
    }

    private TransactionReply ask(UUID transaction, long sequence, Kind kind, String... sql) {
        return ask(transaction, sequence, kind, Mode.EACH, sql);
    }

    private TransactionReply ask(UUID transaction, long sequence, Kind kind, Mode mode, String... sql) {
        Command.Write command = new Command.Write(
                Arrays.stream(sql).map(Statement::of).toList(),
                mode,
                new SessionValues(0L, 0, null),
                IdempotencyKey.ofTransaction(transaction));
        Duration soon = Duration.ofSeconds(10);
        return server.handle(NodeId.of(0), new TransactionRequest(transaction, sequence, kind, command, soon, soon));
    }

    private static StatementResult only(TransactionReply reply) {
        assertThat(reply.results()).hasSize(1);
        return reply.results().get(0);
    }

    @Test
    void aRequestThatComesAgainGetsTheSameReply() {
        TransactionReply first = ask(1, "SELECT random()");
        assertThat(first.status()).isEqualTo(Status.OPEN);
        assertThat(ask(1, "SELECT random()")).isSameAs(first);
    }

    @Test
    void aLinearizableReadDoesNotEndTheHolderOfTheWriteLock() {
        ask(1, "CREATE TABLE t(a)");

        node.readIndex(Duration.ofSeconds(10)).join();

        assertThat(ask(name, 2, Kind.COMMIT).status()).isEqualTo(Status.COMMITTED);
    }

    @Test
    void aQueryThatStaysPreparedHasTheColumnsOfItsOwnSnapshot() {
        List<String> changes = List.of(
                "CREATE TABLE t(a)", "INSERT INTO t VALUES(1)", "ALTER TABLE t RENAME a TO b", "ALTER TABLE t ADD c");
        List<List<String>> names = new ArrayList<>();
        for (String change : changes) {
            node.commitElsewhere(change);
            node.catchUp();
            UUID reader = UUID.randomUUID();
            StatementResult.Rows rows = (StatementResult.Rows) only(ask(reader, 1, Kind.RUN, "SELECT * FROM t"));
            names.add(rows.columns().stream().map(Column::name).toList());
            ask(reader, 0, Kind.CLOSE);
        }

        assertThat(names).containsExactly(List.of("a"), List.of("a"), List.of("b"), List.of("b", "c"));
    }

    @ParameterizedTest
    @EnumSource(names = {"RUN", "COMMIT"})
    void aLeaderInQuarantineRollsBackInsteadOfReadingOrCommitting(Kind next) {
        ask(1, "CREATE TABLE t(a)");
        node.quarantine = "its content differs";

        TransactionReply reply = next == Kind.RUN ? ask(2, "SELECT * FROM t") : ask(name, 2, next);

        assertThat(reply.status()).isEqualTo(Status.GONE);
        assertThat(reply.results()).isEmpty();
    }

    @Test
    void aCopyThatWasOvertakenIsNotRunAgain() {
        ask(1, "SAVEPOINT a");
        TransactionReply second = ask(2, "SELECT random()");
        assertThat(ask(1, "SAVEPOINT a").status()).isEqualTo(Status.GONE);
        // The session, which never saw that reply, goes on as before.
        assertThat(ask(2, "SELECT random()")).isSameAs(second);
        assertThat(ask(3, "RELEASE a").status()).isEqualTo(Status.OPEN);
        assertThat(only(ask(4, "RELEASE a")))
                .isEqualTo(new StatementResult.Failed(SqlErrors.ERROR, "no such savepoint: a"));
    }

    @Test
    void whoeverIsInterruptedEndsItNevertheless() {
        ask(1, "SAVEPOINT a");
        Thread.currentThread().interrupt();
        ask(name, 0, Kind.CLOSE);
        assertThat(Thread.interrupted()).isTrue();
        server.suspend(); // fails if a transaction is left
    }

    @Test
    void severalStatementsComeInOneRequestAndEachHasItsAnswer() {
        String[] sql = {"CREATE TABLE t(a)", "INSERT INTO nosuch VALUES(1)", "INSERT INTO t VALUES(1), (2)"};
        assertThat(ask(1, sql).results())
                .containsExactly(
                        new StatementResult.Changed(0, 0),
                        new StatementResult.Failed(1, "no such table: nosuch"),
                        new StatementResult.Changed(2, 2));
        assertThat(ask(name, 2, Kind.RUN, Mode.UNTIL_FAILURE, sql).results())
                .containsExactly(new StatementResult.Failed(1, "table t already exists"));
    }

    /** A session that gets no answer resends its request, so the statements before the failure would run twice. */
    @Test
    void aTransactionEndsWhereItsLeaderFails() {
        ask(1, "CREATE TABLE t(a)");
        boolean[] failed = {false};
        List<Statement> statements = new AbstractList<>() {
            @Override
            public Statement get(int index) {
                boolean isRun = StackWalker.getInstance()
                        .walk(frames ->
                                frames.anyMatch(frame -> frame.getClassName().equals(RequestRunner.class.getName())));
                if (index == 1 && isRun && !failed[0]) {
                    failed[0] = true;
                    throw new OutOfMemoryError("Java heap space");
                }
                return Statement.of("INSERT INTO t VALUES(1)");
            }

            @Override
            public int size() {
                return 2;
            }
        };
        Duration soon = Duration.ofSeconds(10);
        TransactionRequest request =
                new TransactionRequest(name, 2, Kind.RUN, new Command.Write(statements, Mode.EACH), soon, soon);

        TransactionReply reply = server.handle(NodeId.of(0), request);

        assertThat(reply.status()).isEqualTo(Status.GONE);
        assertThat(reply.message()).contains("Java heap space");
        assertThat(server.handle(NodeId.of(0), request)).isSameAs(reply);
        assertThat(server.openTransactions()).isZero();
    }

    @Test
    void aCommitAtWhichTheLeaderFailsMayHaveBeenDoneAndHoldsUpNobody() {
        ask(1, "CREATE TABLE t(a)");
        WriteLock<?> lock = node.lastLock;
        node.onProposal = () -> {
            throw new OutOfMemoryError("Java heap space");
        };
        assertThat(ask(name, 2, Kind.COMMIT).status()).isEqualTo(Status.UNKNOWN);
        assertThat(server.openTransactions()).isZero();
        assertThat(lock).isNotNull().matches(WriteLock::isOver);
    }

    @Test
    void aSnapshotThatIsInstalledEndsATransactionInTheMidstOfItsWritesAndLeavesNothingOfIt() throws Exception {
        Path copy = directory.resolve("copy");
        ask(1, "SELECT 1");
        try (SingleNode leader = new SingleNode(directory.resolve("leader"), 1)) {
            leader.commitElsewhere("CREATE TABLE t(a)");
            leader.commitElsewhere("INSERT INTO t VALUES('of the snapshot')");
            leader.catchUp();
            leader.machine.copyTo(copy);
        }
        assertThat(ask(2, "CREATE TABLE mine(a)").status()).isEqualTo(Status.OPEN);

        node.machine.replaceWith(copy);

        TransactionReply after = ask(3, "INSERT INTO mine VALUES(1)");
        assertThat(after.status()).isEqualTo(Status.GONE);
        assertThat(after.message()).contains("the leader's database file was replaced");
        String query = "SELECT a, (SELECT count(*) FROM sqlite_schema WHERE name = 'mine') FROM t";
        assertThat(only(ask(UUID.randomUUID(), 1, Kind.RUN, query)))
                .isInstanceOfSatisfying(
                        StatementResult.Rows.class,
                        rows -> assertThat(rows.rows()).containsExactly(List.of("of the snapshot", 0L)));
    }

    /** A client may begin as soon as its own node has applied a load, which the leader is still applying. */
    @Test
    void aTransactionThatBeginsWhileTheFileIsReplacedIsToldToTryAgain() {
        server.suspend();
        TransactionReply reply = ask(1, "CREATE TABLE t(a)");
        server.resume();

        assertThat(reply.status()).isEqualTo(Status.NOT_LEADER);
        assertThat(reply.message()).isEqualTo("the leader's database file was replaced");
    }

    @Test
    void aFirstStatementThatHasWaitedForALoadIsToldToTryAgain() throws Exception {
        node.othersWrite = new CompletableFuture<>();
        CompletableFuture<TransactionReply> first = CompletableFuture.supplyAsync(() -> ask(1, "CREATE TABLE t(a)"));
        await().until(() -> !server.report().open().isEmpty());

        server.suspend();
        server.resume();
        node.othersWrite.complete(null);

        assertThat(first.get(10, TimeUnit.SECONDS).status()).isEqualTo(Status.NOT_LEADER);
        assertThat(server.openTransactions()).isZero();
    }

    /** The transaction would be too large for the log, and committing only a part of it is never allowed. */
    @Test
    void aTransactionThatIsTooLongIsOverAsAWhole() {
        server.close();
        server = new TransactionServer(node, node.machine, SingleNode.NO_PEERS, node.watchdog, SMALL, 0);
        ask(1, "CREATE TABLE t(a)");
        String half = "INSERT INTO t VALUES('" + "さ".repeat(200_000) + "')";
        assertThat(only(ask(2, half))).isInstanceOf(StatementResult.Changed.class);
        TransactionReply over = ask(3, half);
        assertThat(over.status()).isEqualTo(Status.GONE);
        assertThat(over.message()).contains("1048576 bytes (transactionBytes)");
        assertThat(ask(name, 4, Kind.COMMIT).status()).isEqualTo(Status.GONE);
        assertThat(Log.run(node.machine, "SELECT * FROM t"))
                .containsExactly(new StatementResult.Failed(1, "no such table: t"));
    }

    @Test
    void aSessionThatEndsWhileItWaitsToWriteKeepsNobodyFromIt() throws Exception {
        for (String first : List.of("BEGIN IMMEDIATE", "CREATE TABLE t(a)")) {
            node.othersWrite = new CompletableFuture<>();
            UUID impatient = UUID.randomUUID();
            CompletableFuture<TransactionReply> waiting =
                    CompletableFuture.supplyAsync(() -> ask(impatient, 1, Kind.RUN, first));
            await().until(() -> server.openTransactions() == 1);
            ask(impatient, 2, Kind.CLOSE);
            node.othersWrite.complete(null);
            assertThat(waiting.get(5, TimeUnit.SECONDS).status()).isEqualTo(Status.GONE);
            assertThat(node.lastLock).isNotNull().matches(WriteLock::isOver);
        }
    }

    @Test
    void aRequestBehindALostOneIsNotRun() {
        ask(1, "SELECT 1");
        assertThat(ask(3, "SELECT 3").status()).isEqualTo(Status.GONE);
    }

    @Test
    void aRequestOfATransactionThatNobodyKnowsIsNotRun() {
        assertThat(ask(2, "CREATE TABLE t(a)").status()).isEqualTo(Status.NOT_KNOWN);
    }

    @Test
    void aRequestThatComesWhileTheNodeStopsIsToldSo() {
        ask(1, "SELECT 1");
        server.close();
        TransactionReply reply = ask(2, "SELECT 2");
        assertThat(reply.status()).isEqualTo(Status.GONE);
        assertThat(reply.message()).isEqualTo("the leader is shutting down");
    }

    @Test
    void aCommitThatIsUnderWayIsRecognizedWhateverItsMessage() throws IOException {
        TransactionCodec codec = new TransactionCodec();
        TransactionReply unknown = TransactionReply.of(Status.UNKNOWN, "any wording");

        assertThat(codec.reply(codec.encode(unknown.whileCommitting())).committing())
                .isTrue();
        assertThat(codec.reply(codec.encode(unknown)).committing()).isFalse();
    }

    @Test
    void aRequestAndItsReplyTravelAsTheyAre() throws IOException {
        TransactionCodec codec = new TransactionCodec();
        TransactionRequest request = new TransactionRequest(
                name,
                7,
                Kind.RUN,
                new Command.Write(
                        List.of(Statement.of("SELECT 'é\0'"), Statement.of("PRAGMA foreign_keys = 1")),
                        Mode.UNTIL_FAILURE,
                        new SessionValues(5L, 3, null),
                        new IdempotencyKey("k", "00")),
                Duration.ofMillis(1_500),
                Duration.ofMinutes(5));
        assertThat(codec.request(codec.encode(request))).isEqualTo(request);
        TransactionReply reply = ask(1, "SELECT 1, 'x', NULL", "CREATE TABLE t(a)", "nonsense");
        assertThat(codec.reply(codec.encode(reply))).isEqualTo(reply);
    }
}
