package io.lightraft.jdbc;

import io.lightraft.jdbc.GeneratedKeys.Executed;
import io.lightraft.jdbc.hrana.Call;
import io.lightraft.jdbc.text.IdentityColumns;
import java.sql.BatchUpdateException;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/** One execution of a JDBC statement. Rewrites its SQL for SQLite, and runs it on the connection's session. */
final class Execution {

    /** @param returnsKeys whether a RETURNING clause was added for the generated keys */
    private record Rewritten(String sql, boolean returnsKeys) {}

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
        } finally {
            noteSchemaChange(translated);
        }
    }

    /** Runs the statements of one SQL string. They get no RETURNING clause. */
    List<Executed> runScript(List<String> given) throws SQLException {
        List<BoundStatement> statements = new ArrayList<>();
        for (String sql : given) {
            statements.add(translate(new BoundStatement(sql)));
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

    private static BoundStatement translate(BoundStatement statement) throws SQLException {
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
