package io.lightraft.node.lease;

import io.lightraft.raft.api.Entry;
import java.util.List;

/**
 * A lease as readers see it. The read point and the end are one object, so that a reader can't combine an old read
 * point with a later end.
 *
 * @param index the read point: until {@code end}, no later entry commits unless this object has been replaced
 * @param unapplied the entries up to the read point that may not be applied yet; empty if they are not all at hand
 */
public record ReadLease(ClockReading end, long index, List<Entry> unapplied) {

    public static final ReadLease NONE = new ReadLease(ClockReading.LONG_AGO, 0, List.of());

    /** Whether a read may use this lease. The clocks must have been read after the read began. */
    public boolean isValidAt(ClockReading now) {
        return now.millisUntil(end) > 0;
    }
}
