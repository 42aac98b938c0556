package io.lightraft.cluster.clients;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.lightraft.Lightraft;
import io.lightraft.common.tls.Authority;
import io.lightraft.common.tls.TlsFiles;
import io.lightraft.jdbc.OneNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs {@code lightraft sql} as a process, against a node with TLS and users. The program {@code script} of util-linux
 * gives it a real terminal.
 */
@Tag("thorough")
@EnabledOnOs(OS.LINUX)
class ShellTerminalTests {

    private static final String PASSWORD = "hunter2!\\ü";
    private static final String ENDLESS = "WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n) ";
    private static final String CTRL_C = "\u0003";
    private static final String CTRL_D = "\u0004";
    private static final String UP = "\u001BOA";
    private static final Duration TIMEOUT = Duration.ofSeconds(40);

    @TempDir
    static Path directory;

    private static OneNode node;
    private static String command;

    private Process process;
    private int seen;

    @BeforeAll
    static void start() throws Exception {
        TlsFiles tls = new Authority().issue(directory.resolve("tls"), UnaryOperator.identity());
        Path password = Files.writeString(directory.resolve("admin.password"), PASSWORD);
        node = new OneNode(
                directory,
                "adminPasswordFile = \"" + password + "\"",
                "[clientTls]\ncertificate = \"%s\"\nprivateKey = \"%s\"\nca = \"%s\"\n"
                        .formatted(tls.certificate(), tls.privateKey(), tls.ca()));
        command = "'" + Path.of(System.getProperty("java.home"), "bin", "java")
                + "' -XX:TieredStopAtLevel=1 --enable-native-access=ALL-UNNAMED " + Lightraft.class.getName() + " sql";
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    @AfterEach
    void endProcess() {
        process.descendants().forEach(ProcessHandle::destroyForcibly);
        process.destroyForcibly();
    }

    private void start(String... words) throws IOException {
        ProcessBuilder builder = new ProcessBuilder(words)
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve("screen").toFile());
        Map<String, String> environment = builder.environment();
        environment
                .keySet()
                .removeAll(List.of("JAVA_TOOL_OPTIONS", "_JAVA_OPTIONS", "JDK_JAVA_OPTIONS", "LIGHTRAFT_HISTORY"));
        environment.put("CLASSPATH", System.getProperty("java.class.path"));
        environment.putAll(Map.of("HOME", directory.toString(), "TERM", "xterm", "LC_ALL", "C", "SHELL", "/bin/sh"));
        process = builder.start();
    }

    private static String screen() throws IOException {
        return new String(Files.readAllBytes(directory.resolve("screen")), UTF_8);
    }

    /** Types keys, and waits for each text to appear after the one before. */
    private void type(String keys, String... expected) throws IOException {
        process.getOutputStream().write(keys.getBytes(UTF_8));
        process.getOutputStream().flush();
        for (String text : expected) {
            await().atMost(TIMEOUT)
                    .pollInterval(Duration.ofMillis(20))
                    .untilAsserted(() -> assertThat(screen().substring(seen)).contains(text));
            seen = screen().indexOf(text, seen) + text.length();
        }
    }

    @Test
    void logsInEditsCompletesAndCancels() throws Exception {
        // A build that runs in the background ignores SIGINT, and so would its children.
        start("env", "--default-signal=INT", "script", "-qec", "exec " + command, "/dev/null");
        type("", "User [admin]: ");
        type("\r", "Password: ");
        type(PASSWORD + "\r", "Connected to", "lightraft=# ");

        type("CREATE TABLE people(\r", "lightraft-# ");
        type("surname, \"first name\");\r", "0 rows affected", "lightraft=# ");
        type("INSERT INTO peo\t(surn\t, firs\t) VALUES('a\\b!', 'Zoë');\r", "1 row affected", "lightraft=# ");
        type(UP + "\r", "1 row affected", "lightraft=# ");
        type("SELECT 67\u001B[D*\u001B[C;\r", "42", "lightraft=# ");
        type("DROP TABLE people;", "people;");
        type(CTRL_C, "lightraft=# ");
        type(".mod\tcs\t\r", "lightraft=# ");
        type("selec\tcount(*), * FROM people;\r", "2,\"a\\b!\",Zoë", "lightraft=# ");

        // The write lock is free again only if the node has cancelled the statement.
        type("BEGIN IMMEDIATE;\r", "lightraft=*# ");
        type("SELECT 6 * 7; " + ENDLESS + "SELECT count(*) FROM n;\r", "42");
        type(CTRL_C, "cancelled", "rolled back", "lightraft=!# ");
        type("ROLLBACK;\r", "lightraft=# ");
        type("DELETE FROM people RETURNING upper(surname);\r", "A\\B!", "lightraft=# ");

        type(".login admin wrong-secret\r", "wrong name", "lightraft=# ");
        type(CTRL_D);
        assertThat(process.waitFor(TIMEOUT.toSeconds(), TimeUnit.SECONDS)).isTrue();
        assertThat(process.exitValue()).isZero();
        assertThat(screen()).doesNotContain("hunter2");
        Path history = directory.resolve(".lightraft_history");
        assertThat(history)
                .content(UTF_8)
                .contains("CREATE TABLE people(\\nsurname")
                .doesNotContain("hunter2", "login");
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(history)))
                .isEqualTo("rw-------");
    }

    @Test
    void aClosedPipeEndsAScriptQuietlyAndNoLocaleIsNeeded() throws Exception {
        Files.writeString(
                directory.resolve("script.sh"),
                command + " --password-file admin.password --format csv \"" + ENDLESS
                        + "SELECT 'Zoë' AS a FROM n\" | head -2; echo ${PIPESTATUS[0]}");
        start("bash", "script.sh");
        assertThat(process.waitFor(TIMEOUT.toSeconds(), TimeUnit.SECONDS)).isTrue();
        assertThat(screen()).isEqualTo("a\nZoë\n141\n");
    }
}
