package io.lightraft.sql;

import io.lightraft.node.api.Deadline;
import io.lightraft.node.api.ReplicaException;
import io.lightraft.sql.command.Command;
import io.lightraft.sql.command.Command.BuildIndex.Step;
import io.lightraft.sql.command.ErrorCode;
import io.lightraft.sql.command.IndexState;
import io.lightraft.sql.command.SqlErrors;
import io.lightraft.sql.command.StatementResult;
import io.lightraft.sql.command.StatementResult.Failed;
import io.lightraft.sql.plan.ParsedStatement;
import io.lightraft.sql.text.SchemaText;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;

/**
 * Runs CREATE INDEX CONCURRENTLY, by proposing its steps one after the other. The state of a build is in the database,
 * so any node can propose the next step, and it does no harm if two do. Thread-safe.
 */
final class IndexBuilds {

    /** The time limit of a build whose client and user have none. It keeps nobody waiting, so workMs doesn't apply. */
    private static final Duration MAX_TIME = Duration.ofDays(7);

    private static final Failed NEEDS_UPGRADE = new Failed(
            ErrorCode.UPGRADE_PENDING.refine(SqlErrors.REFUSED),
            "CREATE INDEX CONCURRENTLY needs all nodes to run this release; upgrade them, or leave out CONCURRENTLY");
    private static final Failed DROPPED = new Failed(
            SqlErrors.TIMED_OUT,
            "the index was dropped before it was finished: by another client, or by the leader, whose log then says why");
    private static final Failed CANCELLED = new Failed(
            SqlErrors.TIMED_OUT, "the statement was cancelled or timed out; the unfinished index was dropped");

    private final ClusterCommands commands;
    private volatile boolean stopping;

    IndexBuilds(ClusterCommands commands) {
        this.commands = commands;
    }

    /**
     * Runs a client's statement to its end.
     *
     * @throws ReplicaException.OutcomeUnknown if this node can't go on. The leader then finishes the build
     */
    StatementResult run(RequestContext call, ParsedStatement statement) {
        if (!commands.rules().allowsUpkeepBesideWrites()) {
            return NEEDS_UPGRADE;
        }
        Session session = call.session();
        String sql = SchemaText.withoutConcurrently(statement.text().sql()).orElseThrow();
        Duration patience = call.options().timeout();
        Deadline end = Deadline.in(session.limits().work(call.options().endsWork() ? patience : MAX_TIME));
        AtomicBoolean cancelled = new AtomicBoolean();
        session.setCanceller(() -> cancelled.set(true));
        try {
            StatementResult begun = propose(new Command.BuildIndex(Step.BEGIN, sql, 0), patience);
            if (begun instanceof Failed) {
                return begun;
            }
            Optional<Failed> failure = IndexState.of(begun) == IndexState.FINISHED
                    ? Optional.empty()
                    : finish(sql, patience, () -> cancelled.get() || end.hasPassed());
            return failure.isPresent() ? failure.get() : new StatementResult.Changed(0, session.lastInsertRowid());
        } finally {
            session.setCanceller(null);
        }
    }

    /**
     * Finishes an index that has been begun, or else drops it and returns why.
     *
     * @param patience how long each step may wait for a leader and for other writers
     */
    Optional<Failed> finish(String sql, Duration patience, BooleanSupplier isCancelled) {
        try {
            return extendToEnd(sql, patience, isCancelled);
        } catch (ReplicaException e) {
            throw new ReplicaException.OutcomeUnknown("outcome unknown: this node could not go on building the index ("
                    + e.getMessage() + "). The leader continues; PRAGMA index_builds shows its progress.");
        }
    }

    private Optional<Failed> extendToEnd(String sql, Duration patience, BooleanSupplier isCancelled) {
        StepSize size = new StepSize();
        while (!isCancelled.getAsBoolean()) {
            long began = System.nanoTime();
            StatementResult result = propose(new Command.BuildIndex(Step.EXTEND, sql, size.rows()), patience);
            if (result instanceof Failed failed) {
                return abandon(sql, patience, failed);
            }
            IndexState state = IndexState.of(result);
            if (state != IndexState.UNFINISHED) {
                return state == IndexState.FINISHED ? Optional.empty() : Optional.of(DROPPED);
            }
            Duration took = Duration.ofNanos(System.nanoTime() - began);
            size.adapt(took);
            pause(took.compareTo(StepSize.TIME) < 0 ? took : StepSize.TIME); // other writes get half of the time
        }
        return abandon(sql, patience, CANCELLED);
    }

    private Optional<Failed> abandon(String sql, Duration patience, Failed reason) {
        StatementResult result = propose(new Command.BuildIndex(Step.ABANDON, sql, 0), patience);
        if (result instanceof Failed failed) {
            return Optional.of(failed);
        }
        return IndexState.of(result) == IndexState.FINISHED ? Optional.empty() : Optional.of(reason);
    }

    private StatementResult propose(Command.BuildIndex step, Duration patience) {
        if (stopping) {
            throw stopped();
        }
        return commands.propose(step, Deadline.in(patience)).get(0);
    }

    private static void pause(Duration time) {
        try {
            TimeUnit.NANOSECONDS.sleep(time.toNanos());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw stopped();
        }
    }

    private static ReplicaException stopped() {
        return new ReplicaException.Stopped("this node is shutting down");
    }

    /** Leaves the builds to the next leader. The sessions that a stop cancels must not drop their indexes. */
    void stop() {
        stopping = true;
    }
}
