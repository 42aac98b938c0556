package io.lightraft.sql.transaction.statement;

import io.lightraft.sql.apply.CommandExecutor.TransactionLost;
import io.lightraft.sql.command.RecordedStatement;
import io.lightraft.sql.command.RecordedStatement.PinnedRowids;
import io.lightraft.sql.schema.TableDefinition;
import io.lightraft.sql.text.AsciiCase;
import io.lightraft.sql.transaction.connection.TransactionConnection;
import io.lightraft.sql.transaction.lock.LockKey;
import io.lightraft.sql.transaction.lock.LockMode;
import io.lightraft.sql.transaction.lock.LockSet;
import io.lightraft.sql.transaction.outcome.TransactionEndedException;
import io.lightraft.sql.transaction.replay.Execution;
import io.lightraft.sql.transaction.replay.TransactionRecord;
import io.lightraft.sql.transaction.rewrite.TableShape;
import io.lightraft.sql.transaction.rewrite.WritePlan;
import io.lightraft.sql.transaction.rows.TouchedRows;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.TreeMap;

/**
 * The rowids that triggers leave to SQLite. At first they <em>float</em>: each replay takes the next ones, so they follow
 * the order of commits. A transaction <em>pins</em> those in a table once it uses the table, or once they would be the
 * reserved rowids of another. From then on they are reserved like those of its own INSERTs.
 */
final class TriggerRowids {
    private final Attempt attempt;
    private final TransactionRecord record;

    TriggerRowids(Attempt attempt) {
        this.attempt = attempt;
        record = attempt.record;
    }

    /** Whether the transaction pins its rowids in a table, or could begin to. */
    boolean canPin(String name) throws SQLException, TransactionEndedException {
        TransactionConnection connection = attempt.workspace.any();
        TableShape table = attempt.planner().table(name).orElse(null);
        return table != null
                && record.canPinRowids(connection)
                && (record.rowids().pins(table.definition().name())
                        || (!record.unstable().dependOnRowidsIn(name)
                                && connection.canPinRowidsIn(table.definition().name())));
    }

    /** Whether a write's rows in a table get pinned rowids. */
    boolean arePinned(WritePlan plan, TableShape table, TransactionConnection connection) {
        return plan.effects().ignoresRowidsIn(table.name())
                && record.rowids().pins(table.definition().name())
                && record.canPinRowids(connection);
    }

    /**
     * Pins the rowids of the earlier writes in a table, and those of all later ones. Needs {@link #canPin}.
     *
     * @return whether rows have moved, so that the statement has to begin again
     */
    boolean pin(String name) throws SQLException, TransactionEndedException {
        TableShape table = attempt.planner().table(name).orElseThrow();
        String spelled = table.definition().name();
        if (record.rowids().pins(spelled)) {
            lockLast(spelled);
            return false;
        }
        Map<Integer, PinnedRowids> present = new TreeMap<>();
        if (record.isReplayable()) {
            attempt.workspace.with(attempt.neededSteps()); // so that the writes know their present rowids
            record.unstable()
                    .numbering(name)
                    .forEach((position, rows) ->
                            rows.last().appendedTo(spelled).ifPresent(rowids -> present.put(position, rowids)));
            record.rowids().dropRoom(spelled);
        }
        record.rowids().startPinning(spelled);
        long first =
                present.values().stream().mapToLong(PinnedRowids::first).min().orElse(PinnedRowids.MAX);
        long distance = distanceToFree(spelled, first);
        present.forEach((position, rowids) -> {
            PinnedRowids pin = rowids.shiftedBy(distance);
            record.pin(position, pin);
            record.rowids().reserve(spelled, pin.first(), pin.last());
        });
        lockLast(spelled);
        if (distance > 0) {
            attempt.workspace.replayAnew(record);
        }
        return distance > 0;
    }

    /**
     * Pins before a write whose room can't be known: with AUTOINCREMENT, a row that meets another uses up a rowid too.
     *
     * @return see {@link #pin}
     */
    boolean pinWhereRowidsAreSkipped(WritePlan plan) throws SQLException, TransactionEndedException {
        for (String name : plan.effects().numberedByTriggers()) {
            if (plan.effects().mayMeetRowsOf(name) && plan.effects().ignoresRowidsIn(name)) {
                TableDefinition table =
                        attempt.planner().table(name).orElseThrow().definition();
                if (table.hasAutoincrement() && !record.rowids().pins(table.name()) && canPin(name) && pin(name)) {
                    return true;
                }
            }
        }
        return false;
    }

    /** Returns how far rowids from this one on must move to pass those that others have or will need. */
    private long distanceToFree(String table, long first) {
        if (Math.abs(first) >= PinnedRowids.MAX) {
            return 0;
        }
        long last = record.rowids().lastNeededByOthers(table, first - 1);
        return last < PinnedRowids.MAX ? last + 1 - first : 0;
    }

    /** Runs the trial of a write. The result is recorded with the pins that repeat it. */
    Execution write(TransactionConnection connection, WritePlan plan, RecordedStatement write, TouchedRows touched)
            throws SQLException, TransactionLost {
        List<TableShape> tables = new ArrayList<>();
        List<PinnedRowids> open = new ArrayList<>();
        for (String name : plan.effects().numberedByTriggers()) {
            TableShape table = record.planner(connection).table(name).orElseThrow();
            if (arePinned(plan, table, connection)) {
                tables.add(table);
                long next = Math.min(new GeneratedRowids(record, connection).lastRowid(table), PinnedRowids.MAX) + 1;
                long distance = distanceToFree(table.definition().name(), next);
                if (distance > 0) {
                    open.add(new PinnedRowids(table.definition().name(), next + distance, Long.MAX_VALUE));
                }
            }
        }
        Execution run = attempt.write(connection, write.with(open));
        List<PinnedRowids> used = new ArrayList<>();
        for (TableShape table : tables) {
            LongSummaryStatistics inserted = touched.insertedInto(table).summaryStatistics();
            if (inserted.getCount() > 0) {
                long last = touched.areTooMany()
                        ? new GeneratedRowids(record, connection).lastRowid(table)
                        : inserted.getMax();
                used.add(new PinnedRowids(table.definition().name(), inserted.getMin(), last));
            }
        }
        return tables.isEmpty() ? run : run.recordedAs(write.with(used));
    }

    /** Gives triggers whose rowids can't be pinned something to wait for. The table is spelled as in the schema. */
    void lockLast(String table) {
        LockSet last = new LockSet();
        record.rowids()
                .highest(table)
                .ifPresent(rowid -> last.add(LockKey.ofRow(AsciiCase.lower(table), rowid), LockMode.UPDATE));
        if (attempt.locks.tryAcquire(last).isEmpty()) {
            attempt.locks.hold(last);
        }
    }
}
