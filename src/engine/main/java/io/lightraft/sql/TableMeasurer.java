package io.lightraft.sql;

import io.lightraft.node.api.Deadline;
import io.lightraft.sql.IndexStatistics.Sample;
import io.lightraft.sql.api.SqlFailure;
import io.lightraft.sql.command.SqlErrors;
import io.lightraft.sql.connection.Queries;
import io.lightraft.sql.connection.SqliteConnections;
import io.lightraft.sql.schema.HelperIndex;
import io.lightraft.sql.schema.IndexColumn;
import io.lightraft.sql.schema.IndexDefinition;
import io.lightraft.sql.schema.SchemaObject;
import io.lightraft.sql.schema.SchemaReader;
import io.lightraft.sql.schema.TableDefinition;
import io.lightraft.sql.schema.UnfinishedIndex;
import io.lightraft.sql.text.SqlText;
import io.lightraft.sql.text.Token;
import io.lightraft.sql.watchdog.OpenSnapshot;
import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.StringJoiner;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Gets a table's statistics from SQLite's own ANALYZE, without the write lock that it needs in the database. So a reader
 * copies the keys of each index to a temporary table, and analyzes that. SQLite's shortcut, {@code analysis_limit}, takes
 * no samples, and its averages alone hide a rare value among frequent ones.
 *
 * @param call has the time limit for each index
 */
record TableMeasurer(ReaderPool readers, RequestContext call) {

    private static final String KEYS = SqlText.RESERVED_PREFIX + "_keys";
    private static final int PAGE_BYTES = 4096;

    private interface Query<T> {
        T on(Connection reader) throws SQLException;
    }

    /** @throws SqlFailure if the time or the disk space is not enough */
    List<IndexStatistics> measure(SchemaObject table) throws IOException {
        List<IndexDefinition> indexes = read(reader -> SchemaReader.of(reader).indexes(table.name()));
        List<IndexStatistics> all = new ArrayList<>();
        if (indexes.stream().allMatch(index -> index.where() != null)) {
            String count = "SELECT count(*) FROM main." + Token.quoted(table.name()) + " HAVING count(*) > 0";
            all.addAll(read(reader ->
                    Queries.list(reader, count, row -> new IndexStatistics(null, row.getString(1), List.of()))));
        }
        for (IndexDefinition index : indexes) {
            all.addAll(read(reader -> measure(reader, table, index.name())));
        }
        return all;
    }

    /** Like {@link #measure}, but it doesn't believe that a table or an index stays small; see {@link SmallTables}. */
    List<IndexStatistics> estimate(SchemaObject table, long rows) throws IOException {
        List<IndexDefinition> indexes = read(reader -> {
            SchemaReader schema = SchemaReader.of(reader);
            List<IndexDefinition> finished = new ArrayList<>();
            for (IndexDefinition index : schema.indexes(table.name())) {
                if (!isPartOfBuild(schema.find(index.name()))) {
                    finished.add(index);
                }
            }
            return finished;
        });
        if (rows >= SmallTables.MEASURED_ROWS) {
            return SmallTables.corrected(measure(table), indexes);
        }
        boolean hasRowid = read(reader -> SchemaReader.of(reader).table(table).hasRowid());
        return SmallTables.assumed(table.name(), rows, indexes, hasRowid);
    }

    /** The end of the reader's snapshot also removes its temporary tables. */
    private <T> T read(Query<T> query) throws IOException {
        Deadline wait = Deadline.in(call.options().timeout());
        RequestContext one = new RequestContext(call.session(), call.options(), wait, call.work());
        return readers.read(readers.awaitTurn(one, OpenSnapshot.Kind.QUERY), reader -> {
            try {
                return query.on(reader.connection);
            } catch (SQLException e) {
                throw new SqlFailure(SqlErrors.code(e), SqlErrors.message(e));
            }
        });
    }

    /** Returns no row for an empty index, nor for one that no plan uses. */
    private List<IndexStatistics> measure(Connection reader, SchemaObject table, String name) throws SQLException {
        SchemaReader schema = SchemaReader.of(reader);
        IndexDefinition index = schema.indexes(table.name()).stream()
                .filter(current -> current.name().equals(name))
                .findAny()
                .orElse(null);
        if (index == null || isPartOfBuild(schema.find(name))) {
            return List.of();
        }
        TableDefinition definition = schema.table(table);
        boolean isTable = index.primary() && !definition.hasRowid();
        List<IndexColumn> columns = schema.indexColumns(name).stream()
                .filter(column -> column.key() || !isTable)
                .toList();
        List<String> values = new ArrayList<>();
        for (IndexColumn column : columns) {
            if (column.key()) {
                values.add(index.terms().get(values.size()).sql());
            } else if (column.isColumn()) {
                values.add(
                        Token.quoted(definition.columns().get(column.position()).name()));
            } else {
                values.add(Objects.requireNonNullElse(schema.rowidName(table), "NULL"));
            }
        }
        copyKeys(reader, table, index, columns, values);
        SqliteConnections.execute(reader, "ANALYZE temp." + KEYS);

        // The copy has a rowid of its own, and so one more column than the index.
        List<Sample> samples = Queries.list(
                reader,
                "SELECT neq, nlt, ndlt, hex(sample) FROM temp.sqlite_stat4 ORDER BY rowid",
                row -> new Sample(
                        first(columns.size(), row.getString(1)),
                        first(columns.size(), row.getString(2)),
                        first(columns.size(), row.getString(3)),
                        row.getString(4)));
        return Queries.list(
                reader,
                "SELECT stat FROM temp.sqlite_stat1 WHERE idx NOTNULL",
                row -> new IndexStatistics(
                        isTable ? table.name() : name, first(1 + index.terms().size(), row.getString(1)), samples));
    }

    /** Copies them in the index's order, so that nothing is sorted, and each page is written once. */
    private void copyKeys(
            Connection reader,
            SchemaObject table,
            IndexDefinition index,
            List<IndexColumn> columns,
            List<String> values)
            throws SQLException {
        StringJoiner names = new StringJoiner(", ");
        StringJoiner terms = new StringJoiner(", ");
        StringJoiner order = new StringJoiner(", ");
        for (int i = 1; i <= columns.size(); i++) {
            IndexColumn column = columns.get(i - 1);
            String sorting = " COLLATE " + Token.quoted(column.collation()) + (column.descending() ? " DESC" : "");
            names.add("k" + i);
            terms.add("k" + i + sorting);
            if (column.key()) {
                order.add(i + sorting);
            }
        }
        boolean isPartial = index.where() != null;
        for (String sql : List.of(
                "PRAGMA temp.max_page_count = " + Math.min(readers.freeDiskBytes() / 2 / PAGE_BYTES, Integer.MAX_VALUE),
                "CREATE TEMP TABLE " + KEYS + "(" + names + ")",
                "CREATE INDEX temp." + KEYS + "_index ON " + KEYS + "(" + terms + ")" + (isPartial ? " WHERE 1" : ""),
                "INSERT INTO temp." + KEYS + " SELECT " + String.join(", ", values) + " FROM main."
                        + Token.quoted(table.name()) + (isPartial ? " WHERE " + index.where() : "") + " ORDER BY "
                        + order)) {
            SqliteConnections.execute(reader, sql);
        }
    }

    private static String first(int count, String numbers) {
        return Arrays.stream(numbers.split(" ", -1)).limit(count).collect(Collectors.joining(" "));
    }

    private static boolean isPartOfBuild(@Nullable SchemaObject index) {
        return index != null
                && (UnfinishedIndex.of(index).isPresent()
                        || HelperIndex.of(index).isPresent());
    }
}
