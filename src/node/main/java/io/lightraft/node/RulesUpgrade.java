package io.lightraft.node;

import io.lightraft.node.api.state.RulesVersions;
import io.lightraft.node.health.DivergenceDetector;
import io.lightraft.node.health.PeerContacts;
import io.lightraft.raft.Raft;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * On the leader, puts a newer version of the rules in force once all members know it. A new cluster starts with the
 * newest version that all its nodes know, since they may run different releases. It sends the same command when the
 * members' engines change, so that the state can be prepared for them. Owned by the raft loop.
 */
final class RulesUpgrade {

    private static final Logger log = LoggerFactory.getLogger(RulesUpgrade.class);

    private final RulesVersions rules;
    private final IntPredicate allowed;
    private final Raft raft;
    private final PeerContacts contacts;
    private final DivergenceDetector divergence;
    private final Function<byte[], CompletableFuture<?>> propose;
    private boolean underWay;

    /**
     * Creates the upgrader of one replica.
     *
     * @param allowed see {@link io.lightraft.node.api.ReplicaConfig#mayUpgrade}
     * @param propose proposes a command, and always completes the future in the end, if only with a failure
     */
    RulesUpgrade(
            RulesVersions rules,
            IntPredicate allowed,
            Raft raft,
            PeerContacts contacts,
            DivergenceDetector divergence,
            Function<byte[], CompletableFuture<?>> propose) {
        this.rules = rules;
        this.allowed = allowed;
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
        if (underWay) {
            return;
        }
        boolean raises = isNew || known > inForce && allowed.test(known);
        // A new cluster doesn't wait for reports: its first command must come at once.
        String engines = divergence.engines(isNew ? id -> false : contacts::isConnected);
        if (!raises && (engines == null || rules.isPreparedFor().test(engines))) {
            return;
        }
        if (raises && known > inForce) {
            log.info("All nodes are upgraded; activating version {} of the replication rules (docs/formats.md)", known);
        }
        int version = isNew ? knownToAllThatReported() : raises ? known : inForce;
        underWay = true;
        propose.apply(rules.raise().command(version, engines == null ? "" : engines))
                .whenComplete((result, failure) -> underWay = false);
    }

    /**
     * Returns the newest version known to all members that have reported one. A new cluster may start while a node is
     * missing.
     */
    private int knownToAllThatReported() {
        return newestVersions().filter(version -> version > 0).min().orElse(rules.newest());
    }

    /** The newest version that each member knows; 0 for one that has not reported it. */
    private IntStream newestVersions() {
        return raft.confState().members().stream()
                .mapToInt(id -> id == raft.id() ? rules.newest() : contacts.newestRules(id));
    }
}
