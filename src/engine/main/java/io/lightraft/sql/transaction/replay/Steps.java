package io.lightraft.sql.transaction.replay;

import io.lightraft.sql.analysis.TableSet;
import io.lightraft.sql.text.SqlText;
import io.lightraft.sql.transaction.lock.LockSet;
import io.lightraft.sql.transaction.rewrite.ColumnUse;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/** The writes that a transaction may have to replay, and which of them a new statement depends on. */
public final class Steps {
    private final List<Step> steps = new ArrayList<>();

    void add(Step step) {
        steps.add(step);
    }

    Step get(int position) {
        return steps.get(position);
    }

    void set(int position, Step step) {
        steps.set(position, step);
    }

    public int size() {
        return steps.size();
    }

    void truncate(int size) {
        steps.subList(size, steps.size()).clear();
    }

    /** Makes one step of all from a position on. */
    void merge(int from, RecordedLog.End end, Predicate<LockSet> conflicts) {
        List<Step> parts = steps.subList(from, steps.size());
        Step merged = new Step.Merged(
                parts.get(0).start(),
                Footprint.ofAll(parts.stream().map(Step::footprint).toList(), conflicts),
                parts.stream().mapToLong(Step::work).sum(),
                end);
        parts.clear();
        steps.add(merged);
    }

    /** Returns the position after the last step from a position on that changes the schema, or else that position. */
    int afterDefinitions(int from) {
        int position = steps.size();
        while (position > from
                && !(get(position - 1) instanceof Step.Single single
                        && single.text().head().changesSchema())) {
            position--;
        }
        return position;
    }

    /** Returns the position of the step that has a statement of the log. */
    int positionOf(int statement) {
        int position = steps.size() - 1;
        while (get(position).start().statements() > statement) {
            position--;
        }
        return position;
    }

    /** Returns the statements that are not merged, as their client sent them, by their positions in the log. */
    public Map<Integer, SqlText> texts() {
        Map<Integer, SqlText> texts = new HashMap<>();
        for (Step step : steps) {
            if (step instanceof Step.Single single) {
                texts.put(single.start().statements(), single.text());
            }
        }
        return texts;
    }

    public BitSet all() {
        BitSet all = new BitSet();
        all.set(0, steps.size());
        return all;
    }

    /** Returns what replaying some steps takes, in SQLite's steps. */
    public long work(BitSet positions) {
        long work = 0;
        for (int i = positions.nextSetBit(0); i >= 0; i = positions.nextSetBit(i + 1)) {
            work += get(i).work();
        }
        return work;
    }

    boolean areCoveredByLocks() {
        for (Step step : steps) {
            if (!step.footprint().isCoveredByLocks()) {
                return false;
            }
        }
        return true;
    }

    /** Whether any may affect later statements other than by its rows, as a setting does. */
    public boolean hasBarrier() {
        return steps.stream().anyMatch(step -> step.footprint().kind == Footprint.Kind.BARRIER);
    }

    /** Whether any may have changed one of the tables. */
    public boolean mayHaveWritten(TableSet tables) {
        return steps.stream().anyMatch(step -> step.footprint().writes().intersects(tables));
    }

    /** Returns the positions of the steps without which these tables may have other rows. */
    public BitSet neededFor(TableSet reads) {
        return withDependencies(new BitSet(), reads);
    }

    /** Returns the positions of the steps without which a query of these tables and columns may have another result. */
    public BitSet neededFor(TableSet reads, ColumnUse columns) {
        if (reads.isAll()) {
            return neededFor(reads);
        }
        BitSet chosen = new BitSet();
        for (int i = 0; i < steps.size(); i++) {
            Footprint write = get(i).footprint();
            chosen.set(
                    i,
                    write.kind == Footprint.Kind.ROWS
                            && write.writes().intersects(reads)
                            && write.onlyColumns.map(columns::isAffectedBy).orElse(true));
        }
        return withDependencies(chosen, TableSet.NONE);
    }

    /**
     * Returns those of the needed steps that a statement is unlikely to {@link #commute} with.
     *
     * @param parents the tables that its foreign keys refer to
     */
    public BitSet indispensable(BitSet needed, Set<String> parents) {
        BitSet chosen = new BitSet();
        for (int i = needed.nextSetBit(0); i >= 0; i = needed.nextSetBit(i + 1)) {
            Footprint write = get(i).footprint();
            chosen.set(i, write.conflicts.isEmpty() || !Collections.disjoint(parents, write.insertsInto));
        }
        return chosen.isEmpty() ? chosen : withDependencies(chosen, TableSet.NONE);
    }

    private BitSet withDependencies(BitSet chosen, TableSet reads) {
        TableSet needed = reads;
        TableSet lastAdded = reads; // a transaction mostly repeats a few statements
        for (int i = steps.size() - 1; i >= 0; i--) {
            Footprint write = get(i).footprint();
            if (write.kind == Footprint.Kind.BARRIER) {
                chosen.set(i);
                needed = TableSet.ALL;
            } else if (write.kind == Footprint.Kind.ROWS
                    && (chosen.get(i) || write.writes().intersects(needed))) {
                chosen.set(i);
                if (write.reads() != lastAdded) {
                    lastAdded = write.reads();
                    needed = needed.union(lastAdded);
                }
            }
        }
        return chosen;
    }

    /** Whether a statement that ran without these steps, and used only the rows of these locks, does the same after them. */
    public boolean commute(BitSet leftOut, LockSet locks) {
        for (int i = leftOut.nextSetBit(0); i >= 0; i = leftOut.nextSetBit(i + 1)) {
            Optional<Predicate<LockSet>> conflicts = get(i).footprint().conflicts;
            if (conflicts.isEmpty() || conflicts.get().test(locks)) {
                return false;
            }
        }
        return true;
    }
}
