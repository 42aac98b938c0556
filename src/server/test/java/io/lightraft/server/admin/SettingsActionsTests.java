package io.lightraft.server.admin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.springframework.web.server.ResponseStatusException;
import tools.jackson.databind.json.JsonMapper;

class SettingsActionsTests {

    @Test
    void aSettingIsANumberOrASwitch() {
        assertThat(changes("{\"steps\":7000000000,\"foreignKeys\":true}"))
                .isEqualTo(Map.of("steps", 7_000_000_000L, "foreignKeys", 1L));
    }

    @Test
    void refusesWhatIsNoNumberByItsName() {
        for (String wrong : List.of("\"10\"", "1.5", "true", "null", "{}", "99999999999999999999")) {
            assertThat(refused("{\"steps\":" + wrong + "}"))
                    .isEqualTo("steps must be a whole number, but is " + wrong + ".");
        }
        assertThat(refused("{}")).startsWith("the body names no setting.");
    }

    private static Map<String, Long> changes(String body) {
        return SettingsActions.changes(new JsonMapper().readTree(body));
    }

    private static String refused(String body) {
        return String.valueOf(catchThrowableOfType(ResponseStatusException.class, () -> changes(body))
                .getReason());
    }
}
