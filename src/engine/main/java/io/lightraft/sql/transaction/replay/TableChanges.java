package io.lightraft.sql.transaction.replay;

import io.lightraft.node.api.state.CommittedEntry;
import io.lightraft.sql.analysis.CommandWrites;
import io.lightraft.sql.analysis.StatementAnalysis;
import io.lightraft.sql.analysis.TableSet;
import io.lightraft.sql.apply.SqliteStateMachine;
import io.lightraft.sql.command.Command;
import io.lightraft.sql.command.RecordedStatement;
import io.lightraft.sql.command.Settings;
import io.lightraft.sql.text.SqlText;
import java.util.Collection;
import java.util.Map;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;

/**
 * Knows which tables the applied entries may have changed, and when. The apply worker only hands the entries over, before
 * it commits them. Their statements are analyzed by whoever asks. Thread-safe.
 */
public final class TableChanges {

    /** A longer entry, or one that many others are waiting behind, counts as a change of every table. */
    private static final int MAX_ENTRY_BYTES = 16 << 10;

    private static final int MAX_UNANALYZED = 256;

    private record Entry(long index, Command command) {}

    private final SqliteStateMachine machine;
    private final BooleanSupplier isNeeded;
    private final BlockingQueue<Entry> unanalyzed = new ArrayBlockingQueue<>(MAX_UNANALYZED);
    /** The index of the last entry that was not analyzed, and so may have changed any table. */
    private volatile long allChangedAt;

    /** The index of the last entry that changed each table. */
    private final Map<String, Long> changedAt = new ConcurrentHashMap<>();

    /** The index of the last analyzed entry whose tables could not be told. Guarded by this. */
    private long unknownChangedAt;

    /** @param isNeeded whether any transaction is open */
    public TableChanges(SqliteStateMachine machine, BooleanSupplier isNeeded) {
        this.machine = machine;
        this.isNeeded = isNeeded;
    }

    /** Called by the apply worker, before readers can see the entry's changes. */
    public void willApply(CommittedEntry entry, Command command) {
        if (command instanceof Command.Part
                || command instanceof Command.HashContent
                || command instanceof Command.Prebuild
                || command instanceof Command.Register) {
            return;
        }
        if (command instanceof Command.Transaction transaction
                && isNeeded.getAsBoolean()
                && noteRowsOf(transaction, entry.index())) {
            return;
        }
        boolean hasStatements = command instanceof Command.Write || command instanceof Command.Transaction;
        boolean isWorthAnalyzing =
                hasStatements && entry.command().remaining() <= MAX_ENTRY_BYTES && isNeeded.getAsBoolean();
        if (!isWorthAnalyzing || !unanalyzed.offer(new Entry(entry.index(), command))) {
            allChangedAt = entry.index();
            unanalyzed.clear();
            changedAt.clear(); // which forgets dropped tables too
        }
    }

    /** Returns whether it has only rows, which name their tables and so need no analysis. */
    private boolean noteRowsOf(Command.Transaction transaction, long index) {
        for (RecordedStatement statement : transaction.statements()) {
            if (statement.rows().isEmpty()) {
                return false;
            }
            noteChange(statement.rows().get().tables(), index);
        }
        return true;
    }

    private void noteChange(Collection<String> tables, long index) {
        tables.forEach(table -> changedAt.merge(table, index, Math::max));
    }

    SqliteStateMachine machine() {
        return machine;
    }

    long appliedIndex() {
        return machine.appliedIndex();
    }

    /** Whether an entry after that index may have changed one of the tables. Counts those that are being applied. */
    synchronized boolean changedSince(long index, TableSet tables) {
        for (Entry entry = unanalyzed.poll(); entry != null; entry = unanalyzed.poll()) {
            analyze(entry);
        }
        if (tables.isAll() || unknownChangedAt > index) {
            return true;
        }
        for (String table : tables.names()) {
            if (changedAt.getOrDefault(table, 0L) > index) {
                return true;
            }
        }
        return allChangedAt > index; // last, as the tables may have been cleared meanwhile
    }

    private void analyze(Entry entry) {
        CommandWrites writes =
                new CommandWrites(machine.analyzer(), machine.writeGate().generation());
        writes.add(entry.command);
        TableSet written = writes.tables();
        if (written.isAll()) {
            unknownChangedAt = entry.index;
        } else {
            noteChange(written.names(), entry.index);
        }
    }

    public StatementAnalysis analysis(Settings settings, SqlText text) {
        return machine.analyzer().analyze(machine.writeGate().generation(), settings, text);
    }
}
