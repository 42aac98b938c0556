package io.lightraft.sql.transaction.rewrite;

import io.lightraft.sql.text.SqlLexer;
import io.lightraft.sql.text.Token;
import io.lightraft.sql.text.Tokens;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;

/**
 * The clauses of an INSERT, UPDATE or DELETE as positions of tokens. A clause that is missing
 * begins where the next one does.
 */
public final class WriteText {

    enum Verb {
        INSERT,
        UPDATE,
        DELETE
    }

    final Tokens tokens;
    final Verb verb;

    /** After the WITH clause. */
    final int start;

    private final Token name;
    private final String table;

    /** What follows OR, in lower case; empty if nothing does. */
    final String resolution;

    final int afterTarget;
    final int returning;

    private final List<Integer> upsertConditions;

    WriteText(String sql) {
        tokens = new Tokens(sql);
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
        int target = verb == Verb.UPDATE ? at : at + 1;
        int named = tokens.get(target + 1).isOther('.') ? target + 2 : target;
        name = tokens.get(named);
        table = tokens.name(named);
        afterTarget = tokens.areAt(named + 1, "AS") ? named + 3 : named + 1;
        returning = tokens.find(afterTarget, tokens.size(), "RETURNING");
        upsertConditions = findUpsertConditions();
    }

    public Token name() {
        return name;
    }

    /** In lower case. */
    public String table() {
        return table;
    }

    /**
     * Reads a long statement without what is in its parentheses, apart from the columns of an INSERT. Its other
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
                    copy(
                            sql,
                            open,
                            token.isWord("VALUES") || token.isWord("SELECT") ? previous.start() : open + 1,
                            outline);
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

    /** Returns the columns that an INSERT has values for, in lower case. */
    List<String> columns(TableShape shape) {
        if (tokens.areAt(rows(), "DEFAULT")) {
            return List.of();
        }
        return rows() == afterTarget ? shape.storedColumns() : listedColumns();
    }

    /** Returns the columns that an INSERT lists, in lower case. */
    public List<String> listedColumns() {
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

    int upsert() {
        return tokens.find(
                afterTarget,
                returning,
                at -> tokens.areAt(at, "ON", "CONFLICT")
                        && (tokens.get(at + 2).isOther('(') || tokens.areAt(at + 2, "DO")));
    }

    /** Returns the offset after the WHERE of each DO UPDATE. */
    public List<Integer> upsertConditions() {
        return upsertConditions;
    }

    private List<Integer> findUpsertConditions() {
        List<Integer> offsets = new ArrayList<>();
        int set = verb == Verb.INSERT ? tokens.find(upsert(), returning, "SET") : returning;
        while (set < returning) {
            int next = tokens.find(set, returning, "WHERE", "ON");
            if (tokens.areAt(next, "WHERE")) {
                offsets.add(tokens.get(next).end());
            }
            set = tokens.find(next, returning, "SET");
        }
        return offsets;
    }
}
