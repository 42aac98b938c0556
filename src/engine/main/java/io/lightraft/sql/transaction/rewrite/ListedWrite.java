package io.lightraft.sql.transaction.rewrite;

import io.lightraft.sql.command.Statement;
import io.lightraft.sql.table.CommandParts;
import io.lightraft.sql.text.Token;
import java.io.ByteArrayOutputStream;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The form of any write that names the rows which it has left in its table, with their values, and so depends on no other
 * data. The rows travel as JSON, so their number is not limited by that of parameters.
 *
 * <p>It need not do the same as the original, as when a trigger has changed those rows again. So the caller must run both,
 * and compare their results and the rows that the update hook reports. A write has no such form if it could differ in
 * anything else.
 */
public final class ListedWrite {
    /** The alias of the listed rows. */
    private static final String ROWS = Token.quoted("listed rows");

    /** What a function of SQLite takes at most. */
    private static final int MAX_ARGUMENTS = 100;

    private final WriteText write;
    private final TableShape table;
    private final WriteEffects effects;
    private final boolean isFullyReported;

    /** The values of the original's parameters. */
    private final List<@Nullable Object> given;

    /** As SQL: the key of a row, followed by the columns that it is given. */
    private final List<String> columns;

    private ListedWrite(
            WriteText write,
            TableShape table,
            WriteEffects effects,
            boolean isFullyReported,
            List<@Nullable Object> given) {
        this.isFullyReported = isFullyReported;
        this.write = write;
        this.table = table;
        this.effects = effects;
        this.given = given;
        columns = Stream.concat(table.keyTerms().stream(), valueColumns().map(Token::quoted))
                .toList();
    }

    /**
     * @param given the values of its parameters; only those in RETURNING are needed
     * @param mayMakeJson whether it may compute JSON, which is mere text once it is listed
     */
    static Optional<ListedWrite> of(
            WriteText write, List<@Nullable Object> given, boolean mayMakeJson, StatementPlanner schema)
            throws SQLException {
        TableShape table = schema.table(write.table).orElse(null);
        if (table == null
                || table.isVirtual()
                || !table.hasRowLocks()
                || write.tokens.hasSubquery(write.returning, write.order())) {
            return Optional.empty();
        }
        WriteEffects effects = WriteEffects.of(write, schema);
        ListedWrite listed = new ListedWrite(write, table, effects, reportsAllOfTriggers(effects, schema), given);
        boolean hasValues = listed.returning().sources().stream().allMatch(source -> source < given.size());
        if (!hasValues || effects.mayRollBack() || listed.mayDifferUnnoticed(mayMakeJson, schema)) {
            return Optional.empty();
        }
        write.source.keepColumnNames(write.returning + 1, write.order(), schema);
        return Optional.of(listed);
    }

    /** The update hook misses the old key of a moved row, what REPLACE deletes, generated columns and some tables. */
    private boolean mayDifferUnnoticed(boolean mayMakeJson, StatementPlanner schema) {
        String name = table.name();
        if (effects.mayMoveRowsOf(name)
                || (effects.mayReplaceRowsOf(name) && triggersWriteOwnTable())
                || (mayMakeJson && effects.written().stream().anyMatch(schema::mayConsumeJsonIn))) {
            return true;
        }
        boolean triggersSeeSameRows = !effects.hasEarlyTriggers()
                && !triggersWriteOwnTable()
                && !write.hasSeveralUpserts()
                && (table.reportsRows() || !write.mayLeaveMetRow())
                && !(mayMakeJson && schema.definitions().stream().anyMatch(StatementPlanner::mayConsumeJson));
        return !isFullyReported && !triggersSeeSameRows;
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

    /** Whether the update hook reports all that its triggers do. Otherwise their random numbers may differ unnoticed. */
    public boolean isFullyReported() {
        return isFullyReported;
    }

    private boolean triggersWriteOwnTable() {
        return effects.writtenByTriggers().contains(table.name());
    }

    /** An INSERT gets its defaults too, which may be random, unless a trigger may have changed them since. */
    private Stream<String> valueColumns() {
        Set<String> assigned = write.assigned();
        boolean inserts = write.verb == WriteText.Verb.INSERT;
        List<String> named = inserts && triggersWriteOwnTable() ? write.columns(table) : List.of();
        return table.storedColumns().stream()
                .filter(column -> !table.isKeyAmong(Set.of(column)))
                .filter(column ->
                        assigned.contains(column) || (inserts && (named.isEmpty() || named.contains(column))));
    }

    public TableShape table() {
        return table;
    }

    /** Whether its rows have to be read before the write. */
    public boolean deletes() {
        return write.verb == WriteText.Verb.DELETE;
    }

    /** Whether a row may be listed again to no effect, to make up the count of an upsert that has met it several times. */
    public boolean mayRepeatRows() {
        return write.verb == WriteText.Verb.INSERT
                && !write.assigned().isEmpty()
                && !effects.passesOn()
                && !effects.mayReplaceRowsOf(table.name());
    }

    /** Selects a row by its key, as the bytes of JSON arrays. A text that is not valid UTF-8 would change in Java. */
    public String rowQuery() {
        List<String> arrays = new ArrayList<>();
        for (int from = 0; from < columns.size(); from += MAX_ARGUMENTS) {
            arrays.add(columns.stream()
                    .skip(from)
                    .limit(MAX_ARGUMENTS)
                    .map(ListedWrite::encoded)
                    .collect(Collectors.joining(", ", "CAST(json_array(", ") AS BLOB)")));
        }
        return table.ofRow(arrays);
    }

    /** Makes one JSON array of a result of the {@link #rowQuery}. It is empty if there is no row. */
    public static byte[] joined(List<@Nullable Object> arrays) {
        ByteArrayOutputStream row = new ByteArrayOutputStream();
        for (Object value : arrays) {
            byte[] array = (byte[]) Objects.requireNonNull(value);
            row.write(row.size() == 0 ? '[' : ',');
            row.write(array, 1, array.length - "[]".length());
        }
        if (row.size() > 0) {
            row.write(']');
        }
        return row.toByteArray();
    }

    /** JSON has no blobs, so each becomes an array. */
    private static String encoded(String column) {
        return "iif(typeof(%1$s) = 'blob', json_array(hex(%1$s)), %1$s)".formatted(column);
    }

    /** Whether a {@link #joined} row may have a blob. Rows without any are read in half the time. */
    public static boolean mayHaveBlob(byte[] row) {
        return IntStream.range(1, row.length).anyMatch(at -> row[at] == '[');
    }

    private static String decoded(int column, boolean mayBeBlob) {
        String value = mayBeBlob ? "coalesce(unhex(value ->> '$[%1$d][0]'), value ->> %1$d)" : "value ->> %1$d";
        return value.formatted(column) + " AS " + alias(column);
    }

    private static String alias(int column) {
        return Token.quoted("listed " + column);
    }

    /** Returns the write, given a JSON array of the {@link #joined} rows in their order. */
    public Statement ofRows(byte[] array, boolean mayHaveBlobs) {
        return reading(
                SqlFragment.of("SELECT")
                        .then(SqlFragment.parameter(given.size()))
                        .then("AS bytes"),
                array,
                mayHaveBlobs);
    }

    /** Like {@link #ofRows}, for arrays that are stored as the parts of a command. */
    public Statement ofParts(UUID command, boolean mayHaveBlobs) {
        SqlFragment arrays = SqlFragment.of("SELECT bytes FROM main." + CommandParts.TABLE + " WHERE command =")
                .then(SqlFragment.parameter(given.size()))
                .then("ORDER BY number");
        return reading(arrays, command.toString(), mayHaveBlobs);
    }

    private Statement reading(SqlFragment arrays, Object parameter, boolean mayHaveBlobs) {
        List<@Nullable Object> values = new ArrayList<>(given);
        values.add(parameter);
        String results = IntStream.range(0, columns.size())
                .mapToObj(column -> decoded(column, mayHaveBlobs))
                .collect(Collectors.joining(", "));
        SqlFragment rows = SqlFragment.of("SELECT " + results + " FROM (")
                .then(arrays)
                .then(") CROSS JOIN json_each(CAST(bytes AS TEXT))");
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
                SqlFragment.of("(" + String.join(", ", columns) + ")").then(rows);
        String assignments = write.assigned().stream()
                .sorted()
                .map(Token::quoted)
                .map(column -> column + " = excluded." + column)
                .collect(Collectors.joining(", "));
        return assignments.isEmpty()
                ? insert
                : insert.then("WHERE 1 ON CONFLICT(" + table.keyList("") + ") DO UPDATE SET " + assignments);
    }

    /** The OFFSET keeps the subquery apart. SQLite would otherwise read all listed rows for each row of the table. */
    private SqlFragment update(SqlFragment rows) {
        String assignments = IntStream.range(table.keyWidth(), columns.size())
                .mapToObj(i -> columns.get(i) + " = " + alias(i))
                .collect(Collectors.joining(", "));
        String key = table.keyList(write.tokens.name(write.afterTarget - 1));
        return SqlFragment.of("SET " + assignments + " FROM (")
                .then(rows)
                .then("LIMIT -1 OFFSET 0) AS " + ROWS + " WHERE (" + key + ") = (" + listedKey() + ")");
    }

    private SqlFragment delete(SqlFragment rows) {
        return SqlFragment.of("WHERE (" + table.keyList("") + ") IN (SELECT " + listedKey() + " FROM (")
                .then(rows)
                .then("))");
    }

    private String listedKey() {
        return IntStream.range(0, table.keyWidth()).mapToObj(ListedWrite::alias).collect(Collectors.joining(", "));
    }

    private SqlFragment returning() {
        return write.source.cut(write.returning, write.order());
    }
}
