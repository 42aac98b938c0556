package io.lightraft.cli;

import io.lightraft.cli.command.ExitCode;
import io.lightraft.node.api.Deadline;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.net.HttpURLConnection;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.springframework.util.FileSystemUtils;

/**
 * The command {@code train [SECONDS]}: runs two nodes with temporary data for a moment, so that the JVM can archive the
 * classes that a node needs and start faster next time. See {@code src/server/main/dist/bin/lightraft}.
 */
public final class TrainingRun {

    public static final String NAME = "train";

    public static final String USAGE = """
            train    has Java archive the classes that a node needs, for faster starts: give it to bin/lightraft""";

    private static final int NODES = 2;
    private static final int CLIENTS = 8;
    private static final List<String> TRANSACTION_MODES = List.of("DEFERRED", "IMMEDIATE", "CONCURRENT", "READONLY");
    private static final Pattern BATON = Pattern.compile("\"baton\":(\"[^\"]*\")");

    private final PrintStream errors;
    private final String seconds;

    /**
     * Creates the command.
     *
     * @param arguments the number of seconds to run under load; empty for the shortest possible run
     */
    public TrainingRun(PrintStream errors, List<String> arguments) {
        this.errors = errors;
        this.seconds = arguments.isEmpty() ? "0" : arguments.get(0);
    }

    /**
     * Runs the training.
     *
     * @return the exit code: 0 on success, or 1 with the reason printed
     */
    public int run() throws IOException {
        Duration underLoad;
        try {
            underLoad = Duration.ofSeconds(Math.max(0, Long.parseLong(seconds)));
        } catch (NumberFormatException e) {
            errors.println(NAME + " takes a number of seconds, but got \"" + seconds + "\"");
            return ExitCode.FAILED;
        }
        Path directory = Files.createTempDirectory("lightraft-train-");
        Launcher launcher = new Launcher(errors);
        try {
            List<Integer> ports = freePorts(3 * NODES);
            Path file = Files.writeString(directory.resolve("lightraft.toml"), toml(directory, ports));
            String[] arguments = {
                "--lightraft.config=" + file, "--logging.level.root=off", "--logging.level.io.lightraft=off"
            };
            if (!launcher.start(arguments, name -> null)) {
                return ExitCode.FAILED;
            }
            String[] urls = {"http://127.0.0.1:" + ports.get(2), "http://127.0.0.1:" + ports.get(5)};
            for (String url : urls) {
                send(url + "/db/execute", "[\"CREATE TABLE IF NOT EXISTS t(a INTEGER PRIMARY KEY, b)\"]");
                send(url + "/actuator/health", "");
            }
            Deadline end = Deadline.in(underLoad);
            IntStream.range(0, CLIENTS)
                    .mapToObj(client -> CompletableFuture.runAsync(
                            () -> use(urls[client % NODES], end), task -> new Thread(task).start()))
                    .toList()
                    .forEach(CompletableFuture::join);
            return ExitCode.DONE;
        } finally {
            launcher.stop();
            FileSystemUtils.deleteRecursively(directory);
        }
    }

    /** Sends typical application requests until the time is up. */
    private static void use(String url, Deadline end) {
        try {
            do {
                send(url + "/db/execute", "[[\"INSERT INTO t(b) VALUES(?)\", \"x\"]]");
                send(url + "/db/query?level=linearizable", "[[\"SELECT * FROM t WHERE a = ?\", 1]]");
                for (String mode : TRANSACTION_MODES) {
                    transaction(url, mode);
                }
            } while (!end.hasPassed());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Runs a transaction as the JDBC driver does, with a request for each statement. Failures train the JVM as well. */
    private static void transaction(String url, String mode) throws IOException {
        String insert = "INSERT INTO t(b) VALUES(?)";
        String baton = cursor(url, "null", step("BEGIN " + mode), step("SELECT * FROM t WHERE a = ?"));
        baton = cursor(url, baton, step(mode.equals("READONLY") ? "SELECT ?" : insert));
        baton = cursor(url, baton, step("COMMIT"));
        send(url + "/v3/pipeline", "{\"baton\":" + baton + ",\"requests\":[{\"type\":\"close\"}]}");
    }

    private static String step(String sql) {
        String args = sql.contains("?") ? ",\"args\":[{\"type\":\"integer\",\"value\":\"1\"}]" : "";
        return "{\"stmt\":{\"sql\":\"" + sql + "\"" + args + "}}";
    }

    /** Sends steps to a stream, and returns its next baton as JSON. */
    private static String cursor(String url, String baton, String... steps) throws IOException {
        String body = "{\"baton\":" + baton + ",\"batch\":{\"steps\":[" + String.join(",", steps) + "]}}";
        Matcher next = BATON.matcher(send(url + "/v3/cursor", body));
        return next.find() ? next.group(1) : "null";
    }

    private static String toml(Path directory, List<Integer> ports) {
        StringBuilder toml = new StringBuilder("[cluster]\nname = \"train\"\n");
        for (int node = 0; node < NODES; node++) {
            toml.append("[[nodes]]\nclientBindPort = %d\nrpcBindPort = %d\nhttpBindPort = %d\n"
                    .formatted(ports.get(3 * node), ports.get(3 * node + 1), ports.get(3 * node + 2)));
        }
        return toml + "[driver]\nname = \"sqlite\"\npathPrefix = '" + directory.resolve("data") + "'\n";
    }

    private static List<Integer> freePorts(int count) throws IOException {
        List<ServerSocket> held = new ArrayList<>();
        try {
            for (int i = 0; i < count; i++) {
                held.add(new ServerSocket(0));
            }
            return held.stream().map(ServerSocket::getLocalPort).toList();
        } finally {
            for (ServerSocket socket : held) {
                socket.close();
            }
        }
    }

    /** Sends a POST with this body, or a GET if the body is empty, and returns the response. */
    private static String send(String url, String body) throws IOException {
        HttpURLConnection connection =
                (HttpURLConnection) URI.create(url).toURL().openConnection();
        if (!body.isEmpty()) {
            connection.setDoOutput(true);
            connection.getOutputStream().write(body.getBytes(StandardCharsets.UTF_8));
        }
        try (InputStream answer = connection.getInputStream()) {
            return new String(answer.readAllBytes(), StandardCharsets.UTF_8);
        }
    }
}
