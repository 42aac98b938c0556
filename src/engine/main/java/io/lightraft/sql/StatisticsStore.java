package io.lightraft.sql;

import io.lightraft.node.api.Deadline;
import io.lightraft.sql.IndexStatistics.Sample;
import io.lightraft.sql.api.ReadOptions;
import io.lightraft.sql.api.SqlFailure;
import io.lightraft.sql.command.Command;
import io.lightraft.sql.command.Statement;
import io.lightraft.sql.command.StatementResult;
import io.lightraft.sql.plan.ParsedStatement;
import io.lightraft.sql.plan.Step;
import io.lightraft.sql.plan.StepKind;
import io.lightraft.sql.schema.SchemaCatalog;
import io.lightraft.sql.text.Token;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Reads and changes the {@link StoredStatistics}. Its writes are ordinary ones, which every release can apply, but they
 * don't count as a client's statements. Thread-safe.
 */
record StatisticsStore(Reads reads, Writes writes, ReaderPool readers, ClusterCommands commands) {

    private static final int VALUES_PER_DELETE = 500;

    /** No table can have this name. */
    private static final String MARK = "sqlite_saved_rowid";

    /**
     * A request without a session inherits last_insert_rowid() from the write before it, so storing statistics must keep
     * that. A marked row holds it meanwhile. This then writes the row with that rowid again, or adds another marked one.
     */
    private static final String RESTORE_ROWID = """
            REPLACE INTO sqlite_stat1(rowid, tbl, idx, stat)
            SELECT saved.stat, ifnull(same.tbl, saved.tbl), same.idx, same.stat
            FROM sqlite_stat1 saved LEFT JOIN sqlite_stat1 same ON same.rowid = saved.stat WHERE saved.tbl = ?""";

    /** Changes no table's statistics. It creates SQLite's tables for them, and makes all connections read those again. */
    private static final Command RELOAD = new Command.SetStatistics("_lightraft_state", List.of());

    /** Includes every write that was acknowledged before. */
    StoredStatistics read(ReadOptions options) throws IOException {
        RequestContext call = reads.call(new Session(), options);
        reads.awaitAllWrites(call.deadline());
        return readers.read(call, reader -> StoredStatistics.read(reader.connection));
    }

    /** Replaces the statistics of tables by rows that were measured. */
    void replace(ReadOptions options, Map<String, List<IndexStatistics>> byTable) throws IOException {
        store(options, byTable, Map.of());
    }

    /**
     * Stores all in one write, as each makes every connection read the schema again.
     *
     * @param sampled rows whose samples are added to stored ones that have none, and that stay an operator's
     */
    void store(
            ReadOptions options,
            Map<String, List<IndexStatistics>> replaced,
            Map<String, List<IndexStatistics>> sampled)
            throws IOException {
        StoredStatistics before = read(options);
        SchemaCatalog catalog = readers.analyzer().schema().catalog();
        if (catalog.find("sqlite_stat1") == null || catalog.find("sqlite_stat4") == null) {
            reload(options);
        }
        List<Statement> statements = new ArrayList<>(removingLeftBehind(before, catalog));
        statements.addAll(deleting("sqlite_stat1 WHERE tbl COLLATE NOCASE", replaced.keySet()));
        statements.addAll(deleting("sqlite_stat4 WHERE tbl COLLATE NOCASE", replaced.keySet()));
        statements.addAll(removing(before.without(replaced.keySet()).obsoleteReceipts()));
        replaced.forEach((table, rows) -> statements.addAll(inserting(table, rows, catalog)));
        sampled.forEach((table, rows) -> rows.forEach(row -> statements.addAll(samples(table, row))));
        write(options, statements);
        reload(options);
    }

    /** Gives a receipt to the rows that SQLite's ANALYZE has written, which are all but the edits from before it. */
    void adopt(ReadOptions options, Collection<String> edits) throws IOException {
        StoredStatistics stored = read(options);
        List<Statement> statements = new ArrayList<>(removing(stored.obsoleteReceipts()));
        stored.edits().stream().filter(row -> !edits.contains(row)).forEach(row -> statements.add(receipt(row)));
        List<Statement> leftBehind =
                removingLeftBehind(stored, readers.analyzer().schema().catalog());
        statements.addAll(leftBehind);
        if (!statements.isEmpty()) {
            write(options, statements);
        }
        if (!leftBehind.isEmpty()) {
            reload(options);
        }
    }

    private static List<Statement> removingLeftBehind(StoredStatistics stored, SchemaCatalog catalog) {
        List<Statement> statements = new ArrayList<>();
        Set<String> receipts = new HashSet<>();
        stored.leftBehind(catalog).forEach((table, rows) -> {
            for (IndexStatistics row : rows) {
                for (String source : List.of("sqlite_stat1", "sqlite_stat4")) {
                    String delete =
                            "DELETE FROM " + source + " WHERE tbl = ? COLLATE NOCASE AND idx IS ? COLLATE NOCASE";
                    statements.add(statement(delete, table, row.index()));
                }
                receipts.add(row.fingerprint(table));
            }
        });
        statements.addAll(removing(receipts));
        return statements;
    }

    private static List<Statement> removing(Set<String> receipts) {
        return deleting("sqlite_stat4 WHERE tbl = " + Token.literal(StoredStatistics.RECEIPT) + " AND neq", receipts);
    }

    /** Each statement scans its table, so it takes many values. */
    private static List<Statement> deleting(String tableAndColumn, Collection<String> values) {
        List<String> all = List.copyOf(values);
        List<Statement> statements = new ArrayList<>();
        for (int start = 0; start < all.size(); start += VALUES_PER_DELETE) {
            List<String> some = all.subList(start, Math.min(all.size(), start + VALUES_PER_DELETE));
            statements.add(statement(
                    "DELETE FROM " + tableAndColumn + " IN (?" + ", ?".repeat(some.size() - 1) + ")", some.toArray()));
        }
        return statements;
    }

    /** Leaves out what was dropped since it was measured. */
    private static List<Statement> inserting(String table, List<IndexStatistics> rows, SchemaCatalog catalog) {
        List<Statement> statements = new ArrayList<>();
        for (IndexStatistics row : rows) {
            if (catalog.find(Objects.requireNonNullElse(row.index(), table)) != null) {
                statements.add(statement("INSERT INTO sqlite_stat1 VALUES(?, ?, ?)", table, row.index(), row.stat()));
                statements.addAll(samples(table, row));
                statements.add(receipt(row.fingerprint(table)));
            }
        }
        return statements;
    }

    private static List<Statement> samples(String table, IndexStatistics row) {
        List<Statement> statements = new ArrayList<>();
        for (Sample sample : row.samples()) {
            statements.add(statement(
                    "INSERT INTO sqlite_stat4 VALUES(?, ?, ?, ?, ?, unhex(?))",
                    table,
                    row.index(),
                    sample.equal(),
                    sample.before(),
                    sample.distinctBefore(),
                    sample.keyInHex()));
        }
        return statements;
    }

    private static Statement receipt(String fingerprint) {
        return statement("INSERT INTO sqlite_stat4(tbl, neq) VALUES(?, ?)", StoredStatistics.RECEIPT, fingerprint);
    }

    private void reload(ReadOptions options) {
        commands.propose(RELOAD, Deadline.in(options.timeout()));
    }

    private void write(ReadOptions options, List<Statement> statements) throws IOException {
        List<Statement> all = new ArrayList<>();
        all.add(statement("INSERT INTO sqlite_stat1 VALUES(?, NULL, last_insert_rowid())", MARK));
        all.addAll(statements);
        all.add(statement(RESTORE_ROWID, MARK));
        all.add(statement("DELETE FROM sqlite_stat1 WHERE tbl = ?", MARK));
        List<ParsedStatement> parsed =
                all.stream().map(one -> ParsedStatement.parse(one).get(0)).toList();
        Session session = new Session();
        session.inheritRowid();
        Collector results = new Collector(session);
        writes.write(
                reads.call(session, options),
                new Step(StepKind.ENTRY, Command.Mode.ATOMIC, parsed, null),
                new AnswerCounter(results));
        StatementResult.Failed failure = TransactionWrites.lastFailure(results.results());
        if (failure != null) {
            throw new SqlFailure(failure.code(), failure.message());
        }
    }

    private static Statement statement(String sql, @Nullable Object... values) {
        return new Statement(sql, Arrays.asList(values), Map.of());
    }
}
