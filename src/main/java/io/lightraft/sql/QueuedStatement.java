package io.lightraft.sql;

import io.lightraft.sql.api.ResultSink;
import io.lightraft.sql.command.Statement;
import java.io.IOException;

/**
 * A statement that waits in a {@link StatementQueue}, and the sink for its answer. A server says here what its protocol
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

    /** The statement as the client wrote it, which is what an idempotency key stands for. */
    default Statement given() {
        return parsed().statement();
    }

    /** Asked when the statement is planned, and again before a step begins with it. */
    default Dependency dependency() {
        return Dependency.SUCCESS;
    }

    /**
     * Called when all earlier statements are answered, unless this one was sent along with them, as its {@link
     * #dependency} allowed.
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
