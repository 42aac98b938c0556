package io.lightraft.server.http;

import io.lightraft.common.NodeId;
import io.lightraft.node.api.Member;
import io.lightraft.node.api.NodeRole;
import io.lightraft.node.api.ReplicaStatus;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A node's status that a test can set. */
final class TestStatus implements Supplier<ReplicaStatus> {

    private volatile ReplicaStatus status = leading();

    @Override
    public ReplicaStatus get() {
        return status;
    }

    void set(ReplicaStatus newStatus) {
        status = newStatus;
    }

    static ReplicaStatus leading() {
        return leading(
                new ReplicaStatus.MemberStatus(member(0), true, true, 42L, 0L, true),
                new ReplicaStatus.MemberStatus(member(1), true, false, 40L, 2L, true),
                new ReplicaStatus.MemberStatus(member(2), false, false, 0L, 42L, false));
    }

    /**
     * @param httpAddress this node's HTTP address
     */
    static ReplicaStatus reachedAt(String httpAddress) {
        Member member = new Member(NodeId.of(0), "127.0.0.1:6453", "127.0.0.1:56453", httpAddress);
        return leading(new ReplicaStatus.MemberStatus(member, true, true, 42L, 0L, true));
    }

    private static ReplicaStatus leading(ReplicaStatus.MemberStatus... members) {
        return new ReplicaStatus(
                NodeId.of(0),
                NodeRole.LEADER,
                7,
                NodeId.of(0),
                40,
                39,
                42,
                10,
                9,
                true,
                null,
                null,
                null,
                ReplicaStatus.Counts.NONE,
                List.of(members));
    }

    static ReplicaStatus following(@Nullable Integer leaderId, boolean ready, @Nullable String failure) {
        boolean led = leaderId != null;
        return new ReplicaStatus(
                NodeId.of(0),
                led ? NodeRole.FOLLOWER : NodeRole.PRE_CANDIDATE,
                7,
                led ? NodeId.of(leaderId) : null,
                40,
                39,
                42,
                10,
                9,
                ready,
                failure,
                null,
                null,
                ReplicaStatus.Counts.NONE,
                List.of(
                        new ReplicaStatus.MemberStatus(member(0), true, false, null, null, true),
                        new ReplicaStatus.MemberStatus(member(1), true, led, null, null, null)));
    }

    private static Member member(int id) {
        return new Member(
                NodeId.of(id), "127.0.0.1:" + (6453 + id), "127.0.0.1:" + (56453 + id), "127.0.0.1:" + (4001 + id));
    }
}
