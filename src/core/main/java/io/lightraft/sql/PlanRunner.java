package io.lightraft.sql;

import io.lightraft.node.api.ReplicaException;
import io.lightraft.sql.StatementPlan.Situation;
import io.lightraft.sql.StatementPlan.Step;
import io.lightraft.sql.StatementPlan.StepKind;
import io.lightraft.sql.api.ReadOptions;
import io.lightraft.sql.command.Settings.Setting;
import io.lightraft.sql.command.SqlErrors;
import io.lightraft.sql.text.TransactionControl;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * Runs a {@link StatementPlan} step by step: hands each step to the class for its kind, and decides after a failure
 * whether the next step runs. Thread-safe.
 */
final class PlanRunner {

    private static final String NOT_RUN = "not run: a statement before it failed";
    private static final String NO_MEMORY =
            "outcome unknown: a result needs more memory than this node has now. Look what was done.";
    private static final String READ_ONLY = "attempt to write a readonly database: ";

    private final Reads reads;
    private final Writes writes;
    private final SessionTransactions transactions;
    private final SchemaChecks checks;
    private final TableDrops drops;

    PlanRunner(Reads reads, Writes writes, SessionTransactions transactions, SchemaChecks checks, TableDrops drops) {
        this.reads = reads;
        this.writes = writes;
        this.transactions = transactions;
        this.checks = checks;
        this.drops = drops;
    }

    /** Runs a request that came with all its statements. Unless it is atomic, every string gets an answer. */
    void runRequest(Session session, StatementPlan plan, boolean atomic, ReadOptions options, AnswerCounter answers)
            throws IOException {
        if (!plan.isSingleStep()) {
            runStrings(session, plan, options, answers);
            return;
        }
        session.inheritRowid();
        runSteps(session, plan, options, answers);
        while (!atomic && answers.next() < plan.size()) {
            answers.failed(SqlErrors.NOT_DONE, NOT_RUN);
        }
    }

    /**
     * Runs the statements that have no answer yet, each as if it was typed after the previous one was answered. Stops
     * at a failure that skips other statements, that is one of Lightraft's own, or that ended a transaction.
     *
     * @throws ReplicaException if the next statement was not run, or its outcome is unknown
     */
    void runSteps(Session session, StatementPlan plan, ReadOptions options, AnswerCounter answers) throws IOException {
        while (!plan.endsBefore(answers.next())) {
            boolean wasOpen = session.isInTransaction();
            session.createdRelations = wasOpen ? session.createdRelations : null;
            RequestContext call = reads.call(session, options);
            int begin = answers.next();
            Step step = plan.next(begin, situation(call));
            int end = begin + step.statements().size();
            try {
                runStep(call, step, answers);
            } catch (ReplicaException.OutcomeUnknown | OutOfMemoryError e) {
                if (plan.isSingleStep() || step.kind() == StepKind.SNAPSHOT || answers.next() >= end - 1) {
                    throw e; // it concerns the whole request, or no write but one
                }
                String message = e instanceof OutOfMemoryError ? NO_MEMORY : String.valueOf(e.getMessage());
                while (answers.next() < end) { // they were sent together, so none may be run again
                    answers.failed(SqlErrors.OUTCOME_UNKNOWN, message);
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

    Situation situation(RequestContext call) {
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
                return checks.checked(call, statement);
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
            case READ, LOCAL_READ -> {
                if (open) { // only FOR UPDATE keeps a read from running with the others
                    answers.failed(
                            SqlErrors.READONLY,
                            READ_ONLY + whyReadOnly(session) + ", and FOR UPDATE takes the write lock");
                } else {
                    reads.read(call, step, answers);
                }
            }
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
