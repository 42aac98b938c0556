package io.lightraft.sql.transaction.lock;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The locks that a statement needs, in the order in which it takes them. It can hold millions. Not thread-safe. */
public final class LockSet implements Iterable<LockSet.Lock> {
    public record Lock(LockKey key, LockMode mode) {}

    /** The locks whose keys differ only in their ids. */
    private static final class Group {
        final LockKey space;
        final LongSet ids = new LongSet();
        final List<LockMode> modes = new ArrayList<>(1);

        Group(LockKey space) {
            this.space = space;
        }
    }

    private final Map<LockKey, Group> groups = new HashMap<>(4);

    /** The group of each lock. */
    private final List<Group> order = new ArrayList<>(2);

    /** Returns locks on whole tables, in the given order. */
    public static LockSet ofTables(Collection<String> tables, LockMode mode) {
        LockSet locks = new LockSet();
        tables.forEach(table -> locks.add(LockKey.ofTable(table), mode));
        return locks;
    }

    /** Adds a lock. One that is there already keeps its place, and gets the stronger mode. */
    public LockSet add(LockKey key, LockMode mode) {
        Group group = groups.computeIfAbsent(key.space(), Group::new);
        if (group.ids.add(key.id())) {
            group.modes.add(mode);
            order.add(group);
        } else {
            int position = group.ids.positionOf(key.id());
            if (!group.modes.get(position).includes(mode)) {
                group.modes.set(position, mode);
            }
        }
        return this;
    }

    public LockSet addAll(LockSet other) {
        other.forEach(lock -> add(lock.key, lock.mode));
        return this;
    }

    @Override
    public Iterator<Lock> iterator() {
        Iterator<Group> remaining = order.iterator();
        Map<Group, Integer> visited = new HashMap<>(4);
        return new Iterator<>() {
            @Override
            public boolean hasNext() {
                return remaining.hasNext();
            }

            @Override
            public Lock next() {
                Group group = remaining.next();
                int position = visited.merge(group, 1, Integer::sum) - 1;
                return new Lock(group.space.withId(group.ids.get(position)), group.modes.get(position));
            }
        };
    }

    public int size() {
        return order.size();
    }

    public boolean isEmpty() {
        return order.isEmpty();
    }

    public boolean hasTable() {
        for (LockKey space : groups.keySet()) {
            if (space.isTable()) {
                return true;
            }
        }
        return false;
    }

    public boolean includes(LockKey key, LockMode mode) {
        LockMode own = modeOf(key);
        return own != null && own.includes(mode);
    }

    private @Nullable LockMode modeOf(LockKey key) {
        Group group = groups.get(key.space());
        if (group == null) {
            return null;
        }
        int position = group.ids.positionOf(key.id());
        return position == LongSet.ABSENT ? null : group.modes.get(position);
    }

    /** Whether it has a row or key of a table in at least that mode. */
    boolean needsIntent(String table, LockMode mode) {
        return groups.values().stream()
                .filter(group -> !group.space.isTable() && group.space.table().equals(table))
                .anyMatch(group -> group.modes.stream().anyMatch(own -> own.includes(mode)));
    }

    /** Returns the tables in which it has locks. */
    public Set<String> tables() {
        return groups.keySet().stream().map(LockKey::table).collect(Collectors.toCollection(TreeSet::new));
    }

    /** Whether two transactions could not hold both sets at once. Neither set may {@linkplain #hasTable have a table}. */
    public boolean excludes(LockSet other) {
        for (Group group : groups.values()) {
            Group others = other.groups.get(group.space);
            for (int i = 0; others != null && i < group.ids.size(); i++) {
                int position = others.ids.positionOf(group.ids.get(i));
                if (position != LongSet.ABSENT && group.modes.get(i).waitsFor(others.modes.get(position))) {
                    return true;
                }
            }
        }
        return false;
    }
}
