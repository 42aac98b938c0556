package io.lightraft.backup.restore;

import io.lightraft.backup.archive.Piece;
import io.lightraft.sql.apply.DetachedState;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Compares what the entries of a restore do with what they did in the cluster. Each saved outcome covers all earlier
 * entries, so the last one decides, and the first that differs names the entry. Not thread-safe.
 */
final class OutcomeCheck {

    /**
     * @param otherResult says which entry had another result than in the cluster
     * @param otherRow names a row that was not as the leader had found it. The damage may have been the leader's
     * @param unchecked says which entries the backup has no outcome for
     */
    record Verdict(Optional<String> otherResult, Optional<String> otherRow, Optional<String> unchecked) {

        Optional<String> difference() {
            return otherResult.or(() -> otherRow);
        }
    }

    private final DetachedState state;
    private long lastEqual;
    private long lastCompared;
    private long lastApplied;
    private OptionalLong firstDifferent = OptionalLong.empty();

    /** @param copyIndex where the restore starts */
    OutcomeCheck(DetachedState state, long copyIndex) {
        this.state = state;
        lastEqual = copyIndex;
        lastCompared = copyIndex;
        lastApplied = copyIndex;
    }

    /** Call it for each entry, right after its batch is applied. */
    void applied(long index, Piece piece) {
        lastApplied = index;
        Integer saved = piece.outcomes().get(index);
        OptionalLong own = state.runningHashAfter(index);
        if (saved == null || own.isEmpty()) {
            return;
        }
        lastCompared = index;
        if (saved == Piece.outcomeOf(own.getAsLong())) {
            lastEqual = index;
            firstDifferent = OptionalLong.empty(); // the earlier outcomes came from a node that has been outvoted
        } else if (firstDifferent.isEmpty()) {
            firstDifferent = OptionalLong.of(index);
        }
    }

    Verdict verdict() {
        return new Verdict(otherResult(), otherRow(), unchecked());
    }

    private Optional<String> otherResult() {
        if (firstDifferent.isEmpty()) {
            return Optional.empty();
        }
        long index = firstDifferent.getAsLong();
        String which =
                index == lastEqual + 1 ? "Entry " + index : "One of the entries " + (lastEqual + 1) + " to " + index;
        return Optional.of(
                which + " has another result than it had in the cluster, so writes may be missing or wrong.");
    }

    private Optional<String> otherRow() {
        return state.firstDifferingRow()
                .map(row -> "A row differs from the one that the cluster's leader had (" + row + ").");
    }

    private Optional<String> unchecked() {
        return lastCompared == lastApplied
                ? Optional.empty()
                : Optional.of("Warning: the backup doesn't say what the entries " + (lastCompared + 1) + " to "
                        + lastApplied + " did in the cluster, so their results could not be checked.");
    }
}
