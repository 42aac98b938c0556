package io.lightraft.jdbc.hrana;

import java.io.Closeable;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A session on a node, which Hrana calls a stream. It has a last rowid, settings and a transaction. Only one thread at
 * a time may use it; other threads may only use {@link Call#cancel}.
 */
public interface HranaStream extends Closeable {

    /** How long {@link #connect} waits for a leader. Longer than an election should take. */
    long NO_LEADER_TIMEOUT_MILLIS = 20_000;

    /**
     * Creates a stream to the cluster, without connecting yet.
     *
     * @param level the read level: how fresh reads outside transactions must be
     */
    static HranaStream to(ClusterAddress cluster, String level) {
        LocalNode local = cluster.local();
        return local == null ? new RemoteStream(cluster, level) : local.newStream(level, cluster.application());
    }

    /**
     * Makes sure that there is a node to send to, and switches to another node if necessary.
     *
     * @param continuesTransaction whether the stream must be continued, as in a transaction. If not, a new stream may
     *     begin, since the old node may have restarted and lost its streams.
     * @throws NodeException if no node can be reached
     */
    void connect(boolean continuesTransaction, Call call) throws IOException;

    /** Whether nothing has run on this stream yet, so that it has only the node's default settings. */
    boolean isNew();

    /**
     * Checks that the node is ready, and switches to another node if not. The first call also checks the login.
     *
     * @param continuesTransaction see {@link #connect}
     */
    void check(boolean continuesTransaction, Call call) throws IOException;

    /**
     * Sends statements.
     *
     * @param whole whether to wait for the complete answer, which alone shows the outcome of a write. Otherwise the
     *     answer is read as the node sends it.
     * @param key the idempotency key by which the node recognizes a write that is sent again, or null
     * @throws NodeException if there is no answer
     * @throws RefusedException if the node refuses the whole request
     */
    ReplyReader run(List<Step> steps, boolean whole, @Nullable String key, Call call) throws IOException;

    /** Returns the columns of a query without running it. The list is empty for a statement without a result. */
    List<Column> describe(String sql, Call call) throws IOException;

    /** Says that the next request begins a transaction that runs on the leader. */
    default void preferLeader() {}

    /**
     * Ends a transaction that has only read, without a request: the node learns of it with the next one.
     *
     * @return false if the node has not offered that, so that COMMIT has to be sent
     */
    default boolean deferCommit() {
        return false;
    }

    /** Tells the node of a deferred COMMIT, if no request has done so. */
    default void sendDeferredCommit(Call call) throws IOException {}

    /** Ends the stream on its node, which rolls back an open transaction. */
    void end(Call call) throws IOException;

    /** Whether no node can serve, because a disk hangs. */
    default boolean isStoppedByHungDisk() {
        return false;
    }

    /** Gives up on this node, which can't serve at the moment. The next request goes to another node. */
    void failOver();

    /** Closes the connection. An open transaction ends a little later; use {@link #end} to end it at once. */
    @Override
    void close();
}
