package io.lightraft.cluster.clients;

import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.TestOutput;
import io.lightraft.cluster.fixture.ClusterFiles;
import io.lightraft.cluster.fixture.LocalCluster;
import io.lightraft.cluster.fixture.NodeLogs;
import io.lightraft.server.OpenApiDocument;
import io.lightraft.server.OpenApiDocument.Operation;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.test.system.CapturedOutput;

/** A client's mistake is reported to the client, and never fills the node's log. */
@Tag("thorough")
class MalformedRequestsTests {

    /** The headers and body of each malformed request. */
    private static final List<String> MISTAKES = List.of(
            "Transfer-Encoding: chunked\r\n\r\nno number\r\n{}\r\n0\r\n\r\n",
            "Transfer-Encoding: chunked\r\n\r\n5\r\n{}\r\n0\r\n\r\n",
            "Transfer-Encoding: chunked\r\n\r\n50\r\n{",
            "Content-Length: 50\r\n\r\n{",
            "Content-Length: fifty\r\n\r\n{}",
            "Content-Length: 3\r\n\r\n{\u00ff}",
            "Content-Length: 100000\r\n\r\n" + "[".repeat(100_000),
            "Content-Length: 100000\r\n\r\n" + "{\"a\":".repeat(20_000),
            "Content-Length: 100000\r\n\r\n[" + "9".repeat(99_998) + "]",
            "Content-Type: ////\r\nContent-Length: 2\r\n\r\n{}",
            "Content-Type: multipart/form-data; boundary=x\r\nContent-Length: 2\r\n\r\n{}",
            "Accept: ////\r\nContent-Length: 2\r\n\r\n{}",
            "Accept: image/png\r\nContent-Length: 2\r\n\r\n{}");

    @TempDir
    private Path directory;

    @Test
    @ExtendWith(TestOutput.class)
    void getNoErrorOfTheServerAndNoStackTraceAtAnyDoor(CapturedOutput log) throws Exception {
        try (LocalCluster cluster = new LocalCluster(directory, 5_000)) {
            cluster.startAll();
            int leader = cluster.awaitLeader();
            List<Operation> documented =
                    new OpenApiDocument(cluster.http(0).get("/openapi.yaml").text()).operations("/");
            List<String> lines = Stream.concat(
                            documented.stream()
                                    .filter(operation -> !operation.body().isEmpty())
                                    .map(operation -> operation.method + " " + operation.target()),
                            Stream.of(
                                    "POST /actuator/raft",
                                    "GET /actuator/health",
                                    "POST /v2/pipeline",
                                    "POST /v3/cursor",
                                    "POST /"))
                    .toList();
            int start = log.getOut().length();
            for (int node : List.of(leader, (leader + 1) % ClusterFiles.NODES)) {
                for (String line : lines) {
                    for (String mistake : MISTAKES) {
                        assertThat(answer(
                                        cluster.files.http(node), line + " HTTP/1.1\r\nHost: localhost\r\n" + mistake))
                                .as(line + " " + mistake.substring(0, Math.min(100, mistake.length())))
                                .matches("(?s)HTTP/1.1 [234].*");
                    }
                }
            }
            assertThat(NodeLogs.withoutSlowness(log.getOut().substring(start)))
                    .doesNotContain(" WARN ", " ERROR ", "\tat ");
        }
    }

    private static String answer(int port, String request) throws IOException {
        try (Socket client = new Socket(InetAddress.getLoopbackAddress(), port)) {
            client.setSoTimeout(30_000);
            client.getOutputStream().write(request.getBytes(StandardCharsets.ISO_8859_1));
            client.shutdownOutput();
            return new String(client.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        }
    }
}
