package io.lightraft.node;

import io.lightraft.common.DurationStats;
import io.lightraft.node.api.Member;
import io.lightraft.node.api.state.CommittedEntry;
import io.lightraft.node.api.state.FailedEntryException;
import io.lightraft.node.api.state.StateMachine;
import io.lightraft.node.api.state.UnappliableEntryException;
import io.lightraft.node.poison.EntryAttempts;
import io.lightraft.node.poison.StuckEntry;
import io.lightraft.node.proposal.AppliedEntry;
import io.lightraft.node.snapshot.LogCompaction;
import io.lightraft.raft.api.ConfState;
import io.lightraft.raft.api.Entry;
import io.lightraft.raft.api.EntryType;
import io.lightraft.raft.api.Message;
import io.lightraft.raft.confchange.ConfChange;
import io.lightraft.raft.log.Invariant;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Applies committed entries to the state machine in batches, and reports the results to the raft loop. Results are
 * reported only after the state machine has committed the batch.
 */
final class ApplyWorker<R> extends Worker<ApplyWorker.Task> {

    private static final Logger log = LoggerFactory.getLogger(ApplyWorker.class);
    private static final long SLOW_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final int MAX_ENTRIES_PER_BATCH = 128;
    private static final int MAX_APPLIES_AT_ONCE = 64;
    private static final long STOP_POLL_MILLIS = 100;

    sealed interface Task {}

    record Apply(Message.StorageApply message) implements Task {}

    /** An action that must not run while entries are being applied. */
    record BetweenBatches(FutureTask<?> action) implements Task {}

    /**
     * Resumes applying, starting with the entry at which the worker is stuck.
     *
     * @param failed the index of an entry to apply as a failed write; 0 for none
     * @param round the sequence number of this task
     */
    record Resume(long failed, int round) implements Task {}

    /**
     * Asks the worker to promise never to apply an entry, if it can make that promise.
     *
     * @param reason why the entry can't be applied here, for the operator
     * @param ordered whether an operator has asked for this
     */
    record GiveUp(long index, String reason, boolean ordered) implements Task {}

    /** The membership after a change, and where the members can be reached. */
    record MembershipAfterChange(ConfState confState, List<Member> members) {}

    /**
     * How the worker reaches the raft loop.
     *
     * @param membershipAfter has the core apply a membership change
     * @param applied reports results, and the responses that were waiting for them
     * @param onStuck called when an entry can't be applied here, after all earlier results are reported
     */
    record Callbacks<R>(
            Function<ConfChange, MembershipAfterChange> membershipAfter,
            BiConsumer<List<AppliedEntry<R>>, List<Message>> applied,
            Consumer<StuckEntry> onStuck) {}

    /** How long each batch took. */
    final DurationStats applies = new DurationStats();

    final StateMachine<R> stateMachine;
    private final LogCompaction compaction;
    private final EntryAttempts attempts;
    private final Callbacks<R> callbacks;
    private long appliedIndex;

    /**
     * Whether the worker is stuck at the next entry. It then drops all entries; they come again after a {@link Resume}.
     */
    private boolean stuck;

    /** That of the last {@link Resume}. Reports of a stuck entry carry it. */
    private int round;

    /** The index of the entry to apply as a failed write; 0 for none. */
    private long indexToFail;

    /** The last entry that was cancelled while it ran. It is given up instead of being tried again. */
    private volatile @Nullable GiveUp cancelled;

    private volatile boolean betweenBatches;

    private final List<AppliedEntry<R>> unreported = new ArrayList<>();

    /** Creates a worker that continues after {@code appliedIndex}. */
    ApplyWorker(
            StateMachine<R> stateMachine,
            long appliedIndex,
            LogCompaction compaction,
            EntryAttempts attempts,
            Callbacks<R> callbacks) {
        super(MAX_APPLIES_AT_ONCE);
        this.stateMachine = stateMachine;
        this.appliedIndex = appliedIndex;
        this.compaction = compaction;
        this.attempts = attempts;
        this.callbacks = callbacks;
    }

    /** Runs an action between two batches, and waits for it. May be called on any thread except the worker's own. */
    <T> T runBetween(Callable<T> action) throws IOException, InterruptedException {
        FutureTask<T> task = new FutureTask<>(action);
        add(new BetweenBatches(task));
        while (true) {
            try {
                return task.get(STOP_POLL_MILLIS, TimeUnit.MILLISECONDS);
            } catch (TimeoutException e) {
                if (isStopping()) {
                    throw new IOException("this node is shutting down");
                }
            } catch (ExecutionException e) {
                throw e.getCause() instanceof IOException io ? io : new IOException(e.getCause());
            }
        }
    }

    /** Whether an action of {@link #runBetween} is running. May be called on any thread. */
    boolean isBetweenBatches() {
        return betweenBatches;
    }

    /** Interrupts an entry that is being applied, and has it given up. May be called on any thread. */
    void cancel(GiveUp order) {
        cancelled = order;
        stateMachine.cancel(order.index());
    }

    /** Gives an entry up if it was cancelled and has not been applied. */
    private Optional<StuckEntry> giveUpIfCancelled(long index) {
        GiveUp order = cancelled;
        if (order == null || order.index() != index || stateMachine.applied().index() >= index) {
            return Optional.empty();
        }
        return Optional.of(attempts.exhausted(index, order.reason(), order.ordered()));
    }

    /** Continues after a snapshot that has replaced the state. Called on the worker's thread. */
    void restartAt(long snapshotIndex) {
        appliedIndex = snapshotIndex;
        stuck = false;
        compaction.restarted(snapshotIndex);
    }

    @Override
    void work(List<Task> tasks) {
        List<Message.StorageApply> handedOut = new ArrayList<>();
        for (Task task : tasks) {
            if (!(task instanceof Apply)) {
                applyInBatches(handedOut);
                handedOut.clear();
            }
            switch (task) {
                case Apply apply -> handedOut.add(apply.message());
                case BetweenBatches between -> {
                    betweenBatches = true;
                    between.action().run();
                    betweenBatches = false;
                }
                case Resume resume -> {
                    stuck = false;
                    indexToFail = resume.failed();
                    round = resume.round();
                }
                case GiveUp giveUp -> giveUp(giveUp);
            }
        }
        applyInBatches(handedOut);
        stateMachine.afterResults();
        compaction.compactIfDue();
    }

    private void giveUp(GiveUp order) {
        StuckEntry promised = stuck && order.index() == appliedIndex + 1
                ? attempts.exhausted(order.index(), order.reason(), order.ordered())
                : attempts.giveUpAhead(order.index(), appliedIndex, order.ordered());
        if (promised != null) {
            callbacks.onStuck().accept(promised.in(round));
        }
    }

    private void applyInBatches(List<Message.StorageApply> handedOut) {
        List<CommittedEntry> batch = new ArrayList<>();
        for (Message.StorageApply apply : handedOut) {
            for (Entry entry : apply.entries()) {
                if (isStopping() || stuck) {
                    // Committed entries stay in the log. A long backlog must not hold up the shutdown.
                    return;
                }
                Invariant.check(
                        entry.index() == appliedIndex + 1,
                        "entry ",
                        entry.index(),
                        " does not follow the last applied index ",
                        appliedIndex);
                boolean alone = attempts.isAlone(entry.index());
                boolean startsBatch = alone || entry.type() != EntryType.NORMAL;
                if (startsBatch && !flush(batch, handedOut, List.of())) {
                    return;
                }
                appliedIndex = entry.index();
                batch.add(committed(entry));
                boolean endsBatch = alone || batch.size() == MAX_ENTRIES_PER_BATCH;
                if (endsBatch && !flush(batch, handedOut, List.of())) {
                    return;
                }
            }
        }
        if (!stuck) {
            flush(
                    batch,
                    handedOut,
                    handedOut.stream()
                            .flatMap(apply -> apply.responses().stream())
                            .toList());
        }
    }

    private CommittedEntry committed(Entry entry) {
        if (entry.type() != EntryType.NORMAL) {
            MembershipAfterChange after = callbacks.membershipAfter().apply(change(entry));
            return new CommittedEntry(
                    entry.index(), entry.term(), null, ByteBuffer.allocate(0), after.confState(), after.members());
        }
        return CommittedEntry.of(entry, stateMachine.skips(entry.index()));
    }

    /**
     * Decodes a membership change. An operator can't skip one, as this node would then disagree with the others about
     * the members.
     */
    private static ConfChange change(Entry entry) {
        try {
            return ConfChange.decode(entry);
        } catch (IllegalArgumentException e) {
            throw new IllegalStateException(
                    "the entry at index " + entry.index() + " can't be applied: " + e.getMessage(), e);
        }
    }

    /**
     * Applies and clears the batch, and reports the results. If the batch fails, its entries are applied one by one.
     *
     * @param responses reported together with the results, once all entries are applied
     * @return false if this node is now stuck at one of the entries, or is stopping
     */
    private boolean flush(List<CommittedEntry> batch, List<Message.StorageApply> handedOut, List<Message> responses) {
        List<CommittedEntry> entries = List.copyOf(batch);
        batch.clear();
        long last = entries.isEmpty() ? 0 : entries.get(entries.size() - 1).index();
        int done = attempts.isAlone(last) ? 0 : applyTogether(entries, last);
        for (CommittedEntry entry : entries.subList(done, entries.size())) {
            attempts.aloneUpTo(last);
            Optional<StuckEntry> stuckEntry = isStopping() ? Optional.empty() : applyAlone(entry);
            if (stuckEntry.isPresent()) {
                reportStuck(stuckEntry.get(), handedOut);
                return false;
            }
            if (isStopping()) {
                report(List.of());
                return false;
            }
        }
        report(responses);
        return true;
    }

    /** Applies entries as one batch, and returns how many of them were applied. */
    private int applyTogether(List<CommittedEntry> entries, long lastIndex) {
        try {
            return applyAndRecord(entries, stateMachine::apply);
        } catch (FailedEntryException e) {
            if (!isStopping()) { // stopping interrupts long statements
                log.warn(
                        "A batch of log entries up to index {} failed; retrying them one by one: {}",
                        lastIndex,
                        e.getMessage());
            }
            return 0;
        }
    }

    /** Applies one entry in its own transaction. Returns why it is stuck, unless it was applied or the node stops. */
    private Optional<StuckEntry> applyAlone(CommittedEntry entry) {
        long index = entry.index();
        if (index == indexToFail) {
            applyAndRecord(List.of(entry), one -> List.of(stateMachine.applyAsFailed(entry)));
            indexToFail = 0;
            compaction.drop(index);
            return Optional.empty();
        }
        return giveUpIfCancelled(index).or(() -> attempt(entry));
    }

    /** Only the attempts at a command are counted. If an entry without one fails, the node stops. */
    private Optional<StuckEntry> attempt(CommittedEntry entry) {
        long index = entry.index();
        boolean hasCommand = entry.header() != null;
        StuckEntry refused = hasCommand ? attempts.begin(index) : null;
        if (refused != null && stateMachine.applied().index() < index) {
            return Optional.of(refused);
        }
        try {
            applyAndRecord(List.of(entry), stateMachine::apply);
            return Optional.empty();
        } catch (FailedEntryException e) {
            if (!hasCommand) {
                throw e;
            }
            if (isStopping()) {
                attempts.forget(index);
                return Optional.empty();
            }
            String reason = String.valueOf(e.getMessage());
            return giveUpIfCancelled(index).or(() -> Optional.of(attempts.failed(index, reason)));
        } catch (UnappliableEntryException e) {
            attempts.forget(index);
            throw e;
        }
    }

    /** Reports the entries that were applied before the stuck one, and then the stuck entry. */
    private void reportStuck(StuckEntry stuckEntry, List<Message.StorageApply> handedOut) {
        stuck = true;
        appliedIndex = stuckEntry.index() - 1;
        List<Entry> done = handedOut.stream()
                .flatMap(apply -> apply.entries().stream())
                .filter(entry -> entry.index() <= appliedIndex)
                .toList();
        report(
                done.isEmpty()
                        ? List.of()
                        : List.of(new Message.StorageApplyResponse(
                                Message.APPLY_THREAD, handedOut.get(0).from(), 0, done)));
        callbacks.onStuck().accept(stuckEntry.in(round));
    }

    /** Applies entries and records their results. Returns how many were applied. */
    private int applyAndRecord(List<CommittedEntry> entries, Function<List<CommittedEntry>, List<R>> how) {
        long start = System.nanoTime();
        List<R> results = how.apply(entries);
        long nanos = System.nanoTime() - start;
        applies.add(nanos);
        warnIfSlow(entries, nanos);
        for (int i = 0; i < results.size(); i++) {
            CommittedEntry entry = entries.get(i);
            compaction.applied(entry.index(), entry.command().remaining());
            unreported.add(new AppliedEntry<>(entry.index(), entry.term(), entry.header(), results.get(i)));
        }
        return results.size();
    }

    private void report(List<Message> responses) {
        if (!unreported.isEmpty() || !responses.isEmpty()) {
            callbacks.applied().accept(List.copyOf(unreported), responses);
            unreported.clear();
        }
    }

    /** Warns about a slow batch. All writes wait for it, and so do the reads that must see them. */
    private static void warnIfSlow(List<CommittedEntry> batch, long nanos) {
        if (nanos > SLOW_NANOS) {
            log.warn(
                    "entries {} to {} took {} ms to apply; later writes waited for them",
                    batch.get(0).index(),
                    batch.get(batch.size() - 1).index(),
                    TimeUnit.NANOSECONDS.toMillis(nanos));
        }
    }
}
