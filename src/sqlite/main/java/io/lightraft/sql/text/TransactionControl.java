package io.lightraft.sql.text;

import java.util.Arrays;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * What a statement does to its session's transaction: begin or end it, or work on a savepoint.
 *
 * @param text the name of the savepoint, as it was typed; empty if there is none
 */
public record TransactionControl(Kind kind, String text) {

    private static final String NAME = "(?!TO\\b)[^ !]+";
    private static final String TRANSACTION = "( TRANSACTION( " + NAME + ")?)?";

    private static final String SESSION_ISOLATION = "SET SESSION CHARACTERISTICS AS TRANSACTION ISOLATION LEVEL ";

    /** The kinds of control statement, each with its grammar. */
    public enum Kind {
        /** Begins a transaction that never writes. This is libSQL's syntax, not SQLite's. */
        BEGIN_READONLY("BEGIN( TRANSACTION)? READONLY"),
        /** Begins a transaction that takes its snapshot and the write lock only when it needs them. */
        BEGIN("BEGIN( DEFERRED)?" + TRANSACTION),
        /** Begins a transaction that takes the write lock at once. */
        BEGIN_IMMEDIATE("BEGIN (IMMEDIATE|EXCLUSIVE)" + TRANSACTION),
        /** Begins a transaction that writes without the write lock, and is checked when it commits. */
        BEGIN_CONCURRENT("BEGIN CONCURRENT" + TRANSACTION),
        /** Begins a transaction that locks rows. */
        BEGIN_READ_COMMITTED("BEGIN( TRANSACTION)? ISOLATION LEVEL READ COMMITTED"),
        /** The same, for a client that renews a lease on its locks while it is idle. */
        BEGIN_WITH_LEASE("BEGIN( TRANSACTION)? ISOLATION LEVEL READ COMMITTED WITH LEASE"),
        RENEW_LEASE("RENEW LEASE"),
        /** Sets the isolation of a plain BEGIN, and of writes outside of transactions. */
        SESSION_READ_COMMITTED(SESSION_ISOLATION + "READ COMMITTED"),
        SESSION_SERIALIZABLE(SESSION_ISOLATION + "SERIALIZABLE"),
        /** Makes the open transaction concurrent, and releases its write lock. */
        SET_CONCURRENT("SET TRANSACTION CONCURRENT"),
        COMMIT("(COMMIT|END)" + TRANSACTION),
        ROLLBACK("ROLLBACK" + TRANSACTION),
        SAVEPOINT("SAVEPOINT " + NAME),
        RELEASE("RELEASE( SAVEPOINT)? " + NAME),
        ROLLBACK_TO("ROLLBACK" + TRANSACTION + " TO( SAVEPOINT)? " + NAME),
        /** Any other statement, including a malformed control statement, for which SQLite reports the error. */
        NONE(".*");

        private final Pattern form;

        Kind(String form) {
            this.form = Pattern.compile(form);
        }

        private boolean namesSavepoint() {
            return this == SAVEPOINT || this == RELEASE || this == ROLLBACK_TO;
        }
    }

    static final TransactionControl NOTHING = new TransactionControl(Kind.NONE, "");

    /** More than any control statement has. */
    private static final int MAX_TOKENS = 32;

    private static final Set<String> FIRST_WORDS =
            Set.of("BEGIN", "COMMIT", "END", "ROLLBACK", "SAVEPOINT", "RELEASE", "SET", "RENEW");

    public static TransactionControl parse(String sql) {
        Token first = new SqlLexer(sql).next();
        if (first == null || !FIRST_WORDS.contains(upperCase(first))) {
            return NOTHING; // without reading the rest, which may be long
        }
        Token[] tokens = SqlLexer.tokens(sql).stream()
                .filter(token -> token.kind() != Token.Kind.SEMICOLON)
                .limit(MAX_TOKENS)
                .toArray(Token[]::new);
        String words = Arrays.stream(tokens).map(TransactionControl::upperCase).collect(Collectors.joining(" "));
        Kind kind = Arrays.stream(Kind.values())
                .filter(some -> some.form.matcher(words).matches())
                .findFirst()
                .orElse(Kind.NONE);
        return new TransactionControl(kind, kind.namesSavepoint() ? tokens[tokens.length - 1].text() : "");
    }

    /** Normalizes a token for matching: a word to upper case, a quoted name to "name", anything else to "!". */
    private static String upperCase(Token token) {
        return switch (token.kind()) {
            case WORD -> token.text().toUpperCase(Locale.ROOT);
            case QUOTED, STRING -> "name";
            default -> "!";
        };
    }

    /** Whether the statement is a SAVEPOINT, RELEASE or ROLLBACK TO. */
    public boolean isSavepoint() {
        return kind.namesSavepoint();
    }

    /** Returns the savepoint's name with ASCII letters in lower case, since SQLite ignores their case. */
    public String savepoint() {
        return AsciiCase.lower(text);
    }

    /** Whether the statement begins a transaction if none is open. */
    public boolean opens() {
        return isBegin() || kind == Kind.SAVEPOINT;
    }

    /** Whether the statement is a COMMIT or ROLLBACK, which ends a transaction however it began. */
    public boolean ends() {
        return kind == Kind.COMMIT || kind == Kind.ROLLBACK;
    }

    public boolean isBegin() {
        return kind == Kind.BEGIN
                || kind == Kind.BEGIN_IMMEDIATE
                || kind == Kind.BEGIN_READONLY
                || kind == Kind.BEGIN_CONCURRENT
                || kind == Kind.BEGIN_READ_COMMITTED
                || kind == Kind.BEGIN_WITH_LEASE;
    }

    /** Returns the isolation of the transaction that the statement opens, in a session with that default. */
    public Isolation isolation(Isolation ofSession) {
        return switch (kind) {
            case BEGIN_READ_COMMITTED, BEGIN_WITH_LEASE -> Isolation.READ_COMMITTED;
            case BEGIN, SAVEPOINT -> ofSession;
            default -> Isolation.SERIALIZABLE;
        };
    }

    public boolean isNone() {
        return kind == Kind.NONE;
    }
}
