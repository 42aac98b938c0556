package io.lightraft.sql.text;

import java.util.Optional;

/**
 * An {@code ALTER TABLE … ALTER COLUMN} with {@code SET DEFAULT} or {@code TYPE}, which SQLite lacks.
 *
 * @param value the SQL of the default or the type. It has no further constraint or column
 */
public record AlterColumn(String table, String column, Part part, String value) {

    public enum Part {
        DEFAULT,
        TYPE
    }

    /** The words that end a column's type or default. */
    private static final String[] CONSTRAINTS = {
        "CONSTRAINT",
        "PRIMARY",
        "NOT",
        "NULL",
        "UNIQUE",
        "CHECK",
        "DEFAULT",
        "COLLATE",
        "REFERENCES",
        "DEFERRABLE",
        "GENERATED",
        "AS"
    };

    /** Returns empty for any other statement. */
    public static Optional<AlterColumn> of(String sql) {
        Tokens tokens = new Tokens(sql);
        int table = tokens.name(2).equals("main") && tokens.get(3).isOther('.') ? 4 : 2;
        if (!tokens.areAt(0, "ALTER", "TABLE") || !tokens.areAt(table + 1, "ALTER")) {
            return Optional.empty();
        }
        int column = tokens.areAt(table + 2, "COLUMN") ? table + 3 : table + 2;
        Part part = tokens.areAt(column + 1, "SET", "DEFAULT") ? Part.DEFAULT : Part.TYPE;
        if (part == Part.TYPE && !tokens.areAt(column + 1, "TYPE")) {
            return Optional.empty();
        }
        int first = part == Part.DEFAULT ? column + 3 : column + 2;
        int end = tokens.get(tokens.size() - 1).kind() == Token.Kind.SEMICOLON ? tokens.size() - 1 : tokens.size();
        if (first >= end || endOf(part, tokens, first) != end) {
            return Optional.empty();
        }
        String value =
                sql.substring(tokens.get(first).start(), tokens.get(end - 1).end());
        return Optional.of(
                new AlterColumn(tokens.get(table).text(), tokens.get(column).text(), part, value));
    }

    /** Returns the position after a type or default. A default may be NULL, which otherwise begins a constraint. */
    private static int endOf(Part part, Tokens tokens, int first) {
        int signed = tokens.get(first).isOther('-') || tokens.get(first).isOther('+') ? first + 1 : first;
        int from = part == Part.DEFAULT && tokens.areAt(signed, "NULL") ? signed + 1 : first;
        return tokens.find(from, tokens.size(), at -> tokens.isAnyAt(at, CONSTRAINTS) || endsColumn(tokens.get(at)));
    }

    private static boolean endsColumn(Token token) {
        return token.isOther(',') || token.isOther(')') || token.kind() == Token.Kind.SEMICOLON;
    }

    public AlterColumn withValue(String other) {
        return new AlterColumn(table, column, part, other);
    }

    /**
     * Returns a table's definition with this change.
     *
     * @param position that of the column, from 0
     */
    public String applyTo(String createTable, int position) {
        Tokens tokens = new Tokens(createTable);
        int name = tokens.find(0, tokens.size(), at -> tokens.get(at).isOther('(')) + 1;
        for (int i = 0; i < position; i++) {
            name = tokens.findComma(name, tokens.size()) + 1;
        }
        StringBuilder sql = new StringBuilder(createTable);
        if (part == Part.TYPE) {
            return replace(sql, tokens, name + 1, endOf(part, tokens, name + 1), value)
                    .toString();
        }
        int end = tokens.find(name, tokens.size(), at -> endsColumn(tokens.get(at)));
        boolean hasDefault = false;
        for (int at = end - 1; at > name; at--) { // backwards, so that earlier offsets stay valid
            if (tokens.areAt(at, "DEFAULT") && !tokens.areAt(at - 1, "SET")) { // a foreign key may SET DEFAULT
                replace(sql, tokens, at + 1, endOf(part, tokens, at + 1), value);
                hasDefault = true;
            }
        }
        return (hasDefault ? sql : replace(sql, tokens, end, end, "DEFAULT " + value)).toString();
    }

    /** Replaces a range of tokens, which may be empty, with the space before it. */
    private static StringBuilder replace(StringBuilder sql, Tokens tokens, int from, int to, String text) {
        int end = tokens.get(to - 1).end();
        String separator = tokens.get(to).start() == end && tokens.get(to).isName() ? " " : "";
        return sql.replace(tokens.get(from - 1).end(), end, " " + text + separator);
    }
}
