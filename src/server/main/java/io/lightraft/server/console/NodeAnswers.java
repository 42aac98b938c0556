package io.lightraft.server.console;

import io.lightraft.common.DaemonThreads;
import io.lightraft.common.NodeId;
import io.lightraft.node.api.Member;
import io.lightraft.node.api.PeerCalls;
import io.lightraft.node.api.ReplicaStatus;
import io.lightraft.node.api.ReplicaStatus.MemberStatus;
import io.lightraft.server.console.NodeQuestions.Question;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Sends a question to all nodes at once, and collects the answers. Thread-safe. */
public final class NodeAnswers implements AutoCloseable {

    /** How long a node has to answer. One that needs longer is shown without data. */
    private static final Duration TIMEOUT = Duration.ofMillis(800);

    private final Supplier<ReplicaStatus> status;
    private final PeerCalls peers;
    private final NodeQuestions questions;
    private final ExecutorService threads;

    public NodeAnswers(NodeId nodeId, Supplier<ReplicaStatus> status, PeerCalls peers, NodeQuestions questions) {
        this.status = status;
        this.peers = peers;
        this.questions = questions;
        threads = Executors.newCachedThreadPool(new DaemonThreads(nodeId, "console"));
    }

    /** How this node sees the cluster. */
    ReplicaStatus status() {
        return status.get();
    }

    /** Asks this node and all members. Returns the answers by node id, with null for a node that gave none. */
    <A> Map<NodeId, @Nullable A> ask(ReplicaStatus now, Question question, Class<A> type) {
        byte[] request = questions.ask(question);
        Map<NodeId, CompletableFuture<@Nullable A>> asked = new TreeMap<>();
        asked.put(now.nodeId(), later(() -> questions.read(questions.answer(request), type)));
        now.members().stream()
                .map(MemberStatus::member)
                .map(Member::nodeId)
                .filter(id -> !id.equals(now.nodeId()))
                .forEach(id -> asked.put(id, later(() -> questions.read(peers.call(id, request, TIMEOUT), type))));
        Map<NodeId, @Nullable A> answers = new TreeMap<>();
        asked.forEach((id, answer) -> answers.put(id, answer.join()));
        return answers;
    }

    private interface Call<A> {
        A make() throws IOException;
    }

    /** Asks a node on another thread. This node is asked that way, too, as its disk may hang. */
    private <A> CompletableFuture<@Nullable A> later(Call<A> call) {
        return CompletableFuture.<@Nullable A>supplyAsync(
                        () -> {
                            try {
                                return call.make();
                            } catch (IOException e) {
                                throw new UncheckedIOException(e);
                            }
                        },
                        threads)
                .exceptionally(failure -> null)
                .completeOnTimeout(null, 2 * TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
    }

    @Override
    public void close() {
        threads.shutdownNow();
    }
}
