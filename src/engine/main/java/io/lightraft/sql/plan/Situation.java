package io.lightraft.sql.plan;

import io.lightraft.sql.command.IdempotencyKey;
import java.io.IOException;

/** The state of the session and the schema before a step. */
public interface Situation {

    boolean isInTransaction();

    boolean mayWrite();

    /** Checks a statement against the schema. Returns it unchanged, or a refused copy with the reason. */
    ParsedStatement checked(ParsedStatement statement) throws IOException;

    /** Whether the log has run the request that this key stands for. */
    boolean hasRun(IdempotencyKey key) throws IOException;

    /** Whether a write must be sent without others. */
    boolean needsOwnStep(ParsedStatement statement);
}
