package io.lightraft.embedded;

import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.Sources;
import io.lightraft.common.HowTo;
import io.lightraft.server.admin.ActuatorOperation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Each piece of advice must be one that its reader can follow. */
class HowToTests {

    private static String source(String file) throws IOException {
        return Files.readString(Sources.file(file));
    }

    private static List<String> phrases(HowTo howTo) {
        return JsonMapper.shared()
                .valueToTree(howTo)
                .valueStream()
                .map(JsonNode::asString)
                .toList();
    }

    @Test
    void anApplicationHasEachCallAndPropertyThatItsMessagesName() throws IOException {
        String metadata =
                Files.readString(Path.of("src/starter/main/resources/META-INF/spring-configuration-metadata.json"));
        for (String said : phrases(EmbeddedCluster.HOW_TO)) {
            assertThat(said).doesNotContain("/admin", "lightraft.toml", "[");
            Matcher call = Pattern.compile("/actuator/lightraft/(\\w+)").matcher(said);
            if (call.find()) {
                Map<String, ActuatorOperation> operations =
                        said.startsWith("GET") ? ActuatorOperation.reports() : ActuatorOperation.changes();
                assertThat(operations).as(said).containsKey(call.group(1));
            } else if (said.startsWith("lightraft.")) {
                assertThat(metadata).as(said).contains("\"" + said + "\"");
            }
        }
    }

    @Test
    void aServerHasEachCallThatItsMessagesName() throws IOException {
        String routes = source("server/admin/AdminCalls.java");
        for (String advice : phrases(HowTo.SERVER)) {
            Matcher call = Pattern.compile("^(\\w+) /admin/(\\S+)$").matcher(advice);
            if (call.find()) {
                assertThat(routes)
                        .as(advice)
                        .containsPattern("\\(\\s*" + call.group(1) + ",\\s+\"" + Pattern.quote(call.group(2)) + "\"");
            }
        }
    }
}
