package io.lightraft.sql;

import io.lightraft.node.api.Deadline;
import io.lightraft.node.api.ReplicaException;
import io.lightraft.sql.analysis.StatementAnalyzer;
import io.lightraft.sql.api.ReadOptions;
import io.lightraft.sql.command.Command;
import io.lightraft.sql.command.Command.BuildIndex.Step;
import io.lightraft.sql.command.IndexState;
import io.lightraft.sql.command.SqlErrors;
import io.lightraft.sql.command.StatementResult;
import io.lightraft.sql.command.StatementResult.Failed;
import io.lightraft.sql.command.TimedResults;
import io.lightraft.sql.plan.ParsedStatement;
import io.lightraft.sql.schema.SchemaCatalog;
import io.lightraft.sql.schema.SchemaObject;
import io.lightraft.sql.schema.SchemaReader;
import io.lightraft.sql.schema.UnfinishedIndex;
import io.lightraft.sql.text.AsciiCase;
import io.lightraft.sql.text.SchemaText;
import io.lightraft.sql.text.SqlHead;
import io.lightraft.sql.text.SqlLexer;
import io.lightraft.sql.text.Token;
import io.lightraft.sql.transaction.protocol.TransactionStatus;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.regex.Pattern;
import java.util.stream.LongStream;

/**
 * Runs CREATE INDEX CONCURRENTLY, by proposing its steps one after the other. The state of a build is in the database,
 * so any node can propose the next step, and it does no harm if two do. Thread-safe.
 */
final class IndexBuilds {

    /** The time limit of a build whose client and user have none. It keeps nobody waiting, so workMs doesn't apply. */
    private static final Duration MAX_TIME = Duration.ofDays(7);

    /** How long a client waits for the helpers of a dropped index to go. The leader removes the rest. */
    private static final Duration CLEANUP_TIME = Duration.ofSeconds(5);

    private static final Failed DROPPED = new Failed(
            SqlErrors.TIMED_OUT,
            "the index was dropped before it was finished: by another client, or by the leader, whose log then says why");
    private static final Failed CANCELLED = new Failed(
            SqlErrors.TIMED_OUT, "the statement was cancelled or timed out; the unfinished index was dropped");
    private static final Failed NO_SPACE = new Failed(
            SqlErrors.FULL,
            "disk full on the leader; the unfinished index was dropped. Building it needs space for twice the index");

    private static final Failed MISREAD = new Failed(
            SqlErrors.REFUSED,
            "the index has a text in double quotes that its build would take for a column, and was dropped;"
                    + " create it again, with single quotes");

    /** The names that the queries of a step know besides the table's columns, and that an index's expression doesn't. */
    private static final Pattern NAMES_OF_STEPS = Pattern.compile("id|k\\d+|rowid|oid|_rowid_");

    private final ClusterCommands commands;
    private final Reads reads;
    private final ReaderPool readers;
    private final StatementAnalyzer analyzer;
    private volatile boolean stopping;

    IndexBuilds(ClusterCommands commands, Reads reads, ReaderPool readers) {
        this.commands = commands;
        this.reads = reads;
        this.readers = readers;
        analyzer = readers.analyzer();
    }

    /**
     * Runs a client's statement to its end. Returns empty if only a plain CREATE INDEX can build that index.
     *
     * @throws ReplicaException.OutcomeUnknown if this node can't go on. The leader then finishes the build
     */
    Optional<StatementResult> run(RequestContext call, ParsedStatement statement) {
        Session session = call.session();
        String sql = SchemaText.withoutConcurrently(statement.text().sql()).orElseThrow();
        String name = Objects.requireNonNullElse(SqlHead.of(sql).table(), "");
        if (name.isEmpty()) {
            return Optional.empty(); // the first step would take it for its own scratch index
        }
        Duration patience = call.options().timeout();
        Deadline end = endOfBuild(call);
        AtomicBoolean cancelled = new AtomicBoolean();
        session.setCanceller(() -> cancelled.set(true));
        try {
            StatementResult begun = new Build(sql, patience).propose(Step.BEGIN);
            if (begun instanceof Failed) {
                return Optional.of(begun);
            }
            Optional<Failed> failure = IndexState.of(begun) == IndexState.FINISHED
                    ? Optional.empty()
                    : finish(sql, patience, () -> cancelled.get() || end.hasPassed());
            if (failure.isEmpty()) {
                return Optional.of(new StatementResult.Changed(0, session.lastInsertRowid()));
            }
            return failure.get().equals(MISREAD) ? Optional.empty() : Optional.of(failure.get());
        } catch (ReplicaException.DiskFull e) {
            if (analyzer.schema().catalog().find(name) == null) {
                throw e;
            }
            return Optional.empty(); // with IF NOT EXISTS it has nothing to do, which needs no entry
        } finally {
            session.setCanceller(null);
        }
    }

    private static Deadline endOfBuild(RequestContext call) {
        ReadOptions options = call.options();
        return Deadline.in(call.session().limits().work(options.endsWork() ? options.timeout() : MAX_TIME));
    }

    /**
     * Waits for the builds of the indexes that statements create IF NOT EXISTS. SQLite would take an unfinished index for
     * one that exists. The leader refuses such a statement if a build begins after this wait.
     *
     * @return the call with which the statements go on
     * @throws ReplicaException.Busy if the wait was cancelled or has timed out
     */
    RequestContext awaitIndexesOf(RequestContext call, List<ParsedStatement> statements) {
        Session session = call.session();
        List<String> indexes = statements.stream()
                .flatMap(statement -> SchemaText.indexUnlessItExists(statement.text()).stream())
                .toList();
        // No build advances while the session holds the write lock.
        if (indexes.isEmpty()
                || session.transactionStatus() == TransactionStatus.LOCKED
                || !isBuilding(call, indexes)) {
            return call;
        }
        Deadline end = endOfBuild(call);
        AtomicBoolean cancelled = new AtomicBoolean();
        session.setCanceller(() -> cancelled.set(true));
        try {
            do {
                if (stopping) {
                    throw stopped();
                } else if (cancelled.get() || end.hasPassed()) {
                    throw new ReplicaException.Busy("nothing was done: the index is still being built, as PRAGMA"
                            + " index_builds shows. Try again.");
                }
                pause(StepSize.TIME);
            } while (isBuilding(call, indexes));
        } finally {
            session.setCanceller(null);
        }
        return call.options().endsWork() ? call : reads.call(session, call.options());
    }

    private boolean isBuilding(RequestContext call, List<String> indexes) {
        reads.awaitAllWrites(Deadline.in(call.options().timeout()));
        SchemaCatalog catalog = analyzer.schema().catalog();
        return indexes.stream()
                .anyMatch(name -> UnfinishedIndex.of(catalog.find(name)).isPresent());
    }

    /**
     * Whether the steps would compute other keys than SQLite. In {@code body || "id"}, SQLite takes "id" for a text if the
     * table has no such column, but a step would find one of its own. What a step does is fixed by the rules.
     */
    private boolean wouldBeMisread(String sql, Duration patience) {
        String name = Objects.requireNonNullElse(SqlHead.of(sql).table(), "");
        try {
            return readers.read(RequestContext.ofNode(patience, MAX_TIME), reader -> {
                SchemaReader schema = SchemaReader.of(reader.connection);
                SchemaObject index = schema.find(name);
                if (index == null || UnfinishedIndex.of(index).isEmpty()) {
                    return false;
                }
                List<String> columns = schema.columns(index.table()).stream()
                        .map(column -> AsciiCase.lower(column.name()))
                        .toList();
                return schema.index(index.table(), index.name()).terms().stream()
                        .flatMap(term -> SqlLexer.tokens(term.sql()).stream())
                        .filter(Token::isName)
                        .map(token -> AsciiCase.lower(token.text()))
                        .anyMatch(word -> NAMES_OF_STEPS.matcher(word).matches() && !columns.contains(word));
            });
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * Finishes an index that has been begun, or else drops it and returns why.
     *
     * @param patience how long each step may wait for a leader
     */
    Optional<Failed> finish(String sql, Duration patience, BooleanSupplier isCancelled) {
        try {
            return new Build(sql, patience).extendToEnd(isCancelled);
        } catch (ReplicaException e) {
            throw new ReplicaException.OutcomeUnknown("outcome unknown: this node could not go on building the index ("
                    + e.getMessage() + "). The leader continues; PRAGMA index_builds shows its progress.");
        }
    }

    /** Drops an unfinished index in steps. Returns empty for any other statement, which is an ordinary write. */
    Optional<StatementResult> tryDrop(RequestContext call, ParsedStatement statement) {
        Session session = call.session();
        if (!statement.text().head().verb().equals("DROP") || session.hasKey()) {
            return Optional.empty();
        }
        Optional<SchemaObject> unfinished = SchemaText.droppedIndex(
                        statement.text().sql())
                .map(analyzer.schema().catalog()::find)
                .filter(index -> UnfinishedIndex.of(index).isPresent());
        if (unfinished.isEmpty()) {
            return Optional.empty();
        }
        StatementResult result =
                new Build(unfinished.get().sql(), call.options().timeout()).abandon();
        return result instanceof Failed || IndexState.of(result).isFinished()
                ? Optional.empty()
                : Optional.of(new StatementResult.Changed(0, session.lastInsertRowid()));
    }

    /** Removes the helpers that remain of a build that is over. It returns after any step that was waiting in the log's queue. */
    void cleanUp(String index, Duration patience) {
        new Build("CREATE INDEX " + Token.quoted(index), patience).cleanUp(MAX_TIME);
    }

    /** The steps that one thread proposes for an index. */
    private final class Build {

        private final String sql;
        private final Duration patience;
        private final StepSize size = new StepSize();
        private Duration rest = Duration.ZERO;

        Build(String sql, Duration patience) {
            this.sql = sql;
            this.patience = patience;
        }

        Optional<Failed> extendToEnd(BooleanSupplier isCancelled) {
            if (wouldBeMisread(sql, patience)) {
                return giveUp(MISREAD);
            }
            while (!isCancelled.getAsBoolean()) {
                StatementResult result;
                try {
                    result = proposeAfterRest(Step.EXTEND);
                } catch (ReplicaException.DiskFull e) {
                    return giveUp(NO_SPACE);
                } catch (ReplicaException.Busy | ReplicaException.OutcomeUnknown e) {
                    rest = StepSize.TIME; // a long write is in the way, and a step may be repeated
                    continue;
                }
                if (result instanceof Failed failed) {
                    return giveUp(failed);
                }
                switch (IndexState.of(result)) {
                    case UNFINISHED, FINISHED_WITH_HELPERS -> {}
                    case FINISHED -> {
                        return Optional.empty();
                    }
                    case MISSING, MISSING_WITH_HELPERS -> {
                        cleanUpAfter(result);
                        return Optional.of(DROPPED);
                    }
                }
            }
            return giveUp(CANCELLED);
        }

        private Optional<Failed> giveUp(Failed reason) {
            StatementResult result = abandon();
            if (result instanceof Failed failed) {
                return Optional.of(failed);
            }
            return IndexState.of(result).isFinished() ? Optional.empty() : Optional.of(reason);
        }

        StatementResult abandon() {
            StatementResult result = propose(Step.ABANDON);
            cleanUpAfter(result);
            return result;
        }

        private void cleanUpAfter(StatementResult last) {
            try {
                if (needsCleanup(last)) {
                    cleanUp(CLEANUP_TIME);
                }
            } catch (ReplicaException e) {
                // The outcome is known, and the leader removes the rest.
            }
        }

        void cleanUp(Duration time) {
            Deadline end = Deadline.in(time);
            StatementResult result;
            do {
                result = proposeAfterRest(Step.CLEAN_UP);
            } while (needsCleanup(result) && !end.hasPassed());
        }

        private StatementResult proposeAfterRest(Step step) {
            pause(rest);
            long began = System.nanoTime();
            List<StatementResult> results = send(step);
            Duration took = Duration.ofNanos(System.nanoTime() - began);
            long nanosOnRows = LongStream.of(TimedResults.nanosOf(results)).sum();
            size.adapt(took, Duration.ofNanos(nanosOnRows));
            // Other writes get a third of the time.
            rest = Collections.min(List.of(took.dividedBy(2), StepSize.TIME));
            return results.get(0);
        }

        StatementResult propose(Step step) {
            return send(step).get(0);
        }

        private List<StatementResult> send(Step step) {
            if (stopping) {
                throw stopped();
            }
            return commands.propose(new Command.BuildIndex(step, sql, size.next()), Deadline.in(patience));
        }
    }

    private static boolean needsCleanup(StatementResult result) {
        return !(result instanceof Failed) && IndexState.of(result).needsCleanup();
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
