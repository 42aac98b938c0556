package io.lightraft.jdbc.hrana;

import io.lightraft.jdbc.hrana.NodeException.Reason;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.SocketTimeoutException;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A stream on a node that is reached over the network. Each new socket is upgraded to {@link FrameEncoding} if the node
 * and all proxies on the way agree, and otherwise keeps {@link JsonEncoding}.
 *
 * <p>Transactions run on the leader, so on a follower each of their statements takes a second hop. After such a
 * transaction the follower offers a portable baton, which holds the session's state. If the leader is among the URL's
 * addresses, the next request takes that baton there.
 */
final class RemoteStream extends NetworkStream {

    private static final long MAX_MOVE_PAUSE_SECONDS = 30;
    private static final int GATEWAY_RETRIES = 8;

    /** The time for a request that only saves time later. */
    private static final long BRIEF_MILLIS = 1_000;

    private record Link(NodeSocket socket, Encoding encoding) {}

    final String level;
    private final Nodes nodes;

    /** Behind load balancers with several addresses a move gains nothing, and would be repeated for ever. */
    private final Throttle moves = new Throttle(MAX_MOVE_PAUSE_SECONDS);

    private @Nullable Link link;

    /** Whether the socket was opened in the middle of a transaction, so that its node may only forward the session. */
    private boolean onOtherNode;

    private boolean loginChecked;
    private boolean prefersLeader;

    RemoteStream(ClusterAddress cluster, String level) {
        super(cluster);
        this.level = level;
        this.nodes = Nodes.of(cluster);
    }

    @Override
    public void connect(boolean continuesTransaction, Call call) throws IOException {
        if (!continuesTransaction) {
            moveToLeader(call);
        }
        Link now = link;
        if (now != null && mayKeep(now, continuesTransaction, call)) {
            call.runsOn(now.socket);
            return;
        }
        hangUp();
        if (!continuesTransaction) {
            state.restart(null);
        }
        link = newLink(call);
        onOtherNode = continuesTransaction;
    }

    private boolean mayKeep(Link now, boolean continuesTransaction, Call call) {
        NodeSocket socket = now.socket;
        if (continuesTransaction) {
            // However old it is, a socket that holds the session can't be replaced.
            return (socket.isUpgraded() || !isDoubtful(socket)) && socket.isUsable();
        }
        boolean isOpen = socket.wasUsedRecently() && socket.isUsable();
        return isOpen
                && !onOtherNode
                && !nodes.leader.isReplaced(socket.node)
                && (!isDoubtful(socket) || provesAlive(now, call));
    }

    private boolean isDoubtful(NodeSocket socket) {
        return socket.mayHaveIdled() || nodes.isSuspect(socket);
    }

    /** Once a write is sent on a dead socket, its outcome is unknown. */
    private boolean provesAlive(Link now, Call call) {
        if (nodes.isSuspect(now.socket) && nodes.failedLately(now.socket.node)) {
            return false;
        }
        try {
            // Any answer will do.
            now.encoding.isNodeReady(new Call(Deadline.in(call.deadline().millisForPreparation(BRIEF_MILLIS))));
            return now.socket.isUsable();
        } catch (IOException e) {
            return false;
        }
    }

    private Link newLink(Call call) throws IOException {
        if (isNew()) { // otherwise the session is on another socket, and only HTTP is forwarded to it
            Link agreed = upgrade(nodes.connect(cluster, call), null, call);
            if (agreed != null) {
                return agreed;
            }
        }
        return withJson(nodes.connect(cluster, call));
    }

    private Link withJson(NodeSocket socket) {
        return watched(socket, new JsonEncoding(this, socket), Heartbeat.REQUEST);
    }

    private Link watched(NodeSocket socket, Encoding encoding, Heartbeat heartbeat) {
        socket.watch.use(heartbeat, nodes.alternatives(cluster));
        return new Link(socket, encoding);
    }

    /** Agrees on the encoding of a new socket. Returns null if the attempt has cost the socket. */
    private @Nullable Link upgrade(NodeSocket socket, @Nullable String portableBaton, Call call) {
        if (!cluster.upgrades() || nodes.stallsUpgrades(socket.node)) {
            return withJson(socket);
        }
        Deadline deadline = Deadline.in(call.deadline().millisForPreparation(cluster.connectMillis()));
        try {
            call.runsOn(socket);
            if (socket.upgrade(deadline)) {
                return watched(socket, FrameEncoding.open(this, socket, portableBaton, deadline), Heartbeat.FRAME);
            } else if (socket.isUsable()) {
                return withJson(socket);
            }
        } catch (SocketTimeoutException e) {
            nodes.stalledUpgrade(socket.node);
        } catch (IOException e) {
            // A proxy may hang up, or pass the upgrade on and then not the frames. Nothing has run yet.
        }
        socket.close();
        return null;
    }

    private void moveToLeader(Call call) {
        String portable = state.portableBaton;
        boolean movesEmpty = prefersLeader && isNew(); // a new stream has no state to take along
        boolean mayMove = portable != null || movesEmpty;
        prefersLeader = false;
        Link now = link;
        if (now == null || !mayMove) {
            return;
        }
        InetSocketAddress leader = portable == null
                ? nodes.leader.knownOtherThan(now.socket.node)
                : nodes.leader.leaderOtherThan(now.socket.node, cluster);
        if (leader == null || !moves.tryAcquire(System.nanoTime())) {
            return;
        }
        Link toLeader = linkToLeader(leader, portable, call);
        if (toLeader != null) {
            hangUp();
            link = toLeader;
            state.restart(portable);
            onOtherNode = false;
        }
    }

    private @Nullable Link linkToLeader(InetSocketAddress leader, @Nullable String portableBaton, Call call) {
        NodeSocket first = nodes.leader.connect(leader, cluster, call.deadline());
        if (first == null) {
            return null;
        }
        Link agreed = upgrade(first, portableBaton, call);
        if (agreed != null) {
            return agreed;
        }
        NodeSocket second = nodes.leader.connect(leader, cluster, call.deadline());
        return second == null ? null : withJson(second);
    }

    @Override
    public void preferLeader() {
        prefersLeader = true;
    }

    @Override
    public boolean deferCommit() {
        boolean defers = state.mayDeferCommit && !isNew();
        state.mayDeferCommit = false;
        state.hasDeferredCommit |= defers;
        return defers;
    }

    @Override
    public void sendDeferredCommit(Call call) throws IOException {
        if (state.hasDeferredCommit) {
            try {
                link().encoding.sendDeferredCommit(call);
            } catch (IOException e) {
                throw failure(e, call);
            }
        }
    }

    @Override
    String readParameters() {
        return level.equals("linearizable") ? "" : "level=" + level; // the default saves the node some parsing
    }

    @Override
    public void check(boolean continuesTransaction, Call call) throws IOException {
        Link before = link;
        connect(continuesTransaction, call);
        boolean keptSocket = link == before; // a new socket has just passed the check at /readyz
        if (keptSocket && !ask(encoding -> encoding.isNodeReady(call), call)) {
            leaveUnreadyNode(continuesTransaction, call);
        }
        if (!loginChecked) {
            checkLogin(call);
        }
        call.markAnswered();
    }

    private void leaveUnreadyNode(boolean continuesTransaction, Call call) throws IOException {
        if (continuesTransaction && link().socket.isUpgraded()) { // the transaction would end with the socket
            call.markAnswered();
            throw new NodeException(Reason.NOT_SENT, "the node of the open transaction is not ready", null);
        }
        hangUp();
        connect(continuesTransaction, call);
    }

    private void checkLogin(Call call) throws IOException {
        Optional<IOException> refusal = ask(encoding -> encoding.loginRefusal(call), call);
        if (refusal.isPresent()) {
            throw refusal.get();
        }
        loginChecked = true;
    }

    /** Asks something that doesn't concern the session, so that its baton stays valid even without an answer. */
    private <T> T ask(Encoding.Request<T> question, Call call) throws IOException {
        String baton = state.baton;
        boolean hadDeferredCommit = state.hasDeferredCommit;
        try {
            giveUpOnReplacedLeader();
            return pastDeadNodes(question, answer -> true, call);
        } catch (IOException e) {
            IOException failure = failure(e, call);
            state.baton = baton;
            state.hasDeferredCommit = hadDeferredCommit;
            throw failure;
        }
    }

    @Override
    public ReplyReader run(List<Step> steps, boolean whole, @Nullable String key, Call call) throws IOException {
        state.portableBaton = null;
        state.mayDeferCommit = false;
        try {
            if (whole) {
                link().socket.allowOvertime(call.outcomeDeadline());
            }
            boolean isUnkeyedWrite = whole && key == null;
            if (!isUnkeyedWrite) { // such a write is worth the wait: its outcome would be unknown
                giveUpOnReplacedLeader();
            }
            Encoding.Request<ReplyReader> request = encoding -> encoding.run(steps, whole, key, call);
            boolean mayRunTwice = whole && !state.hasSingleUseBaton();
            return mayRunTwice ? request.on(link().encoding) : pastDeadNodes(request, reply -> !isNew(), call);
        } catch (IOException e) {
            throw failure(e, call);
        }
    }

    /**
     * Sends a request, and repeats it while a load balancer picks a dead node. If that doesn't help, the first failure is
     * thrown, since the request may have run then.
     *
     * @param isFirstRun whether the answer to a repeated request shows that no earlier attempt has used its baton
     */
    private <T> T pastDeadNodes(Encoding.Request<T> request, Predicate<T> isFirstRun, Call call) throws IOException {
        boolean hadDeferredCommit = state.hasDeferredCommit;
        IOException first = null;
        for (int retries = 0; ; retries++) {
            try {
                T answer = request.on(first == null ? link().encoding : httpLink(call).encoding);
                if (first == null || isFirstRun.test(answer)) {
                    return answer;
                }
            } catch (IOException e) {
                first = first == null ? e : first;
                if (e.getCause() instanceof GatewayException
                        && retries < GATEWAY_RETRIES
                        && !call.deadline().hasPassed()) {
                    state.hasDeferredCommit = hadDeferredCommit;
                    continue;
                }
            }
            throw first;
        }
    }

    /** Returns a link that can take the next request of a session over HTTP, to the same address as before. */
    private Link httpLink(Call call) throws IOException {
        Link now = link();
        if (!now.socket.isUsable()) {
            now.socket.close();
            now = withJson(now.socket.connectAgain(call.deadline()));
            link = now;
            call.runsOn(now.socket);
        }
        return now;
    }

    /** A frozen leader holds all the connections that have moved there, so they must notice its successor soon. */
    private void giveUpOnReplacedLeader() throws NodeException {
        NodeSocket socket = link().socket;
        socket.giveUpIf(() -> nodes.leader.checkReplaced(socket.node, cluster));
    }

    @Override
    public List<Column> describe(String sql, Call call) throws IOException {
        ReplyReader reply;
        try {
            reply = pastDeadNodes(encoding -> encoding.describe(sql, call), answer -> !isNew(), call);
        } catch (IOException e) {
            throw failure(e, call);
        }
        return reply.describedColumns();
    }

    @Override
    public void end(Call call) throws IOException {
        if (!isNew()) {
            try {
                endSession(call);
            } catch (IOException e) {
                throw failure(e, call);
            }
            close();
        }
    }

    private void endSession(Call call) throws IOException {
        Link now = link();
        if (!now.socket.isUpgraded()) {
            httpLink(call);
            pastDeadNodes(
                    encoding -> {
                        encoding.end(call);
                        return encoding;
                    },
                    ended -> true,
                    call);
        } else if (now.socket.isAnswered()) { // otherwise closing the socket has to do
            now.encoding.end(call);
        }
    }

    /** Over HTTP a session outlasts a refused request and its socket, and so would its locks. */
    private void endRefusedSession() {
        try {
            endSession(new Call(Deadline.in(BRIEF_MILLIS)));
        } catch (IOException e) {
            // The node ends the transaction when it has been idle for too long.
        }
    }

    private Link link() throws NodeException {
        Link now = link;
        if (now == null) {
            throw new NodeException(Reason.NOT_SENT, "not connected to any Lightraft node", null);
        }
        return now;
    }

    @Override
    IOException failure(IOException e, Call call) {
        if (e instanceof RefusedException && state.hasSingleUseBaton()) {
            endRefusedSession();
        } else if (e instanceof SocketTimeoutException) {
            nodes.suspectIdleSockets();
        }
        Link broken = link;
        hangUp();
        IOException failure = state.afterFailure(e, call);
        if (broken != null && failure instanceof NodeException unanswered && unanswered.reason() == Reason.BROKEN) {
            nodes.failed(broken.socket.node);
        }
        return failure;
    }

    @Override
    public boolean isStoppedByHungDisk() {
        return nodes.ready.areStoppedByHungDisk(cluster);
    }

    @Override
    public void failOver() {
        Link now = link;
        if (now != null) {
            nodes.failed(now.socket.node);
        }
        close();
    }

    private void hangUp() {
        Link now = link;
        link = null;
        state.portableBaton = null;
        if (now != null) {
            now.socket.close();
        }
    }

    @Override
    public void close() {
        hangUp();
        state.restart(null);
    }
}
