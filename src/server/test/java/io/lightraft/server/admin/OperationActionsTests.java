package io.lightraft.server.admin;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.mock.web.MockHttpServletRequest;

class OperationActionsTests {

    @ParameterizedTest
    @ValueSource(strings = {"18446744073709551621", "5.5", "\"5\""})
    void skipRefusesAnIndexThatNoEntryCanHave(String index) {
        MockHttpServletRequest http = new MockHttpServletRequest("POST", "/admin/skip");
        http.setContent(("{\"index\":" + index + "}").getBytes(UTF_8));
        AdminRequest request = new AdminRequest("POST /admin/skip", Map.of(), new Origin.Http(http));

        assertThatThrownBy(() -> OperationActions.skip(null, request))
                .hasMessageContainingAll("400", "the body must be");
    }
}
