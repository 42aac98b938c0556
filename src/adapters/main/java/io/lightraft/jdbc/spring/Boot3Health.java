package io.lightraft.jdbc.spring;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.Map;
import org.springframework.beans.factory.FactoryBean;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.util.ClassUtils;

/** The listeners' health indicator for Spring Boot 3. By reflection, because Boot 4 has moved the classes. */
final class Boot3Health implements FactoryBean<Object> {

    static final String INDICATOR = "org.springframework.boot.actuate.health.HealthIndicator";
    private static final String HEALTH = "org.springframework.boot.actuate.health.Health";

    private final ObjectProvider<ChangeListeners> listeners;

    Boot3Health(ObjectProvider<ChangeListeners> listeners) {
        this.listeners = listeners;
    }

    @Override
    public Class<?> getObjectType() {
        return ClassUtils.resolveClassName(INDICATOR, null);
    }

    @Override
    public Object getObject() {
        Class<?> indicator = getObjectType();
        Class<?> health = ClassUtils.resolveClassName(HEALTH, null);
        return Proxy.newProxyInstance(
                indicator.getClassLoader(), new Class<?>[] {indicator}, (proxy, method, arguments) -> {
                    if (method.getDeclaringClass() == Object.class) {
                        return method.invoke(this, arguments);
                    } else if (listeners.getObject().isEmpty()) {
                        return null; // Boot leaves it out
                    } else if (method.isDefault()) {
                        return InvocationHandler.invokeDefault(proxy, method, arguments);
                    }
                    Map<String, String> problems = listeners.getObject().problems();
                    Object builder =
                            health.getMethod(problems.isEmpty() ? "up" : "down").invoke(null);
                    builder.getClass().getMethod("withDetails", Map.class).invoke(builder, problems);
                    return builder.getClass().getMethod("build").invoke(builder);
                });
    }
}
