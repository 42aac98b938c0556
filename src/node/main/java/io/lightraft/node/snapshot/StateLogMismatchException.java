package io.lightraft.node.snapshot;

import io.lightraft.node.api.state.StateMachine;
import io.lightraft.node.membership.ClusterBootstrap;
import io.lightraft.raft.log.LogStorage;

/**
 * Thrown at the start when state and log don't belong together, because one of them was removed. Without its log a node
 * could vote twice in a term and overwrite entries that it has acknowledged; without its state it can't apply the entries
 * that follow. A node without both is blank, see {@link ClusterBootstrap}.
 */
public final class StateLogMismatchException extends RuntimeException {

    private StateLogMismatchException(String message) {
        super(message);
    }

    public static void check(StateMachine.AppliedPosition applied, LogStorage log) {
        if (ClusterBootstrap.isBlank(log.lastIndex(), applied)) {
            return;
        }
        if (applied.index() == 0) {
            throw new StateLogMismatchException(
                    "the database is empty or missing, but the Raft log has entries up to " + log.lastIndex()
                            + ". Restore the database file, or delete both so that the node is rebuilt from"
                            + " the others.");
        }
        boolean reaches = applied.index() <= log.lastIndex() && applied.index() >= log.firstIndex() - 1;
        if (!reaches || (applied.index() > 0 && log.term(applied.index()) != applied.term())) {
            throw new StateLogMismatchException("the database was applied up to entry " + applied.index() + " of term "
                    + applied.term() + ", which is not in this node's Raft log (entries " + log.firstIndex()
                    + " to "
                    + log.lastIndex()
                    + "). Restore the log, or delete both so that the node is rebuilt from the others. If no"
                    + " majority is running, keep the database: it may have the newest data.");
        }
    }
}
