package io.lightraft.sql.text;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Reads what SQLite's pragmas leave out of a definition, or report only as it was written. */
public final class SchemaText {

    /**
     * The parts of a CREATE INDEX.
     *
     * @param terms the indexed columns and expressions, without ASC and DESC
     * @param condition what follows WHERE in a partial index
     */
    public record Index(List<String> terms, @Nullable String condition) {

        /** For the index of a constraint, which has no definition of its own. */
        public static final Index NONE = new Index(List.of(), null);
    }

    /** How the condition of an index begins while CREATE INDEX CONCURRENTLY builds it. */
    public static final String UNFINISHED = " /* unfinished: ";

    private static final Set<String> CONSTANTS =
            Set.of("null", "true", "false", "current_time", "current_date", "current_timestamp");

    private SchemaText() {}

    /** Returns an expression for a column's declared default. There, and nowhere else, a lone name is a string. */
    public static String defaultValue(String declared) {
        List<Token> tokens = SqlLexer.tokens(declared);
        return tokens.size() == 1 && tokens.get(0).isName() && !CONSTANTS.contains(AsciiCase.lower(declared))
                ? Token.literal(tokens.get(0).text())
                : "(" + declared + "\n)"; // it may end with a comment
    }

    /** Splits a CREATE INDEX from sqlite_schema. */
    public static Index index(String sql) {
        List<Token> tokens = SqlLexer.tokens(sql);
        List<String> terms = new ArrayList<>();
        int next = 0;
        while (!tokens.get(next).isOther('(')) {
            next++;
        }
        while (!tokens.get(next++).isOther(')')) {
            int first = next;
            for (int depth = 0; depth > 0 || !endsTerm(tokens.get(next)); next++) {
                depth += tokens.get(next).isOther('(') ? 1 : tokens.get(next).isOther(')') ? -1 : 0;
            }
            Token last = tokens.get(next - 1);
            boolean ordered = next - 1 > first && (last.isWord("ASC") || last.isWord("DESC"));
            terms.add(sql.substring(
                    tokens.get(first).start(),
                    tokens.get(ordered ? next - 2 : next - 1).end()));
        }
        if (next == tokens.size() || !tokens.get(next).isWord("WHERE")) {
            return new Index(terms, null);
        }
        Token last = tokens.get(tokens.size() - 1);
        int end = last.kind() == Token.Kind.SEMICOLON ? last.start() : last.end();
        return new Index(terms, sql.substring(tokens.get(next).end(), end));
    }

    /** Returns the table of an ALTER TABLE … DROP. That word is reserved, so no other form of ALTER TABLE has it. */
    public static Optional<String> tableThatLosesColumn(SqlText text) {
        boolean dropsColumn = text.kind() == SqlText.Kind.WRITE
                && text.head().verb().equals("ALTER")
                && SqlLexer.tokens(text.sql()).stream().anyMatch(token -> token.isWord("DROP"));
        return dropsColumn ? Optional.ofNullable(text.head().table()) : Optional.empty();
    }

    /** Returns the new name in an ALTER TABLE … RENAME TO. */
    public static Optional<String> newNameOfTable(String sql) {
        Tokens tokens = new Tokens(sql);
        int to = tokens.find(0, tokens.size(), "TO");
        return tokens.areAt(to - 1, "RENAME", "TO")
                ? Optional.of(tokens.get(to + 1).text())
                : Optional.empty();
    }

    /** Returns the index of a CREATE INDEX IF NOT EXISTS without CONCURRENTLY. */
    public static Optional<String> indexUnlessItExists(SqlText text) {
        SqlHead head = text.head();
        if (text.kind() != SqlText.Kind.WRITE
                || !head.verb().equals("CREATE")
                || !head.word().equals("INDEX")) {
            return Optional.empty();
        }
        Tokens tokens = new Tokens(text.sql());
        int index = tokens.find(0, tokens.size(), "INDEX");
        return tokens.areAt(index + 1, "IF", "NOT", "EXISTS") ? Optional.ofNullable(head.table()) : Optional.empty();
    }

    /** Returns the name that follows ON in a CREATE INDEX. */
    public static Optional<String> indexedTable(String sql) {
        return SqlLexer.tokens(sql).stream()
                .dropWhile(token -> !token.isWord("ON"))
                .skip(1)
                .findFirst()
                .map(Token::text);
    }

    /** Returns a CREATE INDEX as SQLite stores it, without IF NOT EXISTS and the database. Empty if it has no ON. */
    public static Optional<String> storedIndex(String sql) {
        List<Token> tokens = SqlLexer.tokens(sql).stream()
                .filter(token -> token.kind() != Token.Kind.SEMICOLON)
                .toList();
        for (int i = 1; i < tokens.size(); i++) {
            if (tokens.get(i).isWord("ON")) {
                String kind = tokens.get(1).isWord("UNIQUE") ? "CREATE UNIQUE INDEX " : "CREATE INDEX ";
                int end = tokens.get(tokens.size() - 1).end();
                return Optional.of(kind + sql.substring(tokens.get(i - 1).start(), end));
            }
        }
        return Optional.empty();
    }

    /** Returns the definition of an index with the same terms and condition, which is not unique. */
    public static String renamedIndex(String sql, String name, String table) {
        Token terms = SqlLexer.tokens(sql).stream()
                .filter(token -> token.isOther('('))
                .findFirst()
                .orElseThrow();
        return "CREATE INDEX " + Token.quoted(name) + " ON " + Token.quoted(table) + sql.substring(terms.start());
    }

    /** Returns the definition of an index for another table with the same columns. */
    public static String movedIndex(String sql, boolean isUnique, String name, String table) {
        StringBuilder moved = new StringBuilder(renamedIndex(sql, name, table));
        Tokens tokens = new Tokens(moved.toString());
        for (int at = tokens.size() - 2; at > 0; at--) { // its condition may qualify the columns
            if (tokens.isName(at) && tokens.get(at + 1).isOther('.')) {
                moved.replace(tokens.get(at).start(), tokens.get(at + 1).end(), " ");
            }
        }
        return moved.insert("CREATE ".length(), isUnique ? "UNIQUE " : "").toString();
    }

    /** Returns the name in a complete DROP INDEX for the main database. Empty for any other text. */
    public static Optional<String> droppedIndex(String sql) {
        List<Token> tokens = SqlLexer.tokens(sql).stream()
                .filter(token -> token.kind() != Token.Kind.SEMICOLON)
                .toList();
        if (tokens.size() < 3 || !tokens.get(0).isWord("DROP") || !tokens.get(1).isWord("INDEX")) {
            return Optional.empty();
        }
        int at = 2;
        if (tokens.size() > at + 2
                && tokens.get(at).isWord("IF")
                && tokens.get(at + 1).isWord("EXISTS")) {
            at += 2;
        }
        if (tokens.size() > at + 2
                && tokens.get(at).text().equalsIgnoreCase("main")
                && tokens.get(at + 1).isOther('.')) {
            at += 2;
        }
        return at == tokens.size() - 1 ? Optional.of(tokens.get(at).text()) : Optional.empty();
    }

    /** Returns a CREATE INDEX CONCURRENTLY without that word. Empty for any other text, also if an index has that name. */
    public static Optional<String> withoutConcurrently(String sql) {
        List<Token> tokens = SqlLexer.tokens(sql);
        int at = tokens.size() > 1 && tokens.get(1).isWord("UNIQUE") ? 3 : 2;
        boolean hasWord = tokens.size() > at + 1
                && tokens.get(0).isWord("CREATE")
                && tokens.get(at - 1).isWord("INDEX")
                && tokens.get(at).isWord("CONCURRENTLY");
        if (!hasWord || tokens.get(at + 1).isWord("ON") || tokens.get(at + 1).isOther('.')) {
            return Optional.empty();
        }
        return Optional.of(sql.substring(0, tokens.get(at).start())
                + sql.substring(tokens.get(at + 1).start()));
    }

    private static boolean endsTerm(Token token) {
        return token.isOther(',') || token.isOther(')');
    }
}
