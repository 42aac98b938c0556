package io.lightraft.backup.save;

import io.lightraft.backup.archive.Archive;
import io.lightraft.backup.archive.BackupOrigin;
import io.lightraft.backup.archive.Branch;
import io.lightraft.backup.archive.BranchInfo;
import io.lightraft.backup.archive.CopyName;
import io.lightraft.backup.archive.FolderName;
import io.lightraft.backup.archive.Proof;
import io.lightraft.backup.save.CopySchedule.NewestCopy;
import io.lightraft.backup.save.LogSaver.Progress;
import io.lightraft.backup.store.api.Place;
import io.lightraft.backup.store.api.PlaceException;
import io.lightraft.node.api.ReplicaStatus;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The leader's work for the backup: saves the log, orders copies, and deletes expired files. Not thread-safe, except
 * for {@link #state} and {@link #stop}.
 */
final class SavingLeader {

    private static final Logger logger = LoggerFactory.getLogger(SavingLeader.class);
    private static final Duration MAX_RETRY_PAUSE = Duration.ofSeconds(30);
    private static final Duration CLEANUP_INTERVAL = Duration.ofDays(1);

    private static final Duration COMPARISON_INTERVAL = Duration.ofMinutes(10);

    /** The longest time spent deleting files in one go. */
    private static final Duration MAX_CLEANUP_TIME = Duration.ofSeconds(2);

    /**
     * The state of the work, for {@link BackupStatus}.
     *
     * @param progress how far the log is saved. Only {@link SavingLeader#state()} fills it in, as the saver keeps it
     * @param failure why the last attempt to save failed
     * @param warning something that an operator should look into
     * @param provenMillis when a trial restore last matched a copy; 0 if none has
     * @param doubt why the last trial restore failed
     */
    record State(
            @Nullable Progress progress,
            @Nullable String failure,
            @Nullable String warning,
            @Nullable NewestCopy copy,
            @Nullable String copyFailure,
            long provenMillis,
            @Nullable String doubt) {

        /**
         * Returns since when the saved log can't be restored because the branch has no copy to start from. Returns null
         * if it has one.
         */
        @Nullable
        Instant withoutCopySince() {
            if (progress == null) {
                return null;
            }
            boolean hasCopy = copy != null || !progress.branch().copies().isEmpty();
            return hasCopy ? null : progress.branch().begun();
        }

        static final State NONE = new State(null, null, null, null, null, 0, null);

        State withFailure(@Nullable String newFailure) {
            return new State(null, newFailure, warning, copy, copyFailure, provenMillis, doubt);
        }

        State withWarning(@Nullable String newWarning) {
            return new State(null, failure, newWarning, copy, copyFailure, provenMillis, doubt);
        }

        State withCopy(
                @Nullable NewestCopy newCopy,
                @Nullable String newCopyFailure,
                long newProvenMillis,
                @Nullable String newDoubt) {
            return new State(null, failure, warning, newCopy, newCopyFailure, newProvenMillis, newDoubt);
        }
    }

    /** Statistics on the entries that this node has applied, for scheduling saves and copies. */
    interface Work {

        /** The size of all commands that were applied since the start. */
        long appliedBytes();

        /** How long it took to apply an entry, on average. */
        Duration perEntry();
    }

    private final Place place;
    private final BackupOptions options;
    private final Supplier<BackupOrigin> origin;
    private final Work work;
    private final LogSaver saver;
    private final CopyDispatcher copies;
    private final CopySchedule schedule = new CopySchedule();

    private Pause untilSave = Pause.NONE;
    private Pause untilCleaning = Pause.NONE;
    private Pause untilComparison = Pause.NONE;

    /** Files waiting to be deleted. There may be many, so they go in batches that don't hold up saving the log. */
    private final Deque<String> obsolete = new ArrayDeque<>();

    /** The id of the branch whose copies have been read, or null. */
    private volatile @Nullable String knownBranch;

    /** Watches the files of {@link #knownBranch}. */
    private @Nullable BackupWatch watch;

    private volatile @Nullable String watchWarning;

    private long savedBytes;
    private volatile boolean stopping;
    private volatile State state = State.NONE;

    SavingLeader(
            Place place,
            BackupOptions options,
            Supplier<BackupOrigin> origin,
            Work work,
            LogSaver saver,
            CopyDispatcher copies) {
        this.place = place;
        this.options = options;
        this.origin = origin;
        this.work = work;
        this.saver = saver;
        this.copies = copies;
    }

    State state() {
        State now = state;
        Progress progress = saver.progress();
        String warnings = Stream.of(watchWarning, progress == null ? null : progress.warning(), now.warning)
                .filter(Objects::nonNull)
                .collect(Collectors.joining(". "));
        return new State(
                progress,
                now.failure,
                warnings.isEmpty() ? null : warnings,
                now.copy,
                now.copyFailure,
                now.provenMillis,
                now.doubt);
    }

    /** Whether {@link #state} has the copy and the proof yet. A new leader must first read them. Thread-safe. */
    boolean knowsCopies() {
        return knownBranch != null;
    }

    /** Resets the leader's state. Call this while this node is not the leader. */
    void stopLeading() {
        if (!state.equals(State.NONE) || saver.progress() != null) {
            saver.forget();
            copies.forget();
            state = State.NONE;
            untilSave = Pause.NONE;
            untilCleaning = Pause.NONE;
            untilComparison = Pause.NONE;
            obsolete.clear();
            knownBranch = null;
            watch = null;
            watchWarning = null;
        }
    }

    /** Notes that the node is stopping, so that failures are no longer logged. Thread-safe. */
    void stop() {
        stopping = true;
    }

    void askForCopy() {
        schedule.ask();
    }

    /**
     * Does whatever is due: saves the log, checks for clones of the cluster, orders copies, deletes old files.
     *
     * @param report the latest report of the node that was asked for a copy
     */
    void saveAndCopy(Instant now, long appliedIndex, ReplicaStatus status, @Nullable CopyReport report) {
        Progress progress = saver.progress();
        boolean isNew = progress == null || progress.savedIndex() < appliedIndex;
        boolean isMuch = work.appliedBytes() - savedBytes >= LogSaver.PIECE_BYTES;
        // The proof of a new copy needs the log up to there.
        boolean isWanted = progress != null && report != null && report.index() > progress.savedIndex();
        boolean isEarly = state.failure == null && (isMuch || isWanted);
        if (isNew && (isEarly || untilSave.isOver(now))) {
            save(now);
        }
        if (saver.progress() != null && untilComparison.isOver(now)) {
            lookForOtherClusters(now);
        }
        progress = saver.progress();
        if (progress != null && loadCopiesIfBranchChanged(progress.branch(), status, now)) {
            checkFiles(now, progress);
            orderCopies(now, progress, status, report);
        }
    }

    /** Saves all applied entries to the place. */
    void save(Instant now) {
        long bytes = work.appliedBytes();
        try {
            saver.save();
            savedBytes = bytes;
            untilSave = saver.progress() == null ? Pause.NONE : new Pause(now, options.interval());
            if (state.failure != null) {
                logger.info("the backup to {} has resumed", place);
            }
            state = state.withFailure(null);
        } catch (IOException | RuntimeException | OutOfMemoryError e) {
            String reason = Objects.requireNonNullElse(e.getMessage(), e.toString());
            if (!reason.equals(state.failure) && !stopping) {
                logger.warn("the backup can't be saved; will keep retrying: {}", reason);
            }
            boolean isSoon = options.interval().compareTo(MAX_RETRY_PAUSE) < 0;
            untilSave = new Pause(now, isSoon ? options.interval() : MAX_RETRY_PAUSE);
            state = state.withFailure(reason);
        }
    }

    /** Saves all applied entries, and returns why a restore would still lack some of them. */
    Optional<String> saveLast(Instant now) {
        save(now);
        State saved = state();
        Progress progress = saved.progress();
        if (saved.failure() != null) {
            return Optional.of(saved.failure());
        } else if (progress == null || saved.withoutCopySince() == null) {
            return Optional.empty(); // without progress, another node has saved more than this one has applied
        }
        try {
            // A node may have stored a copy that it has not reported yet.
            return Archive.read(place)
                            .branch(progress.branch().folder())
                            .copies()
                            .isEmpty()
                    ? Optional.of("it has no copy of the database yet")
                    : Optional.empty();
        } catch (IOException e) {
            return Optional.of(String.valueOf(e.getMessage()));
        }
    }

    /**
     * Reads the branch's copies if the branch has changed, as after an election or a gap in the log. Returns whether
     * they are known now.
     */
    private boolean loadCopiesIfBranchChanged(Branch branch, ReplicaStatus status, Instant now) {
        if (!branch.id().equals(knownBranch)) {
            try {
                readNewestCopy(branch);
                copies.beginWith(branch.folder().toString(), status, now);
                watch = new BackupWatch(place, origin.get());
                knownBranch = branch.id();
            } catch (IOException e) {
                logger.debug("can't list the database copies in {} yet: {}", branch.id(), e.getMessage());
            }
        }
        return branch.id().equals(knownBranch);
    }

    /** Reads the branch's newest copy into the schedule. An unreadable or refuted copy counts as no copy. */
    private void readNewestCopy(Branch branch) throws IOException {
        CopyName newest = branch.newestCopy()
                .filter(copy -> !copy.isEmptyState() && !copy.isLink() && !branch.isRefuted(copy))
                .orElse(null);
        NewestCopy copy = null;
        if (newest != null) {
            try {
                copy = new NewestCopy(
                        newest.index(),
                        Instant.ofEpochMilli(newest.clockMillis()),
                        newest.readHead(place).origin());
            } catch (IOException e) {
                PlaceException.throwIfTemporary(e);
                logger.warn("the backup's newest database copy can't be read: {}", e.getMessage());
            }
        }
        Instant provenAt = branch.proofs().stream()
                .filter(proof -> newest != null && proof.isOf(newest))
                .map(proof -> Instant.ofEpochMilli(proof.atMillis()))
                .max(Comparator.naturalOrder())
                .orElse(null);
        schedule.resetForBranch(copy, provenAt);
        long proven = branch.newestProof().map(Proof::atMillis).orElse(0L);
        state = state.withCopy(copy, null, proven, null);
    }

    /** Orders a new copy if files have disappeared. Until it is verified, nothing counts as proven. */
    private void checkFiles(Instant now, Progress progress) {
        BackupWatch files = Objects.requireNonNull(watch);
        if (state.failure == null && files.checkForLoss(now, progress, schedule.newest())) {
            schedule.resetForBranch(null, null);
            state = state.withCopy(null, null, 0, null);
        }
        watchWarning = files.warning();
    }

    private void orderCopies(Instant now, Progress progress, ReplicaStatus status, @Nullable CopyReport report) {
        CopyReport result = copies.checkReport(report, now);
        if (result != null) {
            recordResult(now, result);
            checkFiles(now, progress);
        }
        if (copies.isWaiting()) {
            return;
        }
        String reason =
                schedule.reason(now, origin.get(), progress.savedIndex(), progress.loadIndex(), work.perEntry());
        if (reason != null) {
            order(now, progress, status, CopyOrder.NEW_COPY);
            logger.info("node {} is making a database copy for the backup: {}", copies.node(), reason);
        } else if (schedule.wantsProof(now)) {
            order(
                    now,
                    progress,
                    status,
                    Objects.requireNonNull(schedule.newest()).index());
            logger.info(
                    "node {} is running a test restore, because the backup's newest copy is not verified",
                    copies.node());
        } else if (!obsolete.isEmpty()) {
            deleteSome();
        } else if (untilCleaning.isOver(now)) {
            clean(now, progress, status);
        }
    }

    private void order(Instant now, Progress progress, ReplicaStatus status, long provenIndex) {
        String folder = progress.branch().folder().toString();
        long leastIndex = Math.max(progress.branchBegins(), progress.loadIndex());
        copies.assign(new CopyOrder(now.toEpochMilli(), folder, leastIndex, provenIndex), status, now);
        if (provenIndex == CopyOrder.NEW_COPY) {
            schedule.copyOrdered();
        }
    }

    private void recordResult(Instant now, CopyReport report) {
        String failure = report.failure();
        if (failure != null) {
            schedule.failed(now);
            if (!failure.equals(state.copyFailure)) {
                logger.warn("can't make a database copy for the backup: {}", failure);
            }
            state = state.withCopy(state.copy, failure, state.provenMillis, state.doubt);
            return;
        }
        NewestCopy copy = state.copy;
        boolean isNewCopy = report.clockMillis() > 0;
        if (isNewCopy) {
            copy = new NewestCopy(report.index(), Instant.ofEpochMilli(report.clockMillis()), origin.get());
            schedule.recordCopy(copy);
            untilCleaning = new Pause(now, BackupWatch.UNTIL_SEEN);
            Objects.requireNonNull(watch).copied(now);
        }
        String doubt = report.doubt();
        if (doubt == null) {
            schedule.proven(now);
            logger.info(
                    "the backup is verified: a test restore up to index {} matches the cluster's data", report.index());
        } else {
            doubt += "; the next attempt is at " + schedule.notProven(now).truncatedTo(ChronoUnit.SECONDS);
            logger.warn("the backup could not be verified: {}", doubt);
        }
        state = state.withCopy(copy, null, Math.max(state.provenMillis, report.provenMillis()), doubt);
    }

    /** Checks for another cluster that saves here with the same history. A restore could mistake it for this one. */
    private void lookForOtherClusters(Instant now) {
        untilComparison = new Pause(now, COMPARISON_INTERVAL);
        try {
            for (Instant hour : List.of(now, now.minus(Duration.ofHours(1)))) {
                if (saver.isCloneSaving(Archive.read(place, FolderName.ofHour(hour)))) {
                    saver.beginElsewhere();
                    untilSave = Pause.NONE;
                    schedule.ask();
                    return;
                }
            }
        } catch (IOException e) {
            logger.debug("can't check whether another cluster backs up to {}: {}", place, e.getMessage());
        }
    }

    /** The daily check: verifies that nobody else writes to this branch, and queues expired files for deletion. */
    private void clean(Instant now, Progress progress, ReplicaStatus status) {
        untilCleaning = new Pause(now, CLEANUP_INTERVAL);
        try {
            Archive archive = Archive.read(place);
            Branch own = archive.branch(progress.branch().folder());
            if (own.pieces().stream().anyMatch(piece -> piece.last() > progress.savedIndex())) {
                saver.forget();
                untilSave = Pause.NONE;
                return;
            }
            if (!options.kept().isZero() && BackupWatch.isComplete(own, progress, schedule.newest())) {
                // A clock that is ahead of the others must not expire files early.
                long aheadMillis = Math.max(0, status.condition().clockOffsetMillis());
                obsolete.addAll(obsolete(archive, own, now.minusMillis(aheadMillis)));
                if (!obsolete.isEmpty()) {
                    logger.info("deleting {} old backup files", obsolete.size());
                }
            }
            state = state.withWarning(null);
        } catch (IOException e) {
            logger.debug("can't list the backup files: {}", e.getMessage());
        }
    }

    /** Finds files that nobody needs any more. Files of other clusters at the same place are left alone. */
    private List<String> obsolete(Archive archive, Branch own, Instant now) throws IOException {
        List<Branch> branches = BranchInfo.readAll(place, archive).stream()
                .filter(each -> each.isSameCluster(origin.get()))
                .map(BranchInfo::branch)
                .toList();
        List<String> paths = new ArrayList<>(Retention.obsolete(own, branches, options.kept(), now));
        paths.addAll(archive.unusedLabels(origin.get().cluster()));
        return paths;
    }

    private void deleteSome() {
        long start = System.nanoTime();
        try {
            while (!obsolete.isEmpty() && System.nanoTime() - start < MAX_CLEANUP_TIME.toNanos()) {
                place.delete(obsolete.element());
                obsolete.remove();
            }
        } catch (IOException e) {
            obsolete.clear();
            String reason = "old backup files can't be deleted: " + e.getMessage();
            logger.warn("{}", reason);
            state = state.withWarning(reason);
        }
    }
}
