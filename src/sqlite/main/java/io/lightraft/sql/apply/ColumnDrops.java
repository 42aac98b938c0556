package io.lightraft.sql.apply;

import io.lightraft.sql.apply.CommandExecutor.TransactionLost;
import io.lightraft.sql.command.Command;
import io.lightraft.sql.command.RecordedStatement;
import io.lightraft.sql.command.Rules;
import io.lightraft.sql.command.SqlErrors;
import io.lightraft.sql.command.StatementResult;
import io.lightraft.sql.connection.Cleanup;
import io.lightraft.sql.connection.WriteConnection;
import io.lightraft.sql.schema.SchemaObject;
import io.lightraft.sql.schema.SchemaReader;
import io.lightraft.sql.text.SchemaText;
import io.lightraft.sql.text.SqlText;
import java.sql.SQLException;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.locks.Lock;
import org.sqlite.SQLiteCommitListener;

/**
 * Runs a transaction that only drops a column without SQLite's statement journal. Within a transaction, SQLite copies
 * the whole table to that journal, which nearly doubles the time and the disk space. So the entry takes three commits:
 *
 * <ol>
 *   <li>A {@link DropNote} stores the entry.
 *   <li>The statement runs in auto-commit mode.
 *   <li>The entry is applied without its statement, and the note is removed.
 * </ol>
 *
 * <p>After the second, the file is ahead of its applied index. Nobody may see that: no copy begins meanwhile, the entry
 * can't be cancelled any more, and after a crash it is completed as the file is opened. Confined to the apply worker.
 */
final class ColumnDrops {

    private final OpenDatabase database;
    private final EntryRunner entries;
    private final RunningEntry running;
    private boolean areCopiesBlocked;

    ColumnDrops(OpenDatabase database, EntryRunner entries, RunningEntry running) {
        this.database = database;
        this.entries = entries;
        this.running = running;
    }

    /** Whether an entry is a transaction with only a DROP COLUMN. Applying it must call {@link DropNote#remove}. */
    static boolean isColumnDrop(DecodedEntry work, OpenDatabase database) {
        return work.affectsLaterEntries()
                && work.heads().size() == 1
                && work.parts() == null
                && work.command() instanceof Command.Transaction
                && new Rules(database.rulesVersion()).dropsColumnsInAutoCommitMode()
                && tableOf(work).isPresent();
    }

    /** For a column drop, blocks new copies until the result is closed. Does nothing if a copy is running. */
    Cleanup blockCopies(DecodedEntry work) {
        Lock copies = database.lockAgainstCopies();
        if (!isColumnDrop(work, database) || !copies.tryLock()) {
            return () -> {};
        }
        areCopiesBlocked = true;
        return () -> {
            areCopiesBlocked = false;
            copies.unlock();
        };
    }

    /**
     * Runs the statement of a column drop, if {@link #blockCopies} has taken the lock.
     * Call it in a new transaction, which it ends. The caller then applies the entry as usual.
     */
    void runAhead(DecodedEntry work) throws SQLException {
        boolean mayRun = areCopiesBlocked && !isAhead() && wouldCommit(work);
        database.writer().rollback();
        running.start(work, null);
        if (mayRun) {
            noteAndRun(work);
        }
        work.skipStatements(isAhead());
        if (work.skipsStatements()) {
            running.forbidCancelling();
        }
    }

    /** Whether the column of the next entry is already gone. */
    boolean isAhead() throws SQLException {
        Optional<DropNote> note = DropNote.read(database.writer());
        return note.isPresent()
                && note.get().entry().index() == database.state().index() + 1
                && !note.get()
                        .definition()
                        .equals(definition(entries.decode(note.get().entry())));
    }

    /** Whether the entry succeeds if its statement does. The change feed could still undo that. */
    private boolean wouldCommit(DecodedEntry work) throws SQLException {
        work.skipStatements(true);
        try {
            return Objects.requireNonNull(entries.execute(work, database.state()))
                            .ran()
                    && !database.executor().feed().isWatching()
                    && !definition(work).isEmpty();
        } catch (TransactionLost e) {
            return false;
        }
    }

    /** If the statement fails, it runs again with its entry, which so gets the result that all nodes report. */
    private void noteAndRun(DecodedEntry work) throws SQLException {
        WriteConnection writer = database.writer();
        writer.begin();
        new DropNote(work.entry(), definition(work)).write(writer);
        writer.commit();

        long startNanos = System.nanoTime();
        database.executor()
                .start(transactionOf(work).session(), database.state().lastInsertRowid());
        running.start(work, writer);
        SQLiteCommitListener showing = new Showing(database, work.entry().index());
        writer.connection().addCommitListener(showing);
        StatementResult result;
        try {
            result = database.executor().runInAutoCommitMode(statementOf(work));
        } finally {
            running.stopInterrupts();
            writer.connection().removeCommitListener(showing);
            work.ran(0, System.nanoTime() - startNanos);
        }
        if (result instanceof StatementResult.Failed failed && failed.code() == SqlErrors.FULL) {
            throw StatementErrors.diskFull();
        }
        database.readSchemaAnew();
    }

    /** A snapshot that doesn't wait for the entry sees the new table from its statement's own commit on. */
    private record Showing(OpenDatabase database, long index) implements SQLiteCommitListener {
        @Override
        public void onCommit() {
            database.willShow(index);
        }

        @Override
        public void onRollback() {
            // Nothing has changed.
        }
    }

    /** Returns the present definition of the entry's table; empty if there is no such table. */
    private String definition(DecodedEntry work) throws SQLException {
        SchemaObject table = SchemaReader.of(database.writer().connection())
                .findTable(tableOf(work).orElseThrow());
        return table == null ? "" : table.sql();
    }

    private static Optional<String> tableOf(DecodedEntry work) {
        return SchemaText.tableThatLosesColumn(
                SqlText.parse(statementOf(work).statement().sql()));
    }

    private static RecordedStatement statementOf(DecodedEntry work) {
        return transactionOf(work).statements().iterator().next();
    }

    private static Command.Transaction transactionOf(DecodedEntry work) {
        return (Command.Transaction) Objects.requireNonNull(work.command());
    }
}
