package io.lightraft.app.start;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.lightraft.app.config.ClusterConfig;
import io.lightraft.app.config.ConfigFile;
import io.lightraft.app.config.StartupException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StartOptionsTests {

    private static final ThisMachine HERE = new ThisMachine("db-1", host -> host.equals("127.0.0.1"));

    private final ClusterConfig cluster = ConfigFile.load(Path.of("lightraft.toml"));

    @Test
    void withoutAnIndexEveryNodeIsMeant() {
        assertThat(options(Map.of()).select(cluster, () -> HERE)).isEqualTo(cluster.nodes());
        assertThat(options(Map.of()).config()).isEqualTo(Path.of("lightraft.toml"));
    }

    /** The pods of a StatefulSet rely on this, and so do machines that share one file. */
    @Test
    void withoutAnIndexAMachineRunsTheNodeThatHasItsName(@TempDir Path directory) throws Exception {
        StringBuilder file = new StringBuilder("[cluster]\nname = \"x\"\ninsecurePeers = true\ninsecureClients = true\n"
                + "[driver]\nname = \"sqlite\"\npathPrefix = \"data/x\"\n");
        for (int i = 0; i < 3; i++) {
            file.append("[[nodes]]\nclientBindAddress = \"0.0.0.0\"\nclientBindPort = 6453\n"
                    + "rpcBindAddress = \"0.0.0.0\"\nrpcBindPort = 7453\n"
                    + "httpBindAddress = \"0.0.0.0\"\nhttpBindPort = 4001\n"
                    + "rpcAdvertiseAddress = \"db-" + i + ".db\"\nhttpAdvertiseAddress = \"db-" + i + ".db\"\n");
        }
        ClusterConfig pods = ConfigFile.load(Files.writeString(directory.resolve("x.toml"), file));
        for (String name : List.of("db-1", "DB-1.db.default.svc.cluster.local")) {
            assertThat(options(Map.of()).select(pods, () -> new ThisMachine(name, host -> true)))
                    .containsExactly(pods.nodes().get(1));
        }
        for (String name : List.of("db-10", "")) {
            assertThatThrownBy(() -> options(Map.of()).select(pods, () -> new ThisMachine(name, host -> true)))
                    .isInstanceOf(StartupException.class)
                    .hasMessageContainingAll("no node", "(" + name + ")", "--node.index=N", "LIGHTRAFT_NODE_INDEX");
        }
        assertThat(options(Map.of("node.index", "2")).select(pods, () -> HERE))
                .as("what is said goes before")
                .containsExactly(pods.nodes().get(2));
    }

    /** If the file describes only one node, a second machine must not take itself for that node. */
    @Test
    void whereNodesHaveAPatternTheNameDecidesEvenBeyondTheCount(@TempDir Path directory) throws Exception {
        ClusterConfig one = ConfigFile.load(Files.writeString(
                directory.resolve("x.toml"),
                "[cluster]\nname = \"x\"\n[driver]\nname = \"sqlite\"\npathPrefix = \"data/x\"\n"
                        + "[[nodes]]\ncount = 1\nhost = \"db-%d.db\"\nclientBindPort = 6453\nrpcBindPort = 7453\n"));

        for (int node = 0; node < 3; node++) {
            ThisMachine machine = new ThisMachine("db-" + node, host -> true);
            assertThat(options(Map.of()).select(one, () -> machine).get(0).index())
                    .isEqualTo(node);
        }
        assertThatThrownBy(() -> options(Map.of()).select(one, () -> new ThisMachine("laptop", host -> true)))
                .isInstanceOf(StartupException.class)
                .hasMessageContaining("no node has this machine's host name (laptop)");
        assertThat(options(Map.of("node.index", "0")).select(one, () -> HERE)).isEqualTo(one.nodes());
        assertThatThrownBy(() -> options(Map.of("node.index", "1")).select(one, () -> HERE))
                .isInstanceOf(StartupException.class)
                .hasMessageContainingAll("node 0 only", "count is 1");
    }

    @Test
    void aVariableSaysTheIndexWhereNoPropertyDoes() {
        Map<String, String> variables = Map.of("LIGHTRAFT_NODE_INDEX", "2", "lightraft.config", "none.toml");
        for (Map<String, String> properties : List.of(Map.of("node.index", ""), Map.<String, String>of())) {
            assertThat(StartOptions.of(new String[0], StartOptions.settings(properties::get, variables::get)))
                    .isEqualTo(options(Map.of("node.index", "2")));
        }
        assertThat(StartOptions.of(new String[0], StartOptions.settings(Map.of("node.index", "1")::get, variables::get))
                        .index())
                .isEqualTo("1");
    }

    /** The pom passes an empty property by default. */
    @Test
    void anEmptyIndexCountsAsNone() {
        assertThat(options(Map.of("node.index", "", "lightraft.config", ""))).isEqualTo(options(Map.of()));
        assertThat(options(Map.of(), "--node.index=").select(cluster, () -> HERE))
                .hasSize(3);
    }

    @Test
    void anIndexSelectsItsNode() {
        assertThat(options(Map.of("node.index", " 1 ")).select(cluster, () -> HERE))
                .containsExactly(cluster.nodes().get(1));
        assertThat(options(Map.of(), "--node.index=2").select(cluster, () -> HERE))
                .containsExactly(cluster.nodes().get(2));
    }

    @Test
    void anArgumentGoesBeforeAProperty() {
        StartOptions options = options(
                Map.of("node.index", "1", "lightraft.config", "a.toml"), "--node.index=0", "--lightraft.config=b.toml");

        assertThat(options.index()).isEqualTo("0");
        assertThat(options.config()).isEqualTo(Path.of("b.toml"));
    }

    @Test
    void otherOptionsAreForSpring() {
        assertThat(options(Map.of(), "--debug", "--logging.level.io.lightraft=debug")
                        .springArguments())
                .isEqualTo(List.of("--debug", "--logging.level.io.lightraft=debug"));
    }

    @Test
    void refusesAnIndexOutOfRange() {
        for (String index : List.of("7", "3", "-1", "4294967296", "99999999999999999999")) {
            assertThatThrownBy(() -> options(Map.of("node.index", index)).select(cluster, () -> HERE))
                    .isInstanceOf(StartupException.class)
                    .hasMessage("node.index=" + index + ": lightraft.toml describes nodes 0 to 2");
        }
    }

    @Test
    void refusesAnIndexThatIsNoNumber() {
        assertThatThrownBy(() -> options(Map.of("node.index", "one")).select(cluster, () -> HERE))
                .isInstanceOf(StartupException.class)
                .hasMessage(
                        "node.index=one (or LIGHTRAFT_NODE_INDEX) is not a number; lightraft.toml describes nodes 0 to"
                                + " 2");
    }

    @Test
    void refusesAnArgumentThatNobodyKnows() {
        for (String argument : List.of(
                "0",
                "-Dnode.index=0",
                "--node.idx=0",
                "--node.index",
                "--lightraft.cfg=x",
                "--index=0",
                "--help",
                "--",
                "--version=1.0")) {
            assertThatThrownBy(() -> options(Map.of(), argument))
                    .isInstanceOf(StartupException.class)
                    .hasMessageContaining("unknown argument " + argument);
        }
    }

    private static StartOptions options(Map<String, String> properties, String... arguments) {
        return StartOptions.of(arguments, properties::get);
    }
}
