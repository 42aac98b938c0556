package io.lightraft.jdbc.spring;

import static org.assertj.core.api.Assertions.assertThat;

import com.zaxxer.hikari.HikariDataSource;
import io.lightraft.jdbc.Driver;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.BeanFactoryInitializer;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.boot.Banner;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.JdbcConnectionDetails;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.core.env.MapPropertySource;

/** The URL is the only setting also if it arrives after the environment is prepared. No pool is started. */
@Isolated // a SpringApplication sets up the JVM's logging
class LateUrlTests {

    private static final String URL = "jdbc:lightraft://127.0.0.1:1/?compatibility=postgresql-15";
    private static final String H2 = "jdbc:h2:mem:";

    @ImportAutoConfiguration(DataSourceAutoConfiguration.class)
    @EnableConfigurationProperties(Jooq.class)
    static class Application {}

    @ConfigurationProperties("spring.jooq")
    static class Jooq {
        @Nullable
        String sqlDialect;

        void setSqlDialect(String sqlDialect) {
            this.sqlDialect = sqlDialect;
        }
    }

    static class Details implements JdbcConnectionDetails {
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
            return URL;
        }
    }

    record DetailsRecord(String getJdbcUrl, String getUsername, String getPassword) implements JdbcConnectionDetails {}

    private static ConfigurableApplicationContext start(
            Consumer<GenericApplicationContext> setUp, String... arguments) {
        SpringApplication application = new SpringApplication(Application.class);
        application.setWebApplicationType(WebApplicationType.NONE);
        application.setBannerMode(Banner.Mode.OFF);
        application.addInitializers(context -> setUp.accept((GenericApplicationContext) context));
        return application.run(arguments);
    }

    /** Sets the URL as late as a DynamicPropertyRegistrar does. */
    private static Consumer<GenericApplicationContext> lateUrl(String url) {
        return context -> {
            BeanFactoryInitializer<ListableBeanFactory> registrar = beans -> context.getEnvironment()
                    .getPropertySources()
                    .addFirst(new MapPropertySource("late", Map.of("spring.datasource.url", url)));
            context.getBeanFactory().registerSingleton("registrar", registrar);
        };
    }

    private static void assertUsesLightraft(ConfigurableApplicationContext context) {
        HikariDataSource pool = context.getBean(HikariDataSource.class);
        assertThat(pool.getJdbcUrl()).isEqualTo(URL);
        assertThat(pool.getDriverClassName()).isEqualTo(Driver.class.getName());
        assertThat(context.getBean(Jooq.class).sqlDialect).isEqualTo("POSTGRES");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"other=1", "spring.datasource.url=" + H2, "spring.datasource.driver-class-name=org.h2.Driver"})
    void aDynamicPropertyGetsTheDriverAndTheDefaults(String setting) {
        try (ConfigurableApplicationContext context = start(lateUrl(URL), "--" + setting)) {
            assertUsesLightraft(context);
        }
    }

    static Stream<JdbcConnectionDetails> details() {
        return Stream.of(new Details(), new Details() {}, new DetailsRecord(URL, "", ""));
    }

    @ParameterizedTest
    @MethodSource("details")
    void connectionDetailsGetThemToo(JdbcConnectionDetails details) {
        try (ConfigurableApplicationContext context = start(
                beans -> beans.registerBean(JdbcConnectionDetails.class, () -> details),
                "--spring.datasource.url=" + H2)) {
            assertUsesLightraft(context);
        }
    }

    @Test
    void aDynamicUrlOfAnotherDatabaseGetsNeither() {
        try (ConfigurableApplicationContext context = start(lateUrl(H2), "--spring.datasource.url=" + URL)) {
            assertThat(context.getBean(HikariDataSource.class).getDriverClassName())
                    .isEqualTo("org.h2.Driver");
            assertThat(context.getBean(Jooq.class).sqlDialect).isNull();
        }
    }
}
