package io.lightraft.sql.transaction.protocol;

import io.lightraft.sql.command.SqlErrors;
import io.lightraft.sql.command.StatementResult;
import io.lightraft.sql.command.StatementResult.Failed;
import java.util.List;

/**
 * What became of a write or a COMMIT. The log and the idempotency keys store this as a list of results, in a frozen
 * format, and {@link #of} is the only place that interprets such a list.
 */
public sealed interface WriteOutcome {

    /** Each statement that ran has its result. Unless the write was atomic, a failure concerns only its statement. */
    record Answered(List<StatementResult> results) implements WriteOutcome {}

    /**
     * One failure, such as a deferred foreign key, undid all statements.
     *
     * @param statements how many had run
     */
    record RolledBack(Failed cause, int statements) implements WriteOutcome {}

    /** It ran earlier under the same idempotency key. Its results were too large to keep, so there is only a summary. */
    record NotKept(Failed summary) implements WriteOutcome {}

    /** Nothing was done, as another write came between its run on the leader and its commit. */
    record Conflict(Failed cause) implements WriteOutcome {}

    /** Nothing was done, as it takes more steps than an entry may. */
    record TooHeavy() implements WriteOutcome {}

    /** Nothing was done, as its idempotency key belongs to another request. */
    record KeyReused(String message) implements WriteOutcome {}

    /** Interprets the results of a log entry, or those stored with an idempotency key. */
    static WriteOutcome of(List<StatementResult> results) {
        if (results.isEmpty() || !(results.get(0) instanceof Failed first)) {
            return new Answered(results);
        }
        // A foreign key violation never keeps part of a statement. So if all have one, nothing was written.
        boolean allViolateKeys =
                first.code() == SqlErrors.FOREIGN_KEY && results.stream().allMatch(first::equals);
        if (allViolateKeys) {
            return new RolledBack(first, results.size());
        }
        return switch (first.code()) {
            case SqlErrors.TOO_HEAVY -> new TooHeavy();
            case SqlErrors.BUSY_SNAPSHOT -> new Conflict(first);
            case SqlErrors.KEY_REUSED -> new KeyReused(first.message());
            case SqlErrors.RESULT_NOT_KEPT -> new NotKept(first);
            default -> new Answered(results);
        };
    }
}
