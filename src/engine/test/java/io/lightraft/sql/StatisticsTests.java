package io.lightraft.sql;

import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.sql.api.ReadOptions;
import io.lightraft.sql.api.WriteOptions;
import io.lightraft.sql.command.Statement;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StatisticsTests {

    private static final String FILL =
            "WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n LIMIT %d) INSERT INTO \"a t\" SELECT i, 0 FROM n";

    @TempDir
    Path directory;

    private SingleNode node;
    private final Session session = new Session();

    @BeforeEach
    void open() throws IOException {
        node = new SingleNode(directory, 2);
        run("CREATE TABLE \"a t\"(a, b); CREATE INDEX of_a ON \"a t\"(a); CREATE INDEX unused ON \"a t\"(a) WHERE b");
        run("CREATE TABLE empty(a UNIQUE); CREATE VIRTUAL TABLE f USING fts5(a); " + FILL.formatted(20));
    }

    @AfterEach
    void close() {
        node.close();
    }

    private String run(String sql) throws IOException {
        RecordingSink sink = new RecordingSink();
        node.database.run(session, Statement.of(sql), ReadOptions.DEFAULT, sink);
        return String.join("\n", sink.lines);
    }

    private String statistics() throws IOException {
        return run("SELECT group_concat(idx || ': ' || stat, ', ' ORDER BY idx) FROM sqlite_stat1");
    }

    @Test
    void optimizeAnalyzesATableOnceAndAgainAfterItGrewOrShrankTenfoldOrGotAnIndex() throws IOException {
        run("PRAGMA optimize");
        assertThat(statistics()).contains("of_a: 20 1");

        run(FILL.formatted(20));
        String version = run("PRAGMA data_version");
        run("PRAGMA optimize");
        assertThat(run("PRAGMA data_version")).as("nothing was written").isEqualTo(version);

        run(FILL.formatted(160) + "; PRAGMA main.optimize(0x10002)");
        assertThat(statistics()).contains("of_a: 200 ");

        run("CREATE INDEX of_b ON \"a t\"(b); PRAGMA optimize");
        assertThat(statistics()).contains("of_b: 200 200");

        run("DELETE FROM \"a t\" WHERE rowid > 5; PRAGMA optimize");
        assertThat(statistics()).contains("of_a: 5 1");
    }

    @Test
    void optimizeWorksInARequestThatIsOneWrite() throws IOException {
        node.database.execute(
                session,
                List.of(Statement.of(FILL.formatted(1)), Statement.of("PRAGMA optimize")),
                new WriteOptions(true, Duration.ofSeconds(10)),
                new RecordingSink());

        assertThat(statistics()).contains("of_a: 21 ");
    }

    @Test
    void optimizeInATransactionWaitsForItsEnd() throws IOException {
        run("BEGIN");
        run("PRAGMA optimize");
        assertThat(statistics()).contains("no such table");

        run("ROLLBACK");
        assertThat(statistics()).contains("of_a: 20 1");
    }

    @Test
    void optimizeDoesNothingInADryRunOrForAUserWhoMayOnlyRead() throws IOException {
        run("PRAGMA optimize(-1)");
        session.forbidWrites(true);

        assertThat(run("PRAGMA optimize")).doesNotContain("failed");
        assertThat(statistics()).contains("no such table");
    }
}
