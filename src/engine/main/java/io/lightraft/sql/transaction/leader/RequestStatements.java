package io.lightraft.sql.transaction.leader;

import io.lightraft.sql.command.Command;
import io.lightraft.sql.command.SqlErrors;
import io.lightraft.sql.command.Statement;
import io.lightraft.sql.command.StatementResult;
import io.lightraft.sql.text.SqlText;
import io.lightraft.sql.text.SqlText.Kind;
import io.lightraft.sql.text.SqlTexts;
import io.lightraft.sql.transaction.leader.ExecutionPolicy.Decision;
import io.lightraft.sql.transaction.outcome.TransactionEndedException;
import io.lightraft.sql.transaction.report.FallbackCause;
import io.lightraft.sql.transaction.statement.Finding;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The statements of one request, and their results so far. */
final class RequestStatements {

    private final Command.Write command;
    private final LeaderTransaction transaction;
    private final List<StatementResult> results = new ArrayList<>();
    private final long[] runNanos;
    private Finding finding = Finding.NONE;

    /** Why the next statement needs the write lock, if its rows could not be captured. */
    private Optional<FallbackCause> fallback = Optional.empty();

    private boolean stopped;

    RequestStatements(Command.Write command, LeaderTransaction transaction) {
        this.command = command;
        this.transaction = transaction;
        runNanos = new long[command.statements().size()];
    }

    boolean hasNext() {
        return !stopped && results.size() < command.statements().size();
    }

    /** Returns the first statement that has no result yet. */
    Statement next() {
        return command.statements().get(results.size());
    }

    SqlText nextText() {
        return SqlTexts.one(next().sql());
    }

    boolean hasKey() {
        return command.key() != null;
    }

    boolean isAtLast() {
        return results.size() + 1 == command.statements().size();
    }

    List<StatementResult> results() {
        return results;
    }

    /** Adds to the time that the next statement has run. */
    void ran(long nanos) {
        runNanos[results.size()] += nanos;
    }

    long[] runNanos() {
        return runNanos;
    }

    /** Asks the policy how the next statement runs. */
    Decision decide() throws TransactionEndedException {
        transaction.setStatement(next().sql());
        if (fallback.isPresent() && transaction.state().writeLock().isEmpty()) {
            return ExecutionPolicy.forFallback(fallback.get());
        }
        return ExecutionPolicy.forStatement(
                transaction.state(), transaction.mode(), next(), nextText(), finding, transaction.record());
    }

    boolean wasTooSlow() {
        return finding == Finding.TOO_SLOW || finding == Finding.NOT_COPYABLE;
    }

    /** Notes why an attempt to run the next statement gave no result. */
    void found(Finding newFinding) {
        finding = newFinding;
    }

    Optional<FallbackCause> fallback() {
        return fallback;
    }

    void fallBack(FallbackCause cause) {
        fallback = Optional.of(cause);
    }

    /** Adds the result of the next statement. A failure stops the rest where it would in a log entry. */
    void answer(StatementResult result) {
        results.add(result);
        fallback = Optional.empty();
        finding = Finding.NONE;
        if (result instanceof StatementResult.Failed failed) {
            stopped = command.mode() != Command.Mode.EACH || SqlErrors.isOfLightraft(failed.code());
        }
    }

    /** Whether a statement is a setting or works on a savepoint. */
    static boolean isControl(SqlText text) {
        return text.kind() == Kind.CONTROL || text.kind() == Kind.SETTING;
    }
}
