package io.lightraft.server.hrana;

import io.lightraft.common.DaemonThreads;
import io.lightraft.common.NodeId;
import io.lightraft.common.RepeatedTask;
import io.lightraft.node.api.ReplicaStatus;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Sends a heartbeat every second on each upgraded connection that waits for its reply. Thread-safe. */
final class FrameHeartbeats implements AutoCloseable {

    private static final long SWEEP_MILLIS = 250;
    private static final int SWEEPS_PER_BEAT = 4;

    private final Supplier<ReplicaStatus> status;
    private final Map<FrameSession, Pulse> sessions = new ConcurrentHashMap<>();
    private final ScheduledExecutorService timer;

    /** A write blocks if its client doesn't read, which must not delay the heartbeats of others. */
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
        List<Pulse> due = new ArrayList<>();
        for (Pulse pulse : sessions.values()) {
            if (pulse.countSweep()) {
                due.add(pulse);
            }
        }
        if (due.isEmpty()) {
            return;
        }
        ReplicaStatus now = status.get();
        try {
            due.forEach(pulse -> writers.execute(() -> pulse.session.sendHeartbeat(now)));
        } catch (RejectedExecutionException e) {
            // The node has stopped meanwhile.
        }
    }

    /** How long a session's request has run, in sweeps. Confined to the timer's thread. */
    private static final class Pulse {
        private final FrameSession session;
        private @Nullable RunningRequest seen;
        private int sweeps;

        Pulse(FrameSession session) {
            this.session = session;
        }

        /** Returns whether a heartbeat is due. */
        boolean countSweep() {
            RunningRequest running = session.running();
            sweeps = running == seen ? sweeps + 1 : 1;
            seen = running;
            return running != null && sweeps % SWEEPS_PER_BEAT == 0;
        }
    }

    @Override
    public void close() {
        timer.shutdownNow();
        writers.shutdown();
    }
}
