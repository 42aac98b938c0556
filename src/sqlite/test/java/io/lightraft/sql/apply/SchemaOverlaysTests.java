package io.lightraft.sql.apply;

import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.sql.command.Command;
import io.lightraft.sql.command.RecordedStatement;
import io.lightraft.sql.command.RecordedStatement.Moment;
import io.lightraft.sql.command.Rules;
import io.lightraft.sql.command.SchemaOverlay;
import io.lightraft.sql.command.SessionValues;
import io.lightraft.sql.command.Statement;
import io.lightraft.sql.command.StatementResult;
import io.lightraft.sql.table.RunningHash;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Each new item is audited twice, in a given order, unless an overlay turns that off. */
class SchemaOverlaysTests {

    private static final StatementResult ANSWER = new StatementResult.Changed(3, 7);
    private static final Moment MOMENT = new Moment(1, 1);
    private static final String AUDIT = "SELECT group_concat(what) FROM audit";
    private static final String SCHEMA = "SELECT group_concat(concat_ws(' ', rowid, type, name, tbl_name, rootpage,"
            + " typeof(sql), sql)) || (SELECT schema_version FROM pragma_schema_version) FROM sqlite_schema";

    private SqliteStateMachine machine;

    @BeforeEach
    void open(@TempDir Path directory) {
        machine = SqliteStateMachine.open(directory.resolve("a.sqlite"), Log.ROOMY);
        apply(new Command.RaiseRules(Rules.NEWEST.version()));
        Log.run(
                machine,
                "CREATE TABLE Item(id INTEGER PRIMARY KEY, k UNIQUE)",
                "INSERT INTO item VALUES(1, 'a')",
                "CREATE TRIGGER one AFTER INSERT ON ITEM BEGIN INSERT INTO audit VALUES('one' || new.id); END",
                "CREATE TABLE audit(what)",
                "CREATE TRIGGER two AFTER INSERT ON item BEGIN INSERT INTO audit VALUES('two' || new.id); END");
    }

    @AfterEach
    void close() {
        machine.close();
    }

    @Test
    void theTriggersAreOffOnlyDuringItsStatement() {
        Object schema = value(SCHEMA);

        assertThat(redo("INSERT INTO item VALUES(2, 'b')")).containsExactly(new StatementResult.Changed(1, 10));

        assertThat(value("SELECT group_concat(id) FROM item")).isEqualTo("1,2,10");
        assertThat(value(AUDIT)).isEqualTo("two10,one10");
        assertThat(value(SCHEMA)).isEqualTo(schema);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "INSERT INTO item VALUES(2, 'a')",
                "INSERT OR ROLLBACK INTO item VALUES(2, 'a')",
                "INSERT INTO absent VALUES(2)",
                "no statement"
            })
    void aFailureEndsOnlyItsTransaction(String body) {
        Object schema = value(SCHEMA);

        assertThat(redo(body)).containsExactly(Replay.CONFLICT);

        Log.run(machine, "INSERT INTO item VALUES(3, 'c')");
        assertThat(value(AUDIT)).isEqualTo("two3,one3");
        assertThat(value(SCHEMA)).isEqualTo(schema);
    }

    @Test
    void theChangeFeedGetsTheRowsThatItReplaces() {
        Log.run(machine, "PRAGMA watch = item");
        long before = (Long) value("SELECT count(*) FROM _lightraft_changes");

        redo("INSERT OR REPLACE INTO item VALUES(2, 'a')");

        assertThat(value("SELECT count(*) FROM _lightraft_changes")).isEqualTo(before + 3);
    }

    @Test
    void aFullTextIndexForgetsWhatWasRolledBack() {
        Log.run(machine, "CREATE VIRTUAL TABLE word USING fts5(body)", "INSERT INTO word VALUES('a')");
        RecordedStatement search =
                new RecordedStatement(Statement.of("INSERT INTO audit SELECT body FROM word('a')"), MOMENT);
        List<RecordedStatement> statements = List.of(redoing("INSERT INTO word VALUES('a')"), search);
        Command failing = new Command.Transaction(SessionValues.NONE, null, machine.lastSqlIndex(), 0, 2, statements);

        assertThat(apply(failing)).containsExactly(Replay.CONFLICT);

        Log.run(machine, "INSERT INTO word VALUES('a')");
        assertThat(value("SELECT count(*) FROM word('a')")).isEqualTo(2L);
    }

    private static RecordedStatement redoing(String body) {
        String trigger = "CREATE TRIGGER t INSTEAD OF INSERT ON " + SchemaOverlay.VIEW + " BEGIN " + body + "; END";
        return new RecordedStatement(Statement.of("INSERT INTO " + SchemaOverlay.VIEW + " VALUES(0, 0)"), MOMENT)
                .with(new SchemaOverlay(
                        List.of("item"),
                        List.of(new SchemaOverlay.Trigger("t", SchemaOverlay.VIEW, trigger)),
                        Optional.of(ANSWER)));
    }

    /** The second statement fails the transaction unless the first has left the counts of its answer. */
    private List<StatementResult> redo(String body) {
        Statement counts = Statement.of("INSERT INTO item(id) VALUES(changes() + last_insert_rowid())");
        List<RecordedStatement> statements = List.of(redoing(body), new RecordedStatement(counts, MOMENT));
        long digest = RunningHash.fold(
                RunningHash.fold(0, 0, List.of(ANSWER)), 1, List.of(new StatementResult.Changed(1, 10)));
        return apply(new Command.Transaction(SessionValues.NONE, null, machine.lastSqlIndex(), digest, 2, statements));
    }

    private List<StatementResult> apply(Command command) {
        return Log.apply(machine, new Log(machine.appliedIndex()).entry(command))
                .get(0);
    }

    private Object value(String sql) {
        return ((StatementResult.Rows) Log.run(machine, sql).get(0))
                .rows()
                .get(0)
                .get(0);
    }
}
