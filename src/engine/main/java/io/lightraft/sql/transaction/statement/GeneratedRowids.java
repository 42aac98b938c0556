package io.lightraft.sql.transaction.statement;

import io.lightraft.sql.command.Statement;
import io.lightraft.sql.text.SqlText;
import io.lightraft.sql.transaction.connection.TransactionConnection;
import io.lightraft.sql.transaction.lock.LockKey;
import io.lightraft.sql.transaction.lock.LockMode;
import io.lightraft.sql.transaction.replay.Execution;
import io.lightraft.sql.transaction.replay.TransactionRecord;
import io.lightraft.sql.transaction.rewrite.Numbering;
import io.lightraft.sql.transaction.rewrite.SqlFragment;
import io.lightraft.sql.transaction.rewrite.TableShape;
import io.lightraft.sql.transaction.rewrite.WritePlan;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Gives INSERTs the rowids that they leave to SQLite, so that a replay gets the same. */
public record GeneratedRowids(TransactionRecord record, TransactionConnection connection) {
    /** An INSERT of one row whose rowid is chosen. */
    record Choice(Statement statement, String table, long rowid) {}

    private record Insert(Numbering numbering, List<@Nullable Object> values) {
        /** Without row locks, nothing but the answer could show that a replay has met another transaction's row. */
        boolean takesRowid() {
            return numbering.isOneRow()
                    && numbering.text().isPresent()
                    && numbering.table().reportsRows();
        }

        String table() {
            return numbering.table().definition().name();
        }

        Optional<Choice> after(long last) {
            return numbering.after(last, values).map(numbered -> new Choice(numbered.statement(), table(), last + 1));
        }
    }

    /** With row locks: chooses rowids as SQLite would, but above all that are reserved. */
    Optional<Numbering.Numbered> number(Numbering insert, List<@Nullable Object> values) throws SQLException {
        if (insert.text().isEmpty()) {
            return Optional.empty();
        }
        return insert.after(lastTaken(insert.table()), values);
    }

    /** With row locks: gives a {@link WritePlan.Selected#counting} INSERT its rowids. Empty if they might run out. */
    Optional<Statement> count(TableShape table, SqlFragment counting, List<@Nullable Object> given)
            throws SQLException {
        long last = lastTaken(table);
        List<@Nullable Object> values = new ArrayList<>(given);
        values.add(last);
        return last < Long.MAX_VALUE / 2 ? Optional.of(counting.bind(values)) : Optional.empty();
    }

    /**
     * With row locks: returns a statement after which AUTOINCREMENT passes all reserved rowids, and later ones leave room.
     * Empty if it has passed that one already.
     */
    Optional<Statement> raiseSequence(TableShape table, long inTheWay) throws SQLException {
        if (inTheWay <= lastRowid(table)) {
            return Optional.empty();
        }
        String name = table.definition().name();
        long passed = Math.min(lastTaken(table), Long.MAX_VALUE - 1) + 1;
        record.rowids().reserve(name, passed);
        return Optional.of(new Statement(
                "UPDATE main.sqlite_sequence SET seq = max(CAST(seq AS INTEGER), ?) WHERE name = ?",
                List.of(passed, name),
                Map.of()));
    }

    private long lastTaken(TableShape table) throws SQLException {
        String name = table.definition().name();
        long last = record.rowids().highestTaken(name, lastRowid(table));
        if (record.canGiveUpWriteLock()) { // otherwise no trigger commits first
            last = record.rowids().afterRoomForTriggers(name, last);
        }
        // A waiter may hold a row that was deleted meanwhile.
        while (last < Long.MAX_VALUE
                && record.locker().isTaken(LockKey.ofRow(table.name(), last + 1), LockMode.UPDATE)) {
            last++;
        }
        return last;
    }

    /** Without row locks: whether SQLite chooses rowids for a statement that can't be reserved. */
    boolean needWriteLock(Statement statement, SqlText text) throws SQLException {
        return insertOf(statement, text).filter(insert -> !insert.takesRowid()).isPresent();
    }

    /**
     * Without row locks: returns what to run instead of a statement, whose run is then passed to {@link #ran}. With the
     * write lock it leaves the rowid to SQLite, unless that would take one that is reserved.
     */
    Optional<Choice> choose(Statement statement, SqlText text, boolean hasWriteLock) throws SQLException {
        String name = text.head().table();
        if (hasWriteLock && text.head().inserts() && name != null) {
            record.rowids().insertedWithLock(name);
        }
        if (hasWriteLock && !record.rowids().areAnyReserved()) {
            return Optional.empty();
        }
        Insert insert = insertOf(statement, text).filter(Insert::takesRowid).orElse(null);
        if (insert == null) {
            return Optional.empty();
        }
        long last = lastRowid(insert.numbering.table());
        long highestTaken = record.rowids().highestOfOthers(insert.table(), last);
        return hasWriteLock && highestTaken == last ? Optional.empty() : insert.after(highestTaken);
    }

    /** Reserves the chosen rowid, unless the statement turned out to have its own. */
    void ran(Choice choice, Execution run) {
        if (run.hasFailed() || run.after().rowid() == choice.rowid) {
            record.rowids().reserve(choice.table, choice.rowid);
        }
    }

    /** Reserves the rowids that SQLite chose under the write lock, and writes them into their INSERTs. */
    public void keepForReplays() throws SQLException {
        if (record.locksRows()) {
            return; // they were given theirs, or guard their tables
        }
        record.rewrite((recorded, sent, after) -> {
            if (!recorded.sql().equals(sent.sql())) {
                return Optional.empty();
            }
            Optional<Choice> choice = insertOf(recorded, sent)
                    .filter(Insert::takesRowid)
                    .flatMap(insert -> insert.after(after.rowid() - 1));
            choice.ifPresent(chosen -> record.rowids().reserve(chosen.table, chosen.rowid));
            return choice.map(Choice::statement);
        });
    }

    /** Keeps others above the rowids that SQLite chose, which they don't see until the transaction is applied. */
    public void reserveUntilApplied() throws SQLException {
        if (connection.hasChangedSchema()) {
            return;
        }
        for (String name : record.rowids().markCommitting()) {
            Optional<TableShape> table = record.planner(connection).table(name).filter(TableShape::reportsRows);
            if (table.isPresent()) {
                record.rowids().reserve(table.get().definition().name(), lastRowid(table.get()));
            }
        }
    }

    /** Empty unless it is an INSERT that may leave a rowid to SQLite. An expression counts as a rowid if none can be given. */
    private Optional<Insert> insertOf(Statement statement, SqlText text) throws SQLException {
        if (!text.head().inserts() || connection.hasChangedSchema()) {
            return Optional.empty();
        }
        Optional<WritePlan> plan = record.planner(connection).write(statement.sql());
        return plan.flatMap(WritePlan::numbering)
                .flatMap(numbering ->
                        plan.get().parameters().valuesOf(statement).map(values -> new Insert(numbering, values)))
                .filter(insert -> insert.numbering.generates(insert.values)
                        || (insert.numbering.hasComputed() && insert.takesRowid()));
    }

    long lastRowid(TableShape table) throws SQLException {
        return (Long)
                Objects.requireNonNull(connection.row(table.lastRowidQuery()).get(0));
    }
}
