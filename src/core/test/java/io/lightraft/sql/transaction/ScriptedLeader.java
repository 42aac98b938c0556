package io.lightraft.sql.transaction;

import io.lightraft.common.NodeId;
import io.lightraft.node.api.state.StateMachine;
import io.lightraft.raft.api.ConfState;
import io.lightraft.sql.Database;
import io.lightraft.sql.LocalTransactionFates;
import io.lightraft.sql.ReaderPool;
import io.lightraft.sql.RequestLog;
import io.lightraft.sql.apply.SqliteStateMachine;
import io.lightraft.sql.command.Command;
import io.lightraft.sql.command.CommandCodec;
import io.lightraft.sql.command.Rules;
import io.lightraft.sql.connection.ClusterLimits;
import io.lightraft.sql.transaction.leader.TransactionCommit;
import io.lightraft.sql.transaction.protocol.TransactionTime;
import io.lightraft.sql.watchdog.Watchdog;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * The real SQL side of a leader on a {@link ScriptedLog}. One thread can play all its clients, and decides which COMMITs
 * form a group. No timer ends transactions.
 */
final class ScriptedLeader implements AutoCloseable {

    private static final long PATIENCE_SECONDS = 30;

    final SqliteStateMachine machine;
    final ScriptedLog log;

    /** The native memory of the process, as the watchdog measures it. */
    volatile LongSupplier nativeBytes = () -> 0;

    private final Watchdog watchdog;
    private final ReaderPool readers;
    private final TransactionServer server;
    final Database database;

    /** Sends its transactions to the leader in their encoded form, as another node does. */
    final Database follower;

    private final ExecutorService committers = Executors.newCachedThreadPool();
    private final Semaphore changes = new Semaphore(0);
    private final AtomicInteger waitingCommits = new AtomicInteger();

    ScriptedLeader(Path file) {
        this(file, Rules.NEWEST.version());
    }

    ScriptedLeader(Path file, int rules) {
        machine = newMachine(file);
        log = new ScriptedLog(machine, changes::release);
        log.propose(CommandCodec.encode(new Command.RaiseRules(rules)), Duration.ZERO)
                .join();
        watchdog = new Watchdog(machine, () -> nativeBytes.getAsLong());
        readers = new ReaderPool(machine, watchdog, 2);
        server = new TransactionServer(log, machine, watchdog, TransactionLimits.DEFAULT, 0, new WatchedTime());
        database = engine(NodeId.of(0));
        follower = engine(NodeId.of(1));
    }

    private Database engine(NodeId node) {
        return new Database(
                new Database.Cluster(
                        log,
                        new TransactionClient(
                                node,
                                log,
                                server,
                                (peer, request, timeout) -> server.handle(node, request),
                                Runnable::run,
                                new LocalTransactionFates(NodeId.of(0), readers)),
                        (peer, json, timeout) -> new byte[0],
                        machine.rules().inForce()),
                readers,
                TransactionLimits.DEFAULT,
                new RequestLog(Duration.ZERO));
    }

    /** Opens the database of a new node, which can apply a leader's entries. */
    static SqliteStateMachine newMachine(Path file) {
        SqliteStateMachine made = SqliteStateMachine.open(file, ClusterLimits.DEFAULT.withForeignKeys(true));
        made.bootstrap(new StateMachine.AppliedPosition(1, 1, ConfState.ofVoters(List.of(1L))));
        return made;
    }

    Client client() {
        return new Client(database);
    }

    /** Returns a new client that has run these statements successfully. */
    Client client(String... statements) {
        return client().run(statements);
    }

    /**
     * Creates tables and rows. It uses transactions, so that loading their classes doesn't count as the work of a later
     * one, which would then take the write lock.
     */
    void create(String... statements) {
        Client client = client("BEGIN IMMEDIATE").run(statements).run("SELECT 1", "COMMIT");
        client.run("BEGIN IMMEDIATE", "CREATE TABLE warm(id INTEGER PRIMARY KEY)", "COMMIT");
        client.run("BEGIN CONCURRENT", "INSERT INTO warm VALUES(NULL) RETURNING id", "SELECT 1", "COMMIT");
        client.run("DROP TABLE warm");
    }

    /** Applies an entry without statements. Whichever transaction had the shared writer is parked afterwards. */
    void park() {
        log.propose(CommandCodec.encode(Command.Write.EMPTY), Duration.ZERO).join();
    }

    /** Lets the COMMITs arrive in order before any is checked, and returns their answers. */
    List<String> commitTogether(Client... clients) {
        List<CompletableFuture<String>> answers = startCommits(List.of(clients));
        log.pauseApplying(false);
        return answers.stream().map(CompletableFuture::join).toList();
    }

    /** Like {@link #commitTogether}, but returns when the last group is appended, and leaves applying paused. */
    List<CompletableFuture<String>> startCommits(List<Client> clients) {
        log.pauseLocks(true);
        log.pauseApplying(true);
        List<CompletableFuture<String>> answers = new ArrayList<>();
        clients.forEach(client -> answers.add(enqueueCommit(client)));
        log.pauseLocks(false);
        // In this order, as an entry is applied before its COMMIT is answered.
        awaitUntil(() ->
                answers.stream().filter(CompletableFuture::isDone).count() + log.unappliedCount() >= answers.size()
                        && !log.isLocked());
        return answers;
    }

    /** Sends a COMMIT, and returns once it waits for others or is answered. */
    CompletableFuture<String> enqueueCommit(Client client) {
        return enqueue(client::commit);
    }

    /** Like {@link #enqueueCommit}, for any request that commits. */
    CompletableFuture<String> enqueue(Supplier<String> request) {
        int before = waitingCommits.get();
        CompletableFuture<String> answer = CompletableFuture.supplyAsync(request, committers);
        answer.whenComplete((result, failure) -> changes.release());
        awaitUntil(() -> answer.isDone() || waitingCommits.get() > before);
        return answer;
    }

    private void awaitUntil(BooleanSupplier condition) {
        try {
            while (!condition.getAsBoolean()) {
                if (!changes.tryAcquire(PATIENCE_SECONDS, TimeUnit.SECONDS)) {
                    throw new AssertionError("the COMMITs make no progress");
                }
            }
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
    }

    /** The system's time. It tells when a COMMIT begins to wait, which it does once it is queued. */
    private final class WatchedTime implements TransactionTime {

        @Override
        public long nanoTime() {
            return SYSTEM.nanoTime();
        }

        @Override
        public void pause(long nanos) {
            SYSTEM.pause(nanos);
        }

        @Override
        public <T> T await(CompletableFuture<T> future, long nanos)
                throws InterruptedException, ExecutionException, TimeoutException {
            if (StackWalker.getInstance()
                    .walk(frames ->
                            frames.anyMatch(frame -> frame.getClassName().equals(TransactionCommit.class.getName())
                                    || frame.getMethodName().equals("prepareCommit")))) {
                waitingCommits.incrementAndGet();
            }
            changes.release();
            return SYSTEM.await(future, nanos);
        }
    }

    @Override
    public void close() {
        committers.shutdownNow();
        server.close();
        log.close();
        readers.close();
        watchdog.close();
        machine.close();
    }
}
