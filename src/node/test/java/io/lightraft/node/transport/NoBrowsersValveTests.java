package io.lightraft.node.transport;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NoBrowsersValveTests {

    @Test
    @Tag("thorough")
    void noPathOfTheRpcPortAnswersAWebPage(@TempDir Path directory) throws Exception {
        try (TestNode node = TestNode.create(1, directory)) {
            for (String path : List.of(TestNode.QUESTIONS, RaftStreamServlet.PATH, RaftSnapshotServlet.PATH)) {
                HttpRequest request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + node.port() + path))
                        .header("Origin", "http://other.example")
                        .POST(BodyPublishers.noBody())
                        .build();

                HttpResponse<String> answer = HttpClient.newHttpClient().send(request, BodyHandlers.ofString());

                assertThat(answer.statusCode()).as(path).isEqualTo(403);
                assertThat(answer.body()).contains("only for other nodes");
            }
        }
    }
}
