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
        request.setParameter("timeout", timeout);
        request.setParameter("level", level);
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
    @CsvSource({"soon,none", "2s,fresh"})
    void whatIsNoneIsNamed(String timeout, String level) {
        assertThatThrownBy(() -> of(timeout, level))
                .isInstanceOf(HranaException.class)
                .hasMessageContaining("?timeout=" + timeout + "&level=" + level);
    }

    @ParameterizedTest
    @CsvSource({"timeout,soon", "level,fresh"})
    void anErrorQuotesOnlyTheParametersThatWereSent(String name, String value) {
        MockHttpServletRequest request = new MockHttpServletRequest();
        request.setQueryString(name + "=" + value);
        request.setParameter(name, value);

        assertThatThrownBy(() -> RequestOptions.of(request))
                .hasMessageStartingWith("invalid ?" + name + "=" + value + ". ");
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
