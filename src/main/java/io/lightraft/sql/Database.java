package io.lightraft.sql;

import io.lightraft.node.api.ReplicaException;
import io.lightraft.node.api.Replicator;
import io.lightraft.sql.StatementPlan.Situation;
import io.lightraft.sql.StatementPlan.Step;
import io.lightraft.sql.api.Description;
import io.lightraft.sql.api.ReadLevel;
import io.lightraft.sql.api.ReadOptions;
import io.lightraft.sql.api.ResultSink;
import io.lightraft.sql.api.WriteOptions;
import io.lightraft.sql.command.IdempotencyKey;
import io.lightraft.sql.command.Settings.Setting;
import io.lightraft.sql.command.SqlErrors;
import io.lightraft.sql.command.Statement;
import io.lightraft.sql.command.StatementResult;
import io.lightraft.sql.file.ClusterLimits;
import io.lightraft.sql.text.TransactionControl;
import io.lightraft.sql.transaction.TransactionClient;
import io.lightraft.sql.transaction.TransactionLimits;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.function.IntSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Runs SQL on a replica. Writes go through the log. Reads wait as long as their level requires, and then use this
 * node's own file. Thread-safe.
 */
public final class Database implements SqlEngine {

    private static final String NOT_RUN = "not run: a statement before it failed";
    private static final String READ_ONLY = "attempt to write a readonly database: ";

    private final ClusterCommands commands;
    private final ReaderPool readers;
    private final Reads reads;
    private final Writes writes;
    private final SessionTransactions transactions;
    private final TableDrops drops;
    private final Descriptions descriptions;
    private final RequestLog requests;

    /**
     * Creates the SQL engine of a replica.
     *
     * @param rulesVersion supplies the version of the rules that is in force on all nodes
     * @param limits how long a statement may run by default, and how long a transaction may be idle
     * @param log records the requests of this node's clients
     */
    public Database(
            Replicator<List<StatementResult>> replicator,
            ReaderPool readers,
            TransactionClient client,
            IntSupplier rulesVersion,
            TransactionLimits limits,
            RequestLog log) {
        requests = log;
        this.readers = readers;
        Duration work = Duration.ofMillis(limits.workMillis());
        drops = new TableDrops(() -> readers.limits().settings());
        SchemaChecks limit = new SchemaChecks(readers);
        transactions = new SessionTransactions(
                client, drops, new ReadOnlyTransactions(replicator, readers, Duration.ofMillis(limits.idleMillis())));
        commands = new ClusterCommands(replicator, readers, rulesVersion, work);
        writes = new Writes(commands, replicator, readers, transactions, drops, limit);
        reads = new Reads(replicator, readers, commands, work, limit);
        descriptions = new Descriptions(this, reads);
    }

    /** Returns the operations that concern the whole database rather than a session. */
    public ClusterCommands commands() {
        return commands;
    }

    @Override
    public void close(Session session) {
        transactions.close(session);
    }

    @Override
    public void run(Session session, Statement given, ReadOptions options, ResultSink sink) throws IOException {
        List<List<ParsedStatement>> strings = parse(List.of(given));
        if (strings.isEmpty()) {
            sink.nothing();
        } else {
            runPlan(session, StatementPlan.ofString(strings.get(0)), options, sink);
        }
    }

    @Override
    public void runLines(Session session, List<List<ParsedStatement>> lines, ReadOptions options, ResultSink sink)
            throws IOException {
        runPlan(session, StatementPlan.ofSession(withinLimits(lines)), options, sink);
    }

    @Override
    public void query(Session session, List<Statement> given, ReadOptions options, ResultSink sink) throws IOException {
        List<List<ParsedStatement>> strings = parse(given);
        if (!strings.isEmpty()) {
            runPlan(session, StatementPlan.ofQuery(strings), options, sink);
        }
    }

    private void runPlan(Session session, StatementPlan plan, ReadOptions options, ResultSink sink) throws IOException {
        requests.measure(session, plan.statements(), () -> {
            AnswerCounter answers = new AnswerCounter(sink, plan);
            runSteps(session, plan, options, answers);
            return answers.outcome();
        });
    }

    @Override
    public void execute(Session session, List<Statement> given, WriteOptions options, ResultSink sink)
            throws IOException {
        if (session.isReadOnly()) {
            throw new ReplicaException.Rejected("this user may only read. Nothing was done.");
        }
        List<List<ParsedStatement>> strings = parse(given);
        if (strings.isEmpty()) {
            return;
        }
        IdempotencyKey key = key(options, given);
        ReadOptions reading = new ReadOptions(ReadLevel.LINEARIZABLE, null, options.timeout(), options.endsWork());
        try {
            requests.measure(session, strings.stream().flatMap(List::stream).toList(), () -> {
                Situation now = situation(reads.call(session, reading));
                StatementPlan plan = StatementPlan.ofRequest(strings, options.atomic(), key, now);
                AnswerCounter answers = new AnswerCounter(sink, plan);
                if (plan.isSingleStep()) {
                    session.inheritRowid();
                    runSteps(session, plan, reading, answers);
                    while (!options.atomic() && answers.next() < plan.size()) {
                        answers.failed(SqlErrors.NOT_DONE, NOT_RUN);
                    }
                } else {
                    runStrings(session, plan, reading, answers);
                }
                return answers.outcome();
            });
        } finally {
            transactions.close(session); // rolls back a transaction that a failure left open
        }
    }

    @Override
    public Description describe(Session session, Statement given, ReadOptions options) throws IOException {
        List<List<ParsedStatement>> strings = parse(List.of(given));
        int statements = strings.isEmpty() ? 0 : strings.get(0).size();
        if (statements != 1) {
            throw new ReplicaException.Rejected("there are " + statements + " statements to describe; give one");
        }
        ParsedStatement checked =
                reads.checked(reads.call(session, options), strings.get(0).get(0));
        return descriptions.of(session, checked, options);
    }

    /** Splits each SQL string into its statements. Strings without any are left out. */
    private List<List<ParsedStatement>> parse(List<Statement> strings) {
        return withinLimits(strings.stream()
                .map(ParsedStatement::parse)
                .filter(string -> !string.isEmpty())
                .toList());
    }

    private List<List<ParsedStatement>> withinLimits(List<List<ParsedStatement>> lines) {
        commands.checkTrusted();
        ClusterLimits limits = readers.limits();
        return lines.stream()
                .map(line ->
                        line.stream().map(statement -> statement.within(limits)).toList())
                .toList();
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

    /**
     * Runs the statements that have no answer yet, each as if it was typed after the previous one was answered. Stops
     * at a failure that skips other statements, that is one of Lightraft's own, or that ended a transaction.
     *
     * @throws ReplicaException if the next statement was not run, or its outcome is unknown
     */
    private void runSteps(Session session, StatementPlan plan, ReadOptions options, AnswerCounter answers)
            throws IOException {
        while (answers.next() < plan.size()) {
            boolean wasOpen = session.isInTransaction();
            session.createdRelations = wasOpen ? session.createdRelations : null;
            RequestContext call = reads.call(session, options);
            int begin = answers.next();
            Step step = plan.next(begin, situation(call));
            int end = begin + step.statements().size();
            try {
                runStep(call, step, answers);
            } catch (ReplicaException.OutcomeUnknown e) {
                if (plan.isSingleStep() || answers.next() == end - 1) { // the client reports it for the whole request
                    throw e;
                }
                while (answers.next() < end) { // they were sent together
                    answers.failed(SqlErrors.OUTCOME_UNKNOWN, String.valueOf(e.getMessage()));
                }
            }
            OpenTransaction open = session.transaction;
            boolean ended = open == null ? wasOpen : open.failure != null;
            boolean leavesOut = plan.endOfLine(answers.last()) > answers.last() + 1;
            if (plan.isSingleStep()
                    ? answers.next() < end
                    : answers.hasOwnFailure() || answers.lastFailed() && (leavesOut || ended)) {
                return;
            }
        }
    }

    /**
     * Runs each SQL string up to its first failure. That failure ends the whole request if it is one of Lightraft's
     * own, or if the string belongs to a transaction.
     */
    private void runStrings(Session session, StatementPlan plan, ReadOptions options, AnswerCounter answers)
            throws IOException {
        while (answers.next() < plan.size()) {
            try {
                runSteps(session, plan, options, answers);
            } catch (ReplicaException e) {
                if (answers.next() == 0) {
                    throw e; // nothing was done yet, so the request as a whole can say so
                }
                answers.failed(
                        e instanceof ReplicaException.OutcomeUnknown ? SqlErrors.OUTCOME_UNKNOWN : SqlErrors.NOT_DONE,
                        String.valueOf(e.getMessage()));
            }
            boolean within = session.isInTransaction() || plan.isMeantForTransaction(answers.last());
            while ((within || answers.hasOwnFailure()) && answers.next() < plan.size()) {
                answers.failed(SqlErrors.NOT_DONE, NOT_RUN + (within ? ", and with it the transaction" : ""));
            }
        }
    }

    private Situation situation(RequestContext call) {
        Session session = call.session();
        return new Situation() {

            @Override
            public boolean isInTransaction() {
                return session.isInTransaction();
            }

            @Override
            public boolean mayWrite() {
                return whyReadOnly(session) == null;
            }

            @Override
            public ParsedStatement checked(ParsedStatement statement) throws IOException {
                return reads.checked(call, statement);
            }

            @Override
            public boolean isEntryOfItsOwn(ParsedStatement statement) {
                return !session.isInTransaction() && drops.ignoresForeignKeys(session, statement);
            }
        };
    }

    private void runStep(RequestContext call, Step step, AnswerCounter answers) throws IOException {
        boolean transaction = step.isWholeTransaction();
        if (transaction) {
            answers.nothing();
        }
        Step inner = transaction ? step.part(1, step.statements().size() - 1) : step;
        switch (step.kind()) {
            case ENTRY -> writes.write(call, inner, answers);
            case SNAPSHOT -> reads.read(call, inner, answers);
            case TRANSACTION -> transactions.within(call, inner, answers);
            case ALONE -> alone(call, inner, answers);
        }
        if (transaction && !answers.lastFailed()) {
            answers.nothing();
        }
    }

    private void alone(RequestContext call, Step step, AnswerCounter answers) throws IOException {
        Session session = call.session();
        ParsedStatement statement = step.statements().get(0);
        boolean open = session.isInTransaction();
        session.set(statement, reads.settingsOfCluster(), open);
        switch (statement.kind()) {
            case REFUSED ->
                answers.failed(statement.text().code(), statement.text().refusal());
            case CONTROL -> {
                boolean writes = !open && statement.control().kind() == TransactionControl.Kind.BEGIN_IMMEDIATE;
                String why = writes ? whyReadOnly(session) : null;
                if (why != null) {
                    answers.failed(SqlErrors.READONLY, READ_ONLY + why);
                } else {
                    transactions.control(call, step, answers);
                }
            }
            case WRITE, TEMPORARY -> {
                String why = whyReadOnly(session);
                answers.failed(
                        why == null ? SqlErrors.REFUSED : SqlErrors.READONLY,
                        why == null
                                ? "temporary tables, views and triggers live as long as their transaction here: BEGIN first"
                                : READ_ONLY + why);
            }
            case SETTING -> {
                if (open) {
                    transactions.within(call, step, answers);
                } else {
                    answers.nothing();
                }
            }
            case NOTHING -> answers.nothing();
            case READ, LOCAL_READ -> reads.read(call, step, answers);
        }
    }

    /** Returns why the session may not write, or null if it may. */
    private @Nullable String whyReadOnly(Session session) {
        OpenTransaction open = session.transaction;
        return session.isReadOnly()
                ? "this user may only read"
                : open != null && open.readOnly
                        ? "the transaction is READONLY"
                        : reads.settings(session).has(Setting.QUERY_ONLY) ? "PRAGMA query_only is on" : null;
    }
}
