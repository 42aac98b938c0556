package io.lightraft.node;

import io.lightraft.node.health.NodeHealth;
import io.lightraft.node.lease.ReadLeases;
import io.lightraft.node.read.LinearizableReads;
import io.lightraft.node.snapshot.FollowerCatchUp;
import io.lightraft.raft.api.Message;
import io.lightraft.raft.api.ReadState;
import io.lightraft.raft.api.Ready;

/** Passes the output of the consensus core to the parts of the replica that act on it. Owned by the raft loop. */
final class ReadyDispatcher {

    private final LinearizableReads reads;
    private final ReadLeases leases;
    private final NodeHealth health;
    private final FollowerCatchUp catchUp;
    private final Effects effects;

    ReadyDispatcher(
            LinearizableReads reads, ReadLeases leases, NodeHealth health, FollowerCatchUp catchUp, Effects effects) {
        this.reads = reads;
        this.leases = leases;
        this.health = health;
        this.catchUp = catchUp;
        this.effects = effects;
    }

    void handOut(Ready output) {
        leases.publish(output.messages());
        for (ReadState state : output.readStates()) {
            reads.confirmed(state.context(), state.index());
        }
        for (Message message : output.messages()) {
            if (message instanceof Message.StorageAppend append) {
                health.handedOut(append);
                effects.store(append);
            } else if (message instanceof Message.StorageApply apply) {
                reads.handedOut(apply.entries());
                effects.apply(apply);
            } else if (message instanceof Message.InstallSnapshot install) {
                catchUp.send(install);
            } else {
                effects.send(message.to(), leases.frameOf(message));
            }
        }
    }
}
