package io.lightraft.sql.transaction.lock;

import java.util.Arrays;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Distinct numbers in the order in which they were added, of which the last ones can be removed again. A number takes 8
 * bytes while they ascend, as rowids mostly do, and about twice that otherwise. Not thread-safe.
 */
public final class LongSet {
    public static final int ABSENT = -1;

    private static final long GOLDEN_RATIO = 0x9E3779B97F4A7C15L;

    private long[] values = new long[2];
    private int size;

    /** A hash table of positions plus one, with linear probing. Null while the values ascend. */
    private int @Nullable [] slots;

    public int size() {
        return size;
    }

    public long get(int position) {
        return values[Objects.checkIndex(position, size)];
    }

    public boolean contains(long value) {
        return positionOf(value) != ABSENT;
    }

    /** Returns {@link #ABSENT} if the set doesn't have the value. */
    public int positionOf(long value) {
        if (slots == null) {
            return Math.max(ABSENT, Arrays.binarySearch(values, 0, size, value));
        }
        return slots[slotOf(slots, value)] - 1;
    }

    /** Returns false if the set already has the value. */
    public boolean add(long value) {
        boolean ascends = slots == null && (size == 0 || value > values[size - 1]);
        if (!ascends && contains(value)) {
            return false;
        }
        if (size == values.length) {
            values = Arrays.copyOf(values, size + size / 2);
        }
        values[size++] = value;
        if (slots != null && size <= slots.length / 4 * 3) {
            slots[slotOf(slots, value)] = size;
        } else if (!ascends) {
            rehash();
        }
        return true;
    }

    /** No earlier value has probed past the last one's slot, so that can simply be emptied. */
    public long removeLast() {
        long last = get(size - 1);
        if (slots != null) {
            slots[slotOf(slots, last)] = 0;
        }
        size--;
        return last;
    }

    private void rehash() {
        int[] table = new int[Integer.highestOneBit(size + size / 2) * 2];
        for (int position = 0; position < size; position++) {
            table[slotOf(table, values[position])] = position + 1;
        }
        slots = table;
    }

    private int slotOf(int[] table, long value) {
        int mask = table.length - 1;
        int slot = (int) ((value * GOLDEN_RATIO) >>> Integer.SIZE) & mask;
        while (table[slot] != 0 && values[table[slot] - 1] != value) {
            slot = (slot + 1) & mask;
        }
        return slot;
    }
}
