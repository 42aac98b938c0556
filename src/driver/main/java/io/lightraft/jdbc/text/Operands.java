package io.lightraft.jdbc.text;

import io.lightraft.jdbc.text.Tokens.Range;
import io.lightraft.jdbc.value.DeclaredType;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/** Finds where names, literals, calls, lists and arithmetic expressions begin and end. */
final class Operands {

    private static final Range NONE = new Range(0, -1);

    private static final Pattern NUMBER = Pattern.compile("[+-]?(\\d+\\.?\\d*|\\.\\d+)([eE][+-]?\\d+)?");

    private static final Set<String> CLAUSES =
            Set.of("FROM WHERE GROUP HAVING ORDER LIMIT UNION INTERSECT EXCEPT ON RETURNING ; )".split(" "));

    private final Tokens tokens;

    Operands(Tokens tokens) {
        this.tokens = tokens;
    }

    /** Returns the arithmetic expression that begins at a token, or an empty range if there is none. */
    Range startingAt(int first) {
        List<Range> terms = termsFrom(first, tokens.size());
        return terms.isEmpty()
                ? NONE
                : new Range(first, terms.get(terms.size() - 1).last());
    }

    /**
     * Returns the terms of the arithmetic expression that begins at a token, without the operators around them.
     *
     * @param last no further term is read once this token is reached
     */
    List<Range> termsFrom(int first, int last) {
        List<Range> terms = new ArrayList<>();
        int at = first;
        do {
            while (isOperator(at) && !tokens.is(at, ".")) {
                at++;
            }
            int after = afterTerm(at);
            if (after == at || after > tokens.size()) {
                return List.of();
            }
            terms.add(new Range(at, after - 1));
            at = after;
        } while (at <= last && isOperator(at));
        return terms;
    }

    /** Skips a name, constant, call, CASE or parenthesis. */
    private int afterTerm(int first) {
        boolean opens = tokens.partner(first) > first;
        if (!opens && !tokens.is(first, ".") && (!tokens.endsOperand(first) || tokens.partner(first) >= 0)) {
            return first;
        }
        int at = tokens.skip(tokens.is(first, "X") && isText(first + 1) ? first + 1 : first);
        if (tokens.is(first, ".") || tokens.isDigits(first)) {
            at += tokens.is(at, ".") ? 1 : 0;
            return tokens.is(at - 1, ".") && tokens.isDigits(at) ? at + 1 : at;
        }
        while (tokens.is(at, ".", "FILTER", "OVER") || opensArguments(at)) {
            at = tokens.skip(tokens.is(at, "(") ? at : at + 1);
        }
        return at;
    }

    /** Returns the arithmetic expression that ends at a token, or an empty range if there is none. */
    Range endingAt(int last) {
        if (!tokens.endsOperand(last)) {
            return NONE;
        }
        int first = startOfTerm(last);
        while (isOperator(first - 1)) {
            first--;
            if (tokens.endsOperand(first - 1)) {
                first = startOfTerm(first - 1);
            }
        }
        return new Range(first, last);
    }

    /** Returns the first token of the name, constant, call, CASE or parenthesis that ends at a token. */
    int startOfTerm(int last) {
        int first = tokens.partner(last) >= 0 ? Math.min(last, tokens.partner(last)) : last;
        if (tokens.is(first - 1, "FILTER", "OVER") && tokens.is(first - 2, ")")) {
            return startOfTerm(first - 2);
        }
        boolean isBlob = isText(first) && tokens.is(first - 1, "X");
        if (opensArguments(first) || isBlob || (tokens.is(first, ".") && tokens.isDigits(first - 1))) {
            first--;
        }
        while (tokens.is(first - 1, ".") && (isName(first - 2) || tokens.isDigits(first - 2))) {
            first -= 2;
        }
        return first;
    }

    /** Whether an item of a select list ends with a name for its column. */
    boolean hasAlias(Range item) {
        int last = item.last();
        return last > item.first()
                && (isName(last) || (isText(last) && !tokens.is(last - 1, "X")))
                && tokens.endsOperand(last - 1)
                && !tokens.is(last, "ISNULL", "NOTNULL");
    }

    Range withoutAlias(Range item) {
        if (!hasAlias(item)) {
            return item;
        }
        return new Range(item.first(), item.last() - (tokens.is(item.last() - 1, "AS") ? 2 : 1));
    }

    /** Whether the tokens are a name, with or without qualifiers. */
    boolean isQualifiedName(Range range) {
        return isName(range.first()) && lastName(range.first()) == range.last();
    }

    /** Returns the items of the list after SELECT, which may begin with DISTINCT. */
    List<Range> selected(int select) {
        return listAfter(tokens.is(select + 1, "DISTINCT", "ALL") ? select + 1 : select);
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
        return tokens.is(open, "(") && isName(open - 1) && tokens.endsOperand(open - 1);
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
