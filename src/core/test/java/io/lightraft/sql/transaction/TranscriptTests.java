package io.lightraft.sql.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.sql.analysis.TableSet;
import io.lightraft.sql.command.SessionValues;
import io.lightraft.sql.command.Statement;
import io.lightraft.sql.command.StatementResult;
import io.lightraft.sql.text.SqlText;
import io.lightraft.sql.transaction.rowid.RowidReservations;
import io.lightraft.sql.transaction.rowid.TransactionRowids;
import io.lightraft.sql.watchdog.Watchdog;
import java.nio.file.Path;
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

        TransactionConnection writer = connections.begin(transcript.session, true);
        assertThat(transcript.replay(writer, writer.lastSqlIndex())).isNull();
        transcript.write(writer, Statement.of(WRITE), SqlText.parse(WRITE), false);
        connections.release(writer);
        inputs = transcript.unchangedInputs(SqlText.parse(READ), connections.settings(transcript.session));
        assertThat(inputs).isNotNull();
    }

    @AfterEach
    void close() {
        connections.close("the test is over");
        watchdog.close();
        leader.close();
    }

    @Test
    void aChangeOfAnotherTableLeavesTheReadValid() throws Exception {
        leader.client("INSERT INTO busy VALUES(2)");

        assertThat(readCommitted()).isInstanceOf(StatementResult.Rows.class);
    }

    @Test
    void aChangeOfItsTableDiscardsTheRead() throws Exception {
        leader.client("UPDATE quiet SET v = 2");

        assertThat(readCommitted()).isNull();
    }

    @Test
    void aChangeOfTheSchemaDiscardsTheRead() throws Exception {
        leader.client("DROP TABLE quiet", "CREATE VIEW quiet AS SELECT v FROM own");

        assertThat(readCommitted()).isNull();
    }

    private StatementResult readCommitted() throws Exception {
        TransactionConnection reader = connections.begin(transcript.session, false);
        try {
            return transcript.readCommitted(reader, Statement.of(READ), SqlText.parse(READ), inputs);
        } finally {
            connections.release(reader);
        }
    }
}
