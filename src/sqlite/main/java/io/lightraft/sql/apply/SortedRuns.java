package io.lightraft.sql.apply;

import io.lightraft.sql.schema.Coverage;
import io.lightraft.sql.schema.HelperIndex.Run;
import io.lightraft.sql.schema.SortKey;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * The runs from which an index is filled. They are chosen by their definitions alone, so a build continues if a dump
 * has left its runs out, or if an earlier index of the same name has left others behind.
 *
 * @param sequence complete runs that follow each other without a gap, from the lowest possible rowid on
 * @param merging the run that some of those are being merged into
 */
record SortedRuns(List<Run> sequence, Optional<Run> merging) {

    /** Chooses among all runs that were made for an index's name. */
    static SortedRuns of(List<Run> all, String table, SortKey key, Coverage ofIndex) {
        List<String> expressions = key.expressions();
        List<Run> fitting = all.stream()
                .filter(run -> run.index().table().equals(table) && run.key().equals(expressions))
                .filter(run -> run.coverage().rowid().equals(ofIndex.rowid()))
                .filter(run -> Objects.equals(run.coverage().own(), ofIndex.own()))
                .toList();
        List<Run> sequence = new ArrayList<>();
        Optional<Run> next = widestFrom(Long.MIN_VALUE, fitting);
        while (next.isPresent()) {
            sequence.add(next.get());
            long last = next.get().coverage().lastRowid();
            next = last == Long.MAX_VALUE ? Optional.empty() : widestFrom(last + 1, fitting);
        }
        SortedRuns complete = new SortedRuns(sequence, Optional.empty());
        Optional<Run> merging = fitting.stream()
                .filter(run -> run.coverage().limit() != null)
                .filter(run -> complete.covering(run.coverage()).size() > 1)
                .findFirst();
        return new SortedRuns(sequence, merging);
    }

    private static Optional<Run> widestFrom(long rowid, List<Run> runs) {
        return runs.stream()
                .filter(run -> run.coverage().limit() == null && run.coverage().firstRowid() == rowid)
                .max(Comparator.comparingLong(run -> run.coverage().lastRowid()));
    }

    /** Returns the runs that have exactly these rowids; an empty list if there are no such runs. */
    List<Run> covering(Coverage wanted) {
        List<Run> within = sequence.stream()
                .filter(run -> run.coverage().firstRowid() >= wanted.firstRowid())
                .filter(run -> run.coverage().lastRowid() <= wanted.lastRowid())
                .toList();
        boolean isExact = !within.isEmpty()
                && within.get(0).coverage().firstRowid() == wanted.firstRowid()
                && within.get(within.size() - 1).coverage().lastRowid() == wanted.lastRowid();
        return isExact ? within : List.of();
    }

    /** Returns the lowest rowid that no run has. Ask only if there is one. */
    long nextRowid() {
        return sequence.isEmpty()
                ? Long.MIN_VALUE
                : sequence.get(sequence.size() - 1).coverage().lastRowid() + 1;
    }

    /** Returns the last runs if that many have the same level, and otherwise an empty list. */
    List<Run> dueForMerge(int count) {
        List<Run> last = sequence.subList(Math.max(0, sequence.size() - count), sequence.size());
        boolean isDue = last.size() == count
                && last.stream().allMatch(run -> run.level() == last.get(0).level());
        return isDue ? last : List.of();
    }

    boolean contains(String index) {
        return sequence.stream().anyMatch(run -> run.index().name().equals(index))
                || merging.filter(run -> run.index().name().equals(index)).isPresent();
    }

    long keys() {
        return sequence.stream().mapToLong(run -> run.coverage().keys()).sum();
    }
}
