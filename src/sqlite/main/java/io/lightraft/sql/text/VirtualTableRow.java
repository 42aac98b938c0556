package io.lightraft.sql.text;

import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A virtual table that a dump inserts directly into the schema table, as {@code .dump} and {@code .recover} do. Its
 * shadow tables follow in the dump. No other write to the schema table is allowed.
 *
 * @param name the name of the virtual table
 * @param definition its CREATE VIRTUAL TABLE statement
 */
public record VirtualTableRow(String name, String definition) {

    private static final List<String> COLUMNS = List.of("type", "name", "tbl_name", "rootpage", "sql");
    private static final Set<String> SCHEMA = Set.of("sqlite_schema", "sqlite_master");

    /** Parses an INSERT of a virtual table into the schema table. Returns null for any other statement. */
    public static @Nullable VirtualTableRow of(String sql) {
        List<Token> tokens = SqlLexer.tokens(sql);
        int at = 3;
        if (tokens.size() < 15
                || !tokens.get(0).isWord("INSERT")
                || !tokens.get(1).isWord("INTO")
                || !SCHEMA.contains(tokens.get(2).text())) {
            return null;
        }
        if (tokens.get(at).isOther('(')) {
            for (int i = 0; i < COLUMNS.size(); i++) {
                if (at + 2 >= tokens.size() || !tokens.get(at + 1).isWord(COLUMNS.get(i))) {
                    return null;
                }
                at += 2;
            }
            at++;
        }
        String values = tokens.stream()
                .skip(at)
                .limit(14)
                .map(token ->
                        token.kind() == Token.Kind.STRING ? "s" : token.text().toLowerCase(Locale.ROOT))
                .collect(Collectors.joining());
        if (!values.matches("values\\(s,s,s,0,s\\);?")) {
            return null;
        }
        String name = tokens.get(at + 4).text();
        String definition = tokens.get(at + 10).text();
        boolean fits = tokens.get(at + 2).text().equals("table")
                && tokens.get(at + 6).text().equals(name)
                && isDefinition(definition, name);
        return fits ? new VirtualTableRow(name, definition) : null;
    }

    /** Whether a definition has the form that SQLite itself stores. With any other, SQLite finds the schema corrupt. */
    private static boolean isDefinition(String definition, String name) {
        List<Token> tokens = SqlLexer.tokens(definition);
        return definition.regionMatches(true, 0, "CREATE VIRTUAL TABLE ", 0, 21)
                && tokens.size() > 4
                && tokens.get(3).text().equalsIgnoreCase(name)
                && tokens.get(4).isWord("USING")
                && tokens.stream().noneMatch(token -> token.kind() == Token.Kind.SEMICOLON);
    }
}
