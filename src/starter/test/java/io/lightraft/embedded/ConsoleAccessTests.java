package io.lightraft.embedded;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.lightraft.app.config.StartupException;
import io.lightraft.server.console.ConsolePages;
import io.lightraft.server.http.HttpListener;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.core.io.ClassPathResource;

/** Who can reach the console and {@code /admin} of an application. */
@Tag("thorough")
class ConsoleAccessTests {

    private static final int ANY_PORT = 0;

    private final HttpClient http = HttpClient.newHttpClient();

    @TempDir
    Path directory;

    private EmbeddedNode node(Integer port, Path password, boolean console) {
        Duration minute = Duration.ofMinutes(1);
        return new EmbeddedNode(
                new LightraftProperties(
                        directory, List.of(), null, null, port, null, password, minute, null, minute, Map.of(), null,
                        null, console),
                failure -> {});
    }

    private int status(EmbeddedNode node, String path, String... headers) throws Exception {
        HttpRequest.Builder request = HttpRequest.newBuilder(
                URI.create("http://127.0.0.1:" + node.part(HttpListener.class).port() + path));
        if (headers.length > 0) {
            request.headers(headers);
        }
        return http.send(request.build(), BodyHandlers.discarding()).statusCode();
    }

    @Test
    void anHttpPortAloneServesNeither() throws Exception {
        try (EmbeddedNode node = node(ANY_PORT, null, /* console= */ false)) {
            node.start();

            for (String path : List.of("/console/", "/admin/cluster", "/admin/statements")) {
                assertThat(status(node, path)).as(path).isEqualTo(404);
            }
        }
    }

    @Test
    void withAPasswordTheyNeedTheNodesLoginAlsoAfterARestart() throws Exception {
        Path password = Files.writeString(directory.resolve("password"), "correct horse");
        String login = "Basic " + Base64.getEncoder().encodeToString("admin:correct horse".getBytes(UTF_8));
        try (EmbeddedNode node = node(ANY_PORT, password, /* console= */ true)) {
            node.start();
            node.stop();
            node.start();

            for (String path : List.of("/admin/cluster", "/admin/statements", "/admin/transactions")) {
                assertThat(status(node, path)).as(path).isEqualTo(401);
                assertThat(status(node, path, "Authorization", login)).as(path).isEqualTo(200);
            }
            assertThat(status(node, "/actuator/health", "Authorization", login)).isEqualTo(404);
        }
    }

    @Test
    void theStarterHasAllFilesOfTheConsoleWhereSpringBootDoesNotServeThem() throws Exception {
        try (EmbeddedNode node = node(ANY_PORT, null, /* console= */ true)) {
            node.start();

            for (String file : ConsolePages.all()) {
                assertThat(status(node, "/console/" + file)).as(file).isEqualTo(200);
            }
            assertThat(new ClassPathResource("META-INF/resources/webjars").exists())
                    .isFalse();
        }
    }

    /** Sends a POST of the console as a proxy passes it on, and returns the whole answer. */
    private static String postThroughProxy(EmbeddedNode node, String host) throws IOException {
        try (Socket socket = new Socket(
                InetAddress.getLoopbackAddress(), node.part(HttpListener.class).port())) {
            String request = "POST /db/query HTTP/1.0\r\nHost: " + host
                    + "\r\nOrigin: https://db.example\r\nContent-Length: 12\r\n\r\n[\"SELECT 1\"]";
            socket.getOutputStream().write(request.getBytes(UTF_8));
            return new String(socket.getInputStream().readAllBytes(), UTF_8);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "db.example, lightraft.http.allowed-hosts, db.example",
        "127.0.0.1:4001, lightraft.http.allowed-origins, https://db.example"
    })
    void behindAProxyItNamesThePropertyThatAdmitsIt(String host, String property, String value) throws IOException {
        Map<String, String> properties = new HashMap<>(Map.of(
                "lightraft.directory", directory.toString(), "lightraft.http-port", "0", "lightraft.console", "true"));
        try (EmbeddedNode node = new EmbeddedNode(BoundProperties.of(properties), failure -> {})) {
            node.start();
            assertThat(postThroughProxy(node, host))
                    .startsWith("HTTP/1.1 403")
                    .contains(property)
                    .doesNotContain("toml");
        }

        properties.put(property, value);
        try (EmbeddedNode node = new EmbeddedNode(BoundProperties.of(properties), failure -> {})) {
            node.start();
            assertThat(postThroughProxy(node, host)).startsWith("HTTP/1.1 200");
            assertThat(postThroughProxy(node, "other.example")).startsWith("HTTP/1.1 403");
        }
    }

    @Test
    void theConsoleNeedsAPort() {
        assertThatExceptionOfType(StartupException.class)
                .isThrownBy(() -> node(null, null, /* console= */ true))
                .withMessageContaining("lightraft.http-port");
    }
}
