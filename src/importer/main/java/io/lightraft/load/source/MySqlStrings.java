package io.lightraft.load.source;

import io.lightraft.sql.text.Token;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads and writes the string literals of MySQL and MariaDB, in which a backslash is an escape. */
final class MySqlStrings {

    static final String LITERAL = "'(?:[^'\\\\]++|''|\\\\.)*+'";

    /** A quoted name, or a literal that may follow its character set. */
    private static final Pattern NAME_OR_LITERAL = Pattern.compile("(?s)`[^`]*+`|(?:\\b_\\w+)?(" + LITERAL + ")");

    private static final Pattern ESCAPE = Pattern.compile("(?s)''|\\\\.");

    private MySqlStrings() {}

    static String literal(String text) {
        return Token.literal(text.replace("\\", "\\\\"));
    }

    /** Returns the contents of all literals in an expression. */
    static List<String> contents(String sql) {
        return NAME_OR_LITERAL
                .matcher(sql)
                .results()
                .filter(match -> match.group(1) != null)
                .map(MySqlStrings::content)
                .toList();
    }

    /** Replaces each literal by what a function makes of its content. */
    static String rewrite(String sql, UnaryOperator<String> writer) {
        return NAME_OR_LITERAL
                .matcher(sql)
                .replaceAll(match -> Matcher.quoteReplacement(
                        match.group(1) == null ? match.group() : writer.apply(content(match))));
    }

    private static String content(MatchResult match) {
        String literal = match.group(1);
        return unescape(literal.substring(1, literal.length() - 1));
    }

    static String unescape(String text) {
        return ESCAPE.matcher(text).replaceAll(escape -> switch (escape.group().charAt(1)) {
            case '0' -> "\0";
            case 'b' -> "\b";
            case 'n' -> "\n";
            case 'r' -> "\r";
            case 't' -> "\t";
            case 'Z' -> "\032";
            default -> Matcher.quoteReplacement(escape.group().substring(1));
        });
    }
}
