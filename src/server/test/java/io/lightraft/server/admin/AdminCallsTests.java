package io.lightraft.server.admin;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.server.OpenApiDocument;
import io.lightraft.server.OpenApiDocument.Operation;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.springframework.core.io.ClassPathResource;

class AdminCallsTests {

    @Test
    void theOpenApiDocumentHasTheParametersOfEachCallAndSaysWhetherItTakesABody() throws IOException {
        List<Operation> operations = new OpenApiDocument(
                        new ClassPathResource("openapi.yaml").getContentAsString(UTF_8))
                .operations("/admin");

        operations.forEach(operation -> operation.assertTakes(Origin.Http.PARAMETERS));
        assertThat(AdminCalls.ALL)
                .filteredOn(AdminCall::takesBody)
                .extracting(AdminCall::route)
                .containsExactlyInAnyOrderElementsOf(operations.stream()
                        .filter(operation -> !operation.body().isEmpty())
                        .map(Operation::toString)
                        .toList());
    }
}
