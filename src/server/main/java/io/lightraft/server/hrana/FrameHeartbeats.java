package io.lightraft.server.hrana;

import io.lightraft.common.DaemonThreads;
import io.lightraft.common.NodeId;
import io.lightraft.common.RepeatedTask;
import io.lightraft.node.api.ReplicaStatus;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Sends a heartbeat every second on each upgraded connection that waits for its reply. Thread-safe. */
final class FrameHeartbeats implements AutoCloseable {

    private static final long SWEEP_MILLIS = 250;

    /** Less than a second, as a heartbeat also waits for the next sweep. */
    private static final long BEAT_NANOS = TimeUnit.MILLISECONDS.toNanos(1_000 - SWEEP_MILLIS / 2);

    private final Supplier<ReplicaStatus> status;
    private final Map<FrameSession, Pulse> sessions = new ConcurrentHashMap<>();
    private final ScheduledExecutorService timer;

    private final Queue<Runnable> unsent = new ConcurrentLinkedQueue<>();

    /**
     * A write blocks if its client doesn't read, so each sweep has a thread that takes over from the one before. One for
     * each write would be too slow: on a busy machine, starting a thread takes tens of milliseconds.
     */
    private final ExecutorService writers;

    FrameHeartbeats(NodeId node, Supplier<ReplicaStatus> status, CachedReadiness readiness) {
        this.status = status;
        DaemonThreads threads = new DaemonThreads(node, "heartbeat");
        timer = Executors.newSingleThreadScheduledExecutor(threads);
        writers = Executors.newCachedThreadPool(threads);
        RepeatedTask.start(timer, this::sweep, SWEEP_MILLIS, SWEEP_MILLIS);
        RepeatedTask.start(timer, readiness::refresh, CachedReadiness.REFRESH_MILLIS, CachedReadiness.REFRESH_MILLIS);
    }

    void add(FrameSession session) {
        sessions.put(session, new Pulse(session));
    }

    void remove(FrameSession session) {
        sessions.remove(session);
    }

    private void sweep() {
        long nowNanos = System.nanoTime();
        List<Pulse> due = new ArrayList<>();
        for (Pulse pulse : sessions.values()) {
            if (pulse.beatsAt(nowNanos)) {
                due.add(pulse);
            }
        }
        if (!due.isEmpty()) {
            ReplicaStatus now = status.get();
            due.forEach(pulse -> unsent.add(() -> pulse.session.sendHeartbeat(now)));
        }
        try {
            if (!unsent.isEmpty()) {
                writers.execute(this::sendAll);
            }
        } catch (RejectedExecutionException e) {
            // The node has stopped meanwhile.
        }
    }

    private void sendAll() {
        for (Runnable heartbeat = unsent.poll(); heartbeat != null; heartbeat = unsent.poll()) {
            heartbeat.run();
        }
    }

    /** When a session's request is due for a heartbeat. Confined to the timer's thread. */
    private static final class Pulse {
        private final FrameSession session;
        private @Nullable RunningRequest seen;
        private long lastNanos;

        Pulse(FrameSession session) {
            this.session = session;
        }

        boolean beatsAt(long nowNanos) {
            RunningRequest running = session.running();
            if (running == null) {
                seen = null;
                return false;
            } else if (running != seen) {
                seen = running;
                lastNanos = running.beganNanos();
            }
            boolean isDue = nowNanos - lastNanos >= BEAT_NANOS;
            lastNanos = isDue ? nowNanos : lastNanos;
            return isDue;
        }
    }

    @Override
    public void close() {
        timer.shutdownNow();
        writers.shutdown();
    }
}
