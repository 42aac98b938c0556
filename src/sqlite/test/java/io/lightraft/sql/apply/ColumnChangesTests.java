package io.lightraft.sql.apply;

import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.node.api.state.StateMachine;
import io.lightraft.raft.api.ConfState;
import io.lightraft.sql.command.Command;
import io.lightraft.sql.command.RecordedStatement;
import io.lightraft.sql.command.RecordedStatement.Moment;
import io.lightraft.sql.command.SessionValues;
import io.lightraft.sql.command.Settings;
import io.lightraft.sql.command.Statement;
import io.lightraft.sql.command.StatementResult;
import io.lightraft.sql.connection.WriteConnection;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ColumnChangesTests {

    private static final String DEFINITION = "SELECT sql FROM sqlite_schema WHERE name = 't'";

    @TempDir
    Path directory;

    private SqliteStateMachine machine;
    private WriteConnection writer;
    private CommandExecutor transaction;

    private void beginUnder(int rules) throws SQLException {
        machine = SqliteStateMachine.open(directory.resolve("a.sqlite"), Log.ROOMY);
        machine.bootstrap(new StateMachine.AppliedPosition(1, 1, ConfState.ofVoters(List.of(1L, 2L))));
        Log.apply(machine, new Log(machine.appliedIndex()).entry(new Command.RaiseRules(rules)));
        writer = new WriteConnection(machine.file(), machine.limits());
        transaction = new CommandExecutor(writer);
        writer.begin();
        transaction.start(new SessionValues(0L, 0, Settings.NONE), 0);
    }

    @AfterEach
    void close() throws SQLException {
        transaction.close();
        writer.close();
        machine.close();
    }

    @ParameterizedTest(name = "{0}: {1}")
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            a, b                          | b SET DEFAULT 'x'       | a, b DEFAULT 'x'
            a DEFAULT -1.5e-3 NOT NULL, b | COLUMN A SET DEFAULT 2; | a DEFAULT 2 NOT NULL, b
            a DEFAULT(1 + (2))UNIQUE      | a SET DEFAULT NULL      | a DEFAULT NULL UNIQUE
            a DEFAULT NULL DEFAULT x'00'  | a SET DEFAULT (1 + 1)   | a DEFAULT (1 + 1) DEFAULT (1 + 1)
            a REFERENCES p ON DELETE SET DEFAULT | a SET DEFAULT 1  | a REFERENCES p ON DELETE SET DEFAULT DEFAULT 1
            a /* , */, b, CHECK (t.a > 0) | a SET DEFAULT 1 -- one  | a DEFAULT 1 /* , */, b, CHECK (t.a > 0)
            a NUMERIC(9, 2), b CHAR(3) PRIMARY KEY | b TYPE TEXT    | a NUMERIC(9, 2), b TEXT PRIMARY KEY
            a NOT NULL                    | a TYPE BLOB             | a BLOB NOT NULL
            """)
    void onlyTheDefaultOrTypeChanges(String columns, String action, String expected) throws Exception {
        beginUnder(9);
        run("CREATE TABLE p(id PRIMARY KEY)", "CREATE TABLE t(" + columns + ")");

        assertThat(run("ALTER TABLE t ALTER " + action)).isInstanceOf(StatementResult.Changed.class);

        assertThat(value(DEFINITION)).isEqualTo("CREATE TABLE t(" + expected + ")");
        assertThat(value("PRAGMA integrity_check")).isEqualTo("ok");
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            t ALTER added SET DEFAULT 2       | rows from before ADD COLUMN
            t ALTER a TYPE INT                | stores values differently
            t ALTER id TYPE BIGINT            | stores values differently
            t ALTER a SET DEFAULT 1 UNIQUE    | syntax error
            t ALTER a SET DEFAULT 1, b        | syntax error
            t ALTER a TYPE TEXT COLLATE rtrim | syntax error
            t ALTER a SET DEFAULT (id)        | not constant
            t ALTER a SET DEFAULT (1          | syntax error
            t ALTER missing SET DEFAULT 1     | no such column
            missing ALTER a SET DEFAULT 1     | no such table
            sqlite_sequence ALTER seq SET DEFAULT 1 | may not be altered
            """)
    void aRefusalChangesNothing(String action, String message) throws Exception {
        beginUnder(9);
        run(
                "CREATE TABLE t(id INTEGER PRIMARY KEY, a TEXT)",
                "CREATE TABLE counted(id INTEGER PRIMARY KEY AUTOINCREMENT)",
                "INSERT INTO t(a) VALUES('x')",
                "ALTER TABLE t ADD added DEFAULT 1",
                "CREATE INDEX i ON t(added)");
        Object before = value(DEFINITION);

        StatementResult result = run("ALTER TABLE " + action);

        assertThat(result)
                .isInstanceOfSatisfying(
                        StatementResult.Failed.class,
                        failed -> assertThat(failed.message()).contains(message));
        assertThat(value(DEFINITION)).isEqualTo(before);
        assertThat(value("INSERT INTO t DEFAULT VALUES RETURNING added")).isEqualTo(1L);
        assertThat(value("PRAGMA integrity_check")).isEqualTo("ok");
    }

    @Test
    void aChangeKeepsTheSessionsCountsAndARollbackUndoesIt() throws Exception {
        beginUnder(9);
        run("CREATE TABLE t(a DEFAULT 'old')");

        run(
                "INSERT INTO t VALUES('x'), ('y')",
                "ALTER TABLE t ALTER a SET DEFAULT 'new'",
                "INSERT INTO t VALUES(changes() || last_insert_rowid())",
                "SAVEPOINT s",
                "ALTER TABLE t ALTER a SET DEFAULT 'undone'",
                "ROLLBACK TO s",
                "INSERT INTO t DEFAULT VALUES");

        assertThat(value("SELECT group_concat(a) FROM t")).isEqualTo("x,y,22,new");
    }

    @Test
    void version8OfTheRulesDoesNotKnowTheStatement() throws Exception {
        beginUnder(8);
        run("CREATE TABLE t(a)");

        assertThat(run("ALTER TABLE t ALTER a SET DEFAULT 1").toString()).contains("syntax error");
    }

    /** Returns the last result. */
    private StatementResult run(String... statements) throws Exception {
        StatementResult result = StatementResult.NOTHING;
        for (String sql : statements) {
            result = transaction.step(new RecordedStatement(Statement.of(sql), new Moment(1, 1)));
        }
        return result;
    }

    private Object value(String sql) throws Exception {
        return ((StatementResult.Rows) run(sql)).rows().get(0).get(0);
    }
}
