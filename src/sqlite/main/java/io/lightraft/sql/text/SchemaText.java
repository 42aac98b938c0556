package io.lightraft.sql.text;

import java.util.ArrayList;
import java.util.List;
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

    private static boolean endsTerm(Token token) {
        return token.isOther(',') || token.isOther(')');
    }
}
