package io.lightraft.cluster;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.stream.IntStream;
import org.springframework.util.FileSystemUtils;

/** A directory with a lightraft.toml for three nodes on free ports, and the files that the nodes write there. */
public final class ClusterFiles {

    public static final int NODES = 3;

    public final Path directory;
    private final List<Integer> ports = Ports.free(3 * NODES);
    private final int statementTimeoutMillis;
    private final String moreLimits;
    private final String moreDriver;

    /** @param statementTimeoutMillis how long a statement typed into nc may wait for its result */
    ClusterFiles(Path directory, int statementTimeoutMillis) {
        this(directory, statementTimeoutMillis, "");
    }

    /**
     * Creates the files with extra limits.
     *
     * @param moreLimits extra lines for the [limits] block
     */
    public ClusterFiles(Path directory, int statementTimeoutMillis, String moreLimits) {
        this(directory, statementTimeoutMillis, moreLimits, "");
    }

    /**
     * @param moreDriver extra lines for the [driver] block
     */
    ClusterFiles(Path directory, int statementTimeoutMillis, String moreLimits, String moreDriver) {
        this.directory = directory;
        this.moreLimits = moreLimits;
        this.moreDriver = moreDriver;
        this.statementTimeoutMillis = statementTimeoutMillis;
        write("lightraft.toml", "test", ports);
    }

    /** Sets how many entries stay in the log for lagging followers. */
    void logEntries(int logEntries) throws IOException {
        Files.writeString(toml(), Files.readString(toml()) + "[raft]\nlogEntries = " + logEntries + "\n");
    }

    /** Configures a backup to a folder, with an interval of one second, and returns the folder. */
    Path backup() throws IOException {
        Path backup = Files.createDirectories(directory.resolve("backup"));
        Files.writeString(
                toml(), Files.readString(toml()) + "[backup]\nto = \"" + backup + "\"\nintervalSeconds = 1\n");
        return backup;
    }

    public int nc(int node) {
        return ports.get(3 * node);
    }

    int rpc(int node) {
        return ports.get(3 * node + 1);
    }

    int http(int node) {
        return ports.get(3 * node + 2);
    }

    Path toml() {
        return directory.resolve("lightraft.toml");
    }

    Path log(int node) {
        return directory.resolve("data/lightraft-" + node + ".raft");
    }

    public Path database(int node) {
        return directory.resolve("data/lightraft-" + node + ".sqlite");
    }

    /**
     * Writes a second configuration file with the same data directory and nodes, but this cluster name and new ports.
     */
    Path otherToml(String file, String cluster) {
        return write(file, cluster, Ports.free(3 * NODES));
    }

    private Path write(String file, String cluster, List<Integer> bindPorts) {
        StringBuilder toml = new StringBuilder("[cluster]\nname = \"" + cluster + "\"\n");
        for (int node = 0; node < NODES; node++) {
            toml.append("[[nodes]]\n");
            toml.append("clientBindPort = " + bindPorts.get(3 * node) + "\n");
            toml.append("rpcBindPort = " + bindPorts.get(3 * node + 1) + "\n");
            toml.append("httpBindPort = " + bindPorts.get(3 * node + 2) + "\n");
        }
        toml.append("[driver]\nname = \"sqlite\"\npathPrefix = \"" + directory.resolve("data/lightraft") + "\"\n"
                + moreDriver);
        toml.append("[limits]\ntimeoutMs = " + statementTimeoutMillis + "\n" + moreLimits);
        try {
            return Files.writeString(directory.resolve(file), toml);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * Deletes files and directories of nodes that are down.
     *
     * @param glob matches their names; {@code lightraft-N.*} matches all data of a node
     */
    public void remove(String glob) throws IOException {
        try (DirectoryStream<Path> data = Files.newDirectoryStream(directory.resolve("data"), glob)) {
            for (Path path : data) {
                FileSystemUtils.deleteRecursively(path);
            }
        }
    }

    /**
     * Asserts that the stopped nodes have the same tables and rows, including Lightraft's own (applied index, hash).
     */
    void assertSameRows() throws SQLException {
        DatabaseFiles.assertSameRows(
                IntStream.range(0, NODES).mapToObj(this::database).toList());
    }
}
