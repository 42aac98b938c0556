package io.lightraft.embedded.test;

import io.lightraft.embedded.LightraftAutoConfiguration;
import java.util.Map;
import org.springframework.beans.factory.annotation.AnnotatedBeanDefinition;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.ImportBeanDefinitionRegistrar;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.Environment;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.type.AnnotationMetadata;
import org.springframework.core.type.MethodMetadata;

/**
 * Lets {@code @DataJpaTest}, {@code @JdbcTest} and other test slices use the node of their context. Spring Boot would
 * otherwise look for an in-memory database, since it doesn't know that this node is only for the test.
 */
@AutoConfiguration(
        after = LightraftAutoConfiguration.class,
        beforeName = "org.springframework.boot.jdbc.test.autoconfigure.TestDatabaseAutoConfiguration")
@Import(SliceAutoConfiguration.KeepNode.class)
public class SliceAutoConfiguration {

    /**
     * Stops Spring Boot from replacing the DataSource, if it is the node's and not one that the application defines.
     */
    static final class KeepNode implements ImportBeanDefinitionRegistrar {

        private static final String REPLACE = "spring.test.database.replace";

        private final Environment environment;

        KeepNode(Environment environment) {
            this.environment = environment;
        }

        @Override
        public void registerBeanDefinitions(AnnotationMetadata importing, BeanDefinitionRegistry registry) {
            if (isNodes(registry) && environment instanceof ConfigurableEnvironment settings) {
                settings.getPropertySources()
                        .addLast(new MapPropertySource("lightraft-slice", Map.of(REPLACE, "NONE")));
            }
        }

        private static boolean isNodes(BeanDefinitionRegistry registry) {
            BeanDefinition known =
                    registry.containsBeanDefinition("dataSource") ? registry.getBeanDefinition("dataSource") : null;
            MethodMetadata method =
                    known instanceof AnnotatedBeanDefinition annotated ? annotated.getFactoryMethodMetadata() : null;
            return method != null && method.getDeclaringClassName().equals(LightraftAutoConfiguration.class.getName());
        }
    }
}
