package io.lightraft.sql;

import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.sql.api.ReadOptions;
import io.lightraft.sql.command.Statement;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** After {@code PRAGMA case_sensitive_like}, SQLite can no longer read a schema that has LIKE in an index. */
class CaseSensitiveLikeTests {

    @TempDir
    Path directory;

    private SingleNode node;
    private final Session usual = new Session();
    private final Session exact = new Session();

    @BeforeEach
    void open() throws IOException {
        node = new SingleNode(directory, 1);
        run(usual, "CREATE TABLE t(a)");
        run(usual, "INSERT INTO t VALUES('x')");
        run(exact, "PRAGMA case_sensitive_like = ON");
    }

    @AfterEach
    void close() {
        node.close();
    }

    private String run(Session session, String sql) throws IOException {
        RecordingSink sink = new RecordingSink();
        node.database.run(session, Statement.of(sql), ReadOptions.DEFAULT, sink);
        return String.join(" / ", sink.lines);
    }

    @Test
    void holdsForTheSessionThatAsksForIt() throws IOException {
        for (int i = 0; i < 3; i++) {
            assertThat(run(exact, "SELECT a FROM t WHERE a LIKE 'X'")).isEqualTo("columns [a] / end");
            assertThat(run(usual, "SELECT a FROM t WHERE a LIKE 'X'")).isEqualTo("columns [a] / row [x] / end");
            assertThat(run(exact, "UPDATE t SET a = a WHERE a LIKE 'X'")).startsWith("changed 0");
            assertThat(run(usual, "UPDATE t SET a = a WHERE a LIKE 'X'")).startsWith("changed 1");
        }
    }

    @Test
    void breaksNobodysSchema() throws IOException {
        assertThat(run(exact, "INSERT INTO t VALUES('y')")).startsWith("changed 1");
        assertThat(run(usual, "CREATE INDEX i ON t(a) WHERE a LIKE 'x%'")).startsWith("changed");
        assertThat(run(usual, "CREATE TABLE g(a, b AS (a LIKE 'x%'))")).startsWith("changed");

        assertThat(run(exact, "INSERT INTO t VALUES('z')"))
                .isEqualTo(
                        "failed -10 PRAGMA case_sensitive_like is on, and \"i\" has LIKE in its definition, which would"
                                + " mean something else then; turn the pragma off to write");
        assertThat(run(exact, "SELECT count(*) FROM t")).isEqualTo("columns [count(*)] / row [2] / end");
        assertThat(run(usual, "INSERT INTO t VALUES('x2')")).startsWith("changed 1");
        run(exact, "PRAGMA case_sensitive_like = OFF");
        assertThat(run(exact, "INSERT INTO t VALUES('x3')")).startsWith("changed 1");

        run(usual, "BEGIN");
        assertThat(run(usual, "PRAGMA case_sensitive_like = ON")).doesNotContain("failed");
        assertThat(run(usual, "INSERT INTO t VALUES('z')")).startsWith("failed -10 PRAGMA case_sensitive_like is on");
        run(usual, "ROLLBACK");
        run(usual, "PRAGMA case_sensitive_like = OFF");
        assertThat(run(usual, "SELECT count(*) FROM t WHERE a LIKE 'X%'"))
                .isEqualTo("columns [count(*)] / row [3] / end");
    }

    @Test
    void aFileWithSuchAnIndexOpensAgain() throws IOException {
        run(usual, "CREATE INDEX i ON t(a LIKE 'x%')");
        node.close();
        node = new SingleNode(directory, 1);
        assertThat(run(usual, "INSERT INTO t VALUES('X')")).startsWith("changed 1");
        assertThat(run(usual, "SELECT count(*) FROM t WHERE a LIKE 'x%'"))
                .isEqualTo("columns [count(*)] / row [2] / end");
    }
}
