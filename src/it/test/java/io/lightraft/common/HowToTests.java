package io.lightraft.common;

import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.Sources;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Each piece of advice must be one that its reader can follow. */
class HowToTests {

    private static String source(String file) throws IOException {
        return Files.readString(Sources.file(file));
    }

    @Test
    void anApplicationHasEachCallAndPropertyThatItsMessagesName() throws IOException {
        String calls = source("embedded/actuator/LightraftEndpoint.java");
        String metadata =
                Files.readString(Path.of("src/starter/main/resources/META-INF/spring-configuration-metadata.json"));
        for (HowTo advice : HowTo.values()) {
            String said = advice.in(true);
            assertThat(said).doesNotContain("/admin", "lightraft.toml", "[");
            Matcher call = Pattern.compile("/actuator/lightraft/(\\w+)").matcher(said);
            if (call.find()) {
                assertThat(calls).as(said).contains("\"" + call.group(1) + "\"");
            } else if (said.startsWith("lightraft.")) {
                assertThat(metadata).as(said).contains("\"" + said + "\"");
            }
        }
    }

    @Test
    void aServerHasEachCallThatItsMessagesName() throws IOException {
        String routes = source("server/admin/OperationRoutes.java");
        for (HowTo advice : HowTo.values()) {
            Matcher call = Pattern.compile("^(\\w+) /admin/(\\S+)$").matcher(advice.in(false));
            if (call.find()) {
                assertThat(routes)
                        .as(advice.in(false))
                        .containsPattern("\\(" + call.group(1) + ",\\s+\"" + Pattern.quote(call.group(2)) + "\"");
            }
        }
    }
}
