package io.lightraft.sql.transaction.readcommitted;

import io.lightraft.sql.transaction.outcome.TransactionEndedException;
import io.lightraft.sql.transaction.replay.ReplayBudget;
import io.lightraft.sql.transaction.replay.SharedWriter;
import io.lightraft.sql.transaction.replay.TransactionConnection;
import java.sql.SQLException;
import java.util.BitSet;
import java.util.Optional;

/** Where a statement runs on top of its transaction's writes. Nothing is applied to the database meanwhile. */
public abstract sealed class Workspace {

    /** Returns the workspace of a transaction that holds the database lock. Its connection has all its writes. */
    public static Workspace own(TransactionConnection connection) {
        return new Own(connection);
    }

    public static Workspace shared(SharedWriter.Turn turn, WriteRecord record) {
        return new Shared(turn, record);
    }

    boolean hasDatabaseLock() {
        return this instanceof Own;
    }

    /** Returns a connection that has at least the steps at these positions. Earlier ones may no longer be used. */
    abstract TransactionConnection with(BitSet steps) throws SQLException, TransactionEndedException;

    TransactionConnection any() throws SQLException, TransactionEndedException {
        return with(new BitSet());
    }

    /** Returns those of some steps that the connection doesn't have. */
    abstract BitSet missing(BitSet steps);

    /** Comes before a write, which must then be kept or undone. */
    abstract void beginWrite() throws SQLException;

    /** Keeps the write, which has become the record's last step. */
    abstract void keepWrite() throws SQLException;

    abstract void undoWrite() throws SQLException;

    /** Ends a write that has changed nothing. Unlike {@link #undoWrite}, it leaves the earlier steps on the connection. */
    abstract void forgetWrite() throws SQLException;

    private static final class Own extends Workspace {
        private final TransactionConnection connection;

        Own(TransactionConnection connection) {
            this.connection = connection;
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
        void beginWrite() throws SQLException {
            connection.execute("SAVEPOINT _lightraft_attempt");
        }

        @Override
        void keepWrite() throws SQLException {
            connection.execute("RELEASE _lightraft_attempt");
        }

        @Override
        void undoWrite() throws SQLException {
            connection.execute("ROLLBACK TO _lightraft_attempt");
            keepWrite();
        }

        @Override
        void forgetWrite() throws SQLException {
            undoWrite();
        }
    }

    /** The steps of a record that the shared writer's connection has. */
    private record Contents(WriteRecord record, BitSet steps) implements SharedWriter.Contents {}

    private static final class Shared extends Workspace {
        private final SharedWriter.Turn turn;
        private final WriteRecord record;

        Shared(SharedWriter.Turn turn, WriteRecord record) {
            this.turn = turn;
            this.record = record;
        }

        private Optional<BitSet> present() {
            return turn.contents() instanceof Contents contents && contents.record == record
                    ? Optional.of(contents.steps)
                    : Optional.empty();
        }

        @Override
        TransactionConnection with(BitSet steps) throws SQLException, TransactionEndedException {
            Optional<BitSet> present = present();
            boolean lacksSteps = !steps.isEmpty() && !missing(steps).isEmpty();
            if (present.isEmpty() || (lacksSteps && !present.get().isEmpty())) { // steps must run in their order
                record.checkSchema(turn.begin(record.session()));
                turn.setContents(new Contents(record, new BitSet()));
            }
            TransactionConnection connection = turn.connection();
            if (lacksSteps) {
                new StepReplay(record, connection).replay(steps);
                present().orElseThrow().or(steps);
            }
            connection.limitWork(ReplayBudget.STEPS); // the apply worker waits for the turn
            return connection;
        }

        @Override
        BitSet missing(BitSet steps) {
            BitSet missing = new BitSet();
            missing.or(steps);
            present().ifPresent(missing::andNot);
            return missing;
        }

        @Override
        void beginWrite() {
            // It is undone with all the others, which are replayed when they are needed.
        }

        @Override
        void keepWrite() {
            present().orElseThrow().set(record.steps().size() - 1);
        }

        @Override
        void undoWrite() {
            turn.rollBack();
        }

        @Override
        void forgetWrite() {
            // The connection is as it was.
        }
    }
}
