package io.lightraft.sql.transaction.rewrite;

import io.lightraft.sql.schema.SchemaObject;
import io.lightraft.sql.schema.TableDefinition;
import io.lightraft.sql.text.Token;
import io.lightraft.sql.text.Tokens;
import io.lightraft.sql.transaction.lock.RowLocks;
import io.lightraft.sql.transaction.rewrite.WritePlan.Method;
import io.lightraft.sql.transaction.rewrite.WritePlan.OwnRowid;
import io.lightraft.sql.transaction.rewrite.WritePlan.Unrepeatable;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Makes the {@link WritePlan} of one statement. */
final class WritePlanner {

    private static final Pattern INTEGER = Pattern.compile("-?\\d{1,18}");
    private static final List<String> COUNT_FUNCTIONS = List.of("last_insert_rowid", "changes");

    private final StatementPlanner schema;
    private final WriteText write;
    private final SourceText source;
    private final Tokens tokens;
    private final WriteEffects effects;

    /** Empty for a virtual table. */
    private final Optional<TableShape> table;

    private final List<String> rowidNames;

    WritePlanner(String sql, StatementPlanner schema) throws SQLException {
        this.schema = schema;
        write = new WriteText(sql);
        source = write.source;
        tokens = write.tokens;
        effects = WriteEffects.of(write, schema);
        table = schema.table(write.table);
        rowidNames = table.map(TableShape::rowidNames).orElse(TableDefinition.ROWID_ALIASES);
    }

    WritePlan plan() throws SQLException {
        return new WritePlan(
                write.table, write.verb == WriteText.Verb.INSERT, method(), effects, source.parameters(), withCounts());
    }

    private Method method() throws SQLException {
        SchemaObject object = schema.catalog().find(write.table);
        if (object == null || (table.isEmpty() && !object.isVirtualTable())) {
            return new Unrepeatable();
        }
        boolean replaces = write.verb != WriteText.Verb.DELETE
                && (write.resolution.equals("replace") || object.resolvesConflictsBy("REPLACE"));
        if (replaces || tokens.hasSubquery(write.returning, write.order())) {
            return new Unrepeatable();
        }
        return write.verb == WriteText.Verb.INSERT ? insert() : updateOrDelete();
    }

    private boolean hasRowLocks() {
        return table.isPresent() && table.get().hasRowLocks();
    }

    private Method updateOrDelete() throws SQLException {
        int set = write.set();
        int where = write.where();
        int from = tokens.find(set, where, "FROM");
        if (from < where) {
            return joined(from);
        }
        SqlFragment rows =
                SqlFragment.of("FROM").then(source.cut(write.target, set)).then(source.cut(where, write.returning));
        if (tokens.hasSubquery(set, where)) {
            return hasRowLocks() ? computed(rows) : new Unrepeatable();
        } else if (isKeyed(where)) {
            boolean needsRow = table.isPresent() && !hasRowLocks();
            return new WritePlan.Keyed(
                    needsRow ? Optional.of(SqlFragment.of("SELECT *").then(rows)) : Optional.empty());
        } else if (!hasRowLocks()) {
            return new Unrepeatable();
        }
        String rowid = table.orElseThrow().rowid();
        return searched(
                SqlFragment.of("SELECT " + rowid).then(rows).then(source.cut(write.order(), tokens.size())), where);
    }

    /** Plans an UPDATE … FROM. It is a search if the other table only chooses the rows, as when a worker claims jobs. */
    private Method joined(int from) throws SQLException {
        int where = write.where();
        boolean hasOneTable = tokens.findComma(from, where) == where && tokens.find(from, where, "JOIN") == where;
        // With FROM, SQLite computes all new values before the first trigger runs.
        if (!hasOneTable || !hasRowLocks() || effects.passesOn() || write.order() < tokens.size()) {
            return new Unrepeatable();
        }
        SqlFragment own = SqlFragment.of("FROM").then(source.cut(write.target, write.set()));
        SqlFragment both = own.then(",").then(source.cut(from + 1, where));
        if (!setsOwnValues(from, own, both)) {
            return new Unrepeatable();
        }
        String rowid = Token.quoted(tokens.name(write.afterTarget - 1)) + "." + rowid();
        return searched(
                SqlFragment.of("SELECT DISTINCT " + rowid).then(both).then(source.cut(where, write.returning)), from);
    }

    /** Whether the SET clause, which ends at that position, means the same without the other table. */
    private boolean setsOwnValues(int end, SqlFragment own, SqlFragment both) throws SQLException {
        Set<String> names = tokens.names(write.set(), end);
        if (tokens.hasSubquery(write.set(), end)
                || !Collections.disjoint(names, TableDefinition.ROWID_ALIASES)
                || !schema.accepts(source.cut(write.start, end).sql())) {
            return false;
        }
        // Where no column has its name, "x" is a text and TRUE is 1. A name in backticks is always a column.
        for (String name : names) {
            SqlFragment column = SqlFragment.of("SELECT `" + name.replace("`", "``") + "`");
            if (schema.accepts(limited(column.then(both), 0).sql())
                    && !schema.accepts(column.then(own).sql())) {
                return false;
            }
        }
        return true;
    }

    /** @param query selects the rowids */
    private Method searched(SqlFragment query, int afterSet) throws SQLException {
        SqlFragment search = limited(query, RowLocks.MAX_PER_TRANSACTION);
        if (!schema.accepts(search.sql())) {
            return new Unrepeatable();
        }
        return new WritePlan.Searched(
                search,
                ColumnUse.of(source.cut(0, write.start).then(query).sql(), schema.catalog()),
                source.cut(write.start, write.afterTarget)
                        .then(source.cut(write.set(), afterSet))
                        .then("WHERE " + rowid() + " IN"),
                source.cut(write.returning, write.order()));
    }

    private Method computed(SqlFragment rows) throws SQLException {
        String rowid = table.orElseThrow().rowid();
        int where = write.where();
        SqlFragment results = SqlFragment.of("SELECT " + rowid);
        List<SqlFragment> assignments = new ArrayList<>();
        for (int at = write.set() + 1; at < where; at = tokens.findComma(at, where) + 1) {
            if (!tokens.isName(at)) {
                return new Unrepeatable(); // a list of columns
            }
            // The plus keeps an affinity from converting the value on its way out.
            results = results.then(", +(")
                    .then(source.cut(at + 2, tokens.findComma(at, where)))
                    .then(")");
            assignments.add(source.cut(at, at + 2)
                    .then(SqlFragment.parameter(source.parameterCount() + 1 + assignments.size())));
        }
        SqlFragment query = limited(results.then(rows).then(source.cut(write.order(), tokens.size())), 1);
        SqlFragment update = source.cut(write.start, write.afterTarget)
                .then("SET")
                .then(SqlFragment.join(", ", assignments))
                .then("WHERE " + rowid + " =")
                .then(SqlFragment.parameter(source.parameterCount()))
                .then(source.cut(write.returning, write.order()));
        return schema.accepts(query.sql()) ? new WritePlan.Computed(query, update) : new Unrepeatable();
    }

    /** A statement that sets the rowid needs a search, to find the old one. */
    private boolean isKeyed(int where) {
        if (tokens.hasSubquery(0, tokens.size()) || !Collections.disjoint(write.assigned(), rowidNames)) {
            return false;
        }
        Set<String> fixed = source.fixedColumns(where + 1, write.returning);
        return table.isPresent() ? table.get().isIdentifiedBy(fixed) : fixed.contains("rowid");
    }

    /** Gives a query the statement's WITH clause, and stops it once it has more rows than are of use. */
    private SqlFragment limited(SqlFragment query, int maxRows) {
        return source.cut(0, write.start).then("SELECT * FROM (").then(query).then(") LIMIT " + (maxRows + 1));
    }

    private Method insert() throws SQLException {
        int upsert = write.upsert();
        if (!isRepeatableUpsert(upsert)) {
            return new Unrepeatable();
        }
        if (tokens.areAt(write.rows(), "DEFAULT")) {
            return insertOfDefaults(upsert);
        }
        List<Integer> rows = new ArrayList<>();
        int at = write.rows();
        while (rows.isEmpty() ? tokens.areAt(at, "VALUES") : tokens.get(at).isOther(',')) {
            rows.add(at + 1);
            at = tokens.after(at + 1);
        }
        if (rows.size() > RowLocks.MAX_PER_TRANSACTION) {
            return new Unrepeatable();
        } else if (at < upsert || tokens.hasSubquery(write.rows(), upsert)) {
            return selected(upsert);
        }
        return generatesRowids() ? insertOfValues(rows, upsert) : new WritePlan.Values(rows.size());
    }

    /** With several conflict targets, or none, a replay could update another row. */
    private boolean isRepeatableUpsert(int upsert) {
        if (write.assigned().isEmpty()) {
            return true;
        }
        boolean hasOneTarget = tokens.get(upsert + 2).isOther('(')
                && tokens.find(upsert + 1, write.returning, "ON") == write.returning;
        return hasOneTarget && hasRowLocks() && !tokens.hasSubquery(upsert, write.returning);
    }

    private boolean generatesRowids() {
        return table.isEmpty() || table.get().definition().hasRowid();
    }

    private Method selected(int upsert) throws SQLException {
        SqlFragment query = limited(source.cut(write.rows(), upsert), RowLocks.MAX_PER_TRANSACTION);
        return schema.accepts(query.sql())
                ? new WritePlan.Selected(
                        query, source.cut(write.start, write.rows()).then("VALUES"), source.cut(upsert, tokens.size()))
                : new Unrepeatable();
    }

    private Method insertOfDefaults(int upsert) throws SQLException {
        if (!generatesRowids()) {
            return new WritePlan.Values(1);
        }
        SqlFragment head = source.cut(0, write.afterTarget).then("(" + rowid() + ") VALUES");
        return numbered(
                head, List.of(enclosed(SqlFragment.of("("), 0, SqlFragment.of(")"))), List.of(values -> null), upsert);
    }

    private String rowid() {
        return table.map(TableShape::rowid).orElse("rowid");
    }

    /** @param rows the position of each row's opening parenthesis */
    private Method insertOfValues(List<Integer> rows, int upsert) throws SQLException {
        List<String> columns = columns();
        int[] rowids = IntStream.range(0, columns.size())
                .filter(i -> rowidNames.contains(columns.get(i)))
                .toArray();
        if (rowids.length == 0) {
            return withExtraColumn(columns, rows, upsert);
        }
        return rowids.length == 1 ? withRowidColumn(rowids[0], rows, upsert) : new Unrepeatable();
    }

    private List<String> columns() {
        if (write.rows() == write.afterTarget) {
            return table.map(TableShape::storedColumns).orElse(List.of());
        }
        return IntStream.range(write.afterTarget, write.rows())
                .filter(tokens::isName)
                .mapToObj(tokens::name)
                .toList();
    }

    private Method withExtraColumn(List<String> columns, List<Integer> rows, int upsert) throws SQLException {
        String names =
                columns.stream().map(column -> Token.quoted(column) + ", ").collect(Collectors.joining());
        List<SqlFragment> texts = new ArrayList<>();
        for (int row : rows) {
            texts.add(enclosed(source.cut(row, tokens.after(row) - 1).then(","), texts.size(), SqlFragment.of(")")));
        }
        SqlFragment head = source.cut(0, write.afterTarget).then("(" + names + rowid() + ") VALUES");
        return numbered(head, texts, Collections.nCopies(rows.size(), values -> null), upsert);
    }

    private Method withRowidColumn(int column, List<Integer> rows, int upsert) throws SQLException {
        List<SqlFragment> texts = new ArrayList<>();
        List<OwnRowid> own = new ArrayList<>();
        int literals = 0;
        for (int row : rows) {
            int close = tokens.after(row) - 1;
            int start = row + 1;
            for (int i = 0; i < column; i++) {
                start = tokens.findComma(start, close) + 1;
            }
            int end = tokens.findComma(start, close);
            String value = source.cut(start, end).sql();
            if (value.equals("?")) {
                int index = source.source(start);
                own.add(values -> values.get(index));
            } else if (value.equalsIgnoreCase("NULL")) {
                own.add(values -> null);
            } else if (INTEGER.matcher(value).matches()) {
                own.add(values -> Long.valueOf(value));
                literals++;
            } else {
                return selected(upsert); // only SQLite can tell whether it is NULL
            }
            texts.add(enclosed(source.cut(row, start), texts.size(), source.cut(end, close + 1)));
        }
        // In a virtual table, a parameter that is NULL after all can only lead to a conflict.
        boolean hasOwnRowids = literals == rows.size()
                || (table.isEmpty()
                        && rows.size() == 1
                        && !tokens.names(rows.get(0), upsert).contains("null"));
        return hasOwnRowids
                ? new WritePlan.Values(rows.size())
                : numbered(source.cut(0, write.rows() + 1), texts, own, upsert);
    }

    private SqlFragment enclosed(SqlFragment before, int row, SqlFragment after) {
        return before.then(SqlFragment.parameter(source.parameterCount() + row)).then(after);
    }

    private Method numbered(SqlFragment head, List<SqlFragment> rows, List<OwnRowid> own, int upsert)
            throws SQLException {
        if (!hasRowLocks() || effects.triggersAffectRowids()) {
            return new Unrepeatable();
        }

        WritePlan.RowTexts parts = new WritePlan.RowTexts(head, rows, source.cut(upsert, tokens.size()));
        SqlFragment text = parts.only(row -> true);
        if (!schema.accepts(text.sql())) {
            return new Unrepeatable();
        }
        boolean maySkipSome = rows.size() > 1 && write.assigned().isEmpty() && !effects.passesOn();
        return new WritePlan.Numbered(
                table.orElseThrow(), text, own, maySkipSome ? Optional.of(parts) : Optional.empty());
    }

    private Optional<SqlFragment> withCounts() {
        List<SqlFragment> parts = new ArrayList<>();
        int copied = 0;
        for (int at = 0; at < write.returning; at++) {
            boolean isCall =
                    tokens.get(at + 1).isOther('(') && tokens.get(at + 2).isOther(')');
            if (isCall && COUNT_FUNCTIONS.contains(tokens.name(at))) {
                parts.add(source.cut(copied, at));
                parts.add(SqlFragment.parameter(source.parameterCount() + COUNT_FUNCTIONS.indexOf(tokens.name(at))));
                copied = at + 3;
            }
        }
        return parts.isEmpty()
                ? Optional.empty()
                : Optional.of(SqlFragment.join(" ", parts).then(source.cut(copied, tokens.size())));
    }
}
