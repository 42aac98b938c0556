package io.lightraft.jdbc.value;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** Finds one type for a column's values. SQLite types each value by itself, so one sum may be 5 and the next 7.95. */
public final class CommonType {

    private static final long MAX_EXACT_IN_DOUBLE = 1L << 53;

    private CommonType() {}

    /**
     * Returns a value whose type can hold all values of a column. Returns null if there are none, or if only a
     * BigDecimal is certain to hold them.
     *
     * @param index the column, from 0
     * @param complete whether these are all rows
     */
    public static @Nullable Object sample(List<@Nullable Object[]> rows, int index, boolean complete) {
        String text = null;
        Double real = null;
        Long widest = null;
        for (@Nullable Object[] row : rows) {
            Object value = row[index];
            if (value instanceof byte[]) {
                return value;
            } else if (value instanceof String string) {
                text = text == null ? string : text;
            } else if (value instanceof Double number) {
                real = number;
            } else if (value instanceof Long number && (widest == null || magnitude(number) > magnitude(widest))) {
                widest = number;
            }
        }
        if (text != null) {
            return text;
        } else if (real != null) {
            return widest == null || magnitude(widest) < MAX_EXACT_IN_DOUBLE ? real : null;
        }
        return complete ? widest : null;
    }

    private static long magnitude(long number) {
        return number < 0 ? ~number : number;
    }
}
