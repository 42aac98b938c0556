package io.lightraft.jdbc;

import io.lightraft.jdbc.hrana.Call;
import io.lightraft.jdbc.hrana.ReplyReader;
import io.lightraft.jdbc.hrana.ServerError;
import io.lightraft.jdbc.hrana.Step;
import io.lightraft.jdbc.hrana.Step.When;
import io.lightraft.jdbc.resend.Risk;
import io.lightraft.jdbc.text.ParsedSql;
import io.lightraft.jdbc.text.SqlKind;
import io.lightraft.jdbc.transaction.Transaction;
import java.sql.SQLException;
import java.util.List;
import java.util.Set;

/**
 * Sends one statement and reads its answer, while the caller holds the session's lock. BEGIN travels with the first
 * statement of a transaction, so that an empty one costs nothing:
 *
 * <pre>
 * outside of a transaction   [statement]
 * first in a transaction     [BEGIN, statement]
 * later in a transaction     [statement]
 * </pre>
 *
 * The end of each reply says whether a transaction is open.
 */
final class SingleStatement {

    private static final Set<String> COMMITTING_WORDS = Set.of("COMMIT", "END", "RELEASE");

    /** What the driver sends around a statement. */
    private enum Framing {
        NONE,
        /** BEGIN comes first, and the transaction stays open. */
        BEGIN,
        /** A read-only transaction around the statement makes the node refuse a write. */
        READ_ONLY_TRANSACTION
    }

    private final DriverSession session;
    private final Transaction transaction;
    private final BoundStatement statement;
    private final SqlKind kind;
    private final Call call;
    private boolean repeated;

    SingleStatement(DriverSession session, BoundStatement statement, SqlKind kind, Call call) {
        this.session = session;
        this.statement = statement;
        this.kind = kind;
        this.call = call;
        transaction = session.transaction;
    }

    /**
     * Runs the statement.
     *
     * @param begins whether to begin a transaction if none is open
     * @param rows how many rows to wait for. The others arrive while the program reads.
     */
    Outcome run(boolean begins, int rows) throws SQLException {
        Framing framing = framing(begins);
        boolean controlsTransaction = transaction.isChangedBy(kind);
        if (controlsTransaction) {
            transaction.willControl(statement.sql());
        }
        boolean mayBeginOrEnd = controlsTransaction || framing == Framing.READ_ONLY_TRANSACTION;
        Risk risk = risk();
        try {
            ReplyReader reply = send(framing, risk);
            IncomingRows incoming = new IncomingRows(session, reply, mayBeginOrEnd ? kind : null, risk, call);
            if (reply.columns().isEmpty()) {
                return withoutRows(incoming);
            }
            try {
                return withRows(reply, incoming, rows);
            } catch (SQLException e) {
                if (framing != Framing.NONE || !mayRepeatElsewhere(risk, incoming)) {
                    throw e;
                }
                repeated = true;
                session.sender.stream().failOver();
                return run(begins, rows);
            }
        } catch (SQLException e) {
            session.endTransactionIfStreamBroke(risk, e);
            throw e;
        }
    }

    /** A node may find its file damaged after some rows of a query. The program has seen none of them yet. */
    private boolean mayRepeatElsewhere(Risk risk, IncomingRows incoming) {
        ServerError error = incoming.error();
        return !repeated && risk == Risk.NONE && error != null && error.isNodeUnavailable();
    }

    private Framing framing(boolean begins) {
        boolean beginsItself = kind == SqlKind.SAVEPOINT && !begins;
        if (transaction.isOpen() || kind == SqlKind.CONTROL || beginsItself) {
            return Framing.NONE;
        } else if (begins && statement.needsTransaction()) {
            return Framing.BEGIN;
        }
        return session.isReadOnly() && kind != SqlKind.READ ? Framing.READ_ONLY_TRANSACTION : Framing.NONE;
    }

    private Risk risk() {
        if (!transaction.isOpen()) {
            return kind == SqlKind.WRITE || kind == SqlKind.NO_TRANSACTION ? Risk.ATOMIC_WRITE : Risk.NONE;
        }
        boolean commits = transaction.isChangedBy(kind)
                && COMMITTING_WORDS.contains(statement.parsed().firstWord());
        return commits && transaction.hasWritten() ? Risk.COMMITS : Risk.IN_TRANSACTION;
    }

    private ReplyReader send(Framing framing, Risk risk) throws SQLException {
        return switch (framing) {
            case NONE -> session.sender.send(List.of(statement.step(When.ALWAYS)), risk, call);
            case BEGIN -> {
                // AutoBeginPolicy treats all savepoints as the same statement, whatever their names.
                ParsedSql first = kind == SqlKind.SAVEPOINT ? ParsedSql.of("SAVEPOINT") : statement.parsed();
                yield session.begin(List.of(statement.step(When.AFTER_SUCCESS)), first, call);
            }
            case READ_ONLY_TRANSACTION -> {
                List<Step> steps = List.of(
                        statement.step(When.AFTER_SUCCESS),
                        new Step(When.AFTER_SUCCESS, "COMMIT"),
                        new Step(When.AFTER_FAILURE, "ROLLBACK"));
                yield session.begin(steps, statement.parsed(), call);
            }
        };
    }

    private Outcome withoutRows(IncomingRows incoming) throws SQLException {
        incoming.finish();
        ServerError error = incoming.error();
        if (error != null) {
            throw Errors.of(error, call);
        }
        if (kind == SqlKind.PRAGMA) {
            session.sender.settings.remember(List.of(statement.sql()), transaction.isOpen());
        }
        return incoming.outcome(null);
    }

    private Outcome withRows(ReplyReader reply, IncomingRows incoming, int wanted) throws SQLException {
        Rows rows = new Rows(reply.columns(), incoming, session.lock);
        // Whether a write succeeded is known only after the last row that it returns.
        rows.read(kind.isRead() ? wanted : Rows.ALL);
        if (!incoming.isFinished()) {
            session.leaveUnread(rows, reply);
        }
        return incoming.outcome(rows);
    }
}
