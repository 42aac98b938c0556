package io.lightraft.sql.transaction.client;

import io.lightraft.common.NodeId;
import io.lightraft.node.api.Deadline;
import io.lightraft.node.api.ReplicaException;
import io.lightraft.sql.command.Command;
import io.lightraft.sql.command.Command.Mode;
import io.lightraft.sql.command.IdempotencyKey;
import io.lightraft.sql.command.SessionValues;
import io.lightraft.sql.command.SqlErrors;
import io.lightraft.sql.command.Statement;
import io.lightraft.sql.command.StatementResult;
import io.lightraft.sql.command.TimedResults;
import io.lightraft.sql.transaction.protocol.TransactionReply;
import io.lightraft.sql.transaction.protocol.TransactionReply.Status;
import io.lightraft.sql.transaction.protocol.TransactionRequest;
import io.lightraft.sql.transaction.protocol.TransactionRequest.Confirmation;
import io.lightraft.sql.transaction.protocol.TransactionRequest.Kind;
import io.lightraft.sql.transaction.protocol.TransactionRequest.Locking;
import io.lightraft.sql.transaction.protocol.TransactionRequest.Nesting;
import io.lightraft.sql.transaction.protocol.TransactionRequest.Options;
import io.lightraft.sql.transaction.protocol.TransactionRequest.Purpose;
import io.lightraft.sql.transaction.protocol.TransactionRequest.RowLocking;
import io.lightraft.sql.transaction.protocol.TransactionRequest.TimeoutScope;
import io.lightraft.sql.transaction.protocol.TransactionStatus;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The session's end of a transaction. It sends the statements to the leader, where the transaction runs, and finds out
 * the outcome if the leader is gone. Used by one thread at a time, except for {@link #close}.
 */
public final class ClientTransaction {

    static final long RETRY_NANOS = TimeUnit.MILLISECONDS.toNanos(20);
    private static final Duration ROLLBACK_TIMEOUT = Duration.ofMillis(200);
    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(2);

    /** A leader that steps down because of a stuck statement has run it for at least this long. */
    private static final Duration STUCK_TIME = Duration.ofSeconds(3);

    private static final UUID UNNAMED = new UUID(0, 0);

    private static final String NO_LEADER = "no leader was found before the deadline";
    static final String NO_ANSWER = "the leader did not answer";

    private static final StatementResult STUCK = new StatementResult.Failed(
            SqlErrors.TIMED_OUT, "execute timeout: nothing was done, as the statement ran too long on the leader");

    /** A request that has brought down a leader would bring down the next ones too, so it is sent to only this many. */
    private static final int MAX_SILENT_LEADERS = 2;

    private static final StatementResult LEADERS_LOST = new StatementResult.Failed(
            SqlErrors.TIMED_OUT,
            "nothing was done: two leaders in a row stopped answering while they had this statement."
                    + " Check their logs before you send it again");

    private final TransactionEnvironment environment;
    private final SessionValues session;
    /** Chosen when the first request is sent: a random one would be most of the cost of a transaction that sends none. */
    private volatile UUID name = UNNAMED;

    /** The statements that have yet to run on the leader before any other. See {@link #beginWith}. */
    private List<Statement> preamble = List.of();

    private long sequence;
    private final Supplier<String> client;
    private boolean concurrent;
    private RowLocking rowLocking = RowLocking.OFF;
    private Nesting nesting = Nesting.NONE;
    private Confirmation confirmation = Confirmation.NONE;
    private String admittedBy = "";
    /** The term of the transaction's first write; 0 while it only reads. */
    private long term;

    private boolean locked;
    private boolean toleratesLag;
    private TimeoutScope timeoutScope = TimeoutScope.WAITS;

    /** The id of the node where the transaction runs; null until something has been sent. */
    private volatile @Nullable NodeId host;

    public ClientTransaction(TransactionEnvironment environment, SessionValues session, Supplier<String> client) {

        this.environment = environment;
        this.session = session;
        this.client = client;
    }

    /**
     * Lets the transaction write without the write lock, and releases that if it has it.
     *
     * @return OPEN, NOT_DONE if it has to keep the lock, or GONE
     */
    public TransactionReply becomeConcurrent(Deadline deadline, Duration work) {
        TransactionReply reply = sequence == 0
                ? TransactionReply.of(Status.OPEN, "")
                : run(new Command.Write(List.of(), Mode.EACH, session, null), Locking.RELEASE, deadline, work);
        concurrent |= reply.status() == Status.OPEN;
        return reply;
    }

    /** Returns its status according to the leader's last reply, provided that it is still open. */
    public TransactionStatus status() {
        if (term == 0) {
            return TransactionStatus.READING;
        }
        return locked ? TransactionStatus.LOCKED : TransactionStatus.WRITING;
    }

    /** Sets what the deadlines of the following statements limit. */
    public void applyTimeoutTo(TimeoutScope scope) {
        timeoutScope = scope;
    }

    /** Makes the transaction READ COMMITTED. It must have sent nothing yet. */
    public void lockRows(RowLocking how) {
        rowLocking = how;
    }

    /** Tells the leader that another transaction may be waiting for this one, so that a handover doesn't hold it back. */
    public void markNested() {
        nesting = Nesting.NESTED;
    }

    /** Lets its COMMIT return before a lagging node has applied it. Only reads that accept stale data can tell. */
    public void tolerateLag() {
        toleratesLag = true;
    }

    /** Tells the leader that the transaction has already had a read point, so that it needs no heartbeats for another. */
    public void markReadLocally() {
        confirmation = Confirmation.BY_LOCAL_READ;
    }

    /** See {@link Options#admittedBy}. */
    public void beginOnlyIfAdmittedBy(String digest) {
        admittedBy = digest;
    }

    public boolean isLeased() {
        return rowLocking == RowLocking.LEASED;
    }

    public boolean locksRows() {
        return rowLocking != RowLocking.OFF;
    }

    /** Whether a leader has answered one of its requests. */
    public boolean hasBegun() {
        return sequence > 0;
    }

    /** Sets statements that the client has had its answers to. They are sent with the next ones, and run before them. */
    public void beginWith(List<Statement> answered) {
        preamble = answered;
    }

    /** Tells the leader that the client is still there. */
    public TransactionReply renewLease(Deadline deadline, Duration work) {
        return sequence == 0 || !locksRows()
                ? TransactionReply.of(Status.OPEN, "")
                : run(Command.Write.EMPTY, Locking.RENEW, deadline, work);
    }

    /**
     * Runs an auto-commit write as all that this transaction does.
     *
     * @return the reply; for a heavy write whose key was used before, COMMITTED with the earlier results
     */
    public TransactionReply runAlone(
            Command.Write write, Purpose purpose, Locking locking, Deadline deadline, Duration work) {
        if (purpose == Purpose.HEAVY_WRITE) {
            concurrent = locking == Locking.AS_NEEDED;
        } else {
            lockRows(RowLocking.ON);
        }
        return run(write, locking, purpose, deadline, work);
    }

    /**
     * Only locks the tables of DDL that the session runs outside of this transaction.
     *
     * @return if it is OPEN, no result or a failure
     */
    public TransactionReply lockTablesOf(List<Statement> definitions, Deadline deadline, Duration work) {
        Command.Write command = new Command.Write(definitions, Mode.EACH, session, null);
        return run(command, Locking.TABLES, Purpose.AUTO_COMMIT, deadline, work);
    }

    /** Takes the write lock, and runs one statement. */
    public TransactionReply runLocked(List<Statement> statement, boolean waits, Deadline deadline, Duration work) {
        Command.Write command = new Command.Write(statement, Mode.EACH, session, null);
        return run(command, waits ? Locking.WAIT : Locking.NOWAIT, deadline, work);
    }

    /**
     * Runs statements in order, up to the first that ends the transaction.
     *
     * @param stopAtFailure whether to stop after the first statement that fails
     * @param work how long they may run, apart from waiting for others
     * @throws ReplicaException.NoLeader if no leader was found by the deadline
     */
    public TransactionReply run(List<Statement> statements, boolean stopAtFailure, Deadline deadline, Duration work) {
        Mode mode = stopAtFailure ? Mode.UNTIL_FAILURE : Mode.EACH;
        List<Statement> all = new ArrayList<>(preamble);
        all.addAll(statements);
        TransactionReply reply = run(new Command.Write(all, mode, session, null), Locking.AS_NEEDED, deadline, work);
        return preamble.isEmpty() ? reply : withoutPreamble(reply);
    }

    /** Removes the preamble's results. What the leader had no time for is sent again with the next statements. */
    private TransactionReply withoutPreamble(TransactionReply reply) {
        List<StatementResult> results = reply.results();
        int answered = Math.min(preamble.size(), results.size());
        for (StatementResult result : results.subList(0, answered)) {
            if (result instanceof StatementResult.Failed failed) {
                close(); // the client relies on a savepoint or a setting that the transaction lacks
                return TransactionReply.of(Status.GONE, failed.message());
            }
        }
        preamble = preamble.subList(answered, preamble.size());
        return new TransactionReply(
                reply.status(),
                reply.message(),
                TimedResults.skip(results, answered),
                reply.term(),
                reply.index(),
                reply.committing(),
                reply.locked(),
                reply.errorCode());
    }

    /** Returns the next page of a query that has just turned out too large. */
    public TransactionReply nextPage(Statement query, Deadline deadline, Duration work) {
        Command.Write command = new Command.Write(List.of(query), Mode.EACH, session, null);
        Options options = options(Locking.AS_NEEDED, "", Purpose.INTERACTIVE).inPages();
        return runAt(Objects.requireNonNull(host), command, options, deadline, work);
    }

    /**
     * Commits the transaction. It is reported as rolled back only on proof. Either the leader says that it has not
     * appended it and no longer can, or this node has applied all entries that could hold it and would remember it.
     * Without proof the result is UNKNOWN at the deadline. While the leader reports that it is still committing, the
     * wait may last as long as {@code work}.
     *
     * @param given the client's idempotency key; null for none
     * @return COMMITTED, ENDED (refused, with the reason), GONE, or UNKNOWN if the outcome is not known in time
     */
    public TransactionReply commit(@Nullable IdempotencyKey given, Deadline deadline, Duration work) {
        NodeId where = host;
        if (term == 0 || where == null) {
            close();
            return TransactionReply.of(Status.COMMITTED, "");
        }
        IdempotencyKey key = given != null ? given : IdempotencyKey.ofTransaction(name);
        TransactionRequest request = new TransactionRequest(
                name,
                sequence + 1,
                Kind.COMMIT,
                new Command.Write(List.of(), Mode.EACH, session, key),
                deadline.remaining(),
                work);
        // If the COMMIT never arrives, the transaction must be closed, or it would hold others up.
        return new PendingCommit(environment, where, term, request, deadline, toleratesLag).await(this::close);
    }

    /** Rolls the transaction back at once, unless it is over, and stops its statement. May be called by any thread. */
    public void close() {
        NodeId where = host;
        if (where != null) {
            environment.send(where, closing());
        }
    }

    /** Like {@link #close}, but waits briefly for reserved rowids to be released, so that the session gets them again. */
    public void rollback() {
        NodeId where = host;
        if (!(concurrent || locksRows()) || term == 0 || where == null) {
            close();
            return;
        }
        try {
            environment.ask(where, closing(), ROLLBACK_TIMEOUT, () -> null);
        } catch (IOException | ReplicaException.Stopped e) {
            close();
        }
    }

    /** Begins with the time, so that the keys of successive COMMITs share a page of their table. */
    private static UUID newName() {
        UUID random = UUID.randomUUID();
        long time = System.currentTimeMillis() << Short.SIZE;
        return new UUID(time | (random.getMostSignificantBits() >>> 48), random.getLeastSignificantBits());
    }

    private TransactionRequest closing() {
        return new TransactionRequest(name, 0, Kind.CLOSE, Command.Write.EMPTY, CLOSE_TIMEOUT, Duration.ZERO);
    }

    /** Whether a node that has long left the first request unanswered is still running it. Ends the transaction there. */
    private boolean isStuckAt(NodeId where, long sentNanos, Duration patience) {
        if (environment.time().nanoTime() - sentNanos < patience.toNanos()) {
            return false;
        }
        try {
            return environment.ask(where, closing(), CLOSE_TIMEOUT, () -> null).status() != Status.NOT_LEADER;
        } catch (IOException e) {
            return false;
        }
    }

    private TransactionReply run(Command.Write command, Locking locking, Deadline end, Duration work) {
        return run(command, locking, Purpose.INTERACTIVE, end, work);
    }

    private TransactionReply run(Command.Write command, Locking locking, Purpose purpose, Deadline end, Duration work) {
        NodeId where = host;
        if (sequence == 0 || where == null) {
            return runFirst(command, options(locking, client.get(), purpose), end, work);
        }
        return runAt(where, command, options(locking, "", purpose), end, work);
    }

    private Options options(Locking locking, String user, Purpose purpose) {
        return new Options(
                concurrent,
                locking,
                user,
                purpose,
                timeoutScope,
                TransactionRequest.Delivery.WHOLE,
                rowLocking,
                nesting,
                confirmation,
                admittedBy);
    }

    /** Sends a later request, which only the node that has the transaction can run. */
    private TransactionReply runAt(NodeId where, Command.Write command, Options options, Deadline end, Duration work) {
        while (true) {
            try {
                return send(where, command, options, end, work);
            } catch (IOException e) {
                if (!where.equals(environment.leader())) {
                    return TransactionReply.of(Status.GONE, "the leader changed");
                }
                if (environment.remainingNanos(end) == 0) {
                    return TransactionReply.of(Status.GONE, NO_ANSWER);
                }
            }
            environment.time().pause(RETRY_NANOS);
        }
    }

    /** Sends the first request, which any leader can run. */
    private TransactionReply runFirst(Command.Write command, Options options, Deadline end, Duration work) {
        Set<NodeId> silent = new HashSet<>();
        while (true) {
            String obstacle = NO_LEADER;
            NodeId leader = environment.leader();
            if (leader != null && !silent.contains(leader) && silent.size() >= MAX_SILENT_LEADERS) {
                return giveUp(LEADERS_LOST);
            }
            if (leader != null) {
                name = newName(); // an earlier attempt may still begin under the old name
                host = leader;
                long sentNanos = environment.time().nanoTime();
                try {
                    TransactionReply reply = send(leader, command, options, end, work);
                    if (reply.status() != Status.NOT_LEADER) {
                        return reply;
                    }
                    obstacle = reply.message().isEmpty() ? NO_LEADER : reply.message();
                } catch (IOException e) {
                    Duration patience = environment.remainingNanos(end) == 0 ? work : STUCK_TIME;
                    if (isStuckAt(leader, sentNanos, patience)) {
                        return giveUp(STUCK); // the next leader would get stuck too
                    }
                    close(); // it may have begun there, and would hold others up
                    silent.add(leader);
                }
            }
            host = null;
            if (environment.remainingNanos(end) == 0) {
                throw new ReplicaException.NoLeader(obstacle + ". Nothing was done; retry, or use another node.");
            }
            environment.time().pause(RETRY_NANOS);
        }
    }

    private TransactionReply giveUp(StatementResult failure) {
        sequence++;
        return new TransactionReply(Status.ENDED, "", List.of(failure), 0);
    }

    private TransactionReply send(NodeId leader, Command.Write command, Options options, Deadline end, Duration work)
            throws IOException {
        Duration timeout = Duration.ofNanos(environment.remainingNanos(end));
        TransactionReply reply = environment.ask(
                leader,
                new TransactionRequest(name, sequence + 1, Kind.RUN, command, timeout, work, options),
                timeout.plus(work).plusMillis(Deadline.GRACE_MILLIS),
                () -> null);
        if (reply.status() != Status.NOT_LEADER) {
            sequence++;
            term = Math.max(term, reply.term());
            locked = reply.locked();
        }
        return reply;
    }
}
