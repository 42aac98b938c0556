package io.lightraft.common.tomcat;

import io.lightraft.common.OpenFiles;
import java.io.IOException;
import java.nio.channels.ClosedSelectorException;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Waits for data on a single connection, instead of Tomcat's selector that is shared by all of them. Thread-safe. */
final class ConnectionSelector {

    private static final Logger log = LoggerFactory.getLogger(ConnectionSelector.class);

    private static final int DESCRIPTORS = 2;

    /** The selector. It takes file descriptors, so it is kept only while data keeps coming. */
    private @Nullable Selector selector;

    /** Waits for data. Returns false on a timeout, if the connection was closed, or if no selector could be opened. */
    boolean await(SocketChannel channel, int millis) {
        try {
            if (selector(channel).select(key -> {}, millis) > 0) {
                return true;
            }
        } catch (ClosedSelectorException e) {
            return false;
        } catch (IOException e) {
            log.debug("stopped waiting for the next request on a connection", e); // usually out of file descriptors
        }
        close();
        return false;
    }

    private synchronized Selector selector(SocketChannel channel) throws IOException {
        if (selector == null) {
            if (!OpenFiles.OF_PROCESS.tryTake(DESCRIPTORS)) {
                throw new IOException("too few file descriptors are free");
            }
            selector = Selector.open();
            channel.register(selector, SelectionKey.OP_READ);
        }
        return selector;
    }

    /**
     * Closes the selector. Also call this when the connection closes: its socket stays open while a selector has it.
     */
    synchronized void close() {
        if (selector != null) {
            try {
                selector.close();
            } catch (IOException e) {
                log.debug("failed to close a selector", e);
            }
            selector = null;
        }
    }
}
