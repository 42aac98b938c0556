package io.lightraft.jdbc.flyway;

import io.lightraft.jdbc.hrana.ErrorCause;
import io.lightraft.jdbc.keys.SecondConnection;
import java.lang.System.Logger.Level;
import java.sql.SQLException;
import java.sql.SQLTransientException;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import org.flywaydb.core.api.FlywayException;

/**
 * One instance's right to migrate. It is a committed number in the {@link LockRow}, because a change of the leader rolls back
 * open transactions, while a migration without a transaction goes on.
 *
 * <p>To show that it is alive, the holder also keeps the row locked. If it loses that lock, it stores a new number and locks
 * the row again. So a number that stays in an unlocked row is that of a dead instance. A heartbeat that writes would be simpler,
 * but would wait for the migration's write lock, and make the leader roll back a migration that pauses after its DDL.
 */
final class Claim {

    private static final System.Logger LOG = System.getLogger("io.lightraft.jdbc");
    private static final long PAUSE_MILLIS = 500;

    /** How often a waiter must find the same number unlocked. That takes 15 s in which the cluster answers. */
    private static final int SIGHTINGS_OF_DEAD = 30;

    /** After this many failures the holder leaves its number behind, as a dead one does. */
    private static final int RELEASE_ATTEMPTS = 3;

    private final SecondConnection connections;
    private final String table;
    private final Runnable whenLost;

    /** All that this claim has tried to store, since a COMMIT that fails may have stored its number. */
    private final Set<Integer> numbers = new HashSet<>();

    private final CompletableFuture<Boolean> firstAttempt = new CompletableFuture<>();
    private final CountDownLatch released = new CountDownLatch(1);
    private final Thread keeper = new Thread(this::keep, "lightraft-jdbc-migration-lock");
    private volatile boolean isLost;

    /** @param whenLost runs on another thread if another instance has taken this one for dead */
    Claim(SecondConnection connections, String table, Runnable whenLost) {
        this.connections = connections;
        this.table = table;
        this.whenLost = whenLost;
    }

    /** @param retries how many waits may time out; negative for no limit */
    void acquire(int retries) throws SQLException {
        int failures = 0;
        int lastSeen = LockRow.FREE;
        int sightings = 0;
        while (true) {
            try (LockRow row = new LockRow(connections, table)) {
                int number = row.lock();
                sightings = number == lastSeen ? sightings + 1 : 0;
                lastSeen = number;
                if (number == LockRow.FREE || numbers.contains(number) || sightings >= SIGHTINGS_OF_DEAD) {
                    row.commit(newNumber());
                    break;
                }
            } catch (SQLTransientException e) {
                sightings = 0;
                if (failures++ == retries || ErrorCause.DISK_FULL.explains(e)) {
                    throw e;
                }
            }
            pause();
        }
        keeper.setDaemon(true);
        keeper.start();
        firstAttempt.join(); // or the keeper would wait for the migration's write lock
    }

    private int newNumber() {
        int number = ThreadLocalRandom.current().nextInt(LockRow.FREE + 1, Integer.MAX_VALUE);
        numbers.add(number);
        return number;
    }

    private void keep() {
        boolean hasFailed = false;
        for (int attemptsLeft = RELEASE_ATTEMPTS; attemptsLeft > 0; ) {
            try (LockRow row = new LockRow(connections, table)) {
                isLost = !numbers.contains(row.lock());
                firstAttempt.complete(true);
                if (isLost) {
                    whenLost.run();
                    return;
                } else if (hasFailed) {
                    row.commit(newNumber());
                    hasFailed = false;
                } else {
                    while (!awaitRelease()) {
                        row.requireLocked();
                    }
                    row.commit(LockRow.FREE);
                    return;
                }
            } catch (SQLException | RuntimeException e) {
                firstAttempt.complete(false);
                LOG.log(Level.DEBUG, "Could not keep the row of " + table + " locked", e);
                hasFailed = true;
                attemptsLeft -= awaitRelease() ? 1 : 0;
            }
        }
    }

    private boolean awaitRelease() {
        try {
            return released.await(PAUSE_MILLIS, TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            return false; // only release() may end the claim
        }
    }

    boolean isLost() {
        return isLost;
    }

    /** Waits for at most {@link #RELEASE_ATTEMPTS} transactions, whose statements have deadlines. */
    void release() {
        released.countDown();
        try {
            keeper.join();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt(); // the keeper finishes by itself
        }
    }

    private void pause() {
        try {
            Thread.sleep(PAUSE_MILLIS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new FlywayException("Interrupted while waiting for another instance's migration", e);
        }
    }
}
