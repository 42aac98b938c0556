package io.lightraft.sql;

import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.sql.api.ReadOptions;
import io.lightraft.sql.command.Statement;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests views built on views, where SQLite would need gigabytes to prepare the query of each of the last ones. */
@Timeout(60)
class MultiplyingViewsTests {

    private static final int LEVELS = 40;

    @TempDir
    Path directory;

    private SingleNode node;
    private final Session session = new Session();

    @BeforeEach
    void open() throws IOException {
        node = new SingleNode(directory, 2);
        run("CREATE TABLE lost(x)");
        run("CREATE VIEW broken AS SELECT x FROM lost");
        run("DROP TABLE lost");
        run("CREATE VIEW v0 AS SELECT 'a' AS x");
        for (int i = 1; i <= LEVELS; i++) {
            assertThat(run("CREATE VIEW v" + i + " AS SELECT x || x AS x FROM v" + (i - 1)))
                    .startsWith("changed");
        }
    }

    @AfterEach
    void close() {
        node.close();
    }

    private String run(String sql) throws IOException {
        RecordingSink sink = new RecordingSink();
        node.database.run(session, Statement.of(sql), ReadOptions.DEFAULT, sink);
        return String.join(" / ", sink.lines);
    }

    @Test
    void areInTheListOfTables() throws IOException {
        assertThat(run("SELECT count(*) FROM pragma_table_list WHERE name GLOB 'v*'"))
                .endsWith("row [" + (LEVELS + 1) + "] / end");
        assertThat(run("PRAGMA table_list('v3')")).contains("v3, view, 1");
        run("BEGIN");
        run("CREATE TABLE another(a)");
        assertThat(run("PRAGMA table_list('v3')")).contains("v3, view, 1");
        run("ROLLBACK");
    }

    @Test
    void areNotInTheWayOfFullTextTables() throws IOException {
        assertThat(run("CREATE VIRTUAL TABLE f USING fts5(a)")).startsWith("changed");
        assertThat(run("CREATE INDEX i ON f_data(id)")).contains("can't be written to");
    }
}
