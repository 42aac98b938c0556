package io.lightraft.embedded;

import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.ChildJvm;
import io.lightraft.TestOutput;
import io.lightraft.embedded.actuator.LightraftActuatorAutoConfiguration;
import io.lightraft.jdbc.EmbeddedDataSource;
import jakarta.persistence.EntityManagerFactory;
import java.lang.reflect.Proxy;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import javax.sql.DataSource;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.JdbcConnectionDetails;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.core.task.SimpleAsyncTaskExecutor;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.datasource.LazyConnectionDataSourceProxy;
import org.springframework.orm.jpa.AbstractEntityManagerFactoryBean;

/** The starter stays out of an application's way, as Spring Boot's own starters do. */
@Timeout(60)
class BootStarterTests {

    private static final String DEFAULT = "spring.jooq.sql-dialect";
    private static final String OTHER_URL = "spring.datasource.url=jdbc:sqlite::memory:";

    @TempDir
    Path directory;

    private ApplicationContextRunner application;

    @BeforeEach
    void describe() {
        application = new ApplicationContextRunner()
                .withConfiguration(AutoConfigurations.of(
                        LightraftAutoConfiguration.class,
                        LightraftActuatorAutoConfiguration.class,
                        DataSourceAutoConfiguration.class))
                .withPropertyValues("lightraft.directory=" + directory);
    }

    static class Container implements JdbcConnectionDetails {
        @Override
        public String getUsername() {
            return "";
        }

        @Override
        public String getPassword() {
            return "";
        }

        @Override
        public String getJdbcUrl() {
            return "jdbc:sqlite::memory:";
        }
    }

    @Configuration(proxyBeanMethods = false)
    static class Wrapped {
        @Bean
        DataSource wrapped(EmbeddedNode node) {
            return new LazyConnectionDataSourceProxy(node.dataSource());
        }
    }

    record NodeUser(ObjectProvider<EmbeddedNode> node) {}

    @Test
    @ExtendWith(TestOutput.class)
    void setsDefaultsLogsOneLineAndAddsNoFunctionBeans(CapturedOutput output) {
        application.run(context -> {
            assertThat(context.getEnvironment().getProperty(DEFAULT)).isEqualTo("SQLITE");
            assertThat(context).hasBean("raftHealthIndicator");
            for (Class<?> function : List.of(Supplier.class, Function.class, Consumer.class)) {
                assertThat(context).doesNotHaveBean(function);
            }
        });

        assertThat(output.getOut().lines().filter(line -> line.contains("INFO")))
                .singleElement()
                .asString()
                .contains(directory.toString());
    }

    @Test
    void doesNothingBesideAnotherDatabase() {
        for (ApplicationContextRunner other : List.of(
                application.withPropertyValues(OTHER_URL),
                application.withPropertyValues(OTHER_URL, "lightraft.enabled=false"),
                application.withBean(Container.class),
                application.withBean(DataSource.class, () -> new DriverManagerDataSource("jdbc:sqlite::memory:")))) {
            other.run(context -> {
                assertThat(context).hasSingleBean(DataSource.class).doesNotHaveBean(EmbeddedNode.class);
                assertThat(context.getEnvironment().getProperty(DEFAULT)).isNull();
                assertThat(directory).isEmptyDirectory();
            });
        }
    }

    @Tag("thorough")
    @Test
    void startsANodeBesideAnotherDatabaseOnRequest() {
        for (ApplicationContextRunner both : List.of(
                application.withPropertyValues("lightraft.enabled=true"), application.withBean(NodeUser.class))) {
            both.withBean(Container.class).run(context -> {
                assertThat(context).hasSingleBean(EmbeddedNode.class).doesNotHaveBean(EmbeddedDataSource.class);
                assertThat(context.getEnvironment().getProperty(DEFAULT)).isNull();
            });
        }
    }

    @Tag("thorough")
    @Test
    void setsDefaultsForAWrapperOfTheNodesDataSource() {
        application
                .withUserConfiguration(Wrapped.class)
                .run(context -> assertThat(context.getEnvironment().getProperty(DEFAULT))
                        .isEqualTo("SQLITE"));
    }

    /** Records whether the schema lock is held at the moment when Hibernate would create tables. */
    static class Factory extends AbstractEntityManagerFactoryBean {
        final CompletableFuture<Boolean> locked = new CompletableFuture<>();
        private final EmbeddedNode node;

        Factory(EmbeddedNode node) {
            this.node = node;
        }

        @Override
        protected EntityManagerFactory createNativeEntityManagerFactory() {
            locked.complete(node.changesSchema());
            return (EntityManagerFactory) Proxy.newProxyInstance(
                    getClass().getClassLoader(),
                    new Class<?>[] {EntityManagerFactory.class},
                    (self, method, arguments) -> null);
        }
    }

    @Tag("thorough")
    @ParameterizedTest
    @CsvSource({
        "hibernate.hbm2ddl.auto, update, true, true",
        "jakarta.persistence.schema-generation.database.action, create, false, true",
        "hibernate.hbm2ddl.auto, validate, false, false"
    })
    void jpaHoldsTheSchemaLockIfItMayRunDdl(String setting, String action, boolean background, boolean expected) {
        application
                .withInitializer(context -> ((GenericApplicationContext) context).registerBean(Factory.class, () -> {
                    Factory factory = new Factory(context.getBean(EmbeddedNode.class));
                    factory.setJpaPropertyMap(Map.of(setting, action));
                    factory.setBootstrapExecutor(background ? new SimpleAsyncTaskExecutor() : null);
                    return factory;
                }))
                .run(context -> {
                    Factory factory = context.getBean(Factory.class);
                    factory.getNativeEntityManagerFactory();

                    assertThat(factory.locked).isCompletedWithValue(expected);
                    assertThat(context.getBean(EmbeddedNode.class).changesSchema())
                            .isFalse();
                });
    }

    /** A training run: only the application's own context may end the process. */
    static final class Training {
        public static void main(String[] args) {
            new EmbeddedNode(LightraftProperties.in(Path.of(args[0])), failure -> {}).start();
            System.out.println("node is running");
            new GenericApplicationContext().refresh();
            System.exit(1);
        }
    }

    @Test
    @Tag("thorough")
    void exitOnRefreshWaitsForTheApplicationsContext() throws Exception {
        Process training = new ProcessBuilder(ChildJvm.java(
                        "-Dspring.context.exit=onRefresh",
                        "-cp",
                        System.getProperty("java.class.path"),
                        Training.class.getName(),
                        directory.toString()))
                .redirectErrorStream(true)
                .start();

        assertThat(new String(training.getInputStream().readAllBytes(), StandardCharsets.UTF_8))
                .contains("node is running");
        assertThat(training.waitFor()).isZero();
    }
}
