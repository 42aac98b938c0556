package io.lightraft.backup.save;

import io.lightraft.backup.archive.Archive;
import io.lightraft.backup.archive.BackupOrigin;
import io.lightraft.backup.archive.Branch;
import io.lightraft.backup.archive.BranchInfo;
import io.lightraft.backup.archive.CopyName;
import io.lightraft.backup.save.CopySchedule.NewestCopy;
import io.lightraft.backup.save.LogSaver.Progress;
import io.lightraft.backup.store.api.Place;
import io.lightraft.backup.store.api.PlaceException;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps checking that a restore would return this cluster's newest state: that its files are still there, and that it
 * hasn't displaced an earlier cluster's backup. There is one for each branch that a leader saves to. Not thread-safe.
 */
final class BackupWatch {

    private static final Logger logger = LoggerFactory.getLogger(BackupWatch.class);
    private static final Duration INTERVAL = Duration.ofSeconds(30);

    /** A store lists this many files per request. A larger place is listed less often, to keep the cost constant. */
    private static final int FILES_PER_INTERVAL = 1000;

    /** How long a file server may take to show one node what another has written. */
    static final Duration UNTIL_SEEN = Duration.ofMinutes(10);

    /** How long the warning about lost files stays after they were replaced. */
    private static final Duration WARNING_TIME = Duration.ofMinutes(10);

    private final Place place;
    private final BackupOrigin origin;

    /** Limits the copies if each of them is lost again, as when the node that makes them has another key. */
    private final RetrySchedule repairs = new RetrySchedule(INTERVAL, Duration.ofHours(1));

    private Pause untilCheck = Pause.NONE;
    private Pause untilListing = Pause.NONE;
    private Pause untilSeen = Pause.NONE;
    private Pause warningStays = Pause.NONE;

    /** The newest copy, once a listing has shown it. */
    private @Nullable CopyName seen;

    /** Whether files are missing, and no new copy has replaced them yet. */
    private boolean isRepairing;

    private boolean mayHavePredecessor = true;

    // The current warnings, by their cause.
    private @Nullable String predecessorWarning;
    private @Nullable String lossWarning;
    private @Nullable String checkFailure;

    BackupWatch(Place place, BackupOrigin origin) {
        this.place = place;
        this.origin = origin;
    }

    /** Returns all that an operator should look into, or null. */
    @Nullable
    String warning() {
        String all = Stream.of(predecessorWarning, lossWarning, checkFailure)
                .filter(Objects::nonNull)
                .collect(Collectors.joining(". "));
        return all.isEmpty() ? null : all;
    }

    /** Notes that a node has stored a new copy. */
    void copied(Instant now) {
        if (isRepairing) {
            isRepairing = false;
            repairs.failed(now); // backs off, in case this copy is lost too
            warningStays = new Pause(now, WARNING_TIME);
        }
        seen = null;
        untilCheck = Pause.NONE;
        untilListing = Pause.NONE;
        untilSeen = new Pause(now, UNTIL_SEEN);
    }

    /** Runs the checks that are due, and returns whether they have found the newest state to be lost. */
    boolean checkForLoss(Instant now, Progress progress, @Nullable NewestCopy copy) {
        if (isRepairing || !untilCheck.isOver(now) || !repairs.isDue(now)) {
            return false;
        }
        untilCheck = new Pause(now, INTERVAL);
        try {
            boolean isSuspect = untilListing.isOver(now) || (seen != null && !isReadable(seen));
            boolean isLost = isSuspect && checkListing(now, progress, copy);
            checkFailure = null;
            return isLost;
        } catch (IOException e) {
            checkFailure = warn(checkFailure, "the backup's files can't be checked: " + e.getMessage());
            return false;
        }
    }

    private boolean checkListing(Instant now, Progress progress, @Nullable NewestCopy copy) throws IOException {
        Archive archive = Archive.read(place);
        Branch own = archive.branch(progress.branch().folder());
        if (mayHavePredecessor && origin.beganEmpty()) {
            lookForPredecessor(archive, own);
        }
        boolean isIntact = copy == null || checkNewestCopy(now, own, progress, copy);
        untilListing = new Pause(now, INTERVAL.multipliedBy(1 + archive.files() / FILES_PER_INTERVAL));
        if (isIntact) {
            if (warningStays.isOver(now)) {
                lossWarning = null;
                repairs.reset();
            }
            return false;
        }
        isRepairing = true;
        lossWarning = "backup files were deleted from " + own.id() + " at " + place
                + ", perhaps by a lifecycle rule of the store, or can't be read. A new database copy replaces"
                + " them; earlier points in time may be lost";
        logger.warn("{}", lossWarning);
        return true;
    }

    /** Whether a listing shows the newest copy and the log after it. Only then may older files be deleted. */
    static boolean isComplete(Branch own, Progress progress, @Nullable NewestCopy copy) {
        return copy != null
                && own.copies().stream().anyMatch(each -> each.index() == copy.index())
                && own.lastContiguousIndex(copy.index() + 1) >= progress.savedIndex();
    }

    /** Like {@link #isComplete}, but reads the copy's header, and tolerates a new copy that isn't visible yet. */
    private boolean checkNewestCopy(Instant now, Branch own, Progress progress, NewestCopy copy) throws IOException {
        CopyName listed = own.copies().stream()
                .filter(each -> each.index() == copy.index())
                .reduce((earlier, later) -> later)
                .orElse(null);
        boolean mayAppearLater = seen == null && !untilSeen.isOver(now);
        boolean hasCopy = listed == null ? mayAppearLater : isReadable(listed);
        seen = listed;
        return hasCopy && own.lastContiguousIndex(copy.index() + 1) >= progress.savedIndex();
    }

    private boolean isReadable(CopyName copy) throws IOException {
        try {
            copy.readHead(place);
            return true;
        } catch (IOException e) {
            PlaceException.throwIfTemporary(e);
            return false;
        }
    }

    private void lookForPredecessor(Archive archive, Branch own) throws IOException {
        List<Branch> earlier = new BranchInfo(own, origin, null, null).predecessors(BranchInfo.readAll(place, archive));
        mayHavePredecessor = !earlier.isEmpty();
        predecessorWarning = earlier.isEmpty() ? null : warn(predecessorWarning, beganWithoutData(earlier));
    }

    private String beganWithoutData(List<Branch> earlier) {
        // Of several, the latest may be that of another cluster that came back empty.
        String choice = earlier.size() == 1
                ? " --branch " + earlier.get(0).id() + ", which has writes up to "
                        + Instant.ofEpochMilli(earlier.get(0).latestMillis())
                : ", which lists the " + earlier.size() + " earlier histories to choose from";
        return "THIS CLUSTER BEGAN WITHOUT DATA, but " + place + " has an earlier backup of cluster "
                + origin.cluster() + ". If its disks were lost, stop the application and run restore" + choice
                + " (docs/backups.md). If the new start is intended, move the earlier folders away,"
                + " or back up to another location";
    }

    /** Logs a warning unless it repeats the previous one, and returns it. */
    private static String warn(@Nullable String before, String warning) {
        if (!warning.equals(before)) {
            logger.warn("{}", warning);
        }
        return warning;
    }
}
