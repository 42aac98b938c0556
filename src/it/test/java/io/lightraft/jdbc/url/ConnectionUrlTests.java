package io.lightraft.jdbc.url;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.lightraft.common.DurationText;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Properties;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the values of the driver's properties. */
class ConnectionUrlTests {

    private static ConnectionUrl url(Property property, String value) throws SQLException {
        return new ConnectionUrl("jdbc:lightraft://localhost/?" + property.key() + "=" + value, new Properties());
    }

    @Test
    void everyChoiceMeansTheSameInUpperCase() throws SQLException {
        for (Property property : Property.values()) {
            String[] choices = property.info("").choices;
            for (String choice : choices == null ? new String[0] : choices) {
                assertThat(url(property, choice.toUpperCase(Locale.ROOT)).get(property))
                        .isEqualTo(choice);
            }
        }
        assertThat(url(Property.DATES, "MILLIS").writesMillis()).isTrue();
        assertThat(url(Property.PASSWORD, "Secret").get(Property.PASSWORD)).isEqualTo("Secret");
    }

    @Test
    void theUrlThatToolsShowHasNoSecrets() throws SQLException {
        String url = "jdbc:lightraft://h:1/?PASSWORD=a=b&user=app&%74oken=c&begin=auto";

        assertThat(new ConnectionUrl(url, new Properties()).withoutSecrets())
                .isEqualTo("jdbc:lightraft://h:1/?user=app&begin=auto");
        assertThat(url(Property.PASSWORD, "a").withoutSecrets()).isEqualTo("jdbc:lightraft://localhost/");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "h/?password=s3cret",
                "//h/?password=s3cret%",
                "//h/?password=a&s3cret",
                "//h:1;password=s3cret",
                "//h/&token=s3cret",
                "//h/?user=a;password=s3cret",
                "//h/?begin=auto?password=s3cret",
                "//h/?password:s3cret",
                "//h/?user=a;pass=s3cret",
                "//u:s3cret@h/",
                "//u:s3cret,a@h/",
                "//u:a/s3cret@h/",
                "//u:a?s3cret@h/"
            })
    void noErrorShowsASecret(String rest) {
        assertThatThrownBy(() -> new ConnectionUrl(ConnectionUrl.PREFIX + rest, new Properties()))
                .isInstanceOf(SQLException.class)
                .hasMessageNotContaining("s3cret");
    }

    /** The driver can't use the server's class, so this test keeps the two grammars equal. */
    @Test
    void timeoutsTakeTheDurationsThatTheServerTakes() throws SQLException {
        List<String> units = List.of(
                "ns", "us", "\u00b5s", "\u03bcs", "ms", "s", "S", "m", "h", "d", "w", "sec", " s", "m30s", "m3");
        for (String number : List.of("5", "+5", "-5", "1.5", ".5", "2.", "2000000", "1e3", "1,5", "")) {
            for (String unit : units) {
                String text = number + unit;
                Duration server = DurationText.parseOrSeconds(text);
                for (Property property : List.of(Property.CONNECT_TIMEOUT, Property.SOCKET_TIMEOUT)) {
                    if (server == null
                            || server.isNegative()
                            || server.toMillis() > Integer.MAX_VALUE
                            || (server.isZero() && property == Property.CONNECT_TIMEOUT)) {
                        assertThatThrownBy(() -> url(property, text)).as(text).hasMessageContaining("5s");
                    } else {
                        assertThat(url(property, text).number(property))
                                .as("%s, rounded up", text)
                                .isEqualTo(server.plusNanos(999_999).toMillis());
                    }
                }
            }
        }
    }

    @Test
    void aBareNumberIsMillisecondsAndOnlyAStatementMayWaitWithoutLimit() throws SQLException {
        assertThat(url(Property.CONNECT_TIMEOUT, "500").number(Property.CONNECT_TIMEOUT))
                .isEqualTo(500);
        for (String zero : List.of("0", "0s")) {
            assertThat(url(Property.SOCKET_TIMEOUT, zero).number(Property.SOCKET_TIMEOUT))
                    .isZero();
            assertThatThrownBy(() -> url(Property.CONNECT_TIMEOUT, zero)).hasMessageContaining("connectTimeout");
        }
    }

    @ParameterizedTest
    @CsvSource({"30, 30000", "30ms, 30", "1m, 60000"})
    void aBareNumberIsSecondsAsInPostgresqlsDriverUnderItsMode(String given, long millis) throws SQLException {
        for (Property property : List.of(Property.CONNECT_TIMEOUT, Property.SOCKET_TIMEOUT)) {
            assertThat(url(property, given + "&compatibility=postgresql-15").number(property))
                    .isEqualTo(millis);
        }
    }

    @ParameterizedTest
    @CsvSource({"'//,/', names no host", "//localhost/?token=abc%0A, line break"})
    void refusesWhatCouldMakeNoValidRequest(String rest, String reason) {
        assertThatThrownBy(() -> new ConnectionUrl(ConnectionUrl.PREFIX + rest, new Properties()))
                .isInstanceOf(SQLException.class)
                .hasMessageContaining(reason);
    }
}
