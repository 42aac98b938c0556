package io.lightraft.sql;

import io.lightraft.node.api.Deadline;
import io.lightraft.node.api.ReadPoint;
import io.lightraft.node.api.ReplicaException;
import io.lightraft.node.api.Replicator;
import io.lightraft.sql.api.ReadLevel;
import io.lightraft.sql.api.ReadOptions;
import io.lightraft.sql.api.SqlFailure;
import io.lightraft.sql.apply.PendingWrites;
import io.lightraft.sql.command.Column;
import io.lightraft.sql.command.Command;
import io.lightraft.sql.command.Command.Mode;
import io.lightraft.sql.command.IdempotencyKey;
import io.lightraft.sql.command.Settings;
import io.lightraft.sql.command.SqlErrors;
import io.lightraft.sql.command.Statement;
import io.lightraft.sql.command.StatementResult;
import io.lightraft.sql.plan.ParsedStatement;
import io.lightraft.sql.plan.Step;
import io.lightraft.sql.table.IdempotencyStore;
import io.lightraft.sql.text.SqlText;
import io.lightraft.sql.transaction.FollowerLag;
import io.lightraft.sql.transaction.connection.UnseenWrites;
import io.lightraft.sql.transaction.protocol.WriteOutcome;
import io.lightraft.sql.watchdog.OpenSnapshot;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Runs reads on this node's own file, once it is as fresh as their level requires. On the leader, {@link
 * ReadLevel#WEAK} and {@link ReadLevel#AUTO} are answered at once. A follower can't read the leader's file, so it
 * treats them as linearizable: a read is never weaker than requested. A follower that lags behind leaves a single query
 * to the leader. Thread-safe.
 */
final class Reads {

    private final Replicator<List<StatementResult>> replicator;
    private final ReaderPool readers;
    private final ClusterCommands commands;
    private final Duration work;
    private final PendingWrites pending;
    private final FollowerLag lag;
    private final LeaderQueries onLeader;

    /**
     * @param work how long a statement may run if its client sets no limit
     */
    Reads(
            Replicator<List<StatementResult>> replicator,
            ReaderPool readers,
            ClusterCommands commands,
            LeaderQueries onLeader,
            Duration work) {
        this.replicator = replicator;
        this.readers = readers;
        this.commands = commands;
        this.onLeader = onLeader;
        this.work = work;
        pending = readers.pendingWrites();
        lag = new FollowerLag(replicator, readers::appliedIndex);
    }

    RequestContext call(Session session, ReadOptions options) {
        Duration usual = options.endsWork() ? options.timeout() : work;
        return new RequestContext(
                session,
                options,
                Deadline.in(options.timeout()),
                session.limits().work(usual));
    }

    /** The settings with which sessions begin. */
    Settings settingsOfCluster() {
        return readers.limits().settings();
    }

    /** Returns the session's own settings, or the cluster's if it has set none. */
    Settings settings(Session session) {
        return session.settings(settingsOfCluster());
    }

    /** Runs statements that only read, all in one snapshot. */
    void read(RequestContext call, Step step, AnswerCounter answers) throws IOException {
        ReadOptions options = call.options();
        ReadLevel level = options.level();
        if (level == ReadLevel.STRONG) {
            commands.propose(Command.Write.EMPTY, call.deadline());
        } else if (level == ReadLevel.NONE || (level == ReadLevel.AUTO && replicator.isLearner())) {
            checkFreshness(options.freshness());
        } else if (level == ReadLevel.LINEARIZABLE || !replicator.isReadyLeader()) {
            readLinearizably(call, step, answers);
            return;
        }
        readSnapshot(call, step, answers);
    }

    /** Like {@link #read}, whatever level the request has. Levels don't apply within transactions. */
    void readLinearizably(RequestContext call, Step step, AnswerCounter answers) throws IOException {
        boolean isAnswered = onLeader.canRun(step)
                && (readUnlessLagging(call, step, answers)
                        || onLeader.tryRun(call, step.statements().get(0), settings(call.session()), answers));
        if (!isAnswered) {
            awaitReadPoint(call, step);
            readSnapshot(call, step, answers);
        }
    }

    /** Like {@link #readLinearizably}, for queries that need no common snapshot. */
    void readEachLinearizably(RequestContext call, Step step, AnswerCounter answers) throws IOException {
        if (!readUnlessLagging(call, step, answers)) {
            forEachStatement(step, answers, query -> readLinearizably(call, Step.of(query), answers));
        }
    }

    /** Returns false if it has answered nothing, because this node lags behind and the leader doesn't. */
    private boolean readUnlessLagging(RequestContext call, Step step, AnswerCounter answers) throws IOException {
        Deadline deadline = call.deadline();
        CompletableFuture<ReadPoint> asked = replicator.readPoint(deadline.remaining());
        if (lag.delays(asked, deadline)) {
            return false;
        }
        ReadPoint point = await(asked, deadline);
        if (mustWait(call, point, step)) {
            CompletableFuture<Long> applied = replicator.awaitReadPoint(point, deadline.remaining());
            if (lag.delays(applied, deadline)) {
                return false;
            }
            await(applied, deadline);
        }
        readSnapshot(call, step, answers);
        return true;
    }

    private void readSnapshot(RequestContext call, Step step, AnswerCounter answers) throws IOException {
        if (readers.holdsBackLongQueries() && BriefReads.tryRun(readers, call, step, answers)) {
            return;
        }
        readers.read(readers.awaitTurn(call, OpenSnapshot.Kind.QUERY), reader -> {
            forEachStatement(step, answers, statement -> read(call.session(), reader, statement, answers));
            return true;
        });
    }

    private interface Answering {
        void answer(ParsedStatement statement) throws IOException;
    }

    /** Leaves out the statements that an earlier failure has settled. */
    private static void forEachStatement(Step step, AnswerCounter answers, Answering each) throws IOException {
        int begin = answers.next();
        int next = 0;
        do {
            each.answer(step.statements().get(next));
            next = answers.next() - begin;
        } while (next < step.statements().size() && (step.mode() == Mode.EACH || !answers.lastFailed()));
    }

    /** Runs a query on a reader, and tells the session's meter how long it took. */
    static void runTimed(Session session, ReadConnection reader, Statement query, AnswerCounter answers)
            throws IOException {
        int index = answers.next();
        long startNanos = System.nanoTime();
        try {
            reader.read(query, answers);
        } finally {
            session.meter().ran(index, System.nanoTime() - startNanos);
        }
    }

    private void read(Session session, ReadConnection reader, ParsedStatement statement, AnswerCounter sink)
            throws IOException {
        session.set(statement, settingsOfCluster(), false);
        switch (statement.kind()) {
            case REFUSED ->
                sink.failed(statement.text().code(), statement.text().refusal());
            case NOTHING -> sink.nothing();
            case SETTING -> reader.use(settings(session), sink);
            case READ, LOCAL_READ -> runTimed(session, reader, statement.forSqlite(settings(session)), sink);
            case CHANGES -> sink.failed(SqlErrors.ERROR, ParsedStatement.CHANGES_NOT_ALONE);
            case WRITE, TEMPORARY, INDEX_BUILD, CONTROL ->
                sink.failed(SqlErrors.READONLY, ReadConnection.WRITE_REFUSED);
        }
    }

    /**
     * Returns the result columns of a statement, without running it. A lagging file may not have the tables yet, so an
     * error counts only if it happens again after a linearizable wait.
     *
     * @throws SqlFailure if the statement can't be run
     */
    List<Column> columns(RequestContext call, ParsedStatement statement) throws IOException {
        ReaderPool.Use<List<Column>> describe = reader -> {
            try {
                return reader.columns(statement.statement().sql());
            } catch (SQLException e) {
                throw new SqlFailure(SqlErrors.code(e), SqlErrors.message(e));
            }
        };
        try {
            return readers.read(call, describe);
        } catch (SqlFailure e) {
            awaitAllWrites(call.deadline());
            call.session().checkLogin();
            return readers.read(call, describe);
        }
    }

    /** Waits until this node has applied every write that was acknowledged before. */
    void awaitAllWrites(Deadline deadline) {
        await(replicator.readIndex(deadline.remaining()), deadline);
    }

    /** Whether the log has run the request that this key stands for, and not another one with the same text. */
    boolean hasRun(RequestContext call, IdempotencyKey key) throws IOException {
        awaitAllWrites(call.deadline());
        RequestContext own = RequestContext.ofNode(call.deadline().remaining(), work);
        return readers.read(own, reader -> Optional.ofNullable(IdempotencyStore.find(reader.connection, key)))
                .map(WriteOutcome::of)
                .filter(outcome -> !(outcome instanceof WriteOutcome.KeyReused))
                .isPresent();
    }

    /** Returns why SQLite rejects a statement that names no table, if it does. */
    Optional<StatementResult.Failed> syntaxError(RequestContext call, ParsedStatement statement) throws IOException {
        return readers.read(call, reader -> {
            try {
                reader.columns(statement.statement().sql());
                return Optional.empty();
            } catch (SQLException e) {
                return Optional.of(SqlErrors.failed(e));
            }
        });
    }

    /** Whether this node's file is fresh enough for a query right now, as far as that is known without waiting. */
    boolean mayReadAtOnce(Session session, ReadOptions options, ParsedStatement query) {
        ReadLevel level = session.isInTransaction() ? ReadLevel.LINEARIZABLE : options.level();
        if (level == ReadLevel.STRONG || options.freshness() != null) {
            return false;
        }
        return level == ReadLevel.NONE
                || (level == ReadLevel.AUTO && replicator.isLearner())
                || (level != ReadLevel.LINEARIZABLE && replicator.isReadyLeader())
                || replicator.mayReadAtOnce(point -> pending.isKnownNotToAffect(point, query.text()));
    }

    private void awaitReadPoint(RequestContext call, Step step) throws IOException {
        Deadline deadline = call.deadline();
        ReadPoint point = await(replicator.readPoint(deadline.remaining()), deadline);
        if (mustWait(call, point, step)) {
            await(replicator.awaitReadPoint(point, deadline.remaining()), deadline);
        }
    }

    /** Waits before a transaction's snapshot, which may begin before the {@link UnseenWrites}. */
    void awaitSnapshot(RequestContext call, Step first, UnseenWrites unseen) throws IOException {
        Deadline deadline = call.deadline();
        ReadPoint point = await(replicator.readPoint(deadline.remaining()), deadline);
        boolean isQuery = first.statements().get(0).kind() == SqlText.Kind.READ;
        boolean mayBegin = unseen.awaitBriefly(point, deadline.remaining())
                || (isQuery
                        && !mustWait(call, point, first)
                        && await(unseen.mayBegin(point, deadline.remaining()), deadline));
        if (!mayBegin) {
            await(replicator.awaitReadPoint(point, deadline.remaining()), deadline);
        }
    }

    private boolean mustWait(RequestContext call, ReadPoint point, Step step) throws IOException {
        return !point.pending().isEmpty()
                && pending.mayAffect(
                        point,
                        step.statements().stream().map(ParsedStatement::text).toList(),
                        work -> readers.read(call, reader -> work.apply(reader.connection)));
    }

    private void checkFreshness(@Nullable Duration freshness) {
        if (freshness == null) {
            return;
        }
        Duration age = replicator.leaderContactAge();
        if (age == null || age.compareTo(freshness) > 0) {
            throw new ReplicaException.StaleRead();
        }
    }

    static <T> T await(CompletableFuture<T> future, Deadline deadline) {
        return deadline.await(
                future,
                () -> new ReplicaException.NoLeader(
                        "Timed out waiting for the leader to confirm the read. Retry the query."),
                () -> new ReplicaException.Stopped(
                        "The read was interrupted: this node is shutting down. Use another node."));
    }
}
