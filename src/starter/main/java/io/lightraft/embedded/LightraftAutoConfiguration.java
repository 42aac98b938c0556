package io.lightraft.embedded;

import javax.sql.DataSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Conditional;
import org.springframework.core.env.Environment;

/**
 * Spring Boot's auto-configuration of an embedded node and its {@link DataSource}. The node has started and knows a
 * leader before any bean gets the DataSource. It stops after all beans that use it.
 */
@AutoConfiguration(beforeName = "org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration")
@ConditionalOnProperty(name = "lightraft.enabled", matchIfMissing = true)
@EnableConfigurationProperties(LightraftProperties.class)
public class LightraftAutoConfiguration {

    private static final Logger log = LoggerFactory.getLogger(LightraftAutoConfiguration.class);

    @Bean(destroyMethod = "close")
    @ConditionalOnMissingBean
    EmbeddedNode lightraftNode(
            LightraftProperties properties, ApplicationEventPublisher events, Environment environment) {
        if (OtherDatabase.isNamedIn(environment)) {
            log.warn("spring.datasource names another database, and the DataSource is that one's. With"
                    + " lightraft.enabled=false there is no node beside it");
        }
        EmbeddedNode node = new EmbeddedNode(properties, failure -> events.publishEvent(new NodeFailedEvent(failure)));
        node.start();
        return node;
    }

    @Bean
    @ConditionalOnMissingBean
    @Conditional(OtherDatabase.NoOtherDatabaseCondition.class)
    DataSource dataSource(EmbeddedNode lightraftNode) {
        return lightraftNode.dataSource();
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
