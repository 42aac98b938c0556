package io.lightraft.jdbc.syntax;

/** Whose rules apply where the two databases read one text differently: in brackets, typed literals and precedence. */
public enum Dialect {
    SQLITE,
    POSTGRESQL;

    static final int NONE = 0;
    static final int NOT = 3;
    private static final int SIGN = 14;

    /** Returns how tightly a prefix operator binds. To PostgreSQL, {@code ~a + 1} is {@code ~(a + 1)}. */
    int prefixPrecedence(String operator) {
        return switch (operator) {
            case "NOT" -> NOT;
            case "~" -> this == SQLITE ? SIGN : precedence(operator);
            default -> SIGN;
        };
    }

    /** Returns how tightly an infix or postfix operator binds, or 0 if the word is none. */
    public int precedence(String operator) {
        boolean isSqlite = this == SQLITE;
        return switch (operator) {
            case "OR" -> 1;
            case "AND" -> 2;
            case "IS", "IS NOT", "ISNULL", "NOTNULL" -> isSqlite ? 5 : 4;
            case "=", "==", "<>", "!=" -> 5;
            case "<", "<=", ">", ">=" -> 6;
            case "BETWEEN", "IN", "LIKE", "GLOB", "REGEXP", "MATCH" -> isSqlite ? 5 : 7;
            case "ILIKE" -> isSqlite ? NONE : 7;
            case "&", "|", "<<", ">>", "~", "~*", "!~", "!~*" -> 8;
            case "@>", "<@", "?", "?|", "?&" -> isSqlite ? NONE : 8;
            case "#>", "#>>" -> isSqlite ? NONE : 11;
            case "+", "-" -> 9;
            case "*", "/", "%" -> 10;
            case "||" -> isSqlite ? 11 : 8;
            case "->", "->>" -> 11; // what PostgreSQL would read differently, as in doc ->> 'n' + 1, is an error there
            case "AT TIME ZONE" -> 12;
            case "COLLATE" -> 13;
            case "::" -> 15;
            default -> NONE;
        };
    }
}
