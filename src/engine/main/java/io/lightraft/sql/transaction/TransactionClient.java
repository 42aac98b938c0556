package io.lightraft.sql.transaction;

import io.lightraft.common.NodeId;
import io.lightraft.common.PendingAnswer;
import io.lightraft.node.api.Deadline;
import io.lightraft.node.api.Leadership;
import io.lightraft.node.api.PeerCalls;
import io.lightraft.node.api.ReplicaException;
import io.lightraft.node.api.Replicator;
import io.lightraft.sql.command.Command;
import io.lightraft.sql.command.CommandCodec;
import io.lightraft.sql.command.IdempotencyKey;
import io.lightraft.sql.command.SessionValues;
import io.lightraft.sql.command.StatementResult;
import io.lightraft.sql.table.IdempotencyStore;
import io.lightraft.sql.transaction.client.ClientTransaction;
import io.lightraft.sql.transaction.client.TransactionEnvironment;
import io.lightraft.sql.transaction.connection.UnseenWrites;
import io.lightraft.sql.transaction.protocol.TransactionCodec;
import io.lightraft.sql.transaction.protocol.TransactionFates;
import io.lightraft.sql.transaction.protocol.TransactionReply;
import io.lightraft.sql.transaction.protocol.TransactionReply.Status;
import io.lightraft.sql.transaction.protocol.TransactionRequest;
import io.lightraft.sql.transaction.protocol.TransactionRequest.Purpose;
import io.lightraft.sql.transaction.protocol.TransactionTime;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Begins interactive transactions for this node's sessions, and sends their requests to the node where they run. It
 * stops waiting once another node leads: a frozen node keeps its connections open, so nothing else shows that no answer
 * will come. Thread-safe.
 */
public final class TransactionClient implements TransactionEnvironment {

    private static final Duration POLL = Duration.ofMillis(100);
    /**
     * How far back keys must be remembered to prove that a COMMIT never happened. It is more than the five minutes in
     * which clients ask, as the log's clock may lag. It is less than {@link IdempotencyStore#SHORT_LIFETIME_MILLIS}, as
     * older keys are forgotten.
     */
    private static final int SETTLED_MINUTES = 8;

    private final TransactionFates fates;
    private final NodeId nodeId;
    private final Replicator<List<StatementResult>> replicator;
    private final TransactionServer here;
    private final PeerCalls peers;
    private final Executor threads;
    private final FollowerLag lag;
    private final TransactionCodec codec = new TransactionCodec();

    /**
     * Creates the client of one node.
     *
     * @param here runs the transactions while this node leads
     * @param peers carries requests to the {@link TransactionServer#handle} of other nodes
     * @param threads one is busy until the other node answers, even if nobody is waiting any more
     */
    public TransactionClient(
            NodeId nodeId,
            Replicator<List<StatementResult>> replicator,
            TransactionServer here,
            PeerCalls peers,
            Executor threads,
            TransactionFates fates) {
        this.nodeId = nodeId;
        this.replicator = replicator;
        this.here = here;
        this.peers = peers;
        this.threads = threads;
        this.fates = fates;
        lag = new FollowerLag(replicator, here::appliedIndex);
    }

    /**
     * Opens a transaction. The leader learns of it only with its first statement.
     *
     * @param client says who uses the session, for operators
     */
    public ClientTransaction open(SessionValues session, Supplier<String> client) {
        return new ClientTransaction(this, session, client);
    }

    /** Returns a digest of this node's logins and views, for {@link ClientTransaction#beginOnlyIfAdmittedBy}. */
    public String admissionDigest() {
        return here.admissionDigest();
    }

    public UnseenWrites unseenWrites() {
        return here.unseenWrites();
    }

    @Override
    public TransactionTime time() {
        return TransactionTime.SYSTEM;
    }

    @Override
    public TransactionFates fates() {
        return fates;
    }

    public Leadership leadership() {
        return replicator.leadership();
    }

    @Override
    public @Nullable NodeId leader() {
        return replicator.leadership().leaderId();
    }

    @Override
    public boolean leadsStill(NodeId host, long term) {
        Leadership leadership = replicator.leadership();
        return leadership.term() == term && host.equals(leadership.leaderId());
    }

    /**
     * {@inheritDoc}
     *
     * @throws ReplicaException.Stopped if this thread is interrupted; the interrupt flag stays set
     */
    @Override
    public TransactionReply ask(
            NodeId host, TransactionRequest request, Duration timeout, Supplier<@Nullable TransactionReply> otherwise)
            throws IOException {
        // A heavy write gets its own thread, so that its caller can give up if it hangs.
        if (host.equals(nodeId) && request.options().purpose() != Purpose.HEAVY_WRITE) {
            return here.handleLocal(nodeId, request);
        }
        Deadline deadline = Deadline.in(timeout);
        Deadline withoutLeader = Deadline.in(request.timeout()); // the limit while no leader is known
        try (PendingAnswer<TransactionReply> answer = host.equals(nodeId)
                ? new InBackground(start(() -> here.handle(nodeId, request)))
                : send(host, request, timeout)) {
            while (true) {
                Duration remaining = deadline.remaining().plusMillis(1);
                Optional<TransactionReply> reply = answer.await(remaining.compareTo(POLL) < 0 ? remaining : POLL)
                        .or(() -> Optional.ofNullable(otherwise.get()));
                if (reply.isPresent()) {
                    return reply.get();
                } else if (!mayStillAnswer(host, request, withoutLeader) || deadline.hasPassed()) {
                    throw new IOException("node " + host + " did not answer");
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new ReplicaException.Stopped("this node is shutting down.");
        }
    }

    private boolean mayStillAnswer(NodeId host, TransactionRequest request, Deadline withoutLeader) {
        if (request.kind() == TransactionRequest.Kind.CLOSE) {
            return true; // a former leader answers it too
        }
        NodeId leader = leader();
        return leader == null ? !withoutLeader.hasPassed() : leader.equals(host);
    }

    @Override
    public void send(NodeId host, TransactionRequest request) {
        try {
            if (host.equals(nodeId)) {
                here.handle(nodeId, request);
            } else {
                post(host, codec.encode(request), request.timeout());
            }
        } catch (ReplicaException.Stopped e) {
            // This node's own transactions end with it.
        }
    }

    @Override
    public void waitUntilApplied(long index, Duration timeout) {
        succeeds(whenApplied(index, timeout), timeout); // the entry is committed even if this times out
    }

    @Override
    public void waitUnlessLagging(long index, Duration timeout) {
        lag.delays(whenApplied(index, timeout), Deadline.in(timeout));
    }

    private CompletableFuture<Long> whenApplied(long index, Duration timeout) {
        if (index == 0) {
            return replicator.readIndex(timeout);
        }
        return here.appliedIndex() >= index
                ? CompletableFuture.completedFuture(index)
                : replicator.awaitApplied(index, timeout);
    }

    private static boolean succeeds(Future<?> wait, Duration timeout) {
        try {
            wait.get(timeout.toMillis() + 1, TimeUnit.MILLISECONDS);
            return true;
        } catch (ExecutionException | TimeoutException e) {
            return false;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    @Override
    public boolean catchUp(Duration timeout) {
        return propose(Command.Write.EMPTY, timeout).isPresent();
    }

    /**
     * Finds the outcome of a COMMIT that was sent with a key, to this node or to one that is now gone. If the COMMIT is
     * not in the log yet, this call uses up its key, so it can never take effect. Must be called within five minutes.
     *
     * @return COMMITTED, ENDED (refused, with the reason), GONE, or UNKNOWN if no majority answers by the deadline, or
     *     so much was committed since that the key may be forgotten
     */
    public TransactionReply settle(IdempotencyKey key, Deadline deadline) {
        Command.Write empty = new Command.Write(List.of(), Command.Mode.EACH, SessionValues.NONE, key);
        Optional<List<StatementResult>> applied = propose(empty, deadline.remaining());
        if (applied.isEmpty()) {
            return TransactionReply.of(Status.UNKNOWN, "a majority of the nodes did not respond");
        }
        List<StatementResult> results = applied.get();
        boolean remembered = !results.isEmpty()
                || fates.remembersSince(key, fates.clockMillis() - TimeUnit.MINUTES.toMillis(SETTLED_MINUTES));
        return remembered
                ? TransactionReply.ofCommit(key, results)
                : TransactionReply.of(Status.UNKNOWN, "the cluster no longer remembers whether it was committed");
    }

    /** Proposes a command and returns its results. Empty if it may not have been applied. */
    private Optional<List<StatementResult>> propose(Command command, Duration timeout) {
        CompletableFuture<List<StatementResult>> results =
                replicator.proposeRepeatable(CommandCodec.encode(command), timeout);
        return succeeds(results, timeout) ? Optional.ofNullable(results.join()) : Optional.empty();
    }

    private PendingAnswer<TransactionReply> send(NodeId host, TransactionRequest request, Duration longest) {
        byte[] question = codec.encode(request); // an encoding error is the caller's fault, not the host's
        Optional<PendingAnswer<byte[]>> sent = peers.trySend(host, question);
        return sent.isPresent() ? new Encoded(sent.get(), codec) : new InBackground(post(host, question, longest));
    }

    private Future<TransactionReply> post(NodeId host, byte[] question, Duration longest) {
        return start(() -> codec.reply(peers.call(host, question, longest)));
    }

    private Future<TransactionReply> start(Callable<TransactionReply> call) {
        FutureTask<TransactionReply> answer = new FutureTask<>(call);
        try {
            threads.execute(answer);
        } catch (RejectedExecutionException e) {
            throw new ReplicaException.Stopped("this node is shutting down.");
        }
        return answer;
    }

    /** A reply that the waiting thread reads and decodes itself. */
    private record Encoded(PendingAnswer<byte[]> bytes, TransactionCodec codec)
            implements PendingAnswer<TransactionReply> {

        @Override
        public Optional<TransactionReply> await(Duration time) throws IOException, InterruptedException {
            try {
                Optional<byte[]> arrived = bytes.await(time);
                return arrived.isPresent() ? Optional.of(codec.reply(arrived.get())) : Optional.empty();
            } catch (OutOfMemoryError e) {
                throw new IOException("no memory for the reply", e); // the request is repeated, and gets the same
            }
        }

        @Override
        public void close() {
            bytes.close();
        }
    }

    /** A reply that another thread waits for. */
    private record InBackground(Future<TransactionReply> reply) implements PendingAnswer<TransactionReply> {

        @Override
        public Optional<TransactionReply> await(Duration time) throws IOException, InterruptedException {
            try {
                return Optional.of(reply.get(time.toNanos(), TimeUnit.NANOSECONDS));
            } catch (TimeoutException e) {
                return Optional.empty();
            } catch (ExecutionException e) {
                throw new IOException("the request to the leader failed", Objects.requireNonNull(e.getCause()));
            }
        }

        @Override
        public void close() {
            // That thread ends with the request's own timeout.
        }
    }
}
