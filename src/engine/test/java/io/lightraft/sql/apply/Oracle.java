package io.lightraft.sql.apply;

import io.lightraft.sql.api.ResultSink;
import io.lightraft.sql.command.Command;
import io.lightraft.sql.command.Settings;
import io.lightraft.sql.command.Settings.Setting;
import io.lightraft.sql.command.Statement;
import io.lightraft.sql.command.StatementResult;
import io.lightraft.sql.text.SqlText;
import io.lightraft.sql.text.SqlText.Kind;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;

/**
 * The reference for differential tests: plain SQLite with one connection per session. It also generates the statements
 * to run on both SQLite and the system under test.
 */
public final class Oracle implements AutoCloseable {

    /** How a step's statements are sent: typed one by one, in an atomic request, or in a non-atomic request. */
    public enum Way {
        TYPED,
        TOGETHER,
        EACH_ALONE
    }

    /** Statements for one session. */
    public record Step(Way way, List<Statement> statements) {

        /** Returns whether this step may be a transaction that is typed line by line. */
        public boolean isTransaction() {
            return way == Way.TYPED && statements.size() > 1;
        }

        @Override
        public String toString() {
            return way + " "
                    + statements.stream()
                            .map(one -> one.sql() + " " + one.positional() + one.named())
                            .toList();
        }
    }

    private final Path file;
    private final StatementMaker maker;
    private final Random random;
    private final List<PlainSqlite> sessions = new ArrayList<>();

    /** Opens the file with one connection for each session. */
    public Oracle(Path file, long seed, int sessions) throws SQLException {
        this.file = file;
        maker = new StatementMaker(seed);
        random = new Random(~seed);
        for (int i = 0; i < sessions; i++) {
            this.sessions.add(new PlainSqlite(file));
        }
    }

    /** Returns the statements that create the schema. Run them first. */
    public List<Statement> schema() {
        List<String> schema = new ArrayList<>(StatementMaker.SCHEMA);
        if (maker.deferred()) {
            schema.add(StatementMaker.DEFERRED);
        }
        return schema.stream().map(Statement::of).toList();
    }

    public Step step() {
        int kind = random.nextInt(11);
        if (kind == 10) {
            return new Step(Way.TYPED, List.of(Statement.of(pragma(maker.settings(), Way.TYPED))));
        }
        if (kind < 3) {
            return new Step(Way.TYPED, maker.transaction());
        }
        if (kind < 6) {
            boolean counted = random.nextInt(3) == 0;
            return new Step(Way.TYPED, counted ? maker.counted() : List.of(maker.typed()));
        }
        Command.Write command = maker.command();
        Way way = command.mode() == Command.Mode.ATOMIC ? Way.TOGETHER : Way.EACH_ALONE;
        List<Statement> statements = new ArrayList<>(command.statements());
        Settings settings = command.session().settings();
        if (settings != null) {
            statements.add(0, Statement.of(pragma(settings, way)));
        }
        return new Step(way, statements);
    }

    /**
     * Returns a PRAGMA that turns on one of the given settings, or turns foreign keys off if there is none. Only atomic
     * requests defer foreign keys, because {@link #learnSchema} would end the deferral.
     */
    private String pragma(Settings settings, Way way) {
        List<Setting> on = Arrays.stream(Setting.values())
                .filter(settings::has)
                .filter(setting -> way == Way.TOGETHER || setting != Setting.DEFER_FOREIGN_KEYS)
                .toList();
        return on.isEmpty()
                ? "PRAGMA foreign_keys = OFF"
                : "PRAGMA " + on.get(random.nextInt(on.size())).pragma() + " = ON";
    }

    public StatementResult run(int session, Statement statement) {
        PlainSqlite plain = sessions.get(session);
        learnSchema(plain);
        StatementResult result = plain.result(statement);
        Kind kind = SqlText.parse(statement.sql()).kind();
        if (kind == Kind.CONTROL) {
            endTransaction(plain);
        }
        return result instanceof StatementResult.Failed || kind != Kind.CONTROL && kind != Kind.SETTING
                ? result
                : new StatementResult.Rows(List.of(), List.of(), 0, 0);
    }

    private static void endTransaction(PlainSqlite plain) {
        try {
            if (!plain.isInTransaction()) {
                plain.dropTemporaryObjects();
            }
        } catch (SQLException e) {
            throw new IllegalStateException(e);
        }
    }

    /**
     * Makes SQLite reload the schema, to see what other sessions have created. SQLite doesn't do that before every
     * error: without this, it said "cannot modify v because it is a view" about a view that had a trigger by then.
     */
    private static void learnSchema(PlainSqlite plain) {
        try {
            if (!plain.isInTransaction()) {
                plain.result(Statement.of("SELECT count(*) FROM sqlite_schema"));
            }
        } catch (SQLException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Runs an atomic request, and returns its results up to the first failure. */
    public List<StatementResult> runTogether(int session, List<Statement> statements) throws SQLException {
        PlainSqlite plain = sessions.get(session);
        List<StatementResult> results = new ArrayList<>();
        learnSchema(plain);
        if (SqlText.parse(statements.get(0).sql()).kind() == Kind.SETTING) { // as if sent before BEGIN
            results.add(run(session, statements.get(0)));
        }
        plain.result(Statement.of("BEGIN"));
        for (Statement statement : statements.subList(results.size(), statements.size())) {
            StatementResult result = plain.result(statement);
            results.add(result);
            if (result instanceof StatementResult.Failed) {
                plain.rollback();
                return results;
            }
        }
        StatementResult end = plain.result(Statement.of("COMMIT"));
        if (end instanceof StatementResult.Failed) {
            plain.rollback();
            results.replaceAll(result -> result instanceof StatementResult.Rows rows
                            && rows.columns().isEmpty()
                    ? result
                    : end);
        }
        return results;
    }

    /** Ends a request. The next request sees nothing of it except what it wrote. */
    public void endRequest(int session) throws SQLException {
        sessions.get(session).beginAnew();
    }

    public boolean isInTransaction(int session) throws SQLException {
        return sessions.get(session).isInTransaction();
    }

    public void rollback(int session) throws SQLException {
        sessions.get(session).rollback();
    }

    /** Replaces a session's connection, as when its client hangs up and a new one connects. */
    public void reconnect(int session) throws SQLException {
        sessions.get(session).close();
        sessions.set(session, new PlainSqlite(file));
    }

    /**
     * Returns the rows of all tables in a file. Shadow tables are left out, because the layout of a full-text index
     * depends on where transactions ended.
     */
    public static String content(Path file) throws SQLException {
        return PlainSqlite.content(file, "table", "virtual");
    }

    /** Passes a result to the sink that writes it for a client. */
    public static void deliver(StatementResult result, ResultSink sink) throws IOException {
        if (result instanceof StatementResult.Failed failed) {
            sink.failed(failed.code(), failed.message());
        } else if (result instanceof StatementResult.Rows rows) {
            sink.columns(rows.columns());
            for (var row : rows.rows()) {
                sink.row(row.toArray());
            }
            sink.endOfRows();
        } else if (result instanceof StatementResult.Changed changed) {
            sink.changed(changed.rowsAffected(), changed.lastInsertRowid());
        }
    }

    @Override
    public void close() throws SQLException {
        for (PlainSqlite session : sessions) {
            session.close();
        }
    }
}
