package io.lightraft.sql.transaction.readcommitted;

import io.lightraft.sql.analysis.TableSet;
import io.lightraft.sql.transaction.lock.LockSet;
import io.lightraft.sql.transaction.rewrite.ColumnUse;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Set;

/** The statements that a transaction may have to replay, and which of them a new statement depends on. */
final class Steps {

    private final List<Step> steps = new ArrayList<>();

    void add(Step step) {
        steps.add(step);
    }

    Step get(int position) {
        return steps.get(position);
    }

    int size() {
        return steps.size();
    }

    void truncate(int size) {
        steps.subList(size, steps.size()).clear();
    }

    boolean areCoveredByLocks() {
        for (Step step : steps) {
            boolean isCovered = step.role() instanceof Step.Savepoint
                    || (step.role() instanceof Step.Write write && write.locks().isPresent());
            if (!isCovered) {
                return false;
            }
        }
        return true;
    }

    /** Returns the positions of the steps without which these tables may have other rows. */
    BitSet neededFor(TableSet reads) {
        return withDependencies(new BitSet(), reads);
    }

    /** Returns the positions of the steps without which a query of these tables and columns may have another result. */
    BitSet neededFor(TableSet reads, ColumnUse columns) {
        if (reads.isAll()) {
            return neededFor(reads);
        }
        BitSet chosen = new BitSet();
        for (int i = 0; i < steps.size(); i++) {
            if (get(i).role() instanceof Step.Write write
                    && write.tables().writes().intersects(reads)
                    && columns.isAffectedBy(write.plan().effects())) {
                chosen.set(i);
            }
        }
        return withDependencies(chosen, TableSet.NONE);
    }

    /**
     * Returns those of the needed steps that a statement is unlikely to {@link #commute} with.
     *
     * @param parents the tables that its foreign keys refer to
     */
    BitSet indispensable(BitSet needed, Set<String> parents) {
        BitSet chosen = new BitSet();
        for (int i = needed.nextSetBit(0); i >= 0; i = needed.nextSetBit(i + 1)) {
            boolean mayCommute = get(i).role() instanceof Step.Write write
                    && write.locks().isPresent()
                    && !(write.plan().inserts() && parents.contains(write.plan().table()));
            chosen.set(i, !mayCommute);
        }
        return chosen.isEmpty() ? chosen : withDependencies(chosen, TableSet.NONE);
    }

    private BitSet withDependencies(BitSet chosen, TableSet reads) {
        TableSet needed = reads;
        for (int i = steps.size() - 1; i >= 0; i--) {
            Step.Role role = get(i).role();
            if (role instanceof Step.Opaque) {
                chosen.set(i);
                needed = TableSet.ALL;
            } else if (role instanceof Step.Write write
                    && (chosen.get(i) || write.tables().writes().intersects(needed))) {
                chosen.set(i);
                needed = needed.union(write.tables().reads());
            }
        }
        return chosen;
    }

    /** Whether a statement that ran without these steps, and used only the rows of these locks, does the same after them. */
    boolean commute(BitSet leftOut, LockSet locks) {
        for (int i = leftOut.nextSetBit(0); i >= 0; i = leftOut.nextSetBit(i + 1)) {
            if (!(get(i).role() instanceof Step.Write write)
                    || write.locks().isEmpty()
                    || locks.excludes(write.locks().get())) {
                return false;
            }
        }
        return true;
    }
}
