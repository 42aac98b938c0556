package io.lightraft.app.start;

import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.core.env.StandardEnvironment.SYSTEM_ENVIRONMENT_PROPERTY_SOURCE_NAME;

import java.util.Map;
import org.junit.jupiter.api.Test;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.core.env.SystemEnvironmentPropertySource;

class ServiceLinksTests {

    @Test
    void hidesTheVariablesOfTheChosenServicesAndNoOthers() {
        Map<String, Object> variables = Map.of(
                "SERVER_PORT", "tcp://127.0.0.1:80",
                "SERVER_PORT_80_TCP_ADDR", "127.0.0.1",
                "SERVER_SERVICE_HOST", "127.0.0.1",
                "SERVER_COMPRESSION_ENABLED", "true",
                "SERVER_ADMIN_PORT", "4001",
                "SHOP_PORT", "tcp://127.0.0.1:81");
        StandardEnvironment environment = new StandardEnvironment();
        String name = SYSTEM_ENVIRONMENT_PROPERTY_SOURCE_NAME;
        environment.getPropertySources().replace(name, new SystemEnvironmentPropertySource(name, variables));

        ServiceLinks.hide(environment, service -> service.startsWith("SERVER"));

        assertThat(variables.keySet())
                .filteredOn(environment::containsProperty)
                .containsExactlyInAnyOrder("SERVER_COMPRESSION_ENABLED", "SERVER_ADMIN_PORT", "SHOP_PORT");
    }
}
