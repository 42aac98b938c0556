package io.lightraft.node.api;

import io.lightraft.node.api.ReadPoint.Pending;
import java.util.Comparator;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Function;

/** What readers have found out about entries that are not applied yet. Thread-safe, and takes no lock. */
public final class PendingCache<T> {

    /** An entry that is not committed can be replaced by one of another term. */
    private record EntryId(long index, long term) {}

    private final NavigableMap<EntryId, T> byEntry =
            new ConcurrentSkipListMap<>(Comparator.comparingLong(EntryId::index).thenComparingLong(EntryId::term));

    public Optional<T> find(Pending entry) {
        return Optional.ofNullable(byEntry.get(new EntryId(entry.index(), entry.term())));
    }

    public T computeIfAbsent(Pending entry, Function<Pending, T> examine) {
        return byEntry.computeIfAbsent(new EntryId(entry.index(), entry.term()), id -> examine.apply(entry));
    }

    public void forgetBefore(long index) {
        byEntry.headMap(new EntryId(index, 0)).clear();
    }
}
