package io.lightraft.sql.transaction.rewrite;

import io.lightraft.sql.text.Token;
import io.lightraft.sql.text.Tokens;
import io.lightraft.sql.transaction.rewrite.Numbering.OwnRowid;
import io.lightraft.sql.transaction.rewrite.Numbering.RowTexts;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Finds the rows and rowids of an INSERT. */
final class InsertPlanner {
    private static final Pattern INTEGER = Pattern.compile("-?\\d{1,18}");

    private final StatementPlanner schema;
    private final WriteText write;
    private final SourceText source;
    private final Tokens tokens;
    private final TableShape table;
    private final WriteEffects effects;
    private final int upsert;

    /** The opening parenthesis of each row. Empty unless the rows are all in one VALUES clause. */
    private final List<Integer> rows;

    InsertPlanner(WriteText write, TableShape table, WriteEffects effects, StatementPlanner schema) {
        this.schema = schema;
        this.write = write;
        this.table = table;
        this.effects = effects;
        source = write.source;
        tokens = write.tokens;
        upsert = write.upsert();
        rows = write.valueRows();
    }

    private boolean hasDefaultValues() {
        return tokens.areAt(write.rows(), "DEFAULT");
    }

    WritePlan.Method method(Optional<Numbering> numbering) throws SQLException {
        if (!isRepeatableUpsert()) {
            return Unrepeatable.CONFLICT_CLAUSE;
        } else if (rows.size() > WritePlan.MAX_LISTED_ROWS) {
            return Unrepeatable.TOO_MANY_ROWS;
        } else if (hasDefaultValues()) {
            return new WritePlan.Values(1, /* maySkipSome= */ false);
        } else if (rows.isEmpty()
                || tokens.hasSubquery(write.rows(), upsert)
                || numbering.filter(Numbering::hasComputed).isPresent()) {
            return selected();
        }
        return new WritePlan.Values(
                rows.size(), rows.size() > 1 && write.assigned().isEmpty() && !effects.passesOn());
    }

    /** With several conflict targets, or none, a replay could update another row. */
    private boolean isRepeatableUpsert() {
        if (write.assigned().isEmpty()) {
            return true;
        }
        boolean hasOneTarget = tokens.get(upsert + 2).isOther('(') && !write.hasSeveralUpserts();
        return hasOneTarget && table.hasRowLocks() && !tokens.hasSubquery(upsert, write.returning);
    }

    private WritePlan.Method selected() throws SQLException {
        Optional<SqlFragment> query = boundedQuery();
        if (query.isEmpty() || (write.passesJsonOn(effects, schema) && schema.mayMakeJson(tokens, 0, upsert))) {
            return Unrepeatable.NO_EQUAL_FORM;
        }
        return new WritePlan.Selected(
                query.get(),
                source.cut(write.start, write.rows()).then("VALUES"),
                source.cut(upsert, tokens.size()),
                counting());
    }

    /** See {@link WritePlan.Selected#counting}. A row that is skipped would leave a gap, which SQLite doesn't. */
    private Optional<SqlFragment> counting() throws SQLException {
        if (!table.reportsRows()
                || !table.sharesRowids()
                || write.rowidColumns(table).length > 0
                || effects.triggersAffectRowids()
                || effects.hasEarlyTriggers()
                || hidesConflicts()
                || isCompound()) {
            return Optional.empty();
        }
        SqlFragment insert = headWithRowid()
                .then("SELECT *,")
                .then(givenRowid(0))
                .then("+ row_number() OVER () FROM (")
                .then(source.cut(write.rows(), upsert))
                .then(")")
                .then(source.cut(upsert, tokens.size()));
        return schema.accepts(insert.sql()) ? Optional.of(insert) : Optional.empty();
    }

    private boolean isCompound() {
        return tokens.find(write.rows(), upsert, "UNION", "INTERSECT", "EXCEPT", "VALUES") < upsert;
    }

    /** Returns the INSERT up to its list of columns, which names no rowid, with the rowid added. */
    private SqlFragment headWithRowid() {
        String names = write.columns(table).stream()
                .map(column -> Token.quoted(column) + ", ")
                .collect(Collectors.joining());
        return source.cut(0, write.afterTarget).then("(" + names + table.insertedRowid() + ")");
    }

    /** Returns the query of the rows, which stops once it has too many. As a subquery, a compound would convert its values. */
    private Optional<SqlFragment> boundedQuery() throws SQLException {
        SqlFragment with = source.cut(0, write.start);
        SqlFragment query = source.cut(write.rows(), upsert);
        String limit = "LIMIT " + (WritePlan.MAX_LISTED_ROWS + 1);
        SqlFragment bounded = rows.isEmpty() ? with.then(query).then(limit) : with.then(query);
        if (schema.accepts(bounded.sql())) {
            return Optional.of(bounded);
        }
        SqlFragment nested = with.then("SELECT * FROM (").then(query).then(") " + limit);
        return !isCompound() && schema.accepts(nested.sql()) ? Optional.of(nested) : Optional.empty();
    }

    /** Empty if the table has no rowids that need to be reserved. */
    Optional<Numbering> numbering() throws SQLException {
        if (!table.sharesRowids()) {
            return Optional.empty();
        }
        int[] named = write.rowidColumns(table);
        List<OwnRowid> own = new ArrayList<>();
        List<SqlFragment> texts = new ArrayList<>();
        SqlFragment head;
        if (named.length == 0) {
            head = headWithRowid().then("VALUES");
            if (hasDefaultValues()) {
                texts.add(SqlFragment.of("(").then(givenRowid(0)).then(")"));
            }
            for (int row : rows) {
                texts.add(source.cut(row, tokens.after(row) - 1)
                        .then(",")
                        .then(givenRowid(texts.size()))
                        .then(")"));
            }
            own.addAll(Collections.nCopies(Math.max(1, rows.size()), new Numbering.Absent()));
        } else {
            head = source.cut(0, write.rows() + 1);
            rows.forEach(row -> addRow(row, named[0], own, texts));
            if (rows.isEmpty()) {
                own.add(new Numbering.Computed());
            }
        }
        RowTexts text = new RowTexts(head, texts, source.cut(upsert, tokens.size()));
        boolean takesRowids = !texts.isEmpty()
                && named.length <= 1
                && table.hasKnownNextRowid()
                && !isFullTextCommand()
                && !effects.triggersAffectRowids()
                && schema.accepts(text.whole().sql());
        return Optional.of(new Numbering(table, own, takesRowids ? Optional.of(text) : Optional.empty(), isOneRow()));
    }

    private boolean isFullTextCommand() {
        return table.isVirtual() && write.columns(table).contains(table.name());
    }

    private void addRow(int row, int column, List<OwnRowid> own, List<SqlFragment> texts) {
        int start = write.valueAt(row, column);
        int end = tokens.findComma(start, tokens.after(row) - 1);
        SqlFragment value = source.cut(start, end);
        SqlFragment rowid = givenRowid(texts.size());
        if (value.sql().equals("?")) {
            own.add(new Numbering.Parameter(source.source(start)));
        } else if (value.sql().equalsIgnoreCase("NULL")) {
            own.add(new Numbering.Absent());
        } else if (INTEGER.matcher(value.sql()).matches()) {
            own.add(new Numbering.Literal(Long.parseLong(value.sql())));
        } else {
            own.add(new Numbering.Computed());
            rowid = SqlFragment.of("coalesce(")
                    .then(value)
                    .then(",")
                    .then(rowid)
                    .then(")");
        }
        texts.add(source.cut(row, start).then(rowid).then(source.cut(end, tokens.after(row))));
    }

    private SqlFragment givenRowid(int row) {
        return SqlFragment.parameter(source.parameterCount() + row);
    }

    /** REPLACE would delete another transaction's row, and IGNORE would skip its own, with much the same answer. */
    private boolean isOneRow() {
        return write.start == 0 && (rows.size() == 1 || hasDefaultValues()) && !hidesConflicts();
    }

    private boolean hidesConflicts() {
        return upsert < write.returning
                || write.resolution.equals("replace")
                || write.resolution.equals("ignore")
                || table.hidesConflicts();
    }

    WritePlan.OwnRows ownRows() throws SQLException {
        if (table.isVirtual()) {
            return rows.size() == 1 ? new WritePlan.LastInserted() : new WritePlan.Unreported();
        }
        boolean movesRows = table.isKeyAmong(write.assigned());
        boolean mayChangeNothing = write.mayLeaveMetRow();
        if (table.reportsRows() && !movesRows && !mayChangeNothing) {
            return new WritePlan.Reported();
        }
        List<SqlFragment> probes = new ArrayList<>(List.of(meetingRows()));
        if (movesRows && !table.reportsRows()) {
            probes.add(source.cut(0, write.returning));
        }
        return WritePlanner.probed(probes, table, effects, schema);
    }

    /** Returns the INSERT with each DO UPDATE changed to one that rewrites the row as it is. */
    private SqlFragment meetingRows() {
        SqlFragment text = SqlFragment.of("");
        int copied = 0;
        for (int set = tokens.find(upsert, write.returning, "SET");
                set < write.returning;
                set = tokens.find(copied, write.returning, "SET")) {
            String column = Token.quoted(tokens.name(tokens.isName(set + 1) ? set + 1 : set + 2));
            text = text.then(source.cut(copied, set)).then("SET " + column + " = " + column);
            copied = tokens.find(set, write.returning, "ON");
        }
        return text.then(source.cut(copied, write.returning));
    }
}
