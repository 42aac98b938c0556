package io.lightraft.sql.transaction.leader;

import io.lightraft.node.api.ReplicaException;
import io.lightraft.node.api.WriteLock;
import io.lightraft.sql.apply.CommandExecutor.TransactionLost;
import io.lightraft.sql.command.StatementResult;
import io.lightraft.sql.connection.WriteGate;
import io.lightraft.sql.memory.HeapBudget;
import io.lightraft.sql.transaction.commit.GroupCommit;
import io.lightraft.sql.transaction.connection.TransactionConnection;
import io.lightraft.sql.transaction.leader.TransactionState.Committing;
import io.lightraft.sql.transaction.leader.TransactionState.Connected;
import io.lightraft.sql.transaction.leader.TransactionState.Ended;
import io.lightraft.sql.transaction.leader.TransactionState.Exclusive;
import io.lightraft.sql.transaction.leader.TransactionState.Optimistic;
import io.lightraft.sql.transaction.leader.TransactionState.Queued;
import io.lightraft.sql.transaction.leader.TransactionState.Reading;
import io.lightraft.sql.transaction.leader.TransactionState.Stale;
import io.lightraft.sql.transaction.leader.TransactionState.Starting;
import io.lightraft.sql.transaction.lock.RowLocks;
import io.lightraft.sql.transaction.outcome.Conflict;
import io.lightraft.sql.transaction.outcome.EndReason;
import io.lightraft.sql.transaction.outcome.Ending;
import io.lightraft.sql.transaction.outcome.TransactionEndedException;
import io.lightraft.sql.transaction.protocol.RequestDeadline;
import io.lightraft.sql.transaction.replay.RecordState;
import io.lightraft.sql.transaction.replay.ReplayBudget.Retention;
import io.lightraft.sql.transaction.replay.Replayer;
import io.lightraft.sql.transaction.replay.TransactionRecord;
import io.lightraft.sql.transaction.report.HeldLock;
import io.lightraft.sql.transaction.report.TransactionReport.Mode;
import io.lightraft.sql.transaction.report.WaitReason;
import io.lightraft.sql.transaction.statement.GeneratedRowids;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Owns a transaction on the leader: its {@link TransactionState}, its record, and what its statement is waiting for.
 * Its writes are always rolled back here. Only the record lasts, which every node applies.
 *
 * <p>Statements come one at a time. Any thread may look at it or {@link #rollBack roll it back}; the statement's thread
 * then gets a {@link TransactionEndedException}.
 */
public final class LeaderTransaction implements GroupCommit.Candidate {

    /** A statement's wait for others. Completing {@code wakeUp} ends it. */
    public record Wait(WaitReason reason, long sinceNanos, CompletableFuture<?> wakeUp) {}

    /** Something that runs on a connection. */
    interface Action<T> {
        T run(TransactionConnection connection) throws SQLException, TransactionLost, TransactionEndedException;
    }

    /** One of the ways to run and check all statements. */
    interface Replay {
        void run(Replayer replayer) throws SQLException, TransactionEndedException;
    }

    /** Where its statement stands with the shared writer, which its own thread waits for. */
    private enum Turn {
        NONE,
        QUEUED,
        RUNNING
    }

    private final UUID id;
    private final String client;
    private final LeaderServices leader;
    private final RowLocks.Locker locker;
    private final Slot slot;
    private final HeapBudget.Claim heap = HeapBudget.OF_PROCESS.claim();

    /** Changed only by {@link #tryMove}. */
    private volatile TransactionState state = new Starting();

    private volatile Mode mode;

    /** Dropped at the end, as this object is kept for repeated requests. */
    private volatile @Nullable TransactionRecord record;

    /** The borrowed connection on which a query is being read in pages. */
    private volatile @Nullable ConnectionLease paging;

    /** The connection on which a statement is running, which need not be that of the state. */
    private volatile @Nullable ConnectionLease inUse;

    private volatile @Nullable Wait wait;
    private volatile long waitEndNanos;
    private volatile String statement = "";

    private volatile Turn turn = Turn.NONE;

    /** When it last stopped waiting for other transactions. */
    private volatile OptionalLong blockedUntilNanos = OptionalLong.empty();

    /**
     * @param locker has the id by which operators know it
     * @param client who uses its session, and from where
     * @param slot is freed when it is rolled back or handed to the log
     */
    public LeaderTransaction(
            RowLocks.Locker locker, String client, TransactionRecord record, LeaderServices leader, Slot slot) {
        this.locker = locker;
        id = locker.transaction();
        this.client = client;
        this.record = record;
        mode = record.locksRows() ? Mode.READ_COMMITTED : Mode.DEFAULT;
        this.leader = leader;
        this.slot = slot;
        waitEndNanos = leader.time().nanoTime();
    }

    // The moves.

    /** The one place where the state changes. Returns false if another thread has changed it first. */
    private boolean tryMove(TransactionState from, TransactionState to) {
        synchronized (this) {
            if (state != from || from instanceof Ended) {
                return false;
            } else if (!from.mayBecome(to)) {
                throw new IllegalStateException("a transaction can't go from " + from + " to " + to);
            }
            state = to;
        }
        release(from, to);
        return true;
    }

    /** Moves on, unless the transaction was rolled back: that is the only move that other threads make meanwhile. */
    private void move(TransactionState to) throws TransactionEndedException {
        if (!tryMove(state, to)) {
            throw ended();
        }
    }

    /** Releases what one state held and the next one doesn't. */
    private void release(TransactionState from, TransactionState to) {
        if (from.isOpen() && !to.isOpen()) {
            slot.free();
        }
        if (from instanceof Connected before && !holds(to, before.connection())) {
            before.connection().close();
        }
        if (to instanceof Ended end) {
            TransactionRecord recorded = Objects.requireNonNull(record);
            record = null;
            releaseHeap();
            new SequenceDraw(this, leader).releaseRowids(recorded, end.ending().reason() == EndReason.COMMITTED);
            recorded.close();
            locker.close();
            closePages();
            stopStatement();
        }
        if (to.writeLock().isEmpty()) {
            from.writeLock().ifPresent(held -> held.lock().release());
        }
    }

    private static boolean holds(TransactionState state, ConnectionLease lease) {
        return state instanceof Connected connected && connected.connection() == lease;
    }

    /** Returns its own connection. If it has none yet, it becomes {@link Reading}. */
    private ConnectionLease ownConnection() throws SQLException, TransactionEndedException {
        if (state instanceof Connected connected) {
            return connected.connection();
        }
        ConnectionLease reader = borrowReader();
        try {
            move(new Reading(reader));
            return reader;
        } finally {
            closeUnlessHeld(reader);
        }
    }

    /** Gives up its snapshot, to write without the write lock. */
    void becomeOptimistic(long term) throws TransactionEndedException {
        move(new Optimistic(term));
    }

    /** Gives up the write lock, and becomes {@link Optimistic}. See {@link RecordState#canWait}. */
    void releaseLock() throws SQLException, TransactionLost, TransactionEndedException {
        move(onOwnConnection(connection -> {
            if (!record().state().canWait()) {
                throw new IllegalStateException("a transaction that can't be replayed must keep the write lock");
            }
            new GeneratedRowids(record(), connection).keepForReplays();

            return new Optimistic(term());
        }));
    }

    /**
     * Continues with the write lock. If others have written since its last statement, all its statements run again. After a
     * failure its state is unchanged, and the caller must release the lock.
     *
     * @throws ConflictException if an answer has changed
     * @throws ReplicaException.Busy if the database stayed in use
     */
    void becomeExclusive(
            WriteLock<List<StatementResult>> lock,
            ExecutionPolicy.Escalate reason,
            Replay replay,
            RequestDeadline deadline)
            throws SQLException, TransactionLost, TransactionEndedException {
        if (state instanceof Optimistic optimistic && optimistic.term() != lock.term()) {
            throw EndReason.LEADER_CHANGED.exception();
        }
        boolean withHooks = record().state() == RecordState.WRITE_SET && !reason.isForStatement();
        ConnectionLease writer = openWriter(withHooks, deadline);
        try {
            if (!holds(state, writer)) {
                use(writer, connection -> {
                    replay.run(new Replayer(record(), connection));
                    return connection;
                });
            }
            HeldLock held = new HeldLock(
                    lock, reason.causedBy(statement()), leader.time().nanoTime());
            move(new Exclusive(writer, held));
            leader.stats().tookLock(held);
        } finally {
            closeUnlessHeld(writer);
        }
    }

    /** Returns a connection that may write until it is closed: its own if that has the latest snapshot, or a new one. */
    private ConnectionLease openWriter(boolean withHooks, RequestDeadline deadline)
            throws SQLException, TransactionLost, TransactionEndedException {
        WriteGate gate = leader.machine().writeGate();
        if (!gate.enter(deadline.remaining())) {
            throw new ReplicaException.Busy("busy: timed out waiting for the database");
        }
        ConnectionLease writer = null;
        try {
            boolean isUpgraded = state instanceof Reading && onOwnConnection(TransactionConnection::takeWriteLock);
            writer = isUpgraded
                    ? ownConnection()
                    : lease(leader.connections().beginWriting(record().session(), withHooks));
            return writer;
        } finally {
            if (writer == null) {
                gate.leave();
            } else {
                writer.afterReturn(gate::leave);
            }
        }
    }

    void becomeStale(Conflict conflict) throws SQLException, TransactionEndedException {
        move(new Stale(ownConnection(), conflict));
    }

    void becomeQueued() throws TransactionEndedException {
        move(new Queued(term()));
    }

    @Override
    public void handOver() throws TransactionEndedException {
        move(new Committing(term(), state.writeLock()));
    }

    /** Ends it with the outcome of its COMMIT, unless it was rolled back before. */
    void finishCommit(Ending outcome) {
        endIf(current -> !(current instanceof Ended), outcome);
    }

    /**
     * Rolls it back, and stops its statement. The first reason counts.
     *
     * @return false if it had already ended, or was handed to the log
     */
    public boolean rollBack(Ending ending) {
        return endIf(TransactionState::isOpen, ending);
    }

    /** Like {@link #rollBack}, but also stops a long COMMIT whose last part is not in the log yet. */
    public void abort(Ending ending) {
        if (!rollBack(ending)) {
            stopStatement();
            state.writeLock().ifPresent(held -> held.lock().release());
        }
    }

    private boolean endIf(Predicate<TransactionState> mayEnd, Ending ending) {
        for (TransactionState current = state; mayEnd.test(current); current = state) {
            if (tryMove(current, new Ended(current.term(), ending))) {
                return true;
            }
        }
        return false;
    }

    private void stopStatement() {
        ConnectionLease running = inUse;
        if (running != null) {
            running.close();
        }
        currentWait().ifPresent(current -> current.wakeUp.complete(null));
    }

    // Statements.

    /** Runs an action on its own connection. */
    <T> T onOwnConnection(Action<T> action) throws SQLException, TransactionLost, TransactionEndedException {
        return use(ownConnection(), action);
    }

    /** Runs an action on a borrowed connection, which sees what is committed and none of the transaction's writes. */
    <T> T onCommittedState(Action<T> action) throws SQLException, TransactionLost, TransactionEndedException {
        try (ConnectionLease reader = borrowReader()) {
            return use(reader, action);
        }
    }

    /** Like {@link #onCommittedState}, but each call gets the same connection until {@link #closePages}. */
    <T> T onPagedReader(Action<T> action) throws SQLException, TransactionLost, TransactionEndedException {
        ConnectionLease reader = paging;
        if (reader == null) {
            reader = borrowReader();
            paging = reader;
        }
        try {
            return use(reader, action);
        } finally {
            if (state instanceof Ended) {
                reader.close();
            }
        }
    }

    void closePages() {
        ConnectionLease reader = paging;
        paging = null;
        if (reader != null) {
            reader.close();
        }
    }

    private <T> T use(ConnectionLease lease, Action<T> action)
            throws SQLException, TransactionLost, TransactionEndedException {
        TransactionConnection connection = lease.enter().orElseThrow(this::ended);
        inUse = lease;
        try {
            checkNotEnded(); // an earlier end found nothing to interrupt

            return action.run(connection);
        } finally {
            inUse = null;
            lease.leave();
            checkNotEnded(); // whatever an interrupted statement gave
        }
    }

    private ConnectionLease borrowReader() throws SQLException, TransactionEndedException {
        TransactionConnection connection = leader.connections().beginReading(record().session());
        connection.readsFor(() -> "the transaction " + id + " of " + client + ", " + statement());
        return lease(connection);
    }

    private ConnectionLease lease(TransactionConnection connection) {
        return new ConnectionLease(leader.connections(), connection);
    }

    private void closeUnlessHeld(ConnectionLease lease) {
        if (!holds(state, lease)) {
            lease.close();
        }
    }

    /** Checks its record, and applies the limits on its size, after a statement has run. */
    void checkSize() throws TransactionEndedException {
        TransactionRecord recorded = record();
        recorded.checkInvariants();
        if (recorded.loggedBytes() > leader.maxLoggedBytes()) {
            throw EndReason.TOO_LARGE.exception(leader.maxLoggedBytes());
        }
        claimHeap();
        if (state instanceof Connected connected) {
            recorded.trim(connected instanceof Exclusive ? Retention.LOCK_HOLDER : Retention.READER);
        }
    }

    private synchronized void claimHeap() throws TransactionEndedException {
        try {
            heap.growTo(record().heapBytes());
        } catch (ReplicaException refusal) {
            throw EndReason.ofRefusedHeap(refusal).exception();
        }
    }

    private synchronized void releaseHeap() {
        heap.close();
    }

    /**
     * The one way in which a statement waits for others. Operators see the wait, it doesn't count as work, and it ends with
     * the transaction.
     *
     * @throws ReplicaException if the future fails with one; {@link ReplicaException.Busy} after the timeout
     */
    <T> T await(WaitReason reason, CompletableFuture<T> future, Duration timeout) throws TransactionEndedException {
        try {
            if (!future.isDone()) {
                block(new Wait(reason, leader.time().nanoTime(), future.copy()), timeout);
            }
            return future.get();
        } catch (ExecutionException e) {
            throw e.getCause() instanceof ReplicaException known ? known : new IllegalStateException(e.getCause());
        } catch (TimeoutException e) {
            throw new ReplicaException.Busy(
                    reason == WaitReason.LEADER
                            ? "busy: the deadline passed. The statement was not run; retry it."
                            : "busy: another transaction held the write lock until the deadline. The statement was not run;"
                                    + " retry it a little later.");
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw EndReason.LEADER_STOPPING.exception();
        }
    }

    private void block(Wait begun, Duration timeout)
            throws TransactionEndedException, ExecutionException, TimeoutException, InterruptedException {
        wait = begun;
        try {
            checkNotEnded(); // an earlier end found nobody to wake up
            leader.time().await(begun.wakeUp, timeout.toNanos());
            checkNotEnded();
        } finally {
            waitEndNanos = leader.time().nanoTime();
            boolean endedWithTurn = begun.reason == WaitReason.SHARED_WRITER && turn != Turn.QUEUED;
            if (isForOthers(begun) && !endedWithTurn) {
                blockedUntilNanos = OptionalLong.of(waitEndNanos);
            }
            wait = null;
        }
    }

    private void checkNotEnded() throws TransactionEndedException {
        if (state instanceof Ended) {
            throw ended();
        }
    }

    private TransactionEndedException ended() {
        return new TransactionEndedException(ending());
    }

    // What others see of it.

    public UUID id() {
        return id;
    }

    public String client() {
        return client;
    }

    public TransactionState state() {
        return state;
    }

    @Override
    public long term() {
        return state.term();
    }

    @Override
    public TransactionRecord record() throws TransactionEndedException {
        TransactionRecord recorded = record;
        checkNotEnded();
        return Objects.requireNonNull(recorded);
    }

    Slot slot() {
        return slot;
    }

    public RowLocks.Locker locker() {
        return locker;
    }

    /** Whether others wait for its row locks. */
    public boolean blocksOthers() {
        return locker.blocksOthers();
    }

    /** Whether it has run statements that could have written or locked, but none has. */
    boolean hasNothingToCommit() {
        TransactionRecord recorded = record;
        return state instanceof Optimistic && recorded != null && recorded.isEmpty();
    }

    /** Returns why it has ended, which it must have. */
    public Ending ending() {
        if (state instanceof Ended ended) {
            return ended.ending();
        }
        throw new IllegalStateException("the transaction has not ended: " + state);
    }

    public Mode mode() {
        return mode;
    }

    void setMode(Mode newMode) {
        mode = newMode;
    }

    /** Returns the start of the statement that is running or ran last, without its constants. */
    public String statement() {
        return leader.shapeOf(statement);
    }

    void setStatement(String sql) {
        statement = LeaderServices.startOf(sql);
    }

    public Optional<Wait> currentWait() {
        return Optional.ofNullable(wait);
    }

    void queueForTurn() {
        turn = Turn.QUEUED;
    }

    void beginTurn() {
        blockedUntilNanos = OptionalLong.of(leader.time().nanoTime());
        turn = Turn.RUNNING;
    }

    void endTurn() {
        turn = Turn.NONE;
    }

    private boolean isForOthers(Wait one) {
        return one.reason != WaitReason.LEADER && turn != Turn.RUNNING;
    }

    /** Whether its statement waits for other transactions, or has done so within that time. */
    public boolean hasWaitedForOthersWithin(Duration time) {
        if (currentWait().filter(this::isForOthers).isPresent()) {
            return true;
        }
        OptionalLong endNanos = blockedUntilNanos;
        return endNanos.isPresent() && leader.time().nanoTime() - endNanos.getAsLong() < time.toNanos();
    }

    /** When its last wait ended. Read it after {@link #currentWait}. */
    public long waitEndNanos() {
        return waitEndNanos;
    }
}
