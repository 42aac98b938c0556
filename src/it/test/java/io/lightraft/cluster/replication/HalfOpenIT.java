package io.lightraft.cluster.replication;

import static org.awaitility.Awaitility.await;

import io.lightraft.cluster.fixture.ClusterFiles;
import io.lightraft.cluster.fixture.HttpSql;
import io.lightraft.cluster.fixture.LocalCluster;
import io.lightraft.cluster.fixture.ProcessCluster;
import io.lightraft.cluster.fixture.WriteLoad;
import io.lightraft.common.tls.Authority;
import io.lightraft.common.tls.Tls;
import io.lightraft.common.tls.TlsFiles;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.AfterTestExecutionCallback;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Thousands of clients start a TLS handshake and never finish it. */
@Tag("thorough")
@Tag("timing")
class HalfOpenIT {

    private static final int EACH_PORT = 10_000;
    /** The first bytes of a ClientHello of 512 bytes. */
    private static final byte[] BEGINNING = {0x16, 3, 1, 2, 0, 1};

    @TempDir
    Path directory;

    private final List<Socket> halfOpen = new ArrayList<>();
    private ProcessCluster cluster;
    private SSLContext tls;

    @RegisterExtension
    final AfterTestExecutionCallback afterFailure = context -> {
        if (context.getExecutionException().isPresent()) {
            System.out.println(cluster.said());
        }
    };

    @AfterEach
    void stopAll() throws Exception {
        for (Socket socket : halfOpen) {
            socket.close();
        }
        cluster.destroy();
    }

    @Test
    void writesGoOnAndNodesAndClientsStillConnect() throws Exception {
        startEncrypted();
        HttpSql first = http(0);
        await().atMost(LocalCluster.TIMEOUT).until(() -> first.get("/readyz").status() == 200);
        first.run("CREATE TABLE t(id)");
        int leader = first.raft().get("leaderId").asInt();
        int follower = cluster.others(leader)[0];
        ClusterFiles files = cluster.files;
        try (WriteLoad load = new WriteLoad("t").with(http(leader)).with(http(follower))) {
            for (int port : new int[] {files.rpc(leader), files.http(leader), files.nc(leader)}) {
                for (int i = 0; i < EACH_PORT && begin(port); i++) {}
                assertGoesOn(load);
            }

            cluster.node(follower).kill();
            cluster.start(follower).awaitStarted();
            for (int node : new int[] {follower, leader}) {
                await().atMost(LocalCluster.TIMEOUT)
                        .ignoreExceptionsInstanceOf(IOException.class)
                        .until(() -> http(node).get("/readyz").status() == 200);
            }
            await().atMost(LocalCluster.TIMEOUT).until(() -> greets(files.nc(leader)));
            assertGoesOn(load);

            load.finish();
            load.assertTold(http(leader).rows("SELECT id FROM t"));
        }
    }

    /** Connects and starts a handshake. Returns false if the port accepts no more connections. */
    private boolean begin(int port) throws IOException {
        Socket socket = new Socket();
        halfOpen.add(socket);
        try {
            socket.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), 500);
        } catch (SocketTimeoutException full) {
            return false;
        }
        try {
            socket.getOutputStream().write(BEGINNING);
        } catch (SocketException refused) {
            // Closing the connection is a valid answer too.
        }
        return true;
    }

    private void startEncrypted() throws Exception {
        ClusterFiles files = new ClusterFiles(directory, 20_000);
        TlsFiles pem = new Authority().issue(directory.resolve("tls"), UnaryOperator.identity());
        tls = Tls.of(pem).context();
        for (String block : new String[] {"clientTls", "peerTls"}) {
            Files.writeString(
                    files.toml(),
                    "[%s]\ncertificate = '%s'\nprivateKey = '%s'\nca = '%s'\n"
                            .formatted(block, pem.certificate(), pem.privateKey(), pem.ca()),
                    StandardOpenOption.APPEND);
        }
        cluster = new ProcessCluster(files);
        for (int node = 0; node < ClusterFiles.NODES; node++) {
            cluster.start(node).awaitStarted();
        }
    }

    private HttpSql http(int node) {
        return new HttpSql(cluster.files.http(node), tls);
    }

    private static void assertGoesOn(WriteLoad load) {
        long before = load.doneCount();
        await().atMost(LocalCluster.TIMEOUT).until(() -> load.doneCount() > before + 100);
    }

    /** Whether a new session gets its greeting. */
    private boolean greets(int port) {
        try (Socket socket = tls.getSocketFactory().createSocket(InetAddress.getLoopbackAddress(), port)) {
            return socket.getInputStream().read() >= 0;
        } catch (IOException refused) {
            return false;
        }
    }
}
