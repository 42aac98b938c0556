package io.lightraft.sql;

import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.sql.api.ReadOptions;
import io.lightraft.sql.api.ResultSink;
import io.lightraft.sql.api.WriteOptions;
import io.lightraft.sql.command.Statement;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The calls of a program that was compiled while the engine's parameter classes were in this package. */
@SuppressWarnings("deprecation")
class LegacyEngineCallsTests {

    private final Session session = new Session();
    private final List<String> answers = new ArrayList<>();
    private SingleNode node;
    private SqlEngine engine;

    @BeforeEach
    void open(@TempDir Path directory) {
        node = new SingleNode(directory, 1);
        node.commitElsewhere("CREATE TABLE t(a UNIQUE)");
        node.catchUp();
        engine = node.database;
    }

    @AfterEach
    void close() throws Exception {
        node.close();
    }

    @Test
    void executesQueriesAndDescribes() throws IOException {
        engine.execute(
                session,
                request("INSERT INTO t VALUES(7)"),
                new WriteOptions(false, Duration.ofSeconds(30)),
                new Answers());
        engine.query(session, request("SELECT a FROM t"), ReadOptions.DEFAULT, new Answers());

        assertThat(answers).containsExactly("changed 1", "row 7");
        assertThat(engine.describe(session, parse("SELECT a FROM t"), ReadOptions.DEFAULT))
                .isEqualTo(engine.describe(session, Statement.of("SELECT a FROM t"), ReadOptions.DEFAULT));
    }

    @Test
    @SuppressWarnings("unchecked") // such a program's bytecode has no type of the elements
    void runsAQueueUntilAStatementFailsThatTheNextDependsOn() throws IOException {
        Collection<?> queue = List.of(
                new Queued("INSERT INTO t VALUES(1)"),
                new Queued("INSERT INTO t VALUES(1)"),
                new Queued("INSERT INTO t VALUES(2)"));

        engine.runQueued(
                session, (Collection<io.lightraft.sql.plan.QueuedStatement>) queue, ReadOptions.DEFAULT, new Answers());

        assertThat(answers).containsExactly("changed 1", "UNIQUE constraint failed: t.a");
    }

    private static ParsedRequest request(String sql) {
        return new ParsedRequest(List.of(Statement.of(sql)));
    }

    private static ParsedStatement parse(String sql) {
        return ParsedStatement.parse(Statement.of(sql)).get(0);
    }

    private class Answers implements ResultSink {

        @Override
        public void row(@Nullable Object[] values) {
            answers.add("row " + values[0]);
        }

        @Override
        public void changed(long rowsAffected, long lastInsertRowid) {
            answers.add("changed " + rowsAffected);
        }

        @Override
        public void failed(int code, String message) {
            answers.add(message);
        }
    }

    private final class Queued extends Answers implements QueuedStatement {

        private final String sql;

        Queued(String sql) {
            this.sql = sql;
        }

        @Override
        public ParsedStatement parsed() {
            return parse(sql);
        }
    }
}
