package io.lightraft.sql.transaction.lock;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;

/** The locks that a statement needs, in the order in which it takes them. Not thread-safe. */
public final class LockSet {

    private final Map<LockKey, LockMode> modes = new LinkedHashMap<>();

    /** Adds a lock. One that is there already keeps its place, and gets the stronger mode. */
    public LockSet add(LockKey key, LockMode mode) {
        modes.merge(key, mode, (old, wanted) -> old.includes(wanted) ? old : wanted);
        return this;
    }

    public LockSet addAll(LockSet other) {
        other.modes.forEach(this::add);
        return this;
    }

    public Set<Map.Entry<LockKey, LockMode>> entries() {
        return Collections.unmodifiableSet(modes.entrySet());
    }

    public void clear() {
        modes.clear();
    }

    public int size() {
        return modes.size();
    }

    public boolean hasTable() {
        for (LockKey key : modes.keySet()) {
            if (key.isTable()) {
                return true;
            }
        }
        return false;
    }

    public boolean includes(LockKey key, LockMode mode) {
        LockMode own = modes.get(key);
        return own != null && own.includes(mode);
    }

    /** Returns the locks on whole tables that include these. */
    public LockSet escalated() {
        LockSet tables = new LockSet();
        modes.forEach((key, mode) -> tables.add(LockKey.ofTable(key.table()), mode));
        return tables;
    }

    /** Whether two transactions could not hold both sets at once. Neither set may {@linkplain #hasTable have a table}. */
    public boolean excludes(LockSet other) {
        for (Map.Entry<LockKey, LockMode> lock : modes.entrySet()) {
            LockMode held = other.modes.get(lock.getKey());
            if (held != null && lock.getValue().waitsFor(held)) {
                return true;
            }
        }
        return false;
    }

    @Override
    public String toString() {
        return modes.toString();
    }
}
