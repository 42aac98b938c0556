package io.lightraft.node.membership;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * Logs once how {@code lightraft.toml} differs from the cluster's own list of members. It waits a while first: a node
 * that was away doesn't have the current list yet, and an embedded node adds the others by itself. A node that is alone
 * logs nothing, as no other node uses its addresses. Owned by the raft loop.
 */
public final class FileComparison {

    private static final Logger log = LoggerFactory.getLogger(FileComparison.class);

    private final Members members;
    private final long raftId;
    private final int timeoutTicks;
    private int ticks;
    private boolean logged;

    /**
     * Creates a comparison that has logged nothing yet.
     *
     * @param timeoutTicks the ticks before the differences are logged, even if this node is not ready: it may be
     *     listening at an address that no other node tries
     */
    public FileComparison(Members members, long raftId, int timeoutTicks) {
        this.members = members;
        this.raftId = raftId;
        this.timeoutTicks = timeoutTicks;
    }

    public void tick() {
        if (!logged && !members.isAlone(raftId) && ++ticks >= timeoutTicks) {
            logged = true;
            String differences = members.differences();
            if (!differences.isEmpty()) {
                // Differences are normal after a membership change, unless they concern this node.
                log.atLevel(members.differsInFile(raftId) ? Level.WARN : Level.INFO)
                        .log(
                                "{} differs from the cluster's member list, which takes precedence: {}. Correct the"
                                        + " configuration, or update the cluster with {} (docs/members.md)",
                                members.howTo().nodesSetting(),
                                differences,
                                members.howTo().addMember());
            }
        }
    }
}
