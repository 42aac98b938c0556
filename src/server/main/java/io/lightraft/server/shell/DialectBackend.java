package io.lightraft.server.shell;

import io.lightraft.node.api.ReplicaStatus;
import io.lightraft.server.dialect.DriverFailure;
import io.lightraft.server.dialect.DriverSql;
import io.lightraft.server.dialect.SessionDialect;
import io.lightraft.sql.api.ResultSink;
import io.lightraft.sql.command.SqlErrors;
import io.lightraft.sql.command.Statement;
import io.lightraft.sql.plan.QueuedStatement;
import io.lightraft.sql.schema.SqlDialect;
import java.io.IOException;
import java.util.List;

/**
 * Runs the statements of a shell session in its dialect: SQLite's on the given backend, and PostgreSQL's through the driver.
 * The queries of dot commands are always SQLite's. Confined to the session.
 */
public record DialectBackend(ShellBackend sqlite, DriverSql driver, SessionDialect dialect) implements ShellBackend {

    boolean isPostgresql() {
        return dialect.current() == SqlDialect.POSTGRESQL;
    }

    @Override
    public void add(QueuedStatement statement) throws IOException {
        if (!isPostgresql()) {
            sqlite.add(statement);
        } else if (statement.takeTurn()) {
            try {
                driver.run(statement.given(), statement);
            } catch (DriverFailure e) {
                statement.failed(e.code(), e.getMessage() + " (SQLState " + e.sqlState() + ")");
            } catch (RuntimeException | OutOfMemoryError e) {
                statement.report(e);
            }
        }
    }

    @Override
    public boolean hasPending() {
        return sqlite.hasPending();
    }

    @Override
    public void flush() throws IOException {
        sqlite.flush();
    }

    @Override
    public void query(Statement statement, ResultSink sink) throws IOException {
        sqlite.query(statement, sink);
    }

    @Override
    public void writeOnce(String key, List<Statement> statements, ResultSink sink) throws IOException {
        if (isPostgresql()) {
            sink.failed(SqlErrors.REFUSED, ".once KEY takes only SQLite's SQL. Type .dialect sqlite first.");
        } else {
            sqlite.writeOnce(key, statements, sink);
        }
    }

    @Override
    public boolean isInTransaction() {
        return sqlite.isInTransaction() || driver.isInTransaction();
    }

    @Override
    public void rollBack() {
        sqlite.rollBack();
        driver.rollBack();
    }

    @Override
    public ReplicaStatus status() {
        return sqlite.status();
    }
}
