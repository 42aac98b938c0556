package io.lightraft.server;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.lightraft.node.api.Member;
import io.lightraft.node.api.MemberRole;
import io.lightraft.node.api.ReplicaStatus;
import org.jspecify.annotations.Nullable;

/**
 * A member in JSON answers. What this node does not know about it is left out.
 *
 * @param matchIndex how far its log is known to match the leader's; only the leader knows
 * @param lag entries by which it is behind the leader's log; only the leader knows
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record MemberInfo(
        int nodeId,
        MemberRole role,
        boolean leader,
        String clientAddress,
        String rpcAddress,
        String httpAddress,
        @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean staysLearner,
        @Nullable Boolean reachable,
        @Nullable Long matchIndex,
        @Nullable Long lag) {

    public static MemberInfo of(ReplicaStatus.MemberStatus status, boolean withProgress) {
        Member member = status.member();
        return new MemberInfo(
                member.nodeId().index(),
                status.role(),
                status.leader(),
                member.clientAddress(),
                member.rpcAddress(),
                member.httpAddress(),
                member.staysLearner(),
                status.reachable(),
                withProgress ? status.matchIndex() : null,
                withProgress ? status.lag() : null);
    }
}
