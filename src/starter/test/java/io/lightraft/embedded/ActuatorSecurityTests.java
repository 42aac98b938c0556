package io.lightraft.embedded;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URI;
import java.net.URL;
import java.net.URLClassLoader;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.regex.Pattern;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.io.DefaultResourceLoader;

/** Compiles the manual's configuration of Spring Security, and runs an application with it. */
@Tag("thorough")
@Isolated("captures the output of the process")
@ExtendWith(OutputCaptureExtension.class)
class ActuatorSecurityTests {

    private static final String WARNING = "/actuator/lightraft/backup hands out the whole database";
    private static final String JSON = "application/json";

    private static final String CONFIGURATION = """
            import org.springframework.context.annotation.*;
            import org.springframework.security.config.*;
            import org.springframework.security.config.annotation.web.builders.*;
            import org.springframework.security.config.annotation.web.configuration.*;
            import org.springframework.security.core.userdetails.*;
            import org.springframework.security.provisioning.*;
            import org.springframework.security.web.*;
            import org.springframework.security.web.servlet.util.matcher.*;
            import org.springframework.security.web.util.matcher.*;

            @Configuration(proxyBeanMethods = false)
            @EnableWebSecurity
            public class AccessRules {
                @Bean
                UserDetailsService users() {
                    return new InMemoryUserDetailsManager(
                            User.withUsername("ann").password("{noop}secret").roles("ADMIN").build(),
                            User.withUsername("bob").password("{noop}secret").roles("USER").build());
                }
            %s}
            """;

    @TempDir
    Path directory;

    private static String beanOfManual() throws IOException {
        return Pattern.compile("```java\n([^`]*SecurityFilterChain[^`]*)```")
                .matcher(Files.readString(Path.of("docs/embedded.md")))
                .results()
                .findFirst()
                .orElseThrow()
                .group(1);
    }

    private SpringApplicationBuilder application(String exposed) {
        return new SpringApplicationBuilder(BackupEndpointTests.Application.class)
                .properties(
                        "spring.config.name=none",
                        "server.port=0",
                        "server.address=127.0.0.1",
                        "management.endpoints.web.exposure.include=" + exposed,
                        "management.endpoint.health.show-details=always",
                        "lightraft.directory=" + directory.resolve("data"));
    }

    private ConfigurableApplicationContext startWith(String bean) throws Exception {
        Path source = Files.writeString(directory.resolve("AccessRules.java"), CONFIGURATION.formatted(bean));
        assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, "-proc:none", source.toString()))
                .isZero();
        ClassLoader loader = new URLClassLoader(
                new URL[] {directory.toUri().toURL()}, getClass().getClassLoader());
        return application("health,lightraft")
                .resourceLoader(new DefaultResourceLoader(loader))
                .sources(loader.loadClass("AccessRules"))
                .run();
    }

    private static HttpRequest.Builder request(ConfigurableApplicationContext application, String path) {
        String port = application.getEnvironment().getProperty("local.server.port");
        return HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + "/actuator/" + path));
    }

    private static HttpResponse<String> send(HttpRequest.Builder request) throws Exception {
        return HttpClient.newHttpClient().send(request.build(), BodyHandlers.ofString());
    }

    private static int post(ConfigurableApplicationContext application, String user, String type, String body)
            throws Exception {
        return send(request(application, "lightraft/verify")
                        .header(
                                "Authorization",
                                "Basic " + Base64.getEncoder().encodeToString((user + ":secret").getBytes(UTF_8)))
                        .header("Content-Type", type)
                        .POST(BodyPublishers.ofString(body)))
                .statusCode();
    }

    @Test
    void anAdminCanPostWithoutATokenButAFormOfAnotherSiteCannot(CapturedOutput output) throws Exception {
        try (ConfigurableApplicationContext application = startWith(beanOfManual())) {
            assertThat(post(application, "ann", JSON, "{}")).isEqualTo(200);
            assertThat(post(application, "bob", JSON, "{}")).isIn(401, 403);
            assertThat(post(application, "ann", "application/x-www-form-urlencoded", ""))
                    .isIn(401, 403);
            assertThat(send(request(application, "lightraft/backup")).statusCode())
                    .isEqualTo(401);
            assertThat(send(request(application, "health")).statusCode()).isEqualTo(200);
        }

        assertThat(output).doesNotContain(WARNING);
    }

    @Test
    void warnsIfTheRulesLetAnybodyDownloadTheDatabase(CapturedOutput output) throws Exception {
        startWith(beanOfManual().replace("hasRole(\"ADMIN\")", "permitAll()")).close();

        assertThat(output).contains(WARNING);
    }

    @Test
    void warnsWithoutSpringSecurityOnceTheEndpointIsExposed(CapturedOutput output) {
        application("*").run().close();
        assertThat(output).doesNotContain(WARNING);

        application("lightraft").run().close();
        assertThat(output).contains(WARNING);
    }
}
