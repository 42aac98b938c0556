package io.lightraft.embedded;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.actuate.endpoint.EndpointsSupplier;
import org.springframework.boot.actuate.endpoint.jmx.JmxEndpointsSupplier;
import org.springframework.boot.actuate.endpoint.web.WebEndpointsSupplier;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;

/** The endpoint that hands out the database is exposed only on purpose. */
@Tag("thorough")
class EndpointExposureTests {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            *           | *         | management.endpoint.heapdump.access=unrestricted  | false | false
            *,lightraft | *         | management.endpoint.heapdump.access=none          | true  | false
            *           | lightraft | management.endpoint.heapdump.access=none          | false | true
            *           | *         | management.endpoint.lightraft.access=unrestricted | true  | true
            """)
    void needsItsNameOrAnExplicitGrant(
            String web, String jmx, String access, boolean overHttp, boolean overJmx, @TempDir Path directory) {
        try (ConfigurableApplicationContext application = new SpringApplicationBuilder(
                        BackupEndpointTests.Application.class)
                .properties(
                        "spring.config.name=none",
                        "server.port=0",
                        "server.address=127.0.0.1",
                        "spring.jmx.enabled=true",
                        "management.endpoints.web.exposure.include=" + web,
                        "management.endpoints.jmx.exposure.include=" + jmx,
                        access,
                        "lightraft.directory=" + directory)
                .run()) {
            WebEndpointsSupplier webEndpoints = application.getBean(WebEndpointsSupplier.class);
            assertThat(has(webEndpoints, "raft")).isTrue();
            assertThat(has(webEndpoints, "lightraft")).isEqualTo(overHttp);
            assertThat(has(application.getBean(JmxEndpointsSupplier.class), "lightraft"))
                    .isEqualTo(overJmx);
        }
    }

    private static boolean has(EndpointsSupplier<?> supplier, String id) {
        return supplier.getEndpoints().stream()
                .anyMatch(endpoint -> endpoint.getEndpointId().toString().equals(id));
    }
}
