package io.lightraft.app.meter;

import io.lightraft.common.NodeId;
import io.lightraft.node.api.Fault;
import io.lightraft.node.api.NodeRole;
import io.lightraft.node.api.ReplicaStatus;
import io.lightraft.node.api.ReplicaStatus.MemberStatus;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.binder.MeterBinder;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.ToDoubleFunction;
import org.jspecify.annotations.Nullable;

/** Metrics of a replica's state in the cluster. A scrape asks the raft loop once for all of them. */
public final class ReplicaMeters implements MeterBinder {

    /** How long a status is reused: longer than a scrape takes, shorter than the time between scrapes. */
    private static final long FRESH_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

    private final Supplier<ReplicaStatus> source;
    private final Set<NodeId> shownPeers = new HashSet<>();
    private @Nullable ReplicaStatus status;
    private long askedAtNanos;

    public ReplicaMeters(Supplier<ReplicaStatus> source) {
        this.source = source;
    }

    @Override
    public void bindTo(MeterRegistry registry) {
        for (NodeRole role : NodeRole.values()) {
            gauge(
                    registry,
                    "lightraft.raft.role",
                    Tags.of("role", role.name().toLowerCase(Locale.ROOT)),
                    "1 for the node's current Raft role, 0 for the others",
                    now -> now.role() == role ? 1 : 0);
        }
        gauge(
                registry,
                "lightraft.ready",
                "1 if the node has caught up and serves requests",
                now -> now.ready() ? 1 : 0);
        for (Fault fault : EnumSet.complementOf(EnumSet.of(Fault.NONE))) {
            gauge(
                    registry,
                    "lightraft.fault",
                    Tags.of("cause", fault.label()),
                    "1 for what is wrong with the node, 0 for the other causes",
                    now -> now.condition().fault() == fault ? 1 : 0);
        }
        gauge(
                registry,
                "lightraft.clock.offset.seconds",
                "How far the node's clock is ahead of the median of the voters' clocks",
                now -> now.condition().clockOffsetMillis() / 1000.0);
        gauge(registry, "lightraft.raft.term", "Current Raft term", ReplicaStatus::term);
        gauge(
                registry,
                "lightraft.raft.commit.index",
                "Index of the last committed log entry",
                ReplicaStatus::commitIndex);
        gauge(
                registry,
                "lightraft.raft.applied.index",
                "Index of the last log entry applied on this node",
                ReplicaStatus::lastApplied);
        gauge(
                registry,
                "lightraft.raft.waiting.writers",
                "On the leader: number of writers waiting for a transaction's write lock",
                now -> now.counts().waitingWriters());
        counter(
                registry,
                "lightraft.raft.leader.changes",
                "Number of leader or term changes seen by this node",
                now -> now.counts().leaderChanges());
        counter(
                registry,
                "lightraft.snapshots.installed",
                "Number of snapshots installed from other nodes",
                now -> now.counts().snapshotsInstalled());
        now(registry);
    }

    private void gauge(MeterRegistry registry, String name, String description, ToDoubleFunction<ReplicaStatus> value) {
        gauge(registry, name, Tags.empty(), description, value);
    }

    private void gauge(
            MeterRegistry registry, String name, Tags tags, String description, ToDoubleFunction<ReplicaStatus> value) {
        Gauge.builder(name, this, meters -> value.applyAsDouble(meters.now(registry)))
                .tags(tags)
                .description(description)
                .register(registry);
    }

    private void counter(
            MeterRegistry registry, String name, String description, ToDoubleFunction<ReplicaStatus> value) {
        FunctionCounter.builder(name, this, meters -> value.applyAsDouble(meters.now(registry)))
                .description(description)
                .register(registry);
    }

    private synchronized ReplicaStatus now(MeterRegistry registry) {
        ReplicaStatus known = status;
        if (known == null || System.nanoTime() - askedAtNanos > FRESH_NANOS) {
            known = source.get();
            status = known;
            askedAtNanos = System.nanoTime();
            for (MemberStatus member : known.members()) {
                NodeId peer = member.member().nodeId();
                if (!peer.equals(known.nodeId()) && shownPeers.add(peer)) {
                    show(registry, peer);
                }
            }
        }
        return known;
    }

    /** Registers the gauges of a peer. They stay if the peer leaves the cluster, and then report NaN. */
    private void show(MeterRegistry registry, NodeId peer) {
        Tags tags = Tags.of("peer", peer.toString());
        gauge(
                registry,
                "lightraft.raft.peer.reachable",
                tags,
                "1 if the node is connected to the peer",
                now -> of(now, peer, member -> member.reachable() == null ? null : member.reachable() ? 1 : 0));
        gauge(
                registry,
                "lightraft.raft.peer.lag.entries",
                tags,
                "On the leader: number of log entries by which the peer is behind",
                now -> of(now, peer, MemberStatus::lag));
    }

    private static double of(ReplicaStatus status, NodeId peer, Function<MemberStatus, @Nullable Number> value) {
        return status.members().stream()
                .filter(member -> member.member().nodeId().equals(peer))
                .map(value)
                .mapToDouble(known -> known == null ? Double.NaN : known.doubleValue())
                .findFirst()
                .orElse(Double.NaN);
    }
}
