package io.lightraft.sql;

import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.sql.api.ReadOptions;
import io.lightraft.sql.api.ResultSink;
import io.lightraft.sql.command.Column;
import io.lightraft.sql.command.Statement;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ReadOnlyTransactionsTests {

    @TempDir
    Path directory;

    /** The node has two readers, and a transaction may hold one of them. */
    private SingleNode node;

    private final Session session = new Session();
    private final Session other = new Session();

    @BeforeEach
    void open() throws IOException {
        node = new SingleNode(directory, 2);
        run(other, "CREATE TABLE t(a)");
        run(other, "INSERT INTO t VALUES(1)");
    }

    @AfterEach
    void close() {
        node.database.close(session);
        node.close();
    }

    private List<String> run(Session by, String sql) throws IOException {
        RecordingSink sink = new RecordingSink();
        node.database.run(by, Statement.of(sql), ReadOptions.DEFAULT, sink);
        return sink.lines;
    }

    @Test
    void seeOneSnapshotFromTheirFirstStatementOn() throws IOException {
        run(session, "BEGIN READONLY");
        run(other, "INSERT INTO t VALUES(2)");
        assertThat(run(session, "SELECT count(*) FROM t")).contains("row [2]");
        run(other, "INSERT INTO t VALUES(3)");
        assertThat(run(session, "SELECT count(*) FROM t")).contains("row [2]");
        assertThat(run(session, "SELECT nix")).containsExactly("failed 1 no such column: nix");
        assertThat(run(session, "DELETE FROM t")).singleElement().asString().contains("the transaction is READONLY");
        assertThat(run(session, "SAVEPOINT a; SELECT count(*) FROM t; RELEASE a"))
                .isEqualTo(List.of("columns []", "end"));
        assertThat(run(session, "SELECT count(*) FROM t")).contains("row [2]");
        assertThat(run(session, "COMMIT")).containsExactly("columns []", "end");
        assertThat(run(session, "SELECT count(*) FROM t")).contains("row [3]");
    }

    @Test
    void giveMoreRowsThanFitIntoOneAnswerOfTheLeader() throws IOException {
        node.database.commands().changeSettings(Map.of("returnedBytes", 1_000_000L), Duration.ofSeconds(10));
        run(session, "BEGIN READONLY");
        Counter counter = new Counter();
        node.database.run(
                session,
                Statement.of("WITH RECURSIVE r(n) AS (SELECT 1 UNION ALL SELECT n + 1 FROM r LIMIT 3000)"
                        + " SELECT zeroblob(1000) FROM r"),
                ReadOptions.DEFAULT,
                counter);
        assertThat(counter.rows).isEqualTo(3000);
    }

    @Test
    void runOnTheLeaderWhereHalfOfTheReadersAreHeld() throws IOException {
        Session second = new Session();
        for (Session each : List.of(session, second)) {
            run(each, "BEGIN READONLY");
            assertThat(run(each, "SELECT count(*) FROM t")).contains("row [1]");
        }
        run(other, "INSERT INTO t VALUES(2)");
        assertThat(run(other, "SELECT count(*) FROM t")).as("the other reader").contains("row [2]");
        for (Session each : List.of(session, second)) {
            assertThat(run(each, "SELECT count(*) FROM t")).contains("row [1]");
            assertThat(run(each, "ROLLBACK")).containsExactly("columns []", "end");
        }
        run(session, "BEGIN READONLY");
        assertThat(run(session, "SELECT count(*) FROM t")).contains("row [2]");
    }

    @Test
    void endWhenTheFileIsReplaced() throws IOException {
        Path copy = directory.resolve("copy");
        node.machine.copyTo(copy);
        run(session, "BEGIN READONLY");
        run(session, "SELECT count(*) FROM t");
        node.machine.replaceWith(copy);
        assertThat(run(session, "SELECT count(*) FROM t"))
                .singleElement()
                .asString()
                .startsWith(
                        "failed -11 the transaction was rolled back: interrupted: the database file is being replaced");
        run(session, "ROLLBACK");
        assertThat(run(session, "SELECT count(*) FROM t")).contains("row [1]");
    }

    private static final class Counter implements ResultSink {

        private int rows;

        @Override
        public void columns(List<Column> columns) {}

        @Override
        public void row(@Nullable Object[] values) {
            rows++;
        }

        @Override
        public void endOfRows() {}

        @Override
        public void changed(long rowsAffected, long lastInsertRowid) {}

        @Override
        public void failed(int code, String message) {
            throw new AssertionError(message);
        }
    }
}
