package io.lightraft.backup.dump;

import io.lightraft.sql.connection.Queries;
import io.lightraft.sql.function.text.UnicodeCollation;
import io.lightraft.sql.schema.SchemaObject;
import io.lightraft.sql.text.AsciiCase;
import io.lightraft.sql.text.SqlLexer;
import io.lightraft.sql.text.Token;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Finds and replaces what only Lightraft has in the text of a definition. */
final class PlainSql {

    private static final Map<String, String> RENAMED = Map.of("unicode_lower", "lower", "unicode_upper", "upper");

    /** The arguments of printf for the last three groups of a UUID. */
    private static final String RANDOM_GROUPS =
            "random() & 0xfff, random() & 0x3fff | 0x8000, random() & 0xffffffffffff";

    private static final String MILLIS = "CAST((julianday('now') - 2440587.5) * 86400000 AS INTEGER)";

    /** The functions without arguments that SQLite's own can compute. */
    private static final Map<String, String> INLINED = Map.of(
            "uuid4",
                    "printf('%08x-%04x-4%03x-%04x-%012x', random() & 0xffffffff, random() & 0xffff, " + RANDOM_GROUPS
                            + ")",
            "uuid7",
                    "printf('%08x-%04x-7%03x-%04x-%012x', " + MILLIS + " >> 16, " + MILLIS + " & 0xffff, "
                            + RANDOM_GROUPS + ")");

    /** These aren't built in, but come with SQLite's modules for full-text search and R-trees. */
    private static final Pattern OF_MODULES =
            Pattern.compile("(fts|rtree|geopoly).*|match|matchinfo|snippet|offsets|optimize|highlight|bm25");

    private static final List<String> BEFORE_OPERAND =
            List.of("SELECT", "DISTINCT", "AS", "FROM", "WHERE", "AND", "OR", "ON", "OF", "BY", "WHEN", "THEN", "ELSE");

    private final Set<String> addedFunctions = new HashSet<>(INLINED.keySet());
    private final Set<String> tables = new HashSet<>();

    /** @param connection has Lightraft's functions */
    PlainSql(Connection connection, List<SchemaObject> schema) throws SQLException {
        String query = "SELECT name FROM pragma_function_list GROUP BY name HAVING NOT max(builtin)";
        addedFunctions.addAll(Queries.list(connection, query, row -> row.getString(1)));
        addedFunctions.removeIf(OF_MODULES.asMatchPredicate());
        schema.forEach(object -> tables.add(AsciiCase.lower(object.table())));
    }

    /** Replaces the collation and the functions for which SQLite has something similar. */
    String rewrite(String sql) {
        List<Token> tokens = SqlLexer.tokens(sql);
        StringBuilder result = new StringBuilder();
        int copied = 0;
        for (int i = 1; i < tokens.size(); i++) {
            Token token = tokens.get(i);
            String name = AsciiCase.lower(token.text());
            if (tokens.get(i - 1).isWord("COLLATE") && name.equalsIgnoreCase(UnicodeCollation.NAME)) {
                result.append(sql, copied, token.start())
                        .append(token.kind() == Token.Kind.WORD ? "NOCASE" : "\"NOCASE\"");
                copied = token.end();
            } else if (RENAMED.containsKey(name) && isCall(tokens, i)) {
                result.append(sql, copied, token.start()).append(RENAMED.get(name));
                copied = token.end();
            } else if (INLINED.containsKey(name)
                    && isCall(tokens, i)
                    && tokens.get(i + 2).isOther(')')) {
                result.append(sql, copied, token.start()).append(INLINED.get(name));
                copied = tokens.get(i + 2).end();
            }
        }
        return result.append(sql, copied, sql.length()).toString();
    }

    /** Whether a text calls a function that SQLite lacks. */
    boolean callsAddedFunction(String sql) {
        List<Token> tokens = SqlLexer.tokens(sql);
        return IntStream.range(1, tokens.size())
                .anyMatch(i -> isRegexpOperator(tokens, i)
                        || (isCall(tokens, i)
                                && addedFunctions.contains(
                                        AsciiCase.lower(tokens.get(i).text()))));
    }

    /** A column may have that name too, but doesn't stand between two operands. */
    private static boolean isRegexpOperator(List<Token> tokens, int at) {
        if (!tokens.get(at).isWord("REGEXP") || at + 1 == tokens.size()) {
            return false;
        }
        Token previous = tokens.get(tokens.get(at - 1).isWord("NOT") ? at - 2 : at - 1);
        Token next = tokens.get(at + 1);
        boolean followsOperand = previous.kind() == Token.Kind.OTHER
                ? previous.isOther(')')
                : BEFORE_OPERAND.stream().noneMatch(previous::isWord);
        return followsOperand && (next.isName() || next.kind() == Token.Kind.STRING);
    }

    /** A table may have the name of a function, and be followed by its columns. */
    private boolean isCall(List<Token> tokens, int at) {
        Token name = tokens.get(at);
        if (!name.isName() || at + 2 >= tokens.size() || !tokens.get(at + 1).isOther('(')) {
            return false;
        }
        boolean mayBeTable =
                Stream.of("TABLE", "VIEW", "ON", "INTO", "REFERENCES").anyMatch(tokens.get(at - 1)::isWord);
        return !mayBeTable || !tables.contains(AsciiCase.lower(name.text()));
    }
}
