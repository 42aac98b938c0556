package io.lightraft.sql.transaction;

import io.lightraft.id.NodeId;
import io.lightraft.node.api.Deadline;
import io.lightraft.node.api.NodeRole;
import io.lightraft.node.api.RepeatedTask;
import io.lightraft.node.api.ReplicaException;
import io.lightraft.node.api.Replicator;
import io.lightraft.sql.command.CommandCodec;
import io.lightraft.sql.command.SqlErrors;
import io.lightraft.sql.command.StatementResult;
import io.lightraft.sql.file.Directories;
import io.lightraft.sql.file.FileUser;
import io.lightraft.sql.file.NodeFault;
import io.lightraft.sql.state.SqliteStateMachine;
import io.lightraft.sql.transaction.TransactionReply.Status;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the interactive transactions of all sessions of the cluster while this node leads. Keeps their
 * connections, and ends those that take too long. Thread-safe.
 */
public final class TransactionServer implements FileUser, AutoCloseable {

    private static final Logger log = LoggerFactory.getLogger(TransactionServer.class);

    private static final int MAX_OPEN = 256;
    private static final int MAX_IDLE_CONNECTIONS = 4;
    private static final long POLL_MILLIS = 50;
    private static final Duration END_TIMEOUT = Duration.ofSeconds(10);

    /**
     * How long the outcome of a COMMIT is kept for repeated requests. Later, the session's node finds it in its own
     * state.
     */
    private static final Duration OUTCOME_LIFETIME = Duration.ofSeconds(60);

    private final Replicator<List<StatementResult>> replicator;
    private final SqliteStateMachine machine;
    private final TransactionLimits limits;
    private final long minFreeBytes;
    private final TransactionCodec codec = new TransactionCodec();
    private final Map<UUID, ServedTransaction> open = new ConcurrentHashMap<>();
    private final Deque<TransactionConnection> idle = new ArrayDeque<>();
    private final TransactionTime time;
    private final ScheduledThreadPoolExecutor clock;
    /** The threads that append long transactions to the log. */
    private final ExecutorService appenders;

    private int lent;
    /** Why no transaction can begin now; null if they can. */
    private @Nullable String closedFor;

    /**
     * Creates the server, and starts checking for overdue transactions.
     *
     * @param machine must be closed after this server
     * @param minFreeBytes transactions with a running statement are ended when the disk has less space free
     */
    public TransactionServer(
            Replicator<List<StatementResult>> replicator,
            SqliteStateMachine machine,
            TransactionLimits limits,
            long minFreeBytes) {
        this(replicator, machine, limits, minFreeBytes, TransactionTime.SYSTEM);
        RepeatedTask.start(clock, this::endOverdue, POLL_MILLIS, POLL_MILLIS);
    }

    /** Creates a server without a timer. It ends and forgets transactions only when {@link #endOverdue} is called. */
    TransactionServer(
            Replicator<List<StatementResult>> replicator,
            SqliteStateMachine machine,
            TransactionLimits limits,
            long minFreeBytes,
            TransactionTime time) {
        this.time = time;
        this.minFreeBytes = minFreeBytes;
        this.replicator = replicator;
        this.machine = machine;
        this.limits = limits;
        machine.addUser(this);
        clock = new ScheduledThreadPoolExecutor(1, task -> thread(task, "transactions-"));
        appenders = Executors.newCachedThreadPool(task -> thread(task, "long-commit-"));
    }

    private Thread thread(Runnable task, String name) {
        Thread thread = new Thread(task, name + machine.file().getFileName());
        thread.setDaemon(true);
        return thread;
    }

    /**
     * Answers an encoded request from another node.
     *
     * @param from the sender's Raft id
     * @throws IOException if the bytes are not a request
     */
    public byte[] handle(NodeId from, byte[] request) throws IOException {
        return codec.encode(handle(from, codec.request(request)));
    }

    /**
     * @param origin the id of the session's node
     */
    TransactionReply handle(NodeId origin, TransactionRequest request) {
        if (request.kind() == TransactionRequest.Kind.CLOSE) {
            ServedTransaction ended = open.get(request.transaction());
            if (ended != null) {
                ended.live.close("its session ended it");
                if (!ended.isAnswering()) { // a running statement may have to be interrupted again
                    open.remove(request.transaction());
                }
            }
            return TransactionReply.of(Status.GONE, "");
        }
        ServedTransaction served = open.get(request.transaction());
        if (served == null && request.sequence() != 1) {
            return TransactionReply.of(Status.NOT_KNOWN, "the leader does not know it any more");
        }
        if (served == null && replicator.status().role() != NodeRole.LEADER) {
            return TransactionReply.of(Status.NOT_LEADER, "");
        }
        try {
            return (served != null ? served : open(origin, request)).answer(request);
        } catch (SQLException e) {
            return TransactionReply.of(Status.GONE, "the leader can't open its database: " + SqlErrors.message(e));
        } catch (ReplicaException.Busy e) {
            return TransactionReply.of(Status.GONE, String.valueOf(e.getMessage()));
        }
    }

    /** How many transactions are open here; none unless this node leads. May be called by any thread. */
    public long openTransactions() {
        return open.values().stream().filter(served -> !served.isOver()).count();
    }

    private synchronized ServedTransaction open(NodeId origin, TransactionRequest request) throws SQLException {
        ServedTransaction known = open.get(request.transaction());
        if (known != null) {
            return known;
        }
        if (closedFor != null) {
            throw new ReplicaException.Busy(closedFor);
        }
        if (machine.rules().inForce().getAsInt() < CommandCodec.TRANSACTION_FORMAT) {
            throw new ReplicaException.Busy("some node of the cluster runs an older release; upgrade all of them");
        }
        if (openTransactions() >= MAX_OPEN) {
            throw new ReplicaException.Busy(MAX_OPEN + " transactions are open in the cluster already");
        }
        TransactionConnection connection = idle.pollFirst();
        if (connection != null && connection.isOutdated()) {
            connection.close();
            connection = null;
        }
        if (connection == null) {
            connection = new TransactionConnection(machine, this::takeBack);
        }
        lent++;
        ServedTransaction served = new ServedTransaction(
                origin,
                replicator,
                new LiveTransaction(
                        connection, machine.writeGate(), request.command().session(), limits.recordedBytes()),
                time,
                appenders);
        open.put(request.transaction(), served);
        return served;
    }

    private synchronized void takeBack(TransactionConnection connection) {
        lent--;
        notifyAll();
        if (closedFor != null || connection.isOutdated() || idle.size() >= MAX_IDLE_CONNECTIONS) {
            connection.close();
        } else {
            idle.addFirst(connection);
        }
    }

    /** Ends overdue transactions, and forgets those that have long been over. */
    void endOverdue() {
        long now = time.nanoTime();
        boolean fillsDisk = isDiskShort();
        Set<NodeId> gone = open.values().stream().anyMatch(ServedTransaction::holdsOthersUp) ? unreachable() : Set.of();
        open.forEach((name, served) -> {
            try {
                String reason = fillsDisk && served.isWorking()
                        ? "it would have filled the leader's disk"
                        : served.holdsOthersUp() && gone.contains(served.origin)
                                ? "its node can't be reached, and others waited to write"
                                : served.overdue(
                                        now, limits, machine.writeGate().isAwaited());
                if (reason != null) {
                    served.live.close(reason);
                }
            } catch (RuntimeException e) { // the next check must still run
                log.error("a transaction could not be ended", e);
            }
            if (served.isForgettable(now, OUTCOME_LIFETIME)) {
                open.remove(name);
            }
        });
    }

    private Set<NodeId> unreachable() {
        return replicator.status().members().stream()
                .filter(member -> Boolean.FALSE.equals(member.reachable()))
                .map(member -> member.member().nodeId())
                .collect(Collectors.toSet());
    }

    /**
     * Whether the disk is nearly full. This is the only limit on what one statement writes, and it keeps space free for
     * the log and for others.
     */
    private boolean isDiskShort() {
        long room = open.isEmpty() ? 0 : Directories.freeBytes(machine.file());
        return room > 0 && room < minFreeBytes;
    }

    @Override
    public void suspend() {
        endAll("the leader's database file was replaced");
    }

    @Override
    public synchronized void resume() {
        closedFor = null;
    }

    /** Ends all transactions, and closes their connections to the database file. */
    private void endAll(String reason) {
        synchronized (this) {
            closedFor = reason;
        }
        Deadline deadline = Deadline.in(END_TIMEOUT);
        while (true) {
            open.values().forEach(served -> served.live.close(reason));
            synchronized (this) {
                idle.forEach(TransactionConnection::close);
                idle.clear();
                if (lent == 0) {
                    return;
                }
                if (deadline.hasPassed()) {
                    throw new NodeFault("a transaction on " + machine.file() + " does not end. Start the node again.");
                }
                try {
                    wait(POLL_MILLIS);
                } catch (InterruptedException e) {
                    Thread.currentThread().interrupt();
                    return;
                }
            }
        }
    }

    @Override
    public void close() {
        if (!clock.isShutdown()) {
            endAll("the leader is shutting down");
            clock.shutdownNow();
            appenders.shutdown();
        }
    }
}
