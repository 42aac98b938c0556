package io.lightraft.jdbc.hrana;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Builds the request frames of one socket, one after the other, in one buffer. */
final class FrameOutput {

    private static final int HEAD_BYTES = 1 + Integer.BYTES;
    private static final int USUAL_BYTES = 4 << 10;

    private byte[] buffer = new byte[USUAL_BYTES];
    private int length;

    void begin(byte type) {
        buffer[0] = type;
        length = HEAD_BYTES;
    }

    /** Returns the buffer, whose first {@link #length} bytes are the frame. */
    byte[] finish() {
        ByteBuffer.wrap(buffer).putInt(1, length - HEAD_BYTES);
        return buffer;
    }

    int length() {
        return length;
    }

    /** Gives up the memory of a long frame that was sent. */
    void release() {
        if (buffer.length > USUAL_BYTES) {
            buffer = new byte[USUAL_BYTES];
        }
    }

    void values(List<@Nullable Object> values) {
        number(values.size());
        for (Object value : values) {
            value(value);
        }
    }

    private void value(@Nullable Object value) {
        if (value == null) {
            put(Frames.NULL);
        } else if (value instanceof Long integer) {
            put(Frames.INTEGER);
            number(integer);
        } else if (value instanceof Double real) {
            put(Frames.REAL);
            makeRoom(Double.BYTES);
            ByteBuffer.wrap(buffer).putDouble(length, real);
            length += Double.BYTES;
        } else if (value instanceof byte[] blob) {
            put(Frames.BLOB);
            bytes(blob);
        } else {
            put(Frames.TEXT);
            text(value.toString());
        }
    }

    void optionalText(@Nullable String text) {
        flag(text != null);
        if (text != null) {
            text(text);
        }
    }

    void text(String text) {
        bytes(text.getBytes(StandardCharsets.UTF_8));
    }

    private void bytes(byte[] bytes) {
        number(bytes.length);
        makeRoom(bytes.length);
        System.arraycopy(bytes, 0, buffer, length, bytes.length);
        length += bytes.length;
    }

    /** Writes a zigzag varint: the sign moves to the lowest bit, and each byte has seven bits, the lowest first. */
    void number(long number) {
        long rest = (number << 1) ^ (number >> 63);
        while (rest >>> 7 != 0) {
            put((byte) (rest | 0x80)); // the high bit says that another byte follows
            rest >>>= 7;
        }
        put((byte) rest);
    }

    void flag(boolean flag) {
        put((byte) (flag ? 1 : 0));
    }

    void put(byte next) {
        makeRoom(1);
        buffer[length++] = next;
    }

    private void makeRoom(int more) {
        if (more > buffer.length - length) {
            buffer = Arrays.copyOf(buffer, Math.max(Math.addExact(length, more), 2 * buffer.length));
        }
    }
}
