package io.lightraft.sql.transaction.replay;

import io.lightraft.node.api.state.CommittedEntry;
import io.lightraft.sql.apply.SqliteStateMachine;
import io.lightraft.sql.command.Command;
import io.lightraft.sql.command.IdempotencyKey;
import io.lightraft.sql.connection.WriteGate;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

/** Follows the changes of those entries that have not waited for row and table locks. Thread-safe. */
public final class LocklessWrites {

    private final TableChanges changes;

    /** The keys of the COMMITs under way whose transactions have all their locks. */
    private final Set<IdempotencyKey> locking = ConcurrentHashMap.newKeySet();

    /** The index of the last entry that may have changed a row although another transaction had locked it. */
    private volatile long lastOvertaking;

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
        if (command instanceof Command.Transaction transaction
                && Command.Transaction.fitsAnyState(transaction.base())) {
            return;
        }
        if (mayChangeRows(command)) {
            lastOvertaking = entry.index(); // also with all its locks, as those on tables give way in a deadlock
        }
        if (!(command.key() != null && command instanceof Command.Transaction && locking.contains(command.key()))) {
            changes.willApply(entry, command);
        }
    }

    private static boolean mayChangeRows(Command command) {
        return !(command.onlyChangesPlans()
                || command instanceof Command.Part
                || command instanceof Command.HashContent
                || command instanceof Command.FailedWrite
                || command instanceof Command.Register);
    }

    /** Marks the present, before a transaction reads its first row. */
    Start start() {
        return new Start();
    }

    /**
     * Tells what has come between the start of a write set and its COMMIT. The answers hold while the caller has the write
     * lock, under which all entries but other write sets are applied.
     */
    final class Start {

        private final SqliteStateMachine machine = changes.machine();
        private final long index = machine.appliedIndex();
        private final int generation = machine.writeGate().generation();

        /** Whether the schema may have changed, and the nodes would not notice: they don't compare definitions. */
        boolean needsCheckOnLeader() {
            WriteGate gate = machine.writeGate();
            return !gate.areCompatible(generation, gate.generation());
        }

        /** Returns the base for an entry that the leader has not checked. */
        long base() {
            return lastOvertaking <= index ? Command.Transaction.LOCKED_BASE : Command.Transaction.ANY_BASE;
        }
    }

    TableChanges changes() {
        return changes;
    }
}
