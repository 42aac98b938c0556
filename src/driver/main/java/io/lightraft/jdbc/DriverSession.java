package io.lightraft.jdbc;

import io.lightraft.jdbc.hrana.Call;
import io.lightraft.jdbc.hrana.Column;
import io.lightraft.jdbc.hrana.Deadline;
import io.lightraft.jdbc.hrana.ReplyReader;
import io.lightraft.jdbc.hrana.Step;
import io.lightraft.jdbc.keys.TableKeys;
import io.lightraft.jdbc.postgres.Compatibility;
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
import java.util.List;
import java.util.concurrent.locks.ReentrantLock;

/**
 * The state of a connection: its modes, its transaction and its stream. It lets one {@link SingleStatement} or
 * {@link Batch} run at a time, and ends transactions.
 */
final class DriverSession {

    private static final long CLOSE_TIMEOUT_MILLIS = 5_000;
    private static final int BACKGROUND_TIMEOUT_SECONDS = 30;

    /** Held while a request is sent or rows are read. Nothing else blocks. */
    final ReentrantLock lock = new ReentrantLock();

    final Sender sender;
    final Transaction transaction;
    final TransactionModes modes;
    final TableKeys tableKeys;
    private final DeadlockResolver deadlocks;
    private final TransactionStarter starter;
    private final DeferredCommit deferredCommit;
    private final UnreadResults unread;
    private final LeaseRenewal lease;
    private final boolean keepsLockingClauses;
    private final boolean readsAreCurrent;

    /** Whether a read-only transaction has begun as an ordinary one, only so that {@code now()} stands still. */
    private boolean refusesWrites;

    private int timeoutMillis;
    private volatile boolean closed;

    DriverSession(ConnectionUrl url) {
        sender = new Sender(url);
        unread = new UnreadResults(sender);
        tableKeys = new TableKeys(url.cluster().hosts());
        modes = new TransactionModes(sender.isolation(), sender::setIsolation);
        transaction = new Transaction(() -> {
            refusesWrites = false;
            tableKeys.transactionEnded();
            modes.transactionEnded();
        });
        deferredCommit = new DeferredCommit(lock, sender);
        lease = new LeaseRenewal(lock, transaction, this::renewLease);
        keepsLockingClauses = url.isReadCommitted();
        readsAreCurrent = List.of("linearizable", "strong").contains(url.get(Property.LEVEL));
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
        return new Call(
                Deadline.in(seconds * 1000L, "the query timeout").or(Deadline.in(timeoutMillis, "socketTimeout")));
    }

    /** Takes {@link #lock} to run statements. */
    void enter() {
        lock.lock();
        deadlocks.enter(transaction);
    }

    void leave() {
        try {
            deadlocks.leave(transaction, lock, this::releaseWriteLock);
            lease.afterRequest();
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
            if (!unread.occupyStream()) { // otherwise a node is answering right now
                sender.stream().check(transaction.isOpen(), call);
            }
        } catch (IOException e) {
            throw Errors.notDone(e);
        } finally {
            lock.unlock();
        }
    }

    /**
     * Runs one statement, or several whose results are not needed.
     *
     * @param rows how many rows to wait for. The others arrive while the program reads.
     */
    Outcome execute(BoundStatement statement, int rows, Call call) throws SQLException {
        SqlKind kind = statement.kind();
        boolean autoCommit = isAutoCommit();
        boolean readOnly = isReadOnly();
        if (kind != SqlKind.LOCKING_READ || keepsLockingClauses) {
            // BEGIN READONLY would keep one snapshot, where READ COMMITTED promises each query its own.
            boolean standsAlone = needsNoSnapshot(kind) && !Compatibility.needsTransactionStart(statement.parsed());
            return execute(statement, kind, rows, call, !autoCommit && !standsAlone);
        }
        // A read-only connection has nothing to protect, and Spring Data makes one for a finder with @Lock.
        return readOnly
                ? execute(statement.withoutLock(), SqlKind.READ, rows, call, !autoCommit)
                : execute(statement, kind, rows, call, !autoCommit);
    }

    private boolean needsNoSnapshot(SqlKind kind) {
        return kind == SqlKind.READ && isReadOnly() && isReadCommitted() && readsAreCurrent;
    }

    /** @param begins whether to begin a transaction if none is open */
    private Outcome execute(BoundStatement statement, SqlKind kind, int rows, Call call, boolean begins)
            throws SQLException {
        enter();
        try {
            noticeLoss();
            if (transaction.state() == State.LOST
                    && statement.parsed().firstWord().equals("ROLLBACK")) {
                return rollBackLostTransaction(kind);
            }
            beforeStatement(kind);
            return new SingleStatement(this, statement, kind, call).run(begins, rows);
        } finally {
            leave();
        }
    }

    /** The node has rolled back already. After ROLLBACK TO a savepoint, the transaction stays lost. */
    private Outcome rollBackLostTransaction(SqlKind kind) {
        if (kind == SqlKind.CONTROL) {
            transaction.end();
        }
        return new Outcome(null, 0, null);
    }

    /** Continues the open transaction as a concurrent one. If the node refuses, it continues with its lock. */
    private void releaseWriteLock() {
        try {
            runInBackground("SET TRANSACTION CONCURRENT");
            transaction.becameConcurrent();
        } catch (SQLException e) {
            // If the transaction is lost, the program learns of it with its next statement.
        }
    }

    private void renewLease() {
        try {
            runInBackground("RENEW LEASE");
        } catch (SQLException e) {
            // If the transaction is lost, the program learns of it with its next statement.
        }
    }

    /** Unlike {@link #execute}, this doesn't record the thread as the connection's user. */
    private void runInBackground(String sql) throws SQLException {
        beforeStatement(SqlKind.READ);
        new SingleStatement(this, BoundStatement.ofDriver(sql), SqlKind.READ, call(BACKGROUND_TIMEOUT_SECONDS))
                .run(false, 0);
    }

    /** Runs one of the driver's own queries, without beginning a transaction. */
    Rows query(BoundStatement query, Call call) throws SQLException {
        if (!isAutoCommit() && !isReadOnly() && !isReadCommitted()) {
            sender.stream().preferLeader(); // the transaction that follows could no longer move there
        }
        Rows rows = execute(query, query.kind(), Rows.ALL, call, false).rows();
        return rows == null ? new Rows(List.of(), List.of()) : rows;
    }

    /** Sends BEGIN together with the steps, and returns the reply, positioned at the first of those steps. */
    ReplyReader begin(List<Step> steps, ParsedSql firstSql, Call call) throws SQLException {
        refusesWrites = steps.size() == 1 && needsNoSnapshot(firstSql.kind());
        return starter.begin(steps, firstSql, isReadOnly() && !refusesWrites, call);
    }

    /**
     * Frees the stream for the next statement. Throws if the connection is closed or its transaction is lost: the
     * statement would run outside the transaction that the program believes is open.
     */
    void beforeStatement(SqlKind kind) throws SQLException {
        if (closed) {
            throw Errors.connectionClosed();
        }
        throwIfTransactionLost();
        if (refusesWrites && isReadOnly() && kind.isWriteOrLock()) {
            throw new SQLException(
                    "Cannot write or lock rows in a read-only transaction.", SqlStates.READ_ONLY_TRANSACTION);
        }
        unread.freeStream(transaction.isOpen());
        throwIfTransactionLost(); // the stream may have broken meanwhile
        deferredCommit.statementFollows();
        transaction.willRun(kind);
        if (kind != SqlKind.READ && !isReadOnly()) {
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

    /** Records that the program gets a result whose rows are still arriving. Its query timeout no longer applies. */
    void leaveUnread(Rows rows, ReplyReader reply) {
        unread.add(rows);
        reply.deadline(Deadline.in(timeoutMillis));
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
        return modes.commitsEachStatement();
    }

    boolean isReadOnly() {
        return modes.isReadOnly();
    }

    void setReadOnly(boolean on) throws SQLException {
        if (on != modes.readOnlyFlag() && transaction.state() != State.NONE) {
            throw new SQLException(
                    "Cannot change the read-only mode inside a transaction. Commit or roll back first.",
                    SqlStates.ACTIVE_TRANSACTION);
        }
        modes.setReadOnlyFlag(on);
    }

    boolean isReadCommitted() {
        return sender.isolation() == Isolation.READ_COMMITTED;
    }

    /** Whether its transactions go on beside other writers, unless they have taken the write lock. */
    boolean runsConcurrently() {
        return isReadCommitted() || starter.choosesConcurrent();
    }

    void setIsolation(int level, Isolation isolation) throws SQLException {
        if (isolation != sender.isolation() && transaction.state() != State.NONE) {
            throw new SQLException(
                    "Cannot change the isolation level inside a transaction. Commit or roll back first.",
                    SqlStates.ACTIVE_TRANSACTION);
        }
        modes.setIsolation(level, isolation);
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
        } else {
            transaction.end(); // no node has heard of it, but it may have had a SET LOCAL
        }
    }

    private boolean deferCommit() {
        enter();
        try {
            boolean deferred = transaction.isOpen() && !closed && !unread.occupyStream() && deferredCommit.tryDefer();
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
            if (transaction.isOpen() && unread.occupyStream()) {
                unread.cutOff();
                endStream();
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

    /** Ends the stream, and with it the open transaction. */
    private void endStream() {
        try {
            sender.stream().end(new Call(Deadline.in(CLOSE_TIMEOUT_MILLIS)));
        } catch (IOException e) {
            // The node will end the transaction by itself.
        } finally {
            sender.stream().close();
        }
    }

    boolean isClosed() {
        return closed;
    }

    void close() {
        enter();
        try {
            deferredCommit.send();
            if (transaction.isOpen()) {
                endStream();
            }
        } finally {
            closed = true;
            transaction.end();
            sender.stream().close();
            unread.closeOldStreams();
            leave();
        }
    }

    /** Cancels the running statement. May be called from any thread. {@link #close} must follow. */
    void abort() {
        closed = true;
        sender.abort();
    }
}
