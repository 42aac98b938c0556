package io.lightraft.sql.transaction.replay;

import io.lightraft.sql.command.Command;
import io.lightraft.sql.command.IdempotencyKey;
import java.io.InputStream;

/** What a COMMIT appends. */
public interface LogEntry {

    /** Returns its bytes. {@link Command.Transaction} explains the base. */
    InputStream encode(IdempotencyKey key, long base);
}
