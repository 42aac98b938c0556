package io.lightraft.sql.connection;

import io.lightraft.node.api.Deadline;
import io.lightraft.sql.command.SqlErrors;
import io.lightraft.sql.connection.WriteAheadLog.Frames;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes an {@linkplain WriteAheadLog#isOverdue overdue} log start over, once its caller has got long readers out of the way.
 * It has a connection of its own, because the apply worker may be idle at that moment. Thread-safe.
 */
public final class WalRestart implements FileUser {

    private static final Logger log = LoggerFactory.getLogger(WalRestart.class);

    /** How long each of its steps waits for the short reads that go on. */
    private static final Duration READERS_TIMEOUT = Duration.ofMillis(200);

    private static final Duration GATE_TIMEOUT = Duration.ofSeconds(1);
    private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(5);

    public enum Outcome {
        RESTARTED,
        /** A reader has kept an old snapshot. */
        HELD_BY_READER,
        /** A writer, another checkpoint or a failure was in the way. */
        NOT_NOW
    }

    private final WriteAheadLog wal;
    private final Path file;
    private final Supplier<ClusterLimits> limits;
    private final WriteGate gate;

    /** Guarded by this, which a restart holds from start to end. */
    private boolean suspended;

    private volatile @Nullable SQLException failure;

    public WalRestart(WriteAheadLog wal, Path file, Supplier<ClusterLimits> limits, WriteGate gate) {
        this.wal = wal;
        this.file = file;
        this.limits = limits;
        this.gate = gate;
    }

    public boolean isDue() {
        return wal.isOverdue();
    }

    public long fileBytes() {
        return wal.fileBytes();
    }

    /** Copies most of the log beside the writers, and stops them only for the rest. */
    public synchronized Outcome attempt() {
        if (suspended) {
            return Outcome.NOT_NOW;
        }
        try (WriteConnection connection = new WriteConnection(file, limits.get())) {
            Optional<Outcome> obstacle = copyPresentFrames(connection);
            return obstacle.isPresent() ? obstacle.get() : restart(connection);
        } catch (SQLException e) {
            if (SqlErrors.isPrimary(e, SqlErrors.IO_ERROR) && !SqlErrors.isDiskFull(e)) {
                failure = e;
            }
            log.debug("Can't restart the write-ahead log of {}", file, e);
            return Outcome.NOT_NOW;
        }
    }

    private Outcome restart(WriteConnection connection) throws SQLException {
        if (!gate.enter(GATE_TIMEOUT)) {
            return Outcome.NOT_NOW;
        }
        try {
            Optional<Outcome> obstacle = copyPresentFrames(connection);
            if (obstacle.isPresent()) {
                return obstacle.get();
            }
            // Readers that begin from now on use only the database file, so this waits for none of them.
            connection.connection().setBusyTimeout((int) READERS_TIMEOUT.toMillis());
            if (!WriteAheadLog.framesAfter("RESTART", connection).areKnown()) {
                return Outcome.HELD_BY_READER;
            }
            wal.startsOver();
            return Outcome.RESTARTED;
        } finally {
            gate.leave();
        }
    }

    /** Checkpoints until the database file has the frames that the log has now. Returns what has prevented that. */
    private static Optional<Outcome> copyPresentFrames(WriteConnection connection) throws SQLException {
        Frames frames = WriteAheadLog.framesAfter("PASSIVE", connection);
        Frames first = frames;
        Deadline deadline = Deadline.in(READERS_TIMEOUT);
        while (!frames.areKnown() || frames.checkpointed() < Math.min(first.committed(), frames.committed())) {
            if (deadline.hasPassed()) {
                return Optional.of(first.areKnown() ? Outcome.HELD_BY_READER : Outcome.NOT_NOW);
            }
            LockSupport.parkNanos(POLL_NANOS);
            frames = WriteAheadLog.framesAfter("PASSIVE", connection);
            first = first.areKnown() ? first : frames;
        }
        return Optional.empty();
    }

    /** Throws if a checkpoint could not write. Some systems report a lost write only once, so the next may succeed. */
    public void checkNoWriteLost() throws SQLException {
        SQLException failed = failure;
        if (failed != null) {
            throw failed;
        }
    }

    @Override
    public synchronized void suspend() {
        suspended = true;
    }

    @Override
    public synchronized void resume() {
        suspended = false;
    }
}
