package io.lightraft.sql.transaction.statement;

import io.lightraft.sql.transaction.connection.SharedWriter;
import io.lightraft.sql.transaction.connection.TransactionConnection;
import io.lightraft.sql.transaction.outcome.TransactionEndedException;
import io.lightraft.sql.transaction.replay.ReplayBudget;
import io.lightraft.sql.transaction.replay.Replayer;
import io.lightraft.sql.transaction.replay.TransactionRecord;
import java.sql.SQLException;
import java.util.BitSet;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/** Where a statement runs on top of its transaction's writes. If it writes, nothing is applied meanwhile. */
public abstract sealed class Workspace {

    private boolean isInTrial;
    /** Returns the workspace of a transaction whose own connection has all its writes. */
    public static Workspace own(TransactionConnection connection, boolean hasWriteLock) {
        return new Own(connection, hasWriteLock);
    }

    /** Returns the workspace of a turn. The apply worker waits for that, so a cancelled statement is stopped. */
    public static Workspace shared(SharedWriter.Turn turn, TransactionRecord record, BooleanSupplier isCancelled) {
        return new Shared(turn, record, isCancelled);
    }

    abstract boolean hasWriteLock();

    /** Whether the connection has all steps, so that nobody needs to know which of them a statement depends on. */
    abstract boolean hasAllSteps();

    /**
     * Returns a connection that has at least the steps at these positions. Earlier ones may no longer be used.
     *
     * @throws SQLException with SQLITE_INTERRUPT if the replay is too long for the shared writer
     */
    abstract TransactionConnection with(BitSet steps) throws SQLException, TransactionEndedException;

    TransactionConnection any() throws SQLException, TransactionEndedException {
        return with(new BitSet());
    }

    /** Returns those of some steps that the connection doesn't have. */
    abstract BitSet missing(BitSet steps);

    /** Begins a <i>trial</i>: a write that must be kept, undone or forgotten before the next one begins. */
    final void beginTrial() throws SQLException {
        checkNoTrial();
        begin();
        isInTrial = true;
    }

    /** Keeps a write, which has become the record's last step. A write that is kept whatever happens needs no trial. */
    final void keepWrite() throws SQLException {
        keep(endTrial());
    }

    /** Undoes the trial, if there is one. That may take the earlier steps off the connection too. */
    final void undoTrial() throws SQLException {
        undo(endTrial());
    }

    /** Ends a trial that has changed nothing. Unlike {@link #undoTrial}, it leaves the earlier steps on the connection. */
    final void forgetTrial() throws SQLException {
        if (!endTrial()) {
            throw new IllegalStateException("no write is on trial");
        }
        forget();
    }

    final void checkNoTrial() {
        if (isInTrial) {
            throw new IllegalStateException("a write was neither kept nor undone");
        }
    }

    /** Returns whether there was a trial. */
    private boolean endTrial() {
        boolean wasInTrial = isInTrial;
        isInTrial = false;
        return wasInTrial;
    }

    abstract void begin() throws SQLException;

    abstract void keep(boolean wasInTrial) throws SQLException;

    abstract void undo(boolean wasInTrial) throws SQLException;

    abstract void forget() throws SQLException;

    /** Keeps the record's steps few. */
    abstract void mergeSteps(TransactionRecord record);

    private static final class Own extends Workspace {
        private final TransactionConnection connection;
        private final boolean hasWriteLock;

        Own(TransactionConnection connection, boolean hasWriteLock) {
            this.connection = connection;
            this.hasWriteLock = hasWriteLock;
        }

        @Override
        boolean hasWriteLock() {
            return hasWriteLock;
        }

        @Override
        boolean hasAllSteps() {
            return true;
        }

        @Override
        TransactionConnection with(BitSet steps) {
            return connection;
        }

        @Override
        BitSet missing(BitSet steps) {
            return new BitSet();
        }

        @Override
        void begin() throws SQLException {
            connection.execute("SAVEPOINT _lightraft_attempt");
        }

        @Override
        void keep(boolean wasInTrial) throws SQLException {
            if (wasInTrial) {
                connection.execute("RELEASE _lightraft_attempt");
            }
        }

        @Override
        void undo(boolean wasInTrial) throws SQLException {
            if (wasInTrial) {
                connection.execute("ROLLBACK TO _lightraft_attempt");
                connection.execute("RELEASE _lightraft_attempt");
            }
        }

        @Override
        void forget() throws SQLException {
            undo(/* wasInTrial= */ true);
        }

        @Override
        void mergeSteps(TransactionRecord record) {
            record.mergeSteps();
        }
    }

    /** The steps of a record that the shared writer's connection has. */
    private record Contents(TransactionRecord record, BitSet steps) implements SharedWriter.Contents {}

    private static final class Shared extends Workspace {
        private final SharedWriter.Turn turn;
        private final TransactionRecord record;
        private final BooleanSupplier isCancelled;

        Shared(SharedWriter.Turn turn, TransactionRecord record, BooleanSupplier isCancelled) {
            this.turn = turn;
            this.record = record;
            this.isCancelled = isCancelled;
        }

        private Optional<BitSet> present() {
            return turn.contents() instanceof Contents contents && contents.record == record
                    ? Optional.of(contents.steps)
                    : Optional.empty();
        }

        @Override
        boolean hasWriteLock() {
            return false;
        }

        @Override
        boolean hasAllSteps() {
            return present().map(BitSet::cardinality).orElse(0)
                    == record.steps().size();
        }

        @Override
        TransactionConnection with(BitSet steps) throws SQLException, TransactionEndedException {
            if (present().isEmpty()) {
                resume();
            }
            if (!steps.isEmpty() && !missing(steps).isEmpty()) {
                replay(steps);
            }
            turn.connection().limitWork(ReplayBudget.STEPS).orUntil(isCancelled);
            return turn.connection();
        }

        /** Recorded answers are all checked on a later state. Otherwise the transaction would see two states. */
        private void resume() throws SQLException, TransactionEndedException {
            Replayer replayer = new Replayer(record, turn.begin(record.session(), record.locksRows()));
            if (record.recordsReads() && !replayer.isCurrent()) {
                replayer.replayOnCommitted();
                turn.setContents(new Contents(record, record.steps().all()));
            } else {
                replayer.checkObstacles();
                turn.setContents(new Contents(record, new BitSet()));
            }
        }

        /** Steps must run in their order, so those that are present run again. */
        private void replay(BitSet steps) throws SQLException, TransactionEndedException {
            BitSet all = (BitSet) present().orElseThrow().clone();
            boolean isEmpty = all.isEmpty();
            all.or(steps);
            if (record.locksRows()
                    && !record.budget().admitsReplay(record.steps().work(all))) {
                throw TransactionConnection.interrupted();
            }
            TransactionConnection connection =
                    isEmpty ? turn.connection() : turn.begin(record.session(), record.locksRows());
            connection
                    .limitWork(record.budget().limitOfReplay(/* isGenerous= */ false))
                    .orUntil(isCancelled);
            new Replayer(record, connection).replay(all);
            turn.setContents(new Contents(record, all));
        }

        @Override
        BitSet missing(BitSet steps) {
            BitSet missing = new BitSet();
            missing.or(steps);
            present().ifPresent(missing::andNot);
            return missing;
        }

        @Override
        void begin() {
            // A write is undone together with the earlier steps, which are replayed when they are needed.
        }

        @Override
        void keep(boolean wasInTrial) {
            present().ifPresent(steps -> steps.set(record.steps().size() - 1));
        }

        @Override
        void undo(boolean wasInTrial) {
            turn.rollBack();
        }

        @Override
        void forget() {
            // The connection is as it was.
        }

        @Override
        void mergeSteps(TransactionRecord own) {
            boolean hadAll = hasAllSteps();
            if (record.mergeSteps()) {
                if (hadAll) {
                    turn.setContents(new Contents(record, record.steps().all()));
                } else {
                    turn.rollBack();
                }
            }
        }
    }
}
