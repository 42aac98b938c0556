package io.lightraft.jdbc.text;

import io.lightraft.jdbc.text.Tokens.Range;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** Finds where names, literals, calls, lists and arithmetic expressions begin and end. */
final class Operands {

    private static final Range NONE = new Range(0, -1);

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

    /** Whether an item of a select list ends with a name for its column. */
    boolean hasAlias(Range item) {
        int last = item.last();
        return last > item.first()
                && (isName(last) || (isText(last) && !tokens.is(last - 1, "X")))
                && tokens.endsOperand(last - 1)
                && !tokens.is(last, "ISNULL", "NOTNULL");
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

    /** Returns the names in a parenthesis. */
    List<String> names(int open) {
        return tokens.split(open, ",").stream()
                .map(name -> tokens.name(name.first()))
                .toList();
    }

    boolean opensArguments(int open) {
        return tokens.is(open, "(") && isName(open - 1) && tokens.endsOperand(open - 1);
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
