package io.lightraft.sql.text;

import java.time.Duration;

/**
 * A statement without its {@code FOR UPDATE} clauses, which SQLite doesn't know. See {@link ForUpdate}.
 */
public record LockingClause(String rest, Lock lock) {

    /** What a statement asks of the write lock. */
    public enum Lock {
        NONE,
        WAIT,
        NOWAIT
    }

    static LockingClause of(String sql, SqlHead head) {
        boolean explains = head.verb().equals("EXPLAIN");
        if (!head.verb().equals("SELECT") && !((head.countsRows() || explains) && AsciiCase.contains(sql, "select"))
                || !AsciiCase.contains(sql, "for")) {
            return new LockingClause(sql, Lock.NONE);
        }
        Tokens tokens = new Tokens(sql);
        StringBuilder rest = new StringBuilder();
        Lock lock = Lock.NONE;
        int copied = 0;
        for (ForUpdate clause : ForUpdate.in(tokens)) {
            rest.append(sql, copied, tokens.get(clause.start() - 1).end());
            copied = tokens.get(clause.end() - 1).end();
            lock = clause.timeout().filter(Duration::isZero).isPresent() ? Lock.NOWAIT : Lock.WAIT;
        }
        return new LockingClause(rest.append(sql, copied, sql.length()).toString(), explains ? Lock.NONE : lock);
    }
}
