package io.lightraft.backup.save;

import io.lightraft.backup.archive.Piece;
import io.lightraft.backup.save.LogSaver.Progress;
import io.lightraft.node.Replica;
import io.lightraft.raft.log.LogStorage.CompactedException;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** Measures how far the backup is behind a node's log. */
final class BackupLag {

    private static final int SHORT_READ_BYTES = 1 << 16;

    private final Replica<?> replica;
    private final NodeLog log;

    BackupLag(Replica<?> replica, NodeLog log) {
        this.replica = replica;
        this.log = log;
    }

    /**
     * Returns the age of the oldest write that a restore would lack.
     *
     * @param keptIndex stands in for the saved index while the leader doesn't know that
     */
    double seconds(SavingLeader.State leader, long keptIndex) {
        Progress progress = leader.progress();
        if (progress == null) {
            return unsavedSeconds(keptIndex);
        }
        return Math.max(unsavedSeconds(progress.savedIndex()), secondsSince(leader.withoutCopySince()));
    }

    private static double secondsSince(@Nullable Instant time) {
        return time == null
                ? 0
                : Math.max(0, Duration.between(time, Instant.now()).toMillis() / 1000.0);
    }

    private double unsavedSeconds(long savedIndex) {
        long applied = replica.appliedIndex();
        long next = Math.max(savedIndex + 1, log.firstIndex());
        if (next > applied) {
            return 0;
        }
        try {
            long now = System.currentTimeMillis();
            return log.read(next, applied + 1, SHORT_READ_BYTES).stream()
                    .mapToLong(Piece::clockMillis)
                    .filter(clock -> clock > 0 && clock <= now) // a future timestamp would hide the others
                    .mapToObj(clock -> (now - clock) / 1000.0)
                    .findFirst()
                    .orElse(0.0);
        } catch (IOException | CompactedException e) {
            return 0; // the age is unknown, which must not fail the status
        }
    }
}
