package io.lightraft.app.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.lightraft.ChildJvm;
import io.lightraft.common.HostPort;
import io.lightraft.node.storage.SmallDisk;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs Lightraft as its own process, and tests what it writes where and how it exits. */
@Tag("thorough")
class LightraftProcessTests {

    @TempDir
    Path directory;

    private final List<Process> started = new ArrayList<>();
    private final Map<String, String> environment = new HashMap<>();
    private ClusterConfig cluster;

    @BeforeEach
    void writeConfiguration() throws IOException {
        String toml = TestCluster.toml(3);
        Files.writeString(directory.resolve("lightraft.toml"), toml);
        cluster = ConfigFile.parse("lightraft.toml", toml);
    }

    @AfterEach
    void endProcesses() {
        started.forEach(Process::destroyForcibly);
    }

    @Test
    void withoutAnIndexAllNodesRunInOneProcessAndStopTogether() throws Exception {
        Process process = start(List.of("-Dnode.index="));

        awaitReady(process, 3);
        for (NodeConfig node : cluster.nodes()) {
            assertThat(status(node.http(), "/actuator/health")).isIn(200, 503);
            assertThat(status(node.rpc(), "/raft/nothing")).isEqualTo(404);
        }
        process.destroy();

        assertThat(process.waitFor(20, TimeUnit.SECONDS)).as("it ends").isTrue();
        assertThat(process.exitValue()).isZero();
        assertThat(errors()).isEmpty();
        for (NodeConfig node : cluster.nodes()) {
            assertThat(output())
                    .contains(
                            "node=" + node.index() + " ready: nc " + node.client() + ", http " + node.http() + ", rpc "
                                    + node.rpc() + ", data " + cluster.driver().database(node.index()))
                    .contains("node=" + node.index() + " stopping");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"--node.index=1", "1"})
    void withAnIndexOneNodeRuns(String argument) throws Exception {
        Process process = start(List.of(), argument);

        awaitReady(process, 1);
        assertThat(output().lines())
                .allMatch(line -> line.contains(" node=1 "))
                .filteredOn(line -> line.contains(" ready: "))
                .hasSize(1);
        process.destroy();

        assertThat(process.waitFor(20, TimeUnit.SECONDS)).as("it ends").isTrue();
        assertThat(process.exitValue()).isZero();
        assertThat(errors()).isEmpty();
    }

    @Test
    void aStopWhileStartingIsNoFailureEither() throws Exception {
        Process process = start(List.of());

        awaitReady(process, 1);
        process.destroy();

        assertThat(process.waitFor(20, TimeUnit.SECONDS)).as("it ends").isTrue();
        assertThat(process.exitValue()).isZero();
        assertThat(errors()).isEmpty();
    }

    /** A supervisor kills the process after ten seconds. */
    @Tag("timing")
    @Test
    void aStopTakesLessThanTenSecondsWhateverRuns() throws Exception {
        String forEver = "WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n) SELECT count(*) FROM n";
        Process process = start(List.of("-Dnode.index="));
        awaitReady(process, 3);
        NodeConfig node = cluster.nodes().get(0);
        await().atMost(Duration.ofSeconds(60)).until(() -> status(node.http(), "/readyz") == 200);
        try (Socket query = connect(node.http());
                Socket idleRequest = connect(node.http());
                Socket statement = connect(node.client());
                Socket transaction = connect(node.client());
                Socket idleSession = connect(node.client())) {
            send(
                    query,
                    "GET /db/query?timeout=5m&q=" + forEver.replace(" ", "%20").replace("+", "%2B")
                            + " HTTP/1.1\r\nHost: x\r\n\r\n");
            send(idleRequest, "POST /db/execute HTTP/1.1\r\nHost: x\r\nContent-Length: 10\r\n\r\n[");
            send(statement, forEver + ";\n");
            send(transaction, "BEGIN IMMEDIATE;\n" + forEver + ";\n");
            send(idleSession, "SELECT 1;\n");
            await().until(() -> idleSession.getInputStream().read() >= 0);
            long start = System.nanoTime();
            process.destroy();

            assertThat(process.waitFor(30, TimeUnit.SECONDS)).as("it ends").isTrue();
            assertThat(Duration.ofNanos(System.nanoTime() - start)).isLessThan(Duration.ofSeconds(10));
            assertThat(process.exitValue()).isZero();
        }
    }

    private static Socket connect(HostPort endpoint) throws IOException {
        return new Socket(endpoint.host(), endpoint.port());
    }

    private static void send(Socket socket, String text) throws IOException {
        socket.getOutputStream().write(text.getBytes(StandardCharsets.UTF_8));
    }

    @Test
    void aMissingFileIsOneLine() throws Exception {
        assertRefused(
                start(List.of("-Dlightraft.config=none.toml")),
                directory.toRealPath().resolve("none.toml") + " does not exist");
    }

    @Test
    void anIndexOutOfRangeIsOneLine() throws Exception {
        assertRefused(start(List.of("-Dnode.index=7")), "node.index=7: lightraft.toml describes nodes 0 to 2");
    }

    @Test
    void aMistakeInTheFileIsOneLine() throws Exception {
        Files.writeString(directory.resolve("bad.toml"), "[cluster]\nnme = \"x\"\n");

        assertRefused(
                start(List.of(), "--lightraft.config=bad.toml"),
                "bad.toml:2: cluster.nme is an unknown key; valid keys are name, secretFile, insecurePeers,"
                        + " adminPasswordFile,"
                        + " insecureClients");
    }

    @Test
    void aPortInUseIsOneLine() throws Exception {
        int port = cluster.nodes().get(2).rpc().port();
        try (ServerSocket taken = new ServerSocket(port, 1, InetAddress.getByName("127.0.0.1"))) {
            assertRefused(start(List.of()), "port " + taken.getLocalPort() + " on 127.0.0.1 is in use (rpc of node 2)");
        }
    }

    /** A fresh Debian installation maps the machine's name to a loopback address. */
    @Test
    void aMachineWhoseOwnNameIsLoopbackIsOneLine() throws Exception {
        Files.writeString(directory.resolve("hosts"), "127.0.1.1 db0.example\n192.0.2.1 db1.example\n");
        Files.writeString(directory.resolve("lightraft.toml"), """
                [cluster]
                name = "test"
                insecurePeers = true
                [[nodes]]
                clientBindPort = 6453
                rpcBindPort = 56453
                rpcBindAddress = "db0.example"
                [[nodes]]
                clientBindPort = 6453
                rpcBindPort = 56453
                rpcBindAddress = "db1.example"
                [driver]
                name = "sqlite"
                pathPrefix = "data/test"
                """);

        assertRefused(
                start(List.of("-Djdk.net.hosts.file=hosts", "-Dnode.index=0")),
                "db0.example (rpc of node 0) resolves to 127.0.1.1");
    }

    /** Docker Compose makes such names. Only a new process can be given a hosts file. */
    @Test
    void nodesAndCommandsReachHostsWhoseNamesHaveUnderscores() throws Exception {
        Files.writeString(directory.resolve("hosts"), "127.0.0.1 localhost shop_db_1\n");
        List<String> hosts = List.of("-Djdk.net.hosts.file=hosts");
        Path file = directory.resolve("lightraft.toml");
        String named = "[[nodes]]\nrpcAdvertiseAddress = \"shop_db_1\"\nhttpAdvertiseAddress = \"shop_db_1\"\n";
        Files.writeString(file, Files.readString(file).replace("[[nodes]]\n", named));
        awaitReady(start(hosts), 3);

        for (NodeConfig node : cluster.nodes()) { // all but the leader forward it
            HttpRequest lead = HttpRequest.newBuilder(URI.create("http://" + node.http() + "/admin/leader"))
                    .POST(BodyPublishers.ofString("{\"nodeId\":0}"))
                    .build();
            await().atMost(Duration.ofSeconds(30))
                    .untilAsserted(() -> assertThat(HttpClient.newHttpClient().send(lead, BodyHandlers.ofString()))
                            .satisfies(answer -> assertThat(answer.statusCode())
                                    .as(answer.body())
                                    .isEqualTo(200)));
        }
        assertThat(start(hosts, "backup", "copy.db").waitFor()).as(errors()).isZero();
        assertThat(directory.resolve("copy.db")).isNotEmptyFile();
    }

    @Test
    void aDataDirectoryThatIsNotWritableIsOneLine() throws Exception {
        Files.writeString(directory.resolve("data"), "a file where the directory should be");

        assertRefused(start(List.of()), "the data directory data is not writable: data is not a directory");
    }

    @Test
    void aTemporaryDirectoryThatIsNotWritableIsOneLine() throws Exception {
        Files.writeString(directory.resolve("tmp"), "a file where the directory should be");

        assertRefused(
                start(List.of("-Djava.io.tmpdir=tmp")),
                "the temporary directory tmp is not writable: tmp is not a directory");
    }

    @Test
    void whereTheTemporaryDirectoryForbidsProgramsItRunsFromTheDataDirectory() throws Exception {
        try (SmallDisk tmp = SmallDisk.mount(directory.resolve("tmp"), 16)) {
            forbidPrograms(tmp);
            Process process = start(List.of("-Djava.io.tmpdir=" + tmp.directory()), "--node.index=0");

            awaitReady(process, 1);
            assertThat(directory.resolve("data")).isDirectoryNotContaining("glob:**native*");
            process.destroy();
            assertThat(process.waitFor(20, TimeUnit.SECONDS)).as("it ends").isTrue();
        }
    }

    @Test
    void programsThatAreForbiddenEverywhereAreOneLine() throws Exception {
        try (SmallDisk tmp = SmallDisk.mount(directory.resolve("tmp"), 16);
                SmallDisk data = SmallDisk.mount(directory.resolve("data"), 16)) {
            forbidPrograms(tmp);
            forbidPrograms(data);

            assertRefused(
                    start(List.of("-Djava.io.tmpdir=" + tmp.directory())),
                    "node 0 can't start: SQLite's native library can't be loaded from " + tmp.directory() + " or data."
                            + " Check that the directory has free space and is not mounted noexec,"
                            + " or choose another with -Dorg.sqlite.tmpdir=DIR");
        }
    }

    private static void forbidPrograms(SmallDisk disk) throws Exception {
        Process mount = new ProcessBuilder(
                        "mount", "-o", "remount,noexec", disk.directory().toString())
                .start();
        assertThat(mount.waitFor()).isZero();
    }

    /** Containers and cron jobs run without a locale. */
    @Test
    @EnabledOnOs(OS.LINUX)
    void aNameThatTheLocaleDoesNotKnowIsOneLine() throws Exception {
        String toml = TestCluster.toml(1).replace("data/test", "dätä/test");
        Files.writeString(directory.resolve("lightraft.toml"), toml);
        environment.put("LC_ALL", "C");

        assertRefused(
                start(List.of()),
                "lightraft.toml:9: driver.pathPrefix is not a valid path: file names are limited to"
                        + " ANSI_X3.4-1968 by the locale. Set the environment variable LC_ALL=C.UTF-8");
    }

    @Test
    void aDatabaseThatIsDamagedIsOneLine() throws Exception {
        Files.createDirectories(directory.resolve("data"));
        Files.writeString(directory.resolve("data/test-0.sqlite"), "no database ".repeat(100));

        assertRefused(
                start(List.of()),
                "node 0 can't start: can't open the database data/test-0.sqlite: file is not a database");
    }

    private void assertRefused(Process process, String phrase) throws Exception {
        assertThat(process.waitFor(60, TimeUnit.SECONDS)).as("it ends").isTrue();
        assertThat(errors().lines().filter(line -> !line.startsWith("WARNING: java.io.tmpdir"))) // the JVM's own
                .singleElement()
                .asString()
                .contains(phrase);
        assertThat(output()).isEmpty();
        assertThat(process.exitValue()).isEqualTo(1);
    }

    private void awaitReady(Process process, int nodes) {
        await().atMost(Duration.ofSeconds(120)).until(() -> {
            assertThat(process.isAlive())
                    .as("still runs; it said: %s", errors())
                    .isTrue();
            return output().lines().filter(line -> line.contains(" ready: ")).count() >= nodes;
        });
    }

    private Process start(List<String> jvmOptions, String... arguments) throws IOException {
        List<String> command = ChildJvm.lightraft(jvmOptions.toArray(String[]::new));
        command.addAll(List.of(arguments));
        ProcessBuilder builder = new ProcessBuilder(command)
                .directory(directory.toFile())
                .redirectOutput(directory.resolve("output").toFile())
                .redirectError(directory.resolve("errors").toFile());
        // The JVM announces these on stderr.
        builder.environment().keySet().removeAll(List.of("JAVA_TOOL_OPTIONS", "_JAVA_OPTIONS", "JDK_JAVA_OPTIONS"));
        builder.environment().putAll(environment);
        Process process = builder.start();
        started.add(process);
        return process;
    }

    private static int status(HostPort endpoint, String path) throws Exception {
        URI uri = URI.create("http://" + endpoint + path);
        return HttpClient.newHttpClient()
                .send(HttpRequest.newBuilder(uri).build(), BodyHandlers.discarding())
                .statusCode();
    }

    private String output() throws IOException {
        return Files.readString(directory.resolve("output"));
    }

    private String errors() throws IOException {
        return Files.readString(directory.resolve("errors"));
    }
}
