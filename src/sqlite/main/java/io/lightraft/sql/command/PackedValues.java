package io.lightraft.sql.command;

import io.lightraft.common.StrictUtf8;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.RandomAccess;
import org.jspecify.annotations.Nullable;

/**
 * An immutable list of SQL values that takes little more memory than their bytes. As an object, a one-letter text takes
 * 50 bytes, and a request or a result may have millions.
 */
public final class PackedValues extends AbstractList<@Nullable Object> implements RandomAccess {
    // A slot has the kind of its value, and a payload: a small integer, an offset in the bytes, or an object's index.
    private static final int NULL = 0;
    private static final int SMALL_INTEGER = 1;
    private static final int INTEGER = 2;
    private static final int REAL = 3;
    private static final int SHORT_TEXT = 4;
    private static final int OBJECT = 5;

    private static final int KIND_BITS = 3;
    private static final int MAX_PAYLOAD = Integer.MAX_VALUE >> KIND_BITS;

    /** The length of such a text in UTF-8 fits a byte. */
    private static final int MAX_SHORT_CHARS = 42;

    private static final byte[] NO_BYTES = {};

    private final int[] slots;
    private final byte[] bytes;
    private final List<Object> objects;

    private PackedValues(int[] slots, byte[] bytes, List<Object> objects) {
        this.slots = slots;
        this.bytes = bytes;
        this.objects = objects;
    }

    @Override
    public int size() {
        return slots.length;
    }

    @Override
    public @Nullable Object get(int index) {
        int payload = slots[index] >> KIND_BITS;
        return switch (slots[index] & ((1 << KIND_BITS) - 1)) {
            case NULL -> null;
            case SMALL_INTEGER -> (long) payload;
            case INTEGER -> ByteBuffer.wrap(bytes).getLong(payload);
            case REAL -> ByteBuffer.wrap(bytes).getDouble(payload);
            case SHORT_TEXT -> new String(bytes, payload + 1, bytes[payload], StandardCharsets.UTF_8);
            default -> objects.get(payload);
        };
    }

    /** Collects the values of one list. */
    public static final class Builder {
        private final List<Object> objects = new ArrayList<>();
        private int[] slots = new int[8];
        private int size;
        private ByteBuffer bytes = ByteBuffer.wrap(NO_BYTES);

        public void add(@Nullable Object value) {
            if (value == null) {
                addSlot(NULL, 0);
            } else if (value instanceof Long number && number >= -MAX_PAYLOAD && number <= MAX_PAYLOAD) {
                addSlot(SMALL_INTEGER, number.intValue());
            } else if (bytes.position() > MAX_PAYLOAD) {
                addObject(value);
            } else if (value instanceof Long number) {
                addBytes(INTEGER, Long.BYTES).putLong(number);
            } else if (value instanceof Double number) {
                addBytes(REAL, Double.BYTES).putDouble(number);
            } else if (value instanceof String text && text.length() <= MAX_SHORT_CHARS && StrictUtf8.canEncode(text)) {
                byte[] utf8 = text.getBytes(StandardCharsets.UTF_8);
                addBytes(SHORT_TEXT, 1 + utf8.length).put((byte) utf8.length).put(utf8);
            } else {
                addObject(value);
            }
        }

        public List<@Nullable Object> build() {
            if (size == 0) {
                return Collections.emptyList();
            }
            byte[] used = bytes.hasRemaining() ? Arrays.copyOf(bytes.array(), bytes.position()) : bytes.array();
            return new PackedValues(Arrays.copyOf(slots, size), used, List.copyOf(objects));
        }

        /** Returns the values as this many rows of equal length. */
        public List<List<@Nullable Object>> buildRows(int count) {
            return new Rows(build(), count);
        }

        private void addObject(Object value) {
            addSlot(OBJECT, objects.size());
            objects.add(value);
        }

        private ByteBuffer addBytes(int kind, int length) {
            addSlot(kind, bytes.position());
            if (bytes.remaining() < length) {
                bytes = ByteBuffer.allocate(bytes.capacity() * 3 / 2 + length).put(bytes.flip());
            }
            return bytes;
        }

        private void addSlot(int kind, int payload) {
            if (size == slots.length) {
                slots = Arrays.copyOf(slots, size + size / 2);
            }
            slots[size++] = payload << KIND_BITS | kind;
        }
    }

    private static final class Rows extends AbstractList<List<@Nullable Object>> implements RandomAccess {
        private final List<@Nullable Object> values;
        private final int count;

        Rows(List<@Nullable Object> values, int count) {
            this.values = values;
            this.count = count;
        }

        @Override
        public int size() {
            return count;
        }

        @Override
        public List<@Nullable Object> get(int index) {
            Objects.checkIndex(index, count);
            int width = values.size() / count;
            return values.subList(index * width, (index + 1) * width);
        }
    }
}
