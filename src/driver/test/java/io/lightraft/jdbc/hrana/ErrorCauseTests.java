package io.lightraft.jdbc.hrana;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class ErrorCauseTests {

    @ParameterizedTest
    @EnumSource
    void theCodeDecidesWhateverTheMessageSays(ErrorCause cause) {
        assertThat(new ServerError("reworded", "BLOCKED", cause.name()).cause()).isEqualTo(cause);
        assertThat(new ServerError("position is no longer available", cause.name(), null).cause())
                .isEqualTo(cause);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            LOCK_NOT_AVAILABLE   | SQLITE_BUSY     | database is locked: another transaction holds the write lock (NOWAIT)
            POSITION_MOVED       | BLOCKED         | consumer position has moved: mail is at -
            POSITION_MOVED       | ''              | consumer position has moved: mail is at -
            POSITION_UNAVAILABLE | SQLITE_ERROR    | position is no longer available: 1.00000000
            POSITION_UNAVAILABLE | BLOCKED         | position is no longer available: 1.00000000
            UPGRADE_PENDING      | BLOCKED         | the change feed needs version 5 of the rules, which the cluster
            READ_ONLY_USER       | SQLITE_READONLY | attempt to write a readonly database: this user may only read
            READ_ONLY_USER       | SQLITE_READONLY | this user may only read, but consumer= needs the role write
            REQUEST_TOO_LARGE    | BLOCKED         | this request needs more memory than the node allows per request
            OUTCOME_UNKNOWN      | ''              | outcome unknown: no quorum
            """)
    void anOlderNodesErrorIsKnownByItsMessage(ErrorCause cause, String code, String message) {
        assertThat(new ServerError(message, code, null).cause()).isEqualTo(cause);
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
