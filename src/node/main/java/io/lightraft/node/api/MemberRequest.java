package io.lightraft.node.api;

import io.lightraft.common.NodeId;
import java.util.List;

/**
 * An operator's request to change the members, all in one step. An added node becomes a learner; a member that is added
 * again gets new addresses. If the same request removes or demotes others, the added nodes replace them once they have
 * caught up.
 *
 * @param add the nodes to add, with their addresses
 * @param promote node ids of learners that become voters
 * @param demote node ids of members that become learners and stay so
 * @param remove node ids of members to remove
 */
public record MemberRequest(List<NodeAddresses> add, List<NodeId> promote, List<NodeId> demote, List<NodeId> remove) {

    public MemberRequest {
        add = List.copyOf(add);
        promote = List.copyOf(promote);
        demote = List.copyOf(demote);
        remove = List.copyOf(remove);
    }

    public static MemberRequest add(NodeAddresses node) {
        return new MemberRequest(List.of(node), List.of(), List.of(), List.of());
    }

    public static MemberRequest promote(NodeId nodeId) {
        return new MemberRequest(List.of(), List.of(nodeId), List.of(), List.of());
    }

    public static MemberRequest demote(NodeId nodeId) {
        return new MemberRequest(List.of(), List.of(), List.of(nodeId), List.of());
    }

    public static MemberRequest remove(NodeId nodeId) {
        return new MemberRequest(List.of(), List.of(), List.of(), List.of(nodeId));
    }

    public boolean isReplacement() {
        return !add.isEmpty() && !(demote.isEmpty() && remove.isEmpty());
    }
}
