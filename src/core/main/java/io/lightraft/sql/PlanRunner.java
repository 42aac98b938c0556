package io.lightraft.sql;

import io.lightraft.node.api.ReplicaException;
import io.lightraft.sql.api.ReadOptions;
import io.lightraft.sql.command.Settings.Setting;
import io.lightraft.sql.command.SqlErrors;
import io.lightraft.sql.plan.ParsedStatement;
import io.lightraft.sql.plan.Situation;
import io.lightraft.sql.plan.StatementPlan;
import io.lightraft.sql.plan.Step;
import io.lightraft.sql.plan.StepKind;
import io.lightraft.sql.plan.StepPlanner;
import io.lightraft.sql.text.TransactionControl;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * Runs a {@link StatementPlan} step by step: hands each step to the class for its kind, and decides after a failure
 * whether the next step runs. Thread-safe.
 */
record PlanRunner(
        Reads reads,
        Writes writes,
        SessionTransactions transactions,
        SchemaChecks checks,
        TableDrops drops,
        Statistics statistics,
        FeedReads feed) {

    private static final String NOT_RUN = "not run: a statement before it failed";
    private static final String NO_MEMORY =
            "outcome unknown: this node does not have enough memory for a result. Check which"
                    + " statements were applied before retrying.";
    private static final String READ_ONLY = "attempt to write a readonly database: ";

    /** What becomes of the remaining statements when a failure stops a plan. */
    enum AfterFailure {
        /** They get no answer. */
        RETURN,
        /** They are answered as not run. */
        SKIP_ALL,
        /** The next SQL string runs, unless the failure is one of Lightraft's own or concerns a transaction. */
        NEXT_STRING
    }

    /**
     * Runs the statements, each as if it was typed after the previous one was answered.
     *
     * @throws ReplicaException if the next statement was not run, or its outcome is unknown
     */
    void run(Session session, StatementPlan plan, AfterFailure after, ReadOptions options, AnswerCounter answers)
            throws IOException {
        StepPlanner planner = new StepPlanner(plan);
        while (!plan.endsBefore(answers.next())) {
            try {
                if (runNextStep(session, plan, planner, options, answers)) {
                    continue;
                }
            } catch (ReplicaException e) {
                if (after != AfterFailure.NEXT_STRING || answers.next() == 0) {
                    throw e; // the request as a whole reports it
                }
                answers.failed(
                        e instanceof ReplicaException.OutcomeUnknown ? SqlErrors.OUTCOME_UNKNOWN : SqlErrors.NOT_DONE,
                        String.valueOf(e.getMessage()));
            }
            if (after == AfterFailure.RETURN) {
                return;
            } else if (after == AfterFailure.SKIP_ALL) {
                answers.failUpTo(plan.size(), SqlErrors.NOT_DONE, NOT_RUN);
            } else if (session.isInTransaction() || plan.isMeantForTransaction(answers.last())) {
                answers.failUpTo(plan.size(), SqlErrors.NOT_DONE, NOT_RUN + ", so the transaction was rolled back");
            } else if (answers.hasOwnFailure()) {
                answers.failUpTo(plan.size(), SqlErrors.NOT_DONE, NOT_RUN);
            }
        }
    }

    /** Returns false after a failure that skips other statements, is one of Lightraft's own, or ended a transaction. */
    private boolean runNextStep(
            Session session, StatementPlan plan, StepPlanner planner, ReadOptions options, AnswerCounter answers)
            throws IOException {
        boolean wasOpen = session.isInTransaction();
        session.createdRelations = wasOpen ? session.createdRelations : null;
        RequestContext call = reads.call(session, options);
        int begin = answers.next();
        Step step = planner.next(begin, situation(call));
        int end = begin + step.statements().size();
        try {
            runStep(call, step, answers);
        } catch (ReplicaException.OutcomeUnknown | OutOfMemoryError e) {
            if (plan.isSingleStep() || step.kind() == StepKind.SNAPSHOT || answers.next() >= end - 1) {
                throw e; // it concerns the whole request, or no write but one
            }
            String message = e instanceof OutOfMemoryError ? NO_MEMORY : String.valueOf(e.getMessage());
            // They were sent together, so none may be run again.
            answers.failUpTo(end, SqlErrors.OUTCOME_UNKNOWN, message);
        }
        if (!plan.isQuery()) {
            optimizeIfAsked(session, step, options);
        }
        OpenTransaction open = session.transaction;
        boolean ended = open == null ? wasOpen : open.failure != null;
        boolean leavesOut = plan.endOfLine(answers.last()) > answers.last() + 1;
        return plan.isSingleStep()
                ? answers.next() >= end
                : !answers.hasOwnFailure() && !(answers.lastFailed() && (leavesOut || ended));
    }

    /** Within a transaction, PRAGMA optimize waits for its end, so that it doesn't take the write lock for it. */
    private void optimizeIfAsked(Session session, Step step, ReadOptions options) throws IOException {
        for (ParsedStatement statement : step.statements()) {
            session.optimizePending |= statement.optimizes();
        }
        if (session.optimizePending && !session.isInTransaction()) {
            session.optimizePending = false;
            if (whyReadOnly(session) == null) {
                statistics.update(options);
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
                                ? "temporary tables, views and triggers are supported only inside a"
                                        + " transaction, and end with it: run BEGIN first"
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
            case CHANGES -> {
                if (open) {
                    answers.failed(SqlErrors.ERROR, ParsedStatement.CHANGES_NOT_ALONE);
                } else {
                    feed.run(call, statement, answers);
                }
            }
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
