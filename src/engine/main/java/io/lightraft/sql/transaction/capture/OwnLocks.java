package io.lightraft.sql.transaction.capture;

import io.lightraft.sql.transaction.lock.LockKey;
import io.lightraft.sql.transaction.lock.LockMode;
import io.lightraft.sql.transaction.lock.LockSet;
import java.util.BitSet;
import java.util.Iterator;

/** The locks of a statement on the rows of its own table, and the order in which it has come to those. Not thread-safe. */
public final class OwnLocks {

    private final LockSet found = new LockSet();
    private final LockSet keys = new LockSet();

    /** The places of the keys among all locks. Those of the latest new row have none yet. */
    private final BitSet placesOfKeys = new BitSet();

    private int placedKeys;
    private int rows;

    /** A row that is removed comes before the keys of the latest new row, which may replace it. */
    void addFound(LockKey row, LockMode mode, boolean isRemoved) {
        if (!isRemoved) {
            beginRow();
        }
        found.add(row, mode);
    }

    /** Call it before adding the {@link #keys} of a new row. */
    void beginRow() {
        placesOfKeys.set(found.size() + placedKeys, found.size() + keys.size());
        placedKeys = keys.size();
        rows++;
    }

    /** Returns the locks on the rows that were there before. */
    public LockSet found() {
        return found;
    }

    /** Returns the locks on the keys of new rows, except for generated rowids. */
    public LockSet keys() {
        return keys;
    }

    /** Whether it has new rows, and an order between several rows. */
    public boolean hasKeysAmongRows() {
        return rows > 1 && !keys.isEmpty();
    }

    public boolean includes(LockKey key, LockMode mode) {
        return found.includes(key, mode) || keys.includes(key, mode);
    }

    public LockSet inOrder() {
        LockSet all = new LockSet();
        Iterator<LockSet.Lock> nextFound = found.iterator();
        Iterator<LockSet.Lock> nextKey = keys.iterator();
        for (int place = 0; place < found.size() + keys.size(); place++) {
            LockSet.Lock lock = (placesOfKeys.get(place) || !nextFound.hasNext() ? nextKey : nextFound).next();
            all.add(lock.key(), lock.mode());
        }
        return all;
    }
}
