package io.lightraft.node.transport;

import io.lightraft.common.NodeId;
import io.lightraft.common.tomcat.UpgradedConnection;
import io.lightraft.node.transport.peer.PeerRefusedException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;

/**
 * Answers the requests of one {@link CallConnection}, on the thread that has read them. Where a {@code POST} would get
 * an error status, the connection ends.
 */
record CallSession(UpgradedConnection connection, Sender sender, PeerCallServlet.Handler handler)
        implements UpgradedConnection.Handler {

    static final Duration IDLE_TIMEOUT = Duration.ofMinutes(1);

    /** The peer that has opened the connection. */
    interface Sender {

        /** Returns its id, and throws if it may no longer call this node, as after its removal. */
        NodeId check() throws PeerRefusedException;
    }

    @Override
    public boolean answer(byte first) throws IOException {
        byte[] rest = new byte[Integer.BYTES - 1];
        connection.read(rest);
        int length = ByteBuffer.allocate(Integer.BYTES).put(first).put(rest).getInt(0);
        if (length < 0 || length > CallConnection.MAX_REQUEST_BYTES) {
            throw new IOException("a peer's request has the invalid length " + length);
        }
        byte[] request = new byte[length];
        connection.read(request);
        try {
            byte[] answer = CallConnection.withLength(handler.handle(sender.check(), request));
            connection.write(answer, answer.length);
            return true;
        } catch (PeerRefusedException e) {
            throw new IOException(e.reason(), e);
        }
    }

    @Override
    public boolean isHeartbeat(byte next) {
        return false;
    }

    @Override
    public long idleTimeoutMillis() {
        return IDLE_TIMEOUT.toMillis();
    }

    @Override
    public boolean mayBlockOthers() {
        return false;
    }

    @Override
    public void abandon() {
        // A request outlives its connection: its sender may ask for the answer again.
    }

    @Override
    public void closed() {
        // It holds nothing.
    }
}
