package io.lightraft.jdbc;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.SQLException;
import java.util.Locale;
import java.util.Properties;
import org.junit.jupiter.api.Test;

/** The values of the driver's properties. */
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
}
