package io.lightraft.embedded;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.util.Collections;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.jdbc.core.JdbcTemplate;

@Tag("thorough")
class HeapLimitTests {
    @Test
    void valuesThatWouldNotFitTheHeapOnceEncodedAreRefused(@TempDir Path directory) {
        String text = "a".repeat(4 << 20);
        int count = (int) (Runtime.getRuntime().maxMemory() / text.length());
        String insert = "INSERT INTO t VALUES(?)" + ",(?)".repeat(count - 1);
        try (EmbeddedNode node = new EmbeddedNode(LightraftProperties.in(directory), failure -> {})) {
            node.start();
            JdbcTemplate db = new JdbcTemplate(node.dataSource());
            db.execute("CREATE TABLE t(x)");

            assertThatThrownBy(() ->
                            db.update(insert, Collections.nCopies(count, text).toArray()))
                    .rootCause()
                    .hasMessageContaining("needs more memory")
                    .hasFieldOrPropertyWithValue("SQLState", "54000");

            assertThat(db.update("INSERT INTO t VALUES(?)", text)).isOne();
        }
    }
}
