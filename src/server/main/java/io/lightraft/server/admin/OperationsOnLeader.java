package io.lightraft.server.admin;

import io.lightraft.backup.save.ContinuousBackup;
import io.lightraft.common.NodeId;
import io.lightraft.node.api.MemberRequest;
import java.time.Duration;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Runs the operations on this node, to which {@link LeaderForwarding} has brought their requests. */
record OperationsOnLeader(ClusterAdmin admin, @Nullable ContinuousBackup backup) implements LeaderOperations {

    @Override
    public Object changeMembers(MemberRequest change, Duration timeout) {
        return admin.changeMembers(change, timeout);
    }

    @Override
    public Object lead(NodeId nodeId, Duration timeout) {
        return admin.transferLeadership(nodeId, timeout);
    }

    @Override
    public Object transactions(Duration timeout) {
        return admin.transactions();
    }

    @Override
    public @Nullable Object rollBack(UUID id, Duration timeout) {
        return admin.rollBack(id);
    }

    @Override
    public void askForCopy(Duration timeout) {
        Objects.requireNonNull(backup).askForCopy();
    }
}
