package io.lightraft.backup.save;

import org.jspecify.annotations.Nullable;

/**
 * A node's report on the last copy that it was asked to make.
 *
 * @param order the number of the {@link CopyOrder}
 * @param index the copy's index; 0 while it isn't known
 * @param isStored whether the copy is stored at the place
 * @param clockMillis the log's timestamp at that index; 0 if no new copy was wanted
 * @param failure why the copy could not be made
 * @param provenMillis when a trial restore matched the copy; 0 if none has
 * @param doubt why the trial restore failed or was not run
 */
record CopyReport(
        long order,
        boolean underWay,
        long index,
        boolean isStored,
        long clockMillis,
        @Nullable String failure,
        long provenMillis,
        @Nullable String doubt) {

    static CopyReport begun(CopyOrder order) {
        return new CopyReport(order.number(), true, order.provenIndex(), order.provenIndex() > 0, 0, null, 0, null);
    }

    /** Reports that the copy is taken but not stored yet. Meanwhile the leader saves the log up to its index. */
    CopyReport taken(long newIndex) {
        return new CopyReport(order, true, newIndex, false, 0, null, 0, null);
    }

    CopyReport stored(long newIndex, long newClockMillis) {
        return new CopyReport(order, true, newIndex, true, newClockMillis, null, 0, null);
    }

    CopyReport proven(long nowMillis) {
        return new CopyReport(order, true, index, true, clockMillis, null, nowMillis, null);
    }

    /** Reports a problem: as {@code failure} before the copy is stored, as {@code doubt} afterwards. */
    CopyReport failed(String reason) {
        return isStored
                ? new CopyReport(order, underWay, index, true, clockMillis, null, 0, reason)
                : new CopyReport(order, underWay, index, false, 0, reason, 0, null);
    }

    CopyReport ended() {
        boolean isUnexplained = !isStored && failure == null;
        return new CopyReport(
                order,
                false,
                index,
                isStored,
                clockMillis,
                isUnexplained ? "see the node's log for the reason" : failure,
                provenMillis,
                doubt);
    }
}
