package io.lightraft.common.tomcat;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/**
 * Keeps reading for a moment before a connection is closed, so that the client gets its response. Most clients don't
 * read the response until they have sent everything. Unread data makes the system reset the connection, which destroys
 * the response.
 */
final class LingeringClose {

    /** The first wait, for data that is on its way. */
    private static final int FIRST_MILLIS = 50;

    private static final int READ_TIMEOUT_MILLIS = 2_000;
    private static final long MAX_NANOS = TimeUnit.SECONDS.toNanos(30);
    private static final int CHUNK_BYTES = 16 << 10;

    private LingeringClose() {}

    /**
     * Discards incoming data until the client closes its side too, or it is time to stop waiting.
     *
     * @param channel a connection on which the whole response has been sent
     * @param mayWait whether the thread may keep waiting; checked repeatedly
     */
    static void read(SocketChannel channel, ConnectionSelector selector, BooleanSupplier mayWait) throws IOException {
        if (!channel.isConnected() || !mayWait.getAsBoolean()) {
            return;
        }
        channel.shutdownOutput();
        ByteBuffer waste = ByteBuffer.allocate(CHUNK_BYTES);
        long start = System.nanoTime();
        int waitMillis = FIRST_MILLIS;
        int count;
        do {
            count = channel.read(waste.clear());
            waitMillis = count > 0 ? READ_TIMEOUT_MILLIS : waitMillis;
        } while (System.nanoTime() - start < MAX_NANOS
                && mayWait.getAsBoolean()
                && (count > 0 || count == 0 && selector.await(channel, waitMillis)));
    }
}
