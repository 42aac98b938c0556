package io.lightraft.jdbc;

import io.lightraft.embedded.EmbeddedNode;
import io.lightraft.embedded.LightraftProperties;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;

/** Runs {@link JdbcTests} with the node embedded in the program's own process. */
@Tag("thorough")
class JdbcWithinTests extends JdbcTests {

    private static EmbeddedNode within;

    @BeforeAll
    static void startWithin(@TempDir Path data) {
        within = new EmbeddedNode(LightraftProperties.in(data), failure -> {});
        within.start();
        way = properties -> within.dataSource(map(properties)).getConnection();
    }

    private static Map<String, String> map(String properties) {
        Map<String, String> map = new HashMap<>();
        for (String pair : properties.replace("?", "").split("&")) {
            int equals = pair.indexOf('=');
            if (equals > 0) {
                map.put(pair.substring(0, equals), pair.substring(equals + 1));
            }
        }
        return map;
    }

    @AfterAll
    static void stopWithin() {
        within.stop();
    }
}
