package io.lightraft.sql.plan;

import io.lightraft.sql.api.ResultSink;
import io.lightraft.sql.command.Statement;
import java.io.IOException;

/**
 * A statement that waits in a {@code StatementQueue}, and the sink for its answer. A server says here what its protocol
 * says of the statement. Which statements run together is not its concern.
 */
public interface QueuedStatement extends ResultSink {

    /** What a statement needs of the one before it. */
    enum Dependency {
        /** Nothing: it runs even if that one fails. */
        NONE,
        /** Its success. */
        SUCCESS,
        /** Its answer: until then the server can't tell whether this one is to run. */
        ANSWER
    }

    ParsedStatement parsed();

    /** The statement exactly as the client sent it. A repeated idempotency key must come with the same text. */
    default Statement given() {
        return parsed().statement();
    }

    /** What it needs of the statement before it. This may change to {@code ANSWER} while earlier ones run. */
    default Dependency dependency() {
        return Dependency.SUCCESS;
    }

    /**
     * Called when the statement is first in the queue and is about to be planned. It is not called if the statement
     * could join the plan of an earlier one.
     *
     * @return whether to run it; if not, the server has skipped it or answered it itself
     */
    default boolean takeTurn() throws IOException {
        return true;
    }

    /**
     * Takes what was thrown in the place of an answer: a RuntimeException, or an OutOfMemoryError.
     *
     * @return whether it was reported as the answer; if not, it is thrown on, and the queue is of no more use
     */
    default boolean report(Throwable thrown) throws IOException {
        return false;
    }
}
