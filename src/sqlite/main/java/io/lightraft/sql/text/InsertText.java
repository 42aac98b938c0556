package io.lightraft.sql.text;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The parts of an INSERT that decide who chooses its rowid, and where one can be added.
 *
 * @param columns the listed columns in lower case; null if there is no list
 * @param columnsEnd the offset of the list's closing parenthesis, or where a list would go
 * @param values the expressions of all rows after VALUES, one row after the other
 * @param oneRow whether it inserts exactly one row or fails: without WITH, SELECT, an upsert, OR REPLACE and OR IGNORE
 * @param valuesEnd the offset of the row's closing parenthesis, or the end of DEFAULT VALUES
 * @param parameters how many parameters it has
 * @param plainParameters whether all its parameters are written as {@code ?}
 */
public record InsertText(
        String sql,
        @Nullable List<String> columns,
        int columnsEnd,
        List<Value> values,
        boolean oneRow,
        int valuesEnd,
        int parameters,
        boolean plainParameters) {

    /**
     * One expression of a row.
     *
     * @param parameters how many parameters the statement has up to the end of this expression
     */
    public record Value(int start, int end, int parameters) {}

    /** Parses an INSERT or REPLACE. A malformed one is not {@link #oneRow}. */
    public static InsertText of(String sql) {
        return new Parser(sql).parse();
    }

    private static final class Parser {

        /** No expression ends with one of these. SQLite's error names the next token, so that must not change. */
        private static final String OPERATORS = "+-*/%|&~<>=";

        /** A statement with more values or columns is not analyzed, as they would fill the heap. */
        private static final int MAX_ITEMS = 1 << 19;

        private final String sql;
        private final SqlLexer lexer;
        private final List<Value> values = new ArrayList<>();
        private Token token;
        private int previousEnd;
        private int parameters;
        private boolean plainParameters = true;

        Parser(String sql) {
            this.sql = sql;
            lexer = new SqlLexer(sql);
            token = new Token(Token.Kind.OTHER, sql, 0, 0);
            next();
        }

        InsertText parse() {
            boolean plain = token.isWord("INSERT");
            while (!atEnd() && !accept("INTO")) {
                plain &= !token.isWord("REPLACE") && !token.isWord("IGNORE");
                next();
            }
            do {
                next();
            } while (accept('.') || accept("AS"));
            int columnsEnd = token.start();
            List<String> columns = null;
            if (accept('(')) {
                columns = new ArrayList<>();
                do {
                    columns.add(AsciiCase.lower(token.text()));
                    next();
                } while (columns.size() < MAX_ITEMS && accept(','));
                columnsEnd = token.start();
                plain &= accept(')');
            }
            if (accept("DEFAULT")) {
                plain &= columns == null && accept("VALUES");
            } else {
                plain &= accept("VALUES") && row();
                while (!values.isEmpty() && accept(',') && row()) {
                    plain = false;
                }
            }
            int valuesEnd = values.isEmpty() ? previousEnd : previousEnd - 1;
            plain &= atEnd() || token.isWord("RETURNING");
            while (!atEnd()) {
                next();
            }
            return new InsertText(sql, columns, columnsEnd, values, plain, valuesEnd, parameters, plainParameters);
        }

        private boolean row() {
            if (!accept('(')) {
                return false;
            }
            do {
                int start = token.start();
                if (token.isWord("DISTINCT") || token.isWord("ALL") || token.isOther('*')) {
                    return false; // not an expression, but it would pass as the argument of a function
                }
                for (int depth = 0; !atEnd() && (depth > 0 || !token.isOther(',') && !token.isOther(')')); next()) {
                    depth += token.isOther('(') ? 1 : token.isOther(')') ? -1 : 0;
                }
                if (start >= previousEnd || OPERATORS.indexOf(sql.charAt(previousEnd - 1)) >= 0) {
                    return false;
                }
                if (values.size() == MAX_ITEMS) {
                    values.clear();
                    return false;
                }
                values.add(new Value(start, previousEnd, parameters));
            } while (accept(','));
            return accept(')');
        }

        private boolean accept(String word) {
            return token.isWord(word) && next();
        }

        private boolean accept(char character) {
            return token.isOther(character) && next();
        }

        private boolean atEnd() {
            return token.kind() == Token.Kind.SEMICOLON;
        }

        private boolean next() {
            if (token.kind() == Token.Kind.PARAMETER) {
                parameters++;
                plainParameters &= token.text().equals("?");
            }
            previousEnd = token.end();
            Token next = lexer.next();
            token = next != null ? next : new Token(Token.Kind.SEMICOLON, sql, sql.length(), sql.length());
            return true;
        }
    }
}
