package io.lightraft.sql;

import io.lightraft.node.api.Deadline;
import io.lightraft.node.api.ReplicaException;
import io.lightraft.sql.api.ReadLevel;
import io.lightraft.sql.command.Command.Mode;
import io.lightraft.sql.command.ErrorCode;
import io.lightraft.sql.command.IdempotencyKey;
import io.lightraft.sql.command.Settings;
import io.lightraft.sql.command.SqlErrors;
import io.lightraft.sql.command.Statement;
import io.lightraft.sql.command.StatementResult;
import io.lightraft.sql.command.StatementResult.Failed;
import io.lightraft.sql.plan.ParsedStatement;
import io.lightraft.sql.plan.Step;
import io.lightraft.sql.text.Isolation;
import io.lightraft.sql.text.LockingClause;
import io.lightraft.sql.text.SqlText;
import io.lightraft.sql.text.TransactionControl;
import io.lightraft.sql.text.TransactionControl.Kind;
import io.lightraft.sql.transaction.TransactionClient;
import io.lightraft.sql.transaction.client.ClientTransaction;
import io.lightraft.sql.transaction.protocol.TransactionReply;
import io.lightraft.sql.transaction.protocol.TransactionReply.Status;
import io.lightraft.sql.transaction.protocol.TransactionRequest;
import io.lightraft.sql.transaction.protocol.TransactionRequest.RowLocking;
import io.lightraft.sql.transaction.protocol.TransactionStatus;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** Runs a session's BEGIN, COMMIT and similar statements, and the statements between them. Thread-safe. */
final class SessionTransactions {

    private static final String ROLLED_BACK = "the transaction was rolled back: ";
    private static final String AGAIN = ". Retry it from BEGIN.";
    private static final String ROLLBACK_NOTE = " (the transaction was rolled back)";

    /** The comment by which a client marks a nested BEGIN or write. */
    static final String NESTED = "/* nested */";

    private static final String TOO_MANY_SAVEPOINTS =
            "too many savepoints for a user who may only read. RELEASE those that you no longer need";

    final StartTimes starts;

    private final TransactionClient client;
    private final TableDrops drops;
    private final ReadOnlyTransactions readOnly;
    private final LocalTransactions local;
    private final Supplier<Settings> clusterSettings;
    private final UnfinishedWork unfinished;

    SessionTransactions(
            TransactionClient client,
            TableDrops drops,
            ReadOnlyTransactions readOnly,
            LocalTransactions local,
            Supplier<Settings> clusterSettings,
            StartTimes starts,
            UnfinishedWork unfinished) {
        this.starts = starts;
        this.unfinished = unfinished;
        this.client = client;
        this.drops = drops;
        this.readOnly = readOnly;
        this.local = local;
        this.clusterSettings = clusterSettings;
    }

    /** Whether {@link #control} needs neither a reader nor the leader for a statement. */
    static boolean changesOnlySession(Session session, TransactionControl control) {
        OpenTransaction open = session.transaction();
        return open == null
                ? control.isBegin() && control.kind() != Kind.BEGIN_IMMEDIATE
                : control.ends() && open.isLocal();
    }

    /** Whether the next query of an open transaction is an ordinary read on this node. */
    boolean readsLocally(OpenTransaction open, long nowNanos) {
        return open.failure == null
                && open.isLocal()
                && local.exceededLimit(open, nowNanos).isEmpty();
    }

    /** Runs a statement that begins or ends a transaction, or a savepoint in it. */
    void control(RequestContext call, Step step, AnswerCounter answers) throws IOException {
        Session session = call.session();
        TransactionControl control = step.statements().get(0).control();
        OpenTransaction open = session.transaction();
        if (open != null && open.failure != null && control.isBegin()) {
            close(session);
            open = null;
        }
        boolean setsSession =
                control.kind() == Kind.SESSION_READ_COMMITTED || control.kind() == Kind.SESSION_SERIALIZABLE;
        if (open == null || setsSession) {
            controlWithoutTransaction(call, step, answers);
        } else if (control.isBegin()) {
            answers.failed(SqlErrors.ERROR, "cannot start a transaction within a transaction");
        } else if (control.kind() == Kind.ROLLBACK) {
            close(session);
            answers.nothing();
        } else if (open.failure == null && open.savepoints.isEndedBy(control)) {
            commit(call, open, answers);
        } else if (isDemotedWriter(session)) {
            within(call, step, answers);
        } else if (open.failure == null && control.kind() == Kind.SET_CONCURRENT) {
            answerControl(open.client.becomeConcurrent(call.deadline(), call.work()), open, answers);
        } else if (open.failure == null && control.kind() == Kind.RENEW_LEASE && !open.isLocal()) {
            answerControl(open.client.renewLease(call.deadline(), call.work()), open, answers);
        } else {
            within(call, step, answers);
        }
    }

    private static void answerControl(TransactionReply reply, OpenTransaction open, AnswerCounter answers)
            throws IOException {
        if (reply.status() == Status.OPEN) {
            answers.nothing();
        } else {
            answerStatus(open, reply, false, answers);
        }
    }

    private void controlWithoutTransaction(RequestContext call, Step step, AnswerCounter answers) throws IOException {
        Session session = call.session();
        TransactionControl control = step.statements().get(0).control();
        switch (control.kind()) {
            case BEGIN,
                    BEGIN_READONLY,
                    BEGIN_CONCURRENT,
                    BEGIN_READ_COMMITTED,
                    BEGIN_WITH_LEASE,
                    BEGIN_IMMEDIATE,
                    SAVEPOINT -> begin(call, step, control, answers);
            case SESSION_READ_COMMITTED, SESSION_SERIALIZABLE -> {
                session.useIsolation(
                        control.kind() == Kind.SESSION_SERIALIZABLE
                                ? Isolation.SERIALIZABLE
                                : Isolation.READ_COMMITTED);
                answers.nothing();
            }
            case RENEW_LEASE -> answers.nothing();
            case COMMIT -> {
                IdempotencyKey key = session.takeKey();
                if (key == null) {
                    answers.failed(SqlErrors.ERROR, "cannot commit - no transaction is active");
                } else {
                    answer(client.settle(key, call.deadline()), answers); // first sent in a session that is now lost
                }
            }
            case ROLLBACK -> answers.failed(SqlErrors.ERROR, "cannot rollback - no transaction is active");
            case SET_CONCURRENT -> answers.failed(SqlErrors.ERROR, "cannot set the mode - no transaction is active");
            case RELEASE, ROLLBACK_TO, NONE -> answers.failed(SqlErrors.ERROR, "no such savepoint: " + control.text());
        }
    }

    private void begin(RequestContext call, Step step, TransactionControl control, AnswerCounter answers)
            throws IOException {
        Session session = call.session();
        OpenTransaction open = new OpenTransaction(
                client.open(session.values(), session::user), control, unfinished.begin(), starts.now());
        session.enterTransaction(open);
        if (step.statements().get(0).text().sql().contains(NESTED)) {
            open.client.markNested();
        }
        if (control.isolation(session.isolation()) == Isolation.READ_COMMITTED) {
            open.client.lockRows(control.kind() == Kind.BEGIN_WITH_LEASE ? RowLocking.LEASED : RowLocking.ON);
        }
        if (control.kind() == Kind.BEGIN_CONCURRENT) {
            open.client.becomeConcurrent(call.deadline(), call.work());
        }
        boolean needsLeaderNow = control.kind() == Kind.BEGIN_IMMEDIATE || control.kind() == Kind.SAVEPOINT;
        if (control.kind() == Kind.SAVEPOINT && LocalTransactions.canRun(open, step)) {
            try {
                local.run(call, open, step, answers);
            } finally {
                if (open.savepoints.isEmpty()) {
                    close(session); // the opening statement has failed, so nothing has begun
                }
            }
        } else if (needsLeaderNow) {
            open.failure = "BEGIN failed"; // cleared once it has begun
            send(call, open, step, true, answers);
        } else {
            open.savepoints.follow(control);
            answers.nothing(); // the leader hears of it with its first statement
        }
    }

    /** Runs statements of the open transaction, up to the first that ends it. The rest get no answer. */
    void within(RequestContext call, Step given, AnswerCounter answers) throws IOException {
        OpenTransaction open = call.session().transaction();
        if (open == null) {
            throw new IllegalStateException("no transaction is open");
        }
        Step step = starts.addTo(given, call.session());
        Optional<String> exceededLimit = local.exceededLimit(open, System.nanoTime());
        if (isDemotedWriter(call.session())) {
            open.client.rollback();
            open.failure = "this user may only read";
            open.failureCode = ErrorCode.READ_ONLY_USER.refine(SqlErrors.READONLY);
            answers.failed(open.failureCode, ROLLED_BACK + open.failure);
        } else if (open.failure == null && exceededLimit.isPresent()) {
            fail(open, exceededLimit.get(), answers);
        } else if (open.failure == null && LocalTransactions.canRun(open, step)) {
            answerLocally(call, open, step, answers);
        } else if (open.failure == null && open.isLocal() && call.session().isReadOnly()) {
            answers.failed(SqlErrors.TOO_BIG, TOO_MANY_SAVEPOINTS); // on the leader they could take the write lock
        } else if (open.failure == null && readOnly.tryRunLocally(open)) {
            readOnly.run(call, open, step, answers);
            if (open.failure != null) {
                fail(open, open.failure, answers);
            }
        } else if (open.failure == null) {
            send(call, open, step, false, answers);
        } else if (step.statements().get(0).control().kind() == Kind.COMMIT) {
            close(call.session());
            answers.failed(open.failureCode, rolledBack(open.failureCode, open.failure));
        } else {
            answers.failed(
                    open.failureCode,
                    "not run: " + ROLLED_BACK + open.failure + ". Send ROLLBACK or COMMIT to end it.");
        }
    }

    private void answerLocally(RequestContext call, OpenTransaction open, Step step, AnswerCounter answers)
            throws IOException {
        try {
            local.run(call, open, step, answers);
        } catch (ReplicaException.Stopped e) { // its retry finds another node
            fail(open, "its node is stopping, or can't read its database file", answers);
        }
    }

    /** Whether the user has lost the right to write while the transaction holds locks or writes, which it must not keep. */
    private static boolean isDemotedWriter(Session session) {
        TransactionStatus status = session.transactionStatus();
        return session.isReadOnly() && (status == TransactionStatus.WRITING || status == TransactionStatus.LOCKED);
    }

    private static void fail(OpenTransaction open, String why, AnswerCounter answers) throws IOException {
        open.failure = why;
        answers.failed(SqlErrors.NOT_DONE, ROLLED_BACK + why + AGAIN);
    }

    /** @param begins whether the step opens the transaction */
    private void send(RequestContext call, OpenTransaction open, Step step, boolean begins, AnswerCounter answers)
            throws IOException {
        Session session = call.session();
        TransactionReply reply;
        if (open.isLocal()) {
            open.client.beginWith(LocalTransactions.preamble(open));
        }
        open.client.applyTimeoutTo(call.timeoutScope());
        session.setCanceller(open.client::close);
        session.setRunsOnLease(open.client.isLeased());
        try {
            reply = ask(call, open.client, step);
        } finally {
            session.setRunsOnLease(/* runs= */ false);
            session.setCanceller(null);
        }
        for (ParsedStatement statement : step.statements()) {
            open.hasWritten |= statement.kind() == SqlText.Kind.WRITE || statement.kind() == SqlText.Kind.TEMPORARY;
            open.hasChangedSchema |= statement.text().head().changesSchema();
        }
        List<StatementResult> results = session.meter().ran(reply.results());
        for (int i = 0; i < results.size(); i++) {
            ParsedStatement statement = step.statements().get(i);
            if (!(results.get(i) instanceof Failed failed)) {
                open.failure = null;
                open.savepoints.follow(statement.control());
            } else if (reply.status() == Status.ENDED && i == results.size() - 1) {
                session.deliver(statement, endAfter(failed, session, open), answers);
                return;
            } else if (failed.code() == SqlErrors.TOO_BIG && !open.hasWritten && !statement.locks()) {
                if (answerInPages(call, open, statement, answers) != Status.OPEN) {
                    return;
                }
                continue;
            } else if (begins) {
                close(session); // SQLite rejected the opening statement, or it came too late: nothing has begun
            }
            session.deliver(statement, results.get(i), answers);
        }
        answerStatus(open, reply, begins, answers);
    }

    /** Runs a query again whose result was too large for one reply. Returns the transaction's status afterwards. */
    private Status answerInPages(
            RequestContext call, OpenTransaction open, ParsedStatement query, AnswerCounter answers)
            throws IOException {
        Session session = call.session();
        Statement statement = query.forSqlite(session.settings(clusterSettings.get()));
        long startNanos = System.nanoTime();
        TransactionReply last = PagedResults.stream(call, open.client, statement, answers);
        session.meter().ran(answers.next(), System.nanoTime() - startNanos);
        if (last.results().isEmpty()) {
            answerStatus(open, last, /* begins= */ false, answers);
        } else if (last.results().get(0) instanceof Failed failed) {
            session.deliver(query, last.status() == Status.ENDED ? endAfter(failed, session, open) : failed, answers);
        } else {
            answers.endOfRows();
        }
        return last.status();
    }

    /**
     * Notes that a statement's failure has ended the transaction on the leader. After a conflict or a timeout the session
     * stays in it, so that later statements fail until the client ends it.
     *
     * @return the failure to report
     */
    private Failed endAfter(Failed failed, Session session, OpenTransaction open) {
        if (failed.code() == SqlErrors.BUSY_SNAPSHOT) {
            open.failure = "it had a conflict with another write";
            return failed;
        }
        if (failed.code() == SqlErrors.TIMED_OUT) {
            open.failure = failed.message();
        } else {
            close(session);
        }
        return new Failed(failed.code(), failed.message() + ROLLBACK_NOTE);
    }

    private TransactionReply ask(RequestContext call, ClientTransaction transaction, Step step) {
        ParsedStatement first = step.statements().get(0);
        if (drops.ignoresForeignKeys(call.session(), first)) {
            for (Statement preparation : TableDrops.preparations(transaction.locksRows())) {
                TransactionReply reply = transaction.run(List.of(preparation), true, call.deadline(), call.work());
                if (reply.status() != Status.OPEN || reply.results().get(0) instanceof Failed) {
                    return reply;
                }
            }
        }
        Settings settings = call.session().settings(clusterSettings.get());
        List<Statement> statements = new ArrayList<>(step.statements().size());
        for (ParsedStatement statement : step.statements()) {
            statements.add(
                    statement.locks() && transaction.locksRows()
                            ? statement.withLocks()
                            : statement.forSqlite(settings));
        }
        return first.locks() && !transaction.locksRows()
                ? askWithLock(call, transaction, statements, first.text())
                : transaction.run(statements, step.mode() != Mode.EACH, call.deadline(), call.work());
    }

    /** Runs the FOR UPDATE of a serializable transaction. Its WAIT becomes the deadline, which any leader understands. */
    private static TransactionReply askWithLock(
            RequestContext call, ClientTransaction transaction, List<Statement> statement, SqlText text) {
        boolean waits = text.lock() == LockingClause.Lock.WAIT;
        Optional<Duration> timeout = text.lockTimeout()
                .filter(own -> waits && own.compareTo(call.deadline().remaining()) < 0);
        if (timeout.isEmpty()) {
            return transaction.runLocked(statement, waits, call.deadline(), call.work());
        }
        transaction.applyTimeoutTo(TransactionRequest.TimeoutScope.WAITS);
        TransactionReply reply = transaction.runLocked(statement, waits, Deadline.in(timeout.get()), call.work());
        Failed failure = new Failed(
                ErrorCode.LOCK_NOT_AVAILABLE.refine(SqlErrors.BUSY),
                "database is locked: another transaction holds the write lock (lock timeout)");
        return reply.status() == Status.NOT_DONE
                ? new TransactionReply(Status.OPEN, "", List.of(failure), reply.term())
                : reply;
    }

    /** Answers the next statement with a failure, unless the transaction is simply still open. */
    private static void answerStatus(
            OpenTransaction open, TransactionReply reply, boolean begins, AnswerCounter answers) throws IOException {
        if (reply.status() == Status.NOT_DONE) {
            answers.failed(SqlErrors.NOT_DONE, reply.message());
        } else if (reply.status() != Status.OPEN) {
            open.failure = reply.message();
            open.failureCode = reply.errorCode();
            answers.failed(
                    reply.errorCode(),
                    begins
                            ? "the transaction could not be started: " + reply.message() + ". Try again."
                            : rolledBack(reply.errorCode(), reply.message()));
        }
    }

    /** Advises a retry only if one can succeed. */
    private static String rolledBack(int code, String why) {
        boolean failsAgain = code == SqlErrors.TOO_BIG || ErrorCode.causeOf(code) == ErrorCode.DISK_FULL;
        return ROLLED_BACK + why + (failsAgain ? "." : AGAIN);
    }

    private void commit(RequestContext call, OpenTransaction open, AnswerCounter answers) throws IOException {
        Session session = call.session();
        IdempotencyKey key = session.takeKey();
        if (session.isReadOnly() && !session.hasOnlyRead()) { // demoted since it wrote
            close(session);
            answers.failed(
                    ErrorCode.READ_ONLY_USER.refine(SqlErrors.READONLY),
                    "attempt to write a readonly database: this user may only read" + ROLLBACK_NOTE);
            return;
        }
        session.leaveTransaction();
        readOnly.end(open);
        if (!readsOwnFileNext(call, open)) {
            open.client.tolerateLag();
        }
        try {
            answer(open.client.commit(key, call.deadline(), call.commitTime()), answers);
        } finally {
            open.onEnd.run();
        }
    }

    /** Whether the session's next request may read the local database without waiting for this commit. */
    private static boolean readsOwnFileNext(RequestContext call, OpenTransaction open) {
        ReadLevel level = call.options().level();
        return level == ReadLevel.NONE
                || level == ReadLevel.AUTO
                || open.hasChangedSchema; // statements are checked and described with that file's schema
    }

    private static void answer(TransactionReply reply, AnswerCounter answers) throws IOException {
        if (reply.status() == Status.COMMITTED) {
            answers.nothing();
        } else {
            Failed refusal = refusal(reply);
            answers.failed(refusal.code(), refusal.message());
        }
    }

    /**
     * Returns why a COMMIT did not succeed.
     *
     * @throws ReplicaException.OutcomeUnknown if the outcome can't be known
     */
    static Failed refusal(TransactionReply reply) {
        return switch (reply.status()) {
            case COMMITTED -> throw new IllegalArgumentException("the transaction was committed");
            case ENDED -> {
                Failed failed = (Failed) reply.results().get(0);
                boolean stale = failed.code() == SqlErrors.BUSY_SNAPSHOT;
                yield stale ? failed : new Failed(failed.code(), failed.message() + ROLLBACK_NOTE);
            }
            case UNKNOWN -> throw ReplicaException.OutcomeUnknown.ofCommit(reply.message());
            case OPEN, MORE_ROWS, GONE, NOT_DONE, NOT_LEADER, NOT_KNOWN ->
                new Failed(reply.errorCode(), rolledBack(reply.errorCode(), reply.message()));
        };
    }

    /** Rolls back the session's transaction, if it has one, without sending an answer. */
    void close(Session session) {
        OpenTransaction open = session.transaction();
        if (open != null) {
            session.leaveTransaction();
            readOnly.end(open);
            open.onEnd.run();
            open.client.rollback();
        }
    }
}
