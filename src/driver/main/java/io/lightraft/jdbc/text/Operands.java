package io.lightraft.jdbc.text;

import io.lightraft.jdbc.text.Tokens.Range;
import io.lightraft.jdbc.value.DeclaredType;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/** Finds where names, literals, calls and lists begin and end. It knows nothing of the operators between them. */
final class Operands {

    /** Stands for an operand that is part of a computation. */
    private static final Range COMPUTED = new Range(0, -1);

    private static final Pattern NUMBER = Pattern.compile("[+-]?(\\d+\\.?\\d*|\\.\\d+)([eE][+-]?\\d+)?");

    /** After these words a parenthesis groups, and after other names it holds a function's arguments. */
    private static final Set<String> BEFORE_GROUP =
            Set.of("AND OR NOT WHERE HAVING ON CASE WHEN THEN ELSE SELECT DISTINCT ALL BY RETURNING".split(" "));

    private static final Set<String> CLAUSES =
            Set.of("FROM WHERE GROUP HAVING ORDER LIMIT UNION INTERSECT EXCEPT ON RETURNING ; )".split(" "));

    private final Tokens tokens;

    Operands(Tokens tokens) {
        this.tokens = tokens;
    }

    /** Returns the operand that begins at a token, or an empty range if an operator continues it. */
    Range startingAt(int first) {
        int last = isName(first) ? lastName(first) : tokens.skip(first) - 1;
        if (isName(first) && tokens.is(last + 1, "(")) {
            last = tokens.skip(last + 1) - 1;
        }
        return last >= tokens.size() || isOperator(last + 1) ? COMPUTED : new Range(first, last);
    }

    /** Returns the operand that ends at a token, or an empty range if an operator precedes it. */
    Range endingAt(int last) {
        int first = tokens.partner(last) >= 0 ? tokens.partner(last) : last;
        boolean isBlob = isText(first) && tokens.is(first - 1, "X");
        if (opensArguments(first) || isBlob) {
            first--;
        }
        while (tokens.is(first - 1, ".") && isName(first - 2)) {
            first -= 2;
        }
        return first < 0 || isOperator(first - 1) ? COMPUTED : new Range(first, last);
    }

    /** Returns the items of the list after SELECT, SET or VALUES, up to the next clause. */
    List<Range> listAfter(int keyword) {
        List<Range> items = new ArrayList<>();
        int first = keyword + 1;
        int at = first;
        for (; at < tokens.size() && !startsClause(at); at = tokens.skip(at)) {
            if (tokens.is(at, ",")) {
                items.add(new Range(first, at - 1));
                first = at + 1;
            }
        }
        items.add(new Range(first, at - 1));
        return items;
    }

    boolean startsClause(int at) {
        return CLAUSES.contains(tokens.word(at)) && !tokens.is(at - 1, "DISTINCT");
    }

    /** Returns the last part of a qualified name. */
    int lastName(int first) {
        int last = first;
        while (tokens.is(last + 1, ".")) {
            last += 2;
        }
        return last;
    }

    /** Returns what is between an opening bracket and its partner. */
    Range inside(int open) {
        return new Range(open + 1, tokens.partner(open) - 1);
    }

    /** Returns the names in a parenthesis. */
    List<String> names(int open) {
        return tokens.split(open, ",").stream()
                .map(name -> tokens.name(name.first()))
                .toList();
    }

    boolean isParenthesized(Range range) {
        return range.first() < range.last()
                && tokens.is(range.first(), "(")
                && tokens.partner(range.first()) == range.last();
    }

    boolean opensArguments(int open) {
        return tokens.is(open, "(") && isName(open - 1) && !BEFORE_GROUP.contains(tokens.word(open - 1));
    }

    boolean opensQuery(int open) {
        return tokens.is(open, "(") && tokens.is(open + 1, "SELECT", "WITH", "VALUES");
    }

    /** Whether the tokens are one parameter, text or number. */
    boolean isConstant(Range range) {
        int first = range.first();
        if (first == range.last() && (tokens.parameter(first) > 0 || isText(first))) {
            return true;
        }
        return !isName(first) && NUMBER.matcher(tokens.source(range)).matches();
    }

    /** Returns the type to which a token is cast, if it is a constant and all that the CAST converts. */
    Optional<DeclaredType> castOfConstant(int at) {
        boolean isCast = tokens.is(at - 2, "CAST") && tokens.is(at + 1, "AS") && isConstant(new Range(at, at));
        return isCast
                ? Optional.of(DeclaredType.of(tokens.source(new Range(at + 2, tokens.partner(at - 1) - 1))))
                : Optional.empty();
    }

    boolean isText(int at) {
        String word = tokens.word(at);
        return word.length() > 1 && word.startsWith("'") && word.endsWith("'");
    }

    boolean isName(int at) {
        String word = tokens.word(at);
        return !word.isEmpty()
                && tokens.partner(at) < 0
                && (Character.isLetter(word.charAt(0)) || "_\"`[".indexOf(word.charAt(0)) >= 0);
    }

    boolean isOperator(int at) {
        return Comparisons.OPERATORS.contains(tokens.word(at));
    }
}
