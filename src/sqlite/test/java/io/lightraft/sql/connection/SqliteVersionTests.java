package io.lightraft.sql.connection;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SqliteVersionTests {

    @Test
    void theTestsRunOnTheVersionThatIsCalledTested() {
        assertThat(SqliteVersion.running()).isEqualTo(SqliteVersion.TESTED);
        assertThat(SqliteVersion.warning()).isEmpty();
    }

    @Test
    void anotherVersionIsCalledUntested() {
        assertThat(SqliteVersion.warning("3.56.0.0").orElseThrow()).contains("3.56.0.0 is untested");
    }

    @ParameterizedTest
    @ValueSource(strings = {"3.54.1.0", "3.53.4.0", "3.8.11.2", "unknown"})
    void anOlderVersionIsRefused(String version) {
        assertThatThrownBy(() -> SqliteVersion.check(version))
                .hasMessageContainingAll(version, "Remove the dependency on org.xerial:sqlite-jdbc");
    }

    @ParameterizedTest
    @ValueSource(strings = {"3.55.0.0", "3.55.1.0-SNAPSHOT", "3.100.0.0", "4.0.0"})
    void aNewerVersionIsAccepted(String version) {
        assertThatNoException().isThrownBy(() -> SqliteVersion.check(version));
    }
}
