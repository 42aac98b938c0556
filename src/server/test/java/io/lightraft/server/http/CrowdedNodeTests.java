package io.lightraft.server.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.lightraft.backup.dump.Backups;
import io.lightraft.common.NodeId;
import io.lightraft.load.DiskSpaceOnNodes;
import io.lightraft.load.Loads;
import io.lightraft.node.api.Leadership;
import io.lightraft.server.BodyReader;
import io.lightraft.server.ClientWatch;
import io.lightraft.server.NodeClient;
import io.lightraft.server.RequestMemory;
import io.lightraft.server.access.Login;
import io.lightraft.server.access.Route;
import io.lightraft.server.access.TestUsers;
import io.lightraft.server.hrana.HranaApi;
import io.lightraft.sql.SingleNode;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CrowdedNodeTests {

    private static final int WAITING = 3;
    private static final String PORTABLE_BATON = "session:0,0,true";
    private static final String WRITE =
            "[\"SAVEPOINT a\", \"CREATE TABLE IF NOT EXISTS t(a)\", \"INSERT INTO t VALUES(1)\", \"RELEASE a\"]";

    @TempDir
    Path directory;

    /** Applications with large pools crowd a node like this when it has lost the majority. */
    @Test
    void whoWaitsToWriteLeavesRoomForWhoAsksHowTheNodeIs() throws Exception {
        TestStatus status = new TestStatus();
        BodyReader bodies = new BodyReader(100_000, new RequestMemory(150_000));
        CompletableFuture<?> others = new CompletableFuture<>();
        try (SingleNode node = new SingleNode(directory, 4);
                ClientWatch clients = new ClientWatch(WAITING);
                HranaApi hrana = new HranaApi(
                        new HranaApi.Node(
                                NodeId.of(0), status, () -> Leadership.UNKNOWN, Duration.ofSeconds(5), client -> false),
                        node.database,
                        bodies,
                        clients,
                        new NodeClient(null),
                        new Login(TestUsers.of(null)))) {
            List<Route> routes = new ArrayList<>(hrana.routes());
            routes.addAll(HttpApi.routes(
                    node.database,
                    status,
                    bodies,
                    clients,
                    new Backups(node.database, node.machine, directory),
                    new Loads(node.database, node.machine, directory, new DiskSpaceOnNodes(List::of))));
            HttpListener listener = new HttpListener(
                    new HttpListener.Binding("127.0.0.1", 0, null),
                    NodeId.of(0),
                    new BrowserGuard(List.of(), List.of("n"), status),
                    new Login(TestUsers.of(null)),
                    clients,
                    routes);
            listener.start();
            RawHttp http = new RawHttp(listener.port());
            String reader = baton(http.post("/v2/pipeline", "{}"));
            String writer = baton(http.post("/v2/pipeline", run("", "BEGIN")));
            node.othersWrite = others;
            List<CompletableFuture<RawHttp.Reply>> waiting = IntStream.range(0, WAITING)
                    .mapToObj(i -> CompletableFuture.supplyAsync(() -> write(http)))
                    .toList();
            await().until(() -> node.transactions.openTransactions() == WAITING);
            RawHttp.Reply refused = http.post("/db/query", "[\"SELECT 1\"]");
            assertThat(refused.status()).isEqualTo(503);
            assertThat(refused.header("Retry-After")).isEqualTo("1");
            assertThat(http.post("/v2/pipeline", "{}").body()).contains("SQLITE_BUSY", "Nothing was done");
            assertThat(http.post("/v2/pipeline", run(reader, "SELECT 1")).body())
                    .contains("SQLITE_BUSY");
            int streams = hrana.openStreams();
            assertThat(http.post("/v2/pipeline", run(PORTABLE_BATON, "SELECT 1"))
                            .body())
                    .contains("SQLITE_BUSY");
            assertThat(hrana.openStreams()).isEqualTo(streams);
            // A COMMIT must get through, since all the others may be waiting for it.
            assertThat(http.post("/v2/pipeline", run(writer, "COMMIT")).body()).contains("\"type\":\"ok\"");
            assertThat(http.get("/readyz?noleader").status()).isEqualTo(200);

            others.complete(null);
            waiting.forEach(CompletableFuture::join);
            assertThat(http.post("/db/query", "[\"SELECT 1\"]").status()).isEqualTo(200);
            assertThat(http.post("/v2/pipeline", run(reader, "SELECT 1")).body())
                    .contains("\"type\":\"ok\"");
            listener.stop(Duration.ZERO);
        } finally {
            others.complete(null);
        }
    }

    private static String baton(RawHttp.Reply reply) {
        return reply.body().replaceFirst("(?s).*\"baton\":\"([^\"]+)\".*", "$1");
    }

    private static String run(String baton, String sql) {
        return "{\"baton\":%s,\"requests\":[{\"type\":\"execute\",\"stmt\":{\"sql\":\"%s\"}}]}"
                .formatted(baton.isEmpty() ? "null" : "\"" + baton + "\"", sql);
    }

    private static RawHttp.Reply write(RawHttp http) {
        try {
            return http.post("/db/execute?transaction", WRITE);
        } catch (IOException e) {
            throw new IllegalStateException(e);
        }
    }
}
