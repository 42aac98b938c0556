package io.lightraft.sql.transaction;

import io.lightraft.sql.apply.PlainSqlite;
import io.lightraft.sql.command.Statement;
import io.lightraft.sql.command.StatementResult;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;

/** A connection to plain SQLite that answers in the form in which a {@link Client} is answered. */
final class PlainSession implements AutoCloseable {

    private final PlainSqlite sqlite;

    PlainSession(Path file) throws SQLException {
        sqlite = new PlainSqlite(file);
        execute("PRAGMA foreign_keys = ON");
        execute("PRAGMA journal_mode = MEMORY");
        execute("CREATE TEMP TABLE last_rowid(id INTEGER PRIMARY KEY)");
    }

    String ask(String sql) {
        return ask(Statement.of(sql));
    }

    String ask(Statement statement) {
        long before = lastRowid();
        StatementResult result = sqlite.result(statement);
        Answer answer = new Answer();
        if (result instanceof StatementResult.Failed failed) {
            answer.failed(failed.code(), failed.message());
            if (lastRowid() != before) {
                setLastRowid(before); // Lightraft doesn't keep the rowid of a statement that failed
            }
        } else if (result instanceof StatementResult.Rows rows) {
            answer.columns(rows.columns());
            rows.rows().forEach(row -> answer.row(row.toArray()));
        } else if (!statement.sql().matches("(BEGIN|COMMIT|ROLLBACK|SAVEPOINT|RELEASE)\\b.*")) {
            answer.changed(((StatementResult.Changed) result).rowsAffected(), lastRowid());
        }
        return answer.toString();
    }

    /** Gives last_insert_rowid() and changes() the values of a new session. */
    void reset() {
        setLastRowid(0);
    }

    private long lastRowid() {
        StatementResult.Rows rows = (StatementResult.Rows) execute("SELECT last_insert_rowid()");
        return (Long) rows.rows().get(0).get(0);
    }

    void setLastRowid(long rowid) {
        List.of("INSERT INTO last_rowid VALUES(" + rowid + ")", "DELETE FROM last_rowid", "DELETE FROM last_rowid")
                .forEach(this::execute);
    }

    private StatementResult execute(String sql) {
        return sqlite.result(Statement.of(sql));
    }

    @Override
    public void close() throws SQLException {
        sqlite.close();
    }
}
