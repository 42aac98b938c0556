package io.lightraft.sql.transaction.replay;

import io.lightraft.sql.analysis.StatementAnalysis;
import io.lightraft.sql.analysis.TableSet;
import io.lightraft.sql.analysis.WriteAccess;
import io.lightraft.sql.transaction.capture.ChangedRows;
import io.lightraft.sql.transaction.lock.LockSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** What a recorded write uses, which decides whether a later statement needs it replayed. Not thread-safe. */
public final class Footprint {

    enum Kind {
        /** It only changes rows. */
        ROWS,
        /** It may affect all that follows, as a setting or a ROLLBACK TO does. */
        BARRIER,
        /** Nothing depends on it. */
        INERT
    }

    /** The tables whose earlier writes its replay needs, and those that it writes. */
    public record Tables(TableSet reads, TableSet writes) {

        public static final Tables ALL = new Tables(TableSet.ALL, TableSet.ALL);
        static final Tables NONE = new Tables(TableSet.NONE, TableSet.NONE);

        public static Tables of(StatementAnalysis analysis) {
            return new Tables(analysis.reads(), analysis.writes());
        }
    }

    /**
     * What a later write has to know in order to do without these rows. See {@link ChangedRows}.
     *
     * @param conflicts tells whether locks conflict with its own
     */
    record Keys(
            Predicate<LockSet> conflicts,
            List<String> withInsertions,
            List<String> withRemovals,
            Map<String, Long> highestRowids) {

        /** Any later write may depend on a statement. */
        static final Keys UNKNOWN = new Keys(locks -> true, List.of(), List.of(), Map.of());
    }

    public static final Footprint INERT = new Footprint(Kind.INERT, () -> Tables.NONE, Keys.UNKNOWN);

    final Kind kind;
    final Keys keys;
    private final Supplier<Tables> analysis;
    private @Nullable Tables tables;

    private Footprint(Kind kind, Supplier<Tables> analysis, Keys keys) {
        this.kind = kind;
        this.analysis = analysis;
        this.keys = keys;
    }

    /** The analysis is made only when somebody asks for it. */
    public static Footprint ofRows(Supplier<Tables> analysis) {
        return new Footprint(Kind.ROWS, analysis, Keys.UNKNOWN);
    }

    public static Footprint ofBarrier(Supplier<Tables> analysis) {
        return new Footprint(Kind.BARRIER, analysis, Keys.UNKNOWN);
    }

    /**
     * Counters are merged by their maximum, so their order doesn't matter.
     *
     * @param writable all tables that the statement may write. Steps that share this object are compared faster
     */
    public static Footprint ofChanges(ChangedRows rows, TableSet writable) {
        boolean hasWrittenAll = !writable.isAll() && writable.names().equals(rows.tables());
        TableSet writes = hasWrittenAll ? writable : TableSet.of(rows.tables());
        TableSet ordered = writes.mayContain(WriteAccess.SEQUENCES)
                ? TableSet.of(rows.tables().stream()
                        .filter(table -> !table.equals(WriteAccess.SEQUENCES))
                        .toList())
                : writes;
        Tables tables = new Tables(ordered, writes);
        List<LockSet> own = rows.locks();
        Keys keys = new Keys(
                other -> other.excludesAny(own),
                List.copyOf(rows.withInsertions()),
                List.copyOf(rows.withRemovals()),
                rows.highestRowids());
        return new Footprint(Kind.ROWS, () -> tables, keys);
    }

    /** @param conflicts tells whether locks conflict with any that the transaction holds */
    static Footprint ofAll(List<Footprint> parts, Predicate<LockSet> conflicts) {
        TableSet reads = TableSet.NONE;
        TableSet writes = TableSet.NONE;
        Set<String> withInsertions = new HashSet<>();
        Set<String> withRemovals = new HashSet<>();
        Map<String, Long> highestRowids = new HashMap<>();
        for (Footprint part : parts) {
            reads = reads.union(part.reads());
            writes = writes.union(part.writes());
            withInsertions.addAll(part.keys.withInsertions);
            withRemovals.addAll(part.keys.withRemovals);
            part.keys.highestRowids.forEach((table, rowid) -> highestRowids.merge(table, rowid, Math::max));
        }
        Tables all = new Tables(reads, writes);
        return new Footprint(
                parts.stream().anyMatch(part -> part.kind == Kind.BARRIER) ? Kind.BARRIER : Kind.ROWS,
                () -> all,
                new Keys(conflicts, List.copyOf(withInsertions), List.copyOf(withRemovals), highestRowids));
    }

    TableSet reads() {
        return tables().reads();
    }

    TableSet writes() {
        return tables().writes();
    }

    private Tables tables() {
        Tables known = tables;
        if (known == null) {
            known = analysis.get();
            tables = known;
        }
        return known;
    }
}
