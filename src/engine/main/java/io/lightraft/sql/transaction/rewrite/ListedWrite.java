package io.lightraft.sql.transaction.rewrite;

import io.lightraft.sql.command.Statement;
import io.lightraft.sql.text.Token;
import java.io.ByteArrayOutputStream;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The form of any write that names the rows which it has written, with their values, and so depends on no other data. A
 * variant of the write returns them in their order, before its triggers can change them.
 *
 * <p>It need not do the same as the original, as when a BEFORE trigger has seen rows that were then skipped. So the caller
 * must run it, and compare its result and the rows that the update hook reports. A write has no such form if it could
 * differ in anything else.
 */
public final class ListedWrite {
    /** The alias of the listed rows. */
    private static final String ROWS = Token.quoted("listed rows");

    private final Statement original;
    private final WriteText write;
    private final ListedColumns columns;
    private final boolean isFullyReported;

    /** The values of the original's parameters. */
    private final List<@Nullable Object> given;

    private ListedWrite(
            Statement original,
            WriteText write,
            ListedColumns columns,
            boolean isFullyReported,
            List<@Nullable Object> given) {
        this.original = original;
        this.write = write;
        this.columns = columns;
        this.isFullyReported = isFullyReported;
        this.given = given;
    }

    /**
     * @param write the original's text, or its outline
     * @param mayMakeJson whether it may compute JSON, which is mere text once it is listed
     * @param hasHashes whether the transaction has a hash of each row that it has changed in its table
     */
    static Optional<ListedWrite> of(
            Statement original, WriteText write, boolean mayMakeJson, boolean hasHashes, StatementPlanner schema)
            throws SQLException {
        WriteEffects effects = WriteEffects.of(write, schema);
        boolean isFullyReported = reportsAllOfTriggers(effects, schema);
        // A listed UPDATE has another order, and a listed upsert tries other values.
        boolean mayEndTransaction = effects.mayRollBack() && !write.assigned().isEmpty();
        if (mayEndTransaction
                || write.tokens.hasSubquery(write.returning, write.order())
                || (mayMakeJson && effects.written().stream().anyMatch(schema::mayConsumeJsonIn))
                || (!isFullyReported && !triggersSeeSameRows(write, effects, mayMakeJson, schema))) {
            return Optional.empty();
        }
        List<@Nullable Object> given =
                write.source.parameters().valuesOf(original).orElse(List.of());
        write.source.keepColumnNames(write.returning + 1, write.order(), schema);
        return ListedColumns.of(write, effects, hasHashes, schema)
                .map(columns -> new ListedWrite(original, write, columns, isFullyReported, given))
                .filter(listed -> listed.returning().sources().stream().allMatch(source -> source < given.size()));
    }

    private static boolean reportsAllOfTriggers(WriteEffects effects, StatementPlanner schema) throws SQLException {
        for (String written : effects.writtenByTriggers()) {
            if (schema.table(written).filter(TableShape::reportsRows).isEmpty()
                    || effects.unobserved().contains(written)) {
                return false;
            }
        }
        return true;
    }

    /** A table's BEFORE triggers also see the rows that are skipped, and those that an upsert has tried to insert. */
    private static boolean triggersSeeSameRows(
            WriteText write, WriteEffects effects, boolean mayMakeJson, StatementPlanner schema) {
        boolean isView = !effects.written().contains(write.table);
        boolean seeOnlyReturnedRows = isView
                ? write.verb == WriteText.Verb.INSERT && !effects.triggersSkipRows()
                : !effects.hasEarlyTriggers();
        return seeOnlyReturnedRows
                && !effects.writtenByTriggers().contains(write.table)
                && !write.hasSeveralUpserts()
                && !(mayMakeJson && schema.definitions().stream().anyMatch(StatementPlanner::mayConsumeJson));
    }

    /** Whether the update hook reports all that its triggers do. Otherwise their random numbers may differ unnoticed. */
    public boolean isFullyReported() {
        return isFullyReported;
    }

    /** Returns the original, with the rows to list in its first results. A text that is not valid UTF-8 stays bytes. */
    public Statement returningRows() {
        String results = RowArrays.encoded(columns.all()).stream()
                .map(array -> "iif(" + columns.areKnown() + ", CAST(" + array + " AS BLOB), NULL)")
                .collect(Collectors.joining(", "));
        boolean hasReturning = write.returning < write.order();
        int at = write.tokens
                .get(hasReturning ? write.returning : write.returning - 1)
                .end();
        String sql = original.sql().substring(0, at)
                + (hasReturning ? " " + results + "," : " RETURNING " + results + " ")
                + original.sql().substring(at);
        return new Statement(sql, original.positional(), original.named());
    }

    /** Makes one JSON array of a row that {@link #returningRows} has returned. Empty if it can't be listed. */
    public Optional<byte[]> joined(List<@Nullable Object> returned) {
        ByteArrayOutputStream row = new ByteArrayOutputStream();
        for (int result = 0; result * RowArrays.MAX_ARGUMENTS < columns.size(); result++) {
            if (!(returned.get(result) instanceof byte[] array)) {
                return Optional.empty();
            }
            row.write(result == 0 ? '[' : ',');
            row.write(array, 1, array.length - "[]".length());
        }
        row.write(']');
        return Optional.of(row.toByteArray());
    }

    private static String decoded(int column, boolean mayBeBlob) {
        return (mayBeBlob ? RowArrays.decoded("value", "[" + column + "]") : "value ->> " + column) + " AS "
                + alias(column);
    }

    private static String alias(int column) {
        return Token.quoted("listed " + column);
    }

    /** Returns the write, given the {@link #joined} rows in their order. */
    public Statement of(RowArrays listed) {
        List<@Nullable Object> values = new ArrayList<>(given);
        values.add(listed.parameter());
        String results = IntStream.range(0, columns.size())
                .mapToObj(column -> decoded(column, listed.mayHaveBlobs()))
                .collect(Collectors.joining(", "));
        SqlFragment rows = listed.select(results, given.size());
        SqlFragment body = switch (write.verb) {
            case INSERT -> insert(rows);
            case UPDATE -> update(rows);
            case DELETE -> delete(rows);
        };
        return write.source
                .cut(write.start, write.afterTarget)
                .then(body)
                .then(returning())
                .bind(values);
    }

    private SqlFragment insert(SqlFragment rows) {
        SqlFragment insert =
                SqlFragment.of("(" + String.join(", ", columns.all()) + ")").then(rows);
        String assignments = write.assigned().stream()
                .sorted()
                .map(Token::quoted)
                .map(column -> column + " = excluded." + column)
                .collect(Collectors.joining(", "));
        return assignments.isEmpty()
                ? insert
                : insert.then("WHERE 1 ON CONFLICT(" + key("") + ") DO UPDATE SET " + assignments);
    }

    /** The OFFSET keeps the subquery apart. SQLite would otherwise read all listed rows for each row of the table. */
    private SqlFragment update(SqlFragment rows) {
        String assignments = IntStream.range(0, columns.values().size())
                .mapToObj(i ->
                        columns.values().get(i) + " = " + alias(columns.key().size() + i))
                .collect(Collectors.joining(", "));
        String key = key(Token.quoted(write.tokens.name(write.afterTarget - 1)) + ".");
        return SqlFragment.of("SET " + assignments + " FROM (")
                .then(rows)
                .then("LIMIT -1 OFFSET 0) AS " + ROWS + " WHERE (" + key + ") IS (" + listedKey() + ")");
    }

    private SqlFragment delete(SqlFragment rows) {
        return SqlFragment.of("WHERE (" + key("") + ") IN (SELECT " + listedKey() + " FROM (")
                .then(rows)
                .then("))");
    }

    private String key(String prefix) {
        return columns.key().stream().map(term -> prefix + term).collect(Collectors.joining(", "));
    }

    private String listedKey() {
        return IntStream.range(0, columns.key().size())
                .mapToObj(ListedWrite::alias)
                .collect(Collectors.joining(", "));
    }

    private SqlFragment returning() {
        return write.source.cut(write.returning, write.order());
    }
}
