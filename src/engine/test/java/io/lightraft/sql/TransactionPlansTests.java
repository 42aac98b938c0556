package io.lightraft.sql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.lightraft.sql.api.ReadOptions;
import io.lightraft.sql.command.Statement;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * SQLite finds rows in the order of its query plan, and assigns ids in that order. So a transaction's statements must
 * get the same plan on the leader as later, when they are applied.
 */
class TransactionPlansTests {

    private static final String ROWS = "SELECT * FROM made ORDER BY id";

    @TempDir
    Path directory;

    private final Session session = new Session();
    private SingleNode node;

    @BeforeEach
    void open() throws IOException {
        node = new SingleNode(directory, 4);
        run("CREATE TABLE made(id INTEGER PRIMARY KEY, a, b)");
    }

    @AfterEach
    void close() {
        node.close();
    }

    private List<String> run(String sql) {
        RecordingSink sink = new RecordingSink();
        try {
            node.database.run(session, Statement.of(sql), ReadOptions.DEFAULT, sink);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return sink.lines;
    }

    private void showsWhatItCommits(String insert) {
        assertThat(run(insert)).singleElement().asString().startsWith("changed ");
        List<String> shown = run(ROWS);
        assertThat(run("COMMIT")).containsExactly("columns []", "end");
        assertThat(run(ROWS)).hasSizeGreaterThan(3).isEqualTo(shown);
    }

    @Test
    void byTheStatisticsThatCameWhileItWaited() {
        run("CREATE TABLE x(k, v)");
        run("CREATE TABLE y(k, v)");
        run("CREATE INDEX xk ON x(k)");
        run("CREATE INDEX yk ON y(k)");
        run("INSERT INTO x VALUES(1, 1), (2, 2), (3, 3)");
        run(
                "WITH RECURSIVE r(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM r LIMIT 3000) INSERT INTO y SELECT 4 - i, i FROM r");
        run("ANALYZE");
        run("DELETE FROM y WHERE v > 3");
        run(
                "WITH RECURSIVE r(i) AS (SELECT 4 UNION ALL SELECT i + 1 FROM r LIMIT 3000) INSERT INTO x SELECT i, i FROM r");
        CompletableFuture<?> others = new CompletableFuture<>();
        node.othersWrite = others;
        int before = node.readIndexes;
        CompletableFuture<List<String>> begin = CompletableFuture.supplyAsync(() -> run("BEGIN IMMEDIATE"));
        await().until(() -> node.readIndexes > before);
        node.commitElsewhere("ANALYZE");
        node.catchUp();
        others.complete(null);
        assertThat(begin.join()).containsExactly("columns []", "end");
        showsWhatItCommits("INSERT INTO made(a, b) SELECT x.v, y.v FROM x JOIN y ON x.k = y.k");
    }

    /** For a long pattern, LIKE is replaced by a function that can't use an index. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "SELECT count(*) FROM t WHERE name LIKE '%s'",
                "SELECT count(*) FROM t WHERE name LIKE (SELECT p FROM patterns)",
            })
    void byTheFunctionsThatItsReadsHaveReplaced(String read) {
        String pattern = "%" + "x%".repeat(300);
        run("CREATE TABLE patterns(p)");
        run("INSERT INTO patterns VALUES('" + pattern + "')");
        run("CREATE TABLE t(name TEXT COLLATE NOCASE)");
        run("CREATE INDEX i ON t(name)");
        run("INSERT INTO t VALUES('az'), ('ay'), ('ax'), ('b')");
        run("BEGIN");
        assertThat(run(read.replace("%s", pattern))).contains("row [0]");
        showsWhatItCommits("INSERT INTO made(a) SELECT name FROM t WHERE name LIKE 'a%'");
    }
}
