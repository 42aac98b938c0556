package io.lightraft.sql.text;

import io.lightraft.sql.text.Token.Kind;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A statement without its comments and its constants, which are private. Statements that differ only in these, or in the
 * lengths of their lists, have the same shape. The shape is still valid SQL if the statement was, with a {@code ?} for each constant and
 * parameter, so its query plan can be requested.
 *
 * @param whole false if the text was too long and was cut short
 */
public record StatementShape(String sql, boolean whole) {

    static final int MAX_CHARACTERS = 4_000;
    /** How many characters of a statement are read. A list of constants may go on for megabytes. */
    private static final int MAX_READ = 200_000;

    /** In a list they count as constants, or each mix of them would be a shape. */
    private static final List<String> CONSTANT_WORDS = List.of("NULL", "TRUE", "FALSE");

    /** Keywords that end an ORDER BY or GROUP BY, so that numbers are constants again. */
    private static final List<String> AFTER_BY =
            List.of("LIMIT", "HAVING", "UNION", "EXCEPT", "INTERSECT", "RETURNING");

    /** Further keywords that may follow a term of theirs. */
    private static final List<String> AFTER_TERM =
            List.of("ASC", "DESC", "COLLATE", "NULLS", "ORDER", "WINDOW", "ON", "FOR");

    /**
     * Returns the shape of a statement as the application wrote it; see {@link WrittenSql}.
     *
     * @param isInSchema whether a table or a column has a name; SQLite takes other text in double quotes for a value
     */
    public static StatementShape of(String given, Predicate<String> isInSchema) {
        return of(WrittenSql.of(given), isInSchema);
    }

    public static StatementShape of(WrittenSql written, Predicate<String> isInSchema) {
        StatementShape shape = ofText(written.text(), written.isCut(), isInSchema);
        return new StatementShape(written.label() + shape.sql, shape.whole);
    }

    static StatementShape ofText(String given, boolean isCut, Predicate<String> isInSchema) {
        boolean cut = isCut || given.length() > MAX_READ;
        String start = given.substring(0, Math.min(given.length(), MAX_READ));
        String sql = new Writer(ForeignConstants.emptied(start, cut, isInSchema), isInSchema).shape();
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

        private final String text;
        private final SqlLexer lexer;
        private final QuotedNames names;
        private final StringBuilder shape = new StringBuilder();
        private final Repetitions repetitions = new Repetitions(shape);

        private @Nullable Token before;
        private int depth;
        /** The depth of the current ORDER BY or GROUP BY, where numbers mean columns. */
        private int byDepth = OUTSIDE;

        /** Whether the last token was the FROM of IS DISTINCT FROM, which a value follows and no table. */
        private boolean afterDistinctFrom;

        Writer(String text, Predicate<String> isInSchema) {
            this.text = text;
            lexer = new SqlLexer(text);
            names = new QuotedNames(text, isInSchema);
        }

        String shape() {
            for (Token token = lexer.next(); token != null; token = lexer.next()) {
                Token end = isNumber(token) ? skipExponent(token) : token;
                repetitions.before(token);
                append(token, end);
                repetitions.after(before, token);
                trackClauses(token);
                afterDistinctFrom = token.isWord("FROM") && before != null && before.isWord("DISTINCT");
                before = end;
                if (shape.length() > 2 * MAX_CHARACTERS) {
                    break;
                }
            }
            repetitions.finish();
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
                dropSign();
                shape.append('?');
            } else {
                shape.append(text, first.start(), end.end());
            }
        }

        /** Removes the minus of {@code IN (-1)} and {@code a = -1}, but not that of {@code a -1}. */
        private void dropSign() {
            int sign = shape.length() - 1;
            if (sign < 2 || shape.charAt(sign) != '-') {
                return;
            }
            char previous = shape.charAt(shape.charAt(sign - 1) == ' ' ? sign - 2 : sign - 1);
            if ("(,=<>".indexOf(previous) >= 0) {
                shape.setLength(sign);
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
            } else if (byDepth != OUTSIDE && token.isAnyWord(AFTER_BY)) {
                byDepth = OUTSIDE;
            }
        }

        private boolean isConstant(Token token) {
            return switch (token.kind()) {
                case STRING -> afterDistinctFrom || !names.isName(token, before);
                case QUOTED -> !names.isName(token);
                case PARAMETER -> !isCast(token); // a longer list renumbers all that follow it
                case WORD -> token.isAnyWord(CONSTANT_WORDS) && beginsListedValue();
                case OTHER -> (isNumber(token) && !isColumnNumber(token)) || isBlob(token);
                case SEMICOLON -> false;
            };
        }

        /** The lexer takes the type of PostgreSQL's {@code a::date} for a parameter. */
        private boolean isCast(Token token) {
            return text.startsWith("::", token.start() - 1);
        }

        private boolean beginsListedValue() {
            return repetitions.isInList() && before != null && (before.isOther('(') || before.isOther(','));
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

        /** Whether a number is a whole term of ORDER BY or GROUP BY, unlike that of {@code ORDER BY 7 - a}. */
        private boolean isColumnNumber(Token number) {
            Token last = before;
            if (last == null || byDepth != depth || !(last.isWord("BY") || last.isOther(','))) {
                return false;
            }
            Token next =
                    SqlLexer.tokens(text, number.end(), 1).stream().findFirst().orElse(null);
            boolean endsTerm = next == null
                    || next.kind() == Kind.SEMICOLON
                    || next.isOther(',')
                    || next.isOther(')')
                    || next.isAnyWord(AFTER_TERM)
                    || next.isAnyWord(AFTER_BY);
            return endsTerm
                    && text.substring(number.start(), number.end()).chars().allMatch(Character::isDigit);
        }
    }
}
