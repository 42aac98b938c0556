package io.lightraft.backup.save;

import io.lightraft.common.NodeId;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The state of the continuous backup, as the leader reports it to all nodes.
 *
 * @param to the place of the backup
 * @param savedBy the node that saves the log and sent this status; null if there has been none yet
 * @param branch the id of the folder being written
 * @param begun when the branch began
 * @param savedIndex the index up to which the log is saved
 * @param unsavedSeconds the age of the oldest write that can't be restored yet, because it isn't saved or there is no
 *     copy before it; 0 if there is none
 * @param failure why the last attempt to save failed; null if it succeeded
 * @param warning something that an operator should look into
 * @param copy the newest copy of the database
 * @param copyFailure why the last copy could not be made
 * @param proven when a trial restore last matched the cluster's data
 * @param doubt why the last trial restore failed or was not run
 */
public record BackupStatus(
        String to,
        @Nullable NodeId savedBy,
        @Nullable String branch,
        @Nullable Instant begun,
        long savedIndex,
        double unsavedSeconds,
        @Nullable String failure,
        @Nullable String warning,
        @Nullable SavedCopy copy,
        @Nullable String copyFailure,
        @Nullable Instant proven,
        @Nullable String doubt) {

    /**
     * The status that a node shows when no leader has reported for a while.
     *
     * @param before the last status that it received, or null
     */
    static BackupStatus silent(String to, @Nullable BackupStatus before, Duration silence) {
        String failure = "no backup status from a leader for " + silence.toSeconds()
                + " s: there is no leader, or it has no backup configured";
        return new BackupStatus(
                to,
                before == null ? null : before.savedBy(),
                before == null ? null : before.branch(),
                before == null ? null : before.begun(),
                before == null ? 0 : before.savedIndex(),
                silence.toSeconds(),
                failure,
                null,
                before == null ? null : before.copy(),
                null,
                before == null ? null : before.proven(),
                null);
    }

    /** Returns the messages of all current problems. */
    public List<String> problems() {
        return Stream.of(failure, warning, copyFailure, doubt)
                .flatMap(Stream::ofNullable)
                .toList();
    }

    /** Returns the current problems, and the time of the last successful trial restore, by component name. */
    public Map<String, String> alarms() {
        Map<String, String> alarms = new LinkedHashMap<>();
        put(alarms, "failure", failure);
        put(alarms, "warning", warning);
        put(alarms, "copyFailure", copyFailure);
        put(alarms, "doubt", doubt);
        put(alarms, "proven", proven);
        return alarms;
    }

    private static void put(Map<String, String> alarms, String name, @Nullable Object value) {
        if (value != null) {
            alarms.put(name, value.toString());
        }
    }

    /**
     * Returns the time of the last successful trial restore, or else when the backup began. Returns null if there is
     * nothing to restore yet.
     */
    public @Nullable Instant unprovenSince() {
        return proven == null ? begun : proven;
    }

    /**
     * A copy of the database in the backup.
     *
     * @param time the time of the last write in it
     */
    public record SavedCopy(long index, Instant time) {}
}
