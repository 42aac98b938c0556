package io.lightraft.jdbc.text;

import java.util.List;

/**
 * Finds {@code FOR UPDATE} and its variants as the server does, to know which queries take the write lock, and to leave
 * the clause out where no lock is wanted.
 *
 * <pre>FOR {UPDATE | NO KEY UPDATE | SHARE | KEY SHARE} [OF name, …] [NOWAIT | SKIP LOCKED | WAIT seconds]</pre>
 */
public final class LockingClause {

    private enum Lock {
        NONE,
        WAIT,
        NOWAIT
    }

    /** A statement without its clauses, and what they asked for. */
    private record Parsed(String rest, Lock lock) {}

    private static final List<List<String>> STRENGTHS =
            List.of(List.of("UPDATE"), List.of("NO", "KEY", "UPDATE"), List.of("SHARE"), List.of("KEY", "SHARE"));

    private static final String[] VERBS = {"SELECT", "WITH", "INSERT", "REPLACE", "UPDATE", "DELETE", "EXPLAIN"};

    /** After these tokens, "for" is a name. */
    private static final String[] BEFORE_NAME = {",", ".", "SELECT", "DISTINCT", "ALL", "FROM", "JOIN"};

    private static final int NO_CLAUSE = -1;

    private LockingClause() {}

    static boolean isIn(String query) {
        return parse(query).lock != Lock.NONE;
    }

    /** Whether the query asks for the write lock, and would rather fail than wait for it. */
    public static boolean isNoWait(String query) {
        return parse(query).lock == Lock.NOWAIT;
    }

    public static String removeFrom(String query) {
        return parse(query).rest;
    }

    private static Parsed parse(String sql) {
        if (!mayContainFor(sql) || !SqlKind.hasWord(sql, "FOR")) {
            return new Parsed(sql, Lock.NONE);
        }
        Tokens tokens = new Tokens(sql);
        if (!tokens.is(0, VERBS)) {
            return new Parsed(sql, Lock.NONE);
        }
        StringBuilder rest = new StringBuilder();
        Lock lock = Lock.NONE;
        int copied = 0;
        for (int i = 1; i < tokens.size(); i++) {
            int end = tokens.is(i, "FOR") && !tokens.is(i - 1, BEFORE_NAME) ? end(tokens, i + 1) : NO_CLAUSE;
            if (end != NO_CLAUSE) {
                rest.append(sql, copied, tokens.end(i - 1));
                copied = tokens.end(end - 1);
                lock = tokens.is(end - 1, "NOWAIT") ? Lock.NOWAIT : Lock.WAIT;
            }
        }
        rest.append(sql, copied, sql.length());
        return new Parsed(rest.toString(), tokens.is(0, "EXPLAIN") ? Lock.NONE : lock);
    }

    /** Returns the position after the clause whose strength begins here. */
    private static int end(Tokens tokens, int start) {
        int at = start;
        for (List<String> strength : STRENGTHS) {
            at = Math.max(at, skip(tokens, start, strength));
        }
        if (at == start) {
            return NO_CLAUSE;
        }
        if (tokens.is(at, "OF")) {
            do {
                at += 2;
            } while (tokens.is(at, ",", "."));
            if (!isName(tokens.word(at - 1))) {
                return NO_CLAUSE;
            }
        }
        at = Math.max(skip(tokens, at, List.of("NOWAIT")), skip(tokens, at, List.of("SKIP", "LOCKED")));
        if (tokens.is(at, "WAIT")) {
            do {
                at++;
            } while (tokens.word(at).matches("\\d+|\\."));
        }
        return at == tokens.size() || tokens.is(at, ";", ")", "LIMIT", "FOR") ? at : NO_CLAUSE;
    }

    /** Returns the position after the words if they come next, and otherwise the same position. */
    private static int skip(Tokens tokens, int at, List<String> words) {
        for (int i = 0; i < words.size(); i++) {
            if (!tokens.is(at + i, words.get(i))) {
                return at;
            }
        }
        return at + words.size();
    }

    private static boolean isName(String word) {
        return word.matches("(?s)[A-Z_\"`\\[\\P{ASCII}].*");
    }

    /** A quick test that spares most queries the scanner. */
    private static boolean mayContainFor(String query) {
        for (int i = query.length() - "FOR ".length(); i > 0; i--) {
            char c = query.charAt(i);
            if ((c == 'f' || c == 'F') && query.regionMatches(true, i, "FOR", 0, 3)) {
                return true;
            }
        }
        return false;
    }
}
