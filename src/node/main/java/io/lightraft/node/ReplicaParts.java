package io.lightraft.node;

import io.lightraft.node.api.state.StateMachine;
import io.lightraft.node.health.Quarantine;
import io.lightraft.node.snapshot.Snapshots;
import io.lightraft.node.storage.DurableLog;
import io.lightraft.node.transport.Transport;

/**
 * What a {@link Replica} is given to work with.
 *
 * @param durableLog closed with the replica
 * @param transport not started yet, or started with the replica afterwards; closed with it
 * @param snapshots closed with the replica
 */
public record ReplicaParts<R>(
        StateMachine<R> stateMachine,
        Quarantine quarantine,
        DurableLog durableLog,
        Transport transport,
        Snapshots snapshots) {}
