package io.lightraft.jdbc.hrana;

import io.lightraft.jdbc.hrana.TimeoutPolicy.Report;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/** Decodes the fields of replies as they arrive on one socket. */
final class FrameInput {

    private static final int BUFFER_BYTES = 16 << 10;

    private final InputStream in;
    private final SocketWatch watch;
    private final byte[] buffer = new byte[BUFFER_BYTES];
    private int at;
    private int end;

    FrameInput(InputStream in, SocketWatch watch) {
        this.in = in;
        this.watch = watch;
    }

    static IOException invalid() {
        return new IOException("invalid frame in the response");
    }

    /** Waits for the next part of the reply, and returns its type without consuming it. Heartbeats go to the watch. */
    byte peekPart() throws IOException {
        while (peek() == Frames.HEARTBEAT) {
            at++;
            watch.heard(flag() ? Report.WORKING : Report.STALLED);
        }
        return buffer[at];
    }

    byte nextPart() throws IOException {
        byte type = peekPart();
        at++;
        return type;
    }

    private byte peek() throws IOException {
        if (at == end) {
            int count = in.read(buffer, 0, buffer.length);
            if (count < 0) {
                throw closed();
            }
            at = 0;
            end = count;
        }
        return buffer[at];
    }

    private static EOFException closed() {
        return new EOFException("the node closed the connection");
    }

    byte next() throws IOException {
        byte next = peek();
        at++;
        return next;
    }

    boolean flag() throws IOException {
        return next() != 0;
    }

    /** Reads a zigzag varint, as {@link FrameOutput#number} writes it. */
    long number() throws IOException {
        long zigzag = 0;
        for (int shift = 0; shift < Long.SIZE; shift += 7) {
            byte next = next();
            zigzag |= (long) (next & 0x7F) << shift;
            if (next >= 0) { // the high bit is clear in the last byte
                return (zigzag >>> 1) ^ -(zigzag & 1);
            }
        }
        throw invalid();
    }

    /** Reads a length, a count or an index. */
    int count() throws IOException {
        long count = number();
        if (count < 0 || count > Integer.MAX_VALUE) {
            throw invalid();
        }
        return (int) count;
    }

    @Nullable
    Object value() throws IOException {
        return switch (next()) {
            case Frames.NULL -> null;
            case Frames.INTEGER -> number();
            case Frames.REAL -> real();
            case Frames.TEXT -> text();
            case Frames.BLOB -> bytes(count());
            default -> throw invalid();
        };
    }

    private double real() throws IOException {
        long bits = 0;
        for (int i = 0; i < Long.BYTES; i++) {
            bits = bits << Byte.SIZE | Byte.toUnsignedLong(next());
        }
        return Double.longBitsToDouble(bits);
    }

    @Nullable
    String optionalText() throws IOException {
        return flag() ? text() : null;
    }

    String text() throws IOException {
        int length = count();
        if (length > end - at) {
            return new String(bytes(length), StandardCharsets.UTF_8);
        }
        at += length;
        return new String(buffer, at - length, length, StandardCharsets.UTF_8);
    }

    private byte[] bytes(int length) throws IOException {
        int buffered = Math.min(length, end - at);
        byte[] bytes = new byte[length];
        System.arraycopy(buffer, at, bytes, 0, buffered);
        at += buffered;
        if (in.readNBytes(bytes, buffered, length - buffered) < length - buffered) {
            throw closed();
        }
        return bytes;
    }
}
