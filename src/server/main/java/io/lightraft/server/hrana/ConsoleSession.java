package io.lightraft.server.hrana;

import io.lightraft.server.dialect.DriverFailure;
import io.lightraft.server.dialect.DriverSql;
import io.lightraft.server.dialect.EngineDatabase;
import io.lightraft.server.dialect.PostgresText;
import io.lightraft.server.dialect.SessionDialect;
import io.lightraft.sql.api.ResultSink;
import io.lightraft.sql.command.Column;
import io.lightraft.sql.command.Statement;
import io.lightraft.sql.schema.SqlDialect;
import io.lightraft.sql.text.SqlText;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Runs the statements of a console's tab in its dialect: SQLite's on the stream itself, PostgreSQL's through the driver. */
final class ConsoleSession {

    /** Roughly what a connection of the driver keeps. */
    static final long BYTES = 30_000;

    final SessionDialect dialect;
    final DriverSql driver;
    private final ClientStream stream;

    ConsoleSession(ClientStream stream, DriverSql.Factory drivers) {
        this.stream = stream;
        dialect = new SessionDialect(
                new EngineDatabase(stream.engine, () -> stream.options().reading()));
        driver = drivers.open(stream.session, () -> stream.options().reading());
    }

    boolean isPostgresql() {
        return dialect.current() == SqlDialect.POSTGRESQL;
    }

    boolean isInTransaction() {
        return stream.session.isInTransaction() || driver.isInTransaction();
    }

    /** @throws HranaException if that would change the dialect of an open transaction */
    void choose(SqlDialect chosen) {
        if (dialect.isSettled() && chosen == dialect.chosen()) {
            return; // each request repeats it, also in the middle of a dump
        } else if (chosen != dialect.current() && isInTransaction()) {
            throw new HranaException(
                    "the dialect can't change while a transaction is open. COMMIT or ROLLBACK it first.",
                    "ARGS_INVALID");
        }
        dialect.choose(chosen);
    }

    /** Finds out in which dialect a statement will run, and returns whether it only reads. */
    boolean prepare(Statement statement) {
        String sql = statement.sql();
        if (!dialect.isSettled()) {
            dialect.beforeStatement(PostgresText.outline(sql).onlyReads());
        }
        dialect.beginsDump(sql);
        return (isPostgresql() ? PostgresText.outline(sql) : ClientStream.single(sql)).onlyReads();
    }

    /** Runs a statement after {@link #prepare}. The sink gets it as step 0. */
    void run(Statement statement, StepSink sink) throws IOException {
        if (isPostgresql()) {
            runThroughDriver(statement, sink);
            return;
        }
        try {
            runOnStream(statement, sink);
        } finally {
            if (!isInTransaction()) { // also after a failure, at which the editor stops its script
                dialect.endDump();
            }
        }
    }

    private void runOnStream(Statement statement, StepSink sink) throws IOException {
        new BatchRun(stream, List.of(new DriverStep(DriverStep.When.ALWAYS, statement)), sink).runSteps();
    }

    private void runThroughDriver(Statement statement, StepSink sink) throws IOException {
        try {
            driver.run(statement, new AsStep(sink));
        } catch (DriverFailure e) {
            sink.failed(0, new HranaError(String.valueOf(e.getMessage()), e.sqlState()));
            return;
        }
        SqlText text = PostgresText.outline(statement.sql()).text();
        if (text.kind() == SqlText.Kind.SETTING && !isInTransaction()) {
            runOnStream(statement, new Unanswered()); // a dump runs there
            dialect.afterStatement(text);
        }
    }

    /** For a statement that the driver has answered already. */
    private record Unanswered() implements StepSink {

        @Override
        public void columns(int step, List<Column> columns) {}

        @Override
        public void row(@Nullable Object[] values) {}

        @Override
        public void done(long rowsAffected, @Nullable Long insertedRowid) {}

        @Override
        public void failed(int step, HranaError error) {
            throw new HranaException(error.message(), error.code());
        }
    }

    private record AsStep(StepSink sink) implements ResultSink {

        @Override
        public void columns(List<Column> columns) throws IOException {
            sink.columns(0, columns);
        }

        @Override
        public void row(@Nullable Object[] values) throws IOException {
            sink.row(values);
        }

        @Override
        public void endOfRows() throws IOException {
            sink.done(0, null);
        }

        @Override
        public void changed(long rowsAffected, long lastInsertRowid) throws IOException {
            sink.columns(0, List.of());
            sink.done(rowsAffected, null);
        }

        @Override
        public void failed(int code, String message) throws IOException {
            sink.failed(0, HranaError.of(code, message));
        }
    }
}
