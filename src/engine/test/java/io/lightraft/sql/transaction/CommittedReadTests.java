package io.lightraft.sql.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.sql.command.SessionValues;
import io.lightraft.sql.command.Statement;
import io.lightraft.sql.stats.StatementStats;
import io.lightraft.sql.text.Isolation;
import io.lightraft.sql.text.SqlText;
import io.lightraft.sql.transaction.connection.TransactionConnection;
import io.lightraft.sql.transaction.connection.TransactionConnections;
import io.lightraft.sql.transaction.lock.LockTable;
import io.lightraft.sql.transaction.lock.RowLocks;
import io.lightraft.sql.transaction.outcome.EndReason;
import io.lightraft.sql.transaction.protocol.TransactionTime;
import io.lightraft.sql.transaction.replay.LocklessWrites;
import io.lightraft.sql.transaction.replay.RecordServices;
import io.lightraft.sql.transaction.replay.Replayer;
import io.lightraft.sql.transaction.replay.SharedPlans;
import io.lightraft.sql.transaction.replay.TableChanges;
import io.lightraft.sql.transaction.replay.TransactionRecord;
import io.lightraft.sql.transaction.rowid.RowidReservations;
import io.lightraft.sql.transaction.rowid.TransactionRowids;
import io.lightraft.sql.transaction.statement.Attempt;
import io.lightraft.sql.transaction.statement.CommittedRead;
import io.lightraft.sql.transaction.statement.Outcome;
import io.lightraft.sql.transaction.statement.Workspace;
import io.lightraft.sql.watchdog.Watchdog;
import java.nio.file.Path;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Entries that are applied after a read was found to need no replay, and before it takes its snapshot. */
class CommittedReadTests {

    private static final String WRITE = "UPDATE own SET v = v + 1";
    private static final String READ = "SELECT v FROM quiet";

    private ScriptedLeader leader;
    private Watchdog watchdog;
    private TransactionConnections connections;
    private TransactionRecord record;
    private CommittedRead read;

    @BeforeEach
    void writeAndFindThatTheReadNeedsNoReplay(@TempDir Path directory) throws Exception {
        leader = new ScriptedLeader(directory.resolve("leader.sqlite"));
        leader.create(
                "CREATE TABLE own(v)", "CREATE TABLE quiet(v)", "CREATE TABLE busy(v)", "INSERT INTO quiet VALUES(1)");
        watchdog = new Watchdog(leader.machine);
        connections = new TransactionConnections(leader.machine, watchdog, TransactionTime.SYSTEM);
        TableChanges changes = new TableChanges(leader.machine, () -> true);
        leader.machine.beforeEachCommand(changes::willApply);
        RowLocks locks = new RowLocks();
        record = new TransactionRecord(
                Isolation.SERIALIZABLE,
                SessionValues.NONE,
                new TransactionRowids(new RowidReservations()),
                locks.newLocker(UUID.randomUUID()),
                new RecordServices(
                        locks,
                        new SharedPlans(),
                        connections,
                        changes,
                        new LocklessWrites(new TableChanges(leader.machine, () -> true)),
                        new StatementStats(name -> false),
                        leader.server.stats().fallbacks(),
                        leader.machine.file(),
                        Long.MAX_VALUE,
                        () -> false));
        TransactionConnection writer = connections.beginWriting(record.session(), /* withHooks= */ false);
        new Replayer(record, writer).replayOnCommitted();
        Attempt.Request write = new Attempt.Request(
                Statement.of(WRITE),
                SqlText.parse(WRITE),
                LockTable.IfTaken.WAIT,
                Attempt.Logging.WRITES,
                0,
                true,
                Optional.empty());
        new Attempt(record, Workspace.own(writer, true), write).run();
        connections.release(writer);
        read = new CommittedRead(record, Statement.of(READ), SqlText.parse(READ));
        assertThat(read.mayRun()).isTrue();
    }

    @AfterEach
    void close() {
        connections.close(EndReason.LEADER_STOPPING.ending());
        watchdog.close();
        leader.close();
    }

    @Test
    void aChangeOfAnotherTableLeavesTheReadValid() throws Exception {
        leader.client("INSERT INTO busy VALUES(2)");

        assertThat(readCommitted()).isInstanceOf(Outcome.Done.class);
    }

    @Test
    void aChangeOfItsTableDiscardsTheRead() throws Exception {
        leader.client("UPDATE quiet SET v = 2");

        assertThat(readCommitted()).isInstanceOf(Outcome.Unfit.class);
    }

    @Test
    void aChangeOfTheSchemaDiscardsTheRead() throws Exception {
        leader.client("DROP TABLE quiet", "CREATE VIEW quiet AS SELECT v FROM own");

        assertThat(readCommitted()).isInstanceOf(Outcome.Unfit.class);
    }

    private Outcome readCommitted() throws Exception {
        TransactionConnection reader = connections.beginReading(record.session());
        try {
            return read.run(reader);
        } finally {
            connections.release(reader);
        }
    }
}
