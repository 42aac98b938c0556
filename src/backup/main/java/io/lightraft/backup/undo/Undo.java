package io.lightraft.backup.undo;

import io.lightraft.backup.restore.Restore;
import io.lightraft.backup.restore.Target;
import io.lightraft.backup.store.api.PlaceException;
import io.lightraft.backup.undo.UndoPlan.Upkeep;
import io.lightraft.node.api.state.CommittedEntry;
import io.lightraft.sql.apply.DatabaseCopies;
import io.lightraft.sql.apply.DetachedState;
import io.lightraft.sql.apply.EntryStatements;
import io.lightraft.sql.apply.EntryStatements.Outcome;
import io.lightraft.sql.command.Command;
import io.lightraft.sql.command.SqlErrors;
import io.lightraft.sql.command.Statement;
import io.lightraft.sql.command.StatementResult;
import io.lightraft.sql.connection.ClusterLimits;
import io.lightraft.sql.text.AsciiCase;
import io.lightraft.sql.text.SqlHead;
import io.lightraft.sql.text.WrittenSql;
import io.lightraft.sql.transaction.TransactionLimits;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Writes the script that reverses one entry of a backup's log, or one statement of it. Not thread-safe. */
public final class Undo {

    /** Instead of a statement's number: all statements of the entry. */
    public static final int WHOLE_ENTRY = 0;

    private static final int MAX_LISTED_STATEMENTS = 20;
    private static final long MIB = 1 << 20;

    /** How many entries may come between a heavy write and the transaction that the leader makes of it. */
    private static final int MAX_ENTRIES_UNTIL_RERUN = 10_000;

    /** What applying an entry to the state before it has shown. */
    private record Replay(CommittedEntry entry, Statements statements, Outcome outcome) {}

    private final BackupLog log;
    private final Path scratch;
    private final Path before;
    private final Path after;

    /** Prepares to work in a directory with space for two copies of the database. */
    public Undo(BackupLog log, Path scratch) {
        this.log = log;
        this.scratch = scratch;
        before = scratch.resolve("before.sqlite");
        after = scratch.resolve("after.sqlite");
    }

    /**
     * Writes the script.
     *
     * @param statement the position of the statement in the entry, from 1, or {@link #WHOLE_ENTRY}
     * @param except the tables to leave alone
     * @return a summary for the user, in lines
     * @throws IOException if the entry changed nothing, or can't be undone; nothing has been written then
     */
    public List<String> write(long index, int statement, List<String> except, OutputStream out) throws IOException {
        try {
            CommittedEntry entry = log.entry(index);
            Schema newest = newestSchema(index);
            Replay replay = replayOrItsRerun(entry, statement);
            replay.statements().checkReversible(replay.entry().index(), replay.outcome());
            if (statement != WHOLE_ENTRY && replay.statements().count > 1) {
                narrowStates(replay.entry(), statement);
            }
            return writeScript(replay.entry(), replay.statements(), newest, except, out);
        } catch (SQLException e) {
            throw new IOException("can't compare the states around entry " + index + ": " + SqlErrors.message(e), e);
        }
    }

    /** A write that was too heavy changed nothing itself. Its changes are in the entry that reran it. */
    private Replay replayOrItsRerun(CommittedEntry entry, int statement) throws IOException {
        Replay replay = replay(entry, statement);
        if (replay.outcome() != Outcome.TOO_HEAVY || statement != WHOLE_ENTRY) {
            return replay;
        }
        CommittedEntry rerun = findRerun(entry);
        log.remarks()
                .add("Entry " + entry.index() + " exceeded the work limit (steps), and was rerun as entry "
                        + rerun.index() + ".");
        return replay(rerun, statement);
    }

    /** Restores the states before and after an entry. */
    private Replay replay(CommittedEntry entry, int statement) throws IOException {
        log.restore(Target.index(entry.index() - 1), before);
        Statements statements = new Statements(statement);
        try (DetachedState state = copyOfBefore()) {
            return new Replay(entry, statements, state.apply(entry, statements));
        }
    }

    /** Moves the two states to just before and after one statement of the entry. */
    private void narrowStates(CommittedEntry entry, int statement) throws IOException {
        try (DetachedState state = copyOfBefore()) {
            state.applyFirst(entry, statement);
        }
        try (DetachedState state = DetachedState.open(before)) {
            state.applyFirst(entry, statement - 1);
        }
    }

    private DetachedState copyOfBefore() throws IOException {
        DatabaseCopies.delete(after);
        DatabaseCopies.checkDiskSpace(Files.size(before), scratch);
        return DetachedState.open(Files.copy(before, after));
    }

    private CommittedEntry findRerun(CommittedEntry heavy) throws IOException {
        Set<String> wanted = texts(BackupLog.command(heavy));
        long last = Math.min(log.branch().lastIndex(), heavy.index() + MAX_ENTRIES_UNTIL_RERUN);
        for (long index = heavy.index() + 1; index <= last && !wanted.isEmpty(); index++) {
            CommittedEntry entry = log.entry(index);
            if (BackupLog.command(entry) instanceof Command.Transaction rerun
                    && texts(rerun).containsAll(wanted)) {
                return entry;
            }
        }
        throw nothingChanged(heavy.index(), Outcome.TOO_HEAVY);
    }

    private static Set<String> texts(Command command) {
        Set<String> texts = new HashSet<>();
        command.forEachStatement(statement -> texts.add(StatementText.whole(statement)));
        return texts;
    }

    private static IOException nothingChanged(long index, Outcome outcome) {
        String reason = switch (outcome) {
            case TOO_HEAVY -> ": it exceeded the work limit (steps), and may have been rerun as a later entry";
            case REPEATED -> ": it repeats an earlier write with the same idempotency key";
            case ROLLED_BACK -> ": it failed and was rolled back";
            case APPLIED, LOADED -> " that can be undone";
        };
        return new IOException(
                "entry " + index + " changed nothing" + reason + ". Find the right index with backups --search");
    }

    /** Returns the backup's newest schema, or null if the entry and the log after it can't have changed the schema. */
    private @Nullable Schema newestSchema(long index) throws IOException, SQLException {
        try {
            if (!schemaMayChangeFrom(index)) {
                return null;
            }
            log.restore(Target.NEWEST, after);
            return Schema.read(after);
        } catch (IOException e) {
            PlaceException.throwIfTemporary(e);
            log.remarks()
                    .add("The script will fail if the schema has changed since the entry, because the newest state"
                            + " can't be restored: " + e.getMessage());
            return null;
        } finally {
            DatabaseCopies.delete(after);
        }
    }

    private boolean schemaMayChangeFrom(long first) throws IOException {
        long last = log.branch().lastIndex();
        if (log.branch().lastContiguousIndex(first) < last) {
            return true;
        }
        for (long index = first; index <= last; index++) {
            if (mayChangeSchema(BackupLog.command(log.entry(index)))) {
                return true;
            }
        }
        return false;
    }

    private static boolean mayChangeSchema(Command command) {
        if ((command instanceof Command.Assembled whole && !whole.onlyDrops()) || command instanceof Command.Load) {
            return true;
        }
        List<Statement> statements = new ArrayList<>();
        command.forEachStatement(statements::add);
        return statements.stream()
                .anyMatch(statement -> SqlHead.of(statement.sql()).changesSchema());
    }

    private List<String> writeScript(
            CommittedEntry entry, Statements statements, @Nullable Schema newest, List<String> except, OutputStream out)
            throws IOException, SQLException {
        try (EntryStates states = new EntryStates(before, after)) {
            Schema now = newest == null ? states.after : newest;
            Set<String> leftAlone = tableNames(except, states.before, states.after, now);
            leftAlone.addAll(statements.drawnSequences());
            UndoPlan plan = DerivedTables.plan(states, now, leftAlone);
            if (plan.isEmpty() || entry.header() == null) {
                log.remarks().addAll(plan.notes());
                throw nothingChanged(entry.index(), Outcome.APPLIED);
            }
            List<String> summary = new ArrayList<>();
            summary.add("Undo of entry " + entry.index() + " at "
                    + Restore.time(entry.header().clockMillis()) + ":");
            summary.addAll(statements.lines());
            summary.addAll(describe(plan));
            ScriptFile script = new ScriptFile(out);
            for (String line : summary) {
                script.heading(line);
            }
            new UndoScript(plan, script).write();
            summary.addAll(limitsToRaise(script));
            return summary;
        }
    }

    /** Returns advice for each default limit that the script exceeds. */
    private static List<String> limitsToRaise(ScriptFile script) {
        List<String> advice = new ArrayList<>();
        if (script.bytes() > TransactionLimits.DEFAULT.recordedBytes()) {
            advice.add("The script has " + script.bytes() / MIB + " MiB. Raise transactionBytes above that,"
                    + " or undo a few tables at a time with --except, parents first.");
        }
        if (script.longestStatement() > ClusterLimits.DEFAULT.maxStatementBytes()) {
            advice.add("One statement has " + script.longestStatement() + " bytes. Raise statementBytes above that.");
        }
        return advice;
    }

    /** Returns the names in lower case, after checking that each is that of a table. */
    private static Set<String> tableNames(List<String> except, Schema... schemas) throws IOException {
        Set<String> names = new HashSet<>();
        for (String name : except) {
            String id = AsciiCase.lower(name);
            if (Stream.of(schemas).noneMatch(schema -> schema.tables().containsKey(id))) {
                throw new IOException("--except " + name + ": there was no such table at that entry");
            }
            names.add(id);
        }
        return names;
    }

    private static List<String> describe(UndoPlan plan) {
        List<String> lines = new ArrayList<>();
        plan.toCreate().forEach(each -> lines.add("Recreates " + each.type().word() + " " + each.name() + "."));
        plan.toDrop().forEach(each -> lines.add("Drops " + each.type().word() + " " + each.name() + "."));
        for (ChangedTable table : plan.changed().values()) {
            TableDiff diff = table.diff();
            List<String> parts = new ArrayList<>();
            if (diff.deleted() > 0) {
                parts.add(StatementText.rows(diff.deleted()) + " to restore");
            }
            if (diff.updated() > 0) {
                parts.add(StatementText.rows(diff.updated()) + " to change back");
            }
            if (diff.inserted() > 0) {
                parts.add(StatementText.rows(diff.inserted()) + " to remove");
            }
            lines.add("Table " + table.table().name() + ": " + String.join(", ", parts) + ".");
        }
        plan.derivedTables(Upkeep.TRIGGERS)
                .forEach(table -> lines.add("Table " + table.name() + " follows by its triggers."));
        plan.derivedTables(Upkeep.REBUILD, Upkeep.REBUILD_IF_COMPLETE)
                .forEach(index -> lines.add("Rebuilds full-text index " + index.name() + "."));
        lines.addAll(plan.notes());
        lines.addAll(plan.warnings());
        return lines;
    }

    /** Collects the statements that are to be undone. */
    private static final class Statements implements EntryStatements.Listener {

        private final int wanted;
        private final List<String> listed = new ArrayList<>();
        private int count;
        private boolean altersTable;

        /** The tables that the driver has updated for itself, and those that the other statements name, in lower case. */
        private final Set<String> ofDriver = new HashSet<>();

        private final Set<String> ofApplication = new HashSet<>();

        Statements(int wanted) {
            this.wanted = wanted;
        }

        @Override
        public void accept(Statement statement, @Nullable StatementResult result) {
            count++;
            if (count != wanted && wanted != WHOLE_ENTRY) {
                return;
            }
            SqlHead head = SqlHead.of(statement.sql());
            altersTable |= head.verb().equals("ALTER") && !(result instanceof StatementResult.Failed);
            String table = head.table();
            if (table != null) {
                boolean draws = head.verb().equals("UPDATE") && WrittenSql.isDriversOwn(statement.sql());
                (draws ? ofDriver : ofApplication).add(AsciiCase.lower(table));
            }
            if (listed.size() < MAX_LISTED_STATEMENTS) {
                listed.add("  " + count + ". " + StatementText.shortened(statement));
            }
        }

        /** Returns the sequences that the application's statements have drawn from. As after a rollback, they stay. */
        Set<String> drawnSequences() {
            Set<String> drawn = new HashSet<>(ofApplication.isEmpty() ? Set.of() : ofDriver);
            drawn.removeAll(ofApplication);
            return drawn;
        }

        void checkReversible(long index, Outcome outcome) throws IOException {
            if (outcome != Outcome.APPLIED && outcome != Outcome.LOADED) {
                throw nothingChanged(index, outcome);
            }
            if (wanted > count) {
                throw new IOException("entry " + index + " has no statement " + wanted + "; it has " + count);
            }
            if (altersTable) {
                throw new IOException(
                        "ALTER TABLE can't be undone. Choose another statement of the entry with --statement, or"
                                + " get the earlier database with restore --index " + (index - 1)
                                + " FILE, and copy from it");
            }
        }

        List<String> lines() {
            List<String> lines = new ArrayList<>(count == 0 ? List.of("  " + StatementText.LOAD) : listed);
            if (wanted == WHOLE_ENTRY && count > 1) {
                lines.add("All " + count + " statements of the entry are undone. To undo only one, add --statement N.");
            }
            return lines;
        }
    }
}
