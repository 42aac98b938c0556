package io.lightraft.cli.offline;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThatCode;

import io.lightraft.app.config.ClusterConfig;
import io.lightraft.app.config.ConfigFile;
import io.lightraft.app.config.TestCluster;
import io.lightraft.cli.Commands;
import io.lightraft.node.api.state.StateMachine;
import io.lightraft.node.storage.DurableLog;
import io.lightraft.raft.api.ConfState;
import io.lightraft.raft.api.Entry;
import io.lightraft.raft.api.HardState;
import io.lightraft.raft.api.SnapshotMetadata;
import io.lightraft.sql.apply.SqliteStateMachine;
import io.lightraft.sql.connection.ClusterLimits;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.UserPrincipal;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests what {@code recover} does to a node's files, and when it refuses. RecoverIT tests whole clusters. */
class RecoverCommandTests {

    private static final ConfState THREE = ConfState.ofVoters(List.of(1L, 2L, 3L));
    private static final long LAST = 50;

    @TempDir
    Path directory;

    private ClusterConfig cluster;
    private String said = "";

    @BeforeEach
    void leaveData() throws IOException {
        String toml = TestCluster.toml(3).replace("data/test", directory.resolve("data/test") + "");
        Files.writeString(directory.resolve("lightraft.toml"), toml);
        cluster = ConfigFile.load(directory.resolve("lightraft.toml"));
        try (SqliteStateMachine state = state()) {
            state.bootstrap(new StateMachine.AppliedPosition(1, 1, THREE));
        }
        try (DurableLog log = log()) {
            log.installSnapshot(new SnapshotMetadata(THREE, 1, 1));
            log.append(
                    new HardState(7, 2, 40),
                    LongStream.rangeClosed(2, LAST)
                            .mapToObj(index -> Entry.empty(index < 45 ? 5 : 6, index))
                            .toList());
            log.sync();
        }
    }

    @Test
    void withoutYesItTellsWhatWouldBeDoneAndWhatMayBeLostAndDoesNothing() throws Exception {
        String lineage;
        try (SqliteStateMachine state = state()) {
            lineage = state.lineage();
        }
        assertThat(recover("--node.index=1")).isEqualTo(2);
        assertThat(said)
                .contains("term 6, index 50", "committed:      up to index 40", "database: up to index 1")
                .contains("voters 0, 1, 2", "node 1 alone, from index 51, term 1000007 on", "What may be lost")
                .contains("last 10 are not known to be committed");
        try (DurableLog log = log();
                SqliteStateMachine state = state()) {
            assertThat(log.initialHardState()).isEqualTo(new HardState(7, 2, 40));
            assertThat(log.lastIndex()).isEqualTo(LAST);
            assertThat(state.applied().index()).isEqualTo(1);
            assertThat(state.applied().confState()).isEqualTo(THREE);
            assertThat(state.lineage()).isEqualTo(lineage);
        }
    }

    @Test
    void withYesTheNodeIsAloneBehindAllOfItsLogInATermThatNobodyElseHasHad() throws Exception {
        assertThat(recover("--node.index=1", "--yes")).as(said).isZero();
        try (DurableLog log = log();
                SqliteStateMachine state = state()) {
            assertThat(state.applied())
                    .isEqualTo(new StateMachine.AppliedPosition(
                            LAST + 1,
                            1_000_007,
                            ConfState.ofVoters(List.of(2L)),
                            List.of(cluster.nodes().get(1).member())));
            assertThat(state.lineage()).hasSize(36);
            assertThat(log.firstIndex()).isEqualTo(LAST + 2);
            assertThat(log.lastIndex()).isEqualTo(LAST + 1);
            assertThat(log.initialHardState()).isEqualTo(new HardState(1_000_007, 0, 40));
        }
        // A kill after the last step would leave this file. Unless it is removed, the node can never vote.
        Files.writeString(cluster.driver().snapshots(1).resolve("admission"), "1 99\n");
        assertThat(recover("--node.index=1", "--yes")).isZero();
        assertThat(said).contains("the only voter");
        assertThat(cluster.driver().snapshots(1)).isEmptyDirectory();
    }

    @Test
    void whereNodesAddThemselvesNobodyIsToldToDoIt() throws Exception {
        Path file = directory.resolve("lightraft.toml");
        Files.writeString(file, Files.readString(file).replaceAll("(?s)\\[\\[nodes]].*(?=\\[driver])", """
                [[nodes]]
                count = 3
                host = "db-%d"
                clientBindPort = 4000
                rpcBindPort = 4002

                """));
        assertThat(recover("--node.index=1", "--yes")).as(said).isZero();
        assertThat(said).contains("joins automatically").doesNotContain("/admin/members");
        assertThat(recover("--node.index=1", "--yes")).as(said).isZero();
        assertThat(said).contains("join automatically").doesNotContain("/admin/members");
    }

    /** An administrator runs the command as root, while the node runs as its own user. */
    @Tag("thorough")
    @Test
    void whatRootWritesBelongsToTheUserWhoseDataItIs() throws Exception {
        UserPrincipal user =
                directory.getFileSystem().getUserPrincipalLookupService().lookupPrincipalByName("nobody");
        for (Path file : cluster.driver().existing(1)) {
            assumeThatCode(() -> Files.setOwner(file, user)).doesNotThrowAnyException();
        }
        assertThat(recover("--node.index=1", "--yes")).as(said).isZero();
        assertThat(cluster.driver().existing(1))
                .contains(cluster.driver().database(1))
                .allSatisfy(file -> assertThat(Files.getOwner(file)).isEqualTo(user));
    }

    @Test
    void whatCantBeRecoveredIsRefusedWithTheReason() throws Exception {
        assertThat(recover("--yes")).isEqualTo(1);
        assertThat(said).contains("recover needs --node.index=N");
        assertThat(recover("--node.index=7", "--yes")).isEqualTo(1);
        assertThat(said).contains("describes nodes 0 to 2");
        assertThat(recover("--node.index=0", "--yes")).isEqualTo(1);
        assertThat(said).contains("node 0 has no data");
        assertThat(recover("--node.index=1", "--now")).isEqualTo(1);
        assertThat(said).contains("unknown argument --now");

        DurableLog running = log();
        assertThat(recover("--node.index=1", "--yes")).isEqualTo(1);
        assertThat(said).startsWith("recover failed: ").contains("in use", "stop node 1 first");
        running.close();
        Files.writeString(cluster.driver().quarantine(1), "it differs\n");
        assertThat(recover("--node.index=1", "--yes")).isEqualTo(1);
        assertThat(said).contains("node 1 is in quarantine (it differs)");
        Files.delete(cluster.driver().quarantine(1));

        Path segment = onlySegment();
        byte[] intact = Files.readAllBytes(segment);
        byte[] damaged = intact.clone();
        damaged[100] ^= 1;
        Files.write(segment, damaged);
        assertThat(recover("--node.index=1", "--yes")).isEqualTo(1);
        assertThat(said).contains("recover failed: ", segment.toString(), "damaged");
        Files.write(segment, intact);

        byte[] database = Files.readAllBytes(cluster.driver().database(1));
        byte[] garbled = database.clone();
        Arrays.fill(garbled, 4096, garbled.length, (byte) 7);
        Files.write(cluster.driver().database(1), garbled);
        assertThat(recover("--node.index=1", "--yes")).isEqualTo(1);
        assertThat(said).contains("recover failed: ", "malformed");
        Files.write(cluster.driver().database(1), database);
        assertThat(recover("--node.index=1", "--yes")).as(said).isZero();
    }

    @Test
    void aNodeThatHoldsNothingIsNotWorthRecovering() throws Exception {
        Files.delete(onlySegment());
        assertThat(recover("--node.index=1", "--yes")).isEqualTo(1);
        assertThat(said).contains("node 1 has an empty log");
    }

    private Path onlySegment() throws IOException {
        try (Stream<Path> files = Files.list(cluster.driver().log(1))) {
            return files.filter(file -> file.toString().endsWith(".log"))
                    .findFirst()
                    .orElseThrow();
        }
    }

    private int recover(String... arguments) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        PrintStream out = new PrintStream(bytes, true, UTF_8);
        List<String> line = new ArrayList<>(List.of("recover"));
        line.addAll(List.of(arguments));
        UnaryOperator<@Nullable String> properties = name -> name.equals("lightraft.config")
                ? directory.resolve("lightraft.toml").toString()
                : null;
        int code = Commands.run(out, out, properties, line.toArray(String[]::new));
        said = bytes.toString(UTF_8);
        return code;
    }

    private DurableLog log() {
        return new OfflineNode(cluster, cluster.nodes().get(1)).openLog();
    }

    private SqliteStateMachine state() {
        return SqliteStateMachine.open(cluster.driver().database(1), ClusterLimits.DEFAULT);
    }
}
