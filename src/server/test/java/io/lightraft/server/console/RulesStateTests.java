package io.lightraft.server.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.common.NodeId;
import io.lightraft.node.api.UpgradePolicy;
import io.lightraft.server.console.ClusterState.Node;
import io.lightraft.sql.command.Rules;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.json.JsonMapper;

class RulesStateTests {

    private static final int NEWEST = Rules.NEWEST.version();
    private static final String END = "2027-01-08T10:00:00Z";

    private static final UpgradePolicy WAITING = new UpgradePolicy() {
        @Override
        public boolean allows(Support support) {
            return false;
        }

        @Override
        public Optional<Instant> endOfWait(int version) {
            return Optional.of(Instant.parse(END));
        }
    };

    private static Node node(int id, int newestRules) {
        return JsonMapper.shared().readValue("""
                {"nodeId": %d, "connected": true, "behind": 0, "report": {"newestRules": %d, "walBytes": 0, "term": 1, "commitIndex": 1,
                 "lastApplied": 1, "lastLogIndex": 1, "diskBytes": 0, "diskFreeBytes": 0, "databaseBytes": 0, "logBytes": 0}}
                """.formatted(id, newestRules), Node.class);
    }

    private static Node upgraded(int id) {
        return node(id, NEWEST);
    }

    @Test
    void theNewestRulesHaveNoSuccessor() {
        RulesState state = RulesState.of(NEWEST, List.of(upgraded(0)), WAITING);

        assertThat(state.next()).isNull();
        assertThat(state.nextAt()).isNull();
    }

    @Test
    void theNextRulesHaveATimeOnceAllNodesKnowThem() {
        RulesState state = RulesState.of(NEWEST - 1, List.of(upgraded(0), upgraded(1)), WAITING);

        assertThat(state.next()).isEqualTo(NEWEST);
        assertThat(state.nextAt()).isEqualTo(END);
        assertThat(state.summary()).contains("begin at " + END);
    }

    @Test
    void theNextRulesWaitForANodeThatDoesNotKnowThem() {
        RulesState state = RulesState.of(NEWEST - 1, List.of(upgraded(0), node(1, NEWEST - 1)), WAITING);

        assertThat(state.olderNodes()).containsExactly(NodeId.of(1));
        assertThat(state.nextAt()).isNull();
        assertThat(state.summary()).contains("the upgrade of node 1");
    }
}
