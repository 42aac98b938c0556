package io.lightraft.node.api;

import java.time.Instant;
import java.util.Optional;

/**
 * Decides when a {@linkplain io.lightraft.node.api.state.RulesVersions version of the rules} that all members know comes
 * into force. Thread-safe.
 */
public interface UpgradePolicy {

    UpgradePolicy AT_ONCE = support -> true;

    /**
     * What a leader knows about the members' releases.
     *
     * @param known the newest version that all members know who have reported theirs
     * @param isComplete whether all members have reported
     * @param previousTerm the last term before this one that has an entry in the log
     * @param isCaughtUp whether the leader has applied all entries of earlier terms
     */
    record Support(int inForce, int known, boolean isComplete, long term, long previousTerm, boolean isCaughtUp) {}

    /**
     * Whether the known version may come into force. The leader asks regularly, even if there is no newer one, so this
     * must not block.
     */
    boolean allows(Support support);

    /** Returns when a version will be allowed, if it is waiting for a time. */
    default Optional<Instant> endOfWait(int version) {
        return Optional.empty();
    }
}
