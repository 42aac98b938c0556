package io.lightraft.embedded;

import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;

import io.lightraft.backup.save.ContinuousBackup;
import io.lightraft.common.NodeId;
import io.lightraft.jdbc.hrana.LocalNode;
import io.lightraft.node.api.Member;
import io.lightraft.node.api.MemberRequest;
import io.lightraft.node.api.NodeAddresses;
import io.lightraft.node.api.ReplicaException;
import io.lightraft.node.api.ReplicaStatus;
import io.lightraft.node.transport.HttpTransport;
import io.lightraft.server.admin.ClusterAdmin;
import io.lightraft.server.admin.LeaderOperations;
import io.lightraft.server.admin.LeaderRouting;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/**
 * Runs the operations of {@link ClusterAdmin} that need the leader. A follower forwards them over the peer port rather
 * than as a server does, because the leader may have no {@code /admin}. Each returns the leader's result, as a record or
 * a map (null if an older release leads), or throws a {@link ReplicaException}. Not part of the API. Thread-safe.
 */
public final class EmbeddedAdmin implements LeaderOperations {

    /** The HTTP path on which the leader accepts these calls. */
    static final String PATH = "/raft/embedded";

    private enum Kind {
        ADD,
        REMOVE,
        LEAD,
        TRANSACTIONS,
        ROLLBACK,
        COPY
    }

    /** @param hops how often it was forwarded; older releases omit it, and forward once */
    private record Call(
            Kind kind,
            @Nullable NodeId nodeId,
            @Nullable UUID transaction,
            long timeoutMillis,
            @Nullable Integer hops) {}

    /**
     * The leader's answer to a call.
     *
     * @param failure the error message, or null on success
     * @param unknown whether the outcome is unknown, so that the operation may still take effect
     * @param result what the operation returned; older releases omit it
     */
    private record Answer(
            @Nullable String failure,
            boolean unknown,
            @Nullable Object result) {}

    private final EmbeddedNode node;
    private final List<Member> members;

    EmbeddedAdmin(EmbeddedNode node, List<Member> members) {
        this.node = node;
        this.members = members;
    }

    public @Nullable Object add(int nodeId, Duration timeout) {
        NodeId added = NodeId.of(nodeId);
        if (members.stream().noneMatch(member -> member.nodeId().equals(added))) {
            throw new ReplicaException.Rejected(
                    "lightraft.nodes has no node " + nodeId + " (it counts from 0). It lists "
                            + members.stream().map(Member::rpcAddress).toList());
        }
        Object result = run(Kind.ADD, added, null, timeout);
        node.register(ClusterGrowth.REMOVED + added, null, timeout);
        return result;
    }

    public @Nullable Object remove(int nodeId, Duration timeout) {
        NodeId removed = NodeId.of(nodeId);
        String marker = ClusterGrowth.REMOVED + removed;
        boolean wasMember = isMember(removed);
        boolean wasMarked = node.registry().containsKey(marker);
        node.register(marker, "", timeout); // first, or the leader would add it again
        try {
            return run(Kind.REMOVE, removed, null, timeout);
        } catch (ReplicaException e) {
            // The marker of another removal stays: an earlier one, or one that this node has only just learned of.
            boolean removedByAnother = wasMarked || (wasMember && !isMember(removed));
            if (!removedByAnother && !(e instanceof ReplicaException.OutcomeUnknown)) {
                node.register(marker, null, timeout);
            }
            throw e;
        }
    }

    private boolean isMember(NodeId nodeId) {
        ReplicaStatus now = node.status();
        return now != null
                && now.members().stream()
                        .anyMatch(known -> known.member().nodeId().equals(nodeId));
    }

    /** Only adds or removes a node, because the properties decide all addresses, and every listed node votes. */
    @Override
    public @Nullable Object changeMembers(MemberRequest change, Duration timeout) {
        for (NodeAddresses added : change.add()) {
            if (change.equals(MemberRequest.add(NodeAddresses.unsaid(added.nodeId())))) {
                return add(added.nodeId().index(), timeout);
            }
        }
        for (NodeId removed : change.remove()) {
            if (change.equals(MemberRequest.remove(removed))) {
                return remove(removed.index(), timeout);
            }
        }
        throw new ReplicaException.Rejected(
                "an application's nodes all vote, and have the addresses in lightraft.nodes."
                        + " Add or remove one node at a time, by its nodeId alone.");
    }

    @Override
    public @Nullable Object lead(NodeId nodeId, Duration timeout) {
        return run(Kind.LEAD, nodeId, null, timeout);
    }

    @Override
    public @Nullable Object transactions(Duration timeout) {
        return run(Kind.TRANSACTIONS, null, null, timeout);
    }

    @Override
    public @Nullable Object rollBack(UUID id, Duration timeout) {
        return run(Kind.ROLLBACK, null, id, timeout);
    }

    @Override
    public void askForCopy(Duration timeout) {
        run(Kind.COPY, null, null, timeout);
    }

    private @Nullable Object run(Kind kind, @Nullable NodeId nodeId, @Nullable UUID transaction, Duration timeout) {
        if (node.status() == null || node.part(HttpTransport.class) == null) {
            throw new ReplicaException.Stopped(LocalNode.NOT_RUNNING);
        }
        Answer answer = route(new Call(kind, nodeId, transaction, timeout.toMillis(), 0));
        if (answer.failure != null) {
            throw answer.unknown
                    ? new ReplicaException.OutcomeUnknown(answer.failure)
                    : new ReplicaException.Rejected(answer.failure);
        }
        return answer.result;
    }

    private Answer route(Call call) {
        ReplicaStatus status = node.status();
        HttpTransport transport = node.part(HttpTransport.class);
        ClusterAdmin admin = node.part(ClusterAdmin.class);
        if (status == null || transport == null || admin == null) {
            return new Answer(LeaderRouting.CHANGING, false, null);
        }
        int hops = requireNonNullElse(call.hops, 1);
        try {
            NodeId leader = LeaderRouting.next(status, hops);
            return leader == null
                    ? new Answer(null, false, runHere(admin, call))
                    : forward(
                            transport,
                            leader,
                            new Call(call.kind, call.nodeId, call.transaction, call.timeoutMillis, hops + 1));
        } catch (RuntimeException e) {
            return new Answer(String.valueOf(e.getMessage()), e instanceof ReplicaException.OutcomeUnknown, null);
        }
    }

    private static Answer forward(HttpTransport transport, NodeId leader, Call call) {
        try {
            Duration timeout = LeaderRouting.waitFor(Duration.ofMillis(call.timeoutMillis));
            byte[] answer = transport.call(leader, PATH, JsonMapper.shared().writeValueAsBytes(call), timeout);
            return JsonMapper.shared().readValue(answer, Answer.class);
        } catch (IOException | JacksonException e) {
            throw new ReplicaException.OutcomeUnknown("the call to the leader failed: " + e.getMessage() + ". Node "
                    + leader + " may be down or run an older release. Check whether it was applied before retrying.");
        }
    }

    /** Runs a call that another instance has forwarded, and returns the answer as JSON. */
    byte[] answer(byte[] question) throws IOException {
        Call call;
        try {
            call = JsonMapper.shared().readValue(question, Call.class);
        } catch (RuntimeException e) {
            throw new IOException("this release can't parse the forwarded admin request: " + e.getMessage(), e);
        }
        return JsonMapper.shared().writeValueAsBytes(route(call));
    }

    private NodeAddresses addressesOf(NodeId added) {
        return members.stream()
                .filter(member -> member.nodeId().equals(added))
                .findAny()
                .map(member -> ClusterGrowth.addressesOf(member, members))
                .orElse(NodeAddresses.unsaid(added));
    }

    private @Nullable Object runHere(ClusterAdmin admin, Call call) {
        Duration timeout = Duration.ofMillis(call.timeoutMillis);
        return switch (call.kind) {
            case ADD -> admin.changeMembers(MemberRequest.add(addressesOf(requireNonNull(call.nodeId))), timeout);
            case REMOVE -> admin.changeMembers(MemberRequest.remove(requireNonNull(call.nodeId)), timeout);
            case LEAD -> admin.transferLeadership(requireNonNull(call.nodeId), timeout);
            case TRANSACTIONS -> admin.transactions();
            case ROLLBACK -> admin.rollBack(requireNonNull(call.transaction));
            case COPY -> {
                ContinuousBackup backup = node.part(ContinuousBackup.class);
                if (backup == null) {
                    throw new ReplicaException.Rejected(
                            "the leader has no continuous backup. Set lightraft.backup.to on all instances.");
                }
                backup.askForCopy();
                yield null;
            }
        };
    }
}
