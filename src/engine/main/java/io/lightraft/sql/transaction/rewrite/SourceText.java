package io.lightraft.sql.transaction.rewrite;

import io.lightraft.sql.connection.Parameters;
import io.lightraft.sql.text.ForUpdate;
import io.lightraft.sql.text.Token;
import io.lightraft.sql.text.Tokens;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** A statement that SQLite accepts, from which fragments are cut. Positions are those of its tokens. */
final class SourceText {

    final String sql;
    final Tokens tokens;

    /** For each token that is a parameter, the index of its value. */
    private final int[] sources;

    private int parameterCount;

    /** The names to give to result columns, by their last tokens. */
    private final Map<Integer, String> aliases = new HashMap<>();

    SourceText(String sql) {
        this.sql = sql;
        tokens = new Tokens(sql);
        sources = new int[tokens.size()];
        Map<String, Integer> named = new HashMap<>();
        for (int at = 0; at < tokens.size(); at++) {
            if (isParameter(at)) {
                String name = tokens.get(at).text();
                if (name.startsWith("?")) {
                    sources[at] = name.length() == 1 ? parameterCount : Integer.parseInt(name.substring(1)) - 1;
                } else {
                    sources[at] = named.computeIfAbsent(name, first -> parameterCount);
                }
                parameterCount = Math.max(parameterCount, sources[at] + 1);
            }
        }
    }

    boolean isParameter(int at) {
        return tokens.get(at).kind() == Token.Kind.PARAMETER;
    }

    int source(int parameter) {
        return sources[parameter];
    }

    int parameterCount() {
        return parameterCount;
    }

    ParameterNames parameters() {
        return new ParameterNames(Parameters.names(sql));
    }

    /**
     * Makes the result columns in a range keep their names. They are named by their text, in which a cut turns each
     * parameter into a plain one.
     */
    void keepColumnNames(int from, int to, StatementPlanner schema) throws SQLException {
        for (int start = from; start < to; start = tokens.findComma(start, to) + 1) {
            int last = tokens.findComma(start, to) - 1;
            int end = tokens.get(last).end();
            String name = sql.substring(tokens.get(start).start(), end);
            boolean wouldChange = !cut(start, last + 1).sql().equals(name);
            if (wouldChange
                    && schema.accepts(sql.substring(0, end) + " AS x" + sql.substring(end))) { // it has no alias
                aliases.put(last, name);
            }
        }
    }

    /** Keeps the spaces between tokens, as a result's columns are named by their text. */
    SqlFragment cut(int from, int to) {
        StringBuilder text = new StringBuilder();
        List<Integer> used = new ArrayList<>();
        for (int at = from; at < to; at++) {
            Token token = tokens.get(at);
            int start = at == from ? token.start() : tokens.get(at - 1).end();
            if (isParameter(at)) {
                text.append(sql, start, token.start()).append('?');
                used.add(sources[at]);
            } else {
                text.append(sql, start, token.end());
            }
            if (aliases.containsKey(at)) {
                text.append(" AS ").append(Token.quoted(aliases.get(at)));
            }
        }
        return new SqlFragment(text.toString(), used);
    }

    /** Cuts a range without the locking clauses in it. */
    SqlFragment cutWithout(int from, int to, List<ForUpdate> clauses) {
        SqlFragment text = SqlFragment.of("");
        int at = from;
        for (ForUpdate clause : clauses) {
            if (clause.start() >= from && clause.end() <= to) {
                text = text.then(cut(at, clause.start()));
                at = clause.end();
            }
        }
        return text.then(cut(at, to));
    }

    /** Returns the columns that a condition on one table requires to equal a constant, in lower case. */
    Set<String> fixedColumns(int from, int to) {
        Set<String> columns = new HashSet<>();
        if (tokens.find(from, to, "OR", "BETWEEN", "CASE") < to) { // then AND doesn't separate requirements
            return columns;
        }
        int at = from;
        while (at < to) {
            int end = tokens.find(at, to, "AND");
            int column = tokens.get(at + 1).isOther('.') ? at + 2 : at;
            if (tokens.get(at).isOther('(') && tokens.after(at) == end) {
                columns.addAll(fixedColumns(at + 1, end - 1));
            } else if (end == column + 3
                    && tokens.get(column).isName()
                    && tokens.get(column + 1).isOther('=')
                    && !tokens.get(column + 2).isName()) {
                columns.add(tokens.name(column));
            }
            at = end + 1;
        }
        return columns;
    }
}
