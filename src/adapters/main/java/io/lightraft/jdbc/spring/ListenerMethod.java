package io.lightraft.jdbc.spring;

import io.lightraft.jdbc.changes.Change;
import java.lang.annotation.Annotation;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.framework.autoproxy.AutoProxyUtils;
import org.springframework.aop.scope.ScopedProxyUtils;
import org.springframework.aop.support.AopUtils;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.core.MethodIntrospector;
import org.springframework.core.ResolvableType;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.core.annotation.AnnotationUtils;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/** A method with {@link OnChange} or {@link OnReset}. Finding them checks all that can be known without a database. */
final class ListenerMethod {

    final Class<?> type;
    final Method declared;
    final List<String> tables;
    final @Nullable String consumer;
    final List<ListenerMethod> resetMethods;

    private final boolean initial;
    private final String name;
    private final Object bean;
    private final Method invocable;

    private ListenerMethod(
            ConfigurableListableBeanFactory beans,
            String beanName,
            Class<?> type,
            Method declared,
            List<ListenerMethod> resetMethods) {
        this.type = type;
        this.declared = declared;
        this.resetMethods = resetMethods;
        name = type.getSimpleName() + "." + declared.getName();
        bean = beans.getBean(beanName);
        OnChange onChange = AnnotatedElementUtils.findMergedAnnotation(declared, OnChange.class);
        OnReset onReset = AnnotatedElementUtils.findMergedAnnotation(declared, OnReset.class);
        tables = Arrays.stream(
                        onChange != null
                                ? onChange.value()
                                : Objects.requireNonNull(onReset).value())
                .map(beans::resolveEmbeddedValue)
                .distinct()
                .toList();
        consumer = onChange == null || onChange.consumer().isEmpty()
                ? null
                : beans.resolveEmbeddedValue(onChange.consumer());
        initial = onReset != null && onReset.initial();
        if (onChange != null && onReset != null) {
            throw invalid("it has both @OnChange and @OnReset. Use two methods");
        } else if (onChange != null && (tables.isEmpty() || !(takesChange() || takesBatches()))) {
            throw invalid("an @OnChange method must name a table, and take one parameter: a Change or a List<Change>");
        } else if (onReset != null && declared.getParameterCount() > 0 && !takesChange()) {
            throw invalid("an @OnReset method must take one Change, or no parameter");
        }
        invocable = invocable();
    }

    /** Returns the {@link OnChange} methods of all beans. Creates those beans, even if they are lazy. */
    static List<ListenerMethod> findAll(ConfigurableListableBeanFactory beans) {
        List<ListenerMethod> all = new ArrayList<>();
        for (String beanName : beans.getBeanNamesForType(Object.class)) {
            Class<?> type = ScopedProxyUtils.isScopedTarget(beanName)
                    ? null
                    : AutoProxyUtils.determineTargetClass(beans, beanName);
            if (type != null && !type.getName().startsWith("org.springframework.")) {
                all.addAll(find(beans, beanName, ClassUtils.getUserClass(type)));
            }
        }
        for (ListenerMethod method : all) {
            for (ListenerMethod other : all) {
                if (other != method && method.consumer != null && method.consumer.equals(other.consumer)) {
                    throw method.invalid(other + " has the consumer name '" + method.consumer
                            + "' too, so each would miss changes. Give each method its own name");
                }
            }
        }
        return all;
    }

    private static List<ListenerMethod> find(ConfigurableListableBeanFactory beans, String beanName, Class<?> type) {
        List<ListenerMethod> resets = annotated(type, OnReset.class).stream()
                .map(method -> new ListenerMethod(beans, beanName, type, method, List.of()))
                .toList();
        List<ListenerMethod> listeners = annotated(type, OnChange.class).stream()
                .map(method -> new ListenerMethod(beans, beanName, type, method, resets))
                .toList();
        for (ListenerMethod reset : resets) {
            if (listeners.isEmpty()
                    || !reset.tables.stream()
                            .allMatch(table -> listeners.stream().anyMatch(listener -> listener.covers(table)))) {
                throw reset.invalid("@OnReset needs an @OnChange method in the same bean, for the same tables");
            }
        }
        return listeners;
    }

    private static List<Method> annotated(Class<?> type, Class<? extends Annotation> annotation) {
        try {
            Map<Method, Annotation> methods = AnnotationUtils.isCandidateClass(type, annotation)
                    ? MethodIntrospector.selectMethods(type, (MethodIntrospector.MetadataLookup<Annotation>)
                            method -> AnnotatedElementUtils.findMergedAnnotation(method, annotation))
                    : Map.of();
            return methods.keySet().stream()
                    .sorted(Comparator.comparing(Method::toString))
                    .toList();
        } catch (IllegalStateException | LinkageError e) {
            return List.of(); // a library's bean, whose methods mention an optional dependency that is missing
        }
    }

    private Method invocable() {
        boolean async = AnnotatedElementUtils.isAnnotated(declared, "org.springframework.scheduling.annotation.Async")
                || AnnotatedElementUtils.isAnnotated(type, "org.springframework.scheduling.annotation.Async");
        if (async || declared.getReturnType() != void.class) {
            throw invalid("it must return void and not be @Async, because a change counts as handled when it returns");
        } else if (Modifier.isStatic(declared.getModifiers())
                || (AopUtils.isCglibProxy(bean) && Modifier.isFinal(declared.getModifiers()))) {
            throw invalid("it can't be static, or final in a bean that has a proxy");
        }
        try {
            Method method = AopUtils.selectInvocableMethod(declared, bean.getClass());
            ReflectionUtils.makeAccessible(method);
            return method;
        } catch (IllegalStateException e) {
            throw invalid("it can't be called through the bean's proxy. Make it public, and declare it in the interface"
                    + " if the proxy uses one");
        }
    }

    private boolean takesChange() {
        return declared.getParameterCount() == 1 && declared.getParameterTypes()[0] == Change.class;
    }

    boolean takesBatches() {
        return declared.getParameterCount() == 1
                && declared.getParameterTypes()[0] == List.class
                && ResolvableType.forMethodParameter(declared, 0, type).resolveGeneric(0) == Change.class;
    }

    boolean covers(String table) {
        return tables.isEmpty() || tables.stream().anyMatch(table::equalsIgnoreCase);
    }

    boolean beginsWithReset() {
        return resetMethods.stream()
                .anyMatch(reset -> reset.initial && tables.stream().anyMatch(reset::covers));
    }

    List<ListenerMethod> resetMethodsFor(String table) {
        return resetMethods.stream().filter(method -> method.covers(table)).toList();
    }

    /** Calls the method through its bean's proxy: once with all the changes, or once for each. */
    void invoke(List<Change> changes) throws Exception {
        try {
            if (takesBatches()) {
                invocable.invoke(bean, new ArrayList<>(changes));
                return;
            }
            for (Change change : changes) {
                invocable.invoke(bean, takesChange() ? new Object[] {change} : new Object[0]);
            }
        } catch (InvocationTargetException e) {
            ReflectionUtils.rethrowException(e.getTargetException());
        }
    }

    IllegalStateException invalid(String reason) {
        return new IllegalStateException("Cannot start the change listener " + name + ": " + reason + ".");
    }

    @Override
    public String toString() {
        return name;
    }
}
