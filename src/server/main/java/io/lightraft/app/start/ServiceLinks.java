package io.lightraft.app.start;

import static org.springframework.core.env.StandardEnvironment.SYSTEM_ENVIRONMENT_PROPERTY_SOURCE_NAME;

import java.util.HashMap;
import java.util.Map;
import java.util.function.Predicate;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.MutablePropertySources;
import org.springframework.core.env.SystemEnvironmentPropertySource;

/**
 * The variables that Kubernetes and linked containers set for each service, such as {@code SERVER_PORT=tcp://…} for one
 * named "server". Spring would take them for settings.
 */
public final class ServiceLinks {

    private static final String PORT = "_PORT";

    private ServiceLinks() {}

    /**
     * Hides the variables of some services from Spring.
     *
     * @param services tests a service's name as the variables have it, such as {@code LIGHTRAFT_HTTP}
     */
    public static void hide(ConfigurableEnvironment environment, Predicate<String> services) {
        MutablePropertySources sources = environment.getPropertySources();
        if (!(sources.get(SYSTEM_ENVIRONMENT_PROPERTY_SOURCE_NAME) instanceof MapPropertySource variables)) {
            return;
        }
        Map<String, Object> kept = new HashMap<>(variables.getSource());
        variables.getSource().forEach((name, value) -> {
            if (name.endsWith(PORT) && value.toString().matches("(tcp|udp|sctp)://.*")) {
                String service = name.substring(0, name.length() - PORT.length());
                if (services.test(service)) {
                    kept.keySet().removeIf(other -> isOf(service, other));
                }
            }
        });
        if (kept.size() < variables.getSource().size()) {
            sources.replace(variables.getName(), new SystemEnvironmentPropertySource(variables.getName(), kept));
        }
    }

    private static boolean isOf(String service, String variable) {
        return variable.startsWith(service)
                && variable.substring(service.length()).matches("_(PORT(_\\d.*)?|SERVICE_(HOST|PORT.*)|NAME|ENV_.*)");
    }
}
