package io.lightraft.jdbc;

import io.lightraft.jdbc.GeneratedKeys.Executed;
import io.lightraft.jdbc.hrana.Call;
import io.lightraft.jdbc.text.IdentityColumns;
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
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/** One execution of a JDBC statement. Rewrites its SQL for SQLite, and runs it on the connection's session. */
final class Execution {

    /** @param returnsKeys whether a RETURNING clause was added for the generated keys */
    private record Rewritten(String sql, boolean returnsKeys) {}

    private static final Set<String> CHANGING_SCHEMA = Set.of("CREATE", "ALTER", "DROP", "ROLLBACK");

    private final LightraftConnection connection;
    private final DriverSession session;
    private final GeneratedKeys keys;
    private final Call call;

    Execution(LightraftConnection connection, GeneratedKeys keys, Call call) {
        this.connection = connection;
        this.keys = keys;
        this.call = call;
        session = connection.session();
    }

    /** @param rows how many rows to wait for. The others arrive while the program reads. */
    Executed runOne(BoundStatement statement, int rows) throws SQLException {
        BoundStatement translated = translate(statement);
        Rewritten rewritten = withKeys(translated);
        connection.sequences.lockFor(translated.sql(), session, call);
        try {
            Outcome outcome = session.execute(translated.withSql(rewritten.sql), rows, call);
            return new Executed(translated.parsed(), rewritten.returnsKeys, outcome);
        } catch (SQLException e) {
            if (!AddedColumns.needsRebuild(translated.parsed(), e)) {
                throw e;
            }
            return new Executed(
                    translated.parsed(),
                    rewritten.returnsKeys,
                    AddedColumns.rebuild(translated.parsed(), connection, call));
        } finally {
            noteSchemaChange(translated);
        }
    }

    /** Runs the statements of one SQL string. They get no RETURNING clause. */
    List<Executed> runScript(List<String> given) throws SQLException {
        List<Executed> executed = new ArrayList<>();
        for (List<BoundStatement> part :
                parts(given.stream().map(BoundStatement::new).toList())) {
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
        try {
            List<Outcome> outcomes = new Batch(session, statements, call).runScript();
            return IntStream.range(0, outcomes.size())
                    .mapToObj(i -> new Executed(statements.get(i).parsed(), false, outcomes.get(i)))
                    .toList();
        } finally {
            statements.forEach(this::noteSchemaChange);
        }
    }

    List<Executed> runBatch(List<BoundStatement> given) throws BatchUpdateException {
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

    private static long[] countsBefore(SQLException failure, List<Executed> earlierParts) {
        long[] lastPart = failure instanceof BatchUpdateException batch ? batch.getLargeUpdateCounts() : new long[0];
        return LongStream.concat(
                        earlierParts.stream().mapToLong(ran -> ran.outcome().changedRows()), LongStream.of(lastPart))
                .toArray();
    }

    private List<Executed> runBatchPart(List<BoundStatement> given) throws BatchUpdateException {
        try {
            List<Rewritten> rewritten = rewriteBatch(given);
            List<BoundStatement> statements = IntStream.range(0, given.size())
                    .mapToObj(i -> given.get(i).withSql(rewritten.get(i).sql))
                    .toList();
            List<Outcome> outcomes = new Batch(session, statements, call).runBatch();
            return IntStream.range(0, outcomes.size())
                    .mapToObj(i -> new Executed(given.get(i).parsed(), rewritten.get(i).returnsKeys, outcomes.get(i)))
                    .toList();
        } finally {
            given.forEach(this::noteSchemaChange);
        }
    }

    private List<Rewritten> rewriteBatch(List<BoundStatement> given) throws BatchUpdateException {
        Map<String, Rewritten> known = new HashMap<>(); // a batch has few different statements
        List<Rewritten> all = new ArrayList<>(given.size());
        try {
            for (BoundStatement statement : given) {
                Rewritten rewritten = known.get(statement.sql());
                if (rewritten == null) {
                    rewritten = withKeys(translate(statement));
                    known.put(statement.sql(), rewritten);
                }
                all.add(rewritten);
            }
        } catch (SQLException e) { // no statement has run, so there are no update counts
            throw new BatchUpdateException(e.getMessage(), e.getSQLState(), e.getErrorCode(), new long[0], e);
        }
        return all;
    }

    private BoundStatement translate(BoundStatement statement) throws SQLException {
        connection.claimTables(statement.parsed());
        // A statement with parameters was rewritten when they were bound.
        if (statement.values().isEmpty() && connection.forms.rewrites(statement.parsed())) {
            return connection.forms.rewrite(statement.parsed(), connection.queries(call));
        }
        boolean creates = statement.parsed().firstWord().equals("CREATE");
        return creates ? statement.withSql(IdentityColumns.translate(statement.sql())) : statement;
    }

    private Rewritten withKeys(BoundStatement statement) throws SQLException {
        Optional<String> returning = keys.addTo(statement.parsed(), table -> connection.keyOf(table, call));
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
