package io.lightraft.app.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ConfigFileTests {

    private static final String CLUSTER = "[cluster]\nname = \"lightraft\"\n";
    private static final String NODE_0 = "[[nodes]]\nclientBindPort = 6453\nrpcBindPort = 56453\n";
    private static final String NODE_1 = "[[nodes]]\nclientBindPort = 6454\nrpcBindPort = 56454\n";
    private static final String DRIVER = "[driver]\nname = \"sqlite\"\npathPrefix = \"data/lightraft\"\n";

    @Test
    void theFileInTheRepositoryDescribesThreeNodes() {
        ClusterConfig config = ConfigFile.load(Path.of("lightraft.toml"));

        assertThat(config.name()).isEqualTo("lightraft");
        assertThat(config.nodes())
                .extracting(node -> node.client().toString())
                .containsExactly("127.0.0.1:6453", "127.0.0.1:6454", "127.0.0.1:6455");
        assertThat(config.nodes())
                .extracting(node -> node.rpc().toString())
                .containsExactly("127.0.0.1:56453", "127.0.0.1:56454", "127.0.0.1:56455");
        assertThat(config.nodes())
                .extracting(node -> node.http().toString())
                .containsExactly("127.0.0.1:4001", "127.0.0.1:4002", "127.0.0.1:4003");
        assertThat(config.driver().database(2)).isEqualTo(Path.of("data/lightraft-2.sqlite"));
        assertThat(config.driver().log(2)).isEqualTo(Path.of("data/lightraft-2.raft"));
    }

    @Test
    void aFileWithoutHttpKeysGetsPortsFrom4001On() {
        ClusterConfig config = parse(CLUSTER + NODE_0 + NODE_1 + DRIVER);

        assertThat(config.members())
                .extracting(member -> member.httpAddress())
                .containsExactly("127.0.0.1:4001", "127.0.0.1:4002");
    }

    @Test
    void timingsAndLimitsHaveDefaults() {
        ClusterConfig config = parse(CLUSTER + NODE_0 + DRIVER);

        assertThat(config.raft()).isEqualTo(RaftTimings.DEFAULT);
        assertThat(config.limits()).isEqualTo(Limits.DEFAULT);
    }

    @Test
    void timingsAndLimitsCanBeSet() {
        ClusterConfig config = parse(CLUSTER + NODE_0 + DRIVER
                + "[raft]\nheartbeatIntervalMs = 50\nelectionTimeoutMs = 320\n[limits]\nlineBytes = 2_048\n");

        assertThat(config.raft()).isEqualTo(new RaftTimings(50, 320, 20_000, 86_400_000));
        assertThat(config.limits().lineBytes()).isEqualTo(2048);
        assertThat(config.limits().sessions()).isEqualTo(Limits.DEFAULT.sessions());
    }

    @Test
    void whatOneTransactionMayTakeCanBeSet() {
        ClusterConfig config =
                parse(CLUSTER + NODE_0 + DRIVER + "[limits]\nworkMs = 60000\ntransactionBytes = 1_000_000\n");

        assertThat(config.limits().transactions().workMillis()).isEqualTo(60_000);
        assertThat(config.limits().transactions().recordedBytes()).isEqualTo(1_000_000);
    }

    @Test
    void foreignKeysAreOnUnlessSwitchedOff() {
        assertThat(parse(CLUSTER + NODE_0 + DRIVER).initialLimits().foreignKeys())
                .isTrue();
        assertThat(parse(CLUSTER + NODE_0 + DRIVER + "foreignKeys = true\n")
                        .initialLimits()
                        .foreignKeys())
                .isTrue();
        assertThat(parse(CLUSTER + NODE_0 + DRIVER + "foreignKeys = false\n")
                        .initialLimits()
                        .foreignKeys())
                .isFalse();
        assertThat(refused(CLUSTER + NODE_0 + DRIVER + "foreignKeys = \"off\"\n"))
                .isEqualTo("lightraft.toml:9: driver.foreignKeys must be true or false, but is \"off\"");
    }

    @Test
    void webPagesAreNamedByTheirOriginsAndNodesByTheirHosts() {
        ClusterConfig config = parse(CLUSTER
                + node(6453, 56453, "rpcAdvertiseAddress = \"db0.example\"\n")
                + DRIVER
                + "[http]\nallowedOrigins = [\"https://app.example\", \"http://localhost:5173\"]\n"
                + "allowedHosts = [\"db.example\"]\n");

        assertThat(config.http().allowedOrigins()).containsExactly("https://app.example", "http://localhost:5173");
        assertThat(config.httpHosts()).contains("db0.example", "db.example");
        assertThat(refusedHttp("allowedOrigins = [\"https://app.example/\"]"))
                .startsWith("allowedOrigins has \"https://app.example/\"")
                .contains("no path");
        assertThat(refusedHttp("allowedOrigins = \"*\""))
                .isEqualTo("allowedOrigins must be a list of quoted strings, but is \"*\"");
        assertThat(refusedHttp("allowedHosts = [\"http://db.example\"]"))
                .startsWith("allowedHosts has \"http://db.example\"")
                .contains("without scheme");
    }

    private static String refusedHttp(String line) {
        return refused(CLUSTER + NODE_0 + DRIVER + "[http]\n" + line + "\n").replace("lightraft.toml:10: http.", "");
    }

    @Test
    void peersAreToldTheAdvertisedAddress() {
        ClusterConfig config = parse(CLUSTER
                + node(
                        6453,
                        56453,
                        "rpcBindAddress = \"0.0.0.0\"\n"
                                + "rpcAdvertiseAddress = \"db0.example:7000\"\nclientBindAddress = \"0.0.0.0\"\n"
                                + "httpBindAddress = \"::\"\n")
                + DRIVER);

        assertThat(config.members().get(0).rpcAddress()).isEqualTo("db0.example:7000");
        assertThat(config.members().get(0).clientAddress()).isEqualTo("db0.example:6453");
        assertThat(config.members().get(0).httpAddress()).isEqualTo("db0.example:4001");
    }

    @Test
    void anAdvertisedIpv6AddressMayHaveAPort() {
        ClusterConfig config = parse(CLUSTER
                + node(
                        6453,
                        56453,
                        "rpcAdvertiseAddress = \"[fd00::1]:7000\"\n" + "httpAdvertiseAddress = \"fd00::2\"\n")
                + DRIVER);

        assertThat(config.members().get(0).rpcAddress()).isEqualTo("[fd00::1]:7000");
        assertThat(config.members().get(0).httpAddress()).isEqualTo("[fd00::2]:4001");
    }

    @Test
    void nodesOfDifferentMachinesMayUseTheSamePorts() {
        ClusterConfig config = parse(CLUSTER
                + node(
                        6453,
                        56453,
                        "httpBindPort = 4001\nrpcBindAddress = \"0.0.0.0\"\nrpcAdvertiseAddress = \"db0\"\n")
                + node(
                        6453,
                        56453,
                        "httpBindPort = 4001\nrpcBindAddress = \"0.0.0.0\"\nrpcAdvertiseAddress = \"db1\"\n")
                + DRIVER);

        assertThat(config.nodes()).hasSize(2);
    }

    @Test
    void aByteOrderMarkAndWindowsLineEndsAreNoObstacle() {
        assertThat(parse("\uFEFF" + (CLUSTER + NODE_0 + DRIVER).replace("\n", "\r\n"))
                        .nodes())
                .hasSize(1);
    }

    @Test
    void refusesAFileThatIsNotThere(@TempDir Path directory) {
        Path file = directory.resolve("other.toml");

        assertThat(catchThrowableOfType(StartupException.class, () -> ConfigFile.load(file)))
                .hasMessageContainingAll(file + " does not exist", "--lightraft.config=FILE");
    }

    @Test
    void refusesADirectoryInPlaceOfTheFile(@TempDir Path directory) {
        assertThat(catchThrowableOfType(StartupException.class, () -> ConfigFile.load(directory)))
                .hasMessageStartingWith(directory + " can't be read: ");
    }

    @Test
    void refusesAFileThatIsNotUtf8(@TempDir Path directory) throws Exception {
        Path file = Files.write(directory.resolve("a.toml"), "# \u00e9".getBytes(StandardCharsets.ISO_8859_1));

        assertThat(catchThrowableOfType(StartupException.class, () -> ConfigFile.load(file)))
                .hasMessage(file + " is not valid UTF-8");
    }

    @Test
    void refusesBrokenTomlWithItsLine() {
        assertThat(refused("[cluster]\nname = \"lightraft\n" + NODE_0))
                .startsWith("lightraft.toml:2: not valid TOML: Invalid newline in basic string")
                .doesNotContain("\n");
        assertThat(refused("[cluster]\n\nname = \n")).startsWith("lightraft.toml:3: not valid TOML: ");
        assertThat(refused("[cluster\nname = 1\n")).startsWith("lightraft.toml:1: not valid TOML: ");
        assertThat(refused("hello\n" + CLUSTER)).startsWith("lightraft.toml:1: not valid TOML: ");
        assertThat(refused("[cluster]\nname = \"a\"\nname = \"b\"\n")).endsWith("defined twice in its table.");
        assertThat(refused(CLUSTER + "[raft]\nx = [1,\n")).contains(": not valid TOML: ");
    }

    @Test
    void refusesAnUnknownKeyAndNamesThoseThatAreKnown() {
        assertThat(refused(CLUSTER + "size = 3\n" + NODE_0 + DRIVER))
                .isEqualTo("lightraft.toml:3: cluster.size is an unknown key; valid keys are name, secretFile,"
                        + " insecurePeers, adminPasswordFile, insecureClients");
        assertThat(refused(CLUSTER + "[[nodes]]\nclientBindPrt = 6453\n" + DRIVER))
                .startsWith(
                        "lightraft.toml:4: nodes[0].clientBindPrt is an unknown key; valid keys are clientBindAddress,");
    }

    @Test
    void refusesAnUnknownBlock() {
        assertThat(refused(CLUSTER + NODE_0 + DRIVER.replace("driver", "drivers")))
                .isEqualTo("lightraft.toml:6: drivers is an unknown key; valid keys are cluster, nodes, driver, raft,"
                        + " limits, http, peerTls, clientTls, backup");
        assertThat(refused("port = 1\n" + CLUSTER + NODE_0 + DRIVER))
                .isEqualTo("lightraft.toml:1: port is an unknown key; valid keys are cluster, nodes, driver, raft,"
                        + " limits, http, peerTls, clientTls, backup");
    }

    @Test
    void refusesABlockThatIsThereTwice() {
        assertThat(refused(CLUSTER + NODE_0 + DRIVER + "[cluster]\n"))
                .isEqualTo("lightraft.toml:9: not valid TOML: Table with path [cluster] has been declared twice.");
    }

    @Test
    void refusesAMissingBlock() {
        assertThat(refused(NODE_0 + DRIVER)).isEqualTo("lightraft.toml: cluster.name is missing");
        assertThat(refused(CLUSTER + NODE_0)).isEqualTo("lightraft.toml: driver.name is missing");
        assertThat(refused("")).isEqualTo("lightraft.toml: cluster.name is missing");
        assertThat(refused("cluster = 1\n" + NODE_0 + DRIVER))
                .isEqualTo("lightraft.toml:1: cluster must be a section: [cluster]");
    }

    @Test
    void refusesAFileWithoutNodes() {
        assertThat(refused(CLUSTER + DRIVER))
                .isEqualTo("lightraft.toml: nodes must be [[nodes]] blocks, one for each node");
        assertThat(refused(CLUSTER + NODE_0.replace("[[nodes]]", "[nodes]") + DRIVER))
                .isEqualTo("lightraft.toml:3: nodes must be [[nodes]] blocks, one for each node");
    }

    @Test
    void refusesAMissingPort() {
        assertThat(refused(CLUSTER + NODE_0 + "[[nodes]]\nclientBindPort = 6454\n" + DRIVER))
                .isEqualTo("lightraft.toml:6: nodes[1].rpcBindPort is missing");
    }

    @Test
    void refusesAPortThatIsNone() {
        String[][] wrong = {
            {"\"6453\"", "a whole number, but is \"6453\""},
            {"64.5  # x", "a whole number, but is 64.5"},
            {"70000", "between 1 and 65535, but is 70000"},
            {"0", "between 1 and 65535, but is 0"},
            {"99999", "between 1 and 65535, but is 99999"}
        };
        for (String[] port : wrong) {
            assertThat(refused(CLUSTER + "[[nodes]]\nclientBindPort = " + port[0] + "\n" + DRIVER))
                    .isEqualTo("lightraft.toml:4: nodes[0].clientBindPort must be " + port[1]);
        }
    }

    @Test
    void refusesAPortThatIsGivenTwice() {
        assertThat(refused(CLUSTER + NODE_0 + node(6454, 6453, "") + DRIVER))
                .startsWith("lightraft.toml:8: nodes[1].rpcBindPort is 6453, the same as nodes[0].clientBindPort");
        assertThat(refused(CLUSTER + node(6453, 6453, "") + DRIVER))
                .startsWith("lightraft.toml:5: nodes[0].rpcBindPort is 6453, the same as nodes[0].clientBindPort;");
    }

    @Test
    void refusesAPortThatClashesWithADefault() {
        assertThat(refused(CLUSTER + NODE_0 + node(4001, 56454, "") + DRIVER))
                .startsWith("lightraft.toml:7: nodes[1].clientBindPort is 4001, the same as nodes[0].httpBindPort;");
        assertThat(refused(CLUSTER + node(4002, 56453, "") + NODE_1 + DRIVER))
                .startsWith("lightraft.toml:6: nodes[1].httpBindPort is 4002, the same as nodes[0].clientBindPort;");
    }

    @Test
    void anAddressOfAllAddressesClashesWithEach() {
        assertThat(refused(CLUSTER + NODE_0 + node(6453, 56454, "clientBindAddress = \"0.0.0.0\"\n") + DRIVER))
                .startsWith("lightraft.toml:7: nodes[1].clientBindPort is 6453, the same as nodes[0].clientBindPort;");
    }

    @Test
    void refusesABadAddress() {
        String[] bad = {"127.0.0.300", "127.0.0", "1.2.3.4.5", "127.0.0.1:6453", "a b", "http://x", "::zz", "-x"};
        for (String address : bad) {
            assertThat(refused(CLUSTER + node(6453, 56453, "clientBindAddress = \"" + address + "\"\n") + DRIVER))
                    .isEqualTo(
                            "lightraft.toml:6: nodes[0].clientBindAddress must be an IP address or a host name, but is \""
                                    + address + "\"");
        }
        assertThat(refused(CLUSTER + node(6453, 56453, "clientBindAddress = \"\"\n") + DRIVER))
                .isEqualTo("lightraft.toml:6: nodes[0].clientBindAddress must be a quoted string, but is \"\"");
        assertThat(refused(CLUSTER + node(6453, 56453, "rpcAdvertiseAddress = \"db0:99999\"\n") + DRIVER))
                .isEqualTo(
                        "lightraft.toml:6: nodes[0].rpcAdvertiseAddress \"db0:99999\" has the port \"99999\", which must be between 1 and"
                                + " 65535");
        assertThat(refused(CLUSTER + node(6453, 56453, "rpcAdvertiseAddress = \":7000\"\n") + DRIVER))
                .startsWith(
                        "lightraft.toml:6: nodes[0].rpcAdvertiseAddress \":7000\" does not begin with an IP address");
        assertThat(refused(CLUSTER + node(6453, 56453, "rpcAdvertiseAddress = \"0.0.0.0\"\n") + DRIVER))
                .startsWith("lightraft.toml:6: nodes[0].rpcAdvertiseAddress \"0.0.0.0\" is a wildcard address");
    }

    @Test
    void peersCantConnectToAllAddresses() {
        assertThat(refused(CLUSTER + node(6453, 56453, "rpcBindAddress = \"0.0.0.0\"\n") + NODE_1 + DRIVER))
                .startsWith("lightraft.toml:3: nodes[0].rpcAdvertiseAddress is required");
    }

    @Test
    void refusesAnyOtherDriver() {
        assertThat(refused(CLUSTER + NODE_0 + DRIVER.replace("sqlite", "h2")))
                .isEqualTo("lightraft.toml:7: driver.name must be \"sqlite\", the only driver, but is \"h2\"");
        assertThat(refused(CLUSTER + NODE_0 + "[driver]\npathPrefix = \"x\"\n"))
                .isEqualTo("lightraft.toml:6: driver.name is missing");
        assertThat(refused(CLUSTER + NODE_0 + "[driver]\nname = \"sqlite\"\n"))
                .isEqualTo("lightraft.toml:6: driver.pathPrefix is missing");
    }

    @Test
    void refusesANameThatNoHeaderCanCarry() {
        assertThat(refused(CLUSTER.replace("lightraft", "l\\u00e4cht") + NODE_0 + DRIVER))
                .isEqualTo("lightraft.toml:2: cluster.name must be 1 to 64 printable ASCII characters");
    }

    @Test
    void refusesHeartbeatsThatAreSlowerThanElections() {
        assertThat(refused(CLUSTER + NODE_0 + DRIVER + "[raft]\nheartbeatIntervalMs = 1000\n"))
                .isEqualTo(
                        "lightraft.toml:9: raft.electionTimeoutMs = 1000 must be at least twice heartbeatIntervalMs = 1000,"
                                + " or followers hold elections between two heartbeats");
        assertThat(refused(CLUSTER + NODE_0 + DRIVER + "[raft]\nelectionTimeoutMs = 100\n"))
                .startsWith("lightraft.toml:10: raft.electionTimeoutMs = 100 must be at least twice");
        assertThat(refused(CLUSTER + NODE_0 + DRIVER + "[raft]\nheartbeatIntervalMs = 2_000_000_000\n"))
                .contains("must be at least twice");
    }

    @Test
    void refusesALimitOutOfRange() {
        assertThat(refused(CLUSTER + NODE_0 + DRIVER + "[limits]\nlineBytes = 1\n"))
                .isEqualTo("lightraft.toml:10: limits.lineBytes must be between 1024 and 1073741824, but is 1");
    }

    private static String node(int clientPort, int rpcPort, String more) {
        return "[[nodes]]\nclientBindPort = " + clientPort + "\nrpcBindPort = " + rpcPort + "\n" + more;
    }

    private static ClusterConfig parse(String text) {
        return ConfigFile.parse("lightraft.toml", text);
    }

    private static String refused(String text) {
        StartupException refusal = catchThrowableOfType(StartupException.class, () -> parse(text));
        assertThat(refusal).as("what is refused").isNotNull();
        return String.valueOf(refusal.getMessage());
    }

    @ParameterizedTest
    @ValueSource(strings = {"[limits]", "[raft]", "[http]", "[limits]  ", "[limits] # none", "[raft]\r\n[limits]"})
    void aFileMayEndInAnEmptyBlock(String end) {
        assertThat(parse(CLUSTER + NODE_0 + DRIVER + end)).isEqualTo(parse(CLUSTER + NODE_0 + DRIVER));
    }

    @ParameterizedTest
    @ValueSource(strings = {"~/db/a", "~ann/a", "./~/a", "${DATA}/a", "/srv/$USER/a", "a-$(POD)", "%APPDATA%/a"})
    void aPathThatNeedsAShellIsRefused(String path) {
        String valid = CLUSTER + NODE_0 + DRIVER;
        String value = " = '" + path + "'\n";

        assertThat(refused(valid.replace("data/lightraft", path))).contains(":8: driver.pathPrefix", "is not expanded");
        assertThat(refused(CLUSTER + "secretFile" + value + NODE_0 + DRIVER)).contains("secretFile", "is not expanded");
        assertThat(refused(valid + "[backup]\nto" + value)).contains("backup.to", "is not expanded");
        assertThat(refused(valid + "[clientTls]\nca" + value)).contains("clientTls.ca", "is not expanded");
    }

    @ParameterizedTest
    @ValueSource(strings = {"C:/PROGRA~1/a", "//server/c$/a", "data/100%/a", "old~/a", "/mnt/%C3%A4/a"})
    void theSameCharactersMayBePartOfAName(String path) {
        assertThat(parse((CLUSTER + NODE_0 + DRIVER).replace("data/lightraft", path))
                        .driver()
                        .pathPrefix())
                .isEqualTo(path);
    }
}
