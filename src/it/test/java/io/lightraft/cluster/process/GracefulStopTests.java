package io.lightraft.cluster.process;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.lightraft.cluster.fixture.ClusterFiles;
import io.lightraft.cluster.fixture.LocalCluster;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** When a node is told to stop, as in an upgrade, each of its HTTP clients learns the outcome of its write. */
@Tag("thorough")
class GracefulStopTests {

    private static final int CLIENTS = 20;

    @TempDir
    Path directory;

    private final AtomicInteger written = new AtomicInteger();

    @Test
    void clientsThatWriteWithoutAPauseAreAnsweredToTheLast() throws Exception {
        var threads = Executors.newFixedThreadPool(CLIENTS);
        try (LocalCluster cluster = new LocalCluster(new ClusterFiles(directory, 10_000, ""))) {
            cluster.startAll();
            int leader = cluster.awaitLeader();
            int other = (leader + 1) % 3;
            cluster.http(leader).run("CREATE TABLE t(a)");
            List<CompletableFuture<Void>> clients = new ArrayList<>();
            for (int i = 0; i < CLIENTS; i++) {
                Socket socket = new Socket("127.0.0.1", cluster.files.http(leader));
                clients.add(CompletableFuture.runAsync(() -> write(socket), threads));
            }
            await().until(() -> written.get() > 5 * CLIENTS);

            cluster.stop(leader);

            for (CompletableFuture<Void> client : clients) {
                client.get(10, TimeUnit.SECONDS);
            }
            assertThat(cluster.http(other).rows("SELECT count(*) FROM t")).containsExactly("" + written.get());
        } finally {
            threads.shutdownNow();
        }
    }

    /** Writes on one connection until the node announces that it will close it. */
    private void write(Socket socket) {
        String body = "[\"INSERT INTO t VALUES(1)\"]";
        byte[] request = ("POST /db/execute HTTP/1.1\r\nHost: 127.0.0.1\r\nContent-Length: " + body.length()
                        + "\r\n\r\n" + body)
                .getBytes(UTF_8);
        try (socket;
                DataInputStream in = new DataInputStream(socket.getInputStream())) {
            String reply;
            do {
                socket.getOutputStream().write(request);
                reply = reply(in);
                if (reply.contains("rows_affected")) {
                    written.incrementAndGet();
                } else {
                    assertThat(reply).contains("Nothing was done");
                }
            } while (!reply.contains("connection: close"));
        } catch (IOException e) {
            throw new AssertionError("a request had no answer", e);
        }
    }

    @SuppressWarnings("deprecation") // readLine is fine: HTTP headers are ASCII
    private static String reply(DataInputStream in) throws IOException {
        StringBuilder head = new StringBuilder();
        int length = 0;
        for (String line = in.readLine(); !"".equals(line); line = in.readLine()) {
            if (line == null) {
                throw new IOException("the connection ended after: " + head);
            }
            head.append(line.toLowerCase(Locale.ROOT)).append('\n');
            if (line.toLowerCase(Locale.ROOT).startsWith("content-length: ")) {
                length = Integer.parseInt(line.substring(16));
            }
        }
        return head + new String(in.readNBytes(length), UTF_8);
    }
}
