package io.lightraft.sql.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.common.DaemonThreads;
import io.lightraft.common.NodeId;
import io.lightraft.node.api.state.StateMachine;
import io.lightraft.raft.api.ConfState;
import io.lightraft.sql.Database;
import io.lightraft.sql.LocalTransactionFates;
import io.lightraft.sql.ReaderPool;
import io.lightraft.sql.RequestLog;
import io.lightraft.sql.SingleNode;
import io.lightraft.sql.apply.SqliteStateMachine;
import io.lightraft.sql.command.Command;
import io.lightraft.sql.command.CommandCodec;
import io.lightraft.sql.command.Rules;
import io.lightraft.sql.connection.ClusterLimits;
import io.lightraft.sql.transaction.report.TransactionReport;
import io.lightraft.sql.transaction.report.WaitReason;
import io.lightraft.sql.watchdog.Watchdog;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;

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
    final TransactionServer server;
    final Database database;

    /** Sends its transactions to the leader in their encoded form, as another node does. */
    final Database follower;

    private final ExecutorService committers = Executors.newCachedThreadPool();
    private final Semaphore changes = new Semaphore(0);
    final ScriptedTime time = new ScriptedTime(changes::release);

    /** Is taken while the shared writer's thread must not start. */
    private final Semaphore writerMayStart = new Semaphore(1);

    /** The requests from {@link #start} that have no answer yet. */
    private final List<Request> started = new ArrayList<>();

    private record Request(Thread thread, CompletableFuture<String> answer) {}

    ScriptedLeader(Path file) {
        this(file, TransactionLimits.DEFAULT);
    }

    ScriptedLeader(Path file, TransactionLimits limits) {
        this(newMachine(file), limits);
    }

    /** Leads with a database that may have applied entries under older rules. */
    ScriptedLeader(SqliteStateMachine machine, TransactionLimits limits) {
        this.machine = machine;
        log = new ScriptedLog(machine, time, changes::release);
        log.propose(CommandCodec.encode(new Command.RaiseRules(Rules.NEWEST.version())), Duration.ZERO)
                .join();
        watchdog = new Watchdog(machine, () -> nativeBytes.getAsLong());
        readers = new ReaderPool(machine, watchdog, 2);
        server = new TransactionServer(
                log, machine, SingleNode.NO_PEERS, watchdog, limits, 0, time, this::newWriterThread);
        database = engine(NodeId.of(0), new RequestLog(Duration.ZERO, name -> false));
        follower = follower(new RequestLog(Duration.ZERO, name -> false));
    }

    private Thread newWriterThread(Runnable loop) {
        return DaemonThreads.create("shared-writer", () -> {
            writerMayStart.acquireUninterruptibly();
            loop.run();
        });
    }

    /** Stops its own threads before its first transaction, so that a {@link Scheduler} can do their work. */
    void stopThreads() {
        writerMayStart.acquireUninterruptibly();
        log.stopThread();
    }

    /** Returns another {@link #follower}, whose requests go into that log. */
    Database follower(RequestLog requests) {
        return engine(NodeId.of(1), requests);
    }

    private Database engine(NodeId node, RequestLog requests) {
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
                requests);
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
        Request sent = send(request);
        awaitUntil(() -> {
            Optional<ScriptedTime.Wait> wait = time.waitOf(sent.thread);
            return sent.answer.isDone()
                    || (wait.isPresent()
                            && countWaits(WaitReason.SHARED_WRITER) == 0
                            && wait.equals(time.waitOf(sent.thread)));
        });
        return sent.answer;
    }

    /** Sends a request that may have to wait for another client, and {@link #settle settles}. */
    CompletableFuture<String> start(Supplier<String> request) {
        Request sent = send(request);
        started.add(sent);
        settle();
        return sent.answer;
    }

    /** Returns once every started request is answered, or waits for a lock of a client that is doing nothing. */
    void settle() {
        awaitUntil(() -> {
            started.removeIf(request -> request.answer.isDone());
            List<ScriptedTime.Wait> waits = waits();
            return started.isEmpty()
                    || (waits.size() + log.waitingWrites() == started.size() && areBlocked() && waits.equals(waits()));
        });
    }

    /** A statement that may ignore interrupts, such as a full-text search, runs and waits on a thread of the leader. */
    private List<ScriptedTime.Wait> waits() {
        Stream<Thread> background = time.waitingThreads().stream()
                .filter(thread -> thread.getName().startsWith("statement-"))
                .sorted(Comparator.comparing(Thread::threadId));
        return Stream.concat(started.stream().map(Request::thread), background)
                .flatMap(thread -> time.waitOf(thread).stream())
                .toList();
    }

    /** Whether no wait will end by itself. */
    private boolean areBlocked() {
        // A COMMIT releases its row locks, and so may let another take the write lock, a moment before it is answered.
        // And one that is in the log waits for nobody, although the next holder of the lock may get its answer first.
        long open = server.report().open().stream()
                .filter(one -> one.state() != TransactionReport.State.IDLE)
                .filter(one -> one.state() != TransactionReport.State.COMMITTING || one.waitsFor() != null)
                .count();
        // The shared writer, too, lets another take the lock before it wakes those whose statements it has run.
        boolean noTurnIsOver =
                countWaits(WaitReason.SHARED_WRITER) <= server.sharedWriter().queueLength();
        return (server.stats().isLocked() && noTurnIsOver && open + log.waitingWrites() == started.size())
                || countWaits(WaitReason.ROW_LOCK) == started.size();
    }

    private long countWaits(WaitReason reason) {
        return server.report().open().stream()
                .filter(one -> one.waitsFor() != null && one.waitsFor().reason() == reason)
                .count();
    }

    /** Moves the stopped clock forward: waits time out, and then the timer ends overdue transactions. */
    void advance(Duration duration) {
        time.advance(duration);
        log.expire();
        settle();
        server.endOverdue();
        settle();
    }

    private Request send(Supplier<String> request) {
        CompletableFuture<Thread> thread = new CompletableFuture<>();
        CompletableFuture<String> answer = CompletableFuture.supplyAsync(
                () -> {
                    thread.complete(Thread.currentThread());
                    return request.get();
                },
                committers);
        answer.whenComplete((result, failure) -> changes.release());
        return new Request(thread.join(), answer);
    }

    void awaitUntil(BooleanSupplier condition) {
        try {
            while (!condition.getAsBoolean()) {
                if (!changes.tryAcquire(PATIENCE_SECONDS, TimeUnit.SECONDS)) {
                    throw new AssertionError(
                            "the requests make no progress: " + server.report().open());
                }
                changes.drainPermits();
            }
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
    }

    @Override
    public void close() {
        committers.shutdownNow();
        writerMayStart.release();
        server.close();
        log.close();
        readers.close();
        watchdog.close();
        machine.close();
        // Otherwise the leader has vouched for rows that another write has changed, and an update is lost.
        assertThat(machine.damage().differingRows()).isEmpty();
    }
}
