package io.lightraft.server.admin;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.mock.web.MockHttpServletRequest;

class OperationRoutesTests {

    @ParameterizedTest
    @ValueSource(strings = {"18446744073709551621", "5.5", "\"5\""})
    void skipRefusesAnIndexThatNoEntryCanHave(String index) {
        MockHttpServletRequest http = new MockHttpServletRequest("POST", "/admin/skip");
        http.setContent(("{\"index\":" + index + "}").getBytes(UTF_8));
        AdminRequest request = new AdminRequest(http, Map.of());
        OperationRoutes withoutCluster = new OperationRoutes(null, null);
        AdminRoute skip = withoutCluster.all().stream()
                .filter(route -> route.toString().equals("POST /admin/skip"))
                .findAny()
                .orElseThrow();

        assertThatThrownBy(() -> skip.action().answer(request)).hasMessageContainingAll("400", "the body must be");
    }
}
