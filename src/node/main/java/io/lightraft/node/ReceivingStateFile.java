package io.lightraft.node;

import io.lightraft.node.api.state.StateFile;
import io.lightraft.node.api.state.StateMachine;
import io.lightraft.node.health.StateRecord;
import java.io.IOException;
import java.nio.file.Path;

/** The state's file for those who replace it by another node's. Every such replacement goes on record first. */
record ReceivingStateFile(StateFile state, StateRecord record) implements StateFile {

    @Override
    public StateMachine.AppliedPosition replaceWith(Path copy) throws IOException {
        record.beforeReplacing(state);
        return state.replaceWith(copy);
    }

    @Override
    public StateMachine.AppliedPosition copyTo(Path target) throws IOException {
        return state.copyTo(target);
    }

    @Override
    public StateMachine.AppliedPosition inspect(Path copy) throws IOException {
        return state.inspect(copy);
    }

    @Override
    public boolean makeDurable() {
        return state.makeDurable();
    }

    @Override
    public long durableIndex() {
        return state.durableIndex();
    }
}
