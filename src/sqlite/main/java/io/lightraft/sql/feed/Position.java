package io.lightraft.sql.feed;

import java.util.HexFormat;
import java.util.regex.Pattern;

/**
 * The place in the feed just after a change, written as {@code 1042.02d1e6b0}.
 *
 * @param number changes are numbered from 1, without gaps
 * @param check 32 bits of the seed of the change's entry. After a restore, the same number may mean another change
 */
public record Position(long number, int check) {

    /** The position before a cluster's first change. */
    public static final Position START = new Position(0, 0);

    private static final Pattern FORM = Pattern.compile("[0-9]{1,18}\\.[0-9a-fA-F]{8}");

    /**
     * Reads what {@link #toString} wrote.
     *
     * @throws IllegalArgumentException if the text is not a position, with a message for the user
     */
    public static Position parse(String text) {
        if (!FORM.matcher(text).matches()) {
            throw new IllegalArgumentException("invalid position \"" + text.substring(0, Math.min(text.length(), 50))
                    + "\"; use one that the feed returned, such as 1042.02d1e6b0");
        }
        int dot = text.indexOf('.');
        return new Position(Long.parseLong(text, 0, dot, 10), HexFormat.fromHexDigits(text, dot + 1, text.length()));
    }

    @Override
    public String toString() {
        return number + "." + HexFormat.of().toHexDigits(check);
    }
}
