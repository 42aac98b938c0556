package io.lightraft.sql.transaction.replay;

import io.lightraft.node.api.state.CommittedEntry;
import io.lightraft.sql.command.Command;
import io.lightraft.sql.command.IdempotencyKey;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

/** Follows the changes of those entries that have not waited for row and table locks. Thread-safe. */
public final class LocklessWrites {

    private final TableChanges changes;

    /** The keys of the COMMITs under way whose transactions have all their locks. */
    private final Set<IdempotencyKey> locking = ConcurrentHashMap.newKeySet();

    /** @param changes must get its entries from nobody else */
    public LocklessWrites(TableChanges changes) {
        this.changes = changes;
    }

    /** Leaves out the entry of a COMMIT, which is applied or given up when its outcome is known. */
    public void leaveOut(IdempotencyKey key, CompletableFuture<?> outcome) {
        locking.add(key);
        outcome.whenComplete((results, failure) -> locking.remove(key));
    }

    /** See {@link TableChanges#willApply}. */
    public void willApply(CommittedEntry entry, Command command) {
        boolean hasLocks = command instanceof Command.Transaction transaction
                && (transaction.base() == Command.Transaction.ANY_BASE
                        || (transaction.key() != null && locking.contains(transaction.key())));
        if (!hasLocks) {
            changes.willApply(entry, command);
        }
    }

    TableChanges changes() {
        return changes;
    }
}
