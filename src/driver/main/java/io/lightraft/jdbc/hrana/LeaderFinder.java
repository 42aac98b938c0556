package io.lightraft.jdbc.hrana;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Finds out which of the URL's addresses is the leader, by asking each at {@code /readyz}. It searches on demand, on a
 * short-lived thread, so that no statement waits for a node that is frozen or unreachable. Shared by all connections to
 * a cluster. Thread-safe.
 */
final class LeaderFinder {

    /** How long a node gets to accept a connection and say whether it leads. */
    private static final long ANSWER_MILLIS = 1_000;

    private static final long MAX_PAUSE_SECONDS = 2;

    /** How long the finding that a former leader is silent stays valid. The node may come back. */
    private static final long SILENCE_MILLIS = 5_000;

    private record Silence(InetSocketAddress node, Deadline expiry) {}

    private final Nodes nodes;
    private final Throttle searches = new Throttle(MAX_PAUSE_SECONDS);
    private boolean searching;

    /** The node that last said that it leads. */
    private volatile @Nullable InetSocketAddress leader;

    /** Whether there is reason to think that {@link #leader} no longer leads, or can't be reached. */
    private volatile boolean inDoubt;

    /** The last time that the leader did not answer a search. */
    private volatile @Nullable Silence silence;

    LeaderFinder(Nodes nodes) {
        this.nodes = nodes;
    }

    /** Notes that a node has said that it leads. */
    void found(InetSocketAddress node) {
        leader = node;
        inDoubt = false;
    }

    /** Returns the leader for a connection whose node says that another leads. If it is unknown, starts a search. */
    @Nullable
    InetSocketAddress leaderOtherThan(InetSocketAddress follower, ClusterAddress cluster) {
        InetSocketAddress known = knownOtherThan(follower);
        if (known == null) {
            startSearch(cluster);
        }
        return known;
    }

    /** Returns the leader if it is known, and is not this node. */
    @Nullable
    InetSocketAddress knownOtherThan(InetSocketAddress node) {
        InetSocketAddress known = leader;
        return inDoubt || node.equals(known) ? null : known;
    }

    /**
     * Connects to the node if it confirms in time that it leads. Otherwise returns null, and no other connection tries
     * until the leader is found again.
     */
    @Nullable
    NodeSocket connect(InetSocketAddress node, ClusterAddress cluster, Deadline deadline) {
        NodeSocket socket = null;
        try {
            socket = connectIfLeader(node, cluster, deadline.millisForPreparation(ANSWER_MILLIS));
        } catch (IOException e) {
            // The connection stays where it is.
        }
        if (socket == null) {
            inDoubt = true;
        }
        return socket;
    }

    /** Whether the node was the leader, has stopped answering, and another node leads now. */
    boolean isReplaced(InetSocketAddress node) {
        return isSilent(node) && !node.equals(leader);
    }

    private boolean isSilent(InetSocketAddress node) {
        Silence last = silence;
        return last != null && last.node.equals(node) && !last.expiry.hasPassed();
    }

    /** Like {@link #isReplaced}, for a node that is slow to answer. If it is the leader, a search checks on it. */
    boolean checkReplaced(InetSocketAddress node, ClusterAddress cluster) {
        if (node.equals(leader)) {
            startSearch(cluster);
        }
        return isReplaced(node);
    }

    private synchronized void startSearch(ClusterAddress cluster) {
        if (!searching && searches.tryAcquire(System.nanoTime())) {
            Thread thread = new Thread(() -> searchOnce(cluster), "lightraft-find-leader");
            thread.setDaemon(true);
            thread.start();
            searching = true;
        }
    }

    private void searchOnce(ClusterAddress cluster) {
        try {
            search(cluster);
        } finally {
            endSearch();
        }
    }

    private synchronized void endSearch() {
        searching = false;
    }

    private void search(ClusterAddress cluster) {
        InetSocketAddress former = leader;
        List<InetSocketAddress> candidates = nodes.addresses();
        if (candidates.size() < 2) {
            return; // one node or a load balancer: there is nowhere to move
        }
        // The former leader comes first, unless it failed to answer a recent search.
        Comparator<InetSocketAddress> formerLast = Comparator.comparing(node -> node.equals(former));
        boolean formerIsSilent = former != null && isSilent(former);
        candidates.sort(formerIsSilent ? formerLast : formerLast.reversed());
        for (InetSocketAddress node : candidates) {
            try (NodeSocket socket = connectIfLeader(node, cluster, ANSWER_MILLIS)) {
                if (isSilent(node)) {
                    silence = null;
                }
                if (socket != null) {
                    found(node);
                    return;
                }
            } catch (IOException e) {
                if (node.equals(former)) {
                    silence = new Silence(node, Deadline.in(SILENCE_MILLIS));
                    nodes.failed(node);
                }
            }
        }
        inDoubt = true;
    }

    private static @Nullable NodeSocket connectIfLeader(InetSocketAddress node, ClusterAddress cluster, long millis)
            throws IOException {
        Deadline deadline = Deadline.in(millis);
        NodeSocket socket = NodeSocket.connect(node, cluster, deadline);
        boolean leads = false;
        try {
            NodeResponse answer = socket.askReady(deadline);
            answer.discardBody();
            leads = answer.isOk() && answer.fromLeader();
            return leads ? socket : null;
        } finally {
            if (!leads) {
                socket.close();
            }
        }
    }
}
