package io.lightraft.sql.apply;

import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.node.api.state.CommittedEntry;
import io.lightraft.node.api.state.EntryHeader;
import io.lightraft.sql.command.Command;
import io.lightraft.sql.command.Command.Mode;
import io.lightraft.sql.command.CommandCodec;
import io.lightraft.sql.command.Statement;
import io.lightraft.sql.command.StatementResult;
import io.lightraft.sql.command.StatementResult.Changed;
import io.lightraft.sql.connection.ClusterLimits;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks how long the parts of a long command are kept, measured by the log's clock. */
class CommandPartsTests {

    private static final UUID SLOW = new UUID(0, 1);
    private static final UUID KILLED = new UUID(0, 2);

    private static final byte[] INSERT =
            CommandCodec.encode(new Command.Write(List.of(Statement.of("INSERT INTO t VALUES('long')")), Mode.EACH));

    @TempDir
    Path directory;

    private SqliteStateMachine machine;
    private long minute;

    @BeforeEach
    void open() {
        machine = SqliteStateMachine.open(directory.resolve("node.sqlite"), ClusterLimits.DEFAULT);
        apply(new Command.Write(List.of(Statement.of("CREATE TABLE t(a)")), Mode.EACH));
    }

    @AfterEach
    void close() {
        machine.close();
    }

    private List<StatementResult> apply(Command command) {
        long index = machine.applied().index() + 1;
        EntryHeader header = new EntryHeader(1, 1_700_000_000_000L + minute * 60_000, index, new UUID(1, 2), index);
        return machine.apply(List.of(
                        new CommittedEntry(index, 1, header, ByteBuffer.wrap(CommandCodec.encode(command)), null)))
                .get(0);
    }

    private void send(UUID command, int part) {
        apply(new Command.Part(command, part, Arrays.copyOfRange(INSERT, part, part + 1)));
    }

    private List<String> kept() throws SQLException {
        try (Connection plain = DriverManager.getConnection("jdbc:sqlite:" + machine.file());
                ResultSet rows = plain.createStatement()
                        .executeQuery("SELECT group_concat(DISTINCT command) FROM _lightraft_parts")) {
            String all = rows.getString(1);
            return all == null ? List.of() : List.of(all.split(","));
        }
    }

    @Test
    void aCommandIsDoneHoweverLongItTookToComeBesideOthers() {
        for (int part = 0; part < INSERT.length; part++) {
            send(SLOW, part);
            minute += 50;
            send(new UUID(1, part), 0); // the first part of another command
        }
        assertThat(minute).as("minutes").isGreaterThan(1000);
        assertThat(apply(new Command.Assembled(SLOW, INSERT.length))).containsExactly(new Changed(1, 1));
    }

    @Test
    void whatNobodyGoesOnWithIsDroppedAfterAnHour() throws Exception {
        send(KILLED, 0);
        minute += 30;
        send(KILLED, 1);
        minute += 50;
        send(SLOW, 0);
        assertThat(kept()).containsExactlyInAnyOrder(KILLED.toString(), SLOW.toString());

        minute += 11;
        apply(Command.Write.EMPTY); // any write will do
        assertThat(kept()).containsExactly(SLOW.toString());
    }

    @Test
    void aSenderThatGivesUpTakesItsPartsWithIt() throws Exception {
        send(SLOW, 0);
        send(KILLED, 0);
        apply(new Command.Assembled(KILLED, Integer.MAX_VALUE));
        assertThat(kept()).containsExactly(SLOW.toString());
    }
}
