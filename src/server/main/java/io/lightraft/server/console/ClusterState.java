package io.lightraft.server.console;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.lightraft.common.NodeId;
import io.lightraft.node.api.Fault;
import io.lightraft.node.api.Member;
import io.lightraft.node.api.MemberRole;
import io.lightraft.node.api.ReplicaStatus.MemberStatus;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The state of all nodes at one moment, as {@code GET /admin/cluster} returns it.
 *
 * @param cluster the cluster's name
 * @param nodeId the id of the node that was asked
 * @param time that node's wall clock, in milliseconds
 * @param state {@code GOOD}; {@code IMPAIRED} while the cluster serves but something is wrong; or {@code DOWN}
 * @param summary the state in a sentence or two
 * @param leaderId null if there is no leader
 * @param commit the commit of the asked node's release
 * @param unanswered the members that gave no answer
 */
public record ClusterState(
        String cluster,
        NodeId nodeId,
        long time,
        State state,
        String summary,

        @JsonInclude(JsonInclude.Include.ALWAYS) @Nullable NodeId leaderId,

        long term,
        String commit,
        RulesState rules,
        List<NodeId> unanswered,
        List<Node> nodes) {

    /** The overall health of a cluster. */
    public enum State {
        GOOD,
        IMPAIRED,
        DOWN
    }

    /**
     * The state of one member.
     *
     * @param connected whether the node that was asked is connected to this member
     * @param behind how many committed entries the member has not applied; 0 if it has applied all that were committed
     *     at the previous poll, a second ago or more
     * @param fault what the member has told the asked node to be wrong with it, which it can even if its disk hangs
     * @param report the member's own report; null if it gave no answer
     */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record Node(
            NodeId nodeId,
            MemberRole role,
            String clientAddress,
            String rpcAddress,
            String httpAddress,
            boolean connected,
            long behind,
            @Nullable String fault,
            @Nullable NodeReport report) {

        static Node of(MemberStatus status, long behind, Fault fault, @Nullable NodeReport report) {
            Member member = status.member();
            return new Node(
                    member.nodeId(),
                    status.role(),
                    member.clientAddress(),
                    member.rpcAddress(),
                    member.httpAddress(),
                    Boolean.TRUE.equals(status.reachable()),
                    behind,
                    fault == Fault.NONE ? null : fault.description(),
                    report);
        }

        /** Whether the node is running. One that is connected may not have sent a report. */
        boolean isPresent() {
            return report != null || connected || fault != null;
        }

        public boolean votes() {
            return role == MemberRole.VOTER;
        }
    }
}
