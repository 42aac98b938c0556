package io.lightraft.sql.transaction;

import io.lightraft.common.DaemonThreads;
import io.lightraft.common.NodeId;
import io.lightraft.node.api.Deadline;
import io.lightraft.node.api.NodeRole;
import io.lightraft.node.api.ReplicaException;
import io.lightraft.node.api.ReplicaStatus;
import io.lightraft.node.api.Replicator;
import io.lightraft.node.api.WriteLock;
import io.lightraft.node.api.state.CommittedEntry;
import io.lightraft.node.api.state.EntryHeader;
import io.lightraft.sql.LocalTransactionFates;
import io.lightraft.sql.ReaderPool;
import io.lightraft.sql.SingleNode;
import io.lightraft.sql.apply.SqliteStateMachine;
import io.lightraft.sql.command.Command;
import io.lightraft.sql.command.CommandCodec;
import io.lightraft.sql.command.IdempotencyKey;
import io.lightraft.sql.command.SessionValues;
import io.lightraft.sql.command.Statement;
import io.lightraft.sql.command.StatementResult;
import io.lightraft.sql.connection.ClusterLimits;
import io.lightraft.sql.transaction.client.TransactionEnvironment;
import io.lightraft.sql.transaction.protocol.TransactionFates;
import io.lightraft.sql.transaction.protocol.TransactionReply;
import io.lightraft.sql.transaction.protocol.TransactionRequest;
import io.lightraft.sql.transaction.protocol.TransactionRequest.Kind;
import io.lightraft.sql.transaction.protocol.TransactionTime;
import io.lightraft.sql.watchdog.Watchdog;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.LongFunction;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Simulates everything that a COMMIT meets: a leader with real transactions, and a session's node with its own
 * database. The network, log and clock between them do at each step what {@link Branches} chooses.
 */
final class CommitWorld
        implements TransactionEnvironment, TransactionTime, Replicator<List<StatementResult>>, AutoCloseable {

    private static final NodeId HOST = NodeId.of(0);
    private static final NodeId OTHER = NodeId.of(2);
    /** The factor by which pauses are stretched. That makes fewer of them, and each costs a database lookup. */
    private static final int HURRY = 50;

    private static final long LEADER_FORGETS_NANOS = TimeUnit.SECONDS.toNanos(61);

    /** A command that the leader has appended but not yet committed. */
    private record Pending(byte[] command, CompletableFuture<List<StatementResult>> result) {}

    private final SqliteStateMachine cluster;
    private final SqliteStateMachine home;
    private final ReaderPool readers;
    private final TransactionFates fates;
    private final Watchdog watchdog;
    private final TransactionServer server;
    private final List<CommittedEntry> log = new ArrayList<>();
    private final List<Pending> pending = new ArrayList<>();
    private final List<TransactionRequest> late = new ArrayList<>();

    private Branches branches = new Branches(0, 0);
    private Deadline deadline = new Deadline(0);
    private boolean concurrent;
    private boolean forks;
    private boolean cutOff;
    private NodeId leader = HOST;
    private long term = 1;
    private long nanos;
    private long majorityFromNanos = Long.MAX_VALUE;
    private Lock lock = new Lock(0);
    private boolean grantedForGroup;

    /** A request for the lock that has to wait for other writers until the run is over. */
    private @Nullable CompletableFuture<WriteLock<List<StatementResult>>> lockRequest;

    CommitWorld(Path directory) {
        cluster = SqliteStateMachine.open(directory.resolve("cluster.sqlite"), ClusterLimits.DEFAULT);
        home = SqliteStateMachine.open(directory.resolve("home.sqlite"), ClusterLimits.DEFAULT);
        watchdog = new Watchdog(cluster);
        readers = new ReaderPool(home, watchdog, 1);
        fates = new LocalTransactionFates(NodeId.of(0), readers);
        server = new TransactionServer(
                this,
                cluster,
                SingleNode.NO_PEERS,
                watchdog,
                TransactionLimits.DEFAULT,
                0,
                this,
                task -> DaemonThreads.create("shared-writer", task));
        commit(CommandCodec.encode(new Command.Write(List.of(Statement.of("CREATE TABLE t(x)")), Command.Mode.EACH)));
        deliver();
    }

    /** Starts a new run. No fault happens until a COMMIT is requested. */
    void begin(Branches newBranches, Deadline newDeadline, boolean isConcurrent) {
        concurrent = isConcurrent;
        grantedForGroup = false;
        deadline = newDeadline;
        branches = newBranches;
        forks = false;
        cutOff = false;
        leader = HOST;
        deliver();
    }

    /** Keeps appended entries uncommitted until the given time has passed. */
    void commitsFrom(Duration later) {
        majorityFromNanos = nanos + later.toNanos();
    }

    /** Finishes everything that is in flight, with no more faults. */
    void settleAll() {
        forks = false;
        late.forEach(request -> server.handle(NodeId.of(1), request));
        late.clear();
        if (grantLock()) {
            lock.ended.join();
        }
        commitPending();
        nanos += LEADER_FORGETS_NANOS; // the leader forgets abandoned transactions too
        server.endOverdue();
    }

    boolean hasRow(int x) {
        StatementResult result = commit(CommandCodec.encode(new Command.Write(
                        List.of(Statement.of("SELECT count(*) FROM t WHERE x = " + x)), Command.Mode.EACH)))
                .get(0);
        return !((StatementResult.Rows) result).rows().get(0).get(0).equals(0L);
    }

    private int choose(int ways) {
        return forks ? branches.choose(ways) : 0;
    }

    /** Injects a fault, or none. This may happen between any two steps. */
    private void somethingHappens() {
        switch (choose(6)) {
            case 1 -> leaderForgets();
            case 2 -> changeLeader(true);
            case 3 -> changeLeader(false);
            case 4 -> {
                pushOut();
                leaderForgets();
            }
            case 5 -> cutOff = !cutOff;
            default -> {}
        }
        deliver();
    }

    private void leaderForgets() {
        nanos += Math.min(LEADER_FORGETS_NANOS, Math.max(0, deadline.nanoTime() - nanos));
        server.endOverdue(); // ends idle transactions
        server.endOverdue();
    }

    private void changeLeader(boolean entriesSurvive) {
        leader = OTHER;
        term++;
        server.endOverdue(); // ends the transactions that could write
        if (entriesSurvive) {
            commitPending();
        }
        log.add(new CommittedEntry(log.size() + 1L, term, null, ByteBuffer.allocate(0), null));
        cluster.apply(log.subList(log.size() - 1, log.size()));
        pending.forEach(lost -> lost.result.completeExceptionally(new ReplicaException.NoLeader("the leader changed")));
        pending.clear();
    }

    /** Pushes the COMMIT's key out of the database, as many other transactions would. */
    private void pushOut() {
        if (!lock.isOver()) {
            return; // the other transactions would wait for the lock
        }
        commitPending();
        IdempotencyKey other = IdempotencyKey.ofTransaction(UUID.randomUUID());
        IdempotencyKey ofUser = IdempotencyKey.of(other.text(), List.of(), false);
        for (IdempotencyKey key : List.of(other, ofUser)) {
            commit(CommandCodec.encode(new Command.Write(List.of(), Command.Mode.EACH, SessionValues.NONE, key)));
        }
        deliver();
        for (Path file : List.of(cluster.file(), home.file())) {
            try (Connection connection = DriverManager.getConnection("jdbc:sqlite:" + file);
                    java.sql.Statement statement = connection.createStatement()) {
                for (String table : List.of("_lightraft_recent_keys", "_lightraft_keys")) {
                    statement.execute(
                            "DELETE FROM " + table + " WHERE number < (SELECT max(number) FROM " + table + ")");
                }
            } catch (SQLException e) {
                throw new IllegalStateException(e);
            }
        }
    }

    private List<StatementResult> commit(byte[] command) {
        long index = log.size() + 1L;
        EntryHeader header =
                new EntryHeader(1, 1_700_000_000_000L + index + nanos / 1_000_000, index, new UUID(1, 2), index);
        log.add(new CommittedEntry(index, term, header, ByteBuffer.wrap(command), null));
        return cluster.apply(log.subList(log.size() - 1, log.size())).get(0);
    }

    private void commitPending() {
        List<Pending> committed = List.copyOf(pending);
        pending.clear();
        committed.forEach(entry -> entry.result.complete(commit(entry.command)));
    }

    private void deliver() {
        int applied = (int) home.appliedIndex();
        if (!cutOff && applied < log.size()) {
            home.apply(List.copyOf(log.subList(applied, log.size())));
        }
    }

    // The environment of the session's node.

    @Override
    public TransactionTime time() {
        return this;
    }

    @Override
    public TransactionFates fates() {
        return fates;
    }

    @Override
    public @Nullable NodeId leader() {
        return cutOff ? null : leader;
    }

    @Override
    public boolean leadsStill(NodeId host, long ofTerm) {
        return !cutOff && leader.equals(host) && term == ofTerm;
    }

    @Override
    public TransactionReply ask(
            NodeId host, TransactionRequest request, Duration patience, Supplier<@Nullable TransactionReply> otherwise)
            throws IOException {
        forks = request.kind() == Kind.COMMIT;
        long end = nanos + patience.toNanos();
        somethingHappens();
        int fate = cutOff ? 1 : choose(4);
        if (fate == 1) { // the request is lost
            nanos = Math.max(nanos, end);
            throw new IOException("lost");
        }
        if (fate == 3) {
            late.add(request);
            nanos += Math.max(0, end - nanos) / 2;
            throw new IOException("late");
        }
        long left = Math.min(request.timeout().toNanos(), Math.max(0, end - nanos));
        TransactionReply reply = server.handle(NodeId.of(1), request.within(Duration.ofNanos(left)));
        if (fate == 2) { // the request is done, but its answer is lost
            somethingHappens();
            TransactionReply other = otherwise.get();
            if (other != null) {
                return other;
            }
            nanos += Math.max(0, end - nanos) / 2;
            throw new IOException("answer lost");
        }
        return reply;
    }

    @Override
    public void send(NodeId host, TransactionRequest request) {
        server.handle(NodeId.of(1), request);
    }

    @Override
    public void waitUntilApplied(long index, Duration timeout) {
        deliver();
        nanos += cutOff ? timeout.toNanos() : 0;
    }

    @Override
    public boolean catchUp(Duration timeout) {
        somethingHappens();
        if (cutOff) {
            nanos += timeout.toNanos();
            return false;
        }
        commitPending(); // no later entry can commit before these
        deliver();
        return true;
    }

    // Time.

    @Override
    public long nanoTime() {
        return nanos;
    }

    @Override
    public void pause(long pause) {
        nanos += HURRY * pause;
        deliver();
    }

    @Override
    public <T> T await(CompletableFuture<T> future, long patience) throws TimeoutException {
        if (!forks) {
            return future.join(); // a statement waits for the shared writer's thread
        }
        if (grantedForGroup) {
            awaitGroup(future);
        }
        if (future.isDone()) {
            return future.join();
        }
        nanos += patience;
        if (nanos >= majorityFromNanos) {
            commitPending();
            deliver();
        }
        throw new TimeoutException();
    }

    // The leader's replica.

    @Override
    public CompletableFuture<List<StatementResult>> propose(byte[] command, Duration timeout) {
        return CompletableFuture.completedFuture(commit(command));
    }

    @Override
    public CompletableFuture<Long> readIndex(Duration timeout) {
        return CompletableFuture.completedFuture((long) log.size());
    }

    @Override
    public CompletableFuture<WriteLock<List<StatementResult>>> lockWrites(Duration timeout) {
        CompletableFuture<WriteLock<List<StatementResult>>> request = new CompletableFuture<>();
        lockRequest = request;
        if (choose(2) == 0) {
            grantLock();
        }
        return request;
    }

    /** Returns false if nobody was waiting for the lock. */
    private boolean grantLock() {
        CompletableFuture<WriteLock<List<StatementResult>>> request = lockRequest;
        if (request == null) {
            return false;
        }
        lockRequest = null;
        lock = new Lock(term);
        grantedForGroup = concurrent;
        return request.complete(lock);
    }

    /** A group is checked on another thread. Waits for that, so that the run stays a sequence of steps. */
    private void awaitGroup(CompletableFuture<?> answer) {
        grantedForGroup = false;
        lock.ended.join();
        if (choose(2) == 0) {
            commitPending();
        }
        if (pending.isEmpty()) {
            answer.join();
        }
    }

    @Override
    public ReplicaStatus status() {
        NodeRole role = leader.equals(HOST) ? NodeRole.LEADER : NodeRole.FOLLOWER;
        return new ReplicaStatus(
                HOST, role, term, leader, 0, 0, 0, 0, 0, true, null, null, null, ReplicaStatus.Counts.NONE, List.of());
    }

    private final class Lock implements WriteLock<List<StatementResult>> {

        private final long ofTerm;
        private final CompletableFuture<Void> ended = new CompletableFuture<>();

        Lock(long ofTerm) {
            this.ofTerm = ofTerm;
        }

        @Override
        public long term() {
            return ofTerm;
        }

        @Override
        public CompletableFuture<List<StatementResult>> append(byte[] command, boolean last) {
            if (isOver()) {
                return CompletableFuture.failedFuture(new ReplicaException.NoLeader("it had lost the right to write"));
            }
            if (last) {
                release();
            }
            Pending entry = new Pending(command, new CompletableFuture<>());
            pending.add(entry);
            if (majorityFromNanos == Long.MAX_VALUE && choose(2) == 0) {
                commitPending();
            }
            return entry.result;
        }

        @Override
        public List<CompletableFuture<List<StatementResult>>> appendAll(List<LongFunction<byte[]>> commands) {
            Pending entry = new Pending(commands.get(0).apply(log.size()), new CompletableFuture<>());
            pending.add(entry);
            release();
            return List.of(entry.result);
        }

        @Override
        public CompletableFuture<Optional<WriteLock<List<StatementResult>>>> lockNext() {
            return CompletableFuture.completedFuture(Optional.empty());
        }

        @Override
        public boolean isContended() {
            return false;
        }

        @Override
        public boolean isOver() {
            return ended.isDone() || term != ofTerm;
        }

        @Override
        public void release() {
            ended.complete(null);
        }
    }

    @Override
    public void close() {
        server.close();
        readers.close();
        watchdog.close();
        home.close();
        cluster.close();
    }
}
