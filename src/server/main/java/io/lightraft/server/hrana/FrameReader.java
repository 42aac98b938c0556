package io.lightraft.server.hrana;

import io.lightraft.server.RequestMemory;
import io.lightraft.server.hrana.DriverStep.When;
import io.lightraft.sql.command.PackedValues;
import io.lightraft.sql.command.Statement;
import io.lightraft.sql.memory.HeapBudget;
import io.lightraft.sql.memory.HeapCost;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Decodes the body of a request frame. Throws {@link HranaException} if it is malformed. See {@link Frames}. */
final class FrameReader {

    /** The memory that a step takes besides its bytes. It matters for a batch of many short statements. */
    private static final int BYTES_PER_STEP = 32;

    private final byte[] body;
    private int at;

    FrameReader(byte[] body) {
        this.body = body;
    }

    static HranaException invalid(String reason) {
        return new HranaException("invalid frame: " + reason + ". Nothing was done.", "REQUEST_INVALID");
    }

    /** @param timeout how long to wait while other requests have the heap */
    List<DriverStep> steps(RequestMemory.Share memory, Duration timeout) {
        int count = length();
        memory.growTo(body.length + (long) BYTES_PER_STEP * count);
        int first = at;
        return memory.heap().decode(timeout, () -> stepsAt(first, count, memory.heap()));
    }

    private List<DriverStep> stepsAt(int first, int count, HeapBudget.Claim heap) {
        at = first;
        List<DriverStep> steps = new ArrayList<>(count);
        for (int i = 0; i < count; i++) {
            When when = when();
            String sql = text();
            heap.add(HeapCost.ofSql(sql));
            steps.add(new DriverStep(when, new Statement(sql, values(heap), Map.of())));
        }
        return steps;
    }

    private When when() {
        return switch (nextByte()) {
            case Frames.ALWAYS -> When.ALWAYS;
            case Frames.AFTER_SUCCESS -> When.AFTER_SUCCESS;
            case Frames.AFTER_FAILURE -> When.AFTER_FAILURE;
            default -> throw invalid("unknown condition");
        };
    }

    private List<@Nullable Object> values(HeapBudget.Claim heap) {
        PackedValues.Builder values = new PackedValues.Builder();
        for (int left = length(); left > 0; left--) {
            Object value = value();
            heap.add(HeapCost.ofValue(value));
            values.add(value);
        }
        return values.build();
    }

    private @Nullable Object value() {
        return switch (nextByte()) {
            case Frames.NULL -> null;
            case Frames.INTEGER -> number();
            case Frames.REAL -> real();
            case Frames.TEXT -> text();
            case Frames.BLOB -> blob();
            default -> throw invalid("unknown type of value");
        };
    }

    /** Returns null for NaN, as SQLite does. */
    private @Nullable Double real() {
        long bits = 0;
        for (int i = 0; i < Long.BYTES; i++) {
            bits = bits << Byte.SIZE | Byte.toUnsignedLong(nextByte());
        }
        double real = Double.longBitsToDouble(bits);
        return Double.isNaN(real) ? null : real;
    }

    @Nullable
    String optionalText() {
        return flag() ? text() : null;
    }

    String text() {
        int length = length();
        at += length;
        return new String(body, at - length, length, StandardCharsets.UTF_8);
    }

    private byte[] blob() {
        int length = length();
        at += length;
        return Arrays.copyOfRange(body, at - length, at);
    }

    /** Reads a length or a count. Whatever is counted takes at least a byte, which limits what is allocated. */
    private int length() {
        long length = number();
        if (length < 0 || length > body.length - at) {
            throw invalid("a length exceeds the frame");
        }
        return (int) length;
    }

    long number() {
        long zigzag = 0;
        for (int shift = 0; shift < Long.SIZE; shift += 7) {
            byte next = nextByte();
            zigzag |= (long) (next & 0x7F) << shift;
            if (next >= 0) {
                return (zigzag >>> 1) ^ -(zigzag & 1);
            }
        }
        throw invalid("a number is too long");
    }

    /** Whether another field follows. */
    boolean hasMore() {
        return at < body.length;
    }

    boolean flag() {
        return nextByte() != 0;
    }

    private byte nextByte() {
        if (at == body.length) {
            throw invalid("it is truncated");
        }
        return body[at++];
    }
}
