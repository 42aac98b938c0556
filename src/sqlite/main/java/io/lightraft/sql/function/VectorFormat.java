package io.lightraft.sql.function;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;

/**
 * The formats in which libSQL stores a vector as a blob: the numbers in little-endian order, then a trailer needed to
 * read them. The last byte identifies the format, except that a blob of even length is {@link #FLOAT32}.
 */
enum VectorFormat {
    FLOAT32(1, Float.BYTES),
    FLOAT64(2, Double.BYTES),
    /** One bit per number, for its sign. */
    FLOAT1BIT(3, 0),
    /** One byte per number, which counts equal steps up from the smallest number. */
    FLOAT8(4, 1),
    FLOAT16(5, Short.BYTES),
    /** The upper half of each float. */
    FLOATB16(6, Short.BYTES);

    static final int MAX_NUMBERS = 1 << 16;

    /**
     * The size of the two floats that follow the numbers of {@link #FLOAT8}. After them come a zero byte, the count of
     * padding bytes, and the format byte.
     */
    private static final int STEP_BYTES = 2 * Float.BYTES;

    private static final int HALF_BIAS = 14;
    private static final int HALF_DIGITS = 10;
    private static final short HALF_INFINITY = 0x7C00;

    private final int number;
    private final int bytesEach;

    VectorFormat(int number, int bytesEach) {
        this.number = number;
        this.bytesEach = bytesEach;
    }

    int number() {
        return number;
    }

    private byte last() {
        return (byte) number();
    }

    /**
     * Returns the format of a blob.
     *
     * @throws IllegalArgumentException if the blob is not a vector
     */
    static VectorFormat of(byte[] blob) {
        if (blob.length % 2 == 0) {
            return FLOAT32;
        }
        int last = blob[blob.length - 1];
        for (VectorFormat format : values()) {
            if (format.number == last) {
                return format;
            }
        }
        throw new IllegalArgumentException("vector: unexpected binary type: " + (last & 0xFF));
    }

    byte[] write(double[] vector) {
        return switch (this) {
            case FLOAT1BIT -> writeSigns(vector);
            case FLOAT8 -> writeSteps(vector);
            default -> writeNumbers(vector);
        };
    }

    private byte[] writeNumbers(double[] vector) {
        ByteBuffer blob = allocate(vector.length * bytesEach + (this == FLOAT32 ? 0 : 1));
        for (double number : vector) {
            switch (this) {
                case FLOAT32 -> blob.putFloat((float) number);
                case FLOAT64 -> blob.putDouble(number);
                case FLOAT16 -> blob.putShort(half((float) number));
                default -> blob.putShort((short) (Float.floatToRawIntBits((float) number) >>> Short.SIZE));
            }
        }
        if (blob.hasRemaining()) {
            blob.put(last());
        }
        return blob.array();
    }

    private byte[] writeSigns(double[] vector) {
        int data = (vector.length + 7) / 8;
        byte[] blob = new byte[data + (data % 2 == 0 ? 3 : 2)];
        for (int i = 0; i < vector.length; i++) {
            if (vector[i] > 0) {
                blob[i / 8] |= (byte) (1 << i % 8);
            }
        }
        blob[blob.length - 2] = (byte) (8 * (blob.length - 1) - vector.length);
        blob[blob.length - 1] = last();
        return blob;
    }

    private byte[] writeSteps(double[] vector) {
        float least = vector.length == 0 ? 0 : Float.POSITIVE_INFINITY;
        float most = vector.length == 0 ? 0 : Float.NEGATIVE_INFINITY;
        for (double number : vector) {
            least = Math.min(least, (float) number);
            most = Math.max(most, (float) number);
        }
        float step = (most - least) / 255;
        int data = aligned(vector.length);
        ByteBuffer blob = allocate(data + STEP_BYTES + 3);
        for (double number : vector) {
            blob.put((byte) (int) (Math.max(0, Math.min(255, ((float) number - least) / step)) + 0.5));
        }
        blob.position(data);
        blob.putFloat(step).putFloat(least).put((byte) 0).put((byte) (data - vector.length));
        return blob.put(last()).array();
    }

    /**
     * Decodes the numbers of a blob.
     *
     * @throws IllegalArgumentException if the blob's length doesn't fit this format
     */
    double[] read(byte[] blob) {
        int end = blob.length % 2 == 0 ? blob.length : blob.length - 1;
        int length = switch (this) {
            case FLOAT1BIT -> end == 0 ? -1 : end * 8 - (blob[end - 1] & 0xFF);
            case FLOAT8 -> end == 0 ? -1 : end - 2 - STEP_BYTES - (blob[end - 1] & 0xFF);
            default -> end % bytesEach == 0 ? end / bytesEach : -1;
        };
        if (checked(length) < 0) {
            throw new IllegalArgumentException("vector: a blob of " + blob.length + " bytes can't be a "
                    + name().toLowerCase(java.util.Locale.ROOT) + " vector");
        }
        ByteBuffer data = ByteBuffer.wrap(blob).order(ByteOrder.LITTLE_ENDIAN);
        float step = this == FLOAT8 ? data.getFloat(aligned(length)) : 0;
        float least = this == FLOAT8 ? data.getFloat(aligned(length) + Float.BYTES) : 0;
        double[] vector = new double[length];
        for (int i = 0; i < length; i++) {
            vector[i] = switch (this) {
                case FLOAT32 -> data.getFloat();
                case FLOAT64 -> data.getDouble();
                case FLOAT1BIT -> (blob[i / 8] >> i % 8 & 1) == 1 ? 1 : -1;
                case FLOAT8 -> step * (data.get() & 0xFF) + least;
                case FLOAT16 -> ofHalf(data.getShort());
                case FLOATB16 -> Float.intBitsToFloat(data.getShort() << Short.SIZE);
            };
        }
        return vector;
    }

    /** Returns the length of a vector, or throws if it is too large. Call this before allocating the array. */
    static int checked(int length) {
        if (length > MAX_NUMBERS) {
            throw new IllegalArgumentException("vector: max size exceeded: " + length + " > " + MAX_NUMBERS);
        }
        return length;
    }

    private static ByteBuffer allocate(int bytes) {
        return ByteBuffer.allocate(bytes).order(ByteOrder.LITTLE_ENDIAN);
    }

    /** Rounds an offset up to a multiple of the size of a float. */
    private static int aligned(int bytes) {
        return (bytes + Float.BYTES - 1) / Float.BYTES * Float.BYTES;
    }

    /** Converts a float to half precision, rounding to the nearest value with a 10-bit mantissa. */
    private static short half(float number) {
        int sign = Float.floatToRawIntBits(number) >>> Short.SIZE & 0x8000;
        float size = Math.abs(number);
        if (Float.isNaN(number)) {
            return (short) (sign | HALF_INFINITY | 1 << HALF_DIGITS - 1);
        }
        int exponent = Math.max(Math.getExponent(size), -HALF_BIAS);
        if (exponent > HALF_BIAS + 1) {
            return (short) (sign | HALF_INFINITY);
        }
        int digits = (int) Math.rint(Math.scalb((double) size, HALF_DIGITS - exponent));
        // The leading bit of a normal number is implicit: it adds one to the exponent, as does a carry from rounding.
        return (short) (sign | (exponent + HALF_BIAS << HALF_DIGITS) + digits);
    }

    private static double ofHalf(short half) {
        int exponent = half >> HALF_DIGITS & 0x1F;
        int digits = half & (1 << HALF_DIGITS) - 1;
        double size = switch (exponent) {
            case 0 -> Math.scalb((double) digits, -HALF_BIAS - HALF_DIGITS);
            case 0x1F -> digits == 0 ? Double.POSITIVE_INFINITY : Double.NaN;
            default -> Math.scalb((double) (digits + (1 << HALF_DIGITS)), exponent - 1 - HALF_BIAS - HALF_DIGITS);
        };
        return half < 0 ? -size : size;
    }
}
