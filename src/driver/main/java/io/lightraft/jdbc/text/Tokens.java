package io.lightraft.jdbc.text;

import io.lightraft.jdbc.syntax.ParameterNumbers;
import io.lightraft.jdbc.syntax.SqlScanner;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The tokens of a statement, for rewriting it. Edits change the output, but not the words and brackets that were found.
 * The output numbers all parameters, so that an edit may repeat or reorder them.
 */
public final class Tokens {

    private static final Map<String, String> CLOSERS = Map.of("(", ")", "{", "}", "CASE", "END");

    /** The keywords that an operand must follow. */
    private static final Set<String> BEFORE_OPERAND =
            Set.of(("AND OR NOT IS IN BETWEEN LIKE GLOB ESCAPE COLLATE OVER CASE WHEN THEN ELSE SELECT DISTINCT ALL"
                            + " FROM WHERE HAVING ON BY SET RETURNING")
                    .split(" "));

    private static final class Token {
        // What was found. See the methods of the same names.
        String word = "";
        String name = "";
        int start;
        int end;
        int parameter;
        int parent;
        int partner = -1;

        // What is written for it, in this order. Edits change these.
        String spaceBefore = "";
        String output = "";
        boolean edited;
    }

    private static final Token NONE = new Token();

    private final List<Token> tokens = new ArrayList<>();
    private final ParameterNumbers parameters = new ParameterNumbers();
    private final String sql;

    public Tokens(String sql) {
        this.sql = sql;
        SqlScanner scanner = new SqlScanner(sql);
        int open = -1;
        while (scanner.next()) {
            open = add(newToken(scanner), open);
        }
    }

    private Token newToken(SqlScanner scanner) {
        String text = scanner.text();
        Token token = new Token();
        token.word = scanner.word();
        token.name = scanner.name();
        token.spaceBefore = sql.substring(end(size() - 1), scanner.start());
        token.start = scanner.start();
        token.end = scanner.end();
        token.parameter = scanner.kind() == SqlScanner.Kind.PARAMETER ? parameters.add(text) : 0;
        token.output = token.parameter == 0 ? text : "?" + token.parameter;
        return token;
    }

    /** Adds a token within the innermost open bracket, and returns the one that is open after it; -1 for none. */
    private int add(Token token, int open) {
        int index = size();
        token.parent = open;
        boolean isColumnNamedEnd = token.word.equals("END") && !endsOperand(index - 1);
        if (token.word.equals(CLOSERS.get(word(open))) && !isColumnNamedEnd) {
            token.partner = open;
            token.parent = parent(open);
            get(open).partner = index;
        }
        tokens.add(token);
        return CLOSERS.containsKey(token.word) ? index : token.parent;
    }

    private Token get(int index) {
        return index < 0 || index >= size() ? NONE : tokens.get(index);
    }

    public int size() {
        return tokens.size();
    }

    /** Returns the token in upper case, or "" if the index is out of range. */
    public String word(int index) {
        return get(index).word;
    }

    public boolean is(int index, String... words) {
        String word = word(index);
        for (String candidate : words) {
            if (word.equals(candidate)) {
                return true;
            }
        }
        return false;
    }

    /** Whether an operand may end with this token, so that the next one doesn't continue it. */
    private boolean endsOperand(int index) {
        String word = word(index);
        return !word.isEmpty()
                && !word.equals(".")
                && "(,;=<>!+-*/%|&~{".indexOf(word.charAt(0)) < 0
                && !BEFORE_OPERAND.contains(word);
    }

    /** Returns the token without its quotes. */
    public String name(int index) {
        return get(index).name;
    }

    /** Returns the position in the original SQL just after the token. */
    public int end(int index) {
        return get(index).end;
    }

    /** Returns tokens as they were written, with the comments between them; "" if the range is empty. */
    public String source(Range range) {
        return range.first > range.last ? "" : sql.substring(get(range.first).start, end(range.last));
    }

    /** Returns the number of the parameter, from 1, or 0 if the token is none. */
    public int parameter(int index) {
        return get(index).parameter;
    }

    /** Returns the opening parenthesis, brace or CASE that encloses the token, or -1. */
    public int parent(int index) {
        return tokens.get(index).parent;
    }

    /** Returns the bracket that matches this one, or -1. CASE and END count as brackets. */
    public int partner(int index) {
        return get(index).partner;
    }

    /** Returns the index after the token, or after its group if it opens one. */
    public int skip(int index) {
        return Math.max(index, partner(index)) + 1;
    }

    /** Returns the first of these words from {@code from} to before {@code to}, outside brackets, or -1. */
    public int find(int from, int to, String... words) {
        for (int i = from; i < to; i = skip(i)) {
            if (is(i, words)) {
                return i;
            }
        }
        return -1;
    }

    /** The tokens from {@code first} to {@code last}, inclusive. */
    public record Range(int first, int last) {}

    /** Splits what is between an opening parenthesis and its partner. */
    public List<Range> split(int open, String... separators) {
        List<Range> parts = new ArrayList<>();
        int close = partner(open);
        for (int from = open + 1; from < close; ) {
            int separator = find(from, close, separators);
            int end = separator < 0 ? close : separator;
            parts.add(new Range(from, end - 1));
            from = end + 1;
        }
        return parts;
    }

    public void replace(int index, String text) {
        replace(index, index, text);
    }

    /** Puts a text in the place of some tokens, with spaces where it might otherwise run into its neighbors. */
    public void replace(int first, int last, String text) {
        for (int i = first; i <= last; i++) {
            Token token = tokens.get(i);
            token.edited = true;
            token.output = i == first ? text : "";
            if (i > first) {
                token.spaceBefore = "";
            } else if (token.spaceBefore.isEmpty() && i > 0) {
                token.spaceBefore = " ";
            }
        }
        if (last + 1 < size() && get(last + 1).spaceBefore.isEmpty() && !is(last + 1, ")", ",")) {
            tokens.get(last + 1).spaceBefore = " ";
        }
    }

    /** Adds text after a token. */
    void append(int index, String text) {
        Token token = tokens.get(index);
        token.edited = true;
        token.output += text;
    }

    public String output(Range range) {
        StringBuilder output = new StringBuilder();
        for (int i = range.first; i <= range.last; i++) {
            Token token = tokens.get(i);
            output.append(i == range.first ? "" : token.spaceBefore).append(token.output);
        }
        return output.toString();
    }

    private boolean isEdited() {
        return tokens.stream().anyMatch(token -> token.edited);
    }

    /** Returns the rewritten SQL, or the original if nothing was edited. */
    public String output() {
        return isEdited() ? output(new Range(0, size() - 1)) : sql;
    }
}
