package io.lightraft.load.source;

import static io.lightraft.sql.text.Token.quoted;

import io.lightraft.load.source.SourceTable.Column;
import io.lightraft.load.source.ValueReader.InexactValue;
import io.lightraft.sql.connection.Queries;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Streams the rows of tables from the source into the SQLite file, and tracks the values that don't fit. */
final class RowCopier {

    private static final long PROGRESS_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final int MAX_SHOWN_CHARS = 60;

    /** The values of one column that can't be stored exactly. */
    private record Inexact(long count, InexactValue example) {

        Inexact plus(Inexact more) {
            return new Inexact(count + more.count, example);
        }

        String describe() {
            return String.format(
                    Locale.ROOT, "%,d %s, such as %s", count, count == 1 ? "value" : "values", shorten(example.text));
        }
    }

    private final Connection source;
    private final Dialect dialect;
    private final Connection target;
    private final List<String> approximate;
    private final ValueReader values;
    private final Consumer<String> progress;

    private final Map<String, Inexact> approximated = new LinkedHashMap<>();
    private final Map<String, Inexact> refused = new LinkedHashMap<>();
    private long nextProgress = System.nanoTime();

    RowCopier(Connection source, Dialect dialect, Connection target, CopyOptions options, Consumer<String> progress) {
        this.source = source;
        this.dialect = dialect;
        this.target = target;
        this.progress = progress;
        approximate = options.approximate();
        values = new ValueReader(options.zone());
    }

    /** Copies a table's rows, and returns their number. After a refused value it only looks for more of them. */
    long copy(SourceTable table) throws SQLException {
        List<Column> columns = table.columns();
        long total = Queries.list(source, "SELECT count(*) FROM " + table.source(), row -> row.getLong(1))
                .get(0);
        String query = columns.stream()
                .map(Column::select)
                .collect(Collectors.joining(", ", "SELECT ", " FROM " + table.source()));
        String parameters = String.join(", ", Collections.nCopies(columns.size(), "?"));
        long copied = 0;
        try (Statement select = source.createStatement();
                PreparedStatement insert = target.prepareStatement(
                        "INSERT INTO " + quoted(table.name()) + " VALUES(" + parameters + ")")) {
            select.setFetchSize(dialect.fetchSize(source, table));
            try (ResultSet row = select.executeQuery(query)) {
                while (row.next()) {
                    for (int i = 0; i < columns.size(); i++) {
                        insert.setObject(i + 1, read(row, i, table));
                    }
                    if (refused.isEmpty()) {
                        insert.executeUpdate();
                    }
                    showProgress(table, ++copied, total);
                }
            }
        }
        if (copied != total) {
            throw new CopyException("the source counted " + total + " rows, but sent " + copied
                    + ". Stop the programs that write to it, then retry");
        }
        return total;
    }

    private @Nullable Object read(ResultSet row, int index, SourceTable table) throws SQLException {
        Column column = table.columns().get(index);
        try {
            return values.read(row, index + 1, column.type());
        } catch (InexactValue value) {
            String name = table.nameOf(column);
            boolean isAllowed = approximate.stream().anyMatch(name::equalsIgnoreCase);
            (isAllowed ? approximated : refused).merge(name, new Inexact(1, value), Inexact::plus);
            return value.nearest;
        }
    }

    private void showProgress(SourceTable table, long copied, long total) {
        if (System.nanoTime() - nextProgress >= 0) {
            nextProgress = System.nanoTime() + PROGRESS_NANOS;
            progress.accept(String.format(Locale.ROOT, "reading %s: %,d of %,d rows", table.name(), copied, total));
        }
    }

    /** Reports the approximated values, or fails with all columns that need an option. */
    void finish(Report report) throws CopyException {
        if (!refused.isEmpty()) {
            StringBuilder message = new StringBuilder("some values can't be stored exactly:\n");
            refused.forEach((name, inexact) -> message.append("  " + name + ": " + inexact.describe() + "\n"));
            String names = String.join(",", refused.keySet());
            throw new CopyException(message + "Choose for each column, or correct the values in the source:\n"
                    + "  --text " + names + "\n    keeps them exactly, in a text column\n"
                    + "  --approximate " + names
                    + "\n    stores the nearest number or date, or NULL if there is none\n");
        }
        approximated.forEach((name, inexact) -> {
            String stored = shorten(Objects.toString(inexact.example.nearest, "NULL"));
            report.remark(name + " (" + inexact.describe() + ", which is now " + stored + ")", "approximated");
        });
    }

    private static String shorten(String value) {
        if (value.codePointCount(0, value.length()) <= MAX_SHOWN_CHARS) {
            return value;
        }
        return value.substring(0, value.offsetByCodePoints(0, MAX_SHOWN_CHARS)) + "...";
    }
}
