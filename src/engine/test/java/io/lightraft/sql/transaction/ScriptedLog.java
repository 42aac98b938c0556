package io.lightraft.sql.transaction;

import io.lightraft.common.NodeId;
import io.lightraft.node.api.Member;
import io.lightraft.node.api.NodeRole;
import io.lightraft.node.api.ReplicaException;
import io.lightraft.node.api.ReplicaStatus;
import io.lightraft.node.api.Replicator;
import io.lightraft.node.api.WriteLock;
import io.lightraft.node.api.state.CommittedEntry;
import io.lightraft.sql.apply.Log;
import io.lightraft.sql.apply.SqliteStateMachine;
import io.lightraft.sql.command.StatementResult;
import io.lightraft.sql.transaction.protocol.RequestDeadline;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/**
 * A leader's log and write lock, with a real state machine. A test can hold back the lock, so that COMMITs gather, and
 * the applying of entries, so that statements run on a state that lacks them. Thread-safe.
 */
final class ScriptedLog implements Replicator<List<StatementResult>>, AutoCloseable {

    private sealed interface Waiter {
        RequestDeadline deadline();

        CompletableFuture<?> answer();
    }

    private record LockRequest(RequestDeadline deadline, CompletableFuture<WriteLock<List<StatementResult>>> answer)
            implements Waiter {}

    private record WaitingWrite(
            byte[] command, RequestDeadline deadline, CompletableFuture<List<StatementResult>> answer)
            implements Waiter {}

    private final SqliteStateMachine machine;
    private final List<ReplicaStatus.MemberStatus> unreachable = new CopyOnWriteArrayList<>();
    private final ScriptedTime time;
    private final Runnable onChange;
    private final Log numbering;
    private final ExecutorService loop = Executors.newSingleThreadExecutor();
    private final List<CommittedEntry> entries = new ArrayList<>();
    private final List<CompletableFuture<List<StatementResult>>> results = new ArrayList<>();
    private final List<Integer> groups = new ArrayList<>();
    private final Deque<Waiter> waiters = new ArrayDeque<>();
    private @Nullable Lock holder;
    private int applied;
    private int lockRequests;
    private int awaitedEntries;
    private boolean locksPaused;
    private boolean applyPaused;
    private volatile long term = 1;
    private volatile boolean deposed;
    private volatile boolean lowOnDisk;

    /** @param onChange runs after entries were appended */
    ScriptedLog(SqliteStateMachine machine, ScriptedTime time, Runnable onChange) {
        this.time = time;
        this.machine = machine;
        this.onChange = onChange;
        numbering = new Log(machine.appliedIndex());
    }

    synchronized void pauseLocks(boolean paused) {
        locksPaused = paused;
        advanceLater();
    }

    /** While paused, entries are applied only when a write or a request for the lock has to wait for them. */
    synchronized void pauseApplying(boolean paused) {
        applyPaused = paused;
        advanceLater();
    }

    void runLowOnDisk() {
        lowOnDisk = true;
    }

    @Override
    public boolean isLowOnDisk() {
        return lowOnDisk;
    }

    /** Lets this node win another election. */
    synchronized void beginNextTerm() {
        term++;
        advanceLater();
    }

    /** Lets another node take over. This one finds out only when it asks a majority. */
    void deposeUnnoticed() {
        deposed = true;
    }

    synchronized long waitingWrites() {
        return waiters.stream().filter(WaitingWrite.class::isInstance).count();
    }

    /** Refuses those whose deadline has passed. */
    void expire() {
        List<Waiter> late;
        synchronized (this) {
            late = waiters.stream()
                    .filter(waiter -> waiter.deadline().hasPassed())
                    .toList();
            waiters.removeAll(late);
        }
        late.forEach(waiter -> waiter.answer()
                .completeExceptionally(new ReplicaException.Busy("busy: timed out waiting for other writers")));
    }

    /** How often the write lock was asked for. */
    synchronized int lockRequests() {
        return lockRequests;
    }

    synchronized boolean isLocked() {
        return holder != null && !holder.isOver();
    }

    synchronized List<CommittedEntry> entries() {
        return List.copyOf(entries);
    }

    /** Returns what applying gave for the entry at a position of {@link #entries}. */
    synchronized List<StatementResult> results(int position) {
        return results.get(position).getNow(null);
    }

    synchronized int appliedCount() {
        return applied;
    }

    synchronized int unappliedCount() {
        return entries.size() - applied;
    }

    /** Returns the size of each group that was appended. */
    synchronized List<Integer> groups() {
        return List.copyOf(groups);
    }

    private synchronized CompletableFuture<List<StatementResult>> append(byte[] command) {
        CompletableFuture<List<StatementResult>> result = time.newFuture();
        entries.add(numbering.entry(command));
        results.add(result);
        advanceLater();
        return result;
    }

    private void advanceLater() {
        if (!loop.isShutdown()) {
            loop.execute(this::advance);
        }
    }

    private void advance() {
        List<CommittedEntry> batch;
        List<CompletableFuture<List<StatementResult>>> waiting;
        synchronized (this) {
            boolean due = !applyPaused || !waiters.isEmpty() || applied < awaitedEntries;
            int end = due ? entries.size() : applied;
            batch = List.copyOf(entries.subList(applied, end));
            waiting = List.copyOf(results.subList(applied, end));
        }
        if (!batch.isEmpty()) {
            apply(batch, waiting);
        }
        grantLock();
        onChange.run();
    }

    /** After {@link #stopThread}: applies one entry, or else serves those who wait for the lock. False if neither is due. */
    boolean step() {
        int next = appliedCount();
        if (unappliedCount() > 0) {
            apply(List.of(entries.get(next)), List.of(results.get(next)));
            return true;
        }
        int waiting = waiters.size();
        return grantLock() || waiters.size() < waiting;
    }

    private void apply(List<CommittedEntry> batch, List<CompletableFuture<List<StatementResult>>> waiting) {
        try {
            List<List<StatementResult>> done = machine.apply(batch);
            synchronized (this) {
                applied += batch.size();
            }
            for (int i = 0; i < batch.size(); i++) {
                waiting.get(i).complete(done.get(i));
            }
        } catch (RuntimeException e) {
            waiting.forEach(result -> result.completeExceptionally(e));
        }
    }

    private boolean grantLock() {
        CompletableFuture<WriteLock<List<StatementResult>>> request;
        Lock granted = new Lock();
        synchronized (this) {
            while (!isLocked() && waiters.peek() instanceof WaitingWrite write) {
                waiters.remove();
                propose(write.command, Duration.ZERO).thenAccept(write.answer::complete);
            }
            if (locksPaused || isLocked() || unappliedCount() > 0 || waiters.isEmpty()) {
                return false;
            }
            request = ((LockRequest) waiters.remove()).answer;
            holder = granted;
        }
        request.complete(granted);
        return true;
    }

    @Override
    public synchronized CompletableFuture<List<StatementResult>> propose(byte[] command, Duration timeout) {
        if (isLocked()) {
            WaitingWrite write = new WaitingWrite(command, RequestDeadline.in(timeout, time), time.newFuture());
            waiters.add(write);
            advanceLater();
            return write.answer;
        }
        awaitedEntries = entries.size() + 1;
        return append(command);
    }

    @Override
    public CompletableFuture<Long> readIndex(Duration timeout) {
        return deposed
                ? CompletableFuture.failedFuture(new ReplicaException.NoLeader("the leader changed"))
                : awaitCommitted(timeout);
    }

    @Override
    public CompletableFuture<Long> awaitCommitted(Duration timeout) {
        return CompletableFuture.completedFuture(machine.appliedIndex());
    }

    @Override
    public synchronized CompletableFuture<WriteLock<List<StatementResult>>> lockWrites(Duration timeout) {
        CompletableFuture<WriteLock<List<StatementResult>>> request = new CompletableFuture<>();
        lockRequests++;
        waiters.add(new LockRequest(RequestDeadline.in(timeout, time), request));
        advanceLater();
        return request;
    }

    @Override
    public ReplicaStatus status() {
        NodeId id = NodeId.of(0);
        ReplicaStatus.Counts counts = ReplicaStatus.Counts.NONE;
        return new ReplicaStatus(
                id, NodeRole.LEADER, term, id, 0, 0, 0, 0, 0, true, null, null, null, counts, unreachable);
    }

    void cutOff(NodeId node) {
        Member member = new Member(node, "", "", "", /* staysLearner= */ false);
        unreachable.add(new ReplicaStatus.MemberStatus(
                member, /* voter= */ true, /* leader= */ false, null, null, /* reachable= */ false));
    }

    void reconnectAll() {
        unreachable.clear();
    }

    private final class Lock implements WriteLock<List<StatementResult>> {

        private final long ofTerm = term;
        private volatile boolean released;
        private int appendedUpTo;

        @Override
        public long term() {
            return ofTerm;
        }

        @Override
        public CompletableFuture<List<StatementResult>> append(byte[] command, boolean last) {
            synchronized (ScriptedLog.this) {
                released |= last;
                awaitedEntries = entries.size() + 1;
                return ScriptedLog.this.append(command);
            }
        }

        @Override
        public List<CompletableFuture<List<StatementResult>>> appendAll(List<LongFunction<byte[]>> commands) {
            synchronized (ScriptedLog.this) {
                released = true;
                groups.add(commands.size());
                List<CompletableFuture<List<StatementResult>>> appended = new ArrayList<>();
                for (LongFunction<byte[]> command : commands) {
                    long previous = entries.get(entries.size() - 1).index();
                    appended.add(ScriptedLog.this.append(command.apply(previous)));
                }
                appendedUpTo = entries.size();
                return appended;
            }
        }

        @Override
        public CompletableFuture<Optional<WriteLock<List<StatementResult>>>> lockNext() {
            synchronized (ScriptedLog.this) {
                boolean followsDirectly = holder == this && ofTerm == term && appendedUpTo == entries.size();
                if (!followsDirectly || locksPaused || !waiters.isEmpty() || unappliedCount() == 0) {
                    return CompletableFuture.completedFuture(Optional.empty());
                }
                holder = new Lock();
                return CompletableFuture.completedFuture(Optional.of(holder));
            }
        }

        @Override
        public boolean isContended() {
            synchronized (ScriptedLog.this) {
                return !waiters.isEmpty();
            }
        }

        @Override
        public boolean isOver() {
            return released || ofTerm != term;
        }

        @Override
        public void release() {
            synchronized (ScriptedLog.this) {
                released = true;
                advanceLater();
            }
        }
    }

    @Override
    public void close() {
        stopThread();
    }

    /** Waits for the entries that are being applied, as the caller may close the database next. */
    void stopThread() {
        synchronized (this) {
            loop.shutdown();
        }
        try {
            if (!loop.awaitTermination(1, TimeUnit.MINUTES)) {
                throw new AssertionError("the log is still applying an entry");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
