package io.lightraft.sql.text;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/** Finds the tables that a definition writes to, or makes SQLite write to, when it is used later. */
public final class WrittenTables {

    private WrittenTables() {}

    /**
     * Returns the lower-case names of the tables: first the one that the index or trigger is on, then those that a
     * trigger's statements write to.
     *
     * @param definition CREATE INDEX or CREATE TRIGGER; any other statement gives an empty set
     */
    public static Set<String> of(String definition) {
        List<Token> tokens = SqlLexer.tokens(definition);
        Set<String> tables = new LinkedHashSet<>();
        if (tokens.isEmpty() || !tokens.get(0).isWord("CREATE")) {
            return tables;
        }
        int kind = 1;
        while (kind < tokens.size()
                && !tokens.get(kind).isWord("INDEX")
                && !tokens.get(kind).isWord("TRIGGER")) {
            if (kind++ == 3) {
                return tables;
            }
        }
        boolean withinBody = false;
        for (int i = kind + 1; i < tokens.size() - 1; i++) {
            Token token = tokens.get(i);
            if (tables.isEmpty() && token.isWord("ON")) {
                tables.add(name(tokens, i + 1));
            } else if (withinBody && isBeforeTable(tokens, i)) {
                tables.add(name(tokens, i + 1));
            }
            withinBody |= token.isWord("BEGIN");
        }
        return tables;
    }

    /**
     * Whether a written table's name comes next: after INTO, DELETE FROM, UPDATE or UPDATE OR IGNORE, but not after ON
     * CONFLICT DO UPDATE.
     */
    private static boolean isBeforeTable(List<Token> tokens, int at) {
        Token token = tokens.get(at);
        Token before = tokens.get(at - 1);
        return token.isWord("INTO")
                || token.isWord("FROM") && before.isWord("DELETE")
                || token.isWord("UPDATE")
                        && !before.isWord("DO")
                        && !tokens.get(at + 1).isWord("OR")
                || before.isWord("OR") && tokens.get(at - 2).isWord("UPDATE");
    }

    private static String name(List<Token> tokens, int at) {
        boolean qualified = at + 2 < tokens.size() && tokens.get(at + 1).isOther('.');
        return tokens.get(qualified ? at + 2 : at).text().toLowerCase(Locale.ROOT);
    }
}
