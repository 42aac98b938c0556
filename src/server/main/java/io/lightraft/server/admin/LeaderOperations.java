package io.lightraft.server.admin;

import io.lightraft.common.NodeId;
import io.lightraft.node.api.MemberRequest;
import java.time.Duration;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The operations that need the leader, with results as in {@link ClusterAdmin}. A server and an application reach their
 * leader in different ways. Methods block, and fail with a {@link io.lightraft.node.api.ReplicaException}.
 */
public interface LeaderOperations {

    @Nullable
    Object changeMembers(MemberRequest change, Duration timeout);

    @Nullable
    Object lead(NodeId nodeId, Duration timeout);

    @Nullable
    Object transactions(Duration timeout);

    /** Returns null if the transaction is not open. */
    @Nullable
    Object rollBack(UUID id, Duration timeout);

    /** Has the continuous backup make and verify a database copy soon. */
    void askForCopy(Duration timeout);
}
