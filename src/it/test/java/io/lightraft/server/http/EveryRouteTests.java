package io.lightraft.server.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.jdbc.OneNode;
import io.lightraft.server.OpenApiDocument;
import io.lightraft.server.OpenApiDocument.Operation;
import java.io.IOException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Every route of a whole node refuses a request that it doesn't understand completely. */
@Tag("thorough")
class EveryRouteTests {

    private static void assertRefused(RawHttp http, String request, String body, String words) throws IOException {
        RawHttp.Reply reply = http.exchange(
                request + " HTTP/1.1\r\nHost: localhost\r\nContent-Length: " + body.length() + "\r\n\r\n" + body);

        assertThat(reply.status()).as("%s: %s", request, reply.body()).isEqualTo(400);
        assertThat(reply.body()).as(request).contains(words);
    }

    @Test
    void eachDocumentedCallRefusesAnUnknownParameterAndEachAdminCallAnUnknownField() throws IOException {
        try (OneNode node = OneNode.shared()) {
            RawHttp http = new RawHttp(node.httpPort);
            String yaml = http.exchange("GET /openapi.yaml HTTP/1.1\r\nHost: localhost\r\n\r\n")
                    .body();

            for (Operation operation : new OpenApiDocument(yaml).operations("/")) {
                String request = operation.method + " " + operation.target();
                assertRefused(
                        http,
                        request + (request.contains("?") ? "&" : "?") + "dryRun",
                        operation.body(),
                        "unknown parameter");
                if (operation.path.startsWith("/admin")) {
                    assertRefused(http, request, "{\"dryRun\":true}", "detail");
                }
            }
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "GET /",
                "POST /",
                "GET /v2",
                "POST /v1/execute",
                "POST /v2/pipeline",
                "POST /v3/cursor",
                "GET /v3/frames",
                "GET /health",
                "GET /version",
                "GET /console",
                "GET /console/",
                "GET /actuator/health",
                "GET /actuator/health/liveness",
                "GET /actuator/metrics/jvm.memory.used",
                "GET /actuator/prometheus"
            })
    void soDoTheOtherRoutes(String request) throws IOException {
        try (OneNode node = OneNode.shared()) {
            assertRefused(new RawHttp(node.httpPort), request + "?dryRun", "{}", "unknown parameter");
        }
    }
}
