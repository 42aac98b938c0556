package io.lightraft.app.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** One {@code [[nodes]]} block for many nodes. */
class NodePatternTests {

    private static final String START = "[cluster]\nname = \"x\"\n[driver]\nname = \"sqlite\"\npathPrefix = \"x\"\n";
    private static final String PORTS = "clientBindPort = 6453\nrpcBindPort = 56453\n";
    private static final String HOST = "host = \"db-%d.db\"\n";

    @Test
    void oneBlockDescribesManyNodes() {
        ClusterConfig config = parse("[[nodes]]\ncount = 3\n" + HOST + PORTS);

        assertThat(config.members())
                .extracting(member -> member.nodeId() + " " + member.clientAddress() + " " + member.rpcAddress() + " "
                        + member.httpAddress())
                .containsExactly(
                        "0 db-0.db:6453 db-0.db:56453 db-0.db:4001",
                        "1 db-1.db:6453 db-1.db:56453 db-1.db:4001",
                        "2 db-2.db:6453 db-2.db:56453 db-2.db:4001");
        assertThat(config.nodes()).allMatch(node -> node.rpc().isWildcard());
        assertThat(config.httpHosts()).contains("db-0.db", "db-2.db");
    }

    @Test
    void nodesBeyondTheCountMayBeReadReplicas() {
        String block = "[[nodes]]\ncount = 3\n" + HOST + PORTS;
        NodePattern pattern = parse(block + "readReplicas = true\n").pattern();

        assertThat(pattern.isReadReplica(2)).isFalse();
        assertThat(pattern.isReadReplica(3)).isTrue();
        assertThat(parse(block).pattern().isReadReplica(3)).isFalse();
    }

    /** There is only one such block, so it may be a plain TOML table. */
    @Test
    void itsBracketsMayBeSingle() {
        assertThat(parse("[nodes]\ncount = 3\n" + HOST + PORTS))
                .isEqualTo(parse("[[nodes]]\ncount = 3\n" + HOST + PORTS));
        assertThat(refused("[nodes]\ncount = 3\nhost = \"db\"\n" + PORTS))
                .startsWith("lightraft.toml:8: nodes.host must contain %d exactly once");
    }

    @Test
    void whatTheyListenOnCanBeSaid() {
        ClusterConfig config = parse("[[nodes]]\ncount = 1\n" + HOST + PORTS
                + "clientBindAddress = \"::\"\nhttpBindAddress = \"127.0.0.1\"\nhttpBindPort = 80\n");

        assertThat(config.nodes().get(0).client()).hasToString("[::]:6453");
        assertThat(config.nodes().get(0).http()).hasToString("127.0.0.1:80");
        assertThat(config.members().get(0).httpAddress()).isEqualTo("db-0.db:80");
    }

    @Test
    void aMistakeIsOneLineWithItsPlace() {
        Map<String, String> mistakes = Map.ofEntries(
                Map.entry("count = 3\n" + PORTS, "6: nodes[0].host is missing"),
                Map.entry(HOST + PORTS, "6: nodes[0].count is missing"),
                Map.entry("count = 0\n" + HOST + PORTS, "7: nodes[0].count must be between 1 and 100, but is 0"),
                Map.entry("count = -3\n" + HOST + PORTS, "7: nodes[0].count must be between 1 and 100, but is -3"),
                Map.entry("count = 101\n" + HOST + PORTS, "7: nodes[0].count must be between 1 and 100, but is 101"),
                Map.entry("count = \"3\"\n" + HOST + PORTS, "7: nodes[0].count must be a whole number, but is \"3\""),
                Map.entry("count = 3\n" + HOST, "6: nodes[0].clientBindPort is missing"),
                Map.entry("count = 3\nhost = \"\"\n" + PORTS, "8: nodes[0].host must be a quoted string, but is \"\""),
                Map.entry("count = 3\nhost = \"db\"\n" + PORTS, "8: nodes[0].host must contain %d exactly once"),
                Map.entry(
                        "count = 3\nhost = \"db-%d.db-%d\"\n" + PORTS, "8: nodes[0].host must contain %d exactly once"),
                Map.entry(
                        "count = 3\nhost = \"db-%d:56453\"\n" + PORTS,
                        "8: nodes[0].host must be a host name without a port, but expands to \"db-0:56453\""),
                Map.entry(
                        "count = 3\nhost = \"db %d\"\n" + PORTS,
                        "8: nodes[0].host must be a host name without a port, but expands to \"db 0\""),
                Map.entry(
                        "count = 3\nhost = \"10.0.0.99%d\"\n" + PORTS,
                        "8: nodes[0].host must be a host name without a port, but expands to \"10.0.0.990\""),
                Map.entry(
                        "count = 11\nhost = \"" + "d".repeat(62) + "%d.db\"\n" + PORTS,
                        "8: nodes[0].host must be a host name without a port, but expands to \"" + "d".repeat(62)
                                + "10.db\", which is too long"),
                Map.entry(
                        "count = 3\n" + HOST + "clientBindPort = 4001\nrpcBindPort = 56453\n",
                        "6: nodes[0].httpBindPort is 4001, the same as nodes[0].clientBindPort"),
                Map.entry(
                        "count = 3\n" + HOST + "clientBindPort = 6453\nrpcBindPort = 6453\n",
                        "10: nodes[0].rpcBindPort is 6453, the same as nodes[0].clientBindPort"),
                Map.entry(
                        "count = 3\n" + HOST + PORTS + "rpcAdvertiseAddress = \"db\"\n",
                        "11: nodes[0].rpcAdvertiseAddress is an unknown key; valid keys are count, readReplicas, host,"
                                + " clientBindAddress,"
                                + " clientBindPort, rpcBindAddress, rpcBindPort, httpBindAddress, httpBindPort"),
                Map.entry(
                        "count = 3\n" + HOST + PORTS + "[[nodes]]\n" + PORTS,
                        "7: nodes[0].count describes all nodes, so there can be no other [[nodes]] block"),
                Map.entry(
                        PORTS + "[[nodes]]\nhost = \"db-%d\"\n" + PORTS,
                        "10: nodes[1].host describes all nodes, so there can be no other [[nodes]] block"));
        mistakes.forEach((text, told) ->
                assertThat(refused("[[nodes]]\n" + text)).as(text).startsWith("lightraft.toml:" + told));
    }

    @Test
    void aMachineIsFoundByItsNameAlone() {
        assertThat(indexOf("db-%d.db", "db-2")).isEqualTo(2);
        assertThat(indexOf("db-%d.db", "db-2.db")).isEqualTo(2);
        assertThat(indexOf("db-%d.db", "DB-12.db.default.svc.cluster.local")).isEqualTo(12);
        assertThat(indexOf("%d.example", "7")).isEqualTo(7);
        assertThat(indexOf("db.rack%d.example", "db.rack1.example")).isEqualTo(1);
        assertThat(indexOf("n%dn", "n1n")).isEqualTo(1);
        for (String other : new String[] {"", "db", "db-", "db-x", "db-02", "db--1", "db-1-2", "adb-1", "db-100"}) {
            assertThat(indexOf("db-%d.db", other)).as(other).isNull();
        }
        assertThat(indexOf("n%dn", "n")).isNull();
        assertThat(indexOf("db.rack%d.example", "db")).isNull();
    }

    @Test
    void aNodeBeyondTheCountHasItsPlaceBehindTheOthers() {
        ClusterConfig three = parse("[[nodes]]\ncount = 3\n" + HOST + PORTS);
        NodePattern pattern = three.pattern();
        assertThat(pattern).isNotNull();

        assertThat(three.including(pattern.node(2))).isSameAs(three);
        assertThat(three.including(pattern.node(4))).isEqualTo(parse("[[nodes]]\ncount = 5\n" + HOST + PORTS));
    }

    private static @Nullable Integer indexOf(String host, String machine) {
        NodePattern pattern =
                parse("[[nodes]]\ncount = 3\nhost = \"" + host + "\"\n" + PORTS).pattern();
        assertThat(pattern).isNotNull();
        NodeConfig node = pattern.ofMachine(machine);
        return node == null ? null : node.index();
    }

    private static ClusterConfig parse(String nodes) {
        return ConfigFile.parse("lightraft.toml", START + nodes);
    }

    private static String refused(String nodes) {
        StartupException refusal = catchThrowableOfType(StartupException.class, () -> parse(nodes));
        assertThat(refusal).as("what is refused").isNotNull();
        return String.valueOf(refusal.getMessage());
    }
}
