package io.lightraft.jdbc.postgres;

import io.lightraft.jdbc.text.OperandTypes;
import io.lightraft.jdbc.text.SqlNames;
import io.lightraft.jdbc.text.Tokens;
import io.lightraft.jdbc.text.Tokens.Range;
import java.util.Collections;
import java.util.List;
import java.util.Locale;

/** Respells the clauses that SQLite has in another form. It needs no schema, and runs before types are looked up. */
final class Clauses {

    private static final String[] VERBS = {"SELECT", "INSERT", "UPDATE", "DELETE"};
    private static final String[] AFTER_TABLE = {",", "JOIN", "ON", "USING", "WHERE", "HAVING", "LIMIT", "RETURNING"};

    private final Tokens tokens;

    private Clauses(String sql) {
        tokens = new Tokens(sql);
    }

    static String respell(String sql) {
        Clauses clauses = new Clauses(sql);
        clauses.respell();
        return clauses.tokens.output();
    }

    private void respell() {
        for (int at = 0; at < tokens.size(); at++) {
            if (tokens.is(at, "SELECT")) {
                labelColumns(at);
            } else if (opensQuery(at)) {
                nameColumns(at);
            }
        }
        int verb = find(0, VERBS);
        if (tokens.is(verb, "INSERT")) {
            respellInsertedRows(verb);
        } else if (tokens.is(verb, "UPDATE") && !tokens.is(verb + 1, "OR")) {
            markAlias(verb + 1);
        } else if (tokens.is(verb, "DELETE")) {
            markAlias(verb + 2);
            respellUsing(verb);
        }
    }

    private int find(int from, String... words) {
        return tokens.find(from, tokens.size(), words);
    }

    private boolean opensQuery(int at) {
        return tokens.is(at, "(") && tokens.is(at + 1, "SELECT", "VALUES", "WITH") && tokens.partner(at) > at;
    }

    /** PostgreSQL names a column after its function, and SQLite after its text. Two alike would get wrong types. */
    private void labelColumns(int select) {
        List<Range> items = OperandTypes.selected(tokens, select);
        List<String> labels = items.stream().map(this::label).toList();
        for (int i = 0; i < items.size(); i++) {
            String label = labels.get(i);
            if (!label.isEmpty() && Collections.frequency(labels, label) == 1) {
                tokens.append(items.get(i).last(), " AS " + SqlNames.quote(label));
            }
        }
    }

    /** Returns "" unless the item is a call, or a name with a cast. */
    private String label(Range item) {
        int first = item.first();
        int after = tokens.skip(first + 1);
        while (tokens.is(after, "FILTER", "OVER")) {
            after = tokens.skip(after + 1);
        }
        boolean isCall = tokens.is(first + 1, "(") && after == item.last() + 1;
        boolean isCast = tokens.is(first + 1, "::") && item.last() == first + 2;
        boolean isName = tokens.word(first).matches("[A-Z_]\\w*") && !tokens.is(first, "CAST", "NOT", "NULL");
        return isName && (isCall || isCast) ? tokens.name(first).toLowerCase(Locale.ROOT) : "";
    }

    /** In {@code (VALUES …) AS v(a, b)} the alias names the columns. SQLite has that only in WITH. */
    private void nameColumns(int open) {
        int close = tokens.partner(open);
        int list = tokens.is(close + 1, "AS") ? close + 3 : close + 2;
        boolean isTable = tokens.is(open - 1, "FROM", "JOIN", "USING", ",") && tokens.is(clauseOf(open), "FROM");
        boolean hasList = tokens.is(list, "(") && tokens.partner(list) > list && !opensQuery(list);
        if (isTable && hasList && !tokens.is(list - 1, AFTER_TABLE)) {
            tokens.append(open, "WITH named_columns" + tokens.source(new Range(list, tokens.partner(list))) + " AS (");
            tokens.append(close, " SELECT * FROM named_columns)");
            tokens.replace(list, tokens.partner(list), "");
        }
    }

    private void respellInsertedRows(int insert) {
        int rows = find(insert, "(", "SELECT", "VALUES");
        if (tokens.is(rows, "(") && !opensQuery(rows)) { // the columns
            rows = tokens.skip(rows);
        }
        if (opensQuery(rows)) {
            tokens.replace(rows, "SELECT * FROM (");
        }
        int conflict = find(insert, "CONFLICT") - 1;
        if (!tokens.is(conflict, "ON")) {
            return;
        }
        if (tokens.is(clauseOf(conflict), "FROM") || opensQuery(rows)) { // SQLite would take this ON for a join's
            tokens.replace(conflict, "WHERE TRUE ON");
        }
    }

    /** Returns the keyword of the clause that has a token, or -1. */
    private int clauseOf(int token) {
        int level = tokens.parent(token);
        for (int at = token - 1; at > level; at--) {
            if (tokens.parent(at) == level && isClause(at)) {
                return at;
            }
        }
        return -1;
    }

    private boolean isClause(int at) {
        return tokens.is(at, "SELECT", "VALUES", "FROM", "WHERE", "GROUP", "ORDER", "LIMIT")
                && !tokens.is(at - 1, "DISTINCT");
    }

    /** SQLite needs AS before the alias of the table that is changed. */
    private void markAlias(int first) {
        int table = first;
        if (tokens.is(first, "ONLY")) {
            tokens.replace(table++, "");
        }
        int alias = tokens.is(table + 1, ".") ? table + 3 : table + 1;
        if (tokens.is(alias + 1, "SET", "WHERE", "USING")) {
            tokens.replace(alias, "AS " + tokens.output(new Range(alias, alias)));
        }
    }

    private void respellUsing(int delete) {
        int using = find(delete, "USING");
        if (using > 0) {
            int after = find(using, "RETURNING", ";");
            tokens.replace(using, "WHERE EXISTS (SELECT 1 FROM");
            tokens.append((after < 0 ? tokens.size() : after) - 1, ")");
        }
    }
}
