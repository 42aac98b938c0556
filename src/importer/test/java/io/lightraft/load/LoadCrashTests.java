package io.lightraft.load;

import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.load.Loads.ReceivedDatabase;
import io.lightraft.node.api.state.CommittedEntry;
import io.lightraft.sql.Session;
import io.lightraft.sql.SingleNode;
import io.lightraft.sql.SqlSession;
import io.lightraft.sql.StepByStep;
import io.lightraft.sql.api.ReadOptions;
import io.lightraft.sql.apply.Log;
import io.lightraft.sql.apply.PlainSqlite;
import io.lightraft.sql.apply.SqliteStateMachine;
import io.lightraft.sql.connection.ClusterLimits;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node that is killed at any step of a load restarts either at the entry before the load or with the load done. */
@Tag("thorough")
class LoadCrashTests {

    @TempDir
    Path directory;

    /** The node's process. The last entry installs the database that the earlier entries carried. */
    public static final class Node {

        private Node() {}

        public static void main(String[] args) throws Exception {
            Path data = Path.of(args[0]);
            SqliteStateMachine state = state(data);
            List<CommittedEntry> entries = entries(data);
            state.apply(entries.subList(0, entries.size() - 1));
            state.makeDurable(); // otherwise most steps would be SQLite doing this later
            StepByStep.begin();
            state.apply(entries);
            StepByStep.end();
        }
    }

    @Test
    void aKillAtAnyStepLeavesTheOldOrTheNew() throws Exception {
        Path data = Files.createDirectory(directory.resolve("data"));
        String loaded = writeLog(data);

        List<String> outcomes = new ArrayList<>();
        for (Path stop : StepByStep.run(Node.class, data)) {
            try (SqliteStateMachine state = state(stop)) {
                List<CommittedEntry> entries = entries(stop);
                boolean isNew = state.applied().index() == entries.size();
                outcomes.add(isNew ? "new" : "old");
                assertThat(content(state.file()).contains("CREATE TABLE old")).isEqualTo(!isNew);
                state.apply(entries); // applies only the missing entries
                assertThat(content(state.file())).as("%s", stop).isEqualTo(loaded);
            }
            assertThat(stop.toFile().list()).containsExactlyInAnyOrder("node.sqlite", "log");
        }
        System.out.println("stopped at " + outcomes.size() + " steps: " + outcomes.indexOf("new") + " times the old");
        assertThat(outcomes).contains("old", "new").isSortedAccordingTo((a, b) -> b.compareTo(a));
    }

    /** Writes all commands up to and including a load, as a node proposed them. */
    private String writeLog(Path data) throws Exception {
        Path file = directory.resolve("app.sqlite");
        try (Connection plain = DriverManager.getConnection("jdbc:sqlite:" + file);
                Statement statement = plain.createStatement()) {
            statement.execute("CREATE TABLE new AS SELECT randomblob(1500000) AS a");
        }
        Path received = Files.createDirectory(directory.resolve("received"));
        try (SingleNode node = new SingleNode(directory.resolve("other"), 1);
                SqlSession sql = new SqlSession(node.database, ReadOptions.DEFAULT);
                DataOutputStream log = new DataOutputStream(Files.newOutputStream(data.resolve("log")))) {
            sql.run("CREATE TABLE old(a)");
            sql.run("INSERT INTO old VALUES(1)");
            try (InputStream body = Files.newInputStream(file);
                    ReceivedDatabase load = new Loads(
                                    node.database, node.machine, received, new DiskSpaceOnNodes(List::of))
                            .receive(body, -1)) {
                load.load(new Session(), true, ReadOptions.DEFAULT);
            }
            for (CommittedEntry entry : node.committed) {
                log.writeInt(entry.command().remaining());
                while (entry.command().hasRemaining()) {
                    log.write(entry.command().get());
                }
            }
        }
        return content(file);
    }

    private static List<CommittedEntry> entries(Path data) throws IOException {
        List<CommittedEntry> entries = new ArrayList<>();
        Log log = new Log(0);
        try (DataInputStream in = new DataInputStream(Files.newInputStream(data.resolve("log")))) {
            while (in.available() > 0) {
                entries.add(log.entry(in.readNBytes(in.readInt())));
            }
        }
        return entries;
    }

    private static String content(Path file) throws SQLException {
        return PlainSqlite.content(file, "table");
    }

    private static SqliteStateMachine state(Path data) {
        return SqliteStateMachine.open(data.resolve("node.sqlite"), ClusterLimits.DEFAULT);
    }
}
