package io.lightraft.sql;

import io.lightraft.sql.command.Command.Mode;
import io.lightraft.sql.command.ErrorCode;
import io.lightraft.sql.command.Settings.Setting;
import io.lightraft.sql.command.SqlErrors;
import io.lightraft.sql.command.StatementResult;
import io.lightraft.sql.plan.ParsedStatement;
import io.lightraft.sql.plan.Step;
import io.lightraft.sql.text.Isolation;
import io.lightraft.sql.text.SchemaText;
import io.lightraft.sql.text.SqlText;
import io.lightraft.sql.text.SqlText.Kind;
import io.lightraft.sql.text.TransactionControl;
import io.lightraft.sql.transaction.protocol.TransactionStatus;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Sends a session's statement to where it runs: a reader, the open transaction, or the log. {@link PlanRunner} loops
 * around this for scripts and batches. Thread-safe.
 */
final class StatementRouter {

    private static final String READ_ONLY = "attempt to write a readonly database: ";
    private static final String TEMPORARY_OUTSIDE_TRANSACTION = "temporary tables, views and triggers are supported"
            + " only inside a transaction, and end with it: run BEGIN first";

    private final Reads reads;
    private final Writes writes;
    private final SessionTransactions transactions;
    private final FeedReads feed;
    private final Statistics statistics;
    private final IndexBuilds builds;

    StatementRouter(
            Reads reads,
            Writes writes,
            SessionTransactions transactions,
            FeedReads feed,
            Statistics statistics,
            IndexBuilds builds) {
        this.reads = reads;
        this.writes = writes;
        this.transactions = transactions;
        this.feed = feed;
        this.statistics = statistics;
        this.builds = builds;
    }

    /** Runs one statement that has passed {@link SchemaChecks}. */
    void run(RequestContext call, ParsedStatement statement, AnswerCounter answers) throws IOException {
        Session session = call.session();
        session.set(statement, reads.settingsOfCluster(), session.isInTransaction());
        switch (statement.kind()) {
            case READ, LOCAL_READ -> read(call, statement, answers);
            case WRITE, TEMPORARY -> write(call, statement, answers);
            case INDEX_BUILD -> buildIndex(call, statement, answers);
            case CONTROL -> control(call, statement, answers);
            case SETTING -> setting(call, statement, answers);
            case CHANGES -> changes(call, statement, answers);
            case NOTHING -> answers.nothing();
            case REFUSED ->
                answers.failed(statement.text().code(), statement.text().refusal());
        }
    }

    /** Runs statements that {@link io.lightraft.sql.plan.StepPlanner} has put together. */
    void run(RequestContext call, Step step, AnswerCounter answers) throws IOException {
        switch (step.kind()) {
            case ENTRY -> autoCommit(call, step, answers);
            case SNAPSHOT -> reads.read(call, transactions.starts.addTo(step, call.session()), answers);
            case TRANSACTION -> transactions.within(builds.awaitIndexesOf(call, step.statements()), step, answers);
            case ALONE -> run(call, step.statements().get(0), answers);
        }
    }

    private void read(RequestContext call, ParsedStatement statement, AnswerCounter answers) throws IOException {
        if (!call.session().isInTransaction()) {
            boolean waitsForRows = statement.locks()
                    && call.session().isolation() == Isolation.READ_COMMITTED
                    && mayWrite(call.session());
            if (waitsForRows) {
                writes.write(call, Step.of(statement), answers);
            } else {
                reads.read(call, Step.of(transactions.starts.addTo(statement, call.session())), answers);
            }
            return;
        }
        String readOnly = statement.locks() ? whyReadOnly(call.session()) : null;
        if (readOnly != null) {
            answers.failed(readOnlyCode(call.session()), READ_ONLY + readOnly + ", and FOR UPDATE counts as a write");
        } else {
            transactions.within(call, Step.of(statement), answers);
        }
    }

    private void write(RequestContext call, ParsedStatement statement, AnswerCounter answers) throws IOException {
        String readOnly = whyReadOnly(call.session());
        if (readOnly != null) {
            answers.failed(readOnlyCode(call.session()), READ_ONLY + readOnly);
        } else if (call.session().isInTransaction()) {
            transactions.within(builds.awaitIndexesOf(call, List.of(statement)), Step.of(statement), answers);
        } else if (statement.kind() == Kind.TEMPORARY) {
            answers.failed(SqlErrors.REFUSED, TEMPORARY_OUTSIDE_TRANSACTION);
        } else {
            autoCommit(call, Step.of(statement), answers);
        }
    }

    private void autoCommit(RequestContext call, Step step, AnswerCounter answers) throws IOException {
        ParsedStatement first = step.statements().get(0);
        Optional<StatementResult> result = Optional.empty();
        if (step.statements().size() == 1 && step.mode() != Mode.ATOMIC) {
            result = first.analyzes() ? statistics.tryAnalyze(call, first) : builds.tryDrop(call, first);
        }
        if (result.isPresent()) {
            call.session().deliver(first, result.get(), answers);
        } else {
            writes.write(builds.awaitIndexesOf(call, step.statements()), step, answers);
        }
    }

    private void buildIndex(RequestContext call, ParsedStatement statement, AnswerCounter answers) throws IOException {
        Session session = call.session();
        String readOnly = whyReadOnly(session);
        if (readOnly != null) {
            answers.failed(readOnlyCode(session), READ_ONLY + readOnly);
        } else if (session.isInTransaction() || session.hasKey()) {
            answers.failed(SqlErrors.REFUSED, ParsedStatement.INDEX_BUILD_NOT_ALONE);
        } else {
            Optional<StatementResult> result = builds.run(call, statement);
            if (result.isPresent()) {
                session.deliver(statement, result.get(), answers);
            } else {
                String plain =
                        SchemaText.withoutConcurrently(statement.text().sql()).orElseThrow();
                autoCommit(call, Step.of(ParsedStatement.of(SqlText.parse(plain))), answers);
            }
        }
    }

    private void control(RequestContext call, ParsedStatement statement, AnswerCounter answers) throws IOException {
        TransactionStatus status = call.session().transactionStatus();
        boolean begins = status == TransactionStatus.NONE || status == TransactionStatus.FAILED;
        boolean takesLock = begins && statement.control().kind() == TransactionControl.Kind.BEGIN_IMMEDIATE;
        String readOnly = takesLock ? whyReadOnly(call.session()) : null;
        if (readOnly != null) {
            answers.failed(readOnlyCode(call.session()), READ_ONLY + readOnly);
        } else {
            transactions.control(call, Step.of(statement), answers);
        }
    }

    private void setting(RequestContext call, ParsedStatement statement, AnswerCounter answers) throws IOException {
        if (call.session().isInTransaction()) {
            transactions.within(call, Step.of(statement), answers);
        } else {
            answers.nothing();
        }
    }

    private void changes(RequestContext call, ParsedStatement statement, AnswerCounter answers) throws IOException {
        if (call.session().isInTransaction()) {
            answers.failed(SqlErrors.ERROR, ParsedStatement.CHANGES_NOT_ALONE);
        } else {
            feed.run(call, statement, answers);
        }
    }

    /** Call it before statements run, and {@link #after} when they have. */
    void before(RequestContext call, List<ParsedStatement> statements) throws IOException {
        statistics.before(call, statements);
    }

    /** Completes an ANALYZE or a PRAGMA optimize among statements that have run. In a transaction it waits for the end. */
    void after(RequestContext call, List<ParsedStatement> statements, AnswerCounter answers) throws IOException {
        Session session = call.session();
        TransactionControl last = statements.get(statements.size() - 1).control();
        if (!answers.lastFailed() && last.kind() != TransactionControl.Kind.ROLLBACK) {
            statistics.after(call);
        }
        for (ParsedStatement statement : statements) {
            if (statement.optimizes()) {
                session.requestOptimize();
            }
        }
        if (session.takeOptimizeRequest() && mayWrite(session)) {
            statistics.update(call.options());
        }
    }

    boolean mayWrite(Session session) {
        return whyReadOnly(session) == null;
    }

    private static int readOnlyCode(Session session) {
        return session.isReadOnly() ? ErrorCode.READ_ONLY_USER.refine(SqlErrors.READONLY) : SqlErrors.READONLY;
    }

    private @Nullable String whyReadOnly(Session session) {
        OpenTransaction open = session.transaction();
        if (session.isReadOnly()) {
            return "this user may only read";
        }
        if (open != null && open.readOnly && open.failure == null) {
            return "the transaction is READONLY";
        }
        return reads.settings(session).has(Setting.QUERY_ONLY) ? "PRAGMA query_only is on" : null;
    }
}
