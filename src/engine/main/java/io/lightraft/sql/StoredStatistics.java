package io.lightraft.sql;

import io.lightraft.sql.IndexStatistics.Sample;
import io.lightraft.sql.connection.Queries;
import io.lightraft.sql.schema.SchemaCatalog;
import io.lightraft.sql.schema.SchemaObject;
import io.lightraft.sql.schema.SchemaReader;
import io.lightraft.sql.table.StatisticsTables;
import io.lightraft.sql.text.AsciiCase;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The statistics in one snapshot of the database, and whose they are. A row that was measured gets a receipt: its
 * fingerprint, in a row of {@code sqlite_stat4} that clients don't see and SQLite skips. Any other row is an operator's.
 *
 * @param tables by their names in lower case
 */
public record StoredStatistics(Map<String, List<IndexStatistics>> tables, Set<String> receipts) {

    /** The {@code tbl} of a receipt. Its {@code neq} is the fingerprint. */
    static final String RECEIPT = StatisticsTables.RECEIPT;

    static final StoredStatistics NONE = new StoredStatistics(Map.of(), Set.of());

    public static StoredStatistics read(Connection reader) throws SQLException {
        SchemaReader schema = SchemaReader.of(reader);
        Map<List<String>, List<Sample>> samples = new HashMap<>();
        Set<String> receipts = new HashSet<>();
        if (schema.contains("sqlite_stat4")) {
            Queries.forEach(
                    reader, "SELECT tbl, idx, neq, nlt, ndlt, hex(sample) FROM sqlite_stat4 ORDER BY rowid", row -> {
                        if (text(row, 1).equals(RECEIPT)) {
                            receipts.add(text(row, 3));
                        } else {
                            samples.computeIfAbsent(tableAndIndex(row), index -> new ArrayList<>())
                                    .add(new Sample(text(row, 3), text(row, 4), text(row, 5), text(row, 6)));
                        }
                    });
        }
        Map<String, List<IndexStatistics>> tables = new HashMap<>();
        if (schema.contains("sqlite_stat1")) {
            Queries.forEach(reader, "SELECT tbl, idx, stat FROM sqlite_stat1 ORDER BY rowid", row -> {
                List<Sample> own = samples.getOrDefault(tableAndIndex(row), List.of());
                tables.computeIfAbsent(AsciiCase.lower(text(row, 1)), table -> new ArrayList<>())
                        .add(new IndexStatistics(row.getString(2), text(row, 3), own));
            });
        }
        return new StoredStatistics(tables, receipts);
    }

    private static List<String> tableAndIndex(ResultSet row) throws SQLException {
        return List.of(AsciiCase.lower(text(row, 1)), AsciiCase.lower(text(row, 2)));
    }

    private static String text(ResultSet row, int column) throws SQLException {
        return Objects.requireNonNullElse(row.getString(column), "");
    }

    List<IndexStatistics> of(String table) {
        return tables.getOrDefault(AsciiCase.lower(table), List.of());
    }

    /** Returns what is left when the rows of some tables are deleted. */
    StoredStatistics without(Set<String> names) {
        Map<String, List<IndexStatistics>> others = new HashMap<>(tables);
        names.forEach(name -> others.remove(AsciiCase.lower(name)));
        return new StoredStatistics(others, receipts);
    }

    /**
     * Returns the rows that a rename has left behind, by their table's former name. SQLite would still use their samples,
     * which it finds by the name of the index.
     */
    Map<String, List<IndexStatistics>> leftBehind(SchemaCatalog catalog) {
        Map<String, List<IndexStatistics>> found = new HashMap<>();
        tables.forEach((table, rows) -> {
            for (IndexStatistics row : rows) {
                SchemaObject index = row.index() == null ? null : catalog.find(row.index());
                boolean isOfOtherTable =
                        index != null && !AsciiCase.lower(index.table()).equals(table);
                if (isOfOtherTable || (catalog.find(table) == null && receipts.contains(row.fingerprint(table)))) {
                    found.computeIfAbsent(table, name -> new ArrayList<>()).add(row);
                }
            }
        });
        return found;
    }

    boolean isEdited(String table) {
        return of(table).stream().anyMatch(row -> !receipts.contains(row.fingerprint(table)));
    }

    /** Returns the tables whose statistics count as an operator's, in lower case and in order. */
    public List<String> editedTables() {
        return tables.keySet().stream().filter(this::isEdited).sorted().toList();
    }

    /** Returns the fingerprints of the rows that have no receipt. */
    Set<String> edits() {
        return without(fingerprints(), receipts);
    }

    /** Returns the receipts of rows that were replaced, edited or dropped. */
    Set<String> obsoleteReceipts() {
        return without(receipts, fingerprints());
    }

    private Set<String> fingerprints() {
        return tables.entrySet().stream()
                .flatMap(table -> table.getValue().stream().map(row -> row.fingerprint(table.getKey())))
                .collect(Collectors.toSet());
    }

    private static Set<String> without(Set<String> all, Set<String> others) {
        return all.stream().filter(one -> !others.contains(one)).collect(Collectors.toSet());
    }
}
