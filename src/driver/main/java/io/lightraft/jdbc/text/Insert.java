package io.lightraft.jdbc.text;

import org.jspecify.annotations.Nullable;

/**
 * What the text of an INSERT says about its generated keys.
 *
 * @param end the position after its last token
 * @param fromQuery whether a query supplies its rows, so that there may be any number
 * @param severalRows whether its VALUES has more than one row
 * @param mayUpdate whether it is an upsert with DO UPDATE
 * @param returning whether it has a RETURNING clause
 */
public record Insert(
        String table, int end, boolean fromQuery, boolean severalRows, boolean mayUpdate, boolean returning) {

    /** Returns null if the SQL is not one INSERT or REPLACE. */
    public static @Nullable Insert of(String sql) {
        Tokens tokens = new Tokens(sql);
        int first = 0;
        while (tokens.is(first, ";")) {
            first++;
        }
        int semicolon = tokens.find(first, tokens.size(), ";");
        int end = semicolon < 0 ? tokens.size() : semicolon;
        int into = tokens.find(first, end, "INTO");
        if (into < 0 || !tokens.is(first, "INSERT", "REPLACE", "WITH")) {
            return null;
        }
        int values = tokens.find(into, end, "VALUES");
        boolean fromQuery = tokens.find(into, end, "SELECT") >= 0;
        return new Insert(
                tokens.name(tokens.is(into + 2, ".") ? into + 3 : into + 1),
                tokens.end(end - 1),
                fromQuery,
                !fromQuery && tokens.is(tokens.skip(values + 1), ","),
                tokens.find(into, end, "UPDATE") >= 0,
                tokens.find(into, end, "RETURNING") >= 0);
    }
}
