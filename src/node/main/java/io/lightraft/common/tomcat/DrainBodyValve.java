package io.lightraft.common.tomcat;

import jakarta.servlet.ServletException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.catalina.connector.Request;
import org.apache.catalina.connector.Response;
import org.apache.catalina.valves.ValveBase;
import org.apache.coyote.ActionCode;
import org.apache.tomcat.util.net.ApplicationBufferHandler;

/**
 * Reads the rest of a request's body after the response, so that the connection can be reused. If that takes too long
 * the connection is closed, see {@link LingeringClose}. Tomcat itself would wait as long as the client likes.
 */
public final class DrainBodyValve extends ValveBase {

    private static final long MAX_NANOS = TimeUnit.SECONDS.toNanos(1);

    private DrainBodyValve() {
        super(true);
    }

    /** Installs this for all requests to a port. */
    public static void install(TomcatPort port) {
        port.context().getParent().getPipeline().addValve(new DrainBodyValve());
        port.protocol().setLingering(true);
    }

    @Override
    public void invoke(Request request, Response response) throws IOException, ServletException {
        getNext().invoke(request, response);
        // A client that is waiting for "100 Continue" before it sends its body won't get that now.
        if (!request.isAsync() && !request.getCoyoteRequest().hasExpectation() && !isRead(request)) {
            response.finishResponse();
            if (!read(request)) {
                request.getCoyoteRequest().action(ActionCode.DISABLE_SWALLOW_INPUT, null);
            }
        }
    }

    private static boolean isRead(Request request) {
        AtomicBoolean read = new AtomicBoolean();
        request.getCoyoteRequest().action(ActionCode.REQUEST_BODY_FULLY_READ, read);
        return read.get();
    }

    /** Reads and discards the rest of the body. Returns false if it didn't end in time. */
    private boolean read(Request request) {
        long start = System.nanoTime();
        DiscardBuffer waste = new DiscardBuffer();
        try {
            while (System.nanoTime() - start < MAX_NANOS) {
                if (request.getCoyoteRequest().doRead(waste) < 0) {
                    return true;
                }
            }
        } catch (IOException e) {
            container.getLogger().debug("failed to read the rest of a request body", e);
        }
        return false;
    }

    /** Receives the data that Tomcat's input filters read, which is then discarded. */
    private static final class DiscardBuffer implements ApplicationBufferHandler {

        private ByteBuffer read = EMPTY_BUFFER;

        @Override
        public void setByteBuffer(ByteBuffer buffer) {
            read = buffer;
        }

        @Override
        public ByteBuffer getByteBuffer() {
            return read;
        }

        @Override
        public void expand(int size) {}
    }
}
