package io.lightraft.sql.apply;

import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.sql.command.Command;
import io.lightraft.sql.command.RecordedStatement;
import io.lightraft.sql.command.RecordedStatement.Moment;
import io.lightraft.sql.command.RecordedStatement.PinnedRowids;
import io.lightraft.sql.command.Rules;
import io.lightraft.sql.command.SessionValues;
import io.lightraft.sql.command.Statement;
import io.lightraft.sql.command.StatementResult;
import io.lightraft.sql.table.RunningHash;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A trigger appends three rows to a table that has the rowids 1 and 10. SQLite gives them 11 to 13. */
class RowidPinsTests {

    private static final StatementResult INSERTED = new StatementResult.Changed(3, 103);

    private SqliteStateMachine machine;
    private final List<Long> reported = new ArrayList<>();

    @BeforeEach
    void open(@TempDir Path directory) {
        machine = SqliteStateMachine.open(directory.resolve("a.sqlite"), Log.ROOMY);
        apply(new Command.RaiseRules(Rules.NEWEST.version()));
        Log.run(
                machine,
                "CREATE TABLE item(id INTEGER PRIMARY KEY)",
                "CREATE TABLE Audit(id INTEGER PRIMARY KEY AUTOINCREMENT CHECK (id <> 50), item UNIQUE)",
                "INSERT INTO audit VALUES(1, NULL), (10, NULL)",
                "CREATE TRIGGER logged AFTER INSERT ON item BEGIN INSERT INTO audit(item) VALUES(new.id); END");
        machine.onRowWritten("Audit"::equals, (table, rowid) -> {
            if (table.equals("Audit")) {
                reported.add(rowid);
            }
        });
    }

    @AfterEach
    void close() {
        machine.close();
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            they have their rowids already    | 11 | 13 | 11,12,13 | 14
            they move up                      | 20 | 22 | 20,21,22 | 23
            they move onto each other         | 12 | 14 | 12,13,14 | 15
            they move down, and free the rest |  2 |  4 | 2,3,4    | 11
            they are fewer than before        | 20 | 29 | 20,21,22 | 23
            they are more than before         | 20 | 21 | 11,12,13 | 14
            one of their rowids is taken      |  8 | 10 | 11,12,13 | 14
            a constraint refuses one          | 50 | 52 | 11,51,52 | 53
            """)
    void rowsGetTheirPinnedRowidsIfTheyCan(String when, long first, long last, String rowids, long next) {
        assertThat(insertWith(new PinnedRowids("Audit", first, last))).containsExactly(INSERTED);

        assertThat(value("SELECT group_concat(id ORDER BY item) FROM audit WHERE item"))
                .as(when)
                .isEqualTo(rowids);
        assertThat(reported).map(String::valueOf).containsExactly(rowids.split(","));
        assertThat(value("INSERT INTO audit DEFAULT VALUES RETURNING id")).isEqualTo(next);
        assertThat(value("PRAGMA integrity_check")).isEqualTo("ok");
    }

    @Test
    void rowsOfAWatchedTableDontMove() {
        Log.run(machine, "PRAGMA watch = audit");

        assertThat(insertWith(new PinnedRowids("Audit", 20, 22))).containsExactly(INSERTED);

        assertThat(value("SELECT max(id) FROM audit")).isEqualTo(13L);
    }

    @Test
    void rowsNearTheLargestRowidDontMove() {
        Log.run(machine, "INSERT INTO audit VALUES(9223372036854775000, NULL)");

        assertThat(insertWith(new PinnedRowids("Audit", 20, 22))).containsExactly(INSERTED);

        assertThat(value("SELECT min(id) FROM audit WHERE item")).isEqualTo(9223372036854775001L);
    }

    /** The second statement fails the transaction unless the move has left the session's values alone. */
    private List<StatementResult> insertWith(PinnedRowids pin) {
        Moment moment = new Moment(1, 1);
        List<RecordedStatement> statements = List.of(
                new RecordedStatement(Statement.of("INSERT INTO item VALUES(101), (102), (103)"), moment, List.of(pin)),
                new RecordedStatement(
                        Statement.of("UPDATE item SET id = id WHERE changes() = 3 AND last_insert_rowid() = 103"),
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
