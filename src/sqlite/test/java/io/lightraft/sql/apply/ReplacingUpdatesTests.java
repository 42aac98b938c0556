package io.lightraft.sql.apply;

import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.node.api.state.StateMachine;
import io.lightraft.raft.api.ConfState;
import io.lightraft.sql.command.Command;
import io.lightraft.sql.command.StatementResult;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** SQLite damages a row that a foreign key changes while an UPDATE of that row replaces another. */
class ReplacingUpdatesTests {

    private static final String OWN_KEY = "REFERENCES t ON DELETE SET NULL";

    @TempDir
    Path directory;

    private SqliteStateMachine node;

    @BeforeEach
    void open() {
        node = SqliteStateMachine.open(directory.resolve("node"), Log.ROOMY);
    }

    @AfterEach
    void close() {
        node.close();
    }

    private void apply(Command command) {
        node.apply(List.of(new Log(node.appliedIndex()).entry(command)));
    }

    /** Row 2 refers to row 1, or to its child. */
    private StatementResult update(String conflict, String key, String verb) {
        assertThat(Log.run(
                        node,
                        "CREATE TABLE t(id INTEGER PRIMARY KEY, u UNIQUE %s, p %s)".formatted(conflict, key),
                        "CREATE TABLE child(id INTEGER PRIMARY KEY REFERENCES t ON DELETE CASCADE)",
                        "CREATE TABLE other(id INTEGER PRIMARY KEY)",
                        "CREATE INDEX by_parent ON t(p)",
                        "INSERT INTO t VALUES(1, 'a', NULL)",
                        "INSERT INTO child VALUES(1)",
                        "INSERT INTO other VALUES(1)",
                        "INSERT INTO t VALUES(2, 'b', 1)"))
                .noneMatch(StatementResult.Failed.class::isInstance);
        return Log.run(node, verb + " t SET u = 'a' WHERE id = 2").getFirst();
    }

    private void enforceForeignKeys(boolean enforces) {
        apply(new Command.ChangeSettings(Map.of("foreignKeys", enforces ? 1L : 0L)));
    }

    private Object integrity() {
        StatementResult result = Log.run(node, "PRAGMA integrity_check").getFirst();
        return ((StatementResult.Rows) result).rows().getFirst().getFirst();
    }

    @ParameterizedTest
    @CsvSource({
        "'', REFERENCES t ON DELETE SET NULL, UPDATE OR REPLACE",
        "'', REFERENCES T ON DELETE SET DEFAULT, with w as (select 1) update or replace",
        "'', REFERENCES child ON DELETE SET NULL, UPDATE OR REPLACE",
        "ON CONFLICT REPLACE, REFERENCES t ON DELETE SET NULL, UPDATE"
    })
    void isRefusedIfTheDeletionCanChangeTheSameTable(String conflict, String key, String verb) {
        enforceForeignKeys(true);

        assertThat(update(conflict, key, verb))
                .isInstanceOfSatisfying(
                        StatementResult.Failed.class,
                        failed -> assertThat(failed.message()).contains("UPDATE OR ABORT"));
        assertThat(integrity()).isEqualTo("ok");
    }

    @ParameterizedTest
    @CsvSource({
        "'', REFERENCES other ON DELETE SET NULL, UPDATE OR REPLACE",
        "'', REFERENCES t ON DELETE CASCADE, UPDATE OR REPLACE",
        "'', REFERENCES t ON DELETE SET NULL, UPDATE OR IGNORE",
        "ON CONFLICT IGNORE, REFERENCES t ON DELETE SET NULL, UPDATE",
        "ON CONFLICT REPLACE, REFERENCES t ON DELETE SET NULL, UPDATE OR IGNORE"
    })
    void runsOtherwise(String conflict, String key, String verb) {
        enforceForeignKeys(true);

        assertThat(update(conflict, key, verb)).isInstanceOf(StatementResult.Changed.class);
        assertThat(integrity()).isEqualTo("ok");
    }

    @Test
    void runsWithoutForeignKeys() {
        enforceForeignKeys(false);

        assertThat(update("", OWN_KEY, "UPDATE OR REPLACE")).isInstanceOf(StatementResult.Changed.class);
        assertThat(integrity()).isEqualTo("ok");
    }

    @Test
    void rulesOfVersion10StillRunItAsTheNodesOfThatReleaseDo() {
        node.bootstrap(new StateMachine.AppliedPosition(1, 1, ConfState.ofVoters(List.of(1L, 2L))));
        apply(new Command.RaiseRules(10));
        enforceForeignKeys(true);

        assertThat(update("", OWN_KEY, "UPDATE OR REPLACE")).isInstanceOf(StatementResult.Changed.class);
    }
}
