package io.lightraft.jdbc;

import io.lightraft.embedded.EmbeddedNode;
import io.lightraft.embedded.LightraftProperties;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;

/** Runs {@link TransactionModesTests} with the node embedded in the program's own process. */
@Tag("thorough")
class EmbeddedTransactionModesTests extends TransactionModesTests {

    @BeforeAll
    @Override
    void start(@TempDir Path directory) {
        EmbeddedNode node = new EmbeddedNode(LightraftProperties.in(directory), failure -> {});
        node.start();
        use(node::stop, begin -> node.dataSource(Map.of("begin", begin)).getConnection());
    }
}
