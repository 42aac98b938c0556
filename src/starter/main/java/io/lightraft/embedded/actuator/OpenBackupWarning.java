package io.lightraft.embedded.actuator;

import java.lang.reflect.Method;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.boot.actuate.autoconfigure.web.server.ManagementPortType;
import org.springframework.boot.actuate.endpoint.EndpointId;
import org.springframework.boot.actuate.endpoint.web.PathMappedEndpoints;
import org.springframework.context.ApplicationContext;
import org.springframework.util.ClassUtils;

/**
 * Warns at the start if anybody can download the database from the actuator. It knows Spring Security only by name, as an
 * application may lack it.
 */
record OpenBackupWarning(ApplicationContext context) implements SmartInitializingSingleton {

    private static final Logger log = LoggerFactory.getLogger(OpenBackupWarning.class);

    private static final String SERVLET_RULES =
            "org.springframework.security.web.access.WebInvocationPrivilegeEvaluator";
    private static final String REACTIVE_RULES = "org.springframework.security.web.server.SecurityWebFilterChain";
    private static final String AUTHENTICATION = "org.springframework.security.core.Authentication";

    @Override
    public void afterSingletonsInstantiated() {
        PathMappedEndpoints exposed =
                context.getBeanProvider(PathMappedEndpoints.class).getIfUnique();
        String path = exposed == null ? null : exposed.getPath(EndpointId.of("lightraft"));
        if (path != null && needsNoLogin(path + "/backup")) {
            log.warn(
                    "GET {}/backup hands out the whole database, and needs no login. Protect it with Spring Security,"
                            + " or remove lightraft from management.endpoints.web.exposure.include",
                    path);
        }
    }

    private boolean needsNoLogin(String path) {
        return bean(SERVLET_RULES)
                .map(rules -> admitsAnybody(rules, path))
                .orElseGet(() -> bean(REACTIVE_RULES).isEmpty());
    }

    private Optional<?> bean(String typeName) {
        if (!ClassUtils.isPresent(typeName, context.getClassLoader())) {
            return Optional.empty();
        }
        return context.getBeanProvider(type(typeName)).stream().findFirst();
    }

    private Class<?> type(String name) {
        return ClassUtils.resolveClassName(name, context.getClassLoader());
    }

    /** Asks Spring Security. False if that can't tell, as on a separate management port, whose rules it sees only there. */
    private boolean admitsAnybody(Object rules, String path) {
        if (ManagementPortType.get(context.getEnvironment()) != ManagementPortType.SAME) {
            return false;
        }
        try {
            Method isAllowed = type(SERVLET_RULES)
                    .getMethod("isAllowed", String.class, String.class, String.class, type(AUTHENTICATION));
            return Boolean.TRUE.equals(isAllowed.invoke(rules, "", path, "GET", null));
        } catch (ReflectiveOperationException e) {
            log.debug("could not find out whether {} needs a login", path, e);
            return false;
        }
    }
}
