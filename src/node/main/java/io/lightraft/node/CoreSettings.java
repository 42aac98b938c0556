package io.lightraft.node;

import io.lightraft.node.api.ReplicaConfig;
import io.lightraft.node.api.state.StateMachine;
import io.lightraft.raft.api.RaftConfig;

/** Derives the settings of the consensus core from the node's settings. */
final class CoreSettings {

    private CoreSettings() {}

    /**
     * Returns the core's production settings.
     *
     * @param applied the state that the core continues from
     * @param seed the seed for randomizing election timeouts
     */
    static RaftConfig of(ReplicaConfig config, StateMachine.AppliedPosition applied, long seed) {
        return RaftConfig.production(
                config.raftId(),
                config.electionTimeoutTicks(),
                config.heartbeatTicks(),
                applied.index(),
                applied.confState(),
                seed);
    }
}
