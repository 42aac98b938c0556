package io.lightraft.embedded;

import io.lightraft.app.start.ServiceLinks;
import io.lightraft.jdbc.spring.Leftovers;
import io.lightraft.jdbc.spring.SqliteDefaults;
import io.lightraft.jdbc.value.CompatibilityMode;
import javax.sql.DataSource;
import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Conditional;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.Environment;
import org.springframework.core.env.MapPropertySource;

/**
 * Spring Boot's auto-configuration of an embedded node and its {@link DataSource}. The node has started and knows a
 * leader before any bean gets the DataSource. It stops after all beans that use it.
 */
@AutoConfiguration(beforeName = "org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration")
@ConditionalOnProperty(name = "lightraft.enabled", matchIfMissing = true)
@Conditional(OtherDatabase.NodeCondition.class)
@EnableConfigurationProperties(LightraftProperties.class)
public class LightraftAutoConfiguration {

    @Bean(destroyMethod = "close")
    @ConditionalOnMissingBean
    EmbeddedNode lightraftNode(
            LightraftProperties properties, ApplicationEventPublisher events, Environment environment) {
        EmbeddedNode node = new EmbeddedNode(properties, failure -> events.publishEvent(new NodeFailedEvent(failure)));
        node.nameApplication(environment.getProperty("spring.application.name", ""));
        node.start();
        return node;
    }

    @Bean
    @ConditionalOnMissingBean
    @Conditional(OtherDatabase.NoOtherDatabaseCondition.class)
    DataSource dataSource(EmbeddedNode lightraftNode, Environment environment) {
        return PoolSettings.applyTo(lightraftNode.dataSource(), environment);
    }

    /** Only services that are named like our properties: the application may use the variables of the others. */
    @Bean
    static BeanFactoryPostProcessor lightraftServiceLinks(ConfigurableEnvironment environment) {
        return beans -> ServiceLinks.hide(
                environment, service -> service.matches("LIGHTRAFT_(HTTP|NC|(BACKUP|JDBC|LIMITS)(_.*)?)"));
    }

    /** Sets the defaults once all bean definitions are known, since they show whose DataSource the libraries get. */
    @Bean
    static BeanFactoryPostProcessor lightraftSqliteDefaults(ConfigurableEnvironment environment) {
        return beans -> {
            if (new OtherDatabase(environment, beans).mainDataSourceUsesNode()) {
                CompatibilityMode mode =
                        CompatibilityMode.of(environment.getProperty("lightraft.jdbc.compatibility", ""));
                environment
                        .getPropertySources()
                        .addLast(new MapPropertySource("lightraft", SqliteDefaults.of(environment, mode)));
                if (mode.isPostgresql()) {
                    Leftovers.resolveVendor(environment);
                }
            }
        };
    }

    @Bean
    PausedNode lightraftPausedNode(EmbeddedNode lightraftNode) {
        return new PausedNode(lightraftNode);
    }

    @Bean
    static SchemaChangeLock lightraftSchemaChangeLock(ConfigurableListableBeanFactory beans, Environment environment) {
        return new SchemaChangeLock(beans, environment);
    }
}
