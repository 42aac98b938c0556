package io.lightraft.jdbc.text;

import io.lightraft.jdbc.syntax.SqlScanner;

/** The kind of a statement, judged by its first word. Anything that is not certainly a read counts as a write. */
public enum SqlKind {
    /** Changes nothing, so it is safe to send twice. */
    READ,
    /** A read that takes the write lock if it is in a transaction: {@code SELECT … FOR UPDATE}. */
    LOCKING_READ,
    /** Begins or ends a transaction. */
    CONTROL,
    /** Sets, releases or rolls back to a savepoint. Outside a transaction, a savepoint begins one. */
    SAVEPOINT,
    /** Reads or changes a setting. Many PRAGMAs have no effect inside a transaction. */
    PRAGMA,
    /** Can't run within a transaction. */
    NO_TRANSACTION,
    WRITE;

    public static SqlKind of(String sql) {
        String first = firstWord(sql);
        SqlKind kind = switch (first) {
            case "WITH" -> ofWord(verbAfterWith(sql));
            case "ROLLBACK" -> hasWord(sql, "TO") ? SAVEPOINT : CONTROL;
            case "PRAGMA" -> Pragmas.kind(sql);
            default -> ofWord(first);
        };
        return kind == READ && LockingClause.isIn(sql) ? LOCKING_READ : kind;
    }

    /** Whether one statement certainly has no result set. SQLite reports what is invalid. */
    public static boolean givesNoRows(String sql) {
        String first = firstWord(sql);
        return switch (first.equals("WITH") ? verbAfterWith(sql) : first) {
            case "INSERT", "REPLACE", "UPDATE", "DELETE" -> !hasWord(sql, "RETURNING");
            case "CREATE", "ALTER", "DROP", "ANALYZE", "REINDEX", "VACUUM" -> true;
            case "BEGIN", "COMMIT", "END", "ROLLBACK", "SAVEPOINT", "RELEASE" -> true;
            case "PRAGMA" -> Pragmas.sets(sql);
            default -> false;
        };
    }

    public boolean isRead() {
        return this == READ || this == LOCKING_READ;
    }

    public boolean isWriteOrLock() {
        return this == WRITE || this == LOCKING_READ;
    }

    static boolean hasWord(String sql, String word) {
        SqlScanner scanner = new SqlScanner(sql);
        while (scanner.next()) {
            if (scanner.word().equals(word)) {
                return true;
            }
        }
        return false;
    }

    private static SqlKind ofWord(String word) {
        return switch (word) {
            case "SELECT", "VALUES", "EXPLAIN" -> READ;
            case "BEGIN", "COMMIT", "END" -> CONTROL;
            case "SAVEPOINT", "RELEASE" -> SAVEPOINT;
            case "VACUUM", "ATTACH", "DETACH" -> NO_TRANSACTION;
            default -> WRITE;
        };
    }

    /** Returns the first word of the SQL in upper case, or "" if there is none. */
    public static String firstWord(String sql) {
        SqlScanner scanner = new SqlScanner(sql);
        while (scanner.next()) {
            if (scanner.first() != ';') {
                return scanner.word();
            }
        }
        return "";
    }

    /** Returns the first verb outside parentheses: DELETE for {@code WITH x AS (SELECT …) DELETE …}. */
    private static String verbAfterWith(String sql) {
        SqlScanner scanner = new SqlScanner(sql);
        int depth = 0;
        boolean afterParenthesis = false; // elsewhere, REPLACE may be the name of a table
        while (scanner.next()) {
            depth += scanner.first() == '(' ? 1 : scanner.first() == ')' ? -1 : 0;
            String word = depth == 0 && afterParenthesis ? scanner.word() : "";
            if (word.matches("SELECT|VALUES|INSERT|REPLACE|UPDATE|DELETE")) {
                return word;
            }
            afterParenthesis = scanner.first() == ')';
        }
        return "";
    }
}
