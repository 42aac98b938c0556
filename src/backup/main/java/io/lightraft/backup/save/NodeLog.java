package io.lightraft.backup.save;

import io.lightraft.node.Replica;
import io.lightraft.node.storage.DurableLog;
import io.lightraft.raft.api.Entry;
import io.lightraft.sql.apply.SqliteStateMachine;
import java.io.IOException;
import java.util.List;
import java.util.OptionalInt;

/** The log of a running node, as the backup reads it. */
record NodeLog(Replica<?> replica, DurableLog log, SqliteStateMachine state) implements AppliedLog {

    @Override
    public long firstIndex() {
        return log.firstIndex();
    }

    @Override
    public long appliedIndex() {
        return replica.appliedIndex();
    }

    @Override
    public long alteredFrom(long index) {
        return Math.min(replica.maintenance().failedFrom(index), state.alteredFrom(index));
    }

    @Override
    public OptionalInt outcomeOf(long index) {
        return state.outcomeOf(index);
    }

    @Override
    public List<Entry> read(long low, long high, long maxBytes) throws IOException {
        return log.read(low, high, maxBytes);
    }
}
