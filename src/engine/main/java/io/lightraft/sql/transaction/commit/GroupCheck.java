package io.lightraft.sql.transaction.commit;

import io.lightraft.sql.apply.SqliteStateMachine;
import io.lightraft.sql.command.Command;
import io.lightraft.sql.command.SqlErrors;
import io.lightraft.sql.command.StatementResult;
import io.lightraft.sql.transaction.connection.TransactionConnection;
import io.lightraft.sql.transaction.connection.TransactionConnections;
import io.lightraft.sql.transaction.connection.WorkLimit;
import io.lightraft.sql.transaction.outcome.ConflictException;
import io.lightraft.sql.transaction.outcome.EndReason;
import io.lightraft.sql.transaction.outcome.TransactionEndedException;
import io.lightraft.sql.transaction.replay.ReplayBudget;
import io.lightraft.sql.transaction.replay.Replayer;
import io.lightraft.sql.transaction.replay.TransactionRecord;
import io.lightraft.sql.transaction.report.TransactionStats;
import io.lightraft.sql.transaction.rowid.RowidReservations;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Checks one group of concurrent transactions: replays each on top of those before it, and rolls everything back. The
 * caller holds the write lock.
 */
public final class GroupCheck {

    private static final String SAVEPOINT = "SAVEPOINT _lightraft_member";
    private static final String ROLLBACK_TO = "ROLLBACK TO _lightraft_member";
    private static final String RELEASE = "RELEASE _lightraft_member";

    /** The apply worker, and with it every read, waits for the check. So a group ends after this much work. */
    private static final long MAX_STEPS = ReplayBudget.STEPS / 4;

    /**
     * A member whose answers all came out the same, or whose entry the nodes check themselves.
     *
     * @param base the {@code last_sql_index} before the group, or one that {@link Command.Transaction#fitsAnyState}
     */
    record Passed(GroupCommit.Member member, TransactionRecord record, long base) {

        byte[] command(long ownBase) {
            try {
                return record.entry(member.key(), ownBase).readAllBytes();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    private final TransactionConnections connections;
    private final RowidReservations reservations;
    private final TransactionStats stats;
    private final long base;

    /** Whether the schema has keys that only the apply worker's COMMIT checks. */
    private final boolean oneByOne;

    private final WorkLimit limit;
    private final List<Passed> passed = new ArrayList<>();
    private @Nullable TransactionConnection connection;
    private long bytes;

    public GroupCheck(
            TransactionConnections connections,
            RowidReservations reservations,
            TransactionStats stats,
            SqliteStateMachine machine) {
        this.connections = connections;
        this.reservations = reservations;
        this.stats = stats;
        limit = WorkLimit.ofCpu(MAX_STEPS, connections.time());
        base = machine.lastSqlIndex();
        oneByOne = !machine.allowsGroupCommit();
    }

    /**
     * Returns the members to append, in order, and completes the outcomes of those that fail. The caller must have
     * entered the gate.
     *
     * @param candidates afterwards has those that are left for the next group
     */
    List<Passed> check(Deque<GroupCommit.Member> candidates, long term) {
        try {
            while (!candidates.isEmpty() && hasRoomFor(candidates.getFirst())) {
                if (passed.isEmpty()) {
                    rollback(); // a member that failed may have had other settings
                }
                GroupCommit.Member member = candidates.removeFirst();
                checkOrFail(member, candidates, term);
                if (passed.isEmpty() && limit.isExceeded() && member.outcome().isDone()) {
                    break; // several slow replays must not add up in one turn
                }
            }
            return handOver(candidates);
        } finally {
            rollback();
        }
    }

    /** Like {@link #check}, for candidates that {@link TransactionRecord#fitsAnyBase fit any base}. Runs no SQL. */
    List<Passed> passWithoutReplay(Deque<GroupCommit.Member> candidates) {
        while (!candidates.isEmpty() && bytes < Command.PART_BYTES) {
            GroupCommit.Member member = candidates.removeFirst();
            try {
                TransactionRecord record = member.transaction().record();
                pass(new Passed(member, record, record.baseWithoutReplay()));
            } catch (TransactionEndedException e) {
                member.outcome().completeExceptionally(e);
            }
        }
        return handOver(candidates);
    }

    /** Checks one member. If that has undone those that had passed, they become candidates again. */
    private void checkOrFail(GroupCommit.Member member, Deque<GroupCommit.Member> candidates, long term) {
        try {
            if (member.transaction().term() != term) {
                throw EndReason.LEADER_CHANGED.exception();
            }
            boolean othersAreIntact = replay(member, candidates.isEmpty());
            if (!othersAreIntact) {
                startAgain(candidates);
            }
        } catch (TransactionEndedException e) {
            member.outcome().completeExceptionally(e);
        } catch (SQLException e) {
            member.outcome().completeExceptionally(EndReason.SQLITE_FAILED.exception(SqlErrors.message(e)));
            startAgain(candidates);
        }
    }

    private boolean hasRoomFor(GroupCommit.Member next) {
        TransactionConnection shared = connection;
        if (shared == null || passed.isEmpty()) {
            return true;
        }
        return !oneByOne
                && shared.isUnchanged()
                && bytes < Command.PART_BYTES
                && !limit.isExceeded()
                && hasSettingsOfGroup(next, shared);
    }

    private boolean hasSettingsOfGroup(GroupCommit.Member member, TransactionConnection shared) {
        try {
            return shared.settings(member.transaction().record().session())
                    .equals(shared.settings(passed.get(0).record.session()));
        } catch (TransactionEndedException e) {
            return true; // its check reports that
        }
    }

    /** Returns false if the connection can't be used for the other members, as they may have been rolled back. */
    private boolean replay(GroupCommit.Member member, boolean isLast) throws SQLException, TransactionEndedException {
        TransactionRecord record = member.transaction().record();
        TransactionConnection shared = connection;
        if (shared == null) {
            shared = connections.beginWriting(record.session(), /* withHooks= */ false);
            connection = shared;
        } else {
            shared.start(record.session());
        }
        List<StatementResult> known = shared.known(member.key());
        if (known != null) { // its entry would not run, and would take the later members with it
            member.outcome().complete(known);
            return true;
        }
        Replayer replayer = new Replayer(record, shared);
        boolean isAloneAndCurrent = passed.isEmpty() && isLast && replayer.isCurrent();
        if (!isAloneAndCurrent) {
            shared.execute(SAVEPOINT);
            // A member that is turned away takes no rowids from others.
            List<Map.Entry<String, Long>> taken = new ArrayList<>();
            shared.onRowWritten((table, rowid) -> {
                if (record.rowids().isReservedByOthers(table, rowid)) {
                    taken.add(Map.entry(table, rowid));
                }
            });
            try {
                if (passed.isEmpty()) {
                    replayer.replayOnCommitted();
                } else {
                    replayer.replayAll();
                }
            } catch (ConflictException e) {
                stats.conflict(e.conflict());
                member.outcome().complete(List.of(e.conflict().ofConcurrent()));
                return undo(shared);
            } catch (TransactionEndedException e) {
                member.outcome().completeExceptionally(e);
                return false;
            }
            if (!shared.foreignKeysHold()) {
                member.outcome().complete(record.resultsOfBrokenKey(member.key()));
                return undo(shared);
            }
            shared.execute(RELEASE);
            taken.forEach(row -> reservations.written(row.getKey(), row.getValue()));
        }
        pass(new Passed(member, record, base));
        return true;
    }

    private void pass(Passed member) {
        passed.add(member);
        bytes += member.record.entryBytes();
    }

    private static boolean undo(TransactionConnection shared) {
        try {
            shared.execute(ROLLBACK_TO);
            shared.execute(RELEASE);
            return true;
        } catch (SQLException e) {
            return false; // the member has ended the SQLite transaction
        }
    }

    private void startAgain(Deque<GroupCommit.Member> candidates) {
        rollback();
        bytes = 0;
        keepFirst(0, candidates);
    }

    /** Claims the members for the log. If one has ended meanwhile, those after it have to be checked without it. */
    private List<Passed> handOver(Deque<GroupCommit.Member> candidates) {
        for (int i = 0; i < passed.size(); i++) {
            GroupCommit.Member member = passed.get(i).member;
            try {
                member.transaction().handOver();
            } catch (TransactionEndedException e) {
                member.outcome().completeExceptionally(e);
                passed.remove(i);
                keepFirst(i, candidates);
                break;
            }
        }
        return passed;
    }

    private void keepFirst(int count, Deque<GroupCommit.Member> candidates) {
        while (passed.size() > count) {
            candidates.addFirst(passed.remove(passed.size() - 1).member);
        }
    }

    private void rollback() {
        if (connection != null) {
            connections.release(connection);
            connection = null;
        }
    }
}
