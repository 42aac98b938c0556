package io.lightraft.node.membership;

import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.common.HowTo;
import io.lightraft.common.NodeId;
import io.lightraft.node.api.Member;
import io.lightraft.raft.api.ConfState;
import io.lightraft.raft.confchange.ConfChange;
import io.lightraft.raft.confchange.ConfChange.Change;
import io.lightraft.raft.confchange.ConfChange.Kind;
import io.lightraft.raft.confchange.ConfChange.Transition;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Raft ids are node ids plus one. */
class MembersTests {

    private final Members members = new Members(
            List.of(at(0, "toml"), at(1, "toml"), at(5, "toml")),
            List.of(at(0, "state"), at(1, "state")),
            HowTo.SERVER);

    private static Member at(int node, String host) {
        return new Member(NodeId.of(node), host + ":1" + node, host + ":2" + node, host + ":3" + node);
    }

    private static ConfChange change(Kind kind, Member member) {
        return new ConfChange(
                false,
                Transition.AUTO,
                List.of(new Change(kind, member.raftId())),
                kind == Kind.REMOVE ? new byte[0] : MemberCodec.encode(List.of(member)));
    }

    private static ConfState voters(Long... ids) {
        return ConfState.ofVoters(List.of(ids));
    }

    @Test
    void theStateGivesTheMembersAndTheFileNodesThatMayJoin() {
        assertThat(members.list()).containsExactly(at(0, "state"), at(1, "state"));
        assertThat(members.peers())
                .containsEntry(1L, "state:20")
                .containsEntry(2L, "state:21")
                .containsEntry(6L, "toml:25")
                .hasSize(3);
    }

    @Test
    void aNodeThatBeganWithoutAnAddressDoesNotDiffer() {
        Members grown =
                new Members(List.of(at(0, "toml")), List.of(new Member(NodeId.of(0), "", "", "")), HowTo.SERVER);

        assertThat(grown.differences()).isEmpty();
    }

    @Test
    void theFileDiffersAboutAMemberOnlyIfItHasOtherAddresses() {
        Members changed = new Members(
                List.of(at(0, "same"), at(1, "toml"), at(5, "toml")),
                List.of(at(0, "same"), at(1, "state"), at(2, "state")),
                HowTo.SERVER);
        assertThat(changed.differsInFile(1)).isFalse();
        assertThat(changed.differsInFile(2)).isTrue();
        assertThat(changed.differsInFile(3)).isTrue();
        assertThat(changed.differsInFile(6)).as("no member").isFalse();
        assertThat(changed.differences())
                .contains("of node 1 is state:11, not toml:11")
                .contains("node 2 is a member but is not configured")
                .contains("node 5 is configured but is not a member")
                .doesNotContain("node 0");
    }

    @Test
    void tellsWhereANodeIsSoughtThatHasMovedUnlessTheClusterKnows() {
        assertThat(members.describeAddressMismatch(2))
                .contains("lightraft.toml has node 1 at toml:21", "recorded it at state:21");
        assertThat(members.describeAddressMismatch(6)).as("no member").isNull();
        members.changed(change(Kind.UPDATE, at(1, "toml")), voters(1L, 2L));
        assertThat(members.describeAddressMismatch(2)).isNull();
    }

    @Test
    void withoutMembersInTheStateTheFileCounts() {
        Members fromFile = new Members(List.of(at(0, "toml"), at(1, "toml")), List.of(), HowTo.SERVER);
        assertThat(fromFile.list()).containsExactly(at(0, "toml"), at(1, "toml"));
    }

    @Test
    void anAddedNodeHasTheAddressesOfItsEntry() {
        members.changed(
                change(Kind.ADD_LEARNER, at(7, "new")),
                new ConfState(List.of(1L, 2L), List.of(8L), List.of(), List.of(), false));
        assertThat(members.find(8)).isEqualTo(at(7, "new"));
        assertThat(members.peers()).containsEntry(8L, "new:27");
    }

    @Test
    void aNodeThatMovesHasItsNewAddress() {
        members.changed(change(Kind.UPDATE, at(1, "moved")), voters(1L, 2L));
        assertThat(members.list()).containsExactly(at(0, "state"), at(1, "moved"));
        assertThat(members.peers()).containsEntry(2L, "moved:21");
    }

    @Test
    void aRemovedNodeThatTheFileNamesMayComeBack() {
        members.changed(change(Kind.REMOVE, at(1, "")), voters(1L));
        assertThat(members.list()).containsExactly(at(0, "state"));
        assertThat(members.peers()).containsEntry(2L, "toml:21");
    }

    @Test
    void aRemovedNodeThatTheFileDoesNotNameKeepsItsStreams() {
        members.changed(
                change(Kind.ADD_LEARNER, at(7, "new")),
                new ConfState(List.of(1L, 2L), List.of(8L), List.of(), List.of(), false));
        members.changed(change(Kind.REMOVE, at(7, "")), voters(1L, 2L));
        assertThat(members.list()).containsExactly(at(0, "state"), at(1, "state"));
        assertThat(members.peers()).containsEntry(8L, "new:27");
    }

    @Test
    void aRemovedNodeIsNotSaidToBeInTheFile() {
        Members restarted = new Members(List.of(at(0, "same")), List.of(at(0, "same"), at(3, "state")), HowTo.SERVER);
        restarted.changed(change(Kind.REMOVE, at(3, "")), voters(1L));
        assertThat(restarted.differences()).isEmpty();

        restarted.changed(change(Kind.ADD_LEARNER, at(3, "new")), voters(1L, 4L));
        assertThat(restarted.differences()).isEqualTo("node 3 is a member but is not configured");
        assertThat(restarted.describeAddressMismatch(4)).isNull();
    }

    @Test
    void aLearnerThatIsTakenInAgainMayBecomeAVoter() {
        members.changed(change(Kind.ADD_LEARNER, at(7, "new").stayingLearner(true)), voters(1L, 2L, 8L));
        members.changed(change(Kind.REMOVE, at(7, "")), voters(1L, 2L));
        assertThat(members.inFileOrRemoved(8)).isEqualTo(at(7, "new"));
    }

    @Test
    void aMemberThatCannotBeReachedIsLookedForWhereTheFileSaysAndBack() {
        members.switchUnreachableAddresses(id -> id == 1);
        assertThat(members.peers()).containsEntry(1L, "state:20").containsEntry(2L, "toml:21");
        members.switchUnreachableAddresses(id -> id == 1);
        assertThat(members.peers()).containsEntry(2L, "state:21");
        members.switchUnreachableAddresses(id -> id == 1);
        members.switchUnreachableAddresses(id -> true);
        assertThat(members.peers()).as("found there").containsEntry(2L, "toml:21");
        members.changed(change(Kind.UPDATE, at(1, "moved")), voters(1L, 2L));
        assertThat(members.peers()).containsEntry(2L, "moved:21");
    }

    @Test
    void aVoterOfTheOutgoingHalfIsStillAMember() {
        members.changed(
                change(Kind.REMOVE, at(1, "")),
                new ConfState(List.of(1L), List.of(), List.of(1L, 2L), List.of(), true));
        assertThat(members.list()).containsExactly(at(0, "state"), at(1, "state"));
    }

    @Test
    void aMembersAddressIsNotUsedForAnotherNode() {
        Member taken = new Member(NodeId.of(7), "x:1", at(5, "toml").rpcAddress(), "x:2");
        members.changed(
                change(Kind.ADD_LEARNER, taken),
                new ConfState(List.of(1L, 2L), List.of(8L), List.of(), List.of(), false));
        assertThat(members.peers()).containsEntry(8L, "toml:25").doesNotContainKey(6L);
    }

    @Test
    void aSnapshotBringsItsOwnMembers() {
        members.replaced(List.of(at(2, "snapshot")));
        assertThat(members.list()).containsExactly(at(2, "snapshot"));
    }
}
