package io.lightraft.sql.function.text;

/** Steps through the characters of UTF-8 text the way SQLite does. */
public final class Utf8 {

    private Utf8() {}

    /** Returns the code point of the character that starts at {@code at}. */
    public static int at(byte[] text, int at, int end) {
        int first = text[at] & 0xFF;
        if (first < 0xC0) {
            return first;
        }
        int c = first < 0xE0 ? first & 0x1F : first < 0xF0 ? first & 0x0F : first & 0x07;
        for (int i = at + 1; i < end && isContinuationByte(text[i]); i++) {
            c = c << 6 | text[i] & 0x3F;
        }
        return c;
    }

    /** Returns the position after the character that starts at {@code at}. */
    public static int next(byte[] text, int at, int end) {
        int next = at + 1;
        while (next < end && isContinuationByte(text[next]) && (text[at] & 0xFF) >= 0xC0) {
            next++;
        }
        return Math.min(next, end);
    }

    /** Returns the start of the character that ends at {@code end}. */
    public static int before(byte[] text, int end) {
        int start = end - 1;
        while (start > 0 && isContinuationByte(text[start])) {
            start--;
        }
        return start;
    }

    public static boolean isContinuationByte(byte b) {
        return (b & 0xC0) == 0x80;
    }
}
