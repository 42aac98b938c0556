package io.lightraft.bench;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.springframework.util.FileSystemUtils;

/**
 * A PostgreSQL primary with two standbys. A commit waits until one standby has it on disk, which is what a majority of
 * three Raft nodes promises.
 */
final class PostgresCluster implements AutoCloseable {

    static final int PORT = 16_500;
    static final String URL = urlAt(PORT);
    private static final Path DEBIAN = Path.of("/usr/lib/postgresql");

    /** PostgreSQL refuses to run as root. */
    private static final boolean ROOT = System.getProperty("user.name").equals("root");

    private final Path programs =
            programs().orElseThrow(() -> new IOException("initdb was not found; install PostgreSQL"));
    private final Path directory = Files.createTempDirectory("postgres-benchmark-");
    private final List<ProcessHandle> servers = new CopyOnWriteArrayList<>();

    PostgresCluster() throws IOException {
        Runtime.getRuntime().addShutdownHook(new Thread(() -> servers.forEach(ProcessHandle::destroy)));
    }

    static String urlAt(int port) {
        return "jdbc:postgresql://127.0.0.1:" + port + "/postgres?user=postgres";
    }

    /** @param portOfPrimary where the standbys reach the primary */
    void start(int portOfPrimary) throws IOException {
        if (ROOT) {
            Files.setOwner(
                    directory,
                    directory.getFileSystem().getUserPrincipalLookupService().lookupPrincipalByName("postgres"));
        }
        run("initdb", "--pgdata=node0", "--username=postgres", "--auth=trust", "--no-sync");
        Files.writeString(directory.resolve("node0/postgresql.conf"), """
                listen_addresses = '127.0.0.1'
                unix_socket_directories = ''
                synchronous_standby_names = 'ANY 1 (*)'
                """, StandardOpenOption.APPEND);
        startServer(0);
        for (int node = 1; node < MeasuredCluster.NODES; node++) {
            String primary = "--dbname=host=127.0.0.1 user=postgres port=" + portOfPrimary;
            run("pg_basebackup", primary, "--pgdata=node" + node, "--write-recovery-conf", "--checkpoint=fast");
            startServer(node);
        }
    }

    /** Finds the server's programs where Debian installs them, or else on the PATH. */
    private static Optional<Path> programs() throws IOException {
        try (Stream<Path> versions = Files.isDirectory(DEBIAN) ? Files.list(DEBIAN) : Stream.empty()) {
            return Stream.concat(
                            versions.sorted(Comparator.reverseOrder()).map(version -> version.resolve("bin")),
                            Stream.of(System.getenv("PATH").split(":")).map(Path::of))
                    .filter(folder -> Files.isExecutable(folder.resolve("initdb")))
                    .findFirst();
        }
    }

    private void startServer(int node) throws IOException {
        String data = "node" + node;
        run("pg_ctl", "start", "--pgdata=" + data, "--options=-p " + (PORT + node));
        String pid =
                Files.readAllLines(directory.resolve(data + "/postmaster.pid")).get(0);
        servers.add(ProcessHandle.of(Long.parseLong(pid)).orElseThrow());
    }

    private void run(String program, String... arguments) throws IOException {
        List<String> command = new ArrayList<>(ROOT ? List.of("runuser", "-u", "postgres", "--") : List.of());
        command.add(programs.resolve(program).toString());
        command.addAll(List.of(arguments));
        Path log = directory.resolve("postgres.log");
        Process process = new ProcessBuilder(command)
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()))
                .start();
        if (process.onExit().join().exitValue() != 0) {
            throw new IOException(program + " failed: " + Files.readString(log));
        }
    }

    String version() throws IOException {
        return Files.readString(directory.resolve("node0/PG_VERSION")).trim();
    }

    @Override
    public void close() throws IOException {
        for (int node = 0; node < servers.size(); node++) {
            run("pg_ctl", "stop", "--pgdata=node" + node, "--mode=immediate");
        }
        FileSystemUtils.deleteRecursively(directory);
    }
}
