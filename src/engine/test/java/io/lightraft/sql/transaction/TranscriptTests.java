package io.lightraft.sql.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.sql.analysis.TableSet;
import io.lightraft.sql.command.SessionValues;
import io.lightraft.sql.command.Statement;
import io.lightraft.sql.command.StatementResult;
import io.lightraft.sql.text.SqlText;
import io.lightraft.sql.transaction.outcome.EndReason;
import io.lightraft.sql.transaction.replay.Recorder;
import io.lightraft.sql.transaction.replay.TableChanges;
import io.lightraft.sql.transaction.replay.TransactionConnection;
import io.lightraft.sql.transaction.replay.TransactionConnections;
import io.lightraft.sql.transaction.replay.Transcript;
import io.lightraft.sql.transaction.replay.Validator;
import io.lightraft.sql.transaction.rowid.RowidReservations;
import io.lightraft.sql.transaction.rowid.TransactionRowids;
import io.lightraft.sql.watchdog.Watchdog;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Entries that are applied after a read was found to need no replay, and before it takes its snapshot. */
class TranscriptTests {

    private static final String WRITE = "UPDATE own SET v = v + 1";
    private static final String READ = "SELECT v FROM quiet";

    private ScriptedLeader leader;
    private Watchdog watchdog;
    private TransactionConnections connections;
    private Transcript transcript;
    private TableSet inputs;

    @BeforeEach
    void writeAndFindThatTheReadNeedsNoReplay(@TempDir Path directory) throws Exception {
        leader = new ScriptedLeader(directory.resolve("leader.sqlite"));
        leader.create(
                "CREATE TABLE own(v)", "CREATE TABLE quiet(v)", "CREATE TABLE busy(v)", "INSERT INTO quiet VALUES(1)");
        watchdog = new Watchdog(leader.machine);
        connections = new TransactionConnections(leader.machine, watchdog);
        TableChanges changes = new TableChanges(leader.machine, () -> true);
        leader.machine.beforeEachCommand(changes::willApply);
        transcript = new Transcript(SessionValues.NONE, new TransactionRowids(new RowidReservations()), changes);

        TransactionConnection writer = connections.beginWriting(transcript.session());
        new Validator(transcript, writer).replayOnCommitted();
        new Recorder(transcript, writer).write(Statement.of(WRITE), SqlText.parse(WRITE));
        connections.release(writer);
        inputs = transcript
                .unchangedInputs(SqlText.parse(READ), connections.settings(transcript.session()))
                .orElseThrow();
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

        assertThat(readCommitted()).containsInstanceOf(StatementResult.Rows.class);
    }

    @Test
    void aChangeOfItsTableDiscardsTheRead() throws Exception {
        leader.client("UPDATE quiet SET v = 2");

        assertThat(readCommitted()).isEmpty();
    }

    @Test
    void aChangeOfTheSchemaDiscardsTheRead() throws Exception {
        leader.client("DROP TABLE quiet", "CREATE VIEW quiet AS SELECT v FROM own");

        assertThat(readCommitted()).isEmpty();
    }

    private Optional<StatementResult> readCommitted() throws Exception {
        TransactionConnection reader = connections.beginReading(transcript.session());
        try {
            return new Recorder(transcript, reader).readCommitted(Statement.of(READ), SqlText.parse(READ), inputs);
        } finally {
            connections.release(reader);
        }
    }
}
