package io.lightraft.sql.transaction.replay;

import io.lightraft.sql.analysis.TableSet;
import io.lightraft.sql.analysis.WriteAccess;
import io.lightraft.sql.text.SqlText;
import io.lightraft.sql.transaction.lock.LockSet;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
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
        BitSet chosen = new BitSet();
        TableSet needed = reads;
        TableSet lastAdded = reads; // a transaction mostly repeats a few statements
        for (int i = steps.size() - 1; i >= 0; i--) {
            Footprint write = get(i).footprint();
            if (write.kind == Footprint.Kind.BARRIER) {
                chosen.set(i);
                needed = TableSet.ALL;
            } else if (write.kind == Footprint.Kind.ROWS
                    && ((write.writes() == lastAdded && !lastAdded.isEmpty())
                            || write.writes().intersects(needed))) {
                chosen.set(i);
                if (write.reads() != lastAdded) {
                    lastAdded = write.reads();
                    needed = needed.union(lastAdded);
                }
            }
        }
        return chosen;
    }

    /** Returns the positions of the steps that a write needs even if it {@link #commute}s with them. */
    public BitSet indispensableFor(WriteAccess access) {
        if (access.used().isAll()) {
            return neededFor(TableSet.ALL);
        }
        Set<String> tables = new HashSet<>(access.searched().names());
        for (Step step : steps) {
            for (String table : step.footprint().keys.withInsertions()) {
                if (access.probed().mayContain(table)) {
                    tables.add(table);
                }
            }
            // SQLite would meet a key that is gone, or continue after it.
            for (String table : step.footprint().keys.withRemovals()) {
                if (access.used().mayContain(table) && !access.keyed().equals(Optional.of(table))) {
                    tables.add(table);
                }
            }
        }
        return neededFor(TableSet.of(tables));
    }

    /** Returns the highest rowid that some steps have used in a table, which is spelled as in the schema, or else a floor. */
    long highestRowid(BitSet positions, String table, long floor) {
        long highest = floor;
        for (int i = positions.nextSetBit(0); i >= 0; i = positions.nextSetBit(i + 1)) {
            highest = Math.max(highest, get(i).footprint().keys.highestRowids().getOrDefault(table, floor));
        }
        return highest;
    }

    /** Whether a statement that ran without these steps, and used only the rows of these locks, does the same after them. */
    public boolean commute(BitSet leftOut, LockSet locks) {
        for (int i = leftOut.nextSetBit(0); i >= 0; i = leftOut.nextSetBit(i + 1)) {
            if (get(i).footprint().keys.conflicts().test(locks)) {
                return false;
            }
        }
        return true;
    }
}
