package io.lightraft.server.hrana;

import io.lightraft.server.hrana.request.Condition.Progress;
import io.lightraft.sql.command.Statement;

/** A statement of a request, with the condition on which it runs. */
interface BatchStep {

    /**
     * Returns the statement as the client wrote it.
     *
     * @throws HranaException with the error with which the step fails
     */
    Statement statement();

    /** Whether the step runs, now that those before it are answered. */
    boolean isDue(int index, Progress progress);

    /** Whether its only condition is the success of the step before, so that the two can be sent together. */
    boolean followsSuccess(int index);

    default boolean wantsRows() {
        return true;
    }
}
