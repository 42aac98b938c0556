package io.lightraft.sql.function.text;

import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A LIKE or GLOB matcher for long patterns, where SQLite's backtracking is too slow. It splits the pattern into pieces
 * at each {@code %} or {@code *}, and finds the first occurrence of each piece in turn, which is enough.
 */
public final class LikePattern {

    /**
     * The part of a pattern that matches one character. A piece made only of letters also has {@link Piece#literal}.
     */
    private sealed interface Item {

        record Letter(byte[] bytes) implements Item {

            int character() {
                return Utf8.at(bytes, 0, bytes.length);
            }
        }

        record Any() implements Item {}

        /** A character class of GLOB, such as {@code [a-z]}. */
        record Range(byte[] pattern, int start) implements Item {}

        /** Matches nothing: the pattern ends in the middle of an escape or a character class. */
        record Never() implements Item {}
    }

    /**
     * The part of a pattern between two wildcards that match any length.
     *
     * @param masks for each character, one bit per item that matches it; computed when the character is first seen
     */
    private record Piece(List<Item> items, @Nullable TextSearch literal, Map<Integer, long[]> masks) {}

    private static final int MAX_MASKS = 2_000;

    private final boolean ignoresCase;
    private final List<Piece> pieces = new ArrayList<>();

    private LikePattern(boolean ignoresCase) {
        this.ignoresCase = ignoresCase;
    }

    /**
     * Parses a LIKE pattern.
     *
     * @param escape the escape character; 0 for none
     */
    public static LikePattern like(byte[] pattern, int escape) {
        LikePattern parsed = new LikePattern(true);
        List<Item> items = new ArrayList<>();
        int end = length(pattern);
        for (int at = 0; at < end; ) {
            int c = Utf8.at(pattern, at, end);
            int next = Utf8.next(pattern, at, end);
            if (c == escape && escape != 0) {
                int behind = Utf8.next(pattern, next, end);
                items.add(next == end ? new Item.Never() : new Item.Letter(bytes(pattern, next, behind)));
                next = behind;
            } else if (c == '%') {
                parsed.add(items);
                items = new ArrayList<>();
            } else {
                items.add(c == '_' ? new Item.Any() : new Item.Letter(bytes(pattern, at, next)));
            }
            at = next;
        }
        parsed.add(items);
        return parsed;
    }

    public static LikePattern glob(byte[] pattern) {
        LikePattern parsed = new LikePattern(false);
        List<Item> items = new ArrayList<>();
        int end = length(pattern);
        for (int at = 0; at < end; ) {
            int next = Utf8.next(pattern, at, end);
            switch (pattern[at]) {
                case '*' -> {
                    parsed.add(items);
                    items = new ArrayList<>();
                }
                case '?' -> items.add(new Item.Any());
                case '[' -> {
                    next = endOfRange(pattern, at + 1, end);
                    items.add(next < 0 ? new Item.Never() : new Item.Range(pattern, at + 1));
                    next = next < 0 ? end : next;
                }
                default -> items.add(new Item.Letter(bytes(pattern, at, next)));
            }
            at = next;
        }
        parsed.add(items);
        return parsed;
    }

    private void add(List<Item> items) {
        ByteArrayOutputStream literal = new ByteArrayOutputStream();
        for (Item item : items) {
            if (!(item instanceof Item.Letter letter)) {
                pieces.add(new Piece(items, null, new HashMap<>()));
                return;
            }
            literal.writeBytes(letter.bytes());
        }
        pieces.add(new Piece(items, new TextSearch(literal.toByteArray(), ignoresCase), Map.of()));
    }

    public boolean matches(byte[] text) {
        int end = length(text);
        int at = end(pieces.get(0), text, 0, end);
        if (pieces.size() == 1 || at < 0) {
            return at == end;
        }
        for (Piece piece : pieces.subList(1, pieces.size() - 1)) {
            at = find(piece, text, at, end);
            if (at < 0) {
                return false;
            }
        }
        Piece last = pieces.get(pieces.size() - 1);
        int start = end;
        for (int i = 0; i < last.items().size(); i++) {
            if (start <= at) {
                return false;
            }
            start = Utf8.before(text, start);
        }
        return start >= at && end(last, text, start, end) == end;
    }

    /** Returns the end of the first occurrence of a piece, or -1 if there is none. */
    private int find(Piece piece, byte[] text, int from, int end) {
        TextSearch literal = piece.literal();
        if (literal != null) {
            int found = literal.find(text, from, end);
            return found < 0 ? -1 : found + literal.length();
        }
        return findByBits(piece, text, from, end);
    }

    /**
     * Finds a piece with the bit-parallel algorithm of Baeza-Yates and Gonnet. It tracks all possible starts at once,
     * one bit each, so the worst case takes 1/64 of the steps of comparing at every position.
     */
    private int findByBits(Piece piece, byte[] text, int from, int end) {
        int last = piece.items().size() - 1;
        long[] begun = new long[last / Long.SIZE + 1];
        int used = 0; // the last word of begun that has a bit set
        for (int at = from; at < end; at = Utf8.next(text, at, end)) {
            long[] mask = mask(piece, Utf8.at(text, at, end));
            long carry = 1;
            int stillUsed = 0;
            for (int word = 0; word < begun.length && (word <= used || carry != 0); word++) {
                long shifted = begun[word] << 1 | carry;
                carry = begun[word] >>> Long.SIZE - 1;
                begun[word] = shifted & mask[word];
                stillUsed = begun[word] != 0 ? word : stillUsed;
            }
            used = stillUsed;
            if ((begun[last / Long.SIZE] >>> last % Long.SIZE & 1) != 0) {
                return Utf8.next(text, at, end);
            }
        }
        return -1;
    }

    private long[] mask(Piece piece, int character) {
        if (piece.masks().size() > MAX_MASKS) {
            piece.masks().clear();
        }
        return piece.masks().computeIfAbsent(character, c -> {
            long[] mask = new long[(piece.items().size() - 1) / Long.SIZE + 1];
            for (int i = 0; i < piece.items().size(); i++) {
                if (matches(piece.items().get(i), c)) {
                    mask[i / Long.SIZE] |= 1L << i % Long.SIZE;
                }
            }
            return mask;
        });
    }

    /** Returns the end of a piece if it matches at {@code at}, or -1 if it doesn't. */
    private int end(Piece piece, byte[] text, int at, int end) {
        TextSearch literal = piece.literal();
        if (literal != null) {
            return literal.isAt(text, at, end) ? at + literal.length() : -1;
        }
        int place = at;
        for (Item item : piece.items()) {
            if (place >= end || !matches(item, Utf8.at(text, place, end))) {
                return -1;
            }
            place = Utf8.next(text, place, end);
        }
        return place;
    }

    private boolean matches(Item item, int character) {
        return switch (item) {
            case Item.Letter letter -> {
                int wanted = letter.character();
                int lower = wanted | 0x20;
                yield wanted == character
                        || ignoresCase && (wanted ^ character) == 0x20 && lower >= 'a' && lower <= 'z';
            }
            case Item.Range range -> isInRange(character, range.pattern(), range.start());
            case Item.Any _ -> true;
            case Item.Never _ -> false;
        };
    }

    /**
     * Returns the position after the bracket that closes a character class, or -1 if there is none. A {@code ]} as the
     * first character doesn't close it.
     */
    private static int endOfRange(byte[] pattern, int start, int end) {
        int at = start < end && pattern[start] == '^' ? start + 1 : start;
        at = at < end && pattern[at] == ']' ? at + 1 : at;
        while (at < end && pattern[at] != ']') {
            at++;
        }
        return at < end ? at + 1 : -1;
    }

    private static boolean isInRange(int c, byte[] pattern, int start) {
        int end = pattern.length;
        int at = start;
        boolean inverted = pattern[at] == '^';
        boolean found = false;
        int before = 0;
        at += inverted ? 1 : 0;
        if (pattern[at] == ']') {
            found = c == ']';
            at++;
        }
        while (pattern[at] != ']') {
            int here = Utf8.at(pattern, at, end);
            at = Utf8.next(pattern, at, end);
            if (here == '-' && pattern[at] != ']' && before > 0) {
                found |= c >= before && c <= Utf8.at(pattern, at, end);
                at = Utf8.next(pattern, at, end);
                before = 0;
            } else {
                found |= c == here;
                before = here;
            }
        }
        return found != inverted;
    }

    /** Returns the length up to the first NUL, where SQLite's LIKE and GLOB stop reading. */
    private static int length(byte[] text) {
        int length = 0;
        while (length < text.length && text[length] != 0) {
            length++;
        }
        return length;
    }

    private static byte[] bytes(byte[] text, int from, int to) {
        return Arrays.copyOfRange(text, from, to);
    }
}
