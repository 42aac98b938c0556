package io.lightraft.sql.transaction.rewrite;

import io.lightraft.sql.schema.SchemaObject;
import io.lightraft.sql.text.AsciiCase;
import io.lightraft.sql.text.Token;
import io.lightraft.sql.text.Tokens;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Makes the {@link Numbering} of an INSERT. */
final class InsertPlanner {

    private static final Pattern INTEGER = Pattern.compile("-?\\d{1,18}");

    private final StatementPlanner schema;
    private final WriteText write;
    private final SourceText source;
    private final Tokens tokens;
    private final TableShape table;

    /** The opening parenthesis of each row. Empty unless the rows are all in one VALUES clause. */
    private final List<Integer> rows;

    /** Which of its columns mean the rowid. */
    private final int[] named;

    InsertPlanner(String sql, WriteText write, TableShape table, StatementPlanner schema) {
        this.schema = schema;
        this.write = write;
        this.table = table;
        source = new SourceText(sql);
        tokens = write.tokens;
        rows = write.valueRows();
        named = write.rowidColumns(table);
    }

    Numbering numbering() throws SQLException {
        List<Numbering.OwnRowid> own = List.of(new Numbering.Absent());
        if (named.length > 0) {
            own = rows.isEmpty()
                    ? List.of(new Numbering.Computed())
                    : rows.stream().map(this::rowidOf).toList();
        }
        Optional<SqlFragment> text = Optional.empty();
        if (isOneRow() && named.length <= 1 && table.reportsRows() && !triggersMayNotice()) {
            source.keepColumnNames(write.returning + 1, tokens.size(), schema);
            SqlFragment numbered = named.length == 0 ? withAddedRowid() : withReplacedRowid(own.get(0));
            text = schema.accepts(numbered.sql()) ? Optional.of(numbered) : text;
        }
        return new Numbering(table, own, text, source.parameters());
    }

    private int valueStart(int row) {
        return write.valueAt(row, named[0]);
    }

    private int valueEnd(int row) {
        return tokens.findComma(valueStart(row), tokens.after(row) - 1);
    }

    private Numbering.OwnRowid rowidOf(int row) {
        String value = source.cut(valueStart(row), valueEnd(row)).sql();
        if (value.equals("?")) {
            return new Numbering.Parameter(source.source(valueStart(row)));
        } else if (value.equalsIgnoreCase("NULL")) {
            return new Numbering.Absent();
        }
        return INTEGER.matcher(value).matches() ? new Numbering.Literal() : new Numbering.Computed();
    }

    private SqlFragment withAddedRowid() {
        String names = write.columns(table).stream()
                .map(column -> Token.quoted(column) + ", ")
                .collect(Collectors.joining());
        SqlFragment values = rows.isEmpty()
                ? SqlFragment.of("(")
                : source.cut(rows.get(0), tokens.after(rows.get(0)) - 1).then(",");
        return source.cut(0, write.afterTarget)
                .then("(" + names + table.rowid() + ") VALUES")
                .then(values)
                .then(givenRowid())
                .then(")")
                .then(source.cut(write.upsert(), tokens.size()));
    }

    private SqlFragment withReplacedRowid(Numbering.OwnRowid own) {
        int start = valueStart(rows.get(0));
        int end = valueEnd(rows.get(0));
        SqlFragment rowid = own instanceof Numbering.Computed
                ? SqlFragment.of("coalesce(")
                        .then(source.cut(start, end))
                        .then(",")
                        .then(givenRowid())
                        .then(")")
                : givenRowid();
        return source.cut(0, start).then(rowid).then(source.cut(end, tokens.size()));
    }

    private SqlFragment givenRowid() {
        return SqlFragment.parameter(source.parameterCount());
    }

    /** REPLACE would delete another transaction's row, and IGNORE would skip its own, with much the same answer. */
    private boolean isOneRow() {
        boolean hidesConflicts = write.upsert() < write.returning
                || write.resolution.equals("replace")
                || write.resolution.equals("ignore")
                || table.hidesConflicts();
        return write.start == 0 && (rows.size() == 1 || tokens.areAt(write.rows(), "DEFAULT")) && !hidesConflicts;
    }

    /** A BEFORE trigger would otherwise read -1, and a trigger that writes the table may change which rowid is next. */
    private boolean triggersMayNotice() {
        List<SchemaObject> all = schema.catalog().objects(SchemaObject.Type.TRIGGER);
        List<TriggerText> own = all.stream()
                .filter(trigger -> AsciiCase.lower(trigger.table()).equals(table.name()))
                .map(trigger -> new TriggerText(trigger.sql()))
                .toList();
        if (own.stream()
                .filter(TriggerText::runsBeforeInsert)
                .anyMatch(trigger -> table.mayShowRowid(trigger.newColumns())
                        || !trigger.writes().isEmpty())) {
            return true;
        }
        return !own.isEmpty()
                && all.stream()
                        .flatMap(trigger -> new TriggerText(trigger.sql()).writes().stream())
                        .map(TriggerText.Write::text)
                        .anyMatch(step -> step.verb == WriteText.Verb.INSERT
                                && step.table().equals(table.name()));
    }
}
