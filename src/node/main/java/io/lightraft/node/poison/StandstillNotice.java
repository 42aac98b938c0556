package io.lightraft.node.poison;

import io.lightraft.common.NodeId;
import io.lightraft.node.health.NodeHealth;
import io.lightraft.node.poison.StuckEntry.Remedy;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tells clients and operators why this node stands still, and what it waits for. Owned by the raft loop, except for
 * {@link #text}.
 */
final class StandstillNotice {

    /** All lines about a stuck entry have one logger, so that operators find them together. */
    private static final Logger log = LoggerFactory.getLogger(PoisonEntry.class);

    private final NodeHealth health;
    private long loggedIndex;
    private volatile @Nullable String text;

    StandstillNotice(NodeHealth health) {
        this.health = health;
    }

    /** Returns the explanation, or null if the node is not stuck. */
    @Nullable
    String text() {
        return text;
    }

    /**
     * Updates the explanation. Each entry is logged only once.
     *
     * @param donor the member that is asked for a copy of its state; 0 for none
     * @param awaited the members that have yet to give the entry up
     * @param unheard those of them from which there is no report
     */
    void show(StuckEntry now, long donor, Set<Long> awaited, Set<Long> unheard) {
        text = "the entry at index " + now.index() + " can't be applied on this node: " + now.reason() + ". "
                + prospect(now, donor, awaited, unheard);
        health.setStuckReason(text);
        if (now.index() != loggedIndex) {
            log.error(
                    "this node is stuck: the entry at index {} can't be applied: {}. It is asking"
                            + " the other members; GET /actuator/raft shows what it waits for",
                    now.index(),
                    now.reason());
        }
        loggedIndex = now.index();
    }

    void withdraw() {
        text = null;
        health.setStuckReason(null);
        if (loggedIndex != 0) {
            log.warn("this node is no longer stuck at log entry {}; resuming", loggedIndex);
        }
        loggedIndex = 0;
    }

    private String prospect(StuckEntry now, long donor, Set<Long> awaited, Set<Long> unheard) {
        if (now.remedy() == Remedy.TRIES_AGAIN) {
            return "It will be retried once.";
        } else if (donor != 0) {
            return "This node waits for a copy of the data of node " + NodeId.ofRaftId(donor) + ".";
        } else if (now.remedy() == Remedy.IN_DOUBT) {
            return "It may have been applied before this machine lost power or its disk. If no node has"
                    + " applied it, skip it on all nodes: " + health.howTo().skip() + " {\"index\":" + now.index()
                    + "}.";
        } else if (awaited.isEmpty()) {
            return "No node can apply it: it is recorded as a failed write.";
        } else if (unheard.isEmpty()) {
            return "It will be skipped once it has also failed on " + NodeId.namesOfRaftIds(awaited)
                    + "; check the status there.";
        }
        return "It will be skipped once it has failed on all members; there is no report from "
                + NodeId.namesOfRaftIds(unheard) + " yet. If that node is permanently lost: "
                + health.howTo().skip()
                + " {\"index\":" + now.index() + ",\"missing\":"
                + health.howTo().json(unheard.stream().map(NodeId::ofRaftId).toList()) + "}.";
    }
}
