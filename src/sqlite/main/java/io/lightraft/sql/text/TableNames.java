package io.lightraft.sql.text;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Locale;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Finds names in a statement. That includes single-quoted text where SQLite expects a table or a module. */
public final class TableNames {

    private static final Set<String> BEFORE_TABLE = Set.of("FROM", "JOIN", "INTO", "UPDATE", "USING");

    /** The keywords after which a comma no longer separates tables. */
    private static final Set<String> AFTER_TABLES = Set.of(
            "SELECT",
            "VALUES",
            "WHERE",
            "ON",
            "GROUP",
            "HAVING",
            "WINDOW",
            "ORDER",
            "LIMIT",
            "SET",
            "RETURNING",
            "USING");

    private TableNames() {}

    public static @Nullable Token find(String sql, Predicate<Token> wanted) {
        SqlLexer lexer = new SqlLexer(sql);
        Deque<Boolean> outer = new ArrayDeque<>();
        boolean amongTables = false;
        boolean tableComes = false;
        boolean afterName = false;
        boolean compares = false; // IS DISTINCT FROM
        for (Token token = lexer.next(); token != null; token = lexer.next()) {
            if ((token.isName() || tableComes && token.kind() == Token.Kind.STRING) && wanted.test(token)) {
                return token;
            }
            if (token.isOther('(')) {
                outer.push(amongTables);
                amongTables &= !afterName; // else these are arguments
                tableComes = amongTables;
            } else if (token.isOther(')')) {
                amongTables = !outer.isEmpty() && outer.pop();
                tableComes = false;
            } else if (token.kind() == Token.Kind.WORD) {
                String word = token.text().toUpperCase(Locale.ROOT);
                tableComes = BEFORE_TABLE.contains(word) && !compares;
                amongTables = (amongTables || word.equals("FROM") && !compares) && !AFTER_TABLES.contains(word)
                        || word.equals("JOIN");
                compares = word.equals("DISTINCT");
            } else {
                tableComes = token.isOther('.') || token.isOther(',') && amongTables;
            }
            afterName = token.isName() && !tableComes;
        }
        return null;
    }
}
