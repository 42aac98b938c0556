package io.lightraft.jdbc.hrana;

import io.lightraft.jdbc.hrana.ClusterAddress.Host;
import io.lightraft.jdbc.hrana.NodeException.Reason;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * The nodes of a cluster, shared by all connections to it. Connections start at the nodes in turn, which spreads the
 * load. A node that failed is tried last for a while, so that a dead machine costs only one timeout. Thread-safe.
 */
final class Nodes {

    /** How long a node that failed is tried last. */
    private static final long TRY_LAST_NANOS = TimeUnit.SECONDS.toNanos(30);

    private static final Backoff BACKOFF = Backoff.ofMillis(20, 500);
    private static final long NO_UPGRADE_MILLIS = 60_000;

    /** How long to look for a better node than one that would do. */
    private static final long BRIEF_MILLIS = 1_000;

    private static final Map<List<Host>, Nodes> CLUSTERS = new ConcurrentHashMap<>();

    private final List<Host> hosts;
    private final AtomicInteger turn = new AtomicInteger();
    private final Map<InetSocketAddress, Long> failedNanos = new ConcurrentHashMap<>();

    private final Map<InetSocketAddress, Deadline> withoutUpgrades = new ConcurrentHashMap<>();
    final LeaderFinder leader = new LeaderFinder(this);
    final ReadyNodes ready = new ReadyNodes(this::addresses);

    /** When a request last went unanswered on a socket that looked open. */
    private volatile long unansweredNanos = System.nanoTime();

    private Nodes(List<Host> hosts) {
        this.hosts = hosts;
    }

    static Nodes of(ClusterAddress cluster) {
        return CLUSTERS.computeIfAbsent(cluster.hosts(), Nodes::new);
    }

    /**
     * Connects to a node that is ready, and if possible doesn't lag. Waits while some node is reachable but none is
     * ready, as during an election.
     *
     * @throws NodeException if no node is ready. Nothing was sent then.
     */
    NodeSocket connect(ClusterAddress cluster, Call call) throws NodeException {
        Deadline deadline = Deadline.in(HranaStream.NO_LEADER_TIMEOUT_MILLIS).or(call.deadline());
        for (int round = 1; ; round++) {
            boolean anyIsReachable = false;
            IOException lastFailure = null;
            for (InetSocketAddress node : inOrder()) {
                try {
                    Ready found = connectIfReady(node, cluster, call);
                    return found.lags ? takeFor(call, orBetter(found.socket, cluster, call)) : found.socket;
                } catch (NodeNotReadyException e) {
                    anyIsReachable = true;
                    lastFailure = e;
                } catch (NodeException e) {
                    throw e;
                } catch (IOException e) {
                    lastFailure = e;
                }
                failed(node);
            }
            if (!anyIsReachable || deadline.hasPassed()) {
                throw unreachable(cluster, lastFailure, call.deadline());
            }
            pause(Math.min(BACKOFF.pauseAfter(round).toMillis(), deadline.remainingMillis()));
        }
    }

    private static NodeException unreachable(
            ClusterAddress cluster, @Nullable IOException lastFailure, Deadline ofCall) {
        String why = lastFailure == null ? "no host name could be resolved" : Advice.on(lastFailure, cluster, ofCall);
        return new NodeException(Reason.NOT_SENT, "cannot reach any node in " + cluster + ": " + why, lastFailure);
    }

    private record Ready(NodeSocket socket, boolean lags) {}

    /** Returns a socket to another node that is ready and doesn't lag, or else the given one. */
    private NodeSocket orBetter(NodeSocket lagging, ClusterAddress cluster, Call call) {
        Deadline deadline = Deadline.in(call.deadline().millisForPreparation(BRIEF_MILLIS));
        for (InetSocketAddress node : inOrder()) {
            if (node.equals(lagging.node) || failedLately(node) || deadline.hasPassed()) {
                continue;
            }
            try {
                Ready other = connectIfReady(node, cluster, new Call(deadline));
                if (!other.lags) {
                    lagging.close();
                    return other.socket;
                }
                other.socket.close();
            } catch (IOException e) {
                failed(node);
            }
        }
        return lagging;
    }

    private static NodeSocket takeFor(Call call, NodeSocket socket) throws NodeException {
        try {
            call.runsOn(socket);
            return socket;
        } catch (NodeException cancelled) {
            socket.close();
            throw cancelled;
        }
    }

    private Ready connectIfReady(InetSocketAddress node, ClusterAddress cluster, Call call) throws IOException {
        NodeSocket socket = NodeSocket.connect(node, cluster, call.deadline());
        try {
            call.runsOn(socket);
            NodeResponse answer =
                    socket.askReady(Deadline.in(cluster.connectMillis()).or(call.deadline()));
            requireReady(node, answer);
            failedNanos.remove(node);
            if (answer.fromLeader()) {
                leader.found(node);
            }
            return new Ready(socket, answer.fromLaggingNode());
        } catch (IOException e) {
            socket.close();
            if (call.isCancelled()) {
                throw new NodeException(Reason.CANCELLED, "cancelled", e);
            }
            throw e;
        }
    }

    private static void requireReady(InetSocketAddress node, NodeResponse answer) throws IOException {
        String text = answer.text();
        if (answer.status() == HttpURLConnection.HTTP_UNAVAILABLE) {
            throw new NodeNotReadyException(node + " is not ready: " + text.replace('\n', ' '));
        } else if (answer.status() == HttpURLConnection.HTTP_BAD_GATEWAY
                || answer.status() == HttpURLConnection.HTTP_GATEWAY_TIMEOUT) {
            // A load balancer may pick a living node next time.
            throw new NodeNotReadyException("the proxy at " + node + " can't reach its node: HTTP " + answer.status());
        } else if (!answer.isOk()) {
            // The web server itself refuses plain HTTP on a TLS port, so there is no error code to go by.
            String advice = text.contains("TLS")
                    ? ": TLS is required. Add tls=true or ca=FILE to the URL"
                    : " for /readyz. " + Advice.PORT;
            throw new IOException(node + " returned HTTP " + answer.status() + advice);
        }
    }

    /** A node is reachable, but knows no leader or has to catch up. */
    private static final class NodeNotReadyException extends IOException {
        NodeNotReadyException(String message) {
            super(message);
        }
    }

    private static void pause(long millis) throws NodeException {
        try {
            Thread.sleep(millis);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new NodeException(Reason.NOT_SENT, "interrupted while connecting to a node", e);
        }
    }

    /** Resolves all hosts, and returns their addresses. */
    List<InetSocketAddress> addresses() {
        List<InetSocketAddress> nodes = new ArrayList<>();
        for (Host host : hosts) {
            try {
                for (InetAddress address : InetAddress.getAllByName(host.name())) {
                    nodes.add(new InetSocketAddress(address, host.port()));
                }
            } catch (UnknownHostException e) {
                // The other hosts may resolve.
            }
        }
        return nodes;
    }

    /** Returns all addresses, starting with the next in turn. Those that failed recently come last. */
    private List<InetSocketAddress> inOrder() {
        List<InetSocketAddress> nodes = addresses();
        if (nodes.isEmpty()) {
            return nodes;
        }
        Collections.rotate(nodes, -Math.floorMod(turn.getAndIncrement(), nodes.size()));
        List<InetSocketAddress> failed =
                nodes.stream().filter(this::failedLately).toList();
        nodes.removeAll(failed);
        nodes.addAll(failed);
        return nodes;
    }

    /** Records for all connections that a node did not answer. */
    void failed(InetSocketAddress node) {
        failedNanos.keySet().removeIf(old -> !failedLately(old)); // addresses come and go
        failedNanos.put(node, System.nanoTime());
    }

    SocketWatch.Alternatives alternatives(ClusterAddress cluster) {
        return new SocketWatch.Alternatives() {
            @Override
            public boolean exist() {
                return ready.exist(cluster);
            }

            @Override
            public void gaveUp(InetSocketAddress node) {
                failed(node);
                suspectIdleSockets();
            }
        };
    }

    /** Records that a socket fell silent. What caused that has probably hit a pool's idle sockets too. */
    void suspectIdleSockets() {
        unansweredNanos = System.nanoTime();
    }

    boolean isSuspect(NodeSocket socket) {
        return socket.isIdleSince(unansweredNanos);
    }

    /** Records that an upgrade got no answer, so that other connections don't lose that time too. */
    void stalledUpgrade(InetSocketAddress node) {
        withoutUpgrades.values().removeIf(Deadline::hasPassed);
        withoutUpgrades.put(node, Deadline.in(NO_UPGRADE_MILLIS));
    }

    boolean stallsUpgrades(InetSocketAddress node) {
        Deadline until = withoutUpgrades.get(node);
        return until != null && !until.hasPassed();
    }

    boolean failedLately(InetSocketAddress node) {
        Long since = failedNanos.get(node);
        return since != null && System.nanoTime() - since < TRY_LAST_NANOS;
    }
}
