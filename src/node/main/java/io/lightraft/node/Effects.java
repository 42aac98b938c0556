package io.lightraft.node;

import io.lightraft.node.health.Healing;
import io.lightraft.node.health.NodeHealth;
import io.lightraft.node.health.Starvation;
import io.lightraft.node.membership.ClusterBootstrap;
import io.lightraft.node.membership.PeerStreams;
import io.lightraft.node.membership.RemovedNodes;
import io.lightraft.node.poison.PoisonEntry;
import io.lightraft.node.poison.RunawayEntry;
import io.lightraft.node.snapshot.FollowerCatchUp;
import io.lightraft.raft.api.Message;

/**
 * The side effects that a {@link ReplicaCore} asks for: sending, storing and applying. None of these methods blocks.
 */
public interface Effects
        extends ClusterBootstrap.Effects,
                Healing.Effects,
                NodeHealth.Effects,
                Starvation.Effects,
                FollowerCatchUp.Effects,
                RemovedNodes.Effects,
                PeerStreams.Effects,
                PoisonEntry.Effects,
                RunawayEntry.Effects {

    /** Writes to the log, in order. The responses are sent when the write is durable. */
    void store(Message.StorageAppend append);

    /** Applies entries, in order. The results come back through {@link ReplicaCore#applied}. */
    void apply(Message.StorageApply apply);
}
