package io.lightraft.jdbc.hrana;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;

/**
 * Finds out whether any of the URL's addresses is ready, for sockets whose own node is in trouble. It asks only
 * while somebody wants to know. Shared by all connections to a cluster. Thread-safe.
 */
final class ReadyNodes {

    private static final long PAUSE_MILLIS = 400;
    private static final long ANSWER_MILLIS = 1_000;
    private static final long VALID_MILLIS = 1_500;

    private enum Answer {
        READY,
        DISK_HUNG,
        NOT_READY
    }

    private final Supplier<List<InetSocketAddress>> addresses;
    private final AtomicBoolean resolving = new AtomicBoolean();
    private volatile Deadline pause = Deadline.PASSED;
    private volatile Deadline valid = Deadline.PASSED;

    ReadyNodes(Supplier<List<InetSocketAddress>> addresses) {
        this.addresses = addresses;
    }

    /** Whether a node was ready a moment ago. Never waits: it asks all at once, in the background. */
    boolean exist(ClusterAddress cluster) {
        if (pause.hasPassed() && resolving.compareAndSet(false, true)) {
            pause = Deadline.in(PAUSE_MILLIS);
            Ticker.inBackground(() -> askAll(cluster));
        }
        return !valid.hasPassed();
    }

    /** Whether no node is ready, and one of them reports a hung disk. Waits for their answers. */
    boolean areStoppedByHungDisk(ClusterAddress cluster) {
        List<Answer> answers =
                addresses.get().stream().map(node -> ask(node, cluster)).toList();
        return answers.contains(Answer.DISK_HUNG) && !answers.contains(Answer.READY);
    }

    private void askAll(ClusterAddress cluster) {
        try {
            addresses.get().forEach(node -> Ticker.inBackground(() -> ask(node, cluster)));
        } finally {
            resolving.set(false);
        }
    }

    private Answer ask(InetSocketAddress node, ClusterAddress cluster) {
        Deadline deadline = Deadline.in(ANSWER_MILLIS);
        try (NodeSocket socket = NodeSocket.connect(node, cluster, deadline)) {
            NodeResponse answer = socket.askReady(deadline);
            answer.discardBody();
            if (answer.isOk()) {
                valid = Deadline.in(VALID_MILLIS);
                return Answer.READY;
            }
            return answer.reportsHungDisk() ? Answer.DISK_HUNG : Answer.NOT_READY;
        } catch (IOException e) {
            return Answer.NOT_READY;
        }
    }
}
