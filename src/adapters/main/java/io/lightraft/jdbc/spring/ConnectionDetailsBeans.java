package io.lightraft.jdbc.spring;

import io.lightraft.jdbc.Driver;
import java.lang.reflect.Modifier;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.aopalliance.intercept.MethodInterceptor;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.beans.BeansException;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/**
 * An application's own beans of the types {@code JdbcConnectionDetails}, {@code FlywayConnectionDetails} and {@code
 * LiquibaseConnectionDetails}. Spring Boot 3 and 4 have them in different packages, so they are used by name.
 */
final class ConnectionDetailsBeans {

    private static final String BOOT = "org.springframework.boot.";

    private static final List<Class<?>> OF_DATA_SOURCE =
            present("jdbc.autoconfigure.JdbcConnectionDetails", "autoconfigure.jdbc.JdbcConnectionDetails");

    private static final List<Class<?>> ALL = Stream.concat(
                    OF_DATA_SOURCE.stream(),
                    present(
                            "flyway.autoconfigure.FlywayConnectionDetails",
                            "autoconfigure.flyway.FlywayConnectionDetails",
                            "liquibase.autoconfigure.LiquibaseConnectionDetails",
                            "autoconfigure.liquibase.LiquibaseConnectionDetails")
                            .stream())
            .toList();

    private ConnectionDetailsBeans() {}

    private static List<Class<?>> present(String... names) {
        ClassLoader loader = ConnectionDetailsBeans.class.getClassLoader();
        return Stream.of(names)
                .filter(name -> ClassUtils.isPresent(BOOT + name, loader))
                .<Class<?>>map(name -> ClassUtils.resolveClassName(BOOT + name, loader))
                .toList();
    }

    /** Returns the URL that a bean gives to the main data source as the property that it replaces, or nothing. */
    static Map<String, Object> mainUrl(ConfigurableListableBeanFactory beans) {
        for (Class<?> type : OF_DATA_SOURCE) {
            for (String name : beans.getBeanNamesForType(type, true, false)) {
                if (!readsProperties(beans.getType(name, false)) && !beans.isCurrentlyInCreation(name)) {
                    try {
                        return url(type, beans.getBean(name))
                                .map(url -> Map.<String, Object>of(Defaults.MAIN + Defaults.URL, url))
                                .orElse(Map.of());
                    } catch (BeansException e) {
                        return Map.of(); // it needs the properties that are being bound
                    }
                }
            }
        }
        return Map.of();
    }

    /** Spring Boot's own beans for its properties get their driver from the {@link Defaults}. */
    private static boolean readsProperties(@Nullable Class<?> type) {
        return type != null
                && type.getName().startsWith(BOOT)
                && type.getSimpleName().startsWith("Properties");
    }

    /** Makes a bean that has Lightraft's URL name our driver, which Spring Boot can't derive. Any other is returned as it is. */
    static Object withDriver(Object bean) {
        Class<?> own = bean.getClass();
        boolean needsDriver = ALL.stream()
                .filter(type -> type.isInstance(bean) && !readsProperties(own))
                .flatMap(type -> url(type, bean).stream())
                .anyMatch(url -> url.startsWith(Defaults.URL_PREFIX));
        if (!needsDriver) {
            return bean;
        }
        ProxyFactory proxy = new ProxyFactory(bean);
        // Other beans may ask for it by its class.
        proxy.setProxyTargetClass(!Modifier.isFinal(own.getModifiers())
                && Stream.of(own.getDeclaredConstructors()).anyMatch(way -> !Modifier.isPrivate(way.getModifiers())));
        proxy.addAdvice((MethodInterceptor) call ->
                call.getMethod().getName().equals("getDriverClassName") ? Driver.class.getName() : call.proceed());
        return proxy.getProxy(own.getClassLoader());
    }

    private static Optional<String> url(Class<?> type, Object details) {
        try {
            return Optional.ofNullable(
                    (String) ReflectionUtils.invokeMethod(ClassUtils.getMethod(type, "getJdbcUrl"), details));
        } catch (RuntimeException e) {
            return Optional.empty(); // the code that needs the URL will report the problem
        }
    }
}
