package io.lightraft.sql.text;

import java.util.List;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/** The tokens of a statement, for finding its clauses. Ranges exclude their end. Immutable. */
public final class Tokens {

    private final List<Token> tokens;
    private final Token beyond;

    public Tokens(String sql) {
        tokens = SqlLexer.tokens(sql);
        beyond = new Token(Token.Kind.SEMICOLON, sql, sql.length(), sql.length());
    }

    public int size() {
        return tokens.size();
    }

    /** Returns an empty semicolon for a position outside the statement. */
    public Token get(int at) {
        return at >= 0 && at < tokens.size() ? tokens.get(at) : beyond;
    }

    /** Returns a token's text in lower case, without quotes. */
    public String name(int at) {
        return AsciiCase.lower(get(at).text());
    }

    /** Whether SQLite accepts the token where it expects a name. */
    public boolean isName(int at) {
        return get(at).isName() || get(at).kind() == Token.Kind.STRING;
    }

    /** Whether these keywords follow each other from a position on. */
    public boolean areAt(int at, String... keywords) {
        for (int i = 0; i < keywords.length; i++) {
            if (!get(at + i).isWord(keywords[i])) {
                return false;
            }
        }
        return true;
    }

    public boolean isAnyAt(int at, String... keywords) {
        for (String keyword : keywords) {
            if (get(at).isWord(keyword)) {
                return true;
            }
        }
        return false;
    }

    /** Returns the position after a token, or after the closing parenthesis if the token opens one. */
    public int after(int at) {
        int depth = 0;
        int next = at;
        do {
            depth += nesting(next++);
        } while (depth > 0 && next < size());
        return next;
    }

    /** Returns the position after the parenthesis that is open at a position; 0 if none is. */
    public int startOfGroup(int at) {
        int depth = 0;
        for (int i = at - 1; i >= 0; i--) {
            depth += nesting(i);
            if (depth > 0) {
                return i + 1;
            }
        }
        return 0;
    }

    private int nesting(int at) {
        if (get(at).isOther('(')) {
            return 1;
        }
        return get(at).isOther(')') ? -1 : 0;
    }

    /** Returns the first matching position outside of parentheses, or the end of the range. */
    public int find(int from, int to, IntPredicate wanted) {
        for (int at = from; at < to; at = after(at)) {
            if (wanted.test(at)) {
                return at;
            }
        }
        return to;
    }

    /** Finds the first of some keywords. The operator IS DISTINCT FROM has none. */
    public int find(int from, int to, String... keywords) {
        return find(from, to, at -> isAnyAt(at, keywords) && !areAt(at - 1, "DISTINCT", "FROM"));
    }

    public int findComma(int from, int to) {
        return find(from, to, at -> get(at).isOther(','));
    }

    /** Finds the statement's first keyword, after any WITH clause. */
    public int verb() {
        return areAt(0, "WITH")
                ? find(
                        0,
                        size(),
                        at -> get(at - 1).isOther(')')
                                && isAnyAt(at, "SELECT", "VALUES", "INSERT", "REPLACE", "UPDATE", "DELETE"))
                : 0;
    }

    /** Whether a WITH clause at any depth defines a name, in lower case, and so hides a table of that name from queries. */
    public boolean definesCommonTable(String name) {
        return IntStream.range(0, size())
                .filter(at -> isName(at) && name(at).equals(name))
                .map(at -> get(at + 1).isOther('(') ? after(at + 1) : at + 1)
                .anyMatch(
                        as -> areAt(as, "AS") && (get(as + 1).isOther('(') || isAnyAt(as + 1, "MATERIALIZED", "NOT")));
    }

    /** Whether a range reads a table: with SELECT, or as in {@code x IN name}. */
    public boolean hasSubquery(int from, int to) {
        return IntStream.range(from, to)
                .anyMatch(at ->
                        areAt(at, "SELECT") || (areAt(at, "IN") && !get(at + 1).isOther('(')));
    }
}
