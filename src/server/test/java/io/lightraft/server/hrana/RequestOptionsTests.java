package io.lightraft.server.hrana;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.lightraft.node.api.ReplicaException;
import io.lightraft.sql.api.ReadLevel;
import io.lightraft.sql.api.ReadOptions;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.mock.web.MockHttpServletRequest;

class RequestOptionsTests {

    private static RequestOptions of(String timeout, String level) {
        MockHttpServletRequest request = new MockHttpServletRequest("POST", "/v3/pipeline");
        request.setQueryString("timeout=" + timeout + "&level=" + level);
        return RequestOptions.of(request);
    }

    @Test
    void areTheUsualOnesWhereTheClientAsksForNothing() {
        assertThat(RequestOptions.of(new MockHttpServletRequest())).isEqualTo(RequestOptions.NONE);
    }

    @Test
    void aTimeoutEndsTheWorkToo() {
        assertThat(of("2500ms", "none").reading())
                .isEqualTo(new ReadOptions(ReadLevel.NONE, null, Duration.ofMillis(2500), true));
        assertThat(of("2", "strong").reading().timeout()).isEqualTo(Duration.ofSeconds(2));
    }

    @ParameterizedTest
    @CsvSource({
        "timeout=soon, timeout must be",
        "level=fresh, level must be",
        "levle=none, unknown parameter",
        "level=none&level=strong, level is given twice"
    })
    void whatIsWrongIsNamed(String query, String message) {
        MockHttpServletRequest request = new MockHttpServletRequest();
        request.setQueryString(query);

        assertThatThrownBy(() -> RequestOptions.of(request))
                .isInstanceOf(HranaException.class)
                .hasMessageStartingWith(message);
    }

    /** Other clients get SQLITE_BUSY, which they rightly take to mean that nothing was done. */
    @Test
    void onlyOurOwnDriverHearsThatThereIsNoLeader() {
        RuntimeException failure = new ReplicaException.NoLeader("no leader");
        MockHttpServletRequest request = new MockHttpServletRequest();
        assertThat(RequestOptions.of(request).error(failure).code()).isEqualTo("SQLITE_BUSY");
        request.addHeader("Lightraft-Client", "jdbc");
        assertThat(RequestOptions.of(request).error(failure).code()).isEqualTo("NO_LEADER");
    }
}
