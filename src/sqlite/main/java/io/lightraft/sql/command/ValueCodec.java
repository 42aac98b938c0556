package io.lightraft.sql.command;

import io.lightraft.common.StrictUtf8;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.MalformedInputException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;
import org.jspecify.annotations.Nullable;
import org.springframework.util.FastByteArrayOutputStream;

/**
 * Encodes and decodes SQLite's values, each preceded by a byte for its kind. Lengths are counted in bytes and written
 * as unsigned varints; other numbers are big-endian. Lightraft wrote the input itself, so damaged input is an
 * IllegalArgumentException.
 */
public final class ValueCodec {

    private static final byte NULL = 0;
    private static final byte INTEGER = 1;
    private static final byte REAL = 2;
    private static final byte TEXT = 3;
    private static final byte BLOB = 4;

    // Each byte of a varint holds seven bits of the number, lowest first, and a flag for whether more follow.
    private static final int VARINT_BITS = 7;
    private static final int VARINT_MASK = 0x7F;
    private static final int VARINT_CONTINUES = 0x80;

    private ValueCodec() {}

    interface Encoder {
        void to(DataOutputStream out) throws IOException;
    }

    /**
     * Returns what an encoder writes.
     *
     * @throws IllegalArgumentException for text that is not valid Unicode, or a value of a type that SQLite lacks
     */
    static byte[] bytes(Encoder writing) {
        FastByteArrayOutputStream bytes = new FastByteArrayOutputStream(); // copies nothing while it grows
        try {
            writing.to(new DataOutputStream(bytes));
        } catch (CharacterCodingException e) {
            throw new IllegalArgumentException("text contains an unpaired surrogate, and can't be stored as UTF-8", e);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return bytes.toByteArrayUnsafe();
    }

    interface Decoder<T extends @Nullable Object> {
        T read() throws IOException;
    }

    /**
     * Runs a decoder, and makes its exceptions unchecked.
     *
     * @throws IllegalArgumentException when the bytes end too early
     */
    static <T> T reading(Decoder<T> reading) {
        try {
            return reading.read();
        } catch (EOFException e) {
            throw new IllegalArgumentException("invalid command: it is truncated", e);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Reads a count, and then that many elements. */
    static <T extends @Nullable Object> List<T> readList(DataInputStream in, Decoder<T> element) throws IOException {
        List<T> list = new ArrayList<>();
        for (int left = readCount(in); left > 0; left--) {
            list.add(element.read());
        }
        return list;
    }

    /** Returns an iterator that reads each element when it is asked for. */
    static <T> Iterator<T> iterate(int count, Decoder<T> element) {
        return new Iterator<>() {
            private int left = count;

            @Override
            public boolean hasNext() {
                return left > 0;
            }

            @Override
            public T next() {
                if (left == 0) {
                    throw new NoSuchElementException();
                }
                left--;
                return reading(element);
            }
        };
    }

    static void writeValue(DataOutputStream out, @Nullable Object value) throws IOException {
        if (value == null) {
            out.writeByte(NULL);
        } else if (value instanceof Long number) {
            out.writeByte(INTEGER);
            out.writeLong(number);
        } else if (value instanceof Double number) {
            out.writeByte(REAL);
            out.writeLong(Double.doubleToRawLongBits(number));
        } else if (value instanceof String text) {
            out.writeByte(TEXT);
            writeText(out, text);
        } else if (value instanceof byte[] blob) {
            out.writeByte(BLOB);
            writeBytes(out, blob);
        } else {
            throw new IllegalArgumentException("unsupported parameter type: " + value.getClass());
        }
    }

    static @Nullable Object readValue(DataInputStream in) throws IOException {
        byte kind = in.readByte();
        return switch (kind) {
            case NULL -> null;
            case INTEGER -> in.readLong();
            case REAL -> Double.longBitsToDouble(in.readLong());
            case TEXT -> readText(in);
            case BLOB -> readBytes(in);
            default -> throw new IllegalArgumentException("unknown kind of value " + kind + " in a command");
        };
    }

    /** Fails with a {@link CharacterCodingException} for half of a surrogate pair. */
    public static void writeText(DataOutputStream out, String text) throws IOException {
        if (!StrictUtf8.canEncode(text)) {
            throw new MalformedInputException(1);
        }
        writeBytes(out, text.getBytes(StandardCharsets.UTF_8));
    }

    public static String readText(DataInputStream in) throws IOException {
        return new String(readBytes(in), StandardCharsets.UTF_8);
    }

    public static void writeBytes(DataOutputStream out, byte[] bytes) throws IOException {
        writeVarint(out, bytes.length);
        out.write(bytes);
    }

    public static byte[] readBytes(DataInputStream in) throws IOException {
        int length = readCount(in);
        byte[] bytes = in.readNBytes(length); // allocates no more than there is
        if (bytes.length < length) {
            throw new IllegalArgumentException("invalid command: it is truncated");
        }
        return bytes;
    }

    static void writeVarint(DataOutputStream out, int value) throws IOException {
        int rest = value;
        while (rest >>> VARINT_BITS != 0) {
            out.writeByte((rest & VARINT_MASK) | VARINT_CONTINUES);
            rest >>>= VARINT_BITS;
        }
        out.writeByte(rest);
    }

    /** Reads a length or a count, written as a varint. */
    static int readCount(DataInputStream in) throws IOException {
        long value = 0;
        for (int shift = 0; shift < Integer.SIZE; shift += VARINT_BITS) {
            byte b = in.readByte();
            value |= (long) (b & VARINT_MASK) << shift;
            if ((b & VARINT_CONTINUES) == 0) {
                if (value > Integer.MAX_VALUE) {
                    break;
                }
                return (int) value;
            }
        }
        throw new IllegalArgumentException("invalid command: a length field is too large");
    }
}
