package io.lightraft.server.hrana;

import io.lightraft.common.tomcat.UpgradedConnection;
import io.lightraft.node.api.ReplicaStatus;
import io.lightraft.server.BodyReader;
import io.lightraft.server.DriverFeatures;
import io.lightraft.server.RequestMemory;
import io.lightraft.server.access.Credentials;
import io.lightraft.server.access.LoginRefusedException;
import io.lightraft.server.access.UserRole;
import io.lightraft.sql.api.ReadLevel;
import io.lightraft.sql.api.ReadOptions;
import io.lightraft.sql.memory.HeapCost;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Answers the frames of one connection, as {@link StreamHandler} answers Hrana's requests. The stream needs no baton:
 * it ends with the connection, and the connection ends when a request is refused.
 */
final class FrameSession implements UpgradedConnection.Handler {

    private static final long IDLE_MILLIS = Duration.ofMinutes(1).toMillis();

    /** The transaction has its own, shorter limit. The connection stays, to tell the client what became of it. */
    private static final long IDLE_IN_TRANSACTION_MILLIS = Duration.ofHours(1).toMillis();

    /** The longest timeout that JDBC can express. */
    private static final long MAX_TIMEOUT_MILLIS = Integer.MAX_VALUE * 1_000L;

    private static final int MAX_FEATURES = 100;

    private final FrameEndpoint endpoint;
    private final UpgradedConnection connection;
    private final Credentials credentials;
    private final FrameWriter reply;
    private final ByteBuffer lengthField = ByteBuffer.allocate(Integer.BYTES);

    /** Null until the first frame. */
    private volatile @Nullable ClientStream stream;

    private ReadLevel level = ReadLevel.LINEARIZABLE;

    /** Null between requests. */
    private volatile @Nullable RunningRequest running;

    FrameSession(FrameEndpoint endpoint, UpgradedConnection connection, Credentials credentials) {
        this.endpoint = endpoint;
        this.connection = connection;
        this.credentials = credentials;
        reply = new FrameWriter(connection);
    }

    @Override
    public boolean isHeartbeat(byte next) {
        return next == Frames.HEARTBEAT;
    }

    @Nullable
    RunningRequest running() {
        return running;
    }

    /** Tells the client whether its request is worth waiting for. Called by another thread. */
    void sendHeartbeat(ReplicaStatus node) {
        RunningRequest request = running;
        try {
            if (request != null) {
                reply.heartbeat(request.canProgress(node));
            }
        } catch (IOException e) {
            // The client is gone, which the request finds out by itself.
        }
    }

    @Override
    public boolean answer(byte type) throws IOException {
        reply.begin();
        running = new RunningRequest();
        try (RequestMemory.Share memory = endpoint.bodies.share(ReadOptions.DEFAULT.timeout())) {
            FrameReader request = read(memory);
            ClientStream opened = stream;
            if (opened == null) {
                open(type, request);
                return true;
            }
            return dispatch(opened, type, request, memory);
        } catch (LoginRefusedException e) {
            reply.refuse(new HranaError(String.valueOf(e.getMessage()), e.code()));
        } catch (BodyReader.BodyTooLongException e) {
            reply.refuse(HranaError.tooLong(e));
        } catch (RuntimeException e) {
            if (reply.isPartlySent()) {
                throw e;
            }
            reply.refuse(HranaError.of(e));
        } finally {
            running = null;
        }
        return false;
    }

    private FrameReader read(RequestMemory.Share memory) throws IOException {
        connection.read(lengthField.array());
        int length = endpoint.bodies.claim(Integer.toUnsignedLong(lengthField.getInt(0)), memory);
        byte[] body = new byte[length];
        connection.read(body);
        return new FrameReader(body);
    }

    private void open(byte type, FrameReader request) throws IOException {
        if (type != Frames.OPEN) {
            throw FrameReader.invalid("the first one must open the session");
        }
        level = RequestOptions.level(request.text());
        String baton = request.optionalText();
        if (baton != null && !PortableBaton.isPortable(baton)) {
            throw ClientStreams.expired();
        }
        List<String> features = request.hasMore() ? List.of(request.text().split(",", MAX_FEATURES)) : List.of();
        if (!features.containsAll(DriverFeatures.REQUIRED)) {
            throw FrameReader.invalid("the driver is too old for this node. Upgrade it");
        }
        stream = endpoint.streams.take(baton);
        endpoint.sessionOpened();
        reply.welcome(DriverFeatures.ALL);
        endpoint.heartbeats.add(this);
    }

    /** Answers a frame of an open session. Returns whether the connection stays open. */
    private boolean dispatch(ClientStream opened, byte type, FrameReader request, RequestMemory.Share memory)
            throws IOException {
        switch (type) {
            case Frames.PING -> ping(opened);
            case Frames.END_TRANSACTION -> {
                opened.endTransaction();
                reply.confirm(true);
            }
            case Frames.RUN, Frames.DESCRIBE -> {
                boolean hasDeferredCommit = request.flag();
                if (hasDeferredCommit) {
                    opened.endTransaction(); // it has only read, so a rollback does as well
                }
                if (mustLeave(opened)) {
                    reply.goAway();
                    return false;
                }
                admit(opened);
                answerStatements(opened, type, request, memory);
            }
            default -> throw FrameReader.invalid("unknown type");
        }
        return true;
    }

    /** Checks the login, which may have changed since the last frame, and that the node can take new work. */
    private void admit(ClientStream opened) {
        credentials.applyTo(opened.session, credentials.admit(endpoint.login, UserRole.READ));
        opened.session.checkLoginWith(credentials.recheck(endpoint.login, UserRole.READ));
        if (!opened.isInTransaction()) {
            endpoint.clients.checkCapacity();
        }
    }

    private void answerStatements(ClientStream opened, byte type, FrameReader request, RequestMemory.Share memory)
            throws IOException {
        ReadOptions reading = reading(request.number());
        if (type == Frames.RUN) {
            String key = request.optionalText();
            List<DriverStep> steps = request.steps(memory, reading.timeout());
            run(opened, () -> opened.run(steps, reading, key, reply));
        } else {
            String sql = request.text();
            memory.heap().add(HeapCost.ofSql(sql), reading.timeout());
            run(opened, () -> opened.describe(sql, reading, reply));
        }
    }

    /** A node that stops lets open transactions finish, for as long as it waits for requests. */
    private boolean mustLeave(ClientStream opened) {
        return connection.isPortPaused() || (connection.isPortStopping() && !opened.isInTransaction());
    }

    /** The driver sends a timeout of 0 if the application has set none. */
    private ReadOptions reading(long timeoutMillis) {
        if (timeoutMillis < 0 || timeoutMillis > MAX_TIMEOUT_MILLIS) {
            throw FrameReader.invalid("the timeout is out of range");
        }
        return timeoutMillis == 0
                ? new ReadOptions(level, null, ReadOptions.DEFAULT.timeout(), false)
                : new ReadOptions(level, null, Duration.ofMillis(timeoutMillis), true);
    }

    private interface Work {
        void run() throws IOException;
    }

    private void run(ClientStream opened, Work work) throws IOException {
        DriverHints hints = new DriverHints(opened, endpoint.readiness);
        RunningRequest request = Objects.requireNonNull(running);
        request.runsOn(opened);
        Runnable stopWatching = endpoint.clients.watch(
                () -> connection.isClientGone(request::heardFromClient) || request.hasLeaseExpired(), opened::cancel);
        try {
            work.run();
        } finally {
            stopWatching.run(); // before the client can send its next request
        }
        if (hasClientVanished(request)) {
            throw new IOException("the client is silent, and its open transaction would block other writers");
        }
        reply.end(Frames.codeOf(opened.transactionStatus()), hints.mayDeferCommit(), hints.portableBaton());
    }

    private boolean hasClientVanished(RunningRequest request) {
        if (!request.isClientSilent(endpoint.node)) {
            return false;
        }
        // If this node has paused, the client's heartbeats are still unread.
        return connection.isClientGone(request::heardFromClient) || request.blocksOthersForSilentClient(endpoint.node);
    }

    private void ping(ClientStream opened) throws IOException {
        ReplicaStatus now = endpoint.status.get();
        reply.confirm(now.ready() && now.failure() == null && !mustLeave(opened));
    }

    @Override
    public long idleTimeoutMillis() {
        ClientStream opened = stream;
        return opened != null && opened.isInTransaction() ? IDLE_IN_TRANSACTION_MILLIS : IDLE_MILLIS;
    }

    @Override
    public boolean mayBlockOthers() {
        ClientStream opened = stream;
        return opened != null && opened.mayBlockOthers();
    }

    @Override
    public void abandon() {
        ClientStream opened = stream;
        if (opened != null) {
            opened.abandon();
        }
    }

    @Override
    public void closed() {
        ClientStream opened = stream;
        if (opened != null) {
            opened.end();
            endpoint.sessionClosed();
            endpoint.heartbeats.remove(this);
        }
    }
}
