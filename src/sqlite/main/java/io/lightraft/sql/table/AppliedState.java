package io.lightraft.sql.table;

import io.lightraft.common.DroppedWrites;
import io.lightraft.node.api.state.StateMachine.AppliedPosition;
import io.lightraft.raft.api.ConfState;

/**
 * The single row of {@code _lightraft_state}: the last applied entry, and the running hash up to it.
 *
 * @param logClockMillis the log's clock, which the entries' timestamps advance; see {@link IdempotencyStore#advance}
 * @param lastInsertRowid what last_insert_rowid() returned after the last command
 * @param rowsAffected what changes() returned after the last command
 * @param lastSqlIndex the index of the last entry with statements, on which an interactive transaction is based
 * @param runningHash a hash of the outcomes of all entries; see {@link RunningHash}
 * @param dropped it is kept in the registry, as it rarely changes
 */
public record AppliedState(
        long index,
        long term,
        ConfState confState,
        long logClockMillis,
        long lastInsertRowid,
        long rowsAffected,
        long lastSqlIndex,
        long runningHash,
        DroppedWrites dropped) {

    /** Returns a copy of this state, moved to the log position where a cluster begins. */
    public AppliedState at(AppliedPosition beginning, long hash) {
        return new AppliedState(
                beginning.index(),
                beginning.term(),
                beginning.confState(),
                logClockMillis,
                lastInsertRowid,
                rowsAffected,
                lastSqlIndex,
                hash,
                dropped);
    }
}
