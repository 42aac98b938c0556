package io.lightraft.sql.transaction.rewrite;

import io.lightraft.sql.text.SqlLexer;
import io.lightraft.sql.text.Token;
import io.lightraft.sql.text.Tokens;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * The clauses of an INSERT, UPDATE or DELETE that SQLite accepts, as positions of tokens. A clause that is missing
 * begins where the next one does.
 */
final class WriteText {

    enum Verb {
        INSERT,
        UPDATE,
        DELETE
    }

    final SourceText source;
    final Tokens tokens;
    final Verb verb;

    /** After the WITH clause. */
    final int start;

    /** The table, with its schema and alias. */
    final int target;

    final String table;

    /** What follows OR, in lower case; empty if nothing does. */
    final String resolution;

    final int afterTarget;
    final int returning;

    WriteText(String sql) {
        source = new SourceText(sql);
        tokens = source.tokens;
        start = tokens.verb();
        boolean replaces = tokens.areAt(start, "REPLACE");
        verb = replaces ? Verb.INSERT : Verb.valueOf(tokens.name(start).toUpperCase(Locale.ROOT));
        int at = start + 1;
        if (tokens.areAt(at, "OR")) {
            resolution = tokens.name(at + 1);
            at += 2;
        } else {
            resolution = replaces ? "replace" : "";
        }
        target = verb == Verb.UPDATE ? at : at + 1;
        int name = tokens.get(target + 1).isOther('.') ? target + 2 : target;
        table = tokens.name(name);
        afterTarget = tokens.areAt(name + 1, "AS") ? name + 3 : name + 1;
        returning = tokens.find(afterTarget, order(), "RETURNING");
    }

    /**
     * Reads a long statement without what is in its parentheses, apart from the columns of {@code SET (a, b) =}. Its other
     * tokens keep their offsets.
     */
    static WriteText outlineOf(String sql) {
        StringBuilder outline = new StringBuilder();
        SqlLexer lexer = new SqlLexer(sql);
        boolean isAmongRows = false;
        int depth = 0;
        int open = 0;
        Token previous = null;
        for (Token token = lexer.next(); token != null; token = lexer.next()) {
            if (token.isOther('(') && depth++ == 0) {
                open = token.start();
            } else if (token.isOther(')')) {
                depth--;
            } else if (depth == 0 && !(isAmongRows && token.isOther(','))) {
                if (previous != null && previous.isOther(')')) {
                    copy(sql, open, token.isOther('=') ? previous.start() : open + 1, outline);
                    copy(sql, previous.start(), previous.end(), outline);
                }
                copy(sql, token.start(), token.end(), outline);
                isAmongRows = token.isWord("VALUES");
            }
            previous = token;
        }
        if (previous != null && previous.isOther(')')) {
            copy(sql, open, open + 1, outline);
            copy(sql, previous.start(), previous.end(), outline);
        }
        return new WriteText(outline.toString());
    }

    private static void copy(String sql, int from, int to, StringBuilder outline) {
        outline.append(" ".repeat(from - outline.length())).append(sql, from, to);
    }

    /** The ORDER BY or LIMIT of an UPDATE or DELETE. */
    int order() {
        return verb == Verb.INSERT ? tokens.size() : tokens.find(afterTarget, tokens.size(), "ORDER", "LIMIT");
    }

    int where() {
        return tokens.find(afterTarget, returning, "WHERE");
    }

    int set() {
        return tokens.find(afterTarget, where(), "SET");
    }

    /** Whether it is in a trigger on its own table, and its condition is only like {@code id = new.id}. */
    boolean findsRowOfTrigger(TableShape shape) {
        int column = where() + 1;
        return returning == column + 5
                && tokens.get(column + 1).isOther('=')
                && tokens.isAnyAt(column + 2, "NEW", "OLD")
                && tokens.get(column + 3).isOther('.')
                && tokens.name(column + 4).equals(tokens.name(column))
                && shape.isIdentifiedBy(Set.of(tokens.name(column)));
    }

    /** Whether it is a DELETE with neither WHERE nor LIMIT. */
    boolean deletesAll() {
        return verb == Verb.DELETE && where() == returning && order() == tokens.size();
    }

    /** The VALUES or SELECT of an INSERT. */
    int rows() {
        return tokens.get(afterTarget).isOther('(') ? tokens.after(afterTarget) : afterTarget;
    }

    /** Returns the opening parenthesis of each row of an INSERT. Empty unless all are in one VALUES clause. */
    List<Integer> valueRows() {
        List<Integer> found = new ArrayList<>();
        int at = rows();
        while (found.isEmpty() ? tokens.areAt(at, "VALUES") : tokens.get(at).isOther(',')) {
            found.add(at + 1);
            at = tokens.after(at + 1);
        }
        return at < upsert() ? List.of() : found;
    }

    /** Returns the position of the value for a column, in a row of {@link #valueRows}. */
    int valueAt(int row, int column) {
        int close = tokens.after(row) - 1;
        int start = row + 1;
        for (int i = 0; i < column; i++) {
            start = tokens.findComma(start, close) + 1;
        }
        return start;
    }

    /** Whether a range is all of a value in VALUES or SET. */
    boolean isWholeValue(int from, int to) {
        Token before = tokens.get(from - 1);
        Token after = tokens.get(to);
        if (verb == Verb.INSERT) {
            return valueRows().contains(tokens.startOfGroup(from) - 1)
                    && (before.isOther('(') || before.isOther(','))
                    && (after.isOther(')') || after.isOther(','));
        }
        return tokens.startOfGroup(from) == 0
                && before.isOther('=')
                && (tokens.areAt(from - 3, "SET") || tokens.get(from - 3).isOther(','))
                && (to == where() || after.isOther(','));
    }

    /** Returns the columns that an INSERT has values for, in lower case. */
    List<String> columns(TableShape shape) {
        if (tokens.areAt(rows(), "DEFAULT")) {
            return List.of();
        } else if (rows() == afterTarget) {
            return shape.storedColumns();
        }
        return IntStream.range(afterTarget, rows())
                .filter(tokens::isName)
                .mapToObj(tokens::name)
                .toList();
    }

    /** Returns which of the {@link #columns} mean the rowid. */
    int[] rowidColumns(TableShape shape) {
        List<String> columns = columns(shape);
        return IntStream.range(0, columns.size())
                .filter(i -> shape.rowidNames().contains(columns.get(i)))
                .toArray();
    }

    /** Whether it is an INSERT that has no value for the rowid, or a NULL that may be that value. */
    boolean mayGenerateRowids(TableShape shape) {
        if (verb != Verb.INSERT || !(shape.reportsRows() || shape.isVirtual())) {
            return false;
        }
        int[] named = rowidColumns(shape);
        List<Integer> rows = valueRows();
        if (named.length == 0) {
            return true;
        } else if (rows.isEmpty()) {
            return tokens.names(rows(), upsert()).contains("null");
        }
        return rows.stream().anyMatch(row -> tokens.areAt(valueAt(row, named[0]), "NULL"));
    }

    /** Whether it is an INSERT that leaves all its rowids to SQLite. */
    boolean generatesAllRowids(TableShape shape) {
        if (verb != Verb.INSERT) {
            return false;
        }
        int[] named = rowidColumns(shape);
        if (named.length != 1) {
            return named.length == 0;
        }
        List<Integer> rows = valueRows();
        return rows.isEmpty()
                ? named[0] == 0 && selectsNullFirst()
                : rows.stream().allMatch(row -> isNull(valueAt(row, named[0])));
    }

    private boolean selectsNullFirst() {
        return tokens.areAt(rows(), "SELECT")
                && isNull(rows() + 1)
                && tokens.find(rows(), upsert(), "UNION") == upsert();
    }

    /** Whether it calls its table NEW or OLD. */
    boolean hidesTriggerRow() {
        return source.isTriggerRow(afterTarget - 1);
    }

    private boolean isNull(int value) {
        Token next = tokens.get(value + 1);
        return tokens.areAt(value, "NULL") && (next.isOther(',') || next.isOther(')'));
    }

    /** Returns what may name a table that it reads, apart from its own. Empty if it has no query. */
    String queries() {
        boolean reads =
                tokens.hasSubquery(0, tokens.size()) || tokens.find(afterTarget, tokens.size(), "FROM") < tokens.size();
        int afterColumns = verb == Verb.INSERT ? rows() : afterTarget;
        return reads
                ? source.cut(0, start)
                        .then(source.cut(afterColumns, tokens.size()))
                        .sql()
                : "";
    }

    /** Whether it is an UPDATE in a trigger whose new values may depend on the old ones in its own table. */
    boolean mayUseOldValues(TableShape shape) {
        long named = IntStream.range(set(), where())
                .filter(at -> tokens.isName(at) && shape.storedColumns().contains(tokens.name(at)))
                .filter(at -> !tokens.get(at - 1).isOther('.') || !tokens.isAnyAt(at - 2, "NEW", "OLD"))
                .count();
        return verb == Verb.UPDATE && named > assigned().size();
    }

    int upsert() {
        return tokens.find(
                afterTarget,
                returning,
                at -> tokens.areAt(at, "ON", "CONFLICT")
                        && (tokens.get(at + 2).isOther('(') || tokens.areAt(at + 2, "DO")));
    }

    /** Whether a trigger, the table's definition or a later clause could tell a new JSON value from the same text. */
    boolean passesJsonOn(WriteEffects effects, StatementPlanner schema) {
        return effects.passesOn()
                || schema.mayConsumeJsonIn(table)
                || StatementPlanner.mayConsumeJson(source.cut(upsert(), order()).sql());
    }

    /** Returns the columns that an UPDATE or a DO UPDATE sets, in lower case. */
    Set<String> assigned() {
        Set<String> columns = new HashSet<>();
        for (int set = tokens.find(afterTarget, returning, "SET");
                set < returning;
                set = tokens.find(set + 1, returning, "SET")) {
            int end = tokens.find(set, returning, "FROM", "WHERE", "ON");
            for (int at = set + 1; at < end; at = tokens.findComma(at, end) + 1) {
                columns.addAll(tokens.names(at, tokens.after(at)));
            }
        }
        return columns;
    }

    /** Whether it is an upsert whose DO UPDATE has a WHERE. */
    boolean mayLeaveMetRow() {
        return verb == Verb.INSERT
                && tokens.find(tokens.find(upsert(), returning, "SET"), returning, "WHERE") < returning;
    }

    /** Whether it has more than one ON CONFLICT clause. */
    boolean hasSeveralUpserts() {
        return tokens.find(upsert() + 1, returning, "ON") < returning;
    }
}
