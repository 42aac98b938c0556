package io.lightraft.node.transport;

import io.lightraft.common.HowTo;
import io.lightraft.common.tls.Tls;
import io.lightraft.node.transport.frame.Frame;
import io.lightraft.node.transport.frame.FrameHandler;
import io.lightraft.node.transport.peer.Lineage;
import io.lightraft.node.transport.peer.Peer;
import io.lightraft.node.transport.peer.TransportConfig;
import io.lightraft.node.transport.snapshot.SnapshotReceiver;
import io.lightraft.raft.api.Entry;
import io.lightraft.raft.api.Message;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A real transport behind a real Tomcat on 127.0.0.1. Records all that the transport reports. */
public final class TestNode implements AutoCloseable, FrameHandler, SnapshotReceiver {

    static final String CLUSTER = "test";
    static final int ELECTION_TIMEOUT_MILLIS = 1000;
    static final String QUESTIONS = "/raft/question";

    final HttpTransport transport;
    final List<Frame> received = new CopyOnWriteArrayList<>();
    /** The reported events in order, such as "unreachable 2", "connected 2" or "dead 2". */
    final List<String> events = new CopyOnWriteArrayList<>();

    volatile long appliedIndex;
    volatile int leastRules = 1;

    /** How many more times the node runs out of memory when it is told that a peer is gone. */
    volatile int shortOfMemory;

    /** The snapshots that arrived complete, with the content of their files. */
    final List<Message.InstallSnapshot> snapshots = new CopyOnWriteArrayList<>();

    final List<byte[]> snapshotFiles = new CopyOnWriteArrayList<>();

    private final Path directory;
    private final RpcListener listener;
    volatile String lineage = Lineage.ORIGINAL;
    private volatile Consumer<Frame> onFrame = frame -> {};

    /** Answers the questions that arrive at {@link #QUESTIONS}. */
    volatile PeerCallServlet.Handler answers = (from, json) -> json;

    private TestNode(TransportConfig config, int port, Path directory, @Nullable Tls tls) throws IOException {
        this.directory = directory;
        transport = new HttpTransport(config.withLineage(new Lineage(() -> lineage)), tls, HowTo.SERVER);
        PeerCallServlet.Question question =
                new PeerCallServlet.Question(QUESTIONS, (from, json) -> answers.handle(from, json));
        listener = new RpcListener(
                "127.0.0.1", port, transport, this, List.of(question), task -> new Thread(task).start());
        listener.start();
    }

    /** Creates a node that listens, but neither connects nor accepts streams yet. */
    static TestNode create(TransportConfig config, int port, Path directory) throws Exception {
        return new TestNode(config, port, directory, null);
    }

    static TestNode create(long id, Path directory) throws Exception {
        return new TestNode(config(id), 0, directory, null);
    }

    static TestNode create(long id, Path directory, Tls tls) throws Exception {
        return new TestNode(config(id), 0, directory, tls);
    }

    static TransportConfig config(long id) {
        return TransportConfig.of(CLUSTER, id, "1.0", UUID.randomUUID(), ELECTION_TIMEOUT_MILLIS);
    }

    static TransportConfig withLimits(TransportConfig config, int maxQueuedFrames, long maxQueuedBytes, int maxLine) {
        return new TransportConfig(
                config.clusterName(),
                config.selfId(),
                config.softwareVersion(),
                config.incarnation(),
                config.electionTimeoutMillis(),
                config.keepAliveMillis(),
                maxQueuedFrames,
                maxQueuedBytes,
                maxLine,
                config.lineage());
    }

    /** Makes the nodes each other's peers, and starts them. */
    static void connect(TestNode... nodes) {
        List<Peer> peers = List.of(nodes).stream().map(TestNode::peer).toList();
        for (TestNode node : nodes) {
            node.start(peers);
        }
    }

    void start(List<Peer> peers) {
        transport.setPeers(peers);
        transport.start(this);
    }

    Peer peer() {
        return new Peer(transport.config().selfId(), "127.0.0.1", port());
    }

    int port() {
        return listener.port();
    }

    /** Sets an action that runs on the receiving thread for each frame, before the frame is recorded. */
    void onFrame(Consumer<Frame> action) {
        onFrame = action;
    }

    long count(String event) {
        return events.stream().filter(event::equals).count();
    }

    /** Closes the sockets without a goodbye, like a killed process. */
    void die() {
        transport.close();
        listener.close();
    }

    @Override
    public int leastRules() {
        return leastRules;
    }

    @Override
    public void close() {
        if (!transport.isClosed()) {
            die();
        }
    }

    @Override
    public void received(long from, Frame frame) {
        onFrame.accept(frame);
        received.add(frame);
    }

    @Override
    public synchronized void unreachable(long peer) {
        if (shortOfMemory > 0) {
            shortOfMemory--;
            throw new OutOfMemoryError("Java heap space");
        }
        events.add("unreachable " + peer);
    }

    @Override
    public void connected(long peer) {
        events.add("connected " + peer);
    }

    @Override
    public long appliedIndex() {
        return appliedIndex;
    }

    @Override
    public void notAMember(long peer, long index) {
        events.add("not a member as of " + index);
    }

    @Override
    public void presumedDead(long peer) {
        events.add("dead " + peer);
    }

    @Override
    public Path staging(Message.InstallSnapshot message) {
        return directory.resolve("staged-" + transport.config().selfId());
    }

    @Override
    public void received(Message.InstallSnapshot message, Path staged) throws IOException {
        snapshotFiles.add(Files.readAllBytes(staged));
        snapshots.add(message);
        Files.delete(staged);
    }

    static Frame heartbeat(long from, long to, long number) {
        return new Frame.Raft(new Message.Heartbeat(from, to, 1, number, ""));
    }

    static Frame append(long from, long to, long number, int bytes) {
        Entry entry = Entry.normal(1, number, new byte[bytes]);
        return new Frame.Raft(new Message.AppendEntries(from, to, 1, 1, number - 1, List.of(entry), 0));
    }

    static long numberOf(Frame frame) {
        Message message = ((Frame.Raft) frame).message();
        return message instanceof Message.AppendEntries append
                ? append.prevLogIndex() + 1
                : ((Message.Heartbeat) message).commit();
    }
}
