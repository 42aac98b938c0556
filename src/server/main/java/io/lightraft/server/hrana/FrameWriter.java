package io.lightraft.server.hrana;

import io.lightraft.common.tomcat.UpgradedConnection;
import io.lightraft.sql.command.Column;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/** Encodes the replies of one connection. A long reply is sent whenever the buffer is full. See {@link Frames}. */
final class FrameWriter implements StepSink {

    /** The size of Tomcat's buffer, so that each part of a reply is one write to the socket. */
    private static final int BUFFER_BYTES = 8 << 10;

    private final UpgradedConnection connection;
    private final byte[] buffer = new byte[BUFFER_BYTES];
    private int length;
    private boolean partlySent;

    /** Held while a part is written, so that a heartbeat comes only between parts. */
    private final ReentrantLock lock = new ReentrantLock();

    private volatile boolean replying;

    FrameWriter(UpgradedConnection connection) {
        this.connection = connection;
    }

    /** Notes that a request has begun to arrive. Heartbeats are allowed until the end of its reply. */
    void begin() {
        replying = true;
    }

    /** Sends a heartbeat, unless a part is being written anyway. May be called from any thread. */
    void heartbeat(boolean canProgress) throws IOException {
        if (!lock.tryLock()) {
            return;
        }
        try {
            if (!replying) {
                return;
            }
            if (partlySent) {
                send(); // the client may have half a row
            }
            byte[] heartbeat = {Frames.HEARTBEAT, (byte) (canProgress ? 1 : 0)};
            connection.write(heartbeat, heartbeat.length);
        } finally {
            lock.unlock();
        }
    }

    @Override
    public void columns(int step, List<Column> columns) throws IOException {
        write(() -> {
            put(Frames.COLUMNS);
            number(step);
            number(columns.size());
            for (Column column : columns) {
                text(column.name());
                optionalText(column.declaredType());
                optionalText(column.table());
            }
        });
    }

    @Override
    public void row(@Nullable Object[] values) throws IOException {
        write(() -> {
            put(Frames.ROW);
            for (Object value : values) {
                value(value);
            }
        });
    }

    @Override
    public void done(long rowsAffected, @Nullable Long insertedRowid) throws IOException {
        write(() -> {
            put(Frames.DONE);
            number(rowsAffected);
            flag(insertedRowid != null);
            if (insertedRowid != null) {
                number(insertedRowid);
            }
        });
    }

    @Override
    public void failed(int step, HranaError error) throws IOException {
        write(() -> {
            put(Frames.FAILED);
            number(step);
            error(error);
        });
    }

    /** Ends the reply with the state of the session, and sends it. */
    void end(byte transaction, boolean mayDeferCommit, @Nullable String portableBaton) throws IOException {
        write(() -> {
            put(Frames.END);
            put(transaction);
            flag(mayDeferCommit);
            optionalText(portableBaton);
            finish();
        });
    }

    /** Sends the reply to a request without statements. */
    void confirm(boolean yes) throws IOException {
        write(() -> {
            put(Frames.CONFIRMATION);
            flag(yes);
            finish();
        });
    }

    /** Answers the handshake with this node's features. */
    void welcome(String features) throws IOException {
        write(() -> {
            put(Frames.WELCOME);
            text(features);
            finish();
        });
    }

    /** Whether some of the reply has left, so that it can't be replaced by a refusal. */
    boolean isPartlySent() {
        return partlySent;
    }

    /** Sends an error in the place of the whole reply. */
    void refuse(HranaError error) throws IOException {
        write(() -> {
            length = 0;
            put(Frames.REFUSED);
            error(error);
            finish();
        });
    }

    /** Tells the client that its request was not run, and that it should use another node. */
    void goAway() throws IOException {
        write(() -> {
            put(Frames.GO_AWAY);
            finish();
        });
    }

    private interface Part {
        void encode() throws IOException;
    }

    private void write(Part part) throws IOException {
        lock.lock();
        try {
            part.encode();
        } finally {
            lock.unlock();
        }
    }

    private void error(HranaError error) throws IOException {
        text(error.message());
        text(error.code());
        optionalText(error.extendedCode());
    }

    private void value(@Nullable Object value) throws IOException {
        if (value == null) {
            put(Frames.NULL);
        } else if (value instanceof Long integer) {
            put(Frames.INTEGER);
            number(integer);
        } else if (value instanceof Double real) {
            put(Frames.REAL);
            long bits = Double.doubleToRawLongBits(real);
            for (int shift = Long.SIZE - Byte.SIZE; shift >= 0; shift -= Byte.SIZE) {
                put((byte) (bits >>> shift));
            }
        } else if (value instanceof byte[] blob) {
            put(Frames.BLOB);
            bytes(blob);
        } else {
            put(Frames.TEXT);
            text(value.toString());
        }
    }

    private void optionalText(@Nullable String text) throws IOException {
        flag(text != null);
        if (text != null) {
            text(text);
        }
    }

    private void text(String text) throws IOException {
        bytes(text.getBytes(StandardCharsets.UTF_8));
    }

    private void bytes(byte[] bytes) throws IOException {
        number(bytes.length);
        int copied = 0;
        while (copied < bytes.length) {
            makeRoom();
            int count = Math.min(bytes.length - copied, buffer.length - length);
            System.arraycopy(bytes, copied, buffer, length, count);
            length += count;
            copied += count;
        }
    }

    /** Writes a zigzag varint: the sign moves to the lowest bit, and each byte has seven bits, the lowest first. */
    private void number(long number) throws IOException {
        long rest = (number << 1) ^ (number >> 63);
        while (rest >>> 7 != 0) {
            put((byte) (rest | 0x80)); // the high bit says that another byte follows
            rest >>>= 7;
        }
        put((byte) rest);
    }

    private void flag(boolean flag) throws IOException {
        put((byte) (flag ? 1 : 0));
    }

    private void put(byte next) throws IOException {
        makeRoom();
        buffer[length++] = next;
    }

    private void makeRoom() throws IOException {
        if (length == buffer.length) {
            partlySent = true;
            send();
        }
    }

    private void finish() throws IOException {
        replying = false;
        send();
        partlySent = false;
    }

    private void send() throws IOException {
        connection.write(buffer, length);
        length = 0;
    }
}
