package io.lightraft.jdbc;

import io.lightraft.jdbc.GeneratedKeys.Executed;
import io.lightraft.jdbc.hrana.Call;
import io.lightraft.jdbc.hrana.Deadline;
import io.lightraft.jdbc.keys.CachedDraws;
import io.lightraft.jdbc.postgres.Compatibility;
import io.lightraft.jdbc.postgres.SessionVariables;
import io.lightraft.jdbc.postgres.TransactionCommand;
import io.lightraft.jdbc.syntax.Dialect;
import io.lightraft.jdbc.text.ParsedSql;
import io.lightraft.jdbc.text.SqlKind;
import java.sql.BatchUpdateException;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * An execution with {@code compatibility=postgresql-15}. It hands statements in SQLite's SQL to an ordinary one, and runs
 * those that take several requests by itself, each all or nothing.
 */
final class PostgresExecution implements Runner {

    /** Runs statements together. */
    private interface Together {
        List<Executed> run(List<BoundStatement> statements) throws SQLException;
    }

    private static final Outcome NOTHING = new Outcome(null, 0, null);

    private final LightraftConnection connection;
    private final Compatibility compatibility;
    private final PostgresTransactions transactions;
    private final DriverSession session;
    private final Execution sqlite;
    private final SqliteSession steps;
    private final Call call;

    PostgresExecution(LightraftConnection connection, Compatibility compatibility, Execution sqlite, Call call) {
        this.sqlite = sqlite;
        this.connection = connection;
        this.compatibility = compatibility;
        this.call = call;
        transactions = connection.transactions.orElseThrow();
        session = connection.session();
        steps = new SqliteSession(connection, sqlite, call);
    }

    @Override
    public Executed runOne(BoundStatement statement, int rows) throws SQLException {
        ParsedSql sql = statement.parsed();
        Optional<TransactionCommand> command = TransactionCommand.of(sql);
        if (command.isPresent()) {
            transactions.run(command.get(), sql.text(), text -> {
                applySettings(1);
                sqlite.runOne(statement.withSql(text), rows);
            });
            return new Executed(sql, false, NOTHING);
        }
        transactions.beforeStatement();
        applySettings(1);
        Executed executed = switch (compatibility.handling(sql)) {
            case SENT -> noted(sqlite.runOne(rewritten(statement), rows));
            case USES_SEQUENCES -> noted(drawAndSend(statement, sql.text().endsWith(CachedDraws.MARK)));
            case INTERPRETED -> interpret(statement);
            case SETTING -> set(statement);
            case IGNORED -> new Executed(sql, false, NOTHING);
        };
        transactions.succeeded();
        return executed;
    }

    /** Applies the connection's settings to the statements that are sent next. */
    private void applySettings(int statements) throws SQLException {
        SessionVariables variables = compatibility.variables;
        call.limit(
                Deadline.in(variables.statementTimeoutMillis() * statements, "statement_timeout"),
                variables.lockTimeoutMillis());
        variables.switchForeignKeys(steps, session.transaction.isOpen());
    }

    private Executed set(BoundStatement statement) throws SQLException {
        ParsedSql sql = statement.parsed();
        compatibility.set(sql, steps);
        Optional<String> query = compatibility.variables.resultOf(sql);
        return query.isPresent()
                ? sqlite.runOne(new BoundStatement(query.get()).attributed(statement.attribution()), Rows.ALL)
                : new Executed(sql, false, NOTHING);
    }

    private Executed noted(Executed executed) {
        if (executed.outcome().changedRows() > 0) {
            compatibility.changedRows(executed.sql(), executed.outcome().insertedRowid(), steps);
        }
        return executed;
    }

    /** A single statement with parameters was rewritten when they were bound, unless it calls a sequence. */
    private BoundStatement rewritten(BoundStatement statement) throws SQLException {
        if (!statement.unbound().isEmpty()) {
            return connection
                    .forms
                    .bind(statement.parsed(), statement.unbound(), steps)
                    .attributed(statement.attribution());
        }
        return statement.values().isEmpty() && Compatibility.translates(statement.parsed())
                ? connection
                        .forms
                        .rewrite(statement.parsed(), Dialect.POSTGRESQL, List.of(), steps)
                        .attributed(statement.attribution())
                : statement;
    }

    @Override
    public List<Executed> runScript(List<BoundStatement> given) throws SQLException {
        List<Executed> executed = new ArrayList<>();
        long first = session.transaction.number();
        transactions.runText(
                () -> runAll(given, sqlite::runScript, () -> transactions.beginImplicitly(first), executed));
        return executed;
    }

    @Override
    public List<Executed> runBatch(List<BoundStatement> given) throws SQLException {
        requireSingleStatements(given);
        List<Executed> executed = new ArrayList<>();
        boolean needsTransaction = AllOrNothing.needsTransaction(session)
                && anyStandsAlone(given)
                && given.stream().allMatch(statement -> statement.kind() == SqlKind.WRITE)
                && given.stream()
                        .noneMatch(statement -> statement.parsed().firstWord().equals("START"));
        try {
            if (needsTransaction) {
                AllOrNothing.run(session, call, () -> runAll(given, sqlite::runBatch, () -> {}, executed));
            } else {
                runAll(given, sqlite::runBatch, () -> {}, executed);
            }
            return executed;
        } catch (SQLException e) {
            if (e instanceof BatchUpdateException && executed.isEmpty() && !needsTransaction) {
                throw e;
            }
            long[] counts = needsTransaction ? new long[0] : Execution.countsBefore(e, executed);
            throw new BatchUpdateException(e.getMessage(), e.getSQLState(), e.getErrorCode(), counts, e);
        }
    }

    /** An entry has one count, and the driver would interpret only its first statement. */
    private static void requireSingleStatements(List<BoundStatement> batch) throws BatchUpdateException {
        for (BoundStatement entry : batch) {
            if (entry.values().isEmpty() && entry.parsed().statements().size() > 1) {
                throw new BatchUpdateException(
                        "An entry of a batch has several statements. Add each by itself, or use execute().",
                        SqlStates.SYNTAX_ERROR,
                        new int[0]);
            }
        }
    }

    /**
     * Rewrites each statement only when those before it that may change the schema have run.
     *
     * @param beforeEach runs before each statement, when those before it that may end a transaction have run
     */
    private void runAll(
            List<BoundStatement> statements, Together together, Runnable beforeEach, List<Executed> executed)
            throws SQLException {
        List<BoundStatement> waiting = new ArrayList<>();
        for (BoundStatement statement : statements) {
            beforeEach.run();
            transactions.mayHaveWork();
            if (standsAlone(statement)) {
                runWaiting(waiting, together, executed);
                executed.add(runOne(statement, Rows.ALL));
            } else {
                transactions.beforeStatement();
                waiting.add(rewritten(statement));
            }
        }
        runWaiting(waiting, together, executed);
    }

    private boolean anyStandsAlone(List<BoundStatement> statements) throws SQLException {
        for (BoundStatement statement : statements) {
            if (standsAlone(statement)) {
                return true;
            }
        }
        return false;
    }

    private boolean standsAlone(BoundStatement statement) throws SQLException {
        return Compatibility.mayStandAlone(statement.parsed())
                || sqlite.mayReadRowsBack(statement.parsed())
                || TransactionCommand.mayBe(statement.parsed())
                || !statement.needsTransaction();
    }

    private void runWaiting(List<BoundStatement> waiting, Together together, List<Executed> executed)
            throws SQLException {
        if (!waiting.isEmpty()) {
            applySettings(waiting.size());
            together.run(List.copyOf(waiting)).forEach(one -> executed.add(noted(one)));
            waiting.clear();
        }
    }

    private Executed drawAndSend(BoundStatement statement, boolean isCached) throws SQLException {
        List<Executed> executed = new ArrayList<>();
        AllOrNothing.run(session, call, () -> executed.add(sqlite.runOne(drawn(statement), Rows.ALL)));
        if (isCached && !steps.isAutoCommitting() && compatibility.hasDrawnUncommitted()) {
            CachedDraws.drewUncommitted();
        }
        return executed.get(0);
    }

    private BoundStatement drawn(BoundStatement statement) throws SQLException {
        return connection
                .forms
                .draw(statement.parsed(), statement.unbound(), steps)
                .attributed(statement.attribution());
    }

    private Executed interpret(BoundStatement statement) throws SQLException {
        ParsedSql sql = statement.parsed();
        connection.claimTables(sql);
        steps.attributeTo(statement.attribution());
        try {
            AllOrNothing.Work work = () -> compatibility.interpret(sql, steps);
            if (steps.isAutoCommitting() && Compatibility.buildsIndex(sql, call.lockTimeoutMillis() > 0)) {
                work.run();
            } else if (Compatibility.createsTemporaryTable(sql)) {
                AllOrNothing.run(session, call, work);
            } else if (!session.isReadCommitted()
                    || session.isReadOnly()
                    || !compatibility.createsExisting(sql, steps)) {
                steps.changeSchema(work);
            }
        } finally {
            steps.attributeTo(Attribution.DRIVER);
            session.tableKeys.schemaChanged(session.transaction.isOpen());
        }
        return new Executed(sql, false, NOTHING);
    }
}
