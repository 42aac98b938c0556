package io.lightraft.embedded;

import java.util.stream.Stream;
import org.springframework.context.annotation.Condition;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.core.env.Environment;
import org.springframework.core.type.AnnotatedTypeMetadata;

/** Finds out whether the application's properties name another database. If so, its DataSource is for that database. */
final class OtherDatabase {

    private OtherDatabase() {}

    /**
     * Whether a URL or JNDI name is set. The values are not read, since they may need something that isn't there yet.
     */
    static boolean isNamedIn(Environment environment) {
        return Stream.of("spring.datasource.url", "spring.datasource.jndi-name")
                .anyMatch(environment::containsProperty);
    }

    static final class NoOtherDatabaseCondition implements Condition {

        @Override
        public boolean matches(ConditionContext context, AnnotatedTypeMetadata metadata) {
            return !isNamedIn(context.getEnvironment());
        }
    }
}
