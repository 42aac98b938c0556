package io.lightraft.embedded;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.lightraft.ChildJvm;
import io.lightraft.Oracles;
import io.lightraft.cluster.Ports;
import io.lightraft.sql.command.Rules;
import io.lightraft.sql.connection.Queries;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.json.JsonMapper;

/**
 * Deploys this release over three instances of the previous one, and rolls it back. Each instance serves requests
 * throughout, and each stage has migrations of the tables that they write.
 */
@Tag("thorough")
class StarterDeploymentIT {

    private static final Duration TIMEOUT = Duration.ofMinutes(4);
    private static final Duration WEEK = Duration.ofDays(7);
    private static final List<Integer> ALL = List.of(0, 1, 2);
    private static final int PAYMENTS_PER_STAGE = 5;

    private static final String SCHEMA = """
            CREATE TYPE tier AS ENUM('basic');
            CREATE TABLE account(id bigint PRIMARY KEY, balance integer, note varchar(9), fee numeric(5, 2), tier tier);
            CREATE TABLE payment(id varchar(40) PRIMARY KEY, account_id bigint REFERENCES account NOT NULL, memo text);
            CREATE TABLE visit(id uuid PRIMARY KEY, at timestamp);
            INSERT INTO account(id, balance) VALUES(0, 0), (1, 0), (2, 0)""";

    private static final String MIGRATION = """
            ALTER TABLE account ALTER COLUMN note TYPE varchar(1$N);
            ALTER TABLE account ALTER COLUMN fee TYPE numeric($N, 2);
            ALTER TABLE account ADD CONSTRAINT fee_$N CHECK (fee < 10$N);
            ALTER TYPE tier ADD VALUE 'level $N';
            ALTER TABLE payment ALTER COLUMN account_id SET NOT NULL;
            ALTER TABLE payment ALTER COLUMN account_id DROP NOT NULL""";

    /** The last statement copies the table, with the constraints of the earlier migrations. */
    private static final String OTHER_CHANGES = """
            ALTER TABLE account ADD a_$N integer;
            ALTER TABLE account ADD CHECK (a_$N > 0);
            ALTER TABLE account RENAME COLUMN a_$N TO b_$N;
            ALTER TABLE account ALTER COLUMN b_$N TYPE numeric(9, 2)""";

    private static final String DEFINITIONS = "SELECT hex(sha256(group_concat(sql ORDER BY name))) FROM sqlite_schema";

    @TempDir
    Path folder;

    private final String nodes =
            Ports.free(3).stream().map(port -> "127.0.0.1:" + port).collect(Collectors.joining(","));
    private final Process[] instances = new Process[3];
    private int migrations;

    @AfterEach
    void destroy() throws InterruptedException {
        for (Process instance : instances) {
            if (instance != null) {
                instance.destroyForcibly().waitFor();
            }
        }
    }

    @Test
    void aDeploymentAndItsRollbackFailNoRequest() throws Exception {
        String oldRelease = classPath(Oracles.folder("previous-release", "target"));
        String newRelease = classPath(Path.of("target"));
        for (int node : ALL) {
            start(node, oldRelease, WEEK);
        }
        succeed(0, "postgresql " + SCHEMA);
        for (int node : ALL) {
            succeed(node, "pay");
        }

        deploy(newRelease, WEEK);
        await().atMost(TIMEOUT).until(() -> succeed(1, "rules").contains("begin at"));
        String firstWait = succeed(1, "rules");
        succeed(1, "lead");
        assertAllAgree();
        assertThat(succeed(1, "rules")).isEqualTo(firstWait);

        deploy(oldRelease, WEEK);
        assertThat(rulesOf(0)).isEqualTo(Rules.NEWEST.version() - 1);

        deploy(newRelease, Duration.ZERO);
        await().atMost(TIMEOUT).until(() -> rulesOf(0) == Rules.NEWEST.version());
        migrate(0);
        assertNothingFailedOrLost();
    }

    /** Replaces a follower, and then two leaders. Each release leads the other, and runs a migration beside it. */
    private void deploy(String classPath, Duration upgradeAfter) throws IOException {
        succeed(1, "lead");
        stop(0);
        migrate(2); // the stopped instance finds this in the log
        resume(0, classPath, upgradeAfter);
        succeed(0, "lead");
        migrate(0);
        for (int node : List.of(1, 2)) {
            succeed(node, "lead");
            stop(node);
            resume(node, classPath, upgradeAfter);
        }
    }

    @Test
    void adminCallsReachALeaderOfTheOtherRelease() throws Exception {
        String oldRelease = classPath(Oracles.folder("previous-release", "target"));
        start(0, classPath(Path.of("target")), WEEK, "backups");
        start(1, oldRelease, WEEK, "backups");
        start(2, oldRelease, WEEK, "backups");

        assertAdminCallsAreForwarded(0, 1);
        assertAdminCallsAreForwarded(1, 0);
    }

    private void assertAdminCallsAreForwarded(int follower, int leader) throws IOException {
        await().atMost(TIMEOUT).until(() -> ask(leader, "POST leader " + leader).startsWith("200"));
        await().atMost(TIMEOUT).until(() -> ask(follower, "GET transactions").contains("\"leaderId\":" + leader));

        succeed(leader, "hold");
        String report = ask(follower, "GET transactions").substring("200 ".length());
        String id = JsonMapper.shared().readTree(report).at("/holder/id").asString();
        assertThat(ask(follower, "POST rollback " + id)).startsWith("200").contains(id, "\"done\":\"rollback\"");
        assertThat(ask(follower, "POST rollback " + UUID.randomUUID()))
                .startsWith("404")
                .contains("is not open");

        await().atMost(TIMEOUT).until(() -> ask(follower, "GET backups").startsWith("200"));
        assertThat(ask(follower, "POST backups")).startsWith("200").contains("\"savedBy\":", "\"done\":\"backups\"");

        assertThat(ask(follower, "POST remove 7")).startsWith("409").contains("member");
        assertThat(ask(follower, "POST remove 2")).startsWith("200").doesNotContain("{\"nodeId\":2,");
        assertThat(ask(follower, "POST add 2")).startsWith("200").contains("{\"nodeId\":2,");
        await().atMost(TIMEOUT).until(() -> ask(follower, "POST leader 2").startsWith("200 {\"leaderId\":2,"));
    }

    private void migrate(int node) throws IOException {
        String number = Integer.toString(10 + migrations++);
        succeed(node, "postgresql " + MIGRATION.replace("$N", number));
        succeed(node, "sqlite ALTER TABLE payment ADD CHECK (length(memo) < 10" + number + ")");
        assertThat(ask(node, "postgresql UPDATE account SET fee = 9999")).startsWith(DeployedInstance.FAILED + "23514");
        assertThat(ask(node, "sqlite ALTER TABLE account ADD CHECK (balance < 0)"))
                .startsWith(DeployedInstance.FAILED + "23");
        succeed(node, "postgresql " + OTHER_CHANGES.replace("$N", number));
        assertAllAgree();
    }

    /** Waits for further payments of each running instance, and compares their definitions. */
    private void assertAllAgree() throws IOException {
        List<String> definitions = new ArrayList<>();
        for (int node : ALL.stream().filter(one -> instances[one].isAlive()).toList()) {
            int wanted = said(node, DeployedInstance.PAID).size() + PAYMENTS_PER_STAGE;
            await().atMost(TIMEOUT)
                    .until(() -> said(node, DeployedInstance.PAID).size() >= wanted);
            definitions.add(succeed(node, "sqlite " + DEFINITIONS));
        }
        assertThat(definitions).containsOnly(definitions.get(0));
    }

    private void assertNothingFailedOrLost() throws Exception {
        List<String> acknowledged = new ArrayList<>();
        for (int node : ALL) {
            acknowledged.addAll(said(node, DeployedInstance.PAID));
        }
        assertAllAgree();
        System.out.println(acknowledged.size() + " payments were acknowledged");
        for (int node : ALL) {
            assertThat(said(node, DeployedInstance.NOT_PAID)).isEmpty();
            Set<String> stored = Set.copyOf(read(node, "SELECT id FROM payment"));
            assertThat(acknowledged).allMatch(stored::contains);
            assertThat(read(node, "SELECT sum(balance) - (SELECT count(*) FROM payment) FROM account"))
                    .containsExactly("0");
            // A repair would hide a difference.
            assertThat(said(node, "")).noneMatch(line -> line.contains(" ERROR ") || line.contains("quarantine"));
        }
    }

    private int rulesOf(int node) throws SQLException {
        return Integer.parseInt(
                read(node, "SELECT format_version FROM _lightraft_state").get(0));
    }

    private List<String> read(int node, String query) throws SQLException {
        Path file = folder.resolve("data/lightraft-" + node + ".sqlite");
        try (Connection connection = DriverManager.getConnection("jdbc:sqlite:" + file)) {
            return Queries.list(connection, query, row -> row.getString(1));
        }
    }

    /** Returns a release's jars, with the libraries of the server and the instance's class. */
    private static String classPath(Path target) throws Exception {
        List<Path> entries = new ArrayList<>();
        try (Stream<Path> files = Files.list(target)) {
            files.filter(file -> file.getFileName().toString().matches("lightraft-.*\\.jar"))
                    .forEach(entries::add);
        }
        try (Stream<Path> files = Files.list(Path.of("target/lightraft/lib"))) {
            files.filter(file -> !file.getFileName().toString().matches("(lightraft|sqlite-jdbc).*"))
                    .forEach(entries::add);
        }
        entries.add(Path.of(DeployedInstance.class
                .getProtectionDomain()
                .getCodeSource()
                .getLocation()
                .toURI()));
        return entries.stream()
                .map(entry -> entry.toAbsolutePath().toString())
                .collect(Collectors.joining(File.pathSeparator));
    }

    private void start(int node, String classPath, Duration upgradeAfter, String... more) throws IOException {
        List<String> command = ChildJvm.java("-Xmx256m", "-cp", classPath, DeployedInstance.class.getName());
        command.addAll(List.of(nodes, Integer.toString(node), upgradeAfter.toString()));
        command.addAll(List.of(more));
        instances[node] = new ProcessBuilder(command)
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(output(node).toFile()))
                .start();
    }

    private void resume(int node, String classPath, Duration upgradeAfter) throws IOException {
        start(node, classPath, upgradeAfter);
        succeed(node, "pay");
        assertAllAgree();
    }

    private void stop(int node) throws IOException {
        instances[node].getOutputStream().close();
        await().atMost(TIMEOUT).until(() -> !instances[node].isAlive());
    }

    private String succeed(int node, String command) throws IOException {
        String answer = ask(node, command);
        assertThat(answer).as("instance %d: %s", node, command).doesNotStartWith(DeployedInstance.FAILED);
        return answer;
    }

    private String ask(int node, String command) throws IOException {
        int before = said(node, DeployedInstance.ANSWER).size();
        instances[node].getOutputStream().write((command.replace('\n', ' ') + "\n").getBytes(UTF_8));
        instances[node].getOutputStream().flush();
        await().atMost(TIMEOUT)
                .until(() -> said(node, DeployedInstance.ANSWER).size() > before || !instances[node].isAlive());
        assertThat(instances[node].isAlive())
                .as("instance %d has ended: %s", node, Files.readString(output(node)))
                .isTrue();
        return said(node, DeployedInstance.ANSWER).get(before);
    }

    /** Returns the rest of each whole line that an instance has begun with a prefix. */
    private List<String> said(int node, String prefix) throws IOException {
        String text = Files.readString(output(node));
        return text.substring(0, text.lastIndexOf('\n') + 1)
                .lines()
                .filter(line -> line.startsWith(prefix))
                .map(line -> line.substring(prefix.length()))
                .toList();
    }

    private Path output(int node) {
        return folder.resolve(node + ".log");
    }
}
