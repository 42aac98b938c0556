package io.lightraft.embedded;

import io.lightraft.app.config.StartupException;
import io.lightraft.common.DaemonThreads;
import io.lightraft.common.NodeId;
import io.lightraft.common.RepeatedTask;
import io.lightraft.node.api.ReplicaException;
import io.lightraft.sql.api.Registrar;
import io.lightraft.sql.command.Command;
import io.lightraft.sql.transaction.TransactionDrain;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The schema lock, which one instance of the application holds at a time. It is Lamport's bakery algorithm on the
 * cluster's registry: each instance takes a number above all others, and waits for those with lower numbers.
 *
 * <p>An instance that holds or awaits the lock rewrites its registry entry every two seconds, as a heartbeat. Another
 * instance counts as dead, and is skipped, if its entry stays the same while this instance writes several heartbeats.
 * Writing needs a leader, so time without a leader doesn't count.
 *
 * <p>Thread-safe. The threads of one instance share the lock.
 */
final class ClusterLock {

    private static final Logger log = LoggerFactory.getLogger(ClusterLock.class);
    /** The registry prefix for a node that holds or awaits the lock, before its index. */
    static final String PREFIX = Command.Register.SCHEMA_LOCK_PREFIX;

    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    /** How long another instance's migration may keep this one from writing. */
    private static final Duration MAX_MIGRATION_TIME = Duration.ofHours(12);

    static final int HEARTBEAT_MILLIS = 2_000;
    private static final int POLL_MILLIS = 50;
    static final int MAX_MISSED_HEARTBEATS = 8;

    private record Silence(String text, long sinceBeat) {}

    private final NodeId node;
    private final Supplier<Map<String, String>> registry;
    private final Registrar registrar;
    private final int beatMillis;
    private final LongSupplier nanoTime;
    private int holders;
    private long number;

    /** Counts the attempts to write. One that times out on this node may still show the others that it is alive. */
    private long attempts;

    /** Counts the writes that have succeeded. While they fail, the others can't write their heartbeats either. */
    private long beat;

    private @Nullable ScheduledExecutorService beats;

    /**
     * Creates this instance's side of the lock.
     *
     * @param node this node's index
     * @param registry supplies the registry as this node knows it
     * @param beatMillis the time between heartbeats
     */
    ClusterLock(
            NodeId node,
            Supplier<Map<String, String>> registry,
            Registrar registrar,
            int beatMillis,
            LongSupplier nanoTime) {
        this.node = node;
        this.registry = registry;
        this.registrar = registrar;
        this.beatMillis = beatMillis;
        this.nanoTime = nanoTime;
    }

    /** Waits until this instance holds the lock. */
    synchronized void lock() {
        if (holders++ > 0) {
            return;
        }
        try {
            number = 0;
            untilItSucceeds(() -> write(TIMEOUT)); // number 0 means "about to take a number"
            number = 1 + highest();
            untilItSucceeds(() -> write(TIMEOUT));
            acquire();
            beats = Executors.newSingleThreadScheduledExecutor(new DaemonThreads(node, "schema-lock"));
            RepeatedTask.start(beats, this::stayAlive, beatMillis, beatMillis);
        } catch (RuntimeException e) {
            holders--;
            throw e;
        }
    }

    /** Releases the lock for a stop, which has little time, even if other threads of this instance still hold it. */
    synchronized void release() {
        if (holders > 0) {
            holders = 0;
            giveUp(TransactionDrain.GRACE);
        }
    }

    synchronized void unlock() {
        if (holders > 0 && --holders == 0) {
            giveUp(TIMEOUT);
        }
    }

    private void giveUp(Duration timeout) {
        if (beats != null) {
            beats.shutdown();
        }
        try {
            registrar.register(PREFIX + node, null, timeout);
        } catch (ReplicaException e) {
            log.debug("could not release the schema lock; the other instances will wait until it expires", e);
        }
    }

    private synchronized void stayAlive() {
        try {
            if (holders > 0) {
                writeHeartbeat();
            }
        } catch (ReplicaException e) {
            log.debug("could not renew the schema lock", e);
        }
    }

    private void write(Duration timeout) {
        registrar.register(PREFIX + node, number + " " + ++attempts, timeout);
        beat++;
    }

    /** It is given up soon, so that heartbeats go on while this node is still applying a migration. */
    private void writeHeartbeat() {
        write(Duration.ofMillis(2L * beatMillis));
    }

    /** Returns how long the writes may go on failing in that way. A migration keeps them out while it runs. */
    private static Duration patienceFor(ReplicaException failure) {
        if (failure instanceof ReplicaException.NoLeader) {
            return TIMEOUT;
        }
        boolean isBehindLongWrite = failure instanceof ReplicaException.OutcomeUnknown
                || (failure instanceof ReplicaException.Busy && !(failure instanceof ReplicaException.DiskFull));
        return isBehindLongWrite ? MAX_MIGRATION_TIME : Duration.ZERO;
    }

    private void untilItSucceeds(Runnable write) {
        long startNanos = nanoTime.getAsLong();
        long leaderSeenNanos = startNanos;
        while (true) {
            try {
                write.run();
                return;
            } catch (ReplicaException e) {
                boolean lacksLeader = e instanceof ReplicaException.NoLeader;
                long now = nanoTime.getAsLong();
                if (now - (lacksLeader ? leaderSeenNanos : startNanos)
                        >= patienceFor(e).toNanos()) {
                    throw e;
                } else if (!lacksLeader) {
                    leaderSeenNanos = now;
                }
                log.debug("could not write to the schema lock yet", e);
                pause(beatMillis, "the cluster takes writes");
            }
        }
    }

    /** Keeps this object's monitor, as other threads of this instance need the same lock anyway. */
    private static void pause(int millis, String until) {
        try {
            Thread.sleep(millis);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new StartupException("interrupted while waiting until " + until);
        }
    }

    private Map<NodeId, String> others() {
        Map<NodeId, String> others = new HashMap<>();
        registry.get().forEach((name, text) -> {
            if (name.startsWith(PREFIX) && !name.equals(PREFIX + node)) {
                others.put(NodeId.of(Integer.parseInt(name.substring(PREFIX.length()))), text);
            }
        });
        return others;
    }

    private static long number(String text) {
        return Long.parseLong(text.substring(0, text.indexOf(' ')));
    }

    private long highest() {
        return others().values().stream().mapToLong(ClusterLock::number).max().orElse(0);
    }

    private void acquire() {
        Map<NodeId, Silence> silent = new HashMap<>();
        NodeId told = null;
        long written = nanoTime.getAsLong();
        for (NodeId before = before(silent); before != null; before = before(silent)) {
            pause(POLL_MILLIS, "node " + before + " has changed the schema");
            if (nanoTime.getAsLong() - written > TimeUnit.MILLISECONDS.toNanos(beatMillis)) {
                if (!before.equals(told)) {
                    log.info("waiting until node {} has changed the schema", before);
                    told = before;
                }
                untilItSucceeds(this::writeHeartbeat);
                written = nanoTime.getAsLong();
            }
        }
        others().forEach((other, text) -> {
            Silence silence = silent.get(other);
            if (silence != null && silence.text.equals(text) && isDead(silence)) {
                registrar.register(PREFIX + other, null, TIMEOUT); // or every start would wait for this dead node again
            }
        });
    }

    private boolean isDead(Silence silence) {
        return beat - silence.sinceBeat >= MAX_MISSED_HEARTBEATS;
    }

    /** Returns another live node that gets the lock before this one, or null if there is none. */
    private @Nullable NodeId before(Map<NodeId, Silence> silent) {
        for (Map.Entry<NodeId, String> other : others().entrySet()) {
            Silence known = silent.get(other.getKey());
            if (known == null || !known.text.equals(other.getValue())) {
                known = new Silence(other.getValue(), beat);
                silent.put(other.getKey(), known);
            }
            long theirs = number(other.getValue());
            boolean first =
                    theirs < number || theirs == number && other.getKey().compareTo(node) < 0;
            if (first && !isDead(known)) {
                return other.getKey();
            }
        }
        return null;
    }
}
