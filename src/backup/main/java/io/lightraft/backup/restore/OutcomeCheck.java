package io.lightraft.backup.restore;

import io.lightraft.backup.archive.Piece;
import io.lightraft.node.api.state.CommittedEntry;
import io.lightraft.sql.apply.DetachedState;
import java.util.LongSummaryStatistics;
import java.util.Optional;
import java.util.OptionalInt;

/** Compares what the entries of a restore do with what they did in the cluster. Not thread-safe. */
final class OutcomeCheck {

    /**
     * @param otherResult names the first entry that had another result than in the cluster
     * @param otherRow names a row that was not as the leader had found it. The damage may have been the leader's
     * @param unchecked says which entries the backup has no outcome for
     */
    record Verdict(Optional<String> otherResult, Optional<String> otherRow, Optional<String> unchecked) {

        Optional<String> difference() {
            return otherResult.or(() -> otherRow);
        }
    }

    private final DetachedState state;
    private final LongSummaryStatistics unchecked = new LongSummaryStatistics();
    private Optional<String> otherResult = Optional.empty();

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
            otherResult = Optional.of("Entry " + entry.index()
                    + " has another result than it had in the cluster, so writes may be missing or wrong.");
        }
    }

    Verdict verdict() {
        return new Verdict(
                otherResult,
                state.firstDifferingRow()
                        .map(row -> "A row differs from the one that the cluster's leader had (" + row + ")."),
                unchecked.getCount() == 0
                        ? Optional.empty()
                        : Optional.of("Warning: the backup doesn't say what " + unchecked.getCount()
                                + " of the entries " + unchecked.getMin() + " to " + unchecked.getMax()
                                + " did in the cluster, so their results could not be checked."));
    }
}
