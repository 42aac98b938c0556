package io.lightraft.jdbc.hrana;

import io.lightraft.jdbc.hrana.NodeException.Reason;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.SocketTimeoutException;
import java.util.List;
import java.util.Optional;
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
        if (now != null && mayKeep(now.socket, continuesTransaction)) {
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

    private boolean mayKeep(NodeSocket socket, boolean continuesTransaction) {
        if (continuesTransaction) {
            // However old it is, a socket that holds the session can't be replaced.
            return (socket.isUpgraded() || socket.wasUsedRecently()) && socket.isUsable();
        }
        boolean isOpen = socket.wasUsedRecently() && socket.isUsable();
        return isOpen && !onOtherNode && !nodes.leader.isReplaced(socket.node);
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
        return new Link(socket, new JsonEncoding(this, socket));
    }

    /** Agrees on the encoding of a new socket. Returns null if the attempt has cost the socket. */
    private @Nullable Link upgrade(NodeSocket socket, @Nullable String portableBaton, Call call) {
        if (!cluster.upgrades() || nodes.stallsUpgrades(socket.node)) {
            return withJson(socket);
        }
        // Half of the time is left for the statement itself.
        Deadline deadline = Deadline.in(
                Math.min(cluster.connectMillis(), 1 + call.deadline().remainingMillis() / 2));
        try {
            call.runsOn(socket);
            if (socket.upgrade(deadline)) {
                return new Link(socket, FrameEncoding.open(this, socket, portableBaton, deadline));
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
            return question.on(link().encoding);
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
            boolean isUnkeyedWrite = whole && key == null;
            if (!isUnkeyedWrite) { // such a write is worth the wait: its outcome would be unknown
                giveUpOnReplacedLeader();
            }
            return link().encoding.run(steps, whole, key, call);
        } catch (IOException e) {
            throw failure(e, call);
        }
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
            reply = link().encoding.describe(sql, call);
        } catch (IOException e) {
            throw failure(e, call);
        }
        return reply.describedColumns();
    }

    @Override
    public void end(Call call) throws IOException {
        if (!isNew()) {
            try {
                link().encoding.end(call);
            } catch (IOException e) {
                throw failure(e, call);
            }
            close();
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
        Link broken = link;
        hangUp();
        IOException failure = state.afterFailure(e, call);
        if (broken != null && failure instanceof NodeException unanswered && unanswered.reason() == Reason.BROKEN) {
            nodes.failed(broken.socket.node);
        }
        return failure;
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
