package io.lightraft.jdbc;

import io.lightraft.jdbc.GeneratedKeys.Executed;
import io.lightraft.jdbc.hrana.Call;
import io.lightraft.jdbc.postgres.FilledReturning;
import io.lightraft.jdbc.postgres.SqliteAlterTable;
import io.lightraft.jdbc.syntax.Dialect;
import io.lightraft.jdbc.text.IdentityColumns;
import io.lightraft.jdbc.text.Insert;
import io.lightraft.jdbc.text.ParsedSql;
import io.lightraft.jdbc.text.SqlKind;
import java.sql.BatchUpdateException;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.LongStream;

/** One execution of a JDBC statement. Rewrites its SQL for SQLite, and runs it on the connection's session. */
final class Execution implements Runner {

    /** @param returnsKeys whether a RETURNING clause was added for the generated keys */
    private record Rewritten(String sql, boolean returnsKeys) {}

    private static final Set<String> CHANGING_SCHEMA = Set.of("CREATE", "ALTER", "DROP", "ROLLBACK");

    /** A migration elsewhere may change a table several times in a row. */
    private static final int MAX_REFUSALS = 10;

    private final LightraftConnection connection;
    private final DriverSession session;
    private final GeneratedKeys keys;
    private final Call call;

    /** How often a node has refused a statement because the schema had changed. */
    private int refusals;

    Execution(LightraftConnection connection, GeneratedKeys keys, Call call) {
        this.connection = connection;
        this.keys = keys;
        this.call = call;
        session = connection.session();
    }

    @Override
    public Executed runOne(BoundStatement statement, int rows) throws SQLException {
        BoundStatement translated = translate(statement);
        Rewritten rewritten = withKeys(translated);
        connection.sequences.lockFor(statement.attribution().written(), session, call);
        try {
            Outcome outcome = SqliteAlterTable.isAskedFor(translated.parsed())
                    ? alterTable(translated)
                    : send(translated.withSql(rewritten.sql), rows);
            return new Executed(translated.parsed(), rewritten.returnsKeys, outcome);
        } catch (SQLException e) {
            if (mayRewriteAfter(e)) {
                return runOne(statement, rows);
            }
            if (!addsComputedDefault(translated.parsed(), e)) {
                throw e;
            }
            return new Executed(translated.parsed(), rewritten.returnsKeys, alterTable(translated));
        } finally {
            noteSchemaChange(translated);
        }
    }

    private Outcome send(BoundStatement statement, int rows) throws SQLException {
        Optional<FilledReturning> filled = connection.compatibility.isPresent()
                ? FilledReturning.of(statement.parsed(), session.tableKeys, connection.queries(call))
                : Optional.empty();
        return filled.isPresent()
                ? new ReadBack(session, call).run(statement, filled.get())
                : session.execute(statement, rows, call);
    }

    /** Whether only {@link #runOne} may give the rows that a statement returns. */
    boolean mayReadRowsBack(ParsedSql sql) throws SQLException {
        Insert insert = sql.insert();
        return insert != null
                && (insert.returning() || keys.areWanted())
                && FilledReturning.mayBe(sql, session.tableKeys, connection.queries(call));
    }

    /** SQLite adds such a column only to an empty table, and has no error code for that. */
    private static boolean addsComputedDefault(ParsedSql sql, SQLException failure) {
        return sql.firstWord().equals("ALTER")
                && String.valueOf(failure.getMessage()).contains("Cannot add a column with non-constant default");
    }

    private Outcome alterTable(BoundStatement statement) throws SQLException {
        SqliteSession steps = new SqliteSession(connection, this, call);
        steps.attributeTo(statement.attribution());
        steps.changeSchema(() -> SqliteAlterTable.run(statement.sql(), steps, connection.dateTimes()));
        return new Outcome(null, 0, null);
    }

    /** Whether a statement failed because the schema has changed. If so, the next rewriting looks it up again. */
    private boolean mayRewriteAfter(SQLException failure) {
        if (!Errors.isSchemaChanged(failure) || refusals == MAX_REFUSALS) {
            return false;
        }
        refusals++;
        session.tableKeys.schemaChangedElsewhere();
        return true;
    }

    /** Runs the statements of one SQL string. They get no RETURNING clause. */
    @Override
    public List<Executed> runScript(List<BoundStatement> given) throws SQLException {
        List<Executed> executed = new ArrayList<>();
        for (List<BoundStatement> part : parts(given)) {
            executed.addAll(runScriptPart(part));
        }
        return executed;
    }

    /** Splits before each statement that can be rewritten only once an earlier one has changed the schema. */
    private List<List<BoundStatement>> parts(List<BoundStatement> statements) {
        List<List<BoundStatement>> parts = new ArrayList<>();
        int start = 0;
        boolean schemaMayChange = false;
        for (int i = 0; i < statements.size(); i++) {
            ParsedSql sql = statements.get(i).parsed();
            if (schemaMayChange && connection.forms.rewrites(sql)) {
                parts.add(statements.subList(start, i));
                start = i;
                schemaMayChange = false;
            }
            schemaMayChange |= CHANGING_SCHEMA.contains(sql.firstWord());
        }
        parts.add(statements.subList(start, statements.size()));
        return parts;
    }

    private List<Executed> runScriptPart(List<BoundStatement> given) throws SQLException {
        List<BoundStatement> statements = new ArrayList<>();
        for (BoundStatement statement : given) {
            statements.add(translate(statement));
        }
        Batch batch = new Batch(session, statements, call);
        try {
            batch.runScript();
        } catch (SQLException e) {
            if (!mayRewriteAfter(e)) {
                throw e;
            }
        } finally {
            statements.forEach(this::noteSchemaChange);
        }
        List<Executed> executed = new ArrayList<>();
        for (Outcome outcome : batch.outcomes()) {
            executed.add(new Executed(statements.get(executed.size()).parsed(), false, outcome));
        }
        if (executed.size() < given.size()) {
            executed.addAll(runScriptPart(given.subList(executed.size(), given.size())));
        }
        return executed;
    }

    @Override
    public List<Executed> runBatch(List<BoundStatement> given) throws BatchUpdateException {
        List<List<BoundStatement>> parts = parts(given);
        if (parts.size() == 1) {
            return runBatchPart(given);
        }
        List<Executed> executed = new ArrayList<>();
        AllOrNothing.Work work = () -> {
            for (List<BoundStatement> part : parts) {
                executed.addAll(runBatchPart(part));
            }
        };
        boolean isAtomic = AllOrNothing.needsTransaction(session)
                && given.stream().allMatch(statement -> statement.kind() == SqlKind.WRITE);
        try {
            if (isAtomic) {
                AllOrNothing.run(session, call, work);
            } else {
                work.run();
            }
            return executed;
        } catch (SQLException e) {
            long[] counts = isAtomic ? new long[0] : countsBefore(e, executed);
            throw new BatchUpdateException(e.getMessage(), e.getSQLState(), e.getErrorCode(), counts, e);
        }
    }

    static long[] countsBefore(SQLException failure, List<Executed> earlierParts) {
        long[] lastPart = failure instanceof BatchUpdateException batch ? batch.getLargeUpdateCounts() : new long[0];
        return LongStream.concat(
                        earlierParts.stream().mapToLong(ran -> ran.outcome().changedRows()), LongStream.of(lastPart))
                .toArray();
    }

    private List<Executed> runBatchPart(List<BoundStatement> given) throws BatchUpdateException {
        List<BoundStatement> statements = new ArrayList<>(given.size());
        List<Rewritten> rewritten = rewriteBatch(given, statements);
        Batch batch = new Batch(session, statements, call);
        try {
            batch.runBatch();
        } catch (BatchUpdateException e) {
            if (!mayRewriteAfter(e)) {
                throw e;
            }
        } finally {
            given.forEach(this::noteSchemaChange);
        }
        List<Executed> executed = new ArrayList<>(given.size());
        for (Outcome outcome : batch.outcomes()) {
            int index = executed.size();
            executed.add(new Executed(given.get(index).parsed(), rewritten.get(index).returnsKeys, outcome));
        }
        try {
            if (executed.size() < given.size()) {
                executed.addAll(runBatchPart(given.subList(executed.size(), given.size())));
            }
            return executed;
        } catch (BatchUpdateException e) {
            throw new BatchUpdateException(
                    e.getMessage(), e.getSQLState(), e.getErrorCode(), countsBefore(e, executed), e);
        }
    }

    /** @param sent gets the statements as they are sent */
    private List<Rewritten> rewriteBatch(List<BoundStatement> given, List<BoundStatement> sent)
            throws BatchUpdateException {
        Map<String, Rewritten> known = new HashMap<>(); // a batch has few different statements
        List<Rewritten> all = new ArrayList<>(given.size());
        try {
            for (BoundStatement added : given) {
                BoundStatement statement = withCurrentValues(added);
                Rewritten rewritten = known.get(statement.sql());
                if (rewritten == null) {
                    rewritten = withKeys(translateText(statement));
                    known.put(statement.sql(), rewritten);
                }
                all.add(rewritten);
                sent.add(statement.withSql(rewritten.sql));
            }
        } catch (SQLException e) { // no statement has run, so there are no update counts
            throw new BatchUpdateException(e.getMessage(), e.getSQLState(), e.getErrorCode(), new long[0], e);
        }
        return all;
    }

    /** Rewrites a statement again if the schema has changed since then. */
    private BoundStatement withCurrentValues(BoundStatement statement) throws SQLException {
        BoundStatement.Rewriting rewriting = statement.rewriting();
        return refusals == 0 || rewriting == null
                ? statement
                : rewriting.repeat(connection.queries(call)).attributed(statement.attribution());
    }

    private BoundStatement translate(BoundStatement statement) throws SQLException {
        return translateText(withCurrentValues(statement));
    }

    private BoundStatement translateText(BoundStatement statement) throws SQLException {
        connection.claimTables(statement.parsed());
        // A statement with parameters was rewritten when they were bound.
        if (statement.values().isEmpty()
                && statement.rewriting() == null
                && connection.forms.rewrites(statement.parsed())) {
            return connection
                    .forms
                    .rewrite(statement.parsed(), Dialect.SQLITE, List.of(), connection.queries(call))
                    .attributed(statement.attribution());
        }
        boolean creates = statement.parsed().firstWord().equals("CREATE");
        return creates ? statement.withSql(IdentityColumns.translate(statement.sql())) : statement;
    }

    private Rewritten withKeys(BoundStatement statement) throws SQLException {
        Optional<String> returning =
                keys.addTo(statement.parsed(), table -> connection.keyOf(table, call), connection.compatibilityMode());
        return new Rewritten(returning.orElse(statement.sql()), returning.isPresent());
    }

    private void noteSchemaChange(BoundStatement statement) {
        switch (statement.parsed().firstWord()) {
            case "CREATE", "ALTER", "DROP" -> session.tableKeys.schemaChanged(session.transaction.isOpen());
            case "ROLLBACK" -> session.tableKeys.partlyRolledBack();
            default -> {}
        }
    }
}
