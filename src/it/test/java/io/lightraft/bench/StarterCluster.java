package io.lightraft.bench;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import io.lightraft.embedded.EmbeddedNode;
import io.lightraft.embedded.LightraftProperties;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.logging.LogManager;
import org.slf4j.LoggerFactory;
import org.springframework.util.FileSystemUtils;

/**
 * Three instances of an application with the starter. This process is one of them and leads, so its statements cross no
 * socket. The other two only replicate.
 */
final class StarterCluster implements JdbcCluster {

    private static final List<String> NODES = List.of("127.0.0.1:16510", "127.0.0.1:16511", "127.0.0.1:16512");
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    private final Path directory = Files.createTempDirectory("starter-benchmark-");
    private final List<Process> others = new ArrayList<>();
    private final EmbeddedNode node;

    StarterCluster(Map<String, String> jdbc) throws IOException {
        for (int other = 1; other < NODES.size(); other++) {
            others.add(Jvm.running(StarterCluster.class, directory.toString(), String.valueOf(other))
                    .redirectOutput(ProcessBuilder.Redirect.INHERIT)
                    .start());
        }
        node = start(directory, "0", jdbc);
        node.lead(0, TIMEOUT);
    }

    /** Runs one of the other instances until its input ends, as it does when the benchmark exits. */
    public static void main(String[] args) throws IOException {
        start(Path.of(args[0]), args[1], Map.of());
        System.in.readAllBytes();
        Runtime.getRuntime().halt(0);
    }

    private static EmbeddedNode start(Path directory, String index, Map<String, String> jdbc) {
        ((Logger) LoggerFactory.getLogger("io.lightraft")).setLevel(Level.ERROR);
        LogManager.getLogManager().reset(); // silences Tomcat
        LightraftProperties properties = new LightraftProperties(
                directory, NODES, index, null, null, null, null, TIMEOUT, null, Duration.ZERO, jdbc);
        EmbeddedNode node = new EmbeddedNode(properties, failure -> {});
        node.start();
        return node;
    }

    @Override
    public Connection connect() throws SQLException {
        return node.dataSource().getConnection();
    }

    @Override
    public void close() throws IOException {
        node.close();
        others.forEach(other -> other.destroyForcibly().onExit().join());
        FileSystemUtils.deleteRecursively(directory);
    }
}
