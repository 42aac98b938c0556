package io.lightraft.sql.apply;

import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.node.api.state.StateMachine;
import io.lightraft.raft.api.ConfState;
import io.lightraft.sql.command.Command;
import io.lightraft.sql.command.Rules;
import io.lightraft.sql.command.StatementResult;
import io.lightraft.sql.connection.ClusterLimits;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A call of snippet() can't be interrupted. So a write that may make one runs on the leader first. */
class FullTextCallTests {

    private static final List<String> CALLING = List.of(
            "INSERT INTO found SELECT snippet(f, 0, '[', ']', '', 3) FROM f WHERE f MATCH 'two'",
            "INSERT INTO found SELECT \"HighLight\" /* */ (f, 0, '[', ']') FROM f('two')",
            "SELECT bm25(f) < 0 FROM f('two')",
            "INSERT INTO found SELECT * FROM hits",
            "INSERT INTO found SELECT * FROM 'all hits'",
            "INSERT INTO search VALUES(NULL)",
            "INSERT INTO request VALUES(1)",
            "DELETE FROM owner",
            "CREATE TABLE IF NOT EXISTS copy AS SELECT * FROM hits");

    @TempDir
    Path directory;

    @Test
    void aWriteThatMayCallIsTooHeavyAndCommitsAsATransaction() throws SQLException {
        try (SqliteStateMachine node = open(Rules.NEWEST.version())) {
            for (String sql : CALLING) {
                assertThat(Log.run(node, sql)).as(sql).containsExactly(StatementRunner.TOO_HEAVY);

                Command recorded = Log.recorded(node, Log.command(false, sql), new Random(1));
                assertSucceeded(Log.apply(node, new Log(node.appliedIndex()).entry(recorded))
                        .get(0));
            }
        }
    }

    @Test
    void otherWritesStayOneEntry() {
        try (SqliteStateMachine node = open(Rules.NEWEST.version())) {
            assertSucceeded(Log.run(
                    node,
                    "INSERT INTO f VALUES('snippet(f)')",
                    "INSERT INTO found(snippet) SELECT body FROM f WHERE f MATCH 'two'",
                    "INSERT INTO highlight(a) VALUES(1)",
                    "DROP VIEW \"all hits\""));
        }
    }

    @Test
    void underVersion5SuchAWriteRunsAsAnEntry() {
        try (SqliteStateMachine node = open(5)) {
            CALLING.forEach(sql -> assertSucceeded(Log.run(node, sql)));
        }
    }

    private SqliteStateMachine open(int rules) {
        SqliteStateMachine node =
                SqliteStateMachine.open(directory.resolve("db"), ClusterLimits.DEFAULT.withForeignKeys(true));
        node.bootstrap(new StateMachine.AppliedPosition(1, 1, ConfState.ofVoters(List.of(1L))));
        Log.apply(node, new Log(1).entry(new Command.RaiseRules(rules)));
        assertSucceeded(Log.run(
                node,
                "CREATE VIRTUAL TABLE f USING fts5(body)",
                "INSERT INTO f VALUES('one two three')",
                "CREATE TABLE found(snippet)",
                "CREATE VIEW \"all hits\" AS SELECT * FROM hits",
                "CREATE VIEW hits AS SELECT snippet(f, 0, '[', ']', '', 3) FROM f('two')",
                "CREATE TABLE owner(id INTEGER PRIMARY KEY)",
                "CREATE TABLE search(owner REFERENCES owner ON DELETE CASCADE)",
                "CREATE TABLE request(a)",
                "CREATE TABLE other(a)",
                "ALTER TABLE other RENAME TO highlight",
                "CREATE TRIGGER pass AFTER INSERT ON request BEGIN INSERT INTO search VALUES(NULL); END",
                "CREATE TRIGGER run AFTER INSERT ON search BEGIN INSERT INTO found SELECT * FROM hits; END"));
        return node;
    }

    private static void assertSucceeded(List<StatementResult> results) {
        assertThat(results).isNotEmpty().noneMatch(StatementResult.Failed.class::isInstance);
    }
}
