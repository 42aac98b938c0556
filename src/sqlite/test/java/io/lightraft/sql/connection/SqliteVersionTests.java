package io.lightraft.sql.connection;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

class SqliteVersionTests {

    @Test
    void theTestsRunOnTheVersionThatIsCalledTested() {
        assertThat(SqliteVersion.running()).isEqualTo(SqliteVersion.TESTED);
        assertThat(SqliteVersion.warning()).isEmpty();
    }

    @Test
    void anotherVersionIsCalledUntested() {
        assertThat(SqliteVersion.warning("3.53.4.0").orElseThrow()).contains("3.53.4.0 is untested");
    }

    @Test
    void aVersionThatCanLoseCommitsIsRefused() {
        SqliteVersion.check("3.51.3.0");
        assertThatThrownBy(() -> SqliteVersion.check("3.51.2.0")).hasMessageContaining("can lose commits");
    }
}
