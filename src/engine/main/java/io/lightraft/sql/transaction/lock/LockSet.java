package io.lightraft.sql.transaction.lock;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Iterator;
import java.util.List;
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

        /** Its position among the groups. */
        final int number;

        final LongSet ids = new LongSet();
        final List<LockMode> modes = new ArrayList<>(1);

        Group(LockKey space, int number) {
            this.space = space;
            this.number = number;
        }
    }

    /** A statement locks in few tables and indexes, so a search is quicker than a map. */
    private final List<Group> groups = new ArrayList<>(2);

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
        Group group = groupOf(key);
        if (group == null) {
            group = new Group(key.space(), groups.size());
            groups.add(group);
        }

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

    private @Nullable Group groupOf(LockKey key) {
        for (int i = 0; i < groups.size(); i++) {
            if (groups.get(i).space.hasSpaceOf(key)) {
                return groups.get(i);
            }
        }
        return null;
    }

    @Override
    public Iterator<Lock> iterator() {
        Iterator<Group> remaining = order.iterator();
        int[] visited = new int[groups.size()];
        return new Iterator<>() {
            @Override
            public boolean hasNext() {
                return remaining.hasNext();
            }

            @Override
            public Lock next() {
                Group group = remaining.next();
                int position = visited[group.number]++;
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

    public boolean includes(LockKey key, LockMode mode) {
        LockMode own = modeOf(key);
        return own != null && own.includes(mode);
    }

    /** Returns a set with only that lock. For a whole table, that is their first lock there in this mode. */
    public static LockSet firstThatNeeds(List<LockSet> sets, LockKey key, LockMode mode) {
        for (LockSet locks : sets) {
            for (Lock lock : locks) {
                if (lock.mode == mode
                        && (key.isTable() ? lock.key.table().equals(key.table()) : lock.key.equals(key))) {
                    return new LockSet().add(lock.key, mode);
                }
            }
        }
        throw new IllegalArgumentException("none of them needs " + key);
    }

    private @Nullable LockMode modeOf(LockKey key) {
        Group group = groupOf(key);
        if (group == null) {
            return null;
        }
        int position = group.ids.positionOf(key.id());
        return position == LongSet.ABSENT ? null : group.modes.get(position);
    }

    /** Whether it has a row or key of a table in at least that mode. */
    boolean needsIntent(String table, LockMode mode) {
        return groups.stream()
                .filter(group -> !group.space.isTable() && group.space.table().equals(table))
                .anyMatch(group -> group.modes.stream().anyMatch(own -> own.includes(mode)));
    }

    /** Returns the tables in which it has locks. */
    public Set<String> tables() {
        return groups.stream().map(group -> group.space.table()).collect(Collectors.toCollection(TreeSet::new));
    }

    /** Whether two transactions could not hold both sets at once. Neither set may have a whole table. */
    public boolean excludes(LockSet other) {
        for (Group group : groups) {
            Group others = other.groupOf(group.space);
            for (int i = 0; others != null && i < group.ids.size(); i++) {
                int position = others.ids.positionOf(group.ids.get(i));
                if (position != LongSet.ABSENT && group.modes.get(i).waitsFor(others.modes.get(position))) {
                    return true;
                }
            }
        }
        return false;
    }

    public boolean excludesAny(List<LockSet> others) {
        for (LockSet other : others) {
            if (excludes(other)) {
                return true;
            }
        }
        return false;
    }
}
