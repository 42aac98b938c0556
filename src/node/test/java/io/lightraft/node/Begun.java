package io.lightraft.node;

import io.lightraft.node.api.state.StateMachine;
import io.lightraft.node.membership.ClusterBootstrap;
import io.lightraft.node.storage.DurableLog;
import io.lightraft.raft.api.ConfState;
import io.lightraft.raft.api.HardState;
import io.lightraft.raft.api.SnapshotMetadata;
import java.util.List;
import java.util.stream.LongStream;

/** Gives nodes the disk state of a cluster that is already bootstrapped, for tests that are not about bootstrap. */
final class Begun {

    static final HardState HARD_STATE = new HardState(ClusterBootstrap.FIRST_TERM, 0, ClusterBootstrap.FIRST_INDEX);

    private Begun() {}

    static StateMachine.AppliedPosition voters(int count) {
        return members(
                ConfState.ofVoters(LongStream.rangeClosed(1, count).boxed().toList()));
    }

    static StateMachine.AppliedPosition members(ConfState members) {
        return new StateMachine.AppliedPosition(ClusterBootstrap.FIRST_INDEX, ClusterBootstrap.FIRST_TERM, members);
    }

    /** Writes the bootstrap state to the log, unless the log already has entries. */
    static DurableLog log(DurableLog log) {
        if (log.lastIndex() == 0) {
            log.append(HARD_STATE, List.of());
            log.installSnapshot(
                    new SnapshotMetadata(ConfState.EMPTY, ClusterBootstrap.FIRST_INDEX, ClusterBootstrap.FIRST_TERM));
            log.sync();
        }
        return log;
    }
}
