package io.lightraft.sql.transaction;

import io.lightraft.common.DaemonThreads;
import io.lightraft.common.LargeJson;
import io.lightraft.common.NodeId;
import io.lightraft.common.RepeatedTask;
import io.lightraft.node.api.Deadline;
import io.lightraft.node.api.PeerCalls;
import io.lightraft.node.api.ReplicaException;
import io.lightraft.node.api.Replicator;
import io.lightraft.sql.apply.SqliteStateMachine;
import io.lightraft.sql.command.StatementResult;
import io.lightraft.sql.connection.FileUser;
import io.lightraft.sql.connection.WorkMeter;
import io.lightraft.sql.memory.HeapBudget;
import io.lightraft.sql.memory.HeapCost;
import io.lightraft.sql.text.Isolation;
import io.lightraft.sql.transaction.commit.GroupCheck;
import io.lightraft.sql.transaction.commit.GroupCommit;
import io.lightraft.sql.transaction.commit.Pacing;
import io.lightraft.sql.transaction.connection.SharedWriter;
import io.lightraft.sql.transaction.connection.TransactionConnections;
import io.lightraft.sql.transaction.connection.UnseenWrites;
import io.lightraft.sql.transaction.leader.LeaderServices;
import io.lightraft.sql.transaction.leader.LeaderTransaction;
import io.lightraft.sql.transaction.leader.Slot;
import io.lightraft.sql.transaction.leader.TransactionState.Queued;
import io.lightraft.sql.transaction.lock.RowLocks;
import io.lightraft.sql.transaction.outcome.EndReason;
import io.lightraft.sql.transaction.outcome.Ending;
import io.lightraft.sql.transaction.protocol.RequestDeadline;
import io.lightraft.sql.transaction.protocol.TransactionCodec;
import io.lightraft.sql.transaction.protocol.TransactionReply;
import io.lightraft.sql.transaction.protocol.TransactionReply.Status;
import io.lightraft.sql.transaction.protocol.TransactionRequest;
import io.lightraft.sql.transaction.protocol.TransactionRequest.RowLocking;
import io.lightraft.sql.transaction.protocol.TransactionTime;
import io.lightraft.sql.transaction.replay.LocklessWrites;
import io.lightraft.sql.transaction.replay.RecordServices;
import io.lightraft.sql.transaction.replay.SharedPlans;
import io.lightraft.sql.transaction.replay.TableChanges;
import io.lightraft.sql.transaction.replay.TransactionRecord;
import io.lightraft.sql.transaction.report.TransactionReport;
import io.lightraft.sql.transaction.report.TransactionReport.LockWaits;
import io.lightraft.sql.transaction.report.TransactionReport.State;
import io.lightraft.sql.transaction.report.TransactionReport.Transaction;
import io.lightraft.sql.transaction.report.TransactionStats;
import io.lightraft.sql.transaction.rowid.RowidReservations;
import io.lightraft.sql.transaction.rowid.TransactionRowids;
import io.lightraft.sql.watchdog.Watchdog;
import java.io.IOException;
import java.time.Duration;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the interactive transactions of all sessions of the cluster while this node leads. Keeps their
 * connections, and ends those that take too long. Thread-safe.
 */
public final class TransactionServer implements FileUser, AutoCloseable {

    /** The most interactive transactions that can be open at once. */
    public static final int MAX_OPEN = TransactionSlots.MAX_OPEN;

    private static final Logger log = LoggerFactory.getLogger(TransactionServer.class);

    private static final TransactionReply NOT_ADMITTED =
            TransactionReply.of(Status.GONE, "its node lacks a change of the users or views");

    private static final long POLL_MILLIS = 50;
    private static final Duration END_TIMEOUT = Duration.ofSeconds(2);

    /**
     * How long the outcome of a COMMIT is kept for repeated requests. Later, the session's node finds it in its own
     * state.
     */
    private static final Duration OUTCOME_LIFETIME = Duration.ofSeconds(60);

    /** Longer than a busy client pauses between statements, and far from the time after which it loses the write lock. */
    private static final Duration IDLE_HOLDER = Duration.ofMillis(250);

    private static final int MAX_OUTCOMES = 5_000;

    /** The heap that an open transaction takes besides its statements, mostly for its connection. */
    private static final long IDLE_TRANSACTION_BYTES = 32 << 10;

    private final Replicator<List<StatementResult>> replicator;
    private final SqliteStateMachine machine;
    private final TransactionCodec codec = new TransactionCodec();
    /** The transactions that are open, and those that are over but whose sessions don't know it yet. */
    private final Map<UUID, ServedTransaction> open = new ConcurrentHashMap<>();
    /** Its monitor makes the admission of a transaction atomic for a {@link TransactionDrain}. */
    private final Collection<ServedTransaction> admitted = open.values();
    /** The transactions whose COMMIT was answered, oldest first. */
    private final Map<UUID, ServedTransaction> answered = Collections.synchronizedMap(new LinkedHashMap<>() {
        @Override
        protected boolean removeEldestEntry(Map.Entry<UUID, ServedTransaction> eldest) {
            return size() > MAX_OUTCOMES;
        }
    });

    private final TransactionSlots slots = new TransactionSlots(TransactionSlots.INTERACTIVE_WAIT);
    private final Runnable stopCounting =
            HeapBudget.OF_PROCESS.countClients(() -> IDLE_TRANSACTION_BYTES * slots.taken());
    private final RowidReservations reservations = new RowidReservations();
    private final RowLocks rowLocks = new RowLocks();
    private final TransactionStats stats;
    private final TransactionConnections connections;
    private final TableChanges changes;
    private final LeaderServices services;
    private final TransactionTime time;
    private final ScheduledThreadPoolExecutor clock;
    /** The threads that append long transactions to the log, and ask other nodes. */
    private final ExecutorService appenders;

    private final BackgroundRequests background;
    private final Watchdog watchdog;
    private final OverdueTransactions overdue;
    private final AdmissionDigest admission;
    private final AtomicInteger replacedFiles = new AtomicInteger();
    private volatile boolean isReplacingFile;

    /** The last drain that has held transactions back. */
    private volatile Optional<TransactionDrain> drain = Optional.empty();

    /**
     * Creates the server, and starts checking for overdue transactions.
     *
     * @param machine must be closed after this server
     * @param peers sends requests to the path {@link UnseenWrites#PATH} of another node
     * @param minFreeBytes transactions with a running statement are ended when the disk has less space free
     */
    public TransactionServer(
            Replicator<List<StatementResult>> replicator,
            SqliteStateMachine machine,
            PeerCalls peers,
            Watchdog watchdog,
            TransactionLimits limits,
            long minFreeBytes) {
        this(
                replicator,
                machine,
                peers,
                watchdog,
                limits,
                minFreeBytes,
                TransactionTime.SYSTEM,
                task -> DaemonThreads.create("shared-writer-" + machine.file().getFileName(), task));
        RepeatedTask.start(clock, this::endOverdue, POLL_MILLIS, POLL_MILLIS);
    }

    /** Creates a server without a timer. It ends and forgets transactions only when {@link #endOverdue} is called. */
    TransactionServer(
            Replicator<List<StatementResult>> replicator,
            SqliteStateMachine machine,
            PeerCalls peers,
            Watchdog watchdog,
            TransactionLimits limits,
            long minFreeBytes,
            TransactionTime time,
            ThreadFactory writerThread) {
        this.time = time;
        stats = new TransactionStats(time, machine.analyzer()::isInSchema);
        this.replicator = replicator;
        this.machine = machine;
        machine.addUser(this);
        admission = new AdmissionDigest(machine);
        clock = new ScheduledThreadPoolExecutor(1, task -> thread(task, "transactions-"));
        appenders = Executors.newCachedThreadPool(task -> thread(task, "long-commit-"));
        this.watchdog = watchdog;
        background = new BackgroundRequests(machine.analyzer(), watchdog);
        connections = new TransactionConnections(machine, watchdog, time);
        machine.onRowWritten(reservations::canBeLostIn, reservations::written);
        changes = new TableChanges(machine, () -> slots.taken() > 0);
        LocklessWrites lockless = new LocklessWrites(new TableChanges(machine, () -> slots.taken() > 0));
        machine.beforeEachCommand((entry, command) -> {
            changes.willApply(entry, command);
            lockless.willApply(entry, command);
        });
        SharedWriter writer = new SharedWriter(connections, machine.writeGate(), writerThread);
        Supplier<GroupCheck> checks = () -> new GroupCheck(connections, reservations, stats, machine);
        services = new LeaderServices(
                replicator,
                connections,
                writer,
                new GroupCommit(replicator, writer, checks, stats, new Pacing(this::countActive, clock), time),
                new UnseenWrites(replicator, machine, peers, appenders, this::isLockHolderIdle),
                new RecordServices(
                        rowLocks,
                        new SharedPlans(),
                        connections,
                        changes,
                        lockless,
                        stats.replays(),
                        stats.fallbacks(),
                        machine.file(),
                        limits.recordedBytes(),
                        replicator::isLowOnDisk),
                stats,
                time,
                appenders,
                machine,
                limits.recordedBytes(),
                Duration.ofMillis(limits.contendedIdleMillis() / 2),
                minFreeBytes);
        overdue = new OverdueTransactions(services, limits);
        watchdog.wal().letReadersPassWhile(services.unseen()::isLockHolderIdle);
    }

    private boolean isLockHolderIdle() {
        long sinceNanos = time.nanoTime() - IDLE_HOLDER.toNanos();
        return open.values().stream()
                .anyMatch(
                        served -> served.transaction.state().writeLock().isPresent() && served.isIdleSince(sinceNanos));
    }

    /** Returns the meter of the connections that run transactions. */
    public WorkMeter meter() {
        return connections.meter();
    }

    public UnseenWrites unseenWrites() {
        return services.unseen();
    }

    /** See {@link Pacing.Active#count}. */
    private int countActive(long maxIdleNanos) {
        long sinceNanos = time.nanoTime() - maxIdleNanos;
        int active = slots.taken() - rowLocks.waiterCount();
        for (ServedTransaction served : open.values()) {
            if (served.isIdleSince(sinceNanos)) {
                active--;
            }
        }
        return active;
    }

    private Thread thread(Runnable task, String name) {
        return DaemonThreads.create(name + machine.file().getFileName(), task);
    }

    /**
     * Answers an encoded request from another node.
     *
     * @param from the sender's Raft id
     * @throws IOException if the bytes are not a request
     */
    public byte[] handle(NodeId from, byte[] request) throws IOException {
        try (HeapBudget.Claim heap = HeapBudget.OF_PROCESS.claim()) {
            TransactionRequest decoded;
            try {
                heap.add(HeapCost.ofBytes(request.length));
                decoded = codec.request(request);
                heap.add(Math.max(0, HeapCost.of(decoded.command().statements()) - HeapCost.ofBytes(request.length)));
            } catch (
                    ReplicaException refusal) { // never of a COMMIT, which is small. The session closes the transaction
                return codec.encode(TransactionReply.ofRollback(
                        reasonOfRefused(request, refusal).ending(), List.of(), 0));
            }
            return codec.encode(handle(from, decoded));
        }
    }

    /** The part of an encoded request that can be read without memory for its statements. */
    private record Named(UUID transaction) {}

    /** A transaction that fills the heap holds the write lock, and a retry of it would get no further. */
    private EndReason reasonOfRefused(byte[] request, ReplicaException refusal) {
        ServedTransaction served =
                open.get(LargeJson.MAPPER.readValue(request, Named.class).transaction());
        boolean isToBlame = served != null
                && served.transaction.state().writeLock().isPresent()
                && HeapBudget.OF_PROCESS.isFilledByOneTransaction();
        return isToBlame ? EndReason.HEAP_TOO_SMALL : EndReason.ofRefusedHeap(refusal);
    }

    /** Whether somebody waits for a transaction of this client, as {@link TransactionReport} names it, at that node. */
    boolean isAwaited(NodeId origin, String client) {
        return open.values().stream()
                .filter(served -> served.origin.equals(origin)
                        && served.transaction.client().equals(client))
                .anyMatch(overdue::isAwaited);
    }

    /**
     * @param origin the id of the session's node
     */
    TransactionReply handle(NodeId origin, TransactionRequest request) {
        if (request.kind() == TransactionRequest.Kind.CLOSE) {
            return closeForSession(request.transaction());
        }
        ServedTransaction served = find(request.transaction());
        TransactionReply reply = served != null ? answer(served, request) : begin(origin, request);
        // The query may have waited for the removal of its user. Only a result in pages runs it a second time.
        if (request.sequence() <= 2 && !reply.results().isEmpty() && !isAdmitted(request)) {
            closeForSession(request.transaction());
            return NOT_ADMITTED;
        }
        return reply;
    }

    private boolean isAdmitted(TransactionRequest request) {
        String admittedBy = request.options().admittedBy();
        return admittedBy.isEmpty() || admittedBy.equals(admission.current());
    }

    /** Answers NOT_LEADER if the transaction has given no reason to keep its statement from the next leader. */
    private TransactionReply closeForSession(UUID transaction) {
        ServedTransaction served = open.get(transaction);
        boolean mayBeStuck = served != null && served.mayBeStuck();
        if (served != null) {
            served.transaction.abort(EndReason.CLOSED_BY_SESSION.ending());
            if (served.request().isEmpty()) { // a running statement may have to be interrupted again
                open.remove(transaction);
            }
        }
        return TransactionReply.of(mayBeStuck ? Status.GONE : Status.NOT_LEADER, "");
    }

    /** Answers a request of a transaction that is not known here. Only its first request can open it. */
    private TransactionReply begin(NodeId origin, TransactionRequest request) {
        if (request.sequence() != 1) {
            return TransactionReply.of(Status.NOT_KNOWN, TransactionReply.FORGOTTEN);
        }
        if (!replicator.leadership().isLeader() || !replicator.admitsClients()) {
            return TransactionReply.of(Status.NOT_LEADER, "");
        }
        if (!isAdmitted(request)) {
            return NOT_ADMITTED;
        }
        int replacedBefore = replacedFiles.get();
        TransactionReply reply = openAndAnswer(origin, request);
        boolean wasFileReplaced = isReplacingFile || replacedFiles.get() != replacedBefore;
        // The client has seen nothing of the old file, so it can begin again on the new one.
        return wasFileReplaced && reply.status() == Status.GONE
                ? TransactionReply.of(Status.NOT_LEADER, reply.message())
                : reply;
    }

    private TransactionReply openAndAnswer(NodeId origin, TransactionRequest request) {
        RequestDeadline deadline = RequestDeadline.in(request.timeout(), time);
        Optional<ServedTransaction> served;
        try {
            served = open(origin, request, slots.take(request.options().purpose(), request.timeout()));
        } catch (ReplicaException.Busy e) {
            return TransactionReply.of(Status.GONE, String.valueOf(e.getMessage()));
        }
        if (served.isPresent()) {
            TransactionReply reply = answer(served.get(), request.within(deadline.remaining()));
            // The client has seen nothing of it, so it can begin again at the successor.
            return served.get().endIfDeposedWhileWaiting()
                    ? TransactionReply.of(
                            Status.NOT_LEADER, served.get().transaction.ending().message())
                    : reply;
        }
        drain.ifPresent(handover -> handover.awaitRelease(deadline.remaining()));
        return TransactionReply.of(Status.NOT_LEADER, "the leader was handing over until the deadline");
    }

    /**
     * Prepares a planned handover. The caller must close the drain.
     *
     * @param limit ends the drain early if it is less than {@link TransactionDrain#LIMIT}
     */
    public TransactionDrain newDrain(Duration limit) {
        return new TransactionDrain(admitted, time, limit, holding -> drain = Optional.of(holding));
    }

    /** Answers a session of this node. That reply can't get lost, so the transaction is forgotten once it is committed. */
    TransactionReply handleLocal(NodeId self, TransactionRequest request) {
        TransactionReply reply = handle(self, request);
        if (reply.status() == Status.COMMITTED) {
            answered.remove(request.transaction());
        }
        return reply;
    }

    private TransactionReply answer(ServedTransaction served, TransactionRequest request) {
        TransactionReply reply = background.answer(served, request);
        if (request.kind() == TransactionRequest.Kind.COMMIT && served.isSettled()) {
            answered.put(request.transaction(), served);
            open.remove(request.transaction());
        }
        return reply;
    }

    private @Nullable ServedTransaction find(UUID transaction) {
        ServedTransaction served = open.get(transaction);
        return served != null ? served : answered.get(transaction);
    }

    /** How many transactions are open here; none unless this node leads. May be called by any thread. */
    public long openTransactions() {
        return slots.taken();
    }

    public RowLocks rowLocks() {
        return rowLocks;
    }

    public TransactionStats stats() {
        return stats;
    }

    /** How many writes, statements and COMMITs are waiting for the write lock. */
    public int waitingForLock() {
        int writers = replicator.status().counts().waitingWriters();
        if (!stats.isLocked()) {
            return writers;
        }
        long commits = open.values().stream()
                .filter(served -> served.transaction.state() instanceof Queued)
                .count();
        // The COMMITs share one request for the lock, which is among the writers.
        return writers + services.writer().queueLength() + (int) Math.max(0, commits - 1);
    }

    SharedWriter sharedWriter() {
        return services.writer();
    }

    /** Describes the transactions for operators, without holding any of them up. */
    public TransactionReport report() {
        RowLocks locks = rowLocks();
        WaitGraph waits = new WaitGraph(open.values(), locks);
        List<Transaction> all = open.values().stream()
                .filter(served -> !served.hasEnded())
                .map(served -> served.describe(waits))
                .sorted(Comparator.comparingLong(Transaction::ageMillis).reversed())
                .toList();
        return new TransactionReport(
                replicator.status().nodeId().index(),
                all.stream().filter(one -> one.lockMillis() != null).findAny().orElse(null),
                waitingForLock(),
                LockWaits.of(stats.lockWaits()),
                all,
                stats.conflicts().report(),
                stats.groups(),
                stats.locks().report(),
                new TransactionReport.RowLockTotals(
                        locks.size(),
                        locks.waiterCount(),
                        LockWaits.of(locks.waitTimes()),
                        locks.deadlocks(),
                        locks.escalations()));
    }

    /**
     * Rolls a transaction back for an operator.
     *
     * @return the transaction as it was, or null if it is not open
     * @throws ReplicaException.Busy if it is committing
     */
    public @Nullable Transaction rollBack(UUID id) {
        ServedTransaction served = open.values().stream()
                .filter(one -> one.transaction.id().equals(id))
                .findAny()
                .orElse(null);
        if (served == null) {
            return null;
        }
        Transaction was = served.describe(new WaitGraph(open.values(), rowLocks()));
        if (was.state() != State.COMMITTING && served.transaction.rollBack(EndReason.ENDED_BY_OPERATOR.ending())) {
            log.info("An operator rolled back transaction {} of {}", id, was.client());
            return was;
        } else if (served.activity() == State.COMMITTING) {
            throw new ReplicaException.Busy("transaction " + id + " is already committing, and can't be rolled back.");
        }
        return null;
    }

    /** Returns an id for operators. The transaction's name is the key of its COMMIT, and must stay hidden from other users. */
    private static UUID newShownId() {
        ThreadLocalRandom random = ThreadLocalRandom.current();
        return new UUID(random.nextLong(), random.nextLong());
    }

    String admissionDigest() {
        return admission.current();
    }

    long appliedIndex() {
        return machine.appliedIndex();
    }

    /** Empty if the transaction is left to the next leader. */
    private synchronized Optional<ServedTransaction> open(NodeId origin, TransactionRequest request, Slot slot) {
        ServedTransaction known = find(request.transaction());
        if (known != null) {
            slot.free();
            return Optional.of(known);
        }
        Ending closedFor = connections.closedFor();
        if (closedFor != null) {
            slot.free();
            throw new ReplicaException.Busy(closedFor.message());
        }
        synchronized (admitted) {
            if (drain.filter(handover -> handover.holds(request.options())).isPresent()
                    || !replicator.leadership().isLeader()) {
                slot.free();
                return Optional.empty();
            }
            return Optional.of(admit(origin, request, slot));
        }
    }

    private ServedTransaction admit(NodeId origin, TransactionRequest request, Slot slot) {
        RowLocks.Locker locker = rowLocks.newLocker(newShownId());
        LeaderTransaction transaction =
                new LeaderTransaction(locker, request.options().client(), newRecord(request, locker), services, slot);
        ServedTransaction served = new ServedTransaction(origin, transaction, request.options(), services);
        open.put(request.transaction(), served);
        return served;
    }

    private TransactionRecord newRecord(TransactionRequest first, RowLocks.Locker locker) {
        Isolation isolation =
                first.options().rowLocking() == RowLocking.OFF ? Isolation.SERIALIZABLE : Isolation.READ_COMMITTED;
        return new TransactionRecord(
                isolation,
                first.command().session(),
                isolation == Isolation.SERIALIZABLE
                        ? new TransactionRowids(reservations)
                        : new TransactionRowids(reservations, locker),
                locker,
                services.records());
    }

    /** Ends overdue transactions, and forgets those that have long been over. */
    void endOverdue() {
        long now = time.nanoTime();
        List<ServedTransaction> oldestFirst = open.values().stream()
                .sorted(Comparator.comparingLong(served -> served.startNanos - now))
                .toList();
        overdue.endAmong(oldestFirst, now);
        open.values().removeIf(served -> isForgettable(served, now));
        synchronized (answered) {
            Iterator<ServedTransaction> oldest = answered.values().iterator();
            while (oldest.hasNext() && isForgettable(oldest.next(), now)) {
                oldest.remove();
            }
        }
        connections.shrink();
        machine.writeGate().setBlocker(WriteBlockers.find(open.values(), watchdog, now));
    }

    /** A forgotten transaction is never appended; its session's node relies on that. */
    private static boolean isForgettable(ServedTransaction served, long nowNanos) {
        return served.isSettled() && nowNanos - served.usedNanos() > OUTCOME_LIFETIME.toNanos();
    }

    @Override
    public void suspend() {
        isReplacingFile = true;
        endAll(EndReason.FILE_REPLACED.ending());
    }

    @Override
    public void resume() {
        machine.writeGate().nextGeneration(); // a connection that comes back late has the old file
        connections.reopen();
        replacedFiles.incrementAndGet();
        isReplacingFile = false;
    }

    /** Ends all transactions, and closes their connections to the database file. */
    private void endAll(Ending reason) {
        synchronized (this) {
            connections.close(reason);
        }
        Deadline deadline = Deadline.in(END_TIMEOUT);
        try {
            do {
                if (deadline.hasPassed()) {
                    log.warn("A transaction on {} is stuck in a call that SQLite can't interrupt", machine.file());
                    return;
                }
                open.values().forEach(served -> served.transaction.abort(reason));
            } while (!connections.awaitClosed(POLL_MILLIS));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public void close() {
        if (!clock.isShutdown()) {
            endAll(EndReason.LEADER_STOPPING.ending());
            clock.shutdownNow();
            stopCounting.run();
            appenders.shutdown();
            services.writer().close();
        }
    }
}
