package io.lightraft.embedded;

import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.Member;
import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.AbstractBeanDefinition;
import org.springframework.boot.jdbc.autoconfigure.JdbcConnectionDetails;
import org.springframework.context.annotation.Condition;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.context.annotation.ConfigurationCondition;
import org.springframework.core.env.Environment;
import org.springframework.core.type.AnnotatedTypeMetadata;

/** Finds out whether the application has another database, and whether it still wants a node then. */
final class OtherDatabase {

    private static final Pattern NODE_TYPE = Pattern.compile(Pattern.quote(EmbeddedNode.class.getName()) + "\\b");

    private static final Pattern OWN_CONFIGURATION = Pattern.compile("io\\.lightraft\\..*AutoConfiguration");

    private final Environment environment;
    private final ConfigurableListableBeanFactory beans;

    OtherDatabase(Environment environment, ConfigurableListableBeanFactory beans) {
        this.environment = environment;
        this.beans = beans;
    }

    private OtherDatabase(ConditionContext context) {
        this(context.getEnvironment(), Objects.requireNonNull(context.getBeanFactory()));
    }

    /**
     * Whether Spring Boot is told where to connect: by a property, or by a bean such as those of Testcontainers and
     * Docker Compose. The values are not read, since they may need something that isn't there yet.
     */
    private boolean isNamed() {
        return Stream.of("spring.datasource.url", "spring.datasource.jndi-name").anyMatch(environment::containsProperty)
                || !namesOf(JdbcConnectionDetails.class).isEmpty();
    }

    private List<String> namesOf(Class<?> type) {
        return List.of(beans.getBeanNamesForType(type, true, false));
    }

    private boolean isDefaultCandidate(String name) {
        return !beans.containsBeanDefinition(name)
                || !(beans.getBeanDefinition(name) instanceof AbstractBeanDefinition definition)
                || definition.isDefaultCandidate();
    }

    private List<String> mainDataSources() {
        return namesOf(DataSource.class).stream()
                .filter(this::isDefaultCandidate)
                .toList();
    }

    /** Whether the main DataSource is the node's, or one that the application makes from it. */
    boolean mainDataSourceUsesNode() {
        List<String> all = mainDataSources();
        return all.stream()
                .filter(name -> all.size() == 1
                        || !beans.containsBeanDefinition(name)
                        || beans.getBeanDefinition(name).isPrimary())
                .anyMatch(this::isMadeFromNode);
    }

    private boolean isMadeFromNode(String name) {
        if (!beans.containsBeanDefinition(name)) {
            return false;
        }
        BeanDefinition definition = beans.getBeanDefinition(name);
        String factory = definition.getFactoryBeanName();
        Class<?> type = beans.getType(factory == null ? name : factory, false);
        // Another @Bean method of the same class may use the node for a second DataSource.
        return declarations(type)
                .filter(member ->
                        !(member instanceof Method) || member.getName().equals(definition.getFactoryMethodName()))
                .anyMatch(OtherDatabase::mentionsNode);
    }

    private boolean wantsNode() {
        return Stream.of("enabled", "nodes", "nodes[0]", "http-port", "nc-port")
                        .anyMatch(name -> !environment
                                .getProperty("lightraft." + name, "")
                                .isBlank())
                || Arrays.stream(beans.getBeanDefinitionNames())
                        .map(name -> beans.getType(name, false))
                        .filter(type -> type != null
                                && !OWN_CONFIGURATION.matcher(type.getName()).lookingAt())
                        .flatMap(OtherDatabase::declarations)
                        .anyMatch(OtherDatabase::mentionsNode);
    }

    /** Returns all places of a class where a bean can be injected. */
    private static Stream<Member> declarations(@Nullable Class<?> type) {
        if (type == null || type == Object.class) {
            return Stream.empty();
        }
        try {
            return Stream.concat(
                    Stream.<Member[]>of(
                                    type.getDeclaredConstructors(), type.getDeclaredMethods(), type.getDeclaredFields())
                            .flatMap(Arrays::stream),
                    declarations(type.getSuperclass()));
        } catch (LinkageError e) {
            return Stream.empty(); // the class mentions an optional library that is missing
        }
    }

    private static boolean mentionsNode(Member member) {
        try {
            String signature =
                    member instanceof Field field ? field.toGenericString() : ((Executable) member).toGenericString();
            return NODE_TYPE.matcher(signature).find();
        } catch (TypeNotPresentException | LinkageError e) {
            return false;
        }
    }

    /** Matches unless the application has another database and no use for a node. */
    static final class NodeCondition implements ConfigurationCondition {

        @Override
        public ConfigurationPhase getConfigurationPhase() {
            return ConfigurationPhase.REGISTER_BEAN;
        }

        @Override
        public boolean matches(ConditionContext context, AnnotatedTypeMetadata metadata) {
            OtherDatabase other = new OtherDatabase(context);
            return (!other.isNamed() && other.mainDataSources().isEmpty()) || other.wantsNode();
        }
    }

    static final class NoOtherDatabaseCondition implements Condition {

        @Override
        public boolean matches(ConditionContext context, AnnotatedTypeMetadata metadata) {
            return !new OtherDatabase(context).isNamed();
        }
    }
}
