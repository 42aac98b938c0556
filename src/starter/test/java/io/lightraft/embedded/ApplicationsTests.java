package io.lightraft.embedded;

import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.embedded.test.SliceAutoConfiguration;
import io.lightraft.jdbc.EmbeddedDataSource;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.concurrent.CompletableFuture;
import javax.sql.DataSource;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/** Tests which DataSource an application gets, and what happens to one that it defines itself. */
@Tag("thorough")
@Timeout(60)
class ApplicationsTests {

    private static final String REPLACE = "spring.test.database.replace";

    @TempDir
    Path directory;

    private ApplicationContextRunner application;

    @BeforeEach
    void describe() {
        application = new ApplicationContextRunner()
                .withConfiguration(
                        AutoConfigurations.of(LightraftAutoConfiguration.class, SliceAutoConfiguration.class))
                .withPropertyValues("lightraft.directory=" + directory);
    }

    @Configuration(proxyBeanMethods = false)
    static class OwnInItsPlace {
        @Bean
        DataSource dataSource() {
            return new DriverManagerDataSource("jdbc:sqlite::memory:");
        }
    }

    @Configuration(proxyBeanMethods = false)
    static class OwnBesideIt {
        @Bean(defaultCandidate = false)
        DataSource reports() {
            return new DriverManagerDataSource("jdbc:sqlite::memory:");
        }
    }

    @Configuration(proxyBeanMethods = false)
    static class NodeBesideAnother {
        @Bean(defaultCandidate = false)
        DataSource notes(EmbeddedNode node) {
            return node.dataSource();
        }
    }

    @Test
    void theNodesDataSourceStandsBesideAnother() {
        application
                .withConfiguration(AutoConfigurations.of(DataSourceAutoConfiguration.class))
                .withUserConfiguration(NodeBesideAnother.class)
                .withPropertyValues("spring.datasource.url=jdbc:sqlite::memory:")
                .run(context -> {
                    assertThat(context.getBeanProvider(DataSource.class).getObject())
                            .isNotInstanceOf(EmbeddedDataSource.class);
                    assertThat(context.getBean("notes")).isInstanceOf(EmbeddedDataSource.class);
                });
    }

    @Test
    void aSliceOfATestKeepsTheNodesDataSource() {
        application.run(context -> {
            assertThat(context).getBean(DataSource.class).isInstanceOf(EmbeddedDataSource.class);
            assertThat(context.getEnvironment().getProperty(REPLACE)).isEqualTo("NONE");
        });
    }

    @Test
    void anOwnDataSourceTakesTheNodesPlaceAlsoInASlice() {
        application.withUserConfiguration(OwnInItsPlace.class).run(context -> {
            assertThat(context).getBean(DataSource.class).isInstanceOf(DriverManagerDataSource.class);
            assertThat(context.getEnvironment().getProperty(REPLACE)).isNull();
        });
    }

    @Test
    void aSecondDataSourceStandsBesideTheNodes() {
        application.withUserConfiguration(OwnBesideIt.class).run(context -> {
            assertThat(context.getBeanProvider(DataSource.class).getObject()).isInstanceOf(EmbeddedDataSource.class);
            assertThat(context.getBean("reports")).isInstanceOf(DriverManagerDataSource.class);
        });
    }

    @Test
    void aDatabaseThatIsNamedIsNotPassedOverInSilence() {
        application
                .withPropertyValues("spring.datasource.url=jdbc:sqlite::memory:")
                .run(context ->
                        assertThat(context).doesNotHaveBean(DataSource.class)); // creating it is left to Spring Boot
    }

    @Test
    void amountsAreRoundedIfThePropertySaysSo() {
        application.run(context -> {
            JdbcTemplate db = new JdbcTemplate(context.getBean(DataSource.class));
            db.execute("CREATE TABLE tax(amount NUMERIC(19, 2))");

            db.update("INSERT INTO tax VALUES (?), (5.35 * ?)", new BigDecimal("3.7981"), new BigDecimal("0.5"));

            assertThat(db.queryForList("SELECT amount FROM tax", BigDecimal.class))
                    .hasToString("[3.80, 2.68]");
        });
    }

    @Test
    void migrationsForPostgresqlRunIfThePropertySaysSo() {
        application
                .withPropertyValues("lightraft.jdbc.compatibility=postgresql-15")
                .run(context -> {
                    JdbcTemplate db = new JdbcTemplate(context.getBean(DataSource.class));
                    context.getBean(EmbeddedNode.class).beginSchemaChange();
                    db.execute("CREATE TABLE public.tag(id bigserial, name varchar(9), made date DEFAULT now())");
                    db.execute("ALTER TABLE tag ADD PRIMARY KEY (id), ADD UNIQUE (name)");
                    context.getBean(EmbeddedNode.class).endSchemaChange();

                    db.update("INSERT INTO tag(name) VALUES (?), (?)", "Java", "java");

                    assertThat(db.queryForMap("SELECT count(*), max(id) FROM tag WHERE name LIKE ?", "j%"))
                            .containsEntry("count", 1L)
                            .containsEntry("max", 2L);
                });
    }

    @Test
    void transactionsAreConcurrentIfThePropertySaysSoExceptInMigrations() {
        application.withPropertyValues("lightraft.jdbc.begin=concurrent").run(context -> {
            DataSource source = context.getBean(DataSource.class);
            new JdbcTemplate(source).execute("CREATE TABLE t(n)");
            assertThat(blocksOtherWriters(source)).isFalse();

            context.getBean(EmbeddedNode.class).beginSchemaChange();
            assertThat(blocksOtherWriters(source)).isTrue();
            context.getBean(EmbeddedNode.class).endSchemaChange();
        });
    }

    private static boolean blocksOtherWriters(DataSource source) throws SQLException {
        try (Connection connection = source.getConnection()) {
            connection.setAutoCommit(false);
            connection.createStatement().execute("INSERT INTO t VALUES(1)");
            JdbcTemplate other = new JdbcTemplate(source);
            other.setQueryTimeout(2);
            return CompletableFuture.supplyAsync(() -> other.update("UPDATE t SET n = 2 WHERE n = 3"))
                    .handle((count, failure) -> failure != null)
                    .join();
        }
    }

    @Test
    void aLockOfLiquibaseThatAKilledInstanceHeldIsFreed() {
        try (EmbeddedNode node = new EmbeddedNode(LightraftProperties.in(directory), failure -> {})) {
            node.start();
            SchemaChangeLock changes =
                    new SchemaChangeLock(new DefaultListableBeanFactory(), new StandardEnvironment());
            changes.freeLiquibase(node); // there is no table yet
            JdbcTemplate db = new JdbcTemplate(node.dataSource());
            db.execute("CREATE TABLE DATABASECHANGELOGLOCK(ID INTEGER NOT NULL, LOCKED BOOLEAN NOT NULL,"
                    + " LOCKGRANTED TEXT, LOCKEDBY VARCHAR(255))");
            db.update("INSERT INTO DATABASECHANGELOGLOCK VALUES(1, 1, '2026-12-23 10:11:12', 'pod-1')");

            changes.freeLiquibase(node);
            assertThat(db.queryForList("SELECT LOCKEDBY FROM DATABASECHANGELOGLOCK WHERE NOT LOCKED", String.class))
                    .containsExactly((String) null);
        }
    }
}
