package io.lightraft.sql.transaction.replay;

import io.lightraft.sql.analysis.StatementAnalysis;
import io.lightraft.sql.analysis.TableSet;
import io.lightraft.sql.transaction.lock.LockSet;
import io.lightraft.sql.transaction.rewrite.WritePlan;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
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

    final Kind kind;

    /** The columns that it sets, if it changes nothing else. */
    final Optional<Set<String>> onlyColumns;

    final Set<String> insertsInto;

    /** Tells whether locks conflict with its own. Present if those cover all that it reads and writes. */
    final Optional<Predicate<LockSet>> conflicts;

    private final Supplier<StatementAnalysis> analysis;
    private @Nullable StatementAnalysis tables;

    private Footprint(
            Kind kind,
            Supplier<StatementAnalysis> analysis,
            Optional<Set<String>> onlyColumns,
            Set<String> insertsInto,
            Optional<Predicate<LockSet>> conflicts) {
        this.kind = kind;
        this.analysis = analysis;
        this.onlyColumns = onlyColumns;
        this.insertsInto = insertsInto;
        this.conflicts = conflicts;
    }

    private static Footprint of(Kind kind, Supplier<StatementAnalysis> analysis) {
        return new Footprint(kind, analysis, Optional.empty(), Set.of(), Optional.empty());
    }

    /** The analysis is made only when somebody asks for it. */
    public static Footprint ofRows(Supplier<StatementAnalysis> analysis) {
        return of(Kind.ROWS, analysis);
    }

    /** Describes a write with row locks, which are given if they cover all that it reads and writes. */
    public static Footprint ofRows(Supplier<StatementAnalysis> analysis, WritePlan plan, Optional<LockSet> covering) {
        return new Footprint(
                Kind.ROWS,
                analysis,
                plan.effects().onlyColumns(),
                plan.inserts() ? Set.of(plan.table()) : Set.of(),
                covering.map(own -> other -> other.excludes(own)));
    }

    public static Footprint ofBarrier(Supplier<StatementAnalysis> analysis) {
        return of(Kind.BARRIER, analysis);
    }

    public static Footprint ofInert(Supplier<StatementAnalysis> analysis) {
        return of(Kind.INERT, analysis);
    }

    /** @param conflicts tells whether locks conflict with any that the transaction holds */
    static Footprint ofAll(List<Footprint> parts, Predicate<LockSet> conflicts) {
        TableSet reads = TableSet.NONE;
        TableSet writes = TableSet.NONE;
        Set<String> insertsInto = new HashSet<>();
        for (Footprint part : parts) {
            reads = reads.union(part.reads());
            writes = writes.union(part.writes());
            insertsInto.addAll(part.insertsInto);
        }
        StatementAnalysis all =
                new StatementAnalysis(reads, writes, parts.get(0).tables().cost());
        return new Footprint(
                parts.stream().anyMatch(part -> part.kind == Kind.BARRIER) ? Kind.BARRIER : Kind.ROWS,
                () -> all,
                Optional.empty(),
                insertsInto,
                parts.stream().allMatch(Footprint::isCoveredByLocks) ? Optional.of(conflicts) : Optional.empty());
    }

    boolean isCoveredByLocks() {
        return kind == Kind.INERT || conflicts.isPresent();
    }

    TableSet reads() {
        return tables().reads();
    }

    TableSet writes() {
        return tables().writes();
    }

    private StatementAnalysis tables() {
        if (tables == null) {
            tables = analysis.get();
        }
        return tables;
    }
}
