package io.lightraft.sql.feed;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.lightraft.common.StrictUtf8;
import io.lightraft.sql.command.Sha256;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Encodes a list of values, each as a byte for its kind and then its content. Equal values, and only those, have equal
 * encodings. The feed and the log store these bytes, so they are part of their formats.
 */
public final class RowCodec {

    /** A text as SQLite has it, which need not be UTF-8. */
    @SuppressWarnings("ArrayRecordComponent")
    public record Text(byte[] bytes) {}

    /** Two rows of this size fit the lowest length limit that a connection can have. */
    private static final int MAX_ROW_BYTES = 350_000;

    private static final byte NULL = 0;
    private static final byte INTEGER = 1;
    private static final byte REAL = 2;
    private static final byte TEXT = 3;
    private static final byte BLOB = 4;
    private static final byte OMITTED = 5;
    private static final byte SMALL_INTEGER = 6;
    private static final int SHA256_BYTES = 32;

    private RowCodec() {}

    /** Encodes a row. If it is too long, its longest values are replaced by their lengths and hashes until it fits. */
    static byte[] encodeRow(List<@Nullable Object> row) {
        long size = size(row);
        if (size <= MAX_ROW_BYTES) {
            return encode(row, size);
        }
        List<@Nullable Object> shortened = new ArrayList<>(row);
        while (size > MAX_ROW_BYTES) {
            int longest = 0;
            for (int i = 1; i < shortened.size(); i++) {
                longest = content(shortened.get(i)).length > content(shortened.get(longest)).length ? i : longest;
            }
            byte[] bytes = content(shortened.get(longest));
            shortened.set(
                    longest,
                    new Change.Omitted(
                            bytes.length,
                            HexFormat.of().formatHex(Sha256.begin().digest(bytes))));
            size -= bytes.length - SHA256_BYTES;
        }
        return encode(shortened, size);
    }

    /** Encodes values whole: nulls, Longs, Doubles, {@link Text}s and blobs. */
    public static byte[] encode(List<? extends @Nullable Object> values) {
        return encode(values, size(values));
    }

    /** Whether two values have the same encoding. */
    public static boolean areSame(@Nullable Object one, @Nullable Object other) {
        return one instanceof Text text && other instanceof Text otherText
                ? Arrays.equals(text.bytes, otherText.bytes)
                : Objects.deepEquals(one, other);
    }

    private static byte[] content(@Nullable Object value) {
        return value instanceof Text text ? text.bytes : value instanceof byte[] blob ? blob : new byte[0];
    }

    private static long size(List<? extends @Nullable Object> values) {
        long size = values.size();
        for (Object value : values) {
            if (value instanceof Long number && number == number.intValue()) {
                size += Integer.BYTES;
            } else if (value instanceof Number) {
                size += Long.BYTES;
            } else if (value instanceof Change.Omitted) {
                size += Integer.BYTES + SHA256_BYTES;
            } else if (value != null) {
                size += Integer.BYTES + content(value).length;
            }
        }
        return size;
    }

    private static byte[] encode(List<? extends @Nullable Object> values, long size) {
        ByteBuffer out = ByteBuffer.allocate(Math.toIntExact(size));
        for (Object value : values) {
            if (value == null) {
                out.put(NULL);
            } else if (value instanceof Long number && number == number.intValue()) {
                out.put(SMALL_INTEGER).putInt(number.intValue());
            } else if (value instanceof Long number) {
                out.put(INTEGER).putLong(number);
            } else if (value instanceof Double number) {
                out.put(REAL).putDouble(number);
            } else if (value instanceof Change.Omitted omitted) {
                out.put(OMITTED)
                        .putInt((int) omitted.length())
                        .put(HexFormat.of().parseHex(omitted.sha256()));
            } else {
                byte[] bytes = content(value);
                out.put(value instanceof Text ? TEXT : BLOB)
                        .putInt(bytes.length)
                        .put(bytes);
            }
        }
        return out.array();
    }

    public static List<@Nullable Object> decode(byte[] encoded) {
        List<@Nullable Object> values = new ArrayList<>();
        ByteBuffer in = ByteBuffer.wrap(encoded);
        while (in.hasRemaining()) {
            byte kind = in.get();
            values.add(
                    switch (kind) {
                        case NULL -> null;
                        case SMALL_INTEGER -> Long.valueOf(in.getInt());
                        case INTEGER -> Long.valueOf(in.getLong());
                        case REAL -> Double.valueOf(in.getDouble());
                        case TEXT -> new Text(take(in, in.getInt()));
                        case BLOB -> take(in, in.getInt());
                        case OMITTED ->
                            new Change.Omitted(in.getInt(), HexFormat.of().formatHex(take(in, SHA256_BYTES)));
                        default -> throw new IllegalStateException("unknown kind of value in the change feed: " + kind);
                    });
        }
        return values;
    }

    private static byte[] take(ByteBuffer in, int length) {
        byte[] bytes = new byte[length];
        in.get(bytes);
        return bytes;
    }

    /** Replaces each {@link Text} as a {@link Change} has it, and returns the same list. */
    static List<@Nullable Object> withStrings(List<@Nullable Object> values) {
        for (int i = 0; i < values.size(); i++) {
            if (values.get(i) instanceof Text text) {
                values.set(i, string(text.bytes));
            }
        }
        return values;
    }

    private static Object string(byte[] bytes) {
        String text = StrictUtf8.decode(bytes);
        return text != null ? text : new Change.InvalidText(bytes);
    }

    static byte[] encodeNames(List<String> names) {
        return encode(names.stream().map(name -> new Text(name.getBytes(UTF_8))).toList());
    }

    static List<String> decodeNames(byte[] encoded) {
        return decode(encoded).stream()
                .map(name -> new String(content(name), UTF_8))
                .toList();
    }
}
