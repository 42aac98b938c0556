package io.lightraft.embedded;

import io.lightraft.common.DaemonThreads;
import io.lightraft.common.NodeId;
import io.lightraft.common.RepeatedTask;
import io.lightraft.node.Replica;
import io.lightraft.node.api.Deadline;
import io.lightraft.node.api.Member;
import io.lightraft.node.api.MemberRequest;
import io.lightraft.node.api.NodeAddresses;
import io.lightraft.node.api.NodeRole;
import io.lightraft.node.api.ReplicaException;
import io.lightraft.node.api.ReplicaStatus;
import io.lightraft.node.api.ReplicaStatus.MemberStatus;
import io.lightraft.server.admin.ClusterAdmin;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Adds the nodes listed in {@code lightraft.nodes} to the cluster, and corrects their addresses. This is how a single
 * instance grows into a cluster. Only the leader does it, and it skips nodes that an operator has removed. A new member
 * gets no vote until it has all the data.
 *
 * <p>An embedded node can't ask to join as a server does, because an application has no {@code /admin}.
 */
final class ClusterGrowth implements AutoCloseable {

    /** The registry prefix that marks a node as removed by an operator. The node's index follows it. */
    static final String REMOVED = "removed/";

    private static final Logger log = LoggerFactory.getLogger(ClusterGrowth.class);
    private static final int POLL_SECONDS = 1;
    private static final int POLL_MILLIS = 100;
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    private final Replica<?> replica;
    private final ClusterAdmin admin;
    private final List<Member> configured;
    private final Supplier<Map<String, String>> registry;
    private final ScheduledExecutorService scheduler;

    /** The registry entries of the schema lock, as last seen. {@link #lockQueueChangedNanos} is when they last changed. */
    private Map<String, String> lockQueue = Map.of();

    private long lockQueueChangedNanos;

    /**
     * Starts checking the members once a second.
     *
     * @param registry supplies the cluster's registry: short texts by name
     */
    ClusterGrowth(
            NodeId node,
            Replica<?> replica,
            ClusterAdmin admin,
            List<Member> configured,
            Supplier<Map<String, String>> registry) {
        this.replica = replica;
        this.admin = admin;
        this.configured = configured;
        this.registry = registry;
        scheduler = Executors.newSingleThreadScheduledExecutor(new DaemonThreads(node, "members"));
        RepeatedTask.start(
                scheduler,
                this::growIfLeading,
                TimeUnit.SECONDS.toMillis(POLL_SECONDS),
                TimeUnit.SECONDS.toMillis(POLL_SECONDS));
    }

    private void growIfLeading() {
        ReplicaStatus status = replica.status();
        if (status.role() != NodeRole.LEADER || !status.ready()) {
            lockQueue = Map.of();
            return;
        }
        if (schemaChanges()) {
            return;
        }
        Map<NodeId, Member> members = status.members().stream()
                .map(MemberStatus::member)
                .collect(Collectors.toMap(Member::nodeId, member -> member));
        for (Member wanted : configured) {
            Member known = members.get(wanted.nodeId());
            boolean differs = known == null || !known.rpcAddress().equals(wanted.rpcAddress());
            if (differs
                    && !wanted.nodeId().equals(status.nodeId()) // the leader's own address can't change
                    && !registry.get().containsKey(REMOVED + wanted.nodeId())) {
                add(wanted);
                return; // one at a time
            }
        }
    }

    /**
     * Whether some instance holds or awaits the schema lock. Live instances renew their entries, so entries that stay
     * unchanged belong to dead ones.
     */
    private boolean schemaChanges() {
        Map<String, String> now = new HashMap<>(registry.get());
        now.keySet().removeIf(name -> !name.startsWith(ClusterLock.PREFIX));
        if (!now.equals(lockQueue)) {
            lockQueue = now;
            lockQueueChangedNanos = System.nanoTime();
        }
        long renewedWithin =
                TimeUnit.MILLISECONDS.toNanos((long) ClusterLock.MAX_MISSED_HEARTBEATS * ClusterLock.HEARTBEAT_MILLIS);
        return !now.isEmpty() && System.nanoTime() - lockQueueChangedNanos < renewedWithin;
    }

    /**
     * Waits while this node leads and other reachable nodes have no vote yet. A membership change ends open
     * transactions, and migrations don't retry.
     */
    void await(Duration timeout) {
        Deadline deadline = Deadline.in(timeout);
        while (isUnderWay() && !deadline.hasPassed()) {
            LockSupport.parkNanos(this, TimeUnit.MILLISECONDS.toNanos(POLL_MILLIS));
        }
    }

    private boolean isUnderWay() {
        ReplicaStatus status = replica.status();
        if (status.role() != NodeRole.LEADER) {
            return false;
        }
        Map<NodeId, MemberStatus> members = status.members().stream()
                .collect(Collectors.toMap(member -> member.member().nodeId(), member -> member));
        return configured.stream()
                .filter(wanted -> !registry.get().containsKey(REMOVED + wanted.nodeId()))
                .map(wanted -> members.get(wanted.nodeId()))
                .anyMatch(known -> known == null
                        || !known.voter() && !known.member().staysLearner() && Boolean.TRUE.equals(known.reachable()));
    }

    private void add(Member wanted) {
        try {
            admin.changeMembers(MemberRequest.add(addressesOf(wanted, configured)), TIMEOUT);
            log.info("added node {} at {} to the cluster", wanted.nodeId(), wanted.rpcAddress());
        } catch (ReplicaException e) {
            log.info("node {} can't be added yet: {}", wanted.nodeId(), e.getMessage());
        }
    }

    /**
     * Returns the addresses at which to add a node. An instance assumes that the others have its own http-port and
     * nc-port. Where that gives two nodes one address, as on loopback, the address is unknown and stays empty.
     */
    static NodeAddresses addressesOf(Member node, List<Member> configured) {
        return new NodeAddresses(
                node.nodeId(),
                ifUnique(node, configured, Member::clientAddress),
                node.rpcAddress(),
                ifUnique(node, configured, Member::httpAddress));
    }

    private static String ifUnique(Member node, List<Member> configured, Function<Member, String> address) {
        String own = address.apply(node);
        return configured.stream().map(address).filter(own::equals).count() > 1 ? "" : own;
    }

    @Override
    public void close() {
        scheduler.shutdownNow();
    }
}
