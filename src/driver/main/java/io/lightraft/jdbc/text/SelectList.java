package io.lightraft.jdbc.text;

/** Reads the result columns of a query. */
public final class SelectList {

    private SelectList() {}

    /** Returns {@code id} for the label {@code k} in {@code SELECT t.id AS k}, or the label if it is no alias. */
    public static String columnName(String query, String label) {
        Tokens tokens = new Tokens(query);
        for (int i = 1; i < tokens.size(); i++) {
            int source = tokens.is(i - 1, "AS") ? i - 2 : i - 1;
            if (tokens.name(i).equals(label)
                    && tokens.is(i + 1, ",", "FROM", "")
                    && tokens.is(source - 1, ".", ",", "SELECT", "DISTINCT", "ALL", "RETURNING")
                    && !tokens.is(source, "DISTINCT", "ALL")) {
                return tokens.name(source);
            }
        }
        return label;
    }
}
