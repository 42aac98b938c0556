package io.lightraft.sql;

import io.lightraft.common.NodeId;
import io.lightraft.node.FreeLock;
import io.lightraft.node.api.Member;
import io.lightraft.node.api.NodeRole;
import io.lightraft.node.api.PeerCalls;
import io.lightraft.node.api.ReadPoint;
import io.lightraft.node.api.ReplicaException;
import io.lightraft.node.api.ReplicaStatus;
import io.lightraft.node.api.Replicator;
import io.lightraft.node.api.WriteLock;
import io.lightraft.node.api.state.CommittedEntry;
import io.lightraft.sql.apply.Log;
import io.lightraft.sql.apply.SqliteStateMachine;
import io.lightraft.sql.command.StatementResult;
import io.lightraft.sql.connection.ClusterLimits;
import io.lightraft.sql.transaction.TransactionClient;
import io.lightraft.sql.transaction.TransactionLimits;
import io.lightraft.sql.transaction.TransactionServer;
import io.lightraft.sql.watchdog.Watchdog;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A real state machine with readers, and a log that commits at once. It can be made to lag like a follower. */
public final class SingleNode implements Replicator<List<StatementResult>>, AutoCloseable {

    public static final PeerCalls NO_PEERS = (id, question, timeout) -> {
        throw new IOException("there is no other node");
    };

    /** Why the node is in quarantine; null if it is not. */
    public volatile @Nullable String quarantine;

    public final SqliteStateMachine machine;
    public final Watchdog watchdog;
    final ReaderPool readers;
    public final TransactionServer transactions;
    public final Database database;
    final RequestLog requests = new RequestLog(Duration.ZERO, name -> false);
    final List<CommittedEntry> unapplied = new ArrayList<>();
    /** All entries applied so far, so that another node can apply them. */
    public final List<CommittedEntry> committed = new ArrayList<>();

    NodeRole role = NodeRole.LEADER;

    @Nullable
    Duration leaderContactAge;

    boolean ready = true;

    /** Whether the {@link #unapplied} entries are applied only once somebody waits for several seconds. */
    boolean appliesSlowly;

    /** The outcome of a wait that is too short for that. */
    Supplier<CompletableFuture<Long>> shortWaits =
            () -> CompletableFuture.failedFuture(new ReplicaException.NoLeader("still catching up"));

    /** Reaches the {@link #otherMembers}. */
    PeerCalls peer = NO_PEERS;

    List<Integer> otherMembers = List.of();

    public boolean quorum = true;
    /** Nobody gets the write lock until this future completes. */
    public CompletableFuture<?> othersWrite = CompletableFuture.completedFuture(null);

    public @Nullable WriteLock<List<StatementResult>> lastLock;
    /** Whether repeatable commands are proposed twice, as after a snapshot that may contain them. */
    boolean repeats;
    /** Whether the node accepts writes and never answers. */
    boolean mute;

    /** Runs before each proposal is accepted. */
    public Runnable onProposal = () -> {};

    /** Runs while a read waits for the node to catch up. */
    public volatile Runnable onReadIndex = () -> {};

    /** The time that the last proposal asked for, beyond its timeout. */
    Duration lastApplyTime = Duration.ZERO;

    int proposals;
    volatile int readIndexes;
    private final Log log;
    private @Nullable RuntimeException nextFailure;

    public SingleNode(Path directory, int readerCount) {
        this(directory, readerCount, ClusterLimits.DEFAULT);
    }

    SingleNode(Path directory, int readerCount, ClusterLimits seed) {
        this(directory, readerCount, seed, TransactionLimits.DEFAULT);
    }

    public SingleNode(Path directory, int readerCount, ClusterLimits seed, TransactionLimits limits) {
        Path file = directory.resolve("data/lightraft-0.sqlite");
        machine = SqliteStateMachine.open(file, seed);
        log = new Log(machine.applied().index());
        watchdog = new Watchdog(machine);
        readers = new ReaderPool(machine, watchdog, readerCount);
        transactions = new TransactionServer(
                this, machine, (id, question, timeout) -> peer.call(id, question, timeout), watchdog, limits, 0);
        database = new Database(
                new Database.Cluster(
                        this,
                        new TransactionClient(
                                NodeId.of(0),
                                this,
                                transactions,
                                (id, json, timeout) -> new byte[0],
                                Runnable::run,
                                new LocalTransactionFates(NodeId.of(0), readers)),
                        (id, json, timeout) -> new byte[0],
                        machine.rules().inForce()),
                readers,
                limits,
                requests);
    }

    /** Adds an entry that is committed but not yet applied on this node. */
    public void commitElsewhere(String... statements) {
        unapplied.add(log.entry(statements));
    }

    /** Makes the next proposal fail with this exception, without being applied. */
    public synchronized void failNextProposal(RuntimeException failure) {
        nextFailure = failure;
    }

    public void catchUp() {
        if (unapplied.isEmpty()) {
            return; // even an empty batch would end the transaction that holds the write lock
        }
        machine.apply(List.copyOf(unapplied));
        committed.addAll(unapplied);
        unapplied.clear();
    }

    @Override
    public CompletableFuture<WriteLock<List<StatementResult>>> lockWrites(Duration timeout) {
        return othersWrite.thenApply(
                done -> lastLock = new FreeLock<>(command -> propose(command, timeout), machine::appliedIndex));
    }

    @Override
    public synchronized CompletableFuture<List<StatementResult>> propose(byte[] command, Duration timeout) {
        if (!quorum) {
            return CompletableFuture.failedFuture(new ReplicaException.NoLeader("no quorum: 1 of 2 voters reachable"));
        }
        RuntimeException failure = nextFailure;
        if (failure != null) {
            nextFailure = null;
            return CompletableFuture.failedFuture(failure);
        }
        proposals++;
        onProposal.run();
        if (mute) {
            return new CompletableFuture<>();
        }
        catchUp();
        CommittedEntry entry = log.entry(command);
        committed.add(entry);
        return CompletableFuture.completedFuture(machine.apply(List.of(entry)).get(0));
    }

    @Override
    public CompletableFuture<List<StatementResult>> proposeRepeatable(byte[] command, Duration timeout) {
        CompletableFuture<List<StatementResult>> first = propose(command, timeout);
        return repeats ? propose(command, timeout) : first;
    }

    @Override
    public CompletableFuture<List<StatementResult>> propose(
            byte[] command, boolean repeatable, Duration timeout, Duration applyTime) {
        lastApplyTime = applyTime;
        return repeatable ? proposeRepeatable(command, timeout) : propose(command, timeout);
    }

    @Override
    public synchronized CompletableFuture<Long> readIndex(Duration timeout) {
        if (!quorum) {
            return CompletableFuture.failedFuture(new ReplicaException.NoLeader("no quorum: 1 of 2 voters reachable"));
        }
        readIndexes++;
        onReadIndex.run();
        catchUp();
        return CompletableFuture.completedFuture(machine.appliedIndex());
    }

    @Override
    public CompletableFuture<ReadPoint> readPoint(Duration timeout) {
        if (!appliesSlowly || unapplied.isEmpty()) {
            return Replicator.super.readPoint(timeout);
        }
        List<ReadPoint.Pending> pending = unapplied.stream()
                .map(entry -> new ReadPoint.Pending(entry.index(), entry.term(), entry.command()))
                .toList();
        return CompletableFuture.completedFuture(
                new ReadPoint(pending.get(pending.size() - 1).index(), pending));
    }

    @Override
    public CompletableFuture<Long> awaitReadPoint(ReadPoint point, Duration timeout) {
        return appliesSlowly && timeout.toSeconds() <= 1 ? shortWaits.get() : readIndex(timeout);
    }

    @Override
    public @Nullable String quarantine() {
        return quarantine;
    }

    @Override
    public ReplicaStatus status() {
        return new ReplicaStatus(
                NodeId.of(0),
                role,
                1,
                NodeId.of(0),
                0,
                0,
                0,
                0,
                0,
                ready,
                null,
                null,
                null,
                ReplicaStatus.Counts.NONE,
                otherMembers.stream()
                        .map(index -> new Member(NodeId.of(index), "127.0.0.1:1", "127.0.0.1:2", "127.0.0.1:3"))
                        .map(member -> new ReplicaStatus.MemberStatus(member, true, false, null, null, true))
                        .toList());
    }

    @Override
    public @Nullable Duration leaderContactAge() {
        return leaderContactAge;
    }

    @Override
    public void close() {
        transactions.close();
        readers.close();
        watchdog.close();
        machine.close();
    }
}
