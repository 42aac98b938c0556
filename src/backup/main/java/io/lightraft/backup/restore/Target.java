package io.lightraft.backup.restore;

import io.lightraft.backup.archive.Branch;
import io.lightraft.backup.archive.CopyName;
import io.lightraft.backup.archive.Piece;
import io.lightraft.raft.api.Entry;
import java.util.Comparator;

/**
 * The point to restore to: all entries up to an index, or up to a time.
 *
 * @param index the index of the last entry to restore
 * @param millis the latest timestamp to restore
 */
public record Target(long index, long millis) {

    public static final Target NEWEST = new Target(Long.MAX_VALUE, Long.MAX_VALUE);

    public static Target index(long index) {
        return new Target(index, Long.MAX_VALUE);
    }

    public static Target time(long millis) {
        return new Target(Long.MAX_VALUE, millis);
    }

    boolean includes(CopyName copy) {
        return copy.index() <= index && copy.clockMillis() <= millis;
    }

    /**
     * Orders the copies that a restore could start from, best last. Clocks may be wrong, so timestamps count only if
     * the target is a time. Then a copy with a higher index but an earlier timestamp must not win.
     */
    Comparator<CopyName> newestLast() {
        Comparator<CopyName> byIndex = Comparator.comparing(CopyName::index);
        return millis == Long.MAX_VALUE
                ? byIndex
                : Comparator.comparing(CopyName::clockMillis).thenComparing(byIndex);
    }

    /** Scores how close a branch comes to this target; higher is better. Timestamps in the future are ignored. */
    long nearness(Branch branch) {
        return index == Long.MAX_VALUE
                ? branch.lastWriteMillisAtOrBefore(Math.min(millis, System.currentTimeMillis()))
                : Math.min(index, reached(branch));
    }

    /** Returns the highest index that the log reaches from any copy at or before this target. */
    private long reached(Branch branch) {
        return branch.copies().stream()
                .filter(this::includes)
                .mapToLong(copy -> branch.lastContiguousIndex(copy.index() + 1))
                .max()
                .orElse(0);
    }

    boolean excludes(Entry entry) {
        return entry.index() > index || Piece.clockMillis(entry) > millis;
    }
}
