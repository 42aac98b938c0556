package io.lightraft.sql;

import io.lightraft.common.NodeId;
import io.lightraft.node.api.NodeRole;
import io.lightraft.node.api.ReplicaStatus;
import io.lightraft.node.api.Replicator;
import io.lightraft.node.api.WriteLock;
import io.lightraft.node.api.state.CommittedEntry;
import io.lightraft.node.api.state.EntryHeader;
import io.lightraft.node.api.state.StateMachine.AppliedPosition;
import io.lightraft.raft.api.ConfState;
import io.lightraft.sql.apply.SqliteStateMachine;
import io.lightraft.sql.command.StatementResult;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongFunction;

/** Stands in for the cluster during a {@link LeaderWarmUp}: it leads, and applies each command at once. For one client. */
final class ScratchLog implements Replicator<List<StatementResult>> {

    static final NodeId LEADER = NodeId.of(0);

    private static final long TERM = 1;

    private final UUID incarnation = UUID.randomUUID();
    private final SqliteStateMachine machine;

    /** @param machine must be empty */
    ScratchLog(SqliteStateMachine machine) {
        this.machine = machine;
        machine.bootstrap(new AppliedPosition(1, TERM, ConfState.ofVoters(List.of(LEADER.raftId()))));
    }

    @Override
    public CompletableFuture<List<StatementResult>> propose(byte[] command, Duration timeout) {
        return apply(command);
    }

    private synchronized CompletableFuture<List<StatementResult>> apply(byte[] command) {
        long index = machine.appliedIndex() + 1;
        EntryHeader header =
                new EntryHeader(EntryHeader.FORMAT_VERSION, System.currentTimeMillis(), index, incarnation, index);
        CommittedEntry entry = new CommittedEntry(index, TERM, header, ByteBuffer.wrap(command), null);
        return CompletableFuture.completedFuture(machine.apply(List.of(entry)).get(0));
    }

    @Override
    public CompletableFuture<Long> readIndex(Duration timeout) {
        return CompletableFuture.completedFuture(machine.appliedIndex());
    }

    @Override
    public CompletableFuture<WriteLock<List<StatementResult>>> lockWrites(Duration timeout) {
        return CompletableFuture.completedFuture(new Lock());
    }

    @Override
    public ReplicaStatus status() {
        long index = machine.appliedIndex();
        return new ReplicaStatus(
                LEADER,
                NodeRole.LEADER,
                TERM,
                LEADER,
                index,
                index,
                index,
                /* firstLogIndex= */ 1,
                /* snapshotIndex= */ 0,
                /* ready= */ true,
                /* failure= */ null,
                /* impediment= */ null,
                /* clocks= */ null,
                ReplicaStatus.Counts.NONE,
                List.of());
    }

    private final class Lock implements WriteLock<List<StatementResult>> {

        private volatile boolean isOver;

        @Override
        public long term() {
            return TERM;
        }

        @Override
        public CompletableFuture<List<StatementResult>> append(byte[] command, boolean last) {
            if (last) {
                release();
            }
            return apply(command);
        }

        @Override
        public List<CompletableFuture<List<StatementResult>>> appendAll(List<LongFunction<byte[]>> commands) {
            return commands.stream()
                    .map(command -> append(command.apply(machine.appliedIndex()), /* last= */ true))
                    .toList();
        }

        @Override
        public CompletableFuture<Optional<WriteLock<List<StatementResult>>>> lockNext() {
            return CompletableFuture.completedFuture(Optional.empty());
        }

        @Override
        public boolean isContended() {
            return false;
        }

        @Override
        public boolean isOver() {
            return isOver;
        }

        @Override
        public void release() {
            isOver = true;
        }
    }
}
