package io.lightraft.jdbc;

import io.lightraft.jdbc.hrana.Call;
import io.lightraft.jdbc.hrana.Column;
import io.lightraft.jdbc.hrana.Deadline;
import io.lightraft.jdbc.hrana.ReplyReader;
import io.lightraft.jdbc.hrana.ServerError;
import io.lightraft.jdbc.hrana.Step;
import io.lightraft.jdbc.hrana.Step.When;
import io.lightraft.jdbc.keys.TableKeys;
import io.lightraft.jdbc.resend.Risk;
import io.lightraft.jdbc.text.LockingClause;
import io.lightraft.jdbc.text.ParsedSql;
import io.lightraft.jdbc.text.SqlKind;
import io.lightraft.jdbc.transaction.DeadlockResolver;
import io.lightraft.jdbc.transaction.Transaction;
import io.lightraft.jdbc.transaction.Transaction.State;
import io.lightraft.jdbc.url.ConnectionUrl;
import io.lightraft.jdbc.url.Property;
import java.io.IOException;
import java.sql.SQLException;
import java.sql.SQLNonTransientConnectionException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * Runs the statements of a connection, one at a time. BEGIN travels with the first statement of a transaction, so that an
 * empty one costs nothing:
 *
 * <pre>
 * outside of a transaction   [statement]
 * first in a transaction     [BEGIN, statement]
 * later in a transaction     [statement]
 * </pre>
 *
 * The end of each reply says whether a transaction is open.
 */
final class DriverSession {

    private static final long CLOSE_TIMEOUT_MILLIS = 5_000;
    private static final int RELEASE_TIMEOUT_SECONDS = 30;

    /** Held while a request is sent or rows are read. Nothing else blocks. */
    final ReentrantLock lock = new ReentrantLock();

    final Sender sender;
    final Transaction transaction;
    final TableKeys tableKeys;
    private final DeadlockResolver deadlocks;
    private final TransactionStarter starter;
    private final DeferredCommit deferredCommit;
    private volatile boolean autoCommit = true;
    private boolean readOnly;
    private int timeoutMillis;
    private volatile boolean closed;

    /** The result whose rows are still arriving on the current stream, or null. */
    private @Nullable Rows unread;

    /** Results whose rows are still arriving on old streams. Later statements have moved on to a new stream. */
    private final List<Rows> leftBehind = new ArrayList<>();

    DriverSession(ConnectionUrl url) {
        sender = new Sender(url);
        tableKeys = new TableKeys(url.cluster().hosts());
        transaction = new Transaction(tableKeys::transactionEnded);
        deferredCommit = new DeferredCommit(lock, sender);
        deadlocks = DeadlockResolver.of(url.cluster().hosts());
        starter = new TransactionStarter(url, deadlocks, sender, transaction);
        timeoutMillis = (int) url.number(Property.SOCKET_TIMEOUT);
    }

    /**
     * Creates a call that ends at the query timeout or the network timeout, whichever is shorter.
     *
     * @param seconds the query timeout, or 0 for none
     */
    Call call(int seconds) {
        return new Call(Deadline.in(seconds * 1000L).or(Deadline.in(timeoutMillis)));
    }

    /** Takes {@link #lock} to run statements. */
    void enter() {
        lock.lock();
        deadlocks.enter(transaction);
    }

    void leave() {
        try {
            deadlocks.leave(transaction, lock, this::releaseWriteLock);
        } finally {
            lock.unlock();
        }
    }

    /** Finds a node that knows a leader and accepts this user's login. */
    void check(Call call) throws SQLException {
        if (!lock.tryLock()) { // another thread's statement may take any time
            sender.checkOnNewStream(call);
            return;
        }
        try {
            sender.willRun(call);
            if (!isReading()) { // otherwise a node is answering right now
                sender.stream().check(transaction.isOpen(), call);
            }
        } catch (IOException e) {
            throw Errors.notDone(e);
        } finally {
            lock.unlock();
        }
    }

    private boolean isReading() {
        return unread != null && !unread.areComplete();
    }

    /**
     * Runs one statement, or several whose results are not needed.
     *
     * @param rows how many rows to wait for. The others arrive while the program reads.
     */
    Outcome execute(BoundStatement statement, int rows, Call call) throws SQLException {
        SqlKind kind = statement.kind();
        // A read-only connection has nothing to protect, and Spring Data makes one for a finder with @Lock.
        boolean dropsLock = kind == SqlKind.LOCKING_READ && readOnly;
        if (!dropsLock) {
            try {
                return execute(statement, kind, rows, call, !autoCommit);
            } catch (SQLException e) {
                // Nodes of an older release lack FOR UPDATE. The transaction is serializable without it.
                if (kind != SqlKind.LOCKING_READ || !Errors.isSyntaxError(e)) {
                    throw e;
                }
            }
        }
        return execute(statement.withoutLock(), SqlKind.READ, rows, call, !autoCommit);
    }

    /**
     * Runs a statement.
     *
     * @param begins whether to begin a transaction if none is open
     */
    private Outcome execute(BoundStatement statement, SqlKind kind, int rows, Call call, boolean begins)
            throws SQLException {
        enter();
        try {
            noticeLoss();
            if (transaction.state() == State.LOST
                    && statement.parsed().firstWord().equals("ROLLBACK")) {
                if (kind == SqlKind.CONTROL) {
                    transaction.end();
                } // otherwise it is ROLLBACK TO a savepoint, and the transaction stays lost
                return new Outcome(null, 0, null);
            }
            beforeStatement(kind);
            if (transaction.isChangedBy(kind)) {
                transaction.willControl(statement.sql());
            }
            Risk risk = risk(statement.parsed(), kind);
            boolean standsAlone = !transaction.isOpen() && !(begins && statement.needsTransaction());
            boolean isWrapped = readOnly && kind != SqlKind.READ && standsAlone;
            boolean mayChange = transaction.isChangedBy(kind) || isWrapped;
            try {
                ReplyReader reply = reply(statement, kind, risk, call, begins);
                IncomingRows incoming = new IncomingRows(this, reply, mayChange ? kind : null, risk);
                return outcome(reply, incoming, statement, kind, rows);
            } catch (SQLException e) {
                endTransactionIfStreamBroke(risk, e);
                throw e;
            }
        } finally {
            leave();
        }
    }

    /** Continues the open transaction as a concurrent one. If the node refuses, it continues with its lock. */
    private void releaseWriteLock() {
        try {
            BoundStatement release = new BoundStatement("SET TRANSACTION CONCURRENT");
            // Not execute(), which would record this thread as the connection's user.
            beforeStatement(SqlKind.READ);
            ReplyReader reply = reply(release, SqlKind.READ, Risk.IN_TRANSACTION, call(RELEASE_TIMEOUT_SECONDS), false);
            outcome(reply, new IncomingRows(this, reply, null, Risk.IN_TRANSACTION), release, SqlKind.READ, 0);
            transaction.becameConcurrent();
        } catch (SQLException e) {
            endTransactionIfStreamBroke(Risk.IN_TRANSACTION, e);
        }
    }

    /** Runs one of the driver's own queries, without beginning a transaction. */
    Rows query(BoundStatement query, Call call) throws SQLException {
        if (!autoCommit && !readOnly) {
            sender.stream().preferLeader(); // the transaction that follows could no longer move there
        }
        Rows rows = execute(query, query.kind(), Rows.ALL, call, false).rows();
        return rows == null ? new Rows(List.of(), List.of()) : rows;
    }

    private ReplyReader reply(BoundStatement statement, SqlKind kind, Risk risk, Call call, boolean begins)
            throws SQLException {
        boolean beginsItself = kind == SqlKind.SAVEPOINT && !begins;
        if (transaction.isOpen() || kind == SqlKind.CONTROL || beginsItself) {
            return sender.send(List.of(statement.step(When.ALWAYS)), risk, call);
        } else if (begins && statement.needsTransaction()) {
            // BeginModes treats all savepoints as the same statement, whatever their names.
            ParsedSql first = kind == SqlKind.SAVEPOINT ? ParsedSql.of("SAVEPOINT") : statement.parsed();
            return begin(List.of(statement.step(When.AFTER_SUCCESS)), first, call);
        } else if (readOnly && kind != SqlKind.READ) {
            List<Step> refusingWrites = List.of(
                    statement.step(When.AFTER_SUCCESS),
                    new Step(When.AFTER_SUCCESS, "COMMIT"),
                    new Step(When.AFTER_FAILURE, "ROLLBACK"));
            return begin(refusingWrites, statement.parsed(), call);
        }
        return sender.send(List.of(statement.step(When.ALWAYS)), risk, call);
    }

    private Risk risk(ParsedSql sql, SqlKind kind) {
        if (!transaction.isOpen()) {
            return kind == SqlKind.WRITE || kind == SqlKind.NO_TRANSACTION ? Risk.ATOMIC_WRITE : Risk.NONE;
        }
        boolean commits = transaction.isChangedBy(kind)
                && List.of("COMMIT", "END", "RELEASE").contains(sql.firstWord());
        return commits && transaction.hasWritten() ? Risk.COMMITS : Risk.IN_TRANSACTION;
    }

    /** Sends BEGIN together with the steps, and returns the reply, positioned at the first of those steps. */
    ReplyReader begin(List<Step> steps, ParsedSql firstSql, Call call) throws SQLException {
        return starter.begin(steps, firstSql, readOnly, call);
    }

    /**
     * Frees the stream for the next statement. Throws if the connection is closed or its transaction is lost: the
     * statement would run outside the transaction that the program believes is open.
     */
    void beforeStatement(SqlKind kind) throws SQLException {
        if (closed) {
            throw new SQLNonTransientConnectionException("The connection is closed.", "08003");
        }
        throwIfTransactionLost();
        Rows rows = unread;
        if (rows != null && transaction.isOpen()) {
            rows.takeRest();
        } else if (rows != null && isReading()) {
            leftBehind.removeIf(Rows::areComplete);
            leftBehind.add(rows);
            sender.renew();
        }
        unread = null;
        throwIfTransactionLost();
        deferredCommit.statementFollows();
        transaction.willRun(kind);
        if (kind != SqlKind.READ && !readOnly) {
            deadlocks.mayWait();
        }
    }

    /** Marks the open transaction as lost if its stream broke, during whatever request. */
    private void noticeLoss() {
        if (transaction.isOpen() && sender.stream().isNew()) {
            transaction.lose("the connection to the node was lost");
        }
    }

    private void throwIfTransactionLost() throws SQLException {
        noticeLoss();
        if (transaction.state() == State.LOST) {
            throw Errors.lost(transaction.loss(), null);
        }
    }

    /**
     * Ends the open transaction if its stream broke. After a failed commit the program has its exception and may begin
     * the next transaction. In other cases the transaction is lost until the program rolls back.
     */
    void endTransactionIfStreamBroke(Risk risk, SQLException e) {
        if (transaction.isOpen() && sender.stream().isNew()) {
            if (risk == Risk.COMMITS) {
                transaction.end();
            } else {
                Throwable cause = e.getCause();
                transaction.lose(String.valueOf(cause == null ? e.getMessage() : cause.getMessage()));
            }
        }
    }

    private Outcome outcome(
            ReplyReader reply, IncomingRows incoming, BoundStatement statement, SqlKind kind, int wanted)
            throws SQLException {
        if (reply.columns().isEmpty()) {
            incoming.finish();
            ServerError error = incoming.error();
            if (error != null) {
                throw Errors.of(error);
            }
            if (kind == SqlKind.PRAGMA) {
                sender.settings.remember(List.of(statement.sql()), transaction.isOpen());
            }
            return incoming.outcome(null);
        }
        Rows rows = new Rows(reply.columns(), incoming, lock);
        // Whether a write succeeded is known only after the last row that it returns.
        rows.read(kind.isRead() ? wanted : Rows.ALL);
        if (!incoming.isFinished()) {
            unread = rows;
            reply.deadline(Deadline.in(timeoutMillis));
        }
        return incoming.outcome(rows);
    }

    /** Returns the columns that a query would produce, without running it. */
    List<Column> describe(String sql) throws SQLException {
        lock.lock();
        try {
            beforeStatement(SqlKind.READ);
            Call call = call(0);
            sender.connect(transaction.isOpen(), call);
            return sender.stream().describe(LockingClause.removeFrom(sql), call);
        } catch (IOException e) {
            throw Errors.notDone(e);
        } finally {
            lock.unlock();
        }
    }

    boolean isAutoCommit() {
        return autoCommit;
    }

    void setAutoCommit(boolean on) throws SQLException {
        if (on && !autoCommit) {
            commit();
        }
        autoCommit = on;
    }

    boolean isReadOnly() {
        return readOnly;
    }

    void setReadOnly(boolean on) throws SQLException {
        if (on != readOnly && transaction.state() != State.NONE) {
            throw new SQLException(
                    "Cannot change the read-only mode inside a transaction. Commit or roll back first.", "25001");
        }
        readOnly = on;
    }

    int timeoutMillis() {
        return timeoutMillis;
    }

    void setTimeoutMillis(int millis) {
        timeoutMillis = millis;
    }

    void commit() throws SQLException {
        if (transaction.isOpen() && transaction.hasWritten()) {
            commitWrites();
        } else if (transaction.state() != State.NONE) {
            if (!deferCommit()) {
                execute(new BoundStatement("COMMIT"), 0, call(0));
            }
            transaction.committed();
        }
    }

    private boolean deferCommit() {
        enter();
        try {
            boolean deferred = transaction.isOpen() && !closed && !isReading() && deferredCommit.tryDefer();
            if (deferred) {
                transaction.end();
            }
            return deferred;
        } finally {
            leave();
        }
    }

    private void commitWrites() throws SQLException {
        enter();
        try {
            beforeStatement(SqlKind.CONTROL);
            try {
                sender.commit(call(0));
                transaction.committed();
            } catch (Errors.ConflictException e) {
                transaction.failedAsBusy(true);
                throw e;
            } finally {
                transaction.end(); // whatever the answer, the node has ended the transaction
            }
        } finally {
            leave();
        }
    }

    void rollback() {
        enter();
        try {
            Rows rows = unread;
            if (transaction.isOpen() && rows != null && !rows.areComplete()) {
                rows.cutOff();
                sender.stream().close(); // this ends the transaction in the middle of an answer
            } else if (transaction.isOpen()) {
                execute(new BoundStatement("ROLLBACK"), 0, call(0));
            }
        } catch (SQLException e) {
            sender.stream().close(); // now nobody can commit the transaction
        } finally {
            transaction.end();
            leave();
        }
    }

    boolean isClosed() {
        return closed;
    }

    void close() {
        enter();
        try {
            deferredCommit.send();
            if (transaction.isOpen() && !isReading()) {
                sender.stream().end(new Call(Deadline.in(CLOSE_TIMEOUT_MILLIS)));
            }
        } catch (IOException e) {
            // The node will end the transaction by itself.
        } finally {
            closed = true;
            transaction.end();
            sender.stream().close();
            leftBehind.forEach(Rows::abandon);
            leftBehind.clear();
            leave();
        }
    }

    /** Cancels the running statement. May be called from any thread. {@link #close} must follow. */
    void abort() {
        closed = true;
        sender.abort();
    }
}
