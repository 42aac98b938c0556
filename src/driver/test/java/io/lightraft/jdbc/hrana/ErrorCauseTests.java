package io.lightraft.jdbc.hrana;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class ErrorCauseTests {

    @ParameterizedTest
    @EnumSource
    void theCodeDecidesWhateverTheMessageSays(ErrorCause cause) {
        assertThat(new ServerError("reworded", "BLOCKED", cause.name()).cause()).isEqualTo(cause);
        assertThat(new ServerError("position is no longer available", cause.name(), null).cause())
                .isEqualTo(cause);
    }

    @Test
    void aUsersTextInAnErrorMeansNothing() {
        String text = "consumer position has moved";

        assertThat(new ServerError(text, "SQLITE_CONSTRAINT", "SQLITE_CONSTRAINT_TRIGGER").cause())
                .isNull();
        assertThat(new ServerError("can't watch " + text, "BLOCKED", null).cause())
                .isNull();
    }

    @Test
    void anErrorWithoutACodeHasAnEmptyOne() {
        assertThat(ServerError.of(Map.of("message", "failed"))).isEqualTo(new ServerError("failed", "", null));
    }
}
