package io.lightraft.jdbc.liquibase;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.lightraft.jdbc.OneNode;
import io.lightraft.jdbc.text.ColumnDefaults;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.LocalDateTime;
import java.util.ArrayList;
import java.util.List;
import liquibase.Liquibase;
import liquibase.change.core.CreateViewChange;
import liquibase.change.core.DropColumnChange;
import liquibase.database.DatabaseFactory;
import liquibase.database.jvm.JdbcConnection;
import liquibase.exception.LiquibaseException;
import liquibase.resource.DirectoryResourceAccessor;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs changes on a table that has everything that a careless rebuild would lose. */
@Tag("thorough")
class LiquibaseTests {

    private static final String SCHEMA = """
            DROP VIEW IF EXISTS names; DROP TABLE IF EXISTS child; DROP TABLE IF EXISTS parent; DROP TABLE IF EXISTS kind;
            DROP TABLE IF EXISTS log; DROP TABLE IF EXISTS made; DROP TABLE IF EXISTS DATABASECHANGELOG;
            CREATE TABLE kind(id INT PRIMARY KEY);
            CREATE TABLE log(line TEXT, n INT);
            CREATE TABLE parent(
                id INTEGER PRIMARY KEY AUTOINCREMENT, -- a comment, with a comma
                name TEXT COLLATE NOCASE NOT NULL UNIQUE CHECK (name <> ','),
                "the kind" INT DEFAULT -1 CONSTRAINT to_kind REFERENCES kind ON DELETE SET DEFAULT NOT DEFERRABLE,
                boss INT REFERENCES parent ON DELETE SET NULL,
                a INT DEFAULT 7, b INT, c TEXT,
                twice INT GENERATED ALWAYS AS (id * 2) STORED,
                CONSTRAINT pair UNIQUE (a, b) CHECK (b >= 0));
            CREATE INDEX by_name ON parent(lower(name)) WHERE boss > 0;
            CREATE INDEX by_b ON parent(b);
            CREATE TABLE child(parent INT REFERENCES parent ON DELETE CASCADE);
            CREATE VIEW names AS SELECT name FROM parent;
            INSERT INTO kind VALUES (-1);
            INSERT INTO parent(id, name, boss, b, c) VALUES (1, 'a', 2, 1, '5'), (2, 'b', NULL, 2, '6'), (9, 'z', NULL, 3, '');
            DELETE FROM parent WHERE id = 9;
            INSERT INTO child VALUES (1);
            CREATE TRIGGER logs AFTER INSERT ON parent BEGIN INSERT INTO log(line) VALUES (new.name); END
            """;

    private static OneNode node;
    private static Connection connection;

    @TempDir
    Path folder;

    @BeforeAll
    static void start() throws Exception {
        System.setProperty("liquibase.analytics.enabled", "false");
        node = OneNode.shared();
        connection = node.connect();
    }

    @AfterAll
    static void stop() throws SQLException {
        connection.close();
        node.close();
    }

    @BeforeEach
    void createTables() throws SQLException {
        sql(SCHEMA);
    }

    private static List<String> sql(String sql) throws SQLException {
        List<String> values = new ArrayList<>();
        try (Statement statement = connection.createStatement()) {
            if (statement.execute(sql)) {
                for (ResultSet rows = statement.getResultSet(); rows.next(); ) {
                    values.add(rows.getString(1));
                }
            }
        }
        return values;
    }

    private static void assertRefused(String sql, String why) {
        assertThatThrownBy(() -> sql(sql), sql).hasMessageContaining(why);
    }

    private Liquibase changelog(Connection to, String attributes, String changes) throws Exception {
        Files.writeString(
                folder.resolve("log.yaml"),
                "databaseChangeLog: [{changeSet: {id: '%s', author: a, %s changes: [%s]}}]"
                        .formatted(folder.getFileName(), attributes, changes));
        return new Liquibase("log.yaml", new DirectoryResourceAccessor(folder), new JdbcConnection(to));
    }

    private void update(String attributes, String changes) throws Exception {
        try (Liquibase liquibase = changelog(node.connect(), attributes, changes)) {
            liquibase.update("");
        }
    }

    private static void assertTheRestIsIntact() throws SQLException {
        assertThat(sql("SELECT name FROM names ORDER BY 1")).containsExactly("a", "b");
        assertThat(sql("SELECT parent FROM child")).containsExactly("1");
        assertThat(sql("SELECT line FROM log")).isEmpty();
        assertThat(sql("SELECT name FROM sqlite_schema"))
                .contains("by_name")
                .noneMatch(name -> name.contains("rebuild"));
        assertRefused("UPDATE parent SET name = 'A' WHERE id = 2", "UNIQUE");
        assertRefused("UPDATE parent SET name = ',' WHERE id = 2", "CHECK");
        assertRefused("UPDATE parent SET boss = 8", "FOREIGN KEY");
        assertRefused("INSERT INTO child VALUES (8)", "FOREIGN KEY");
        sql("INSERT INTO parent(name, c) VALUES ('new', 'new')");
        assertThat(sql("SELECT twice FROM parent JOIN log ON line = name")).containsExactly("20");
        sql("INSERT INTO child VALUES (10); DELETE FROM parent WHERE id = 1");
        assertThat(sql("SELECT parent FROM child")).containsExactly("10");
    }

    /** The check is a query with its first value, or a statement with what it violates. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            addColumn: {tableName: parent, columns: [{column: {name: x, type: int, defaultValueNumeric: 3}}, {column: {name: order, type: text}}]} | SELECT x FROM parent | 3
            addColumn: {tableName: parent, columns: [{column: {name: x, type: datetime, defaultValueComputed: 'now()'}}]} | SELECT length(x) FROM parent | 19
            addColumn: {tableName: parent, columns: [{column: {name: x, type: int, constraints: {unique: true}}}]} | UPDATE parent SET x = 1 | UNIQUE
            addColumn: {tableName: parent, columns: [{column: {name: x, type: int, defaultValueNumeric: -1, constraints: {references: kind(id), foreignKeyName: k}}}]} | UPDATE parent SET x = 1 | FOREIGN KEY
            addColumn: {tableName: parent, columns: [{column: {name: x, type: int, valueNumeric: 4, defaultValueNumeric: 1, constraints: {nullable: false}}}]} | UPDATE parent SET x = NULL | NOT NULL
            addColumn: {tableName: log, columns: [{column: {name: x, type: '${clobType}'}}]} | SELECT type FROM pragma_table_info('log') WHERE name = 'x' | CLOBTYPE
            dropColumn: {tableName: parent, columnName: b} | SELECT count(*) FROM pragma_table_info('parent') | 6
            dropColumn: {tableName: parent, columns: [{column: {name: a}}, {column: {name: the kind}}]} | UPDATE parent SET b = -1 | CHECK
            renameColumn: {tableName: parent, oldColumnName: b, newColumnName: x} | UPDATE parent SET x = 1 | UNIQUE
            mergeColumns: {tableName: parent, column1Name: a, joinString: '-', column2Name: b, finalColumnName: x, finalColumnType: text} | SELECT min(x) FROM parent | 7-1
            modifyDataType: {tableName: parent, columnName: c, newDataType: int} | SELECT typeof(c) FROM parent | integer
            modifyDataType: {tableName: parent, columnName: id, newDataType: bigint} | UPDATE parent SET "the kind" = 5 | FOREIGN KEY
            addNotNullConstraint: {tableName: parent, columnName: c} | UPDATE parent SET c = NULL | NOT NULL
            dropNotNullConstraint: {tableName: parent, columnName: name} | SELECT sum("notnull") FROM pragma_table_info('parent') | 0
            addDefaultValue: {tableName: parent, columnName: a, defaultValueNumeric: 8} | SELECT dflt_value FROM pragma_table_info('parent') WHERE name = 'a' | 8
            dropDefaultValue: {tableName: parent, columnName: the kind} | SELECT on_delete FROM pragma_foreign_key_list('parent') WHERE "table" = 'kind' | SET DEFAULT
            addUniqueConstraint: {tableName: parent, columnNames: 'a, c'} | UPDATE parent SET c = 1 | UNIQUE
            dropUniqueConstraint: {tableName: parent, constraintName: pair} | UPDATE parent SET b = 0 RETURNING b | 0
            addForeignKeyConstraint: {baseTableName: parent, baseColumnNames: b, referencedTableName: parent, referencedColumnNames: id, constraintName: k} | UPDATE parent SET b = b + 5 | FOREIGN KEY
            dropForeignKeyConstraint: {baseTableName: parent, constraintName: to_kind} | UPDATE parent SET "the kind" = 5 RETURNING "the kind" | 5
            addPrimaryKey: {tableName: log, columnNames: line} | INSERT INTO log VALUES (NULL, 1) | NOT NULL
            addLookupTable: {existingTableName: parent, existingColumnName: b, newTableName: made, newColumnName: b, newColumnDataType: int} | UPDATE parent SET b = b + 5 | FOREIGN KEY
            createTable: {tableName: made, columns: [{column: {name: x, type: datetime(6), defaultValueDate: '2026-01-02T03:04:05'}}, {column: {name: y, type: '${blobType}'}}]} | SELECT concat(type, dflt_value) FROM pragma_table_info('made') | TIMESTAMP'2026-01-02 03:04:05.000'
            createSequence: {sequenceName: made, startValue: 1050, incrementBy: 50} | SELECT next_val FROM made | 1050
            createTable: {tableName: made, columns: [{column: {name: id, type: bigint, autoIncrement: true, startWith: 100, constraints: {primaryKey: true}}}, {column: {name: x, type: text, defaultValueComputed: "hex(1)"}}]} | INSERT INTO made DEFAULT VALUES RETURNING concat(id, x) | 10031
            """)
    void aChangeDoesWhatItSaysAndNothingElse(String change, String check, String expected) throws Exception {
        update("", "{" + change + "}");

        if (expected.matches("UNIQUE|CHECK|NOT NULL|FOREIGN KEY")) {
            assertRefused(check, expected);
        } else {
            assertThat(sql(check)).first().isEqualTo(expected);
        }
        assertTheRestIsIntact();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "2026-01-02",
                "2026-01-02T03:04:05",
                "2026-01-02 03:04:05",
                "2026-01-02T03:04:05.5",
                "2026-01-02 03:04:05.120",
                "2026-01-02T03:04:05.007",
                "2026-01-02T03:04:05.123456",
                "2026-01-02 03:04:05.120000"
            })
    void aTimestampIsStoredAlikeFromTextFromCsvAndByTheDriver(String written) throws Exception {
        Files.writeString(folder.resolve("rows.csv"), "way,at\ncsv," + written + "\n");
        sql("CREATE TABLE made(way TEXT, at TIMESTAMP)");
        String iso = written.contains(":") ? written.replace(' ', 'T') : written + "T00:00";
        try (PreparedStatement insert = connection.prepareStatement("INSERT INTO made VALUES ('driver', ?)")) {
            insert.setObject(1, LocalDateTime.parse(iso));
            insert.execute();
        }

        update("", """
                {insert: {tableName: made, columns: [{column: {name: way, value: text}}, {column: {name: at, value: '%s'}}]}},
                {loadData: {tableName: made, file: rows.csv}}""".formatted(written));

        String stored = sql("SELECT at FROM made WHERE way = 'driver'").get(0);
        assertThat(sql("SELECT way || ' ' || at FROM made WHERE way <> 'driver'"))
                .containsExactly("text " + stored, "csv " + stored);
    }

    @ParameterizedTest
    @CsvSource({"date, now()", "DATE, CURRENT_TIMESTAMP", "java.sql.Types.DATE, localtimestamp", "date, current_date()"
    })
    void aDateThatDefaultsToNowGetsNoTimeOfDayAsWithHibernate(String type, String function) throws Exception {
        String ofHibernate = new ColumnDefaults("strftime('%F %T', 'now')", "uuid4()")
                .inStatement("ALTER TABLE made ADD COLUMN of_hibernate date DEFAULT " + function);

        update("", """
                {createTable: {tableName: made, columns: [{column: {name: of_liquibase, type: %s, defaultValueComputed: '%s'}}]}}
                """.formatted(type, function));
        sql(ofHibernate);

        assertThat(
                        sql(
                                "INSERT INTO made DEFAULT VALUES RETURNING of_liquibase = of_hibernate AND of_hibernate = date()"))
                .containsExactly("1");
    }

    @Test
    void keysCanBeAddedChangedAndDropped() throws Exception {
        sql("INSERT INTO log(rowid, line, n) VALUES (5, 'x', 3)");
        update("", """
                {addPrimaryKey: {tableName: log, columnNames: 'line, n'}}, {dropPrimaryKey: {tableName: log}},
                {sql: {sql: 'UPDATE log SET n = rowid'}},
                {addPrimaryKey: {tableName: log, columnNames: n}},
                {addAutoIncrement: {tableName: log, columnName: n, columnDataType: bigint}},
                {dropAllForeignKeyConstraints: {baseTableName: parent}}
                """);

        assertThat(sql("INSERT INTO log(line) VALUES ('y') RETURNING n")).containsExactly("6");
        assertThat(sql("SELECT * FROM pragma_foreign_key_list('parent')")).isEmpty();
    }

    @Test
    void aNewTypeRemovesTheLimitThatAnImportKeptFromTheOldOne() throws Exception {
        sql("CREATE TABLE book(v VARCHAR(2) CONSTRAINT \"v fits VARCHAR(2)\" CHECK(length(v) <= 2) CHECK(v <> ''))");

        update("", "{modifyDataType: {tableName: book, columnName: v, newDataType: text}}");

        assertThat(sql("INSERT INTO book VALUES ('long') RETURNING v")).containsExactly("long");
        assertThatThrownBy(() -> sql("INSERT INTO book VALUES ('')")).hasMessageContaining("CHECK");
    }

    @Test
    void aDescendingIntegerKeyIsNotTheRowidWhichARebuildMustKeep() throws Exception {
        sql("CREATE TABLE ranked(id INTEGER PRIMARY KEY DESC, v TEXT)");
        sql("INSERT INTO ranked(rowid, id, v) VALUES (40, 7, 'x')");

        update("", "{modifyDataType: {tableName: ranked, columnName: v, newDataType: blob}}");

        assertThat(sql("SELECT rowid FROM ranked")).containsExactly("40");
    }

    @Test
    void droppingATableWithItsConstraintsKeepsTheRowsThatReferencedIt() throws Exception {
        update("", "{dropView: {viewName: names}}, {dropTable: {tableName: parent, cascadeConstraints: true}}");

        sql("INSERT INTO child VALUES (8)");
        assertThat(sql("SELECT parent FROM child")).containsExactly("1", "8");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "runInTransaction: false,"})
    void aChangeThatTheRowsOrOtherTablesForbidLeavesEverythingAsItWas(String attributes) throws Exception {
        List<String> before = sql("SELECT sql FROM sqlite_schema WHERE tbl_name IN ('parent', 'child') ORDER BY name");

        assertThat(List.of(
                        "addForeignKeyConstraint: {baseTableName: parent, baseColumnNames: a, referencedTableName: kind,"
                                + " referencedColumnNames: id, constraintName: k}",
                        "addPrimaryKey: {tableName: parent, columnNames: a}",
                        "addNotNullConstraint: {tableName: parent, columnName: boss}",
                        "dropPrimaryKey: {tableName: parent}",
                        "dropColumn: {tableName: parent, columnName: name}",
                        "dropColumn: {tableName: parent, columnName: missing}"))
                .allSatisfy(change -> assertThatThrownBy(() -> update(attributes, "{" + change + "}"), change)
                        .isInstanceOf(LiquibaseException.class));

        assertThat(sql("SELECT sql FROM sqlite_schema WHERE tbl_name IN ('parent', 'child') ORDER BY name"))
                .isEqualTo(before);
        assertTheRestIsIntact();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void rowsThatReferenceATableDoNotHideItsViolationsOfANewKey(boolean deferred) throws Exception {
        sql("INSERT INTO child VALUES (2)"); // as many as there are violations
        String add = """
                {addForeignKeyConstraint: {baseTableName: parent, baseColumnNames: a, referencedTableName: kind,
                referencedColumnNames: id, constraintName: k, deferrable: %s, initiallyDeferred: %<s}}""";

        assertThatThrownBy(() -> update("", add.formatted(deferred))).hasMessageContaining("FOREIGN KEY");

        assertThat(sql("SELECT * FROM pragma_foreign_key_check")).isEmpty();
    }

    @Test
    void aRebuildKeepsOrphansIfForeignKeysAreOff() throws Exception {
        String changes = """
                {sql: {sql: 'INSERT INTO child VALUES (8)'}},
                {modifyDataType: {tableName: child, columnName: parent, newDataType: bigint}}""";
        try (Liquibase liquibase = changelog(node.connect("?foreign_keys=off"), "", changes)) {
            liquibase.update("");
        }

        assertThat(sql("SELECT parent FROM child")).containsExactly("1", "8");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "rollback: [{dropColumn: {tableName: parent, columnName: x}}],"})
    void rollsBackAndDropsAll(String attributes) throws Exception {
        String add =
                "{addColumn: {tableName: parent, columns: [{column: {name: x, type: int, constraints: {unique: true}}}]}}";
        try (Liquibase liquibase = changelog(node.connect(), attributes, add)) {
            liquibase.update("");
            liquibase.rollback(1, "");

            assertRefused("SELECT x FROM parent", "no such column");
            assertTheRestIsIntact();

            liquibase.dropAll();
            assertThat(sql("SELECT name FROM sqlite_schema")).doesNotContain("parent", "child", "kind");
        }
    }

    @Test
    @SuppressWarnings("deprecation") // its successor needs many lines
    void writesNoScriptForARebuild() throws Exception {
        try (Liquibase liquibase = changelog(node.connect(), "", "{addPrimaryKey: {tableName: log, columnNames: n}}")) {
            assertThatThrownBy(() -> liquibase.update("", new StringWriter())).hasMessageContaining("SQL output mode");
        }
    }

    @Test
    void checksumsOfEarlierRunsStayValid() {
        List<DropColumnChange> changes = List.of(new DropColumnChange(), new StandardChanges.DropColumn());
        changes.forEach(change -> change.setTableName("t"));

        assertThat(changes.get(1).generateCheckSum()).isEqualTo(changes.get(0).generateCheckSum());

        List<CreateViewChange> views = List.of(new CreateViewChange(), new StandardChanges.CreateView());
        views.forEach(view -> view.setSelectQuery("select 1"));
        assertThat(views.get(1).generateCheckSum()).isEqualTo(views.get(0).generateCheckSum());
    }

    @Test
    void findsTheDriverByTheUrlAndLeavesOtherDatabasesAlone() throws Exception {
        assertThat(DatabaseFactory.getInstance().findDefaultDriver(node.url)).isEqualTo("io.lightraft.jdbc.Driver");

        String changes = """
                {createTable: {tableName: t, columns: [{column: {name: a, type: int, constraints: {nullable: false}}}, {column: {name: b, type: int}}]}},
                {dropColumn: {tableName: t, columnName: b}}, {addPrimaryKey: {tableName: t, columnNames: a}}
                """;
        try (Liquibase liquibase = changelog(DriverManager.getConnection("jdbc:h2:mem:"), "", changes)) {
            liquibase.update("");
            assertThat(liquibase.listUnrunChangeSets(null, null)).isEmpty();
        }
        try (Liquibase liquibase = changelog(DriverManager.getConnection("jdbc:sqlite::memory:"), "", changes)) {
            assertThatThrownBy(() -> liquibase.update("")).hasMessageContaining("not supported");
        }
    }

    @Test
    void aDroppedColumnTakesNothingAlongThatOnlySharesItsSpelling() throws Exception {
        sql("CREATE TABLE made(a, length, desc, CHECK (length(a) < 3)); CREATE UNIQUE INDEX by_a ON made(a DESC)");

        update("", """
                {dropColumn: {tableName: made, columnName: length}}, {dropColumn: {tableName: made, columnName: desc}}""");

        assertRefused("INSERT INTO made VALUES ('long')", "CHECK");
        assertRefused("INSERT INTO made VALUES ('a'), ('a')", "UNIQUE");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "addDefaultValue: {tableName: parent, columnName: a, defaultValueNumeric: 8}",
                "dropDefaultValue: {tableName: parent, columnName: a}",
                "modifyDataType: {tableName: parent, columnName: c, newDataType: varchar(99)}",
                "addColumn: {tableName: parent, columns: [{column: {name: x AS (a + 1), computed: true}}]}"
            })
    void aChangeThatWritesNoRowKeepsTheTable(String change) throws Exception {
        update("", "{" + change + "}");

        assertThat(sql("SELECT name FROM sqlite_schema WHERE name IN ('parent', 'child') ORDER BY rowid"))
                .containsExactly("parent", "child");
        assertTheRestIsIntact();
    }

    /** A key needs a rebuild, after which SQLite would take the quoted name for a text. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "VIEW user AS SELECT \"gone\" FROM made",
                "VIEW user AS SELECT \"gone\" FROM everything",
                "TRIGGER user AFTER INSERT ON log BEGIN UPDATE made SET a = \"gone\"; END"
            })
    void aColumnIsDroppedOnlyIfNothingNamesIt(String user) throws Exception {
        sql("CREATE TABLE made(a, gone UNIQUE); CREATE VIEW everything AS SELECT *, \"a text\" AS t FROM made");
        sql("INSERT INTO made VALUES (1, 2); CREATE " + user);
        String drop = "{dropColumn: {tableName: made, columnName: gone}}";

        assertThatThrownBy(() -> update("", drop)).hasMessageContaining("user");
        sql("DROP " + user.split(" ", -1)[0] + " user");
        update("", drop);

        assertThat(sql("SELECT a || t FROM everything")).containsExactly("1a text");
        sql("DROP VIEW everything");
    }

    @Test
    void aColumnIsNotDroppedFromUnderAGeneratedOne() throws Exception {
        sql("CREATE TABLE made(a, b AS (a + 1), c)");

        assertThatThrownBy(() -> update("", "{dropColumn: {tableName: made, columnName: a}}"))
                .hasMessageContaining("generated column");
    }

    @Test
    void keysOfOneNameAreDroppedByTheirKind() throws Exception {
        sql("CREATE TABLE made(a CONSTRAINT k REFERENCES kind); CREATE UNIQUE INDEX k ON made(a)");

        update("", "{dropUniqueConstraint: {tableName: made, constraintName: k}}");

        sql("INSERT INTO made VALUES (-1), (-1)");
        assertRefused("INSERT INTO made VALUES (8)", "FOREIGN KEY");
    }

    @Test
    void aViewIsNotRenamedIfThatWouldDropATriggerOfTheSameName() throws Exception {
        sql("CREATE TRIGGER names INSTEAD OF INSERT ON names BEGIN SELECT 1; END");

        assertThatThrownBy(() -> update("", "{renameView: {oldViewName: names, newViewName: renamed}}"))
                .hasMessageContaining("A view or trigger uses names");
    }

    @Test
    void aComputedDefaultLeavesTheConstraintsInTheTypeAlone() throws Exception {
        update("", """
                {createTable: {tableName: made, columns: [
                  {column: {name: a, type: 'varchar(9) COLLATE NOCASE', defaultValueComputed: 'char(97)'}}]}}""");

        sql("INSERT INTO made DEFAULT VALUES");
        assertThat(sql("SELECT a FROM made WHERE a = 'A'")).containsExactly("a");
    }
}
