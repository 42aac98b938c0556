package io.lightraft.backup.save;

import io.lightraft.backup.archive.BackupOrigin;
import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** Decides when a copy of the database is due, so that a restore never takes long. For the backup thread only. */
final class CopySchedule {

    /** How long a restore may take to apply the log after the newest copy. */
    private static final Duration MAX_REPLAY = Duration.ofMinutes(10);

    /** The age at which a copy, or its proof, is due again. */
    private static final Duration MAX_AGE = Duration.ofDays(7);

    /**
     * The newest copy of the branch.
     *
     * @param madeAt the time of the last write in it
     */
    record NewestCopy(long index, Instant madeAt, BackupOrigin origin) {}

    /** A copy that was under way before a request may lack what was written since, so it doesn't answer that. */
    private enum Request {
        NONE,
        WAITING,
        ORDERED
    }

    private final RetrySchedule copying = new RetrySchedule(Duration.ofMinutes(1), Duration.ofHours(1));
    private final RetrySchedule proving = new RetrySchedule(Duration.ofMinutes(10), Duration.ofDays(1));
    private @Nullable NewestCopy newest;
    private Request request = Request.NONE;

    /** Runs until the last proof is too old. Even an unchanged copy needs new proofs, as a disk may lose data. */
    private Pause proven = Pause.NONE;

    /**
     * Resets the schedule for a branch with the given newest copy.
     *
     * @param provenAt when a trial restore last matched this copy; null if never
     */
    void resetForBranch(@Nullable NewestCopy copyThere, @Nullable Instant provenAt) {
        newest = copyThere;
        proven = provenAt == null ? Pause.NONE : new Pause(provenAt, MAX_AGE);
        copying.reset();
        proving.reset();
    }

    @Nullable
    NewestCopy newest() {
        return newest;
    }

    /** Makes a copy due at once, as when an operator asks for one. */
    void ask() {
        request = Request.WAITING;
        copying.reset();
    }

    /** Notes that a node has been told to make a new copy. */
    void copyOrdered() {
        if (request == Request.WAITING) {
            request = Request.ORDERED;
        }
    }

    void recordCopy(NewestCopy copy) {
        newest = copy;
        if (request == Request.ORDERED) {
            request = Request.NONE;
        }
        proven = Pause.NONE;
        copying.reset();
        proving.reset();
    }

    void failed(Instant now) {
        copying.failed(now);
    }

    void proven(Instant now) {
        proven = new Pause(now, MAX_AGE);
        proving.reset();
    }

    /** Records a failed trial restore, and returns the time of the next attempt. */
    Instant notProven(Instant now) {
        return proving.failed(now);
    }

    /** Whether a trial restore of the newest copy is due, for the first time or again. */
    boolean wantsProof(Instant now) {
        return newest != null && proven.isOver(now) && proving.isDue(now);
    }

    /**
     * Returns why a copy is due, as text for the log, or null if none is due.
     *
     * @param savedIndex the index up to which the log is saved
     * @param loadIndex an index at or soon after the last load of a database or rise of the rules; 0 if there was none
     * @param perEntry the average time to apply one entry
     */
    @Nullable
    String reason(Instant now, BackupOrigin here, long savedIndex, long loadIndex, Duration perEntry) {
        NewestCopy last = newest;
        if (!copying.isDue(now)) {
            return null;
        }
        if (last == null) {
            return "the backup has no copy yet";
        }
        if (request != Request.NONE) {
            return "an operator requested it";
        }
        if (loadIndex > last.index()) {
            return "a database was loaded, or the rules have risen";
        }
        if (!last.origin().release().equals(here.release())
                || !last.origin().sqlite().equals(here.sqlite())) {
            return "the Lightraft release has changed";
        }
        long behind = savedIndex - last.index();
        if (perEntry.multipliedBy(Math.max(0, behind)).compareTo(MAX_REPLAY) > 0) {
            return "a restore would replay the log for more than " + MAX_REPLAY.toMinutes() + " minutes";
        }
        // abs(): a copy dated far in the future was made with a wrong clock, and is replaced too.
        return behind > 0 && Duration.between(last.madeAt(), now).abs().compareTo(MAX_AGE) > 0
                ? "the newest copy is " + MAX_AGE.toDays() + " days old"
                : null;
    }
}
