package io.lightraft.sql;

import io.lightraft.sql.command.Command.SetStatistics;
import io.lightraft.sql.command.Command.SetStatistics.Row;
import io.lightraft.sql.schema.HelperIndex;
import io.lightraft.sql.schema.IndexDefinition;
import io.lightraft.sql.schema.SchemaObject;
import io.lightraft.sql.schema.SchemaReader;
import io.lightraft.sql.schema.UnfinishedIndex;
import io.lightraft.sql.schema.UniqueIndex.Term;
import io.lightraft.sql.text.Token;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.StringJoiner;
import org.jspecify.annotations.Nullable;

/**
 * Computes with queries what ANALYZE would store in {@code sqlite_stat1}, so that no write waits for it. SQLite's own
 * shortcut, {@code analysis_limit}, estimates from the shape of a b-tree, which differs between nodes.
 */
final class TableMeasurer {

    private final SchemaReader.Source queries;
    private final SchemaReader schema;

    TableMeasurer(SchemaReader.Source queries) {
        this.queries = queries;
        schema = new SchemaReader(queries);
    }

    SetStatistics measure(SchemaObject table) throws SQLException {
        String from = " FROM main." + Token.quoted(table.name());
        long tableRows = count(from);
        List<Row> rows = new ArrayList<>();
        if (tableRows == 0) {
            return new SetStatistics(table.name(), rows);
        }
        List<IndexDefinition> indexes = schema.indexes(table.name());
        boolean hasRowid = schema.table(table).hasRowid();
        for (IndexDefinition index : indexes) {
            if (isPartOfBuild(schema.find(index.name()))) {
                continue; // no plan uses it
            }
            String covered = index.where() == null ? from : from + " WHERE " + index.where();
            long entries = index.where() == null ? tableRows : count(covered);
            String name = index.primary() && !hasRowid ? table.name() : index.name();
            rows.add(new Row(name, stat(index, covered, entries)));
        }
        if (indexes.stream().allMatch(index -> index.where() != null)) {
            rows.add(new Row(null, Long.toString(tableRows)));
        }
        return new SetStatistics(table.name(), rows);
    }

    private static boolean isPartOfBuild(@Nullable SchemaObject index) {
        return index != null
                && (UnfinishedIndex.of(index).isPresent()
                        || HelperIndex.of(index).isPresent());
    }

    /** Returns the number of entries, and how many of them share the first term, the first two, and so on. */
    private String stat(IndexDefinition index, String covered, long entries) throws SQLException {
        StringJoiner stat = new StringJoiner(" ").add(Long.toString(entries));
        StringJoiner prefix = new StringJoiner(", ");
        long distinct = 0;
        for (Term term : index.terms()) {
            prefix.add("(" + term.sql() + ") COLLATE " + Token.quoted(term.collation()));
            if (distinct < entries) { // otherwise they all differ already
                distinct = count(" FROM (SELECT DISTINCT " + prefix + covered + ")");
            }
            stat.add(Long.toString(entriesPerKey(entries, Math.max(1, distinct))));
        }
        return stat.toString();
    }

    /** Rounds up, as SQLite does, except for keys that are nearly all unique. */
    private static long entriesPerKey(long entries, long distinct) {
        boolean isNearlyUnique = entries > 0 && entries * 10 <= distinct * 11;
        return isNearlyUnique ? 1 : (entries + distinct - 1) / distinct;
    }

    private long count(String from) throws SQLException {
        return (Long) Objects.requireNonNull(
                queries.rows("SELECT count(*)" + from).get(0).get(0));
    }
}
