package io.lightraft.sql.command;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** The result of one statement of a write, equal on every node. Values have the types listed in {@link Statement}. */
public sealed interface StatementResult {

    /** The result of a statement that has nothing to report. */
    StatementResult NOTHING = new Rows(List.of(), List.of());

    /** The values of SQLite's changes() and last_insert_rowid() after the statement. */
    record Changed(long rowsAffected, long lastInsertRowid) implements StatementResult {}

    /**
     * The rows of a RETURNING clause, or of a SELECT within a write. Also has the values of changes() and
     * last_insert_rowid() after the statement, which the session takes over.
     */
    record Rows(List<Column> columns, List<List<@Nullable Object>> rows, long rowsAffected, long lastInsertRowid)
            implements StatementResult {

        /** Makes the result of a statement that leaves changes() and last_insert_rowid() as they were. */
        public Rows(List<Column> columns, List<List<@Nullable Object>> rows) {
            this(columns, rows, -1, 0);
        }
    }

    /** The statement failed and changed nothing. {@code code} is SQLite's extended result code. */
    record Failed(int code, String message) implements StatementResult {}
}
