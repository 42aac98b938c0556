package io.lightraft.sql.transaction.statement;

import io.lightraft.sql.command.Statement;
import io.lightraft.sql.text.SqlText;
import io.lightraft.sql.transaction.connection.TransactionConnection;
import io.lightraft.sql.transaction.replay.Execution;
import io.lightraft.sql.transaction.replay.TransactionRecord;
import io.lightraft.sql.transaction.rewrite.Numbering;
import io.lightraft.sql.transaction.rewrite.TableShape;
import java.sql.SQLException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Gives the INSERTs of serializable transactions the rowids that they leave to SQLite, so that a replay gets the same. */
public record GeneratedRowids(TransactionRecord record, TransactionConnection connection) {
    /** An INSERT of one row whose rowid is chosen. */
    record Choice(Statement statement, String table, long rowid) {}

    private record Insert(Numbering numbering, List<@Nullable Object> values) {

        boolean takesRowid() {
            return numbering.text().isPresent();
        }

        String table() {
            return numbering.table().definition().name();
        }

        Optional<Choice> after(long last) {
            return numbering.after(last, values).map(numbered -> new Choice(numbered, table(), last + 1));
        }
    }

    /** Whether SQLite chooses rowids for a statement that can't be reserved. */
    boolean needWriteLock(Statement statement, SqlText text) throws SQLException {
        return insertOf(statement, text).filter(insert -> !insert.takesRowid()).isPresent();
    }

    /**
     * Returns what to run instead of a statement, whose run is then passed to {@link #ran}. With the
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

    /** Notes the serial keys that a statement has just generated. */
    void noteSerialKeys(Statement statement, SqlText text) throws SQLException {
        Optional<TableShape> table = insertOf(statement, text)
                .map(insert -> insert.numbering.table())
                .filter(TableShape::hasSerialKey);
        if (table.isPresent()) {
            record.rowids().noteSerialKey(table.get().definition().name(), lastRowid(table.get()));
        }
    }

    /** Reserves the rowids that SQLite chose under the write lock, and writes them into their INSERTs. */
    public void keepForReplays() throws SQLException {
        if (record.locksRows()) {
            return; // its rows have theirs, or it has locked their tables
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
        return record.planner(connection)
                .numbering(statement.sql())
                .flatMap(numbering ->
                        numbering.parameters().valuesOf(statement).map(values -> new Insert(numbering, values)))
                .filter(insert -> insert.numbering.generates(insert.values));
    }

    private long lastRowid(TableShape table) throws SQLException {
        return (Long)
                Objects.requireNonNull(connection.row(table.lastRowidQuery()).get(0));
    }
}
