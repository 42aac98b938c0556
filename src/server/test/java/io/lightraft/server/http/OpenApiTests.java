package io.lightraft.server.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.server.OpenApiDocument;
import io.lightraft.server.OpenApiDocument.Operation;
import io.lightraft.server.access.Route;
import io.lightraft.server.changes.ChangesApi;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The OpenAPI document matches the SQL endpoints. {@code AdminTests} checks the admin endpoints. */
class OpenApiTests extends HttpApiTestBase {

    private OpenApiDocument document() throws IOException {
        return new OpenApiDocument(http.get("/openapi.yaml").body());
    }

    @Test
    void hasEachEndpointWithEachMethodAndNoOther() throws IOException {
        List<String> served = new ArrayList<>();
        for (Route route : routes) {
            String path = route.path().replace("*", "");
            for (String method : List.of("GET", "POST", "PUT", "PATCH", "DELETE")) {
                if (http.send(method + " " + path + "?wait=0 HTTP/1.1", "", "").status() != 405) {
                    served.add(method + " " + path);
                }
            }
        }
        assertThat(document().operations("/").stream()
                        .map(Operation::toString)
                        .filter(operation -> !operation.contains(" /admin")))
                .containsExactlyInAnyOrderElementsOf(served);
    }

    @Test
    void itsExamplesAreAnsweredAsItSays() throws IOException {
        for (Operation operation : document().operations("/")) {
            if (!operation.path.startsWith("/admin")) {
                String type = operation.path.equals("/db/load") ? "Content-Type: text/plain\r\n" : "";
                RawHttp.Reply reply =
                        http.send(operation.method + " " + operation.target() + " HTTP/1.1", type, operation.body());
                assertThat(reply.status()).as("%s: %s", operation, reply.body()).isEqualTo(200);
                operation.assertTells(200, reply.header("Content-Type"), reply.body());
            }
        }
    }

    @Test
    void listsTheParametersThatEachEndpointDeclares() throws IOException {
        for (Route route : routes) {
            for (Operation operation : document().operations("/")) {
                if (operation.path.equals(route.path().replace("*", ""))) {
                    operation.assertTakes(
                            route.handler() instanceof ApiHandler api
                                    ? api.methods().get(operation.method)
                                    : ChangesApi.PARAMETERS);
                }
            }
        }
    }
}
