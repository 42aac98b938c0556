package io.lightraft.node.poison;

/**
 * An entry that a node can't apply, with the reason.
 *
 * @param reason why it can't be applied, without a final full stop
 * @param round how often the apply worker had been told to resume when it reported this. A report from an older round
 *     is stale
 */
public record StuckEntry(long index, String reason, Remedy remedy, int round) {

    StuckEntry(long index, String reason, Remedy remedy) {
        this(index, reason, remedy, 0);
    }

    public StuckEntry in(int newRound) {
        return new StuckEntry(index, reason, remedy, newRound);
    }

    /** What the node can do about the entry by itself. */
    public enum Remedy {
        /** The node will try once more. */
        TRIES_AGAIN,
        /** The node has promised never to apply the entry. */
        GIVEN_UP,
        /** The node has not reached the entry yet, and has promised never to apply it. */
        GIVEN_UP_AHEAD,
        /** The node can't promise anything: it may have applied the entry, and then lost its unsynced data. */
        IN_DOUBT
    }
}
