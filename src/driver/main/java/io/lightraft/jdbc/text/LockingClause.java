package io.lightraft.jdbc.text;

import io.lightraft.jdbc.syntax.Dialect;
import io.lightraft.jdbc.syntax.SqlScanner;
import java.util.List;
import java.util.Set;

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

    private static final Set<String> VERBS =
            Set.of("SELECT", "WITH", "INSERT", "REPLACE", "UPDATE", "DELETE", "EXPLAIN");

    /** After these tokens, "for" is a name. */
    private static final Set<String> BEFORE_NAME = Set.of(",", ".", "SELECT", "DISTINCT", "ALL", "FROM", "JOIN");

    private static final Set<String> CLAUSE_WORDS =
            Set.of("UPDATE", "NO", "KEY", "SHARE", "OF", ",", ".", "NOWAIT", "SKIP", "LOCKED", "WAIT");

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
        SqlScanner scanner = new SqlScanner(sql);
        if (!mayContainFor(sql) || !scanner.next() || !VERBS.contains(scanner.word())) {
            return new Parsed(sql, Lock.NONE);
        }
        String verb = scanner.word();
        StringBuilder rest = new StringBuilder();
        Lock lock = Lock.NONE;
        int copied = 0;
        String previous = verb;
        int previousEnd = scanner.end();
        while (scanner.next()) {
            String word = scanner.word();
            if (word.equals("FOR") && !BEFORE_NAME.contains(previous) && previousEnd >= copied) {
                Tokens clause = tokensAfterFor(sql, scanner.end());
                int end = end(clause);
                if (end != NO_CLAUSE) {
                    rest.append(sql, copied, previousEnd);
                    copied = scanner.end() + clause.end(end - 1);
                    lock = clause.is(end - 1, "NOWAIT") ? Lock.NOWAIT : Lock.WAIT;
                }
            }
            previous = word;
            previousEnd = scanner.end();
        }
        String without =
                copied == 0 ? sql : rest.append(sql, copied, sql.length()).toString();
        return new Parsed(without, verb.equals("EXPLAIN") ? Lock.NONE : lock);
    }

    /** Returns the tokens that may be a clause, and the next one. Those of a whole long text could fill the heap. */
    private static Tokens tokensAfterFor(String sql, int start) {
        SqlScanner scanner = new SqlScanner(sql, Dialect.SQLITE, start);
        boolean goesOn = scanner.next()
                && STRENGTHS.stream().anyMatch(words -> words.get(0).equals(scanner.word()));
        while (goesOn) {
            String word = scanner.word();
            boolean nameFollows = word.equals("OF") || word.equals(",") || word.equals(".");
            goesOn = scanner.next()
                    && (nameFollows
                            || CLAUSE_WORDS.contains(scanner.word())
                            || scanner.kind() == SqlScanner.Kind.NUMBER);
        }
        return new Tokens(sql.substring(start, scanner.end()));
    }

    /** Returns the position after the clause whose strength is the first token. */
    private static int end(Tokens tokens) {
        int at = 0;
        for (List<String> strength : STRENGTHS) {
            at = Math.max(at, skip(tokens, 0, strength));
        }
        if (at == 0) {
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
            at += tokens.word(at + 1).matches("[\\d.]+") ? 2 : 1;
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
