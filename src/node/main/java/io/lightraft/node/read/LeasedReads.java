package io.lightraft.node.read;

import io.lightraft.node.api.ReadPoint;
import io.lightraft.node.lease.ClockReading;
import io.lightraft.node.lease.ReadLease;
import io.lightraft.node.lease.ReadLeases;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** Takes read points from this node's lease, on the reader's own thread and without a lock. Thread-safe. */
public final class LeasedReads {

    private final ReadLeases leases;
    private final Supplier<ClockReading> clock;
    private final LongSupplier appliedIndex;
    private final LongAdder reads = new LongAdder();

    public LeasedReads(ReadLeases leases, Supplier<ClockReading> clock, LongSupplier appliedIndex) {
        this.leases = leases;
        this.clock = clock;
        this.appliedIndex = appliedIndex;
    }

    /** Returns the applied index, if a read that begins now need not wait for a later one. */
    public OptionalLong readIndex() {
        ReadLease lease = beginRead();
        long applied = appliedIndex.getAsLong();
        return lease.isValidAt(clock.get()) && lease.index() <= applied
                ? OptionalLong.of(applied)
                : OptionalLong.empty();
    }

    /** Returns the read point for a read that begins now, if the entries that are not applied yet are all at hand. */
    public Optional<ReadPoint> readPoint() {
        return readPoint(beginRead());
    }

    /** Like {@link #readPoint}, for a read that asks again if this point won't do. So it only counts if it does. */
    public boolean mayReadAtOnce(Predicate<ReadPoint> isUnaffected) {
        boolean may = readPoint(leases.current()).filter(isUnaffected).isPresent();
        if (may) {
            beginRead();
        }
        return may;
    }

    private Optional<ReadPoint> readPoint(ReadLease lease) {
        long applied = appliedIndex.getAsLong();
        if (!lease.isValidAt(clock.get())) {
            return Optional.empty();
        }
        if (lease.index() <= applied) {
            return Optional.of(ReadPoint.applied(applied));
        }
        return lease.unapplied().isEmpty()
                ? Optional.empty()
                : Optional.of(PendingEntries.between(applied, lease.index(), lease.unapplied()));
    }

    private ReadLease beginRead() {
        reads.increment();
        leases.noteRead();
        return leases.current();
    }

    public boolean holdsLease() {
        return leases.current().isValidAt(clock.get());
    }

    /** Returns how many reads have asked for a read point. */
    public long count() {
        return reads.sum();
    }
}
