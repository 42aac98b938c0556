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
            throw new StateLogMismatchException("the database is empty, or was removed, while the raft log beside it"
                    + " reaches up to entry " + log.lastIndex()
                    + ". Put the database back, or remove both: then the node is rebuilt from the others.");
        }
        boolean reaches = applied.index() <= log.lastIndex() && applied.index() >= log.firstIndex() - 1;
        if (!reaches || (applied.index() > 0 && log.term(applied.index()) != applied.term())) {
            throw new StateLogMismatchException("the database was applied up to entry " + applied.index() + " of term "
                    + applied.term() + ", which is not in the raft log beside it (entries " + log.firstIndex() + " to "
                    + log.lastIndex()
                    + "). Put the log back, or remove both: then the node is rebuilt from the others, if a majority of them"
                    + " runs. If not, keep the database: it may have the newest data.");
        }
    }
}
