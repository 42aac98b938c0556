package io.lightraft.node;

import io.lightraft.node.api.UpgradePolicy;
import io.lightraft.node.api.state.RulesVersions;
import io.lightraft.node.health.DivergenceDetector;
import io.lightraft.node.health.PeerContacts;
import io.lightraft.raft.Raft;
import java.util.Collection;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * On the leader, puts a newer version of the rules in force once all members know it. A new cluster starts with the
 * newest version that all its nodes know, since they may run different releases. It sends the same command when the
 * members' engines change, so that the state can be prepared for them. Rules below the floor are raised at once, by any
 * node. Owned by the raft loop.
 */
final class RulesUpgrade {

    private static final Logger log = LoggerFactory.getLogger(RulesUpgrade.class);

    private final RulesVersions rules;
    private final UpgradePolicy policy;
    private final Raft raft;
    private final PeerContacts contacts;
    private final DivergenceDetector divergence;
    private final Function<byte[], CompletableFuture<?>> propose;
    private boolean underWay;

    /** What the policy was last told. */
    private UpgradePolicy.Support told = new UpgradePolicy.Support(0, 0, false, 0, 0, false);

    /**
     * Creates the upgrader of one replica.
     *
     * @param propose proposes a command, and always completes the future in the end, if only with a failure
     */
    RulesUpgrade(
            RulesVersions rules,
            UpgradePolicy policy,
            Raft raft,
            PeerContacts contacts,
            DivergenceDetector divergence,
            Function<byte[], CompletableFuture<?>> propose) {
        this.rules = rules;
        this.policy = policy;
        this.raft = raft;
        this.contacts = contacts;
        this.divergence = divergence;
        this.propose = propose;
    }

    /** Proposes a newer version if all members know it. Call it regularly on the leader. */
    void raiseIfAllKnow() {
        int known = newestVersions().min().orElse(0);
        int inForce = rules.inForce().getAsInt();
        boolean isNew = rules.isNew().getAsBoolean();
        told = support(inForce, /* isComplete= */ known > 0);
        boolean isAllowed = policy.allows(told);
        if (underWay || (rules.areBelowFloor() && !isNew)) {
            return;
        }
        boolean raises = isNew || (known > inForce && isAllowed);
        // A new cluster doesn't wait for reports: its first command must come at once.
        String engines = divergence.engines(isNew ? id -> false : contacts::isConnected);
        if (!raises && (engines == null || rules.isPreparedFor().test(engines))) {
            return;
        }
        if (raises && known > inForce) {
            log.info("All nodes are upgraded; activating version {} of the replication rules (docs/formats.md)", known);
        }
        int version = raises ? known : inForce;
        propose(isNew ? Math.max(rules.floor(), knownToAllThatReported()) : version, engines);
    }

    /**
     * Proposes the floor if the rules are older. It waits neither for the policy nor for absent members, because nobody is
     * served until then. A follower does this too, as a leader of the previous release may be waiting for its policy.
     * Call it regularly once this node has caught up.
     */
    void raiseToFloor() {
        if (!underWay && rules.areBelowFloor() && majorityKnowsFloor()) {
            log.info(
                    "The data has version {} of the replication rules; activating version {} (docs/formats.md)",
                    rules.inForce().getAsInt(),
                    rules.floor());
            propose(rules.floor(), divergence.engines(id -> false));
        }
    }

    /** A member that doesn't know the floor stops at its entry, so the others must be able to continue without it. */
    private boolean majorityKnowsFloor() {
        Collection<Long> voters = raft.confState().voters();
        long knowing = voters.stream()
                .filter(id -> id == raft.id() || contacts.newestRules(id) >= rules.floor())
                .count();
        return knowing > voters.size() / 2;
    }

    private void propose(int version, @Nullable String engines) {
        underWay = true;
        propose.apply(rules.raise().command(version, engines == null ? "" : engines))
                .whenComplete((result, failure) -> underWay = false);
    }

    /** Lets the policy hear of a term as early as possible, since it may be short. Call it at each tick on the leader. */
    void askOnceCaughtUp() {
        if (!told.isCaughtUp() && isCaughtUp()) {
            raiseIfAllKnow();
        }
    }

    private UpgradePolicy.Support support(int inForce, boolean isComplete) {
        long previousTerm = told.term() == raft.term() ? told.previousTerm() : previousTerm();
        return new UpgradePolicy.Support(
                inForce, knownToAllThatReported(), isComplete, raft.term(), previousTerm, isCaughtUp());
    }

    /** It is read at the election, when the log has few entries of this term. */
    private long previousTerm() {
        long index = raft.lastIndex();
        while (raft.termAt(index) == raft.term()) {
            index--;
        }
        return raft.termAt(index);
    }

    private boolean isCaughtUp() {
        return raft.termAt(raft.appliedIndex()) == raft.term();
    }

    /**
     * Returns the newest version known to all members that have reported one. A new cluster may start while a node is
     * missing.
     */
    private int knownToAllThatReported() {
        return newestVersions().filter(version -> version > 0).min().orElse(rules.newest());
    }

    /**
     * The newest version that each member knows; 0 for one that has not reported it. This node counts even if it was
     * removed, because it applies what it proposes until it has handed over.
     */
    private IntStream newestVersions() {
        IntStream others = raft.confState().members().stream()
                .filter(id -> id != raft.id())
                .mapToInt(contacts::newestRules);
        return IntStream.concat(IntStream.of(rules.newest()), others);
    }
}
