package io.lightraft.sql.text;

import io.lightraft.sql.text.Token.Kind;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A statement without its comments and its constants, which are private. Statements that differ only in these have the
 * same shape. The shape is still valid SQL, with a {@code ?} for each constant, so its query plan can be requested.
 *
 * @param whole false if the text was too long and was cut short
 */
public record StatementShape(String sql, boolean whole) {

    static final int MAX_CHARACTERS = 4_000;
    /** How many characters of a statement are read. A list of constants may go on for megabytes. */
    private static final int MAX_READ = 200_000;

    /** Keywords that are followed by a name, however it is quoted. */
    private static final Set<String> BEFORE_NAMES = Set.of("AS", "FROM", "JOIN", "INTO", "UPDATE", "TABLE", "COLLATE");

    /**
     * Keywords that are followed by a value. SQLite treats double-quoted text as a value if no column has that name.
     */
    private static final Set<String> BEFORE_VALUES = Set.of("LIKE", "GLOB", "MATCH", "REGEXP", "BETWEEN", "IS");

    /** Keywords that end an ORDER BY or GROUP BY, so that numbers are constants again. */
    private static final List<String> AFTER_BY =
            List.of("LIMIT", "HAVING", "UNION", "EXCEPT", "INTERSECT", "RETURNING");

    public static StatementShape of(String given) {
        boolean cut = given.length() > MAX_READ;
        String sql = new Writer(cut ? given.substring(0, MAX_READ) : given).shape();
        boolean whole = !cut && sql.length() <= MAX_CHARACTERS;
        return new StatementShape(whole ? sql : shorten(sql), whole);
    }

    private static String shorten(String sql) {
        int end = Math.min(sql.length(), MAX_CHARACTERS);
        boolean splitsPair = end > 0 && Character.isHighSurrogate(sql.charAt(end - 1));
        return sql.substring(0, splitsPair ? end - 1 : end);
    }

    /** Builds the shape in one pass over the text. */
    private static final class Writer {

        /** The depth of a clause that is not open. */
        private static final int OUTSIDE = -1;

        /** Two or more placeholders in parentheses. */
        private static final Pattern PLACEHOLDERS = Pattern.compile("\\(\\s*\\?(?:\\s*,\\s*\\?)++\\s*\\)");

        private final String text;
        private final SqlLexer lexer;
        private final StringBuilder shape = new StringBuilder();
        private @Nullable Token before;
        private int depth;
        /** The depth of the current ORDER BY or GROUP BY, where numbers mean columns. */
        private int byDepth = OUTSIDE;
        /** The depth of the current VALUES or IN, which lists follow. */
        private int listDepth = OUTSIDE;
        /** Whether the last token was the FROM of IS DISTINCT FROM, which a value follows and no table. */
        private boolean afterDistinctFrom;

        Writer(String text) {
            this.text = text;
            lexer = new SqlLexer(text);
        }

        String shape() {
            for (Token token = lexer.next(); token != null; token = lexer.next()) {
                Token end = isNumber(token) ? skipExponent(token) : token;
                append(token, end);
                trackClauses(token);
                if (closesList(token)) {
                    collapseList();
                }
                afterDistinctFrom = token.isWord("FROM") && before != null && before.isWord("DISTINCT");
                before = end;
                if (shape.length() > 2 * MAX_CHARACTERS) {
                    break;
                }
            }
            return shape.toString();
        }

        /** Appends the text from one token to another, or a placeholder if that is a constant. */
        private void append(Token first, Token end) {
            Token last = before;
            boolean constant = isConstant(first);
            boolean followsPoint = last != null && last.isOther('.') && last.end() == first.start();
            if (constant && followsPoint) {
                shape.setLength(shape.length() - 1); // the point belongs to the number, as in .5
            }
            boolean followsGap = last != null && last.end() < first.start();
            if (followsGap && !shape.isEmpty()) {
                shape.append(' ');
            }
            if (constant) {
                shape.append('?');
            } else {
                shape.append(text, first.start(), end.end());
            }
        }

        /** Returns the last token of a number. The lexer splits a number at the sign of its exponent. */
        private Token skipExponent(Token number) {
            int end = number.end();
            boolean isHex = text.startsWith("0x", number.start()) || text.startsWith("0X", number.start());
            boolean endsWithE = "eE".indexOf(text.charAt(end - 1)) >= 0;
            boolean signedDigitFollows = end + 1 < text.length()
                    && "+-".indexOf(text.charAt(end)) >= 0
                    && Character.isDigit(text.charAt(end + 1));
            if (isHex || !endsWithE || !signedDigitFollows) {
                return number;
            }
            lexer.next(); // the sign
            Token rest = lexer.next();
            return rest == null ? number : rest;
        }

        private void trackClauses(Token token) {
            if (token.isOther('(')) {
                depth++;
            } else if (token.isOther(')')) {
                depth--;
                if (byDepth > depth) {
                    byDepth = OUTSIDE;
                }
            } else if (token.isWord("BY")) {
                byDepth = depth;
            } else if (token.isWord("VALUES") || token.isWord("IN")) {
                listDepth = depth;
            } else if (!token.isOther(',')) {
                if (listDepth == depth) {
                    listDepth = OUTSIDE;
                }
                if (byDepth != OUTSIDE && AFTER_BY.stream().anyMatch(token::isWord)) {
                    byDepth = OUTSIDE;
                }
            }
        }

        private boolean isConstant(Token token) {
            if (token.kind() == Kind.STRING) {
                return afterDistinctFrom || !follows(BEFORE_NAMES);
            } else if (token.kind() == Kind.QUOTED) {
                return text.charAt(token.start()) == '"' && isWhereAValueStands(token);
            }
            boolean isNumericValue = isNumber(token) && !isColumnNumber();
            return isNumericValue || isBlob(token);
        }

        private boolean isNumber(Token token) {
            return token.kind() == Kind.OTHER && Character.isDigit(text.charAt(token.start()));
        }

        /** Looks at the opening quote, as a statement that was cut short may lack the closing one. */
        private boolean isBlob(Token token) {
            return token.kind() == Kind.OTHER
                    && token.end() - token.start() > 1
                    && text.charAt(token.start() + 1) == '\'';
        }

        private boolean isColumnNumber() {
            Token last = before;
            if (last == null || byDepth != depth) {
                return false;
            }
            return last.isWord("BY") || last.isOther(',');
        }

        /** Whether a double-quoted token is a value, as in {@code a = "Bob"}, but not in {@code a = "t"."b"}. */
        private boolean isWhereAValueStands(Token token) {
            Token last = before;
            boolean isQualifier = token.end() < text.length() && text.charAt(token.end()) == '.';
            if (last == null || isQualifier) {
                return false;
            }
            boolean beginsElement = last.isOther('(') || last.isOther(',');
            boolean inList = listDepth >= 0 && depth == listDepth + 1 && beginsElement;
            boolean followsOperator = "=<>|".indexOf(text.charAt(last.end() - 1)) >= 0;
            return inList || afterDistinctFrom || follows(BEFORE_VALUES) || followsOperator;
        }

        private boolean follows(Set<String> words) {
            Token last = before;
            return last != null
                    && last.kind() == Kind.WORD
                    && words.contains(last.text().toUpperCase(Locale.ROOT));
        }

        private boolean closesList(Token token) {
            return listDepth >= 0 && depth == listDepth && token.isOther(')');
        }

        /** Shortens {@code IN (?, ?, ?)} to one value, and {@code VALUES (?, ?), (?, ?)} to one row. */
        private void collapseList() {
            int open = shape.lastIndexOf("(");
            String list = shape.substring(open);
            if (PLACEHOLDERS.matcher(list).matches() && endsWithWord(open, "IN")) {
                shape.setLength(open);
                shape.append("(?)");
            }
            String row = shape.substring(open);
            String earlier = shape.substring(0, open).stripTrailing();
            if (earlier.endsWith(row + ",")) {
                shape.setLength(earlier.length() - 1);
            }
        }

        private boolean endsWithWord(int end, String word) {
            String head =
                    shape.substring(Math.max(0, end - word.length() - 2), end).strip();
            return head.regionMatches(true, head.length() - word.length(), word, 0, word.length());
        }
    }
}
