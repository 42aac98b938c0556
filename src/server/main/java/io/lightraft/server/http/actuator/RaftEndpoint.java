package io.lightraft.server.http.actuator;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.lightraft.common.NodeId;
import io.lightraft.node.api.NodeRole;
import io.lightraft.node.api.ReplicaStatus;
import io.lightraft.server.MemberInfo;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.actuate.endpoint.annotation.Endpoint;
import org.springframework.boot.actuate.endpoint.annotation.ReadOperation;
import org.springframework.boot.actuate.endpoint.annotation.Selector;

/** {@code GET /actuator/raft}, and the same as {@code /actuator/raft/status}: how this node sees the cluster. */
@Endpoint(id = "raft")
public final class RaftEndpoint {

    private final Supplier<ReplicaStatus> status;

    RaftEndpoint(Supplier<ReplicaStatus> status) {
        this.status = status;
    }

    @ReadOperation
    public Descriptor raft() {
        return Descriptor.of(status.get());
    }

    /** Answers {@code /actuator/raft/status}. Returns null for any other view, which is answered with 404. */
    @ReadOperation
    public @Nullable Descriptor view(@Selector String view) {
        return view.equals("status") ? raft() : null;
    }

    /**
     * The reply of {@code /actuator/raft}. The indexes are log indexes. Node ids are plain numbers, because an
     * application's JSON mapper may write this, and ignore the annotations of {@link NodeId}.
     *
     * @param nodeId this node's index in {@code lightraft.toml}
     * @param impediment what keeps this node from doing all of its work; left out when nothing does
     * @param leaderId the leader's node id; null, but still present, if no leader is known
     */
    public record Descriptor(
            int nodeId,
            NodeRole role,
            long term,

            @JsonInclude(JsonInclude.Include.ALWAYS) @Nullable
            Integer leaderId,

            long commitIndex,
            long lastApplied,
            long lastLogIndex,
            long firstLogIndex,
            long snapshotIndex,

            @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable
            String impediment,

            List<MemberInfo> members) {

        static Descriptor of(ReplicaStatus status) {
            NodeId leader = status.leaderId();
            return new Descriptor(
                    status.nodeId().index(),
                    status.role(),
                    status.term(),
                    leader == null ? null : leader.index(),
                    status.commitIndex(),
                    status.lastApplied(),
                    status.lastLogIndex(),
                    status.firstLogIndex(),
                    status.snapshotIndex(),
                    status.impediment(),
                    status.members().stream()
                            .map(member -> MemberInfo.of(member, true))
                            .toList());
        }
    }
}
