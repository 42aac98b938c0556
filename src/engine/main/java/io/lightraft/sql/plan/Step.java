package io.lightraft.sql.plan;

import io.lightraft.sql.command.Command.Mode;
import io.lightraft.sql.command.IdempotencyKey;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Statements that run together.
 *
 * @param mode what the failure of one statement means for the others
 * @param key identifies the write if it is sent again; null for none
 */
public record Step(
        StepKind kind,
        Mode mode,
        List<ParsedStatement> statements,
        @Nullable IdempotencyKey key) {

    Step(StepKind kind, Mode mode, List<ParsedStatement> statements) {
        this(kind, mode, statements, null);
    }

    public static Step of(ParsedStatement statement) {
        return new Step(StepKind.ALONE, Mode.EACH, List.of(statement));
    }

    /** Whether the step is a whole transaction, from BEGIN to COMMIT. */
    public boolean isWholeTransaction() {
        return mode == Mode.ATOMIC && statements.get(0).control().isBegin();
    }

    /** Returns a step for a range of these statements, to be run the same way. */
    public Step part(int begin, int end) {
        return new Step(kind, mode, statements.subList(begin, end), key);
    }
}
