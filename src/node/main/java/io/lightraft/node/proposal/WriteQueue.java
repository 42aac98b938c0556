package io.lightraft.node.proposal;

import io.lightraft.node.api.LoopDeadline;
import io.lightraft.node.api.ReplicaException;
import io.lightraft.node.transport.frame.Frame;
import io.lightraft.node.transport.frame.Frame.ProposalReply;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.BiConsumer;
import java.util.function.LongPredicate;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The writes that wait on the leader, in order of arrival. While a transaction holds the write lock, other writes wait
 * here, and are refused at their deadline. Without a transaction, everything passes straight through to the intake.
 * Owned by the raft loop.
 */
final class WriteQueue<R> {

    private static final long MAX_PARKED_BYTES = 64L << 20;
    private static final byte[] NOTHING = {};

    /**
     * A write is refused early, so that the refusal arrives before its deadline: by a tenth of its timeout, but at most
     * by this.
     */
    private static final long MAX_DELIVERY_MILLIS = 500;

    /** What waits in the queue. */
    private interface Waiter {

        /** How many writes or transactions wait here. */
        int writers();

        /** Refuses what has reached its deadline. */
        void expire(long nowMillis);

        /** Called when this node no longer leads the term. */
        void abandon();

        /** Called when it has left the queue because its turn has come. */
        void serve();
    }

    /** A frame of proposals that waits for the lock to be released. */
    private final class ParkedProposals implements Waiter {

        private final long from;
        private final Frame.Proposals frame;

        /** The frame's commands; a refused one is replaced by an empty array. */
        private final List<byte[]> commands;

        /** For each command; {@link LoopDeadline#NEVER} once it is refused. */
        private final LoopDeadline[] deadlines;

        ParkedProposals(long from, Frame.Proposals frame, List<byte[]> commands, LoopDeadline[] deadlines) {
            this.from = from;
            this.frame = frame;
            this.commands = commands;
            this.deadlines = deadlines;
        }

        @Override
        public int writers() {
            return (int) Arrays.stream(deadlines)
                    .filter(deadline -> !deadline.isNever())
                    .count();
        }

        @Override
        public void expire(long nowMillis) {
            for (int i = 0; i < deadlines.length; i++) {
                if (deadlines[i].hasPassedAt(nowMillis)) {
                    deadlines[i] = LoopDeadline.NEVER;
                    parkedBytes -= commands.set(i, NOTHING).length;
                    refuse(from, frame, frame.firstNumber() + i);
                }
            }
        }

        @Override
        public void abandon() {
            // Their origin proposes them again to the next leader.
        }

        @Override
        public void serve() {
            parkedBytes -=
                    commands.stream().mapToLong(command -> command.length).sum();
            Frame.ProposalReplies replies = intake.accept(frame, term);
            if (replies != null) {
                answer.accept(from, replies);
            }
        }
    }

    private final class LockRequest implements Waiter {

        private final QueuedWriteLock<R> wanted;

        LockRequest(QueuedWriteLock<R> wanted) {
            this.wanted = wanted;
        }

        @Override
        public int writers() {
            return 1;
        }

        @Override
        public void expire(long nowMillis) {
            if (wanted.deadline.hasPassedAt(nowMillis)) {
                queue.remove(this);
                refuse(wanted);
            }
        }

        @Override
        public void abandon() {
            fail(wanted);
        }

        @Override
        public void serve() {
            lock = wanted;
            lockBarrierIndex = lastIndex.getAsLong();
            if (!queue.isEmpty()) {
                wanted.contend();
            }
            applied(appliedIndex);
        }
    }

    private final ProposalIntake intake;
    private final BiConsumer<Long, Frame.ProposalReplies> answer;
    private final LongSupplier lastIndex;
    private final LongPredicate leads;
    private final Deque<Waiter> queue = new ArrayDeque<>();
    private final Map<UUID, Long> parkedEnds = new HashMap<>();
    private @Nullable QueuedWriteLock<R> lock;

    /**
     * The index that must be applied before the lock is granted. After its holder has committed: before the lock is
     * released.
     */
    private long lockBarrierIndex;

    private long parkedBytes;
    private long appliedIndex;
    private long term;

    /**
     * Creates an empty queue.
     *
     * @param answer sends replies to the node with this raft id
     * @param lastIndex the last index of the leader's log
     * @param leads whether this node leads in a term; may turn false before {@link #onLeaderChanged} is called
     */
    WriteQueue(
            ProposalIntake intake,
            BiConsumer<Long, Frame.ProposalReplies> answer,
            LongSupplier lastIndex,
            LongPredicate leads,
            long appliedIndex) {
        this.intake = intake;
        this.answer = answer;
        this.lastIndex = lastIndex;
        this.leads = leads;
        this.appliedIndex = appliedIndex;
    }

    /** Passes proposals on to {@link ProposalIntake#accept}. Those that have to wait get their replies later. */
    Frame.@Nullable ProposalReplies accept(long from, Frame.Proposals frame, long currentTerm, long nowMillis) {
        if (lock == null && queue.isEmpty() || frame.term() != currentTerm) {
            return intake.accept(frame, currentTerm);
        }
        park(from, frame, currentTerm, nowMillis);
        return intake.knownReplies(frame, currentTerm);
    }

    /**
     * Queues a request for the write lock.
     *
     * @param wanted a lock of the term in which this node leads
     */
    void request(QueuedWriteLock<R> wanted) {
        term = wanted.term();
        queue.add(new LockRequest(wanted));
        contend();
        serve();
    }

    /** Returns how many writes and transactions wait for the lock. */
    int waiting() {
        int next = lock != null && !lock.isGranted() ? 1 : 0;
        return next + queue.stream().mapToInt(Waiter::writers).sum();
    }

    /** Whether this lock is still held, so that its holder may append now. */
    boolean isHeld(QueuedWriteLock<R> asked) {
        return asked == lock && !asked.isOver() && leads.test(asked.term());
    }

    void applied(long index) {
        appliedIndex = index;
        QueuedWriteLock<R> next = lock;
        if (next != null && lockBarrierIndex <= index && leads.test(next.term())) {
            boolean wanted = next.isGranted() ? !next.isOver() : next.grant();
            if (!wanted) {
                release(next);
            }
        }
    }

    /**
     * Releases the lock once its holder's last entry is applied. That may take minutes. A write that times out here
     * meanwhile can be told that nothing was done, which is impossible once it is in the log.
     */
    void releaseOnceApplied(QueuedWriteLock<R> released) {
        released.end();
        lockBarrierIndex = lastIndex.getAsLong();
    }

    /** Grants a lock in the place of one that only waits for its entries to be applied, unless anything is in between. */
    boolean passOn(QueuedWriteLock<R> previous, QueuedWriteLock<R> next) {
        boolean followsDirectly = previous == lock && previous.isOver() && lockBarrierIndex == lastIndex.getAsLong();
        if (!followsDirectly || !queue.isEmpty() || !leads.test(previous.term())) {
            return false;
        }
        lock = next;
        return next.grant();
    }

    void release(QueuedWriteLock<R> released) {
        released.end();
        if (released == lock) {
            lock = null;
            serve();
        }
    }

    void expire(long nowMillis) {
        if (lock == null && queue.isEmpty()) {
            return;
        }
        List.copyOf(queue).forEach(waiter -> waiter.expire(nowMillis));
        QueuedWriteLock<R> next = lock;
        if (next != null && !next.isGranted() && next.deadline.hasPassedAt(nowMillis)) {
            refuse(next);
            release(next);
        }
    }

    /** Empties the queue, because this node no longer leads the term. */
    void onLeaderChanged() {
        if (lock != null) {
            fail(lock);
        }
        queue.forEach(Waiter::abandon);
        lock = null;
        queue.clear();
        parkedEnds.clear();
        parkedBytes = 0;
    }

    private static void fail(QueuedWriteLock<?> lost) {
        lost.refuse(new ReplicaException.NoLeader("the leader changed. Nothing was done; retry."));
    }

    private static void refuse(QueuedWriteLock<?> late) {
        late.refuse(new ReplicaException.Busy(
                "busy: timed out waiting for other writers. The statement was not run; retry shortly."));
    }

    private void park(long from, Frame.Proposals frame, long currentTerm, long nowMillis) {
        term = currentTerm;
        long known = Math.max(
                intake.next(frame.incarnation(), currentTerm), parkedEnds.getOrDefault(frame.incarnation(), 0L));
        long end = frame.firstNumber() + frame.commands().size();
        if (frame.firstNumber() > known || end <= known) {
            return;
        }
        Frame.Proposals later = frame.from(known);
        List<byte[]> commands = new ArrayList<>(later.commands());
        Frame.Proposals fresh = new Frame.Proposals(
                later.incarnation(), later.term(), known, later.settled(), later.timeoutMillis(), commands);
        parkedEnds.put(frame.incarnation(), end);
        LoopDeadline[] deadlines = new LoopDeadline[commands.size()];
        for (int i = 0; i < deadlines.length; i++) {
            int bytes = commands.get(i).length;
            if (parkedBytes + bytes > MAX_PARKED_BYTES) {
                deadlines[i] = LoopDeadline.NEVER;
                commands.set(i, NOTHING);
                refuse(from, fresh, known + i);
            } else {
                parkedBytes += bytes;
                long timeout = fresh.timeoutMillis().get(i);
                deadlines[i] = LoopDeadline.after(nowMillis, timeout - Math.min(MAX_DELIVERY_MILLIS, timeout / 10));
            }
        }
        queue.add(new ParkedProposals(from, fresh, commands, deadlines));
        contend();
    }

    private void contend() {
        if (lock != null) {
            lock.contend();
        }
    }

    private void refuse(long from, Frame.Proposals frame, long number) {
        intake.refuse(frame.incarnation(), frame.term(), number);
        answer.accept(
                from,
                new Frame.ProposalReplies(frame.incarnation(), frame.term(), number, List.of(ProposalReply.HELD)));
    }

    private void serve() {
        while (lock == null && !queue.isEmpty() && leads.test(term)) {
            queue.remove().serve();
        }
        if (queue.isEmpty()) {
            parkedEnds.clear();
        }
    }
}
