package io.lightraft.backup.restore;

import io.lightraft.backup.archive.Piece;
import io.lightraft.node.api.state.CommittedEntry;
import io.lightraft.sql.apply.DetachedState;
import java.util.Comparator;
import java.util.LongSummaryStatistics;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Stream;

/** Compares what the entries of a restore do with what they did in the cluster. Not thread-safe. */
final class OutcomeCheck {

    /** An entry that did something else than in the cluster, and a sentence about it. */
    record Difference(long index, String text) {}

    /**
     * @param otherResult names the first entry that had another result than in the cluster
     * @param otherRow names a row that was not as the leader had found it. The damage may have been the leader's
     * @param unchecked says which entries the backup has no outcome for
     */
    record Verdict(Optional<Difference> otherResult, Optional<Difference> otherRow, Optional<String> unchecked) {

        /** Returns the first difference of either kind. */
        Optional<Difference> difference() {
            return Stream.concat(otherResult.stream(), otherRow.stream())
                    .min(Comparator.comparingLong(Difference::index));
        }
    }

    private final DetachedState state;
    private final LongSummaryStatistics unchecked = new LongSummaryStatistics();
    private Optional<Difference> otherResult = Optional.empty();

    OutcomeCheck(DetachedState state) {
        this.state = state;
    }

    /** Call it for each entry, right after its batch is applied. */
    void applied(CommittedEntry entry, Piece piece) {
        if (entry.header() == null || otherResult.isPresent()) {
            return;
        }
        Integer saved = piece.outcomes().get(entry.index());
        if (saved == null) {
            unchecked.accept(entry.index());
        } else if (!state.outcomeOf(entry.index()).equals(OptionalInt.of(saved))) {
            otherResult = Optional.of(new Difference(
                    entry.index(),
                    "Entry " + entry.index()
                            + " has another result than it had in the cluster, so writes may be missing or wrong."));
        }
    }

    Verdict verdict() {
        return new Verdict(
                otherResult,
                state.firstDifferingRow()
                        .map(row -> new Difference(
                                state.firstDifferingIndex(),
                                "A row differs from the one that the cluster's leader had (" + row + ").")),
                unchecked.getCount() == 0
                        ? Optional.empty()
                        : Optional.of("Warning: the backup doesn't say what " + unchecked.getCount()
                                + " of the entries " + unchecked.getMin() + " to " + unchecked.getMax()
                                + " did in the cluster, so their results could not be checked."));
    }
}
