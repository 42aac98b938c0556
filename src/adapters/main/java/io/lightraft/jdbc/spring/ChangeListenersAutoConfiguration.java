package io.lightraft.jdbc.spring;

import java.util.Map;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.boot.sql.init.dependency.DependsOnDatabaseInitialization;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** Runs {@link OnChange} methods, and reports them, if any, in the application's health as {@code changeListeners}. */
@AutoConfiguration
public class ChangeListenersAutoConfiguration {

    @Bean
    @DependsOnDatabaseInitialization // with lazy initialization, nothing else may have caused the migrations
    ChangeListeners lightraftChangeListeners(ConfigurableListableBeanFactory beans) {
        return new ChangeListeners(beans);
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(HealthIndicator.class)
    static class BootHealth {

        @Bean
        HealthIndicator changeListenersHealthIndicator(ChangeListeners listeners) {
            return () -> {
                if (listeners.isEmpty()) {
                    return null; // Boot leaves it out. A condition can't tell: beans' classes are not known that early.
                }
                Map<String, String> problems = listeners.problems();
                return (problems.isEmpty() ? Health.up() : Health.down())
                        .withDetails(problems)
                        .build();
            };
        }
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(name = Boot3Health.INDICATOR)
    static class OlderBootHealth {

        @Bean
        static Boot3Health changeListenersHealthIndicator(ObjectProvider<ChangeListeners> listeners) {
            return new Boot3Health(listeners);
        }
    }
}
