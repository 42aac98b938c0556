package io.lightraft.jdbc.liquibase;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.lightraft.jdbc.OneNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.sql.Timestamp;
import java.time.LocalDateTime;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.StringJoiner;
import java.util.TimeZone;
import java.util.UUID;
import liquibase.Liquibase;
import liquibase.Scope;
import liquibase.change.ChangeFactory;
import liquibase.database.jvm.JdbcConnection;
import liquibase.precondition.PreconditionFactory;
import liquibase.resource.DirectoryResourceAccessor;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.api.parallel.Resources;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Runs every change type and precondition on Lightraft and on H2. In a changelog below, each line is a change set, or after
 * {@code ?} a precondition. {@code @} stands for the schema, and {@code ~} for "may fail".
 */
@Tag("thorough")
class ChangesAsOnH2Tests {

    private static final String TABLES = """
            createTable: {@ tableName: seen, columns: [{column: {name: line, type: int}}]}
            createTable: {@ tableName: team, remarks: r, columns: [{column: {name: id, type: int, autoIncrement: true, constraints: {primaryKey: true, primaryKeyName: pk_team}}}, {column: {name: code, type: varchar(9), remarks: r, constraints: {unique: true, uniqueConstraintName: uq_code}}}, {column: {name: name, type: varchar(40), constraints: {nullable: false}}}, {column: {name: note, type: varchar(9), defaultValue: none}}]}
            createTable: {@ tableName: member, columns: [{column: {name: id, type: int}}, {column: {name: team, type: int}}, {column: {name: a, type: varchar(9)}}, {column: {name: b, type: varchar(9)}}]}
            addForeignKeyConstraint: {baseTableName: member, baseColumnNames: team, referencedTableName: team, referencedColumnNames: id, constraintName: fk_team, onDelete: CASCADE}
            sql: {sql: "insert into team(code, name, note) values ('x', 'X', 'kept'), ('y', 'Y', 'kept'); insert into member values (1, 1, 'p', 'q'), (2, 2, 'p', null)"}
            """;

    private static final String DATA = """
            loadUpdateData: {@ tableName: team, primaryKey: code, file: teams.csv}
            loadUpdateData: {@ tableName: team, primaryKey: id, file: notes.csv, onlyUpdate: true}
            loadUpdateData: {@ tableName: member, primaryKey: 'id,team', file: members.csv}
            ~ loadUpdateData: {@ tableName: team, primaryKey: id, file: clash.csv}
            ~ loadUpdateData: {@ tableName: team, primaryKey: id, file: teams.csv}
            createTable: {@ tableName: event, columns: [{column: {name: id, type: uuid}}, {column: {name: at, type: datetime}}, {column: {name: done, type: boolean, defaultValueBoolean: true}}, {column: {name: order, type: 'decimal(9,1)'}}]}
            loadData: {@ tableName: event, file: events.csv}
            loadUpdateData: {@ tableName: event, primaryKey: at, file: events.csv}
            insert: {@ tableName: event, columns: [{column: {name: at, valueDate: '2026-01-02T03:04:05'}}, {column: {name: order, valueNumeric: 2.5}}]}
            update: {@ tableName: member, columns: [{column: {name: b, value: "it's"}}], where: ':name = :value', whereParams: [{param: {name: id, valueNumeric: 2}}]}
            delete: {@ tableName: member, where: id = 3}
            sqlFile: {path: more.sql}
            ~ dropTable: {@ tableName: team}
            """;

    private static final String TEXTS = """
            createTable: {@ tableName: event, columns: [{column: {name: id, type: uuid}}, {column: {name: at, type: datetime}}, {column: {name: done, type: boolean}}, {column: {name: note, type: varchar(40)}}]}
            insert: {@ tableName: event, columns: [{column: {name: id, value: 0000000A-0000-0000-0000-00000000000B}}, {column: {name: at, value: '2026-01-02T03:04:05.5'}}, {column: {name: done, value: 'true'}}, {column: {name: note, value: 'true'}}]}
            ? sqlCheck: {expectedResult: 1, sql: "select count(*) from event where done = true and at = '2026-01-02 03:04:05.500'"}
            update: {@ tableName: event, columns: [{column: {name: at, value: '2026-01-03'}}, {column: {name: done, value: 'FALSE'}}, {column: {name: note, value: 0000000A-0000-0000-0000-00000000000B}}]}
            ? sqlCheck: {expectedResult: 1, sql: "select count(*) from event where done = false and at >= '2026-01-03 00:00:00.000'"}
            addColumn: {@ tableName: event, columns: [{column: {name: since, type: date, defaultValueComputed: now()}}]}
            ? sqlCheck: {expectedResult: 10, sql: 'select length(cast(since as varchar)) from event'}
            dropColumn: {@ tableName: event, columnName: since}
            loadData: {@ tableName: event, file: upper.csv}
            loadUpdateData: {@ tableName: event, primaryKey: id, file: upper.csv}
            """;

    private static final String REFERENCES = """
            createTable: {@ tableName: event, columns: [{column: {name: team, type: int, constraints: {foreignKeyName: fk_a, references: public.team(id), deleteCascade: true}}}]}
            addColumn: {@ tableName: event, columns: [{column: {name: other, type: int, constraints: {foreignKeyName: fk_b, references: public.team(id)}}}]}
            sql: {sql: 'insert into event values (1, 2), (2, 2)'}
            ~ sql: {sql: 'insert into event values (1, 9)'}
            delete: {@ tableName: team, where: id = 1}
            """;

    private static final String COLUMNS = """
            addColumn: {@ tableName: member, columns: [{column: {name: c, type: int, value: 4}}, {column: {name: group, type: int, defaultValueNumeric: 5}}]}
            renameColumn: {@ tableName: member, oldColumnName: c, newColumnName: d}
            modifyDataType: {@ tableName: member, columnName: d, newDataType: varchar(9)}
            ~ addNotNullConstraint: {@ tableName: member, columnName: b, columnDataType: varchar(9)}
            addNotNullConstraint: {@ tableName: member, columnName: b, columnDataType: varchar(9), defaultNullValue: z}
            ~ sql: {sql: 'insert into member(id) values (3)'}
            dropNotNullConstraint: {@ tableName: member, columnName: b, columnDataType: varchar(9)}
            addDefaultValue: {@ tableName: member, columnName: a, defaultValue: new}
            dropDefaultValue: {@ tableName: member, columnName: group}
            sql: {sql: 'insert into member(id) values (4)'}
            addLookupTable: {existingTableName: member, existingColumnName: d, newTableName: kind, newColumnName: name, newColumnDataType: varchar(9)}
            ~ sql: {sql: "update member set d = 'unknown'"}
            mergeColumns: {@ tableName: member, column1Name: a, column2Name: b, joinString: '-', finalColumnName: ab, finalColumnType: varchar(20)}
            dropColumn: {@ tableName: team, columnName: code}
            setTableRemarks: {@ tableName: team, remarks: r}
            setColumnRemarks: {@ tableName: team, columnName: name, remarks: r}
            addColumn: {@ tableName: team, columns: [{column: {name: token, type: uuid, defaultValueComputed: random_uuid()}}, {column: {name: made, type: datetime, defaultValueComputed: now()}}]}
            ? sqlCheck: {expectedResult: 2, sql: 'select count(distinct token) from team where made is not null'}
            dropColumn: {@ tableName: team, columns: [{column: {name: token}}, {column: {name: made}}]}
            ? columnExists: {@ tableName: member, columnName: AB}
            ? columnExists: {@ tableName: member, columnName: a}
            ? columnExists: {@ tableName: nowhere, columnName: ab}
            """;

    private static final String KEY_CONDITIONS = """
            ? primaryKeyExists: {@ tableName: member}
            ? primaryKeyExists: {@ tableName: member, primaryKeyName: pk_member}
            ? primaryKeyExists: {@ tableName: team, primaryKeyName: pk_team}
            ? foreignKeyConstraintExists: {@ foreignKeyTableName: member, foreignKeyName: FK_TEAM}
            ? foreignKeyConstraintExists: {@ foreignKeyName: fk_team}
            ? foreignKeyConstraintExists: {@ foreignKeyTableName: member, foreignKeyName: other}
            ? uniqueConstraintExists: {@ tableName: team, constraintName: uq_code}
            ? uniqueConstraintExists: {@ tableName: team, columnNames: code}
            ? uniqueConstraintExists: {@ tableName: member, constraintName: UQ_PAIR}
            ? uniqueConstraintExists: {@ tableName: member, columnNames: 'a, team'}
            ? uniqueConstraintExists: {@ tableName: member, columnNames: a}
            ? uniqueConstraintExists: {@ tableName: team, constraintName: uq_pair}
            ? indexExists: {@ indexName: by_b}
            ? indexExists: {@ tableName: member, indexName: BY_B}
            ? indexExists: {@ tableName: member, columnNames: b}
            """;

    private static final String KEYS = KEY_CONDITIONS + """
            sql: {sql: 'insert into member(id) values (null)'}
            ~ addPrimaryKey: {@ tableName: member, columnNames: id}
            delete: {@ tableName: member, where: id is null}
            addNotNullConstraint: {@ tableName: member, columnName: id, columnDataType: int}
            addPrimaryKey: {@ tableName: member, columnNames: id, constraintName: pk_member}
            ~ addUniqueConstraint: {@ tableName: member, columnNames: a, constraintName: uq_a}
            addUniqueConstraint: {@ tableName: member, columnNames: 'a, team', constraintName: uq_pair}
            createIndex: {@ tableName: member, indexName: by_b, columns: [{column: {name: b, descending: false}}]}
            ~ sql: {sql: "insert into member values (3, 1, 'p', 'r')"}
            ~ sql: {sql: "insert into member values (1, 1, 's', 'r')"}
            """ + KEY_CONDITIONS + """
            dropUniqueConstraint: {@ tableName: team, constraintName: uq_code}
            dropUniqueConstraint: {@ tableName: member, constraintName: uq_pair}
            dropIndex: {@ tableName: member, indexName: by_b}
            dropForeignKeyConstraint: {baseTableName: member, constraintName: fk_team}
            dropPrimaryKey: {@ tableName: member}
            sql: {sql: "insert into member values (1, 9, 'p', 'r')"}
            """ + KEY_CONDITIONS;

    private static final String OBJECTS = """
            createView: {@ viewName: names, replaceIfExists: true, selectQuery: select id from team}
            createView: {@ viewName: names, replaceIfExists: true, remarks: r, selectQuery: select name from team}
            ~ createView: {@ viewName: names, selectQuery: select 1}
            ? sqlCheck: {expectedResult: X, sql: 'select min(name) from names'}
            ? viewExists: {@ viewName: names}
            ? tableExists: {@ tableName: names}
            dropView: {@ viewName: names}
            dropView: {@ viewName: names, ifExists: true}
            ~ dropView: {@ viewName: names}
            ? viewExists: {@ viewName: names}
            createSequence: {@ sequenceName: ids, startValue: 5}
            alterSequence: {@ sequenceName: ids, minValue: 2}
            ? sequenceExists: {@ sequenceName: IDS}
            ? sequenceExists: {@ sequenceName: team}
            dropSequence: {@ sequenceName: ids}
            ? sequenceExists: {@ sequenceName: ids}
            renameTable: {@ oldTableName: team, newTableName: kind}
            ? tableExists: {@ tableName: team}
            ? tableExists: {@ tableName: KIND}
            delete: {@ tableName: kind, where: id = 2}
            dropAllForeignKeyConstraints: {baseTableName: member}
            delete: {@ tableName: kind}
            dropTable: {@ tableName: kind, cascadeConstraints: true}
            createTable: {@ tableName: event, ifNotExists: true, columns: [{column: {name: id, type: int, constraints: {primaryKey: true}}}, {column: {name: n, type: int}}]}
            addAutoIncrement: {@ tableName: event, columnName: id, columnDataType: int, startWith: 7}
            ? tableIsEmpty: {@ tableName: event}
            sql: {sql: 'insert into event(n) values (1)'}
            ? tableIsEmpty: {@ tableName: event}
            ? rowCount: {@ tableName: member, expectedRows: 1}
            ? and: [{dbms: {type: 'h2,sqlite'}}, {not: [{dbms: {type: oracle}}]}]
            ? or: [{runningAs: {username: nobody}}, {changeLogPropertyDefined: {property: unset}}]
            ? changeSetExecuted: {id: '0', author: a, changeLogFile: log.yaml}
            ? expectedQuotingStrategy: {strategy: LEGACY}
            tagDatabase: {tag: one}
            output: {message: done}
            empty: {}
            """;

    private final OneNode node = OneNode.shared();
    private final TimeZone original = TimeZone.getDefault();

    @TempDir
    static Path folder;

    @BeforeAll
    static void writeFiles() throws IOException {
        System.setProperty("liquibase.analytics.enabled", "false");
        Files.writeString(folder.resolve("teams.csv"), "code,name\nx,it's X\nz,Z\n");
        Files.writeString(folder.resolve("notes.csv"), "id,note\n2,NULL\n9,new\n");
        Files.writeString(folder.resolve("members.csv"), "id,team\n1,1\n3,1\n4,2\n");
        Files.writeString(folder.resolve("clash.csv"), "id,code,name\n1,y,Y\n");
        Files.writeString(
                folder.resolve("events.csv"),
                "id,at,done,order\n" + new UUID(1, 2) + ",2026-03-15T10:00:00.5,false,1.5\n");
        Files.writeString(folder.resolve("upper.csv"), "id\n0000000C-0000-0000-0000-00000000000D\n");
        Files.writeString(folder.resolve("more.sql"), "update member set a = 'f' where id = 4;\n");
    }

    @AfterEach
    void stop() {
        node.close();
    }

    private static String changeSet(int number, String line) {
        String head = "{changeSet: {id: '" + number + "', author: a, ";
        String mark = "{sql: {sql: 'insert into seen values (" + number + ")'}}";
        return head
                + switch (line.charAt(0)) {
                    case '?' ->
                        "preConditions: [{onFail: MARK_RAN}, {" + line.substring(1) + "}], changes: [" + mark + "]}}";
                    case '~' -> "failOnError: false, changes: [{" + line.substring(1) + "}, " + mark + "]}}";
                    default -> "changes: [{" + line + "}]}}";
                };
    }

    private static void update(String url, String defaultSchema, List<String> lines) throws Exception {
        StringJoiner log = new StringJoiner(",\n", "databaseChangeLog: [", "]");
        for (int i = 0; i < lines.size(); i++) {
            log.add(changeSet(i, lines.get(i)));
        }
        Files.writeString(folder.resolve("log.yaml"), log.toString());
        Scope.child(Scope.Attr.resourceAccessor, new DirectoryResourceAccessor(folder), () -> {
            try (Liquibase liquibase = new Liquibase(
                    "log.yaml",
                    new DirectoryResourceAccessor(folder),
                    new JdbcConnection(DriverManager.getConnection(url)))) {
                if (!defaultSchema.isEmpty()) {
                    liquibase.getDatabase().setDefaultSchemaName(defaultSchema);
                }
                liquibase.update("");
            }
        });
    }

    private static List<String> lines(String changes, String schema) {
        return (TABLES + changes)
                .replace("@", schema.isEmpty() ? "" : "schemaName: " + schema + ",")
                .lines()
                .toList();
    }

    /** Returns the rows of all tables, and the lines whose conditions held or whose changes succeeded. */
    private static List<String> outcome(String url, List<String> lines) throws Exception {
        try (Connection connection = DriverManager.getConnection(url)) {
            update(url, "", lines);
            List<String> outcome = new ArrayList<>();
            rows(connection, "seen")
                    .forEach(number -> outcome.add(number + ": " + lines.get(Integer.parseInt(number))));
            for (String table : List.of("team", "member", "event", "kind")) {
                outcome.add(table + rows(connection, table));
            }
            return outcome;
        }
    }

    private static List<String> rows(Connection connection, String table) {
        List<String> rows = new ArrayList<>();
        try (Statement statement = connection.createStatement();
                ResultSet result = statement.executeQuery("select * from " + table)) {
            while (result.next()) {
                StringJoiner row = new StringJoiner("|");
                for (int i = 1; i <= result.getMetaData().getColumnCount(); i++) {
                    Object value = result.getObject(i);
                    row.add(String.valueOf(
                            value instanceof Timestamp ? result.getObject(i, LocalDateTime.class) : value));
                }
                rows.add(row.toString());
            }
        } catch (SQLException e) {
            return List.of("no such table");
        }
        return rows.stream().sorted().toList();
    }

    private void assertSameAsH2(String changes, String schema) throws Exception {
        List<String> lines = lines(changes, schema);

        assertThat(outcome(node.url, lines)).hasSameElementsAs(outcome("jdbc:h2:mem:" + UUID.randomUUID(), lines));
    }

    @Test
    @ResourceLock(Resources.GLOBAL) // changes the default time zone
    void dataWhateverTheZoneOfTheJvm() throws Exception {
        List<String> lines = lines(DATA, "public");
        List<String> expected = outcome("jdbc:h2:mem:" + UUID.randomUUID(), lines); // H2 caches the zone
        TimeZone.setDefault(TimeZone.getTimeZone("Asia/Tokyo"));
        try {
            assertThat(outcome(node.url, lines)).containsExactlyElementsOf(expected);
        } finally {
            TimeZone.setDefault(original);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "public"})
    void columns(String schema) throws Exception {
        assertSameAsH2(COLUMNS, schema);
    }

    @Test
    void textsTakeTheTypeOfTheirColumn() throws Exception {
        assertSameAsH2(TEXTS, "public");
    }

    @Test
    void uuidsBecomeBytesInAColumnThatHoldsBytes() throws Exception {
        String changes = """
                sql: {sql: 'create table event(id text primary key); insert into event values (zeroblob(16))'}
                insert: {tableName: event, columns: [{column: {name: id, value: 0000000a-0000-0000-0000-00000000000b}}]}
                loadData: {tableName: event, file: upper.csv}
                loadUpdateData: {tableName: event, primaryKey: id, file: upper.csv}
                createView: {viewName: kind, selectQuery: select hex(id) from event}
                """;

        assertThat(outcome(node.url, lines(changes, "")))
                .contains("kind[00000000000000000000000000000000, 0000000A00000000000000000000000B,"
                        + " 0000000C00000000000000000000000D]");
    }

    @Test
    void referencesThatNameTheSchema() throws Exception {
        assertSameAsH2(REFERENCES, "public");
    }

    @Test
    void keysAndIndexes() throws Exception {
        assertSameAsH2(KEYS, "public");
    }

    @Test
    void tablesViewsAndSequences() throws Exception {
        assertSameAsH2(OBJECTS, "public");
    }

    @Test
    void renamesViewsAndSequencesWhichH2Cannot() throws Exception {
        List<String> outcome = outcome(node.url, lines("""
                createView: {viewName: names, selectQuery: select name from team}
                renameView: {oldViewName: names, newViewName: kind}
                createView: {viewName: user, selectQuery: select * from kind}
                ~ renameView: {oldViewName: kind, newViewName: other}
                createSequence: {sequenceName: ids, startValue: 5}
                renameSequence: {oldSequenceName: ids, newSequenceName: event}
                """, ""));

        assertThat(outcome).contains("kind[X, Y]", "event[5]");
    }

    @Test
    void aTableInTwoSchemasIsRefusedBeforeAnythingRuns() throws Exception {
        for (String line : List.of(
                "delete: {schemaName: archive, tableName: team}",
                "? not: [{tableExists: {schemaName: archive, tableName: team}}]")) {
            assertThatThrownBy(() -> update(node.url, "", lines(line, "")))
                    .hasMessageContaining("public.team and archive.team");
        }
        try (Connection connection = node.connect()) {
            assertThat(rows(connection, "team")).containsExactly("no such table");
        }
    }

    @Test
    void oneDefaultSchemaWorksButASecondIsRefused(@TempDir Path directory) throws Exception {
        try (OneNode own = new OneNode(directory);
                Connection connection = own.connect()) {
            List<String> lines = lines("? columnExists: {tableName: team, columnName: id}", "north");
            update(own.url, "north", lines);
            update(own.url, "north", lines);

            assertThat(rows(connection, "seen")).hasSize(1);
            assertThatThrownBy(() -> update(own.url, "south", lines("", ""))).hasMessageContainingAll("north", "south");
        }
    }

    @Test
    void theChangelogsAboveLeaveOutOnlyWhatIsListedHere() {
        Set<String> all = new HashSet<>(
                Scope.getCurrentScope().getSingleton(ChangeFactory.class).getDefinedChanges());
        all.addAll(PreconditionFactory.getInstance().getPreconditions().keySet());
        all.removeIf(name -> (TABLES + DATA + COLUMNS + KEYS + OBJECTS).contains(name + ": "));

        assertThat(all)
                .containsExactlyInAnyOrder(
                        "renameView",
                        "renameSequence", // not on H2
                        "createProcedure",
                        "dropProcedure", // not on SQLite
                        "customChange",
                        "customPrecondition",
                        "executeCommand",
                        "stop",
                        "preConditions"); // need no database
    }
}
