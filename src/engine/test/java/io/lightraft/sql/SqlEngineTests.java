package io.lightraft.sql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.lightraft.node.api.ReplicaException;
import io.lightraft.sql.api.ReadOptions;
import io.lightraft.sql.api.ResultSink;
import io.lightraft.sql.command.Column;
import io.lightraft.sql.command.Statement;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The engine as Java code beside a node uses it. */
class SqlEngineTests {

    private final Session session = new Session();
    private SingleNode node;
    private SqlEngine engine;

    @BeforeEach
    void open(@TempDir Path directory) {
        node = new SingleNode(directory, 2);
        engine = node.database;
    }

    @AfterEach
    void close() {
        node.close();
    }

    private List<String> runAll(boolean stopAtFailure, String... sql) throws IOException {
        RecordingSink sink = new RecordingSink();
        engine.runAll(session, Stream.of(sql).map(Statement::of).toList(), ReadOptions.DEFAULT, stopAtFailure, sink);
        return sink.lines;
    }

    @Test
    void runsAllStatementsOrStopsAtAFailure() throws IOException {
        assertThat(runAll(false, "SELECT 1", "SELECT x", "SELECT 2")).contains("row [1]", "row [2]");
        assertThat(runAll(true, "SELECT 1", "SELECT x", "SELECT 2")).endsWith("failed 1 no such column: x");
    }

    @Test
    void stopsWhenAFailureEndsTheTransaction() throws IOException {
        assertThat(runAll(
                        false,
                        "CREATE TABLE t(a NOT NULL)",
                        "BEGIN",
                        "INSERT OR ROLLBACK INTO t VALUES(NULL)",
                        "SELECT 2"))
                .last()
                .asString()
                .startsWith("failed");
    }

    @Test
    void describesExactlyOneStatement() throws IOException {
        assertThat(engine.describe(session, Statement.of("SELECT 1 AS one"), ReadOptions.DEFAULT)
                        .columns())
                .extracting(Column::name)
                .containsExactly("one");
        assertThatThrownBy(() -> engine.describe(session, Statement.of("SELECT 1; SELECT 2"), ReadOptions.DEFAULT))
                .isInstanceOf(ReplicaException.Rejected.class);
    }

    @Test
    void cancelsTheRunningStatement() throws IOException {
        String endless = "WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n) SELECT i FROM n";
        RecordingSink sink = new RecordingSink();

        engine.run(session, Statement.of(endless), ReadOptions.DEFAULT, new ResultSink() {
            @Override
            public void row(Object[] values) {
                engine.cancel(session);
            }

            @Override
            public void failed(int code, String message) {
                sink.failed(code, message);
            }
        });

        assertThat(sink.lines).singleElement().asString().startsWith("failed 9");
    }

    @Test
    void noticesWhenAnOrdinaryTableNameBecomesThatOfAShadowTable() throws IOException {
        String insert = "INSERT INTO f_config VALUES('k', 1)";
        assertThat(runAll(true, "CREATE TABLE f_config(k, v)", insert, insert, "BEGIN", insert, "COMMIT"))
                .noneMatch(line -> line.startsWith("failed"));
        String[] replace = {"DROP TABLE f_config", "CREATE VIRTUAL TABLE f USING fts5(a)"};

        assertThat(runAll(true, "BEGIN", insert, replace[0], replace[1], insert).toString())
                .contains("can't be written to");
        runAll(true, "ROLLBACK");
        assertThat(runAll(true, replace[0], replace[1], insert).toString()).contains("can't be written to");
        assertThat(runAll(true, "BEGIN", insert).toString()).contains("can't be written to");
    }
}
