package io.lightraft.cli;

import io.lightraft.app.Launcher;
import io.lightraft.app.config.StartupException;
import io.lightraft.cli.command.ExitCode;
import io.lightraft.cli.command.Subcommand;
import io.lightraft.cli.remote.Transfers;
import io.lightraft.jdbc.hrana.Call;
import io.lightraft.jdbc.hrana.ClusterAddress;
import io.lightraft.jdbc.hrana.HranaStream;
import io.lightraft.jdbc.hrana.NodeResponse;
import io.lightraft.jdbc.hrana.ReplyReader;
import io.lightraft.jdbc.hrana.SingleNodeStream;
import io.lightraft.jdbc.hrana.Step;
import io.lightraft.node.api.Deadline;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.slf4j.helpers.NOP_FallbackServiceProvider;
import org.springframework.util.FileSystemUtils;
import picocli.CommandLine.Command;
import picocli.CommandLine.Unmatched;

/**
 * The command {@code train [SECONDS]}: runs two nodes with temporary data for a moment, so that the JVM can archive the
 * classes that a node needs and start faster next time. See {@code src/cli/main/dist/bin/lightraft}.
 */
@Command(
        name = "train",
        customSynopsis = "lightraft train [SECONDS]",
        description = {
            "Create the JVM's class archive (CDS), for faster starts. Run it through bin/lightraft.",
            "SECONDS is how long to run under load. Default: as briefly as possible."
        })
public final class TrainingRun extends Subcommand {

    private static final int NODES = 2;
    private static final int CLIENTS = 8;
    private static final List<String> TRANSACTION_MODES = List.of("DEFERRED", "IMMEDIATE", "CONCURRENT", "READONLY");
    private static final int PORTS_PER_NODE = 3;

    private static final int CONNECT_MILLIS = 60_000;

    private record Ports(int client, int rpc, int http) {}

    /** Only the first one counts. */
    @Unmatched
    private List<String> words = new ArrayList<>();

    @Override
    protected int run() throws IOException {
        String seconds = words.isEmpty() ? "0" : words.get(0);
        if (!seconds.matches("[-+]?\\d{1,18}")) {
            throw new StartupException("train takes a number of seconds, but got \"" + seconds + "\"");
        }
        Path directory = Files.createTempDirectory("lightraft-train-");
        Launcher launcher = new Launcher(errors);
        try {
            List<Ports> nodes = portsOfNodes();
            Path file = Files.writeString(directory.resolve("lightraft.toml"), toml(directory, nodes));
            String[] arguments = {
                "--lightraft.config=" + file, "--logging.level.root=off", "--logging.level.io.lightraft=off"
            };
            if (!launcher.start(arguments, name -> null)) {
                return ExitCode.FAILED;
            }
            List<String> urls = nodes.stream()
                    .map(node -> "http://127.0.0.1:" + node.http())
                    .toList();
            for (String url : urls) {
                prepare(url);
            }
            runShell(urls.get(0));
            runClients(urls, Duration.ofSeconds(Math.max(0, Long.parseLong(seconds))));
            importFile(file);
            return ExitCode.DONE;
        } finally {
            launcher.stop();
            FileSystemUtils.deleteRecursively(directory);
        }
    }

    private static void prepare(String url) throws IOException {
        try (Transfers http = connect(url)) {
            post(http, "/db/execute", "[\"CREATE TABLE IF NOT EXISTS t(a INTEGER PRIMARY KEY, b)\"]");
            post(
                    http,
                    "/db/execute",
                    "[\"CREATE TABLE IF NOT EXISTS child(id INTEGER PRIMARY KEY AUTOINCREMENT, parent REFERENCES t)\"]");
            readSuccess(http.download("/actuator/health"));
        }
    }

    /** The shell starts from the same archive, and has loggers of its own. */
    private void runShell(String url) {
        new NOP_FallbackServiceProvider().getLoggerFactory().getLogger("shell");
        PrintStream nowhere = new PrintStream(OutputStream.nullOutputStream());
        Commands.run(nowhere, errors, name -> null, "sql", url, "SELECT 1", ".mode csv", "SELECT 1.5");
    }

    private static void runClients(List<String> urls, Duration duration) {
        Deadline end = Deadline.in(duration);
        IntStream.range(0, CLIENTS)
                .mapToObj(client -> CompletableFuture.runAsync(
                        () -> use(urls.get(client % NODES), end), task -> new Thread(task).start()))
                .toList()
                .forEach(CompletableFuture::join);
    }

    /** Commands start from the same archive as nodes. */
    private static void importFile(Path config) throws IOException {
        Path rows = Files.writeString(config.resolveSibling("rows.csv"), "id,name\n1,a\n");
        PrintStream ignored = new PrintStream(OutputStream.nullOutputStream());
        Commands.run(ignored, ignored, name -> null, "import", "--lightraft.config=" + config, rows.toString());
    }

    /** Sends typical application requests until the time is up. */
    private static void use(String url, Deadline end) {
        try (Transfers http = connect(url);
                HranaStream stream = HranaStream.to(address(url), "linearizable")) {
            do {
                post(http, "/db/execute", "[[\"INSERT INTO t(b) VALUES(?)\", \"x\"]]");
                post(http, "/db/query?level=linearizable", "[[\"SELECT * FROM t WHERE a = ?\", 1]]");
                for (String mode : TRANSACTION_MODES) {
                    transaction(stream, mode);
                }
                readCommittedTransaction(stream);
            } while (!end.hasPassed());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Runs a transaction as the JDBC driver does, with a request for each statement. Failures train the JVM as well. */
    private static void transaction(HranaStream stream, String mode) throws IOException {
        String statement = mode.equals("READONLY") ? "SELECT ?" : "INSERT INTO t(b) VALUES(?)";
        request(stream, "BEGIN " + mode, "SELECT * FROM t WHERE a = ?");
        request(stream, statement);
        request(stream, "COMMIT");
    }

    /** This mode is the recommended one, and has code of its own for locks, captured rows and putting those back. */
    private static void readCommittedTransaction(HranaStream stream) throws IOException {
        request(stream, "BEGIN ISOLATION LEVEL READ COMMITTED", "SELECT * FROM t WHERE a = ?");
        request(stream, "INSERT INTO t(b) VALUES(?) RETURNING a");
        request(stream, "INSERT INTO child(parent) VALUES(?)");
        request(stream, "SELECT b FROM t WHERE a = ? FOR UPDATE");
        request(stream, "UPDATE t SET b = b + 1 WHERE a = ?");
        request(stream, "COMMIT");
    }

    private static void request(HranaStream stream, String... statements) throws IOException {
        List<Step> steps = new ArrayList<>();
        for (String sql : statements) {
            steps.add(new Step(Step.When.ALWAYS, sql, sql.contains("?") ? List.of(1L) : List.of()));
        }
        Call call = new Call(io.lightraft.jdbc.hrana.Deadline.NONE);
        stream.connect(!stream.isNew(), call);
        ReplyReader reply = stream.run(steps, true, null, call);
        while (reply.nextStep()) {
            // The answers don't matter.
        }
    }

    private static String toml(Path directory, List<Ports> nodes) {
        StringBuilder toml = new StringBuilder("[cluster]\nname = \"train\"\n");
        for (Ports node : nodes) {
            toml.append("[[nodes]]\nclientBindPort = %s\nrpcBindPort = %s\nhttpBindPort = %s\n"
                    .formatted(node.client(), node.rpc(), node.http()));
        }
        return toml + "[driver]\nname = \"sqlite\"\npathPrefix = '" + directory.resolve("data") + "'\n";
    }

    private static List<Ports> portsOfNodes() throws IOException {
        Iterator<Integer> free = freePorts(PORTS_PER_NODE * NODES).iterator();
        List<Ports> nodes = new ArrayList<>();
        while (free.hasNext()) {
            nodes.add(new Ports(free.next(), free.next(), free.next()));
        }
        return nodes;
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

    private static ClusterAddress address(String url) {
        ClusterAddress.Host host =
                new ClusterAddress.Host("127.0.0.1", URI.create(url).getPort());
        return new ClusterAddress(List.of(host), null, null, CONNECT_MILLIS, null);
    }

    private static Transfers connect(String url) {
        return new Transfers(new SingleNodeStream(address(url)), () -> new Call(io.lightraft.jdbc.hrana.Deadline.NONE));
    }

    private static void post(Transfers node, String path, String body) throws IOException {
        readSuccess(node.upload(path, body.getBytes(StandardCharsets.UTF_8)));
    }

    /** Reads a response to its end, and throws if it reports an error. */
    private static void readSuccess(NodeResponse response) throws IOException {
        try (response) {
            Transfers.body(response).readAllBytes();
        }
    }
}
