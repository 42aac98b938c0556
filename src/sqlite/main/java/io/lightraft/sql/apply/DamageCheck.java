package io.lightraft.sql.apply;

import io.lightraft.common.DaemonThreads;
import io.lightraft.node.api.Deadline;
import io.lightraft.node.api.ReplicaException;
import io.lightraft.node.api.state.StateDamage;
import io.lightraft.sql.command.Rules;
import io.lightraft.sql.command.SqlErrors;
import io.lightraft.sql.connection.FileUser;
import io.lightraft.sql.connection.NodeFault;
import io.lightraft.sql.connection.SqliteConnections;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.dao.DataAccessException;
import org.sqlite.SQLiteConnection;

/**
 * Finds out whether an error that says "malformed" means that this node's file is damaged. The error alone proves nothing:
 * a client can cause it on a sound file, for example by misusing a full-text table. So only a check of all pages, which
 * no statement can get wrong, leads to a {@link #finding}. Any other sign is left to a comparison of the nodes.
 * Thread-safe.
 */
public final class DamageCheck implements StateDamage, FileUser {

    private static final Logger log = LoggerFactory.getLogger(DamageCheck.class);

    /** How long a request waits for the check. A large file takes longer, and the client goes to another node meanwhile. */
    private static final Duration VERDICT_TIMEOUT = Duration.ofSeconds(2);

    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(10);
    private static final long INTERRUPT_AGAIN_MILLIS = 10;

    /** After a check, the next one waits this many times as long, so that clients can't keep the disk busy. */
    private static final int REST_FACTOR = 4;

    private final OpenDatabase database;
    private final DifferingRows differing;
    private final AtomicBoolean suspicion = new AtomicBoolean();
    private volatile Optional<String> finding = Optional.empty();
    private volatile Remedy remedy = Remedy.NONE;

    /** The check that is waiting or running. This and the following fields are guarded by this. */
    private @Nullable Run current;

    private Deadline rest = Deadline.in(Duration.ZERO);
    private boolean suspended;

    DamageCheck(OpenDatabase database) {
        this.database = database;
        differing = new DifferingRows(database.file());
    }

    /** Whether a row of SQLite's integrity check reports damaged pages. */
    public static boolean reportsDamagedPages(@Nullable Object[] row) {
        return row[0] instanceof String text && text.startsWith(DatabaseCopies.DAMAGED_PAGES);
    }

    /** Looks into an error of any work on the file, in the background. Returns whether it says that pages are damaged. */
    public boolean notice(Throwable failure) {
        if (!(NestedExceptionUtils.getMostSpecificCause(failure) instanceof SQLException e)) {
            return false;
        }
        noticeCode(SqlErrors.code(e));
        boolean isOfPages = SqlErrors.isDamagedFile(e);
        if (isOfPages) {
            checkOrCompare();
        }
        return isOfPages;
    }

    /** Keeps rows that are about to be overwritten, and asks for a comparison of the nodes. */
    void foundDiffering(List<DifferingRows.Finding> rows) {
        if (!rows.isEmpty()) {
            differing.add(rows);
            suspicion.set(true);
        }
    }

    DifferingRows differing() {
        return differing;
    }

    @Override
    public Optional<String> differingRows() {
        return differing.alarm();
    }

    @Override
    public void dismissDifferingRows() {
        differing.dismiss();
    }

    /** Looks into the code with which a statement has failed. */
    public void noticeCode(int code) {
        if (SqlErrors.isMismatchedIndex(code)) {
            suspicion.set(true);
        }
    }

    /**
     * Like {@link #notice}, for a request that has changed nothing. Returns if the client should get the error itself.
     *
     * @throws ReplicaException.Stopped if another node should answer instead
     */
    public void divertIfDamaged(Throwable failure) {
        if (notice(failure) && isRepairable() && !isFoundSound()) {
            throw new ReplicaException.Stopped("this node's database file seems to be damaged. Nothing was done;"
                    + " use another node until this one has recovered.");
        }
    }

    /**
     * Checks the pages of a copy of the file, unless no node could make a better one.
     *
     * @throws ReplicaException.Stopped if another node should make the copy instead
     */
    public void checkCopy(Path copy) {
        if (!isRepairable()) {
            return;
        }
        Optional<String> found = findDamage(() -> {
            try (SQLiteConnection connection = SqliteConnections.openCopy(copy)) {
                return DatabaseCopies.findDamagedPages(connection);
            }
        });
        if (found.isPresent()) {
            check();
            throw new ReplicaException.Stopped(
                    "this node's copy of the database is damaged (" + found.get() + "). Use another node.");
        }
    }

    boolean isRepairable() {
        return remedy == Remedy.OTHER_NODE;
    }

    /** Waits for the current check for a moment. Returns whether it has ended without a finding. */
    synchronized boolean isFoundSound() {
        await(() -> current == null || finding.isPresent(), Deadline.in(VERDICT_TIMEOUT));
        return current == null && finding.isEmpty() && !suspended;
    }

    private synchronized void checkOrCompare() {
        if (finding.isEmpty()) {
            check();
        }
        if (current != null) {
            current.followsError = true;
        }
    }

    @Override
    public synchronized void check() {
        if (current == null && !suspended) {
            Run run = new Run();
            DaemonThreads.create("damage-check-" + database.file().getFileName(), run)
                    .start();
            current = run;
        }
    }

    @Override
    public Optional<String> finding() {
        return finding;
    }

    @Override
    public boolean takeSuspicion() {
        return suspicion.getAndSet(false);
    }

    @Override
    public void setRemedy(Remedy newRemedy) {
        remedy = newRemedy;
    }

    @Override
    public synchronized void suspend() {
        suspended = true;
        notifyAll();
        Deadline deadline = Deadline.in(STOP_TIMEOUT);
        while (current != null
                && !deadline.hasPassed()
                && !Thread.currentThread().isInterrupted()) {
            if (current.connection != null) {
                SqliteConnections.interrupt(current.connection); // has no effect between two statements
            }
            await(() -> current == null, Deadline.in(Duration.ofMillis(INTERRUPT_AGAIN_MILLIS)));
        }
        current = null; // the result of a check that is stuck no longer counts
    }

    @Override
    public synchronized void resume() {
        suspended = false;
        finding = Optional.empty();
    }

    private synchronized void await(BooleanSupplier condition, Deadline deadline) {
        try {
            while (!condition.getAsBoolean() && !deadline.hasPassed()) {
                TimeUnit.NANOSECONDS.timedWait(this, deadline.remaining().toNanos());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private interface Scan {
        Optional<String> run() throws SQLException;
    }

    /** A file may be too damaged to be checked at all. Any other failure says nothing about it. */
    private Optional<String> findDamage(Scan scan) {
        try {
            return scan.run();
        } catch (SQLException | DataAccessException e) {
            if (NestedExceptionUtils.getMostSpecificCause(e) instanceof SQLException sql
                    && SqlErrors.isDamagedFile(sql)) {
                return Optional.of(SqlErrors.message(sql));
            }
            log.info("The check of {} for damage was not finished: {}", database.file(), NodeFault.reason(e));
            return Optional.empty();
        }
    }

    /** One check, on a new connection: others may have cached the pages before they were damaged. */
    private final class Run implements Runnable {

        /** Both fields are guarded by the enclosing object. */
        private @Nullable SQLiteConnection connection;

        private boolean followsError;

        @Override
        public void run() {
            boolean isWanted = awaitTurn();
            long start = System.nanoTime();
            Optional<String> found = finding;
            try {
                if (isWanted) {
                    found = findDamage(this::scan);
                }
            } finally {
                end(found, Duration.ofNanos(System.nanoTime() - start));
            }
        }

        private boolean awaitTurn() {
            synchronized (DamageCheck.this) {
                await(() -> suspended, rest);
                return !suspended;
            }
        }

        private Optional<String> scan() throws SQLException {
            SQLiteConnection reader;
            database.openingLock().lock();
            try {
                reader = SqliteConnections.openReader(database.file(), database.limits());
            } finally {
                database.openingLock().unlock();
            }
            try {
                ContentHash.prepare(reader, database.limits(), new Rules(database.rulesVersion()));
                use(reader);
                return DatabaseCopies.findDamagedPages(reader);
            } finally {
                use(null);
                SqliteConnections.close(reader);
            }
        }

        private void use(@Nullable SQLiteConnection reader) {
            synchronized (DamageCheck.this) {
                connection = reader;
            }
        }

        private void end(Optional<String> found, Duration took) {
            synchronized (DamageCheck.this) {
                if (!equals(current)) {
                    return;
                }
                current = null;
                if (!suspended) {
                    finding = found;
                    rest = Deadline.in(took.multipliedBy(REST_FACTOR));
                    if (followsError && found.isEmpty()) {
                        suspicion.set(true);
                    }
                }
                DamageCheck.this.notifyAll();
            }
        }
    }
}
