package io.lightraft.sql;

import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.sql.api.ReadOptions;
import io.lightraft.sql.api.ResultSink;
import io.lightraft.sql.command.Statement;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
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

    private List<String> runAll(String... sql) throws IOException {
        RecordingSink sink = new RecordingSink();
        for (String statement : sql) {
            engine.run(session, Statement.of(statement), ReadOptions.DEFAULT, sink);
        }
        return sink.lines;
    }

    @Test
    void cancelsTheRunningStatement() throws IOException {
        String endless = "WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n) SELECT i FROM n";
        RecordingSink sink = new RecordingSink();

        engine.run(session, Statement.of(endless), ReadOptions.DEFAULT, new ResultSink() {
            @Override
            public void row(Object[] values) {
                session.cancel();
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
        assertThat(runAll("CREATE TABLE f_config(k, v)", insert, insert, "BEGIN", insert, "COMMIT"))
                .noneMatch(line -> line.startsWith("failed"));
        String[] replace = {"DROP TABLE f_config", "CREATE VIRTUAL TABLE f USING fts5(a)"};

        assertThat(runAll("BEGIN", insert, replace[0], replace[1], insert).toString())
                .contains("can't be written to");
        runAll("ROLLBACK");
        assertThat(runAll(replace[0], replace[1], insert).toString()).contains("can't be written to");
        assertThat(runAll("BEGIN", insert).toString()).contains("can't be written to");
    }
}
