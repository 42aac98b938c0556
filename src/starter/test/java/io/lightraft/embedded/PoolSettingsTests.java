package io.lightraft.embedded;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.Statement;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.jdbc.core.JdbcTemplate;

/** The node's DataSource has no pool, but its connections behave as HikariCP's settings say. */
@Timeout(60)
class PoolSettingsTests {

    @TempDir
    Path directory;

    private ApplicationContextRunner applicationWith(String... settings) {
        return new ApplicationContextRunner()
                .withConfiguration(AutoConfigurations.of(LightraftAutoConfiguration.class))
                .withPropertyValues("lightraft.directory=" + directory, "lightraft.jdbc.compatibility=postgresql-15")
                .withPropertyValues(Stream.of(settings)
                        .map(setting -> "spring.datasource.hikari." + setting)
                        .toArray(String[]::new));
    }

    @Test
    void withoutAutoCommitARollbackUndoesAWrite() {
        applicationWith("auto-commit=false").run(context -> {
            try (Connection connection = context.getBean(DataSource.class).getConnection();
                    Statement statement = connection.createStatement()) {
                statement.execute("CREATE TABLE purse(money int)");
                connection.commit();
                statement.execute("INSERT INTO purse VALUES(50)");
                connection.rollback();

                assertThat(statement.executeQuery("SELECT * FROM purse").next()).isFalse();
            }
        });
    }

    @Test
    void eachConnectionGetsTheIsolationTheSchemaAndTheInitialSql() {
        applicationWith(
                        "transactionIsolation=TRANSACTION_SERIALIZABLE",
                        "schema=shop",
                        "connection-init-sql=PRAGMA recursive_triggers = on")
                .run(context -> {
                    DataSource source = context.getBean(DataSource.class);
                    try (Connection connection = source.getConnection()) {
                        assertThat(connection.getTransactionIsolation()).isEqualTo(Connection.TRANSACTION_SERIALIZABLE);
                    }
                    JdbcTemplate db = new JdbcTemplate(source);
                    db.execute("CREATE TABLE purse(money int)");
                    assertThat(db.queryForList("SELECT * FROM shop.purse")).isEmpty();
                    assertThat(db.queryForObject("PRAGMA recursive_triggers", Integer.class))
                            .isOne();
                });
    }

    @Test
    void aReadOnlyPoolRefusesWrites() {
        applicationWith("read-only=true").run(context -> {
            JdbcTemplate db = new JdbcTemplate(context.getBean(DataSource.class));

            assertThatThrownBy(() -> db.execute("CREATE TABLE purse(money int)"))
                    .rootCause()
                    .hasMessageContaining("readonly");
        });
    }

    @Test
    void settingsOfThePoolItselfAndOfOtherDriversChangeNothing() {
        applicationWith("maximum-pool-size=5", "data-source-properties.reWriteBatchedInserts=true")
                .run(context -> assertThat(context.getBean(DataSource.class))
                        .isSameAs(context.getBean(EmbeddedNode.class).dataSource()));
    }

    @Test
    void aPropertyOfTheDriverStopsTheStartAndNamesItsPlace() {
        applicationWith("data-source-properties.level=none")
                .run(context -> assertThat(context).getFailure().hasMessageContaining("lightraft.jdbc.level"));
    }

    @Test
    void anUnknownIsolationStopsTheStart() {
        applicationWith("transaction-isolation=SNAPSHOT")
                .run(context -> assertThat(context).getFailure().hasStackTraceContaining("transaction-isolation"));
    }
}
