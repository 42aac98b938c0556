package io.lightraft.sql.analysis;

import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.sql.apply.Log;
import io.lightraft.sql.apply.SqliteStateMachine;
import io.lightraft.sql.command.Command;
import io.lightraft.sql.command.ImportStep;
import io.lightraft.sql.command.RecordedStatement;
import io.lightraft.sql.command.SchemaOverlay;
import io.lightraft.sql.command.SessionValues;
import io.lightraft.sql.command.Settings;
import io.lightraft.sql.command.Statement;
import io.lightraft.sql.connection.ClusterLimits;
import io.lightraft.sql.text.SqlTexts;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CommandWritesTests {

    private static SqliteStateMachine machine;

    @BeforeAll
    static void open(@TempDir Path directory) {
        machine = SqliteStateMachine.open(directory.resolve("db"), ClusterLimits.DEFAULT);
        machine.apply(List.of(new Log(0)
                .entry(
                        "CREATE TABLE parent(id INTEGER PRIMARY KEY, a)",
                        "CREATE TABLE child(p REFERENCES \"Parent\" ON DELETE CASCADE)",
                        "CREATE TABLE orphan(p REFERENCES parent ON UPDATE SET NULL)",
                        "CREATE TABLE guard(p REFERENCES parent)",
                        "CREATE TABLE early(p REFERENCES late ON DELETE CASCADE)",
                        "CREATE TABLE other(id INTEGER PRIMARY KEY AUTOINCREMENT, a)",
                        "CREATE TABLE Ärger(a)",
                        "CREATE TRIGGER a AFTER DELETE ON child BEGIN INSERT INTO Ärger SELECT 1 FROM other; END",
                        "CREATE INDEX known ON parent(a)",
                        "CREATE VIEW v AS SELECT * FROM Ärger",
                        "ANALYZE",
                        "CREATE VIEW joined AS SELECT p FROM guard LEFT JOIN other ON other.id = p",
                        "CREATE VIEW one AS SELECT 1",
                        "CREATE VIEW tables AS SELECT * FROM sqlite_schema",
                        "CREATE VIRTUAL TABLE search USING fts5(a, content='other')",
                        "CREATE VIRTUAL TABLE words USING fts5vocab(search, row)")));
    }

    @AfterAll
    static void close() {
        machine.close();
    }

    private static TableSet writes(Command... commands) {
        return collect(commands).tables();
    }

    private static CommandWrites collect(Command... commands) {
        CommandWrites all =
                new CommandWrites(machine.analyzer(), machine.writeGate().generation());
        for (Command command : commands) {
            CommandWrites one =
                    new CommandWrites(machine.analyzer(), machine.writeGate().generation());
            one.add(command);
            all.add(one);
        }
        return all;
    }

    private static Command write(String sql) {
        return new Command.Write(List.of(Statement.of(sql)), Command.Mode.EACH);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
            true  | DELETE FROM main.parent                         | SELECT * FROM [PARENT]
            true  | DELETE FROM parent                              | SELECT * FROM 'child'
            true  | UPDATE OR REPLACE parent SET id = 1             | SELECT 1 IN orphan
            true  | DROP TABLE parent                               | SELECT * FROM v
            true  | DROP VIEW one                                   | SELECT * FROM one
            false | DELETE FROM parent                              | SELECT * FROM guard, other
            false | WITH x AS (SELECT 1 FROM v) DELETE FROM other   | SELECT * FROM v
            true  | UPDATE other SET a = 1                          | SELECT * FROM search
            true  | INSERT INTO search VALUES(1)                    | SELECT * FROM words
            true  | INSERT INTO search VALUES(1)                    | SELECT * FROM search_data
            true  | CREATE VIRTUAL TABLE r USING rtree(id, a, b)    | SELECT * FROM r_node
            false | CREATE UNIQUE INDEX i ON parent(a)              | SELECT * FROM parent, child
            true  | CREATE INDEX i ON parent(a)                     | SELECT * FROM parent INDEXED BY i
            true  | DROP INDEX known                                | SELECT * FROM parent INDEXED BY known
            false | DROP INDEX IF EXISTS main.[KNOWN]               | SELECT * FROM child, other
            true  | DROP INDEX known                                | SELECT * FROM tables
            true  | DROP INDEX known                                | SELECT * FROM sqlite_stat1
            false | DROP TABLE Ärger                                | SELECT * FROM parent, other
            true  | DROP TABLE Ärger                                | SELECT * FROM v
            true  | DROP TABLE other                                | SELECT * FROM sqlite_sequence
            true  | DROP TABLE other                                | SELECT * FROM sqlite_stat1
            true  | DROP TABLE search                               | SELECT * FROM search_data
            true  | DROP TABLE search_data                          | SELECT * FROM search
            true  | CREATE INDEX i ON parent(a)                     | SELECT * FROM tables
            true  | CREATE TABLE IF NOT EXISTS fresh AS SELECT 1    | SELECT * FROM fresh
            false | CREATE TABLE fresh AS SELECT * FROM parent      | SELECT * FROM parent
            false | ALTER TABLE Ärger DROP COLUMN a                 | SELECT * FROM parent, other
            true  | ALTER TABLE Ärger DROP a                        | SELECT * FROM v
            true  | ALTER TABLE main.other DROP a                   | SELECT a FROM other LIMIT 0
            true  | ALTER TABLE other RENAME TO fresh               | SELECT * FROM fresh
            true  | INSERT INTO other(a) VALUES(1)                  | SELECT * FROM sqlite_sequence
            true  | ANALYZE                                         | SELECT * FROM sqlite_stat1
            false | ANALYZE                                         | SELECT * FROM parent
            true  | PRAGMA user_version = 1                         | SELECT * FROM pragma_user_version
            false | PRAGMA foreign_keys = 0                         | SELECT * FROM parent
            true  | INSERT INTO sqlite_master VALUES(1, 2, 3, 4, 5) | SELECT * FROM parent
            false | CREATE INDEX i ON parent(a); REPLACE INTO parent(a) VALUES(1)         | SELECT * FROM other
            true  | CREATE UNIQUE INDEX i ON parent(a); REPLACE INTO parent(a) VALUES(1)  | SELECT * FROM child
            false | CREATE UNIQUE INDEX i ON other(a); REPLACE INTO other(a) VALUES(1)    | SELECT * FROM child
            true  | CREATE TABLE late(id PRIMARY KEY REFERENCES other ON DELETE CASCADE); DELETE FROM other | SELECT * FROM early
            true  | CREATE TRIGGER b DELETE ON other BEGIN DELETE FROM child; END; DELETE FROM other        | SELECT * FROM v
            false | ALTER TABLE other ADD b; UPDATE other SET b = a                       | SELECT * FROM parent, v
            true  | ALTER TABLE other ADD b                                               | SELECT * FROM other
            true  | ALTER TABLE Ärger RENAME a TO b                                       | SELECT * FROM v
            true  | ALTER TABLE child ADD b; DELETE FROM child WHERE b IS NULL            | SELECT * FROM v
            false | CREATE TABLE fresh(a); INSERT INTO fresh SELECT a FROM parent         | SELECT * FROM parent
            true  | CREATE TABLE late(id PRIMARY KEY); REPLACE INTO late VALUES(1)        | SELECT * FROM early
            true  | ALTER TABLE guard RENAME TO late                                      | SELECT * FROM early
            false | CREATE TABLE n(a); INSERT INTO n SELECT a FROM other; DROP TABLE other; ALTER TABLE n RENAME TO other | SELECT * FROM parent
            true  | CREATE TABLE n(a); DROP TABLE Ärger; ALTER TABLE n RENAME TO Ärger    | SELECT * FROM v
            false | DELETE FROM other                | SELECT p FROM joined
            true  | ALTER TABLE other ADD p          | SELECT p FROM joined
            true  | DROP TABLE other                 | SELECT p FROM guard LEFT JOIN [Other] o ON o.id = p
            """)
    void tellWhetherEntriesCanAffectAQuery(boolean affects, String entries, String query) {
        CommandWrites written = collect(SqlTexts.statements(entries).stream()
                .map(text -> write(text.sql()))
                .toArray(Command[]::new));
        TableSet read = machine.analyzer()
                .analyze(machine.writeGate().generation(), Settings.NONE, SqlTexts.one(query))
                .reads();

        assertThat(written.mayAffect(SqlTexts.one(query), read)).isEqualTo(affects);
    }

    @Test
    void aStatementWithOtherTriggersMayWriteAnyTable() {
        RecordedStatement redo = new RecordedStatement(
                        Statement.of("INSERT INTO " + SchemaOverlay.VIEW + " VALUES(0, 0)"),
                        new RecordedStatement.Moment(1, 1))
                .with(new SchemaOverlay(List.of(), List.of(), Optional.empty()));

        assertThat(writes(new Command.Transaction(SessionValues.NONE, null, 0, 0, 1, List.of(redo))))
                .isEqualTo(TableSet.ALL);
    }

    @Test
    void anImportWritesOnlyItsTableUnlessThatPassesWritesOn() {
        assertThat(writes(importInto("other"))).hasToString("[other, sqlite_sequence]");
        assertThat(writes(importInto("fresh", "CREATE TABLE fresh(a)"))).hasToString("[fresh, sqlite_sequence]");
        assertThat(Stream.of("parent", "child", "search").map(table -> writes(importInto(table))))
                .containsOnly(TableSet.ALL);
    }

    @Test
    void aWriteOfRowsFromStoredPartsAndTheirRemovalAffectOnlyItsTable() {
        Command drop = Command.Assembled.dropping(UUID.randomUUID());

        assertThat(writes(fromParts("other"), drop)).hasToString("[other, sqlite_sequence]");
        assertThat(writes(fromParts("child"))).isEqualTo(TableSet.ALL);
    }

    private static Command fromParts(String table) {
        String sql = "/* original */ INSERT INTO " + table + "(rowid) SELECT number FROM main._lightraft_parts";
        return new Command.Write(List.of(Statement.of(sql)), Command.Mode.EACH);
    }

    @Test
    void statisticsAndTheSchemaLockDelayNoQueryOfUsersTables() {
        Command schemaLock = new Command.Register(Command.Register.SCHEMA_LOCK_PREFIX + "1", "1 1");

        assertThat(writes(schemaLock, new Command.SetStatistics("parent", List.of())))
                .hasToString("[sqlite_stat1, sqlite_stat4]");
        assertThat(writes(new Command.Register("user/ann", null))).isEqualTo(TableSet.ALL);
    }

    @Test
    void inAnotherGenerationOfTheSchemaAWriteMayReachAnyTable() {
        CommandWrites writes =
                new CommandWrites(machine.analyzer(), machine.writeGate().generation() - 1);

        writes.add(write("DELETE FROM other"));

        assertThat(writes.tables()).isEqualTo(TableSet.ALL);
    }

    private static Command importInto(String table, String... before) {
        ImportStep insert = new ImportStep(
                ImportStep.Kind.INSERT, "REPLACE INTO main." + table + " SELECT * FROM " + ImportStep.ROWS, 1, 1);
        List<ImportStep> steps = Stream.concat(
                        Stream.of(before).map(sql -> new ImportStep(ImportStep.Kind.STATEMENT, sql)), Stream.of(insert))
                .toList();
        return new Command.Import(Settings.NONE, 0, steps, InputStream::nullInputStream);
    }

    @Test
    void aCommandWithVeryManyDifferentStatementsWritesEveryTable() {
        List<Statement> statements = IntStream.range(0, 1_000)
                .mapToObj(number -> Statement.of("DELETE FROM other WHERE id = " + number))
                .toList();

        assertThat(writes(new Command.Write(statements, Command.Mode.EACH))).isEqualTo(TableSet.ALL);
    }
}
