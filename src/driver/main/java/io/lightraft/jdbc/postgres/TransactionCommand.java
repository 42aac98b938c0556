package io.lightraft.jdbc.postgres;

import io.lightraft.jdbc.text.ParsedSql;
import io.lightraft.jdbc.text.SqlKind;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Optional;
import java.util.OptionalInt;

/** A statement that begins or ends a transaction, or chooses its modes. */
public sealed interface TransactionCommand {

    /**
     * The modes that a statement names.
     *
     * @param level one of the isolation levels of {@link Connection}
     */
    record Modes(OptionalInt level, Optional<Boolean> readOnly) {}

    record Begin(Modes modes) implements TransactionCommand {}

    /** A BEGIN with words that only a node knows, such as IMMEDIATE. */
    record BeginOfSqlite() implements TransactionCommand {}

    /** COMMIT or ROLLBACK. If it chains, a transaction with the same modes follows. */
    record End(boolean commits, boolean chains) implements TransactionCommand {}

    enum SavepointUse {
        SET,
        RELEASE,
        ROLL_BACK
    }

    /** SAVEPOINT, RELEASE or ROLLBACK TO. */
    record OfSavepoint(SavepointUse use, String name, String sqlite) implements TransactionCommand {}

    record SetTransaction(Modes modes) implements TransactionCommand {}

    record SetSession(Modes modes) implements TransactionCommand {}

    /** Whether {@link #of} may find one. This doesn't parse the statement. */
    static boolean mayBe(ParsedSql sql) {
        return switch (sql.firstWord()) {
            case "START", "ABORT", "SET" -> true;
            default -> sql.kind() == SqlKind.CONTROL || sql.kind() == SqlKind.SAVEPOINT;
        };
    }

    static Optional<TransactionCommand> of(ParsedSql sql) throws SQLException {
        if (!mayBe(sql)) {
            return Optional.empty();
        }
        Cursor words = new Cursor(sql.statements().get(0));
        if (words.accept("BEGIN WORK", "BEGIN TRANSACTION", "BEGIN", "START TRANSACTION")) {
            boolean isOfSqlite = words.sees(
                    "DEFERRED",
                    "IMMEDIATE",
                    "EXCLUSIVE",
                    "CONCURRENT",
                    "READONLY",
                    "ISOLATION LEVEL READ COMMITTED WITH LEASE");
            return Optional.of(isOfSqlite ? new BeginOfSqlite() : new Begin(modes(words)));
        } else if (words.accept("SET SESSION CHARACTERISTICS AS TRANSACTION")) {
            return Optional.of(new SetSession(modes(words)));
        } else if (words.accept("SET TRANSACTION", "SET LOCAL TRANSACTION", "SET SESSION TRANSACTION")) {
            return words.sees("CONCURRENT") ? Optional.empty() : Optional.of(new SetTransaction(modes(words)));
        } else if (words.accept("SAVEPOINT")) {
            return Optional.of(new OfSavepoint(SavepointUse.SET, words.word(), sql.text()));
        } else if (words.accept("RELEASE")) {
            return Optional.of(new OfSavepoint(SavepointUse.RELEASE, savepoint(words), sql.text()));
        } else if (words.accept("COMMIT", "END")) {
            return Optional.of(end(words, /* commits= */ true));
        } else if (words.accept("ROLLBACK TO", "ROLLBACK WORK TO", "ROLLBACK TRANSACTION TO")) {
            return Optional.of(
                    new OfSavepoint(SavepointUse.ROLL_BACK, savepoint(words.ahead()), "ROLLBACK TO " + words.rest()));
        }
        return words.accept("ROLLBACK", "ABORT") ? Optional.of(end(words, /* commits= */ false)) : Optional.empty();
    }

    private static String savepoint(Cursor words) throws SQLException {
        words.accept("SAVEPOINT");
        return words.word();
    }

    private static End end(Cursor words, boolean commits) throws SQLException {
        words.accept("WORK", "TRANSACTION");
        boolean chains = !words.accept("AND NO CHAIN") && words.accept("AND CHAIN");
        words.expectEnd();
        return new End(commits, chains);
    }

    private static Modes modes(Cursor words) throws SQLException {
        OptionalInt level = OptionalInt.empty();
        Optional<Boolean> readOnly = Optional.empty();
        while (!words.isAtEnd()) {
            if (words.accept("ISOLATION LEVEL")) {
                level = OptionalInt.of(level(words));
            } else if (words.accept("READ ONLY")) {
                readOnly = Optional.of(true);
            } else if (words.accept("READ WRITE")) {
                readOnly = Optional.of(false);
            } else if (!words.accept("DEFERRABLE", "NOT DEFERRABLE")) { // a read-only transaction never conflicts
                throw words.refusal("Write ISOLATION LEVEL, READ ONLY or READ WRITE here.");
            }
            words.accept(",");
        }
        return new Modes(level, readOnly);
    }

    private static int level(Cursor words) throws SQLException {
        if (words.accept("SERIALIZABLE")) {
            return Connection.TRANSACTION_SERIALIZABLE;
        } else if (words.accept("REPEATABLE READ")) {
            return Connection.TRANSACTION_REPEATABLE_READ;
        } else if (words.accept("READ UNCOMMITTED")) {
            return Connection.TRANSACTION_READ_UNCOMMITTED;
        }
        words.expect("READ COMMITTED");
        return Connection.TRANSACTION_READ_COMMITTED;
    }
}
