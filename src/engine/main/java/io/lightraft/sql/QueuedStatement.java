package io.lightraft.sql;

import io.lightraft.sql.api.ResultSink;
import io.lightraft.sql.command.Statement;
import java.io.IOException;

/**
 * Keeps programs linking that were compiled while the elements of {@link SqlEngine#runQueued}'s queue were of this
 * package.
 *
 * @deprecated use {@link io.lightraft.sql.plan.QueuedStatement}, which describes the methods
 */
@Deprecated
public interface QueuedStatement extends ResultSink {

    enum Dependency {
        NONE,
        SUCCESS,
        ANSWER
    }

    ParsedStatement parsed();

    default Statement given() {
        return parsed().statement();
    }

    default Dependency dependency() {
        return Dependency.SUCCESS;
    }

    default boolean takeTurn() throws IOException {
        return true;
    }

    default boolean report(Throwable thrown) throws IOException {
        return false;
    }
}
