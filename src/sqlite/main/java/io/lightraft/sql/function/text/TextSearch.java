package io.lightraft.sql.function.text;

import java.util.Arrays;

/**
 * Finds a text within others in linear time, with the Knuth-Morris-Pratt algorithm. SQLite starts comparing again at
 * each position, which can take minutes with a 1 MB text and a 40 KB needle.
 */
public final class TextSearch {

    private final byte[] needle;
    private final boolean ignoresCase;
    /** For each number of matched bytes, how many still match if the next byte doesn't. */
    private final int[] fallback;

    /**
     * Prepares the search for a needle.
     *
     * @param ignoresCase whether to ignore the case of ASCII letters, as LIKE does
     */
    public TextSearch(byte[] needle, boolean ignoresCase) {
        this.needle = needle;
        this.ignoresCase = ignoresCase;
        fallback = new int[needle.length + 1];
        fallback[0] = -1;
        int matched = -1;
        for (int i = 0; i < needle.length; i++) {
            while (matched >= 0 && !isEqual(needle[matched], needle[i])) {
                matched = fallback[matched];
            }
            fallback[i + 1] = ++matched;
        }
    }

    int length() {
        return needle.length;
    }

    /** Returns where the needle first occurs within the given bounds, or -1 if it doesn't. */
    public int find(byte[] text, int from, int end) {
        if (needle.length == 0) {
            return from;
        }
        int matched = 0;
        for (int i = from; i < end; i++) {
            while (matched >= 0 && !isEqual(needle[matched], text[i])) {
                matched = fallback[matched];
            }
            if (++matched == needle.length) {
                return i + 1 - matched;
            }
        }
        return -1;
    }

    boolean isAt(byte[] text, int at, int end) {
        if (needle.length > end - at) {
            return false;
        }
        if (!ignoresCase) {
            return Arrays.equals(text, at, at + needle.length, needle, 0, needle.length);
        }
        for (int i = 0; i < needle.length; i++) {
            if (!isEqual(needle[i], text[at + i])) {
                return false;
            }
        }
        return true;
    }

    private boolean isEqual(byte a, byte b) {
        return a == b || ignoresCase && lower(a) == lower(b);
    }

    private static int lower(byte letter) {
        return letter >= 'A' && letter <= 'Z' ? letter + 32 : letter;
    }
}
