package io.lightraft.sql.apply;

import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.sql.command.Command;
import io.lightraft.sql.command.ReachedRows;
import io.lightraft.sql.command.RecordedStatement;
import io.lightraft.sql.command.RecordedStatement.Moment;
import io.lightraft.sql.command.Rules;
import io.lightraft.sql.command.SessionValues;
import io.lightraft.sql.command.Statement;
import io.lightraft.sql.command.StatementResult;
import io.lightraft.sql.table.RunningHash;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A trigger raises the first two of four items, and deletes the others. */
class ReachLimitsTests {

    private static final StatementResult INSERTED = new StatementResult.Changed(1, 7);
    private static final String ITEMS = "SELECT group_concat(id || ':' || n) FROM item";

    private SqliteStateMachine machine;

    @BeforeEach
    void open(@TempDir Path directory) {
        machine = SqliteStateMachine.open(directory.resolve("a.sqlite"), Log.ROOMY);
        apply(new Command.RaiseRules(Rules.NEWEST.version()));
        Log.run(
                machine,
                "CREATE TABLE cart(id INTEGER PRIMARY KEY)",
                "CREATE TABLE Item(id INTEGER PRIMARY KEY, n)",
                "CREATE TABLE audit(what)",
                "INSERT INTO item VALUES(1, 0), (2, 0), (3, 0), (4, 0)",
                "CREATE TRIGGER logged BEFORE DELETE ON item BEGIN INSERT INTO audit VALUES(old.id); END",
                """
                CREATE TRIGGER paid AFTER INSERT ON cart BEGIN
                  UPDATE item SET n = n + 1 WHERE id <= 2; DELETE FROM item WHERE id > 2;
                END""");
    }

    @AfterEach
    void close() {
        machine.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"SELECT 1", "PRAGMA watch = item"})
    void otherRowsAreSkippedBeforeTheirOwnTriggersRun(String before) {
        Log.run(machine, before);

        assertThat(insertReaching("Item", 2, 4)).containsExactly(INSERTED);

        assertThat(value(ITEMS)).isEqualTo("1:0,2:1,3:0");
        assertThat(value("SELECT group_concat(what) FROM audit")).isEqualTo("4");
    }

    @Test
    void theLimitEndsWithItsStatement() {
        insertReaching("Item");

        Log.run(machine, "INSERT INTO cart VALUES(8)");

        assertThat(value(ITEMS)).isEqualTo("1:1,2:1");
    }

    @Test
    void aLimitOnAMissingTableFailsOnlyItsTransaction() {
        assertThat(insertReaching("absent", 1)).containsExactly(Replay.CONFLICT);

        assertThat(value(ITEMS)).isEqualTo("1:0,2:0,3:0,4:0");
    }

    /** The second statement fails the transaction unless the limit has left the session's values alone. */
    private List<StatementResult> insertReaching(String table, long... rowids) {
        Moment moment = new Moment(1, 1);
        List<RecordedStatement> statements = List.of(
                new RecordedStatement(Statement.of("INSERT INTO cart VALUES(7)"), moment)
                        .limitedTo(List.of(new ReachedRows(table, LongStream.of(rowids)))),
                new RecordedStatement(
                        Statement.of("UPDATE cart SET id = id WHERE changes() = 1 AND last_insert_rowid() = 7"),
                        moment));
        long digest = RunningHash.fold(RunningHash.fold(0, 0, List.of(INSERTED)), 1, List.of(INSERTED));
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
