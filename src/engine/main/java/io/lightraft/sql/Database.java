package io.lightraft.sql;

import io.lightraft.node.api.LeaseMode;
import io.lightraft.node.api.PeerCalls;
import io.lightraft.node.api.ReplicaException;
import io.lightraft.node.api.Replicator;
import io.lightraft.sql.PlanRunner.AfterFailure;
import io.lightraft.sql.RequestLog.Outcome;
import io.lightraft.sql.api.Description;
import io.lightraft.sql.api.ReadLevel;
import io.lightraft.sql.api.ReadOptions;
import io.lightraft.sql.api.ResultSink;
import io.lightraft.sql.api.WriteOptions;
import io.lightraft.sql.command.IdempotencyKey;
import io.lightraft.sql.command.Settings;
import io.lightraft.sql.command.Settings.Setting;
import io.lightraft.sql.command.Statement;
import io.lightraft.sql.command.StatementResult;
import io.lightraft.sql.feed.read.ChangeFeed;
import io.lightraft.sql.feed.read.Claims;
import io.lightraft.sql.plan.ParsedRequest;
import io.lightraft.sql.plan.ParsedStatement;
import io.lightraft.sql.plan.QueuedStatement;
import io.lightraft.sql.plan.RequestKey;
import io.lightraft.sql.plan.Situation;
import io.lightraft.sql.plan.StatementPlan;
import io.lightraft.sql.schema.SqlDialect;
import io.lightraft.sql.transaction.TransactionClient;
import io.lightraft.sql.transaction.TransactionLimits;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.IntSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Runs SQL on a replica. Writes go through the log. Reads wait as long as their level requires, and then use this
 * node's own file. Thread-safe.
 */
public final class Database implements SqlEngine {

    private final ClusterCommands commands;
    private final ReaderPool readers;
    private final Reads reads;
    private final SchemaChecks checks;
    private final StatementRouter router;
    private final PlanRunner runner;
    private final SessionTransactions transactions;
    private final UnfinishedWork unfinished = new UnfinishedWork();
    private final Descriptions descriptions;
    private final RequestLog requests;
    private final FeedReads feed;
    private final QuickStatements quick;
    private final Upkeep upkeep;

    /**
     * How the engine reaches the rest of the cluster.
     *
     * @param claims sends requests to the path {@link Claims#PATH} of another node
     * @param rulesVersion supplies the version of the rules that is in force on all nodes
     */
    public record Cluster(
            Replicator<List<StatementResult>> replicator,
            TransactionClient transactions,
            PeerCalls claims,
            IntSupplier rulesVersion) {}

    /**
     * Creates the SQL engine of a replica.
     *
     * @param limits how long a statement may run by default, and how long a transaction may be idle
     * @param log records the requests of this node's clients
     */
    public Database(Cluster cluster, ReaderPool readers, TransactionLimits limits, RequestLog log) {
        Replicator<List<StatementResult>> replicator = cluster.replicator();
        TransactionClient client = cluster.transactions();
        requests = log;
        this.readers = readers;
        Duration work = Duration.ofMillis(limits.workMillis());
        Supplier<Settings> clusterSettings = () -> readers.limits().settings();
        TableDrops drops = new TableDrops(clusterSettings);
        checks = new SchemaChecks(readers);
        commands = new ClusterCommands(replicator, readers, cluster.rulesVersion(), work);
        reads = new Reads(replicator, readers, commands, new LeaderQueries(client), work);
        transactions = new SessionTransactions(
                client,
                drops,
                new ReadOnlyTransactions(reads, client.unseenWrites(), readers, Duration.ofMillis(limits.idleMillis())),
                new LocalTransactions(reads, limits, () -> readers.limits().readLeases() == LeaseMode.ALL),
                clusterSettings,
                new StartTimes(commands::rules, replicator::clockCorrectionMillis),
                unfinished);

        Writes writes =
                new Writes(commands, new TransactionWrites(client, commands), readers, drops, checks, unfinished);
        feed = new FeedReads(
                replicator, readers, commands, new Claims(replicator::leadership, cluster.claims(), System::nanoTime));
        Statistics statistics = new Statistics(this, reads, writes, readers, commands);
        IndexBuilds builds = new IndexBuilds(commands, reads, readers);
        upkeep = new Upkeep(replicator, readers, builds, statistics.automatic());
        router = new StatementRouter(reads, writes, transactions, feed, statistics, builds);
        runner = new PlanRunner(router, reads, checks, drops, log.statementStats());
        descriptions = new Descriptions(this, reads);
        quick = new QuickStatements(reads, readers, transactions, requests);
    }

    public UnfinishedWork unfinishedWork() {
        return unfinished;
    }

    /** Returns the operations that concern the whole database rather than a session. */
    public ClusterCommands commands() {
        return commands;
    }

    public QueryPlans plans() {
        return new QueryPlans(reads, checks, readers.analyzer());
    }

    public Upkeep upkeep() {
        return upkeep;
    }

    public ChangeFeed changes() {
        return feed.changeFeed();
    }

    /** Returns the settings that a session begins with. A database for PostgreSQL relies on its foreign keys. */
    public Settings defaultSettings() {
        Settings ofCluster = readers.limits().settings();
        boolean enforces = ofCluster.has(Setting.FOREIGN_KEYS) || dialect().equals(Optional.of(SqlDialect.POSTGRESQL));
        return ofCluster.with(Setting.FOREIGN_KEYS, enforces);
    }

    @Override
    public Optional<SqlDialect> dialect() {
        return readers.analyzer().schema().catalog().dialect();
    }

    @Override
    public void awaitSchema(ReadOptions options) {
        CatchUp.await(this, options);
    }

    /** Waits until the node serves clients. A log entry knows only the cluster's settings, so other defaults travel with it. */
    private void admit(Session session, ReadOptions options) {
        commands.admit(options.timeout());
        if (session.hasNoSettings()) {
            Settings defaults = defaultSettings();
            if (!defaults.equals(readers.limits().settings())) {
                session.beginWith(defaults);
            }
        }
    }

    @Override
    public void close(Session session) {
        transactions.close(session);
        session.releaseClaims();
    }

    @Override
    public void run(Session session, Statement given, ReadOptions options, ResultSink sink) throws IOException {
        List<ParsedStatement> statements = ParsedStatement.parse(given);
        admit(session, options);
        if (statements.isEmpty()) {
            sink.nothing();
            return;
        }
        RequestKey key = session.keyFor(statements.get(0));
        if (key != null) {
            runRequest(session, new ParsedRequest(List.of(given)), key.take(false, options), sink);
        } else if (statements.size() == 1) {
            runStatement(session, statements.get(0).within(readers.limits()), options, sink);
        } else {
            runPlan(session, StatementPlan.ofString(admitted(statements)), options, sink);
        }
    }

    @Override
    public boolean tryRunAtOnce(Session session, Statement statement, ReadOptions options, ResultSink sink)
            throws IOException {
        return commands.admitsAtOnce() && quick.tryRun(session, statement, options, sink);
    }

    private void runStatement(Session session, ParsedStatement statement, ReadOptions options, ResultSink sink)
            throws IOException {
        List<ParsedStatement> only = List.of(statement);
        requests.measure(session, only, () -> {
            RequestContext call = reads.call(session, options);
            AnswerCounter answers = new AnswerCounter(sink);
            session.beginStep();
            ParsedStatement checked = checks.checked(call, statement);
            router.before(call, only);
            StatementMeter.measure(
                    requests.statementStats(), session, only, answers, () -> router.run(call, checked, answers));
            router.after(call, only, answers);
            return answers.outcome();
        });
    }

    @Override
    public void runQueued(Session session, Collection<QueuedStatement> queue, ReadOptions options, ResultSink sink)
            throws IOException {
        admit(session, options);
        StatementPlan plan = StatementPlan.ofQueue(queue, statement -> statement.within(readers.limits()));
        RequestKey key = session.keyFor(plan.statements().get(0));
        if (key == null) {
            runPlan(session, plan, options, sink);
        } else if (plan.size() == 1) {
            runRequest(session, plan.oneWrite(), key.take(false, options), sink);
        } else {
            ParsedRequest write = plan.oneWrite();
            WriteOptions atomic = key.take(true, options);
            sink.nothing(); // for BEGIN
            session.runAs(plan.statements().get(0).control(), () -> {
                if (runRequest(session, write, atomic, sink) == Outcome.DONE) {
                    sink.nothing(); // for COMMIT
                }
            });
        }
    }

    @Override
    public void query(Session session, ParsedRequest request, ReadOptions options, ResultSink sink) throws IOException {
        List<List<ParsedStatement>> strings = admit(session, request, options);
        if (!strings.isEmpty()) {
            runPlan(session, StatementPlan.ofQuery(strings), options, sink);
        }
    }

    private void runPlan(Session session, StatementPlan plan, ReadOptions options, ResultSink sink) throws IOException {
        requests.measure(session, plan.statements(), () -> {
            AnswerCounter answers = new AnswerCounter(sink, plan);
            runner.run(session, plan, AfterFailure.RETURN, options, answers);
            return answers.outcome();
        });
    }

    @Override
    public void execute(Session session, ParsedRequest request, WriteOptions options, ResultSink sink)
            throws IOException {
        runRequest(session, request, options, sink);
    }

    private Outcome runRequest(Session session, ParsedRequest request, WriteOptions options, ResultSink sink)
            throws IOException {
        if (session.isReadOnly()) {
            throw new ReplicaException.Rejected("this user may only read. Nothing was done.");
        }
        ReadOptions reading = new ReadOptions(ReadLevel.LINEARIZABLE, null, options.timeout(), options.endsWork());
        List<List<ParsedStatement>> strings = admit(session, request, reading);
        if (strings.isEmpty()) {
            return Outcome.DONE;
        }
        IdempotencyKey key = key(options, request.given());
        List<ParsedStatement> statements =
                strings.stream().flatMap(List::stream).toList();
        try {
            return requests.measure(session, statements, () -> {
                Situation now = runner.situation(reads.call(session, reading));
                StatementPlan plan = StatementPlan.ofRequest(strings, options.atomic(), key, now);
                AnswerCounter answers = new AnswerCounter(sink, plan);
                if (plan.isSingleStep()) {
                    session.inheritRowid();
                }
                runner.run(session, plan, afterFailure(plan, options), reading, answers);
                return answers.outcome();
            });
        } catch (ReplicaException.OutcomeUnknown e) {
            throw key == null ? e : ReplicaException.OutcomeUnknown.withKey();
        } finally {
            transactions.close(session); // rolls back a transaction that a failure left open
        }
    }

    private static AfterFailure afterFailure(StatementPlan plan, WriteOptions options) {
        if (!plan.isSingleStep()) {
            return AfterFailure.NEXT_STRING;
        }
        return options.atomic() ? AfterFailure.RETURN : AfterFailure.SKIP_ALL;
    }

    @Override
    public Description describe(Session session, ParsedStatement statement, ReadOptions options) throws IOException {
        admit(session, options);
        ParsedStatement checked = checks.checked(reads.call(session, options), statement.within(readers.limits()));
        return descriptions.of(session, checked, options);
    }

    private List<List<ParsedStatement>> admit(Session session, ParsedRequest request, ReadOptions options) {
        admit(session, options);
        List<List<ParsedStatement>> strings = new ArrayList<>();
        for (List<ParsedStatement> string : request.strings()) {
            strings.add(admitted(string));
        }
        return strings;
    }

    /** Returns a client's statements, with a refused copy in place of each that exceeds a limit. */
    private List<ParsedStatement> admitted(List<ParsedStatement> statements) {
        List<ParsedStatement> checked = new ArrayList<>(statements.size());
        for (ParsedStatement statement : statements) {
            checked.add(statement.within(readers.limits()));
        }
        return checked;
    }

    /** Builds the idempotency key, if the client gave one. It covers all statements sent, even those refused here. */
    private static @Nullable IdempotencyKey key(WriteOptions options, List<Statement> given) {
        String text = options.idempotencyKey();
        if (text == null) {
            return null;
        }
        List<Statement> statements =
                given.stream().filter(statement -> !statement.sql().isBlank()).toList();
        try {
            return IdempotencyKey.of(text, statements, options.atomic());
        } catch (IllegalArgumentException e) {
            throw new ReplicaException.Rejected(String.valueOf(e.getMessage()));
        }
    }
}
