package io.lightraft.server.console;

import static io.lightraft.node.api.NodeRole.BLANK;
import static io.lightraft.node.api.NodeRole.CANDIDATE;
import static io.lightraft.node.api.NodeRole.FOLLOWER;
import static io.lightraft.node.api.NodeRole.LEADER;
import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.common.NodeId;
import io.lightraft.node.api.Fault;
import io.lightraft.node.api.LeaseReport;
import io.lightraft.node.api.Member;
import io.lightraft.node.api.NodeRole;
import io.lightraft.node.api.ReplicaStatus.MemberStatus;
import io.lightraft.server.console.ClusterState.Node;
import io.lightraft.server.console.ClusterState.State;
import io.lightraft.sql.command.Rules;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class ClusterSummaryTests {

    private static NodeReport report(
            int id, NodeRole role, @Nullable Integer leader, String health, String... problems) {
        return new NodeReport(
                NodeId.of(id),
                null,
                role,
                7,
                leader == null ? null : NodeId.of(leader),
                10,
                10,
                10,
                health,
                List.of(problems),
                null,
                null,
                0,
                0,
                0,
                0L,
                0,
                null,
                null,
                LeaseReport.NONE,
                null,
                "3.55.0.0",
                Rules.NEWEST.version());
    }

    private static Node node(int id, long behind, @Nullable NodeReport report) {
        return node(id, behind, report, report != null);
    }

    private static Node node(int id, long behind, @Nullable NodeReport report, boolean connected) {
        Member member = new Member(NodeId.of(id), "a:1", "a:2", "a:3");
        return Node.of(new MemberStatus(member, true, false, null, null, connected), behind, Fault.NONE, report);
    }

    private static Node hung(int id, long behind, @Nullable NodeReport report) {
        Member member = new Member(NodeId.of(id), "a:1", "a:2", "a:3");
        return Node.of(new MemberStatus(member, true, false, null, null, true), behind, Fault.APPLY_STALLED, report);
    }

    private static Node up(int id) {
        return node(id, 0, report(id, id == 0 ? LEADER : FOLLOWER, 0, "UP"));
    }

    private static void assertSummary(State state, String words, Node... nodes) {
        ClusterSummary summary = ClusterSummary.of(List.of(nodes), nodes[0].report());
        assertThat(summary.words()).isEqualTo(words);
        assertThat(summary.state()).isEqualTo(state);
        assertThat(summary.leader() == null).isEqualTo(state == State.DOWN);
    }

    @Test
    void allIsWell() {
        assertSummary(State.GOOD, "3 of 3 nodes agree.", up(0), up(1), up(2));
        assertSummary(State.GOOD, "The only node is up.", up(0));
    }

    @Test
    void aNodeThatLagsOrIsGoneIsNamed() {
        assertSummary(
                State.IMPAIRED,
                "3 of 3 nodes agree; node 2 is 1,200 entries behind.",
                up(0),
                up(1),
                node(2, 1200, report(2, FOLLOWER, 0, "UP")));
        assertSummary(
                State.IMPAIRED,
                "2 of 3 nodes agree; node 2 does not answer. If one more fails, nothing can be written.",
                up(0),
                up(1),
                node(2, 0, null));
        assertSummary(
                State.IMPAIRED,
                "4 of 5 nodes agree; node 4 does not answer.",
                up(0),
                up(1),
                up(2),
                up(3),
                node(4, 0, null));
    }

    @Test
    void aFaultIsNamedEvenIfTheNodeLagsOrCannotMakeAReport() {
        assertSummary(
                State.IMPAIRED,
                "2 of 3 nodes agree; node 2 is 12 entries behind: its database does not respond.",
                up(0),
                up(1),
                hung(2, 12, report(2, FOLLOWER, 0, "OUT_OF_SERVICE")));
        assertSummary(
                State.IMPAIRED,
                "2 of 3 nodes agree; node 2 says: its database does not respond.",
                up(0),
                up(1),
                hung(2, 0, null));
    }

    @Test
    void aConnectedNodeThatSendsNoReportCounts() {
        assertSummary(
                State.IMPAIRED,
                "1 of 3 nodes agree; node 1 is connected, but does not report its status; node 2 is connected, but does not report its status.",
                up(0),
                node(1, 0, null, true),
                node(2, 0, null, true));
    }

    @Test
    void theLeaderIsTheOneThatTheNewestTermHas() {
        NodeReport deposed = new NodeReport(
                NodeId.of(0),
                null,
                LEADER,
                6,
                NodeId.of(0),
                10,
                10,
                10,
                "UP",
                List.of(),
                null,
                null,
                0,
                0,
                0,
                0L,
                0,
                null,
                null,
                LeaseReport.NONE,
                null,
                "3.55.0.0",
                Rules.NEWEST.version());
        Node two = node(2, 0, report(2, FOLLOWER, 1, "UP"));
        assertSummary(
                State.IMPAIRED,
                "2 of 3 nodes agree; node 0 follows another leader.",
                node(0, 0, deposed),
                node(1, 0, report(1, LEADER, 1, "UP")),
                two);
        assertSummary(
                State.IMPAIRED,
                "2 of 3 nodes agree; node 1 is connected, but does not report its status.",
                node(0, 0, report(0, FOLLOWER, 1, "UP")),
                node(1, 0, null, true),
                two);
        assertSummary(
                State.DOWN,
                "No leader: an election is in progress.",
                node(0, 0, report(0, FOLLOWER, 1, "UP")),
                node(1, 0, null),
                two);
    }

    @Test
    void whatANodeSaysIsWrongStandsInTheSentence() {
        assertSummary(
                State.IMPAIRED,
                "2 of 3 nodes agree; node 1 says: the disk is full.",
                up(0),
                node(1, 0, report(1, FOLLOWER, 0, "OUT_OF_SERVICE", "the disk is full.", "more")),
                up(2));
        assertSummary(
                State.IMPAIRED,
                "2 of 3 nodes agree; node 1 follows another leader.",
                up(0),
                node(1, 0, report(1, FOLLOWER, 2, "UP")),
                up(2));
    }

    @Test
    void whatSeveralSayStandsThereOnce() {
        Node[] nodes = Stream.of(0, 1, 2)
                .map(id -> node(id, 0, report(id, id == 0 ? LEADER : FOLLOWER, 0, "UP", "the disk is slow")))
                .toArray(Node[]::new);
        assertSummary(State.IMPAIRED, "3 of 3 nodes agree; all say: the disk is slow.", nodes);
        assertSummary(
                State.IMPAIRED,
                "3 of 3 nodes agree; node 1 and node 2 say: the disk is slow.",
                up(0),
                nodes[1],
                nodes[2]);
    }

    @Test
    void withoutAQuorumNothingElseMatters() {
        assertSummary(
                State.DOWN,
                "No quorum: 1 of 3 voters answer, so nothing can be written.",
                up(0),
                node(1, 0, null),
                node(2, 0, null));
        assertSummary(
                State.DOWN,
                "No leader: an election is in progress.",
                Stream.of(0, 1, 2)
                        .map(id -> node(id, 0, report(id, CANDIDATE, null, "OUT_OF_SERVICE", "no leader is known")))
                        .toArray(Node[]::new));
    }

    @Test
    void aNodeWithoutAClusterSaysWhatItWaitsFor() {
        NodeReport blank = report(0, BLANK, null, "OUT_OF_SERVICE", "waits for node 1");
        assertThat(ClusterSummary.of(List.of(), blank))
                .isEqualTo(
                        new ClusterSummary(State.DOWN, "This node is not serving requests: waits for node 1.", null));
        assertThat(ClusterSummary.of(List.of(), null).words())
                .isEqualTo("This node is not serving requests: it has not joined a cluster yet.");
    }
}
