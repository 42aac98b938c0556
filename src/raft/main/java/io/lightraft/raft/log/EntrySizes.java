package io.lightraft.raft.log;

import io.lightraft.raft.api.Entry;
import java.util.List;

/**
 * Computes the size of entries for all limits in bytes. It counts as etcd's encoding does, so that etcd's published test
 * data give the same results.
 */
public final class EntrySizes {

    private EntrySizes() {}

    public static long sizeOf(Entry entry) {
        // Type, term and index each have a one-byte tag. The type takes one more byte; term and index are varints.
        return 2 + 1 + varintBytes(entry.term()) + 1 + varintBytes(entry.index()) + dataBytes(entry);
    }

    /** Returns the longest prefix that fits into {@code maxBytes}, but at least one entry if there are any. */
    public static List<Entry> limit(List<Entry> entries, long maxBytes) {
        long total = 0;
        for (int i = 0; i < entries.size(); i++) {
            total += sizeOf(entries.get(i));
            if (total > maxBytes && i > 0) {
                return entries.subList(0, i);
            }
        }
        return entries;
    }

    /** Returns the total size of the entries. */
    public static long sizeOf(List<Entry> entries) {
        long total = 0;
        for (Entry entry : entries) {
            total += sizeOf(entry);
        }
        return total;
    }

    /** Returns the total size of the entries' data. The limits on uncommitted and in-flight bytes count this. */
    public static long payloadBytes(List<Entry> entries) {
        long total = 0;
        for (Entry entry : entries) {
            total += entry.data().length;
        }
        return total;
    }

    private static long dataBytes(Entry entry) {
        int length = entry.data().length;
        return length == 0 ? 0 : 1 + varintBytes(length) + length;
    }

    private static int varintBytes(long value) {
        return (63 - Long.numberOfLeadingZeros(value | 1)) / 7 + 1;
    }
}
