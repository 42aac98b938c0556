package io.lightraft.sql;

import io.lightraft.node.api.ReplicaException;
import io.lightraft.sql.api.ReadOptions;
import io.lightraft.sql.command.ErrorCode;
import io.lightraft.sql.command.IdempotencyKey;
import io.lightraft.sql.command.SqlErrors;
import io.lightraft.sql.plan.ParsedStatement;
import io.lightraft.sql.plan.Situation;
import io.lightraft.sql.plan.StatementPlan;
import io.lightraft.sql.plan.Step;
import io.lightraft.sql.plan.StepKind;
import io.lightraft.sql.plan.StepPlanner;
import io.lightraft.sql.stats.StatementStats;
import java.io.IOException;

/** Runs scripts and batches step by step, and decides after a failure whether the next step runs. Thread-safe. */
final class PlanRunner {

    private static final String NOT_RUN = "not run: a statement before it failed";
    private static final String NO_MEMORY =
            "outcome unknown: this node does not have enough memory for a result. Check which"
                    + " statements were applied before retrying.";

    /** What becomes of the remaining statements when a failure stops a plan. */
    enum AfterFailure {
        /** They get no answer. */
        RETURN,
        /** They are answered as not run. */
        SKIP_ALL,
        /** The next SQL string runs, unless the failure is one of Lightraft's own or concerns a transaction. */
        NEXT_STRING
    }

    private final StatementRouter router;
    private final Reads reads;
    private final SchemaChecks checks;
    private final TableDrops drops;
    private final StatementStats stats;

    PlanRunner(StatementRouter router, Reads reads, SchemaChecks checks, TableDrops drops, StatementStats stats) {
        this.router = router;
        this.reads = reads;
        this.checks = checks;
        this.drops = drops;
        this.stats = stats;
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
                answers.failed(ErrorCode.of(e), String.valueOf(e.getMessage()));
            }
            if (after == AfterFailure.RETURN) {
                return;
            }
            skipRestIfNeeded(session, plan, after, answers);
        }
    }

    /** Answers all remaining statements as not run, unless the next SQL string may run despite the failure. */
    private static void skipRestIfNeeded(Session session, StatementPlan plan, AfterFailure after, AnswerCounter answers)
            throws IOException {
        if (after == AfterFailure.SKIP_ALL) {
            answers.failUpTo(plan.size(), SqlErrors.NOT_DONE, NOT_RUN);
        } else if (session.isInTransaction() || plan.isMeantForTransaction(answers.last())) {
            answers.failUpTo(plan.size(), SqlErrors.NOT_DONE, NOT_RUN + ", so the transaction was rolled back");
        } else if (answers.hasOwnFailure()) {
            answers.failUpTo(plan.size(), SqlErrors.NOT_DONE, NOT_RUN);
        }
    }

    /** Returns false after a failure that skips other statements, is one of Lightraft's own, or ended a transaction. */
    private boolean runNextStep(
            Session session, StatementPlan plan, StepPlanner planner, ReadOptions options, AnswerCounter answers)
            throws IOException {
        boolean wasOpen = session.isInTransaction();
        session.beginStep();
        RequestContext call = reads.call(session, options);
        int begin = answers.next();
        Step step = planner.next(begin, situation(call));
        int end = begin + step.statements().size();
        router.before(call, step.statements());
        try {
            StatementMeter.measure(stats, session, step.statements(), answers, () -> runStep(call, step, answers));
        } catch (ReplicaException.OutcomeUnknown | OutOfMemoryError e) {
            boolean concernsOneWriteAtMost = step.kind() == StepKind.SNAPSHOT || answers.next() >= end - 1;
            if (plan.isSingleStep() || concernsOneWriteAtMost) {
                throw e;
            }
            String message = e instanceof OutOfMemoryError ? NO_MEMORY : String.valueOf(e.getMessage());
            // They were sent together, so none may be run again.
            answers.failUpTo(end, SqlErrors.OUTCOME_UNKNOWN, message);
        }
        if (!plan.isQuery()) {
            router.after(call, step.statements(), answers);
        }
        return plan.isSingleStep() ? answers.next() >= end : mayContinue(session, wasOpen, plan, answers);
    }

    /** @param wasOpen whether a transaction was open before the step */
    private static boolean mayContinue(Session session, boolean wasOpen, StatementPlan plan, AnswerCounter answers) {
        if (answers.hasOwnFailure()) {
            return false;
        }
        if (!answers.lastFailed()) {
            return true;
        }
        OpenTransaction open = session.transaction();
        boolean endedTransaction = open == null ? wasOpen : open.failure != null;
        boolean skipsOthers = plan.endOfLine(answers.last()) > answers.last() + 1;
        return !skipsOthers && !endedTransaction;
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
                return router.mayWrite(session);
            }

            @Override
            public ParsedStatement checked(ParsedStatement statement) throws IOException {
                return checks.checked(call, statement);
            }

            @Override
            public boolean hasRun(IdempotencyKey key) throws IOException {
                return reads.hasRun(call, key);
            }

            @Override
            public boolean needsOwnStep(ParsedStatement statement) {
                boolean mayBeMeasured = statement.analyzes() && !session.isInTransaction();
                return mayBeMeasured || drops.ignoresForeignKeys(session, statement);
            }
        };
    }

    private void runStep(RequestContext call, Step step, AnswerCounter answers) throws IOException {
        if (!step.isWholeTransaction()) {
            router.run(call, step, answers);
            return;
        }
        answers.nothing(); // for BEGIN
        call.session()
                .runAs(
                        step.statements().get(0).control(),
                        () -> router.run(call, step.part(1, step.statements().size() - 1), answers));
        if (!answers.lastFailed()) {
            answers.nothing(); // for COMMIT
        }
    }
}
