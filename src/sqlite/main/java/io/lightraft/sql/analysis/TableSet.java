package io.lightraft.sql.analysis;

import io.lightraft.sql.text.AsciiCase;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Some tables of the main database, by name, or {@link #ALL}. Immutable. */
public final class TableSet {

    public static final TableSet NONE = new TableSet(Set.of(), false);

    /** Every table, and whatever else an answer can depend on: the schema, the file's header, the connection. */
    public static final TableSet ALL = new TableSet(Set.of(), true);

    private final Set<String> names;
    private final boolean all;

    /** A bit for the hash of each name. It spares most comparisons, of which a statement makes one for each earlier one. */
    private final long signature;

    private TableSet(Set<String> names, boolean all) {
        this.names = names;
        this.all = all;
        long bits = 0;
        for (String name : names) {
            bits |= 1L << (name.hashCode() & (Long.SIZE - 1));
        }
        signature = bits;
    }

    public static TableSet of(String... names) {
        return of(List.of(names));
    }

    public static TableSet of(Collection<String> names) {
        return new TableSet(names.stream().map(AsciiCase::lower).collect(Collectors.toUnmodifiableSet()), false);
    }

    public boolean isAll() {
        return all;
    }

    public boolean isEmpty() {
        return !all && names.isEmpty();
    }

    /**
     * Returns the names, with ASCII letters in lower case.
     *
     * @throws IllegalStateException for {@link #ALL}
     */
    public Set<String> names() {
        if (all) {
            throw new IllegalStateException("the set of all tables has no list of names");
        }
        return names;
    }

    /** Returns this very set if the other adds nothing to it. */
    public TableSet union(TableSet other) {
        if (all || other.all) {
            return ALL;
        }
        if (names.containsAll(other.names)) {
            return this;
        } else if (names.isEmpty()) {
            return other;
        }
        Set<String> both = new HashSet<>(names);
        both.addAll(other.names);
        return new TableSet(Set.copyOf(both), false);
    }

    /**
     * Whether the sets may overlap. {@link #ALL} overlaps even {@link #NONE}: DROP VIEW changes the answer of a query
     * that reads no table.
     */
    public boolean intersects(TableSet other) {
        return all || other.all || ((signature & other.signature) != 0 && !Collections.disjoint(names, other.names));
    }

    /** Whether it may have the table with this name, which must be in lower case. */
    public boolean mayContain(String name) {
        return all || names.contains(name);
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof TableSet set && all == set.all && names.equals(set.names);
    }

    @Override
    public int hashCode() {
        return all ? -1 : names.hashCode();
    }

    @Override
    public String toString() {
        return all ? "ALL" : new TreeSet<>(names).toString();
    }
}
