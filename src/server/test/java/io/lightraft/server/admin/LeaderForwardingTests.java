package io.lightraft.server.admin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.lightraft.common.NodeId;
import io.lightraft.node.api.NodeRole;
import io.lightraft.node.api.ReplicaException;
import io.lightraft.node.api.ReplicaStatus;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class LeaderForwardingTests {

    private static final NodeId SELF = NodeId.of(0);
    private static final NodeId OTHER = NodeId.of(1);

    private static ReplicaStatus status(@Nullable NodeId leader, @Nullable String impediment) {
        NodeRole role = SELF.equals(leader) ? NodeRole.LEADER : NodeRole.FOLLOWER;
        return new ReplicaStatus(
                SELF,
                role,
                1,
                leader,
                0,
                0,
                0,
                0,
                0,
                true,
                null,
                impediment,
                null,
                ReplicaStatus.Counts.NONE,
                List.of());
    }

    @Test
    void theLeaderRunsACallHoweverOftenItWasForwarded() {
        assertThat(LeaderForwarding.next(status(SELF, null), 0)).isNull();
        assertThat(LeaderForwarding.next(status(SELF, null), 2)).isNull();
    }

    @Test
    void aCallIsForwardedAtMostTwice() {
        assertThat(LeaderForwarding.next(status(OTHER, null), 0)).isEqualTo(OTHER);
        assertThat(LeaderForwarding.next(status(OTHER, null), 1)).isEqualTo(OTHER);
        assertThatThrownBy(() -> LeaderForwarding.next(status(OTHER, null), 2))
                .isInstanceOf(ReplicaException.NoLeader.class)
                .hasMessageContaining("leader is changing");
    }

    @Test
    void withoutALeaderTheFailureNamesTheCauseIfItIsKnown() {
        assertThatThrownBy(() -> LeaderForwarding.next(status(null, null), 0)).hasMessageContaining("no leader");
        assertThatThrownBy(() -> LeaderForwarding.next(status(null, "the disk is full"), 0))
                .hasMessageContaining("disk is full");
    }
}
