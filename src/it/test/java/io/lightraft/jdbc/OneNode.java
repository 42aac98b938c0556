package io.lightraft.jdbc;

import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.app.Launcher;
import io.lightraft.cluster.Ports;
import io.lightraft.cluster.fixture.SharedNodes;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;

/** A single-node cluster in this process. It is enough for every test that is not about losing a node. */
public final class OneNode implements AutoCloseable {

    private static final SharedNodes<OneNode> SHARED = new SharedNodes<>(OneNode::new);

    public final String url;
    public final int ncPort;
    public final int httpPort;
    private final Launcher launcher;
    private boolean shared;

    /** Returns a running node without tables. Closing it gives it back. See {@link SharedNodes}. */
    public static OneNode shared() {
        OneNode node = SHARED.borrow();
        node.shared = true;
        return node;
    }

    public OneNode(Path directory) throws IOException {
        this(directory, "", "");
    }

    /**
     * Starts a node with more configuration.
     *
     * @param cluster extra lines for the {@code [cluster]} block
     * @param blocks extra blocks
     */
    public OneNode(Path directory, String cluster, String blocks) throws IOException {
        List<Integer> ports = Ports.free(3);
        Path toml = directory.resolve("lightraft.toml");
        Files.writeString(toml, """
                [cluster]
                name = "jdbc"
                %s
                [[nodes]]
                clientBindPort = %d
                rpcBindPort = %d
                httpBindPort = %d
                [driver]
                name = "sqlite"
                pathPrefix = "%s"
                %s
                """.formatted(
                cluster, ports.get(0), ports.get(1), ports.get(2), directory.resolve("data/lightraft"), blocks));
        ByteArrayOutputStream errors = new ByteArrayOutputStream();
        launcher = new Launcher(new PrintStream(errors));
        assertThat(launcher.start(new String[] {"--node.index=0", "--lightraft.config=" + toml}, name -> null))
                .as("%s", errors)
                .isTrue();
        ncPort = ports.get(0);
        httpPort = ports.get(2);
        url = "jdbc:lightraft://127.0.0.1:" + httpPort + "/";
    }

    /**
     * Opens a connection to this node.
     *
     * @param properties the query part of the URL
     */
    public Connection connect(String properties) throws SQLException {
        new Driver(); // loading the class registers it; the service file is only in the driver's jar
        return DriverManager.getConnection(url + properties);
    }

    public Connection connect() throws SQLException {
        return connect("");
    }

    @Override
    public void close() {
        if (shared) {
            SHARED.giveBack(this, url);
        } else {
            launcher.stop();
        }
    }
}
