package io.lightraft.sql.text;

import java.util.List;

/**
 * A statement without its {@code FOR UPDATE} clauses, which SQLite doesn't know. There is one lock for the whole
 * database, so all strengths mean the same, and {@code SKIP LOCKED} waits: then no row is locked by anybody else.
 *
 * <pre>FOR {UPDATE | NO KEY UPDATE | SHARE | KEY SHARE} [OF name, …] [NOWAIT | SKIP LOCKED]</pre>
 */
public record LockingClause(String rest, Lock lock) {

    /** What a statement asks of the write lock. */
    public enum Lock {
        NONE,
        WAIT,
        NOWAIT
    }

    private static final List<List<String>> STRENGTHS =
            List.of(List.of("UPDATE"), List.of("NO", "KEY", "UPDATE"), List.of("SHARE"), List.of("KEY", "SHARE"));

    /** After these words, "for" is a name. */
    private static final List<String> BEFORE_NAME = List.of("SELECT", "DISTINCT", "ALL", "FROM", "JOIN");

    static LockingClause of(String sql, SqlHead head) {
        boolean explains = head.verb().equals("EXPLAIN");
        if (!head.verb().equals("SELECT") && !((head.countsRows() || explains) && AsciiCase.contains(sql, "select"))
                || !AsciiCase.contains(sql, "for")) {
            return new LockingClause(sql, Lock.NONE);
        }
        List<Token> tokens = SqlLexer.tokens(sql);
        StringBuilder rest = new StringBuilder();
        Lock lock = Lock.NONE;
        int copied = 0;
        for (int i = 1; i < tokens.size(); i++) {
            int end = tokens.get(i).isWord("FOR") && !isName(tokens.get(i - 1)) ? end(tokens, i + 1) : 0;
            if (end > 0) {
                Token last = tokens.get(end - 1);
                rest.append(sql, copied, tokens.get(i - 1).end());
                copied = last.end();
                lock = last.isWord("NOWAIT") ? Lock.NOWAIT : Lock.WAIT;
            }
        }
        return new LockingClause(rest.append(sql, copied, sql.length()).toString(), explains ? Lock.NONE : lock);
    }

    private static boolean isName(Token before) {
        return before.isOther(',')
                || before.isOther('.')
                || BEFORE_NAME.stream().anyMatch(before::isWord);
    }

    /** Returns the position after the clause whose strength begins here, or 0 if there is no such clause. */
    private static int end(List<Token> tokens, int start) {
        int at = STRENGTHS.stream()
                .mapToInt(words -> skip(tokens, start, words))
                .max()
                .orElse(start);
        if (at == start) {
            return 0;
        }
        if (skip(tokens, at, List.of("OF")) > at) {
            do {
                at += 2;
            } while (at < tokens.size()
                    && (tokens.get(at).isOther(',') || tokens.get(at).isOther('.')));
            if (at > tokens.size() || !tokens.get(at - 1).isName()) {
                return 0;
            }
        }
        at = Math.max(skip(tokens, at, List.of("NOWAIT")), skip(tokens, at, List.of("SKIP", "LOCKED")));
        boolean ends = at == tokens.size()
                || tokens.get(at).isOther(')')
                || tokens.get(at).isWord("LIMIT")
                || tokens.get(at).isWord("FOR");
        return ends ? at : 0;
    }

    /** Returns the position after the words if they come next, and otherwise the same position. */
    private static int skip(List<Token> tokens, int at, List<String> words) {
        for (int i = 0; i < words.size(); i++) {
            if (at + i >= tokens.size() || !tokens.get(at + i).isWord(words.get(i))) {
                return at;
            }
        }
        return at + words.size();
    }
}
