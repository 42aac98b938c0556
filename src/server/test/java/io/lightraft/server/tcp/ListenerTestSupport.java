package io.lightraft.server.tcp;

import io.lightraft.common.NodeId;
import io.lightraft.node.api.Member;
import io.lightraft.node.api.NodeRole;
import io.lightraft.node.api.ReplicaStatus;
import io.lightraft.node.api.ReplicaStatus.MemberStatus;
import io.lightraft.server.RequestMemory;
import io.lightraft.server.access.Login;
import io.lightraft.server.access.TestUsers;
import io.lightraft.server.local.OperatorNodes;
import io.lightraft.sql.HookedEngine;
import io.lightraft.sql.SingleNode;
import io.lightraft.sql.connection.ClusterLimits;
import io.lightraft.sql.transaction.TransactionLimits;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import javax.net.ssl.SSLSocketFactory;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** Runs a listener as node 1 of three, with the real SQL engine and a free loopback port. */
public abstract class ListenerTestSupport {

    static final String RED = "\u001B[31m";
    static final String RESET = "\u001B[0m";

    /** Nobody has to log in. */
    static final Login NOBODY = new Login(TestUsers.of(null));

    /** Limits small enough for tests to reach: 10,000 bytes per statement, 600 sessions, half a second per write. */
    static final Duration GRACE = Duration.ofSeconds(5);

    static final QueryListenerOptions OPTIONS = new QueryListenerOptions(10_000, 600, 500, 10_000);

    /** The start of a query on the table {@code n(i)}, which counts from 1 without end. */
    static final String WITH_ENDLESS_N = "WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n) ";

    static final ReplicaStatus STATUS = new ReplicaStatus(
            NodeId.of(1),
            NodeRole.LEADER,
            7,
            NodeId.of(1),
            42,
            41,
            43,
            1,
            0,
            true,
            null,
            null,
            null,
            ReplicaStatus.Counts.NONE,
            List.of(member(0, 40L, 3L), member(1, 43L, 0L)));

    @TempDir
    Path directory;

    SingleNode node;
    HookedEngine engine;

    private final List<QueryListener> listeners = new ArrayList<>();

    @BeforeEach
    void startNode() {
        startNode(TransactionLimits.DEFAULT);
    }

    private void startNode(TransactionLimits limits) {
        node = new SingleNode(directory, 4, ClusterLimits.DEFAULT, limits);
        engine = new HookedEngine(node.database);
    }

    /** Restarts the node with a limit to how long a statement may run. Call it before listening. */
    void limitWork(Duration work) {
        TransactionLimits usual = TransactionLimits.DEFAULT;
        node.close();
        startNode(new TransactionLimits(
                usual.idleMillis(),
                usual.contendedIdleMillis(),
                usual.totalMillis(),
                work.toMillis(),
                usual.recordedBytes()));
    }

    private static MemberStatus member(int id, @Nullable Long matchIndex, @Nullable Long lag) {
        Member member = new Member(
                NodeId.of(id), "127.0.0.1:" + (6453 + id), "127.0.0.1:" + (56453 + id), "127.0.0.1:400" + id);
        return new MemberStatus(member, true, id == 1, matchIndex, lag, id == 1 ? null : Boolean.TRUE);
    }

    QueryListener listen() throws IOException {
        return listen(OPTIONS);
    }

    QueryListener listen(QueryListenerOptions options) throws IOException {
        return listen(options, NOBODY, null);
    }

    /** Starts a listener at which every client has to log in. */
    QueryListener listen(Login login) throws IOException {
        return listen(OPTIONS, login, null);
    }

    QueryListener listen(QueryListenerOptions options, Login login, @Nullable SSLSocketFactory tls) throws IOException {
        QueryListener listener = new QueryListener(
                new QueryListener.Binding("127.0.0.1", 0, tls),
                engine,
                new OperatorNodes(STATUS.nodeId(), engine, Map.of()),
                RequestMemory.ofHeap(1),
                () -> STATUS,
                options,
                login);
        listeners.add(listener);
        listener.start();
        return listener;
    }

    NcClient connect() throws IOException {
        return NcClient.connect(listen().port());
    }

    /**
     * Returns the text of an error with its line number.
     *
     * @param line counts all lines that the client has sent
     */
    public static String error(String message, int line) {
        return error(message + " (line " + line + ")");
    }

    public static String error(String message) {
        return RED + "Error: " + message + RESET + "\n";
    }

    @AfterEach
    void stopListenersAndNode() throws IOException {
        for (QueryListener listener : listeners) {
            listener.stop(GRACE);
        }
        node.close();
    }
}
