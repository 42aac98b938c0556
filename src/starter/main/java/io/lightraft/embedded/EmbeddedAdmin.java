package io.lightraft.embedded;

import static java.util.Objects.requireNonNull;

import io.lightraft.backup.save.ContinuousBackup;
import io.lightraft.jdbc.hrana.LocalNode;
import io.lightraft.node.Replica;
import io.lightraft.node.api.Member;
import io.lightraft.node.api.PeerCalls;
import io.lightraft.node.api.ReplicaException;
import io.lightraft.node.transport.HttpTransport;
import io.lightraft.server.access.Users;
import io.lightraft.server.admin.ActuatorOperation;
import io.lightraft.server.admin.ActuatorOperation.Argument;
import io.lightraft.server.admin.AdminNode;
import io.lightraft.server.admin.ClusterAdmin;
import io.lightraft.server.admin.LeaderForwarding;
import io.lightraft.server.admin.MemberPolicy;
import io.lightraft.server.admin.PeerWire;
import io.lightraft.server.console.ClusterView;
import io.lightraft.sql.Database;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.springframework.web.server.ResponseStatusException;

/** Gives the admin calls the parts of an application's node, which are new after each start. Not part of the API. Thread-safe. */
public final class EmbeddedAdmin {

    private final EmbeddedNode node;
    private final MemberPolicy members;

    EmbeddedAdmin(EmbeddedNode node, List<Member> members) {
        this.node = node;
        this.members = new ListedMembers(node, members);
    }

    /** Returns the parts, or throws {@link ReplicaException.Stopped} if the node is not running. */
    public AdminNode parts() {
        Replica<?> replica = part(Replica.class);
        HttpTransport transport = part(HttpTransport.class);
        PeerCalls peers = (leader, json, timeout) -> transport.call(leader, PeerWire.PATH, json, timeout);
        return new AdminNode(
                part(ClusterAdmin.class),
                part(Database.class),
                () -> part(Users.class),
                part(ClusterView.class),
                node.part(ContinuousBackup.class),
                members,
                LeaderForwarding.overPeerPort(replica::status, peers));
    }

    /** Runs an operation of the actuator endpoint that takes a node, and fails only with a {@link ReplicaException}. */
    void run(String operation, int nodeId, Duration timeout) {
        try {
            requireNonNull(ActuatorOperation.changes().get(operation))
                    .run(this::parts, Map.of(Argument.NODE_ID, nodeId), timeout);
        } catch (ResponseStatusException e) {
            throw new ReplicaException.Rejected(String.valueOf(e.getReason()));
        }
    }

    private <T> T part(Class<T> type) {
        T part = node.part(type);
        if (part == null) {
            throw new ReplicaException.Stopped(LocalNode.NOT_RUNNING);
        }
        return part;
    }
}
