package io.lightraft.sql.apply;

import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.sql.command.Command;
import io.lightraft.sql.command.Command.Mode;
import io.lightraft.sql.command.RecordedStatement;
import io.lightraft.sql.command.SessionValues;
import io.lightraft.sql.command.Settings;
import io.lightraft.sql.command.Settings.Setting;
import io.lightraft.sql.command.Statement;
import io.lightraft.sql.command.StatementResult;
import io.lightraft.sql.connection.ClusterLimits;
import io.lightraft.sql.connection.WriteConnection;
import io.lightraft.sql.text.SqlHead;
import io.lightraft.sql.text.StatementScanner;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Drops tables after a {@code PRAGMA foreign_keys=OFF} inside their transaction. The reference is plain SQLite with
 * foreign keys turned off before the transaction. Answers, schema and rows must be the same, also later with foreign
 * keys on.
 */
class TableRebuildTests {

    private static final String KEYS_OFF = "PRAGMA foreign_keys = 0";

    /** A table p. The child tables below refer to it, each with a different ON DELETE action. */
    private static final String FAMILY = """
            CREATE TABLE p(id INTEGER PRIMARY KEY, v)
            """;

    private static final String CHILDREN = """
            INSERT INTO p(id, v) VALUES(1, 'a'), (2, 'b'), (3, 'c')
            CREATE TABLE cascades(id INTEGER PRIMARY KEY, p REFERENCES p ON DELETE CASCADE ON UPDATE CASCADE)
            CREATE TABLE grandchild(c REFERENCES cascades ON DELETE CASCADE)
            CREATE TABLE nulls(p REFERENCES p ON DELETE SET NULL)
            CREATE TABLE defaults(p DEFAULT 3 REFERENCES p ON DELETE SET DEFAULT)
            CREATE TABLE restricts(p REFERENCES p ON DELETE RESTRICT)
            CREATE TABLE refuses(p REFERENCES p)
            INSERT INTO cascades VALUES(1, 1), (2, 2)
            INSERT INTO grandchild VALUES(1), (2)
            INSERT INTO nulls VALUES(1), (2)
            INSERT INTO defaults VALUES(1), (2)
            INSERT INTO restricts VALUES(1)
            INSERT INTO refuses VALUES(1)
            """;

    /**
     * Without this PRAGMA, ALTER TABLE checks that views and triggers find all their tables, which they don't in the
     * middle of a rebuild.
     */
    private static final String LEGACY = "PRAGMA legacy_alter_table = 1\n";

    private static final String REBUILD = """
            CREATE TABLE new(id INTEGER PRIMARY KEY, v, w)
            INSERT INTO new(id, v) SELECT id, v FROM p
            DROP TABLE p
            ALTER TABLE new RENAME TO p
            """;

    /** Statements that show whether the child tables refer to the new table. */
    private static final String LATER = """
            DELETE FROM p WHERE id = 2
            DELETE FROM p WHERE id = 1
            INSERT INTO cascades(p) VALUES(99)
            UPDATE p SET id = 30 WHERE id = 3
            """;

    /**
     * One rebuild to compare. Each script has one statement per line.
     *
     * @param rebuild the statements inside the transaction
     */
    record Case(String name, String before, String rebuild, String later) {

        @Override
        public String toString() {
            return name;
        }
    }

    static Stream<Case> cases() {
        return Stream.of(
                new Case("a rebuild", FAMILY + CHILDREN, REBUILD, LATER),
                new Case(
                        "a table that hides a pragma's function",
                        FAMILY + CHILDREN + "CREATE TABLE pragma_foreign_key_list(a)",
                        REBUILD,
                        LATER),
                new Case("a rebuild between other writes", FAMILY + CHILDREN, """
                        UPDATE p SET v = 'x' WHERE id = 1
                        CREATE TABLE other(a)
                        """ + REBUILD + """
                        INSERT INTO p(v) VALUES('new')
                        INSERT INTO other SELECT count(*) FROM cascades
                        """, LATER),
                new Case("two tables that refer to each other", """
                        CREATE TABLE a(id INTEGER PRIMARY KEY, b REFERENCES b ON DELETE CASCADE)
                        CREATE TABLE b(id INTEGER PRIMARY KEY, a REFERENCES a ON DELETE CASCADE)
                        INSERT INTO a VALUES(1, NULL)
                        INSERT INTO b VALUES(1, 1)
                        UPDATE a SET b = 1
                        """, """
                        CREATE TABLE new_a(id INTEGER PRIMARY KEY, b REFERENCES b ON DELETE CASCADE, x)
                        INSERT INTO new_a SELECT *, 1 FROM a
                        DROP TABLE a
                        ALTER TABLE new_a RENAME TO a
                        CREATE TABLE new_b(id INTEGER PRIMARY KEY, a REFERENCES a ON DELETE CASCADE, x)
                        INSERT INTO new_b SELECT *, 2 FROM b
                        DROP TABLE b
                        ALTER TABLE new_b RENAME TO b
                        """, "DELETE FROM a"),
                new Case("a parent and then its children, for good", FAMILY + CHILDREN, """
                        DROP TABLE p
                        DROP TABLE cascades
                        DROP TABLE grandchild
                        DROP TABLE nulls
                        DROP TABLE defaults
                        DROP TABLE restricts
                        DROP TABLE refuses
                        """, "CREATE TABLE p(a)"),
                new Case("a parent for good", FAMILY + CHILDREN, "DROP TABLE p", """
                        SELECT * FROM cascades
                        INSERT INTO cascades VALUES(7, NULL)
                        INSERT INTO cascades VALUES(8, 1)
                        """),
                new Case("dropped before the new one is made", FAMILY + CHILDREN, """
                        CREATE TABLE kept AS SELECT * FROM p
                        DROP TABLE p
                        CREATE TABLE p(id INTEGER PRIMARY KEY, v, w)
                        INSERT INTO p(id, v) SELECT * FROM kept
                        DROP TABLE kept
                        """, LATER),
                new Case("renamed first", FAMILY + CHILDREN, """
                        ALTER TABLE p RENAME TO old
                        CREATE TABLE p(id INTEGER PRIMARY KEY, v, w)
                        INSERT INTO p(id, v) SELECT * FROM old
                        DROP TABLE old
                        """, LATER),
                new Case("renamed first, with legacy_alter_table", FAMILY + CHILDREN, LEGACY + """
                        ALTER TABLE p RENAME COLUMN id TO key
                        ALTER TABLE p RENAME TO old
                        CREATE TABLE p(id INTEGER PRIMARY KEY, v, w)
                        INSERT INTO p(id, v) SELECT * FROM old
                        DROP TABLE old
                        INSERT INTO p(v) SELECT changes()
                        """, LATER),
                new Case(
                        "made, renamed and altered in the same transaction",
                        "CREATE TABLE o(id INTEGER PRIMARY KEY, y, z)",
                        "ALTER TABLE o RENAME TO p\nALTER TABLE p RENAME COLUMN y TO v\nALTER TABLE p DROP COLUMN z\n"
                                + CHILDREN + REBUILD,
                        LATER),
                new Case(
                        "triggers on it, of which one is temporary",
                        FAMILY + CHILDREN + """
                        CREATE TABLE log(a)
                        CREATE TRIGGER "on p" AFTER DELETE ON P BEGIN INSERT INTO log VALUES(old.id); END
                        CREATE TRIGGER of_child AFTER DELETE ON cascades BEGIN INSERT INTO log VALUES('child'); END
                        CREATE TRIGGER writes AFTER INSERT ON log BEGIN UPDATE p SET v = new.a WHERE id = 3; END
                        """,
                        LEGACY
                                + "CREATE TEMP TRIGGER passing AFTER DELETE ON main.p BEGIN INSERT INTO log VALUES(0); END\n"
                                + REBUILD + "DELETE FROM p WHERE id = 3",
                        LATER + "INSERT INTO log VALUES(5)"),
                new Case(
                        "views on it",
                        FAMILY + CHILDREN + "CREATE VIEW seen AS SELECT id, v FROM p",
                        LEGACY + REBUILD,
                        LATER + "SELECT * FROM seen"),
                new Case(
                        "indexes of all kinds, and statistics",
                        "CREATE TABLE p(id INT PRIMARY KEY, v UNIQUE, UNIQUE(v, id))\n" + CHILDREN + """
                        CREATE INDEX "i 1" ON P(v) WHERE v > 'a'
                        CREATE UNIQUE INDEX i2 ON p(lower(v), id DESC)
                        ANALYZE p
                        ANALYZE nulls
                        """,
                        REBUILD + "CREATE INDEX \"i 1\" ON p(v)",
                        LATER),
                new Case(
                        "AUTOINCREMENT",
                        "CREATE TABLE p(id INTEGER PRIMARY KEY AUTOINCREMENT, v)\n" + CHILDREN + """
                        INSERT INTO p VALUES(90, 1)
                        DELETE FROM p WHERE id = 90
                        CREATE TABLE other(id INTEGER PRIMARY KEY AUTOINCREMENT)
                        INSERT INTO other VALUES(7)
                        """,
                        """
                        CREATE TABLE new(id INTEGER PRIMARY KEY AUTOINCREMENT, v, w)
                        INSERT INTO new(id, v) SELECT id, v FROM p
                        DROP TABLE p
                        ALTER TABLE new RENAME TO p
                        """,
                        LATER + "INSERT INTO p(v) VALUES('next')"),
                new Case(
                        "WITHOUT ROWID",
                        "CREATE TABLE p(id INT PRIMARY KEY, v, UNIQUE(v, id)) WITHOUT ROWID\n" + CHILDREN
                                + "CREATE INDEX i ON p(v)",
                        REBUILD,
                        LATER),
                new Case("STRICT, with columns that are generated", """
                        CREATE TABLE p(id INTEGER PRIMARY KEY CHECK(id > 0), v TEXT COLLATE NOCASE DEFAULT ('x' || 1), \
                        s TEXT AS (v || '(') STORED, n INT AS (id * 2) UNIQUE) STRICT
                        """ + CHILDREN, REBUILD, LATER),
                new Case("columns that are called by the name of their table", """
                        CREATE TABLE p(id INTEGER PRIMARY KEY, v, "p." AS (1), \
                        CHECK(p.id > 0 AND "P" . v != 'p.v' AND [p].id < 99))
                        """ + CHILDREN, REBUILD, LATER),
                new Case("CREATE TABLE … AS", """
                        CREATE TABLE p AS SELECT 9 AS id, 'z' AS v
                        CREATE UNIQUE INDEX i ON p(id)
                        CREATE TABLE c(p REFERENCES p(id) ON DELETE CASCADE)
                        INSERT INTO c VALUES(9)
                        """, REBUILD, "DELETE FROM p"),
                new Case("a key of several columns", """
                        CREATE TABLE p(a, b, c, PRIMARY KEY(a, b), UNIQUE(b, c))
                        INSERT INTO p VALUES(1, 2, 3), (1, 3, 4)
                        CREATE TABLE c(a, b, c, FOREIGN KEY(a, b) REFERENCES p ON DELETE CASCADE, \
                        FOREIGN KEY(b, c) REFERENCES p(b, c) ON DELETE SET NULL)
                        INSERT INTO c VALUES(1, 2, 3)
                        """, """
                        CREATE TABLE new(a, b, c, d, PRIMARY KEY(a, b), UNIQUE(b, c))
                        INSERT INTO new SELECT *, 1 FROM p
                        DROP TABLE p
                        ALTER TABLE new RENAME TO p
                        """, "DELETE FROM p WHERE b = 2"),
                new Case("a table that refers to itself", """
                        CREATE TABLE p(id INTEGER PRIMARY KEY, v REFERENCES p ON DELETE RESTRICT)
                        INSERT INTO p VALUES(1, NULL), (2, 1), (3, 2)
                        """, """
                        CREATE TABLE new(id INTEGER PRIMARY KEY, v REFERENCES p ON DELETE CASCADE)
                        INSERT INTO new SELECT * FROM p
                        DROP TABLE p
                        ALTER TABLE new RENAME TO p
                        """, "DELETE FROM p WHERE id = 2"),
                new Case(
                        "a full-text index on it, with rows that are not yet in its own tables",
                        FAMILY + CHILDREN + """
                        CREATE VIRTUAL TABLE f USING fts5(v, content='p', content_rowid='id')
                        INSERT INTO f(f) VALUES('rebuild')
                        CREATE TRIGGER indexes AFTER INSERT ON p BEGIN \
                        INSERT INTO f(rowid, v) VALUES(new.id, new.v); END
                        """,
                        """
                        INSERT INTO p VALUES(50, 'waiting')
                        """ + REBUILD + """
                        INSERT INTO p VALUES(51, 'after it', 1)
                        INSERT INTO f(rowid, v) VALUES(51, 'after it')
                        """,
                        """
                        SELECT rowid FROM f('waiting OR after')
                        INSERT INTO f(f, rank) VALUES('integrity-check', 1)
                        """),
                new Case("a virtual table, a view and what is missing", """
                        CREATE VIRTUAL TABLE p USING fts5(v)
                        INSERT INTO p VALUES('x')
                        CREATE TABLE c(p REFERENCES p, w REFERENCES w)
                        CREATE VIEW w AS SELECT 1
                        """, """
                        DROP TABLE p
                        DROP VIEW w
                        DROP TABLE IF EXISTS nowhere
                        DROP TABLE IF EXISTS p
                        CREATE TABLE p(v PRIMARY KEY)
                        """, "SELECT * FROM p"),
                new Case("savepoints", FAMILY + CHILDREN, "SAVEPOINT a\n" + REBUILD + "ROLLBACK TO a\n" + """
                        CREATE TABLE new(id INTEGER PRIMARY KEY, v)
                        INSERT INTO new SELECT * FROM p
                        SAVEPOINT b
                        DROP TABLE p
                        ROLLBACK TO b
                        INSERT INTO p VALUES(7, 7)
                        DROP TABLE p
                        RELEASE a
                        ALTER TABLE new RENAME TO p
                        """, LATER),
                new Case("temporary tables", FAMILY + CHILDREN, """
                        CREATE TEMP TABLE p(id INTEGER PRIMARY KEY, v UNIQUE)
                        CREATE TEMP TABLE c(p REFERENCES p ON DELETE CASCADE)
                        INSERT INTO temp.p VALUES(1, 1)
                        INSERT INTO c VALUES(1)
                        DROP TABLE p
                        SELECT * FROM c
                        SELECT * FROM p
                        DROP TABLE main.p
                        """, "SELECT * FROM cascades"),
                new Case(
                        "what the session has counted",
                        FAMILY + CHILDREN + "CREATE TABLE counted(a, b)",
                        """
                        INSERT INTO p(v) VALUES('d'), ('e')
                        DROP TABLE p
                        INSERT INTO counted VALUES(changes(), last_insert_rowid())
                        """,
                        "SELECT * FROM counted"),
                new Case("rows that violate deferred keys, and go with it", """
                        CREATE TABLE q(id INTEGER PRIMARY KEY)
                        CREATE TABLE p(id INTEGER PRIMARY KEY, q REFERENCES q DEFERRABLE INITIALLY DEFERRED)
                        CREATE TABLE c(p REFERENCES p ON DELETE CASCADE)
                        INSERT INTO p VALUES(1, NULL)
                        INSERT INTO c VALUES(1)
                        """, """
                        INSERT INTO p VALUES(5, 5)
                        CREATE TABLE new(id INTEGER PRIMARY KEY, q)
                        INSERT INTO new SELECT id, NULL FROM p
                        DROP TABLE p
                        ALTER TABLE new RENAME TO p
                        """, "DELETE FROM p"),
                quoted("\"a \"\"b\"\" c\""),
                quoted("[it's]"),
                quoted("`x(y`"),
                quoted("\"CREATE TABLE q(\""),
                quoted("\"日本 ü\""),
                quoted("\"İ\""),
                quoted("\"p%_\""),
                quoted("\"--\""),
                quoted("main.Pp"),
                quoted("main /* ( */ . \"table\""));
    }

    /** Returns a case that writes the table's name in the given way, in both CREATE and DROP. */
    private static Case quoted(String typed) {
        String name = typed.replaceFirst("^main.*\\. ?", "");
        String before = "CREATE TABLE " + typed + " /* ( */ (id INTEGER PRIMARY KEY, v UNIQUE)\n"
                + CHILDREN.replace("INTO p(", "INTO " + name + "(").replace("REFERENCES p", "REFERENCES " + name)
                + "CREATE INDEX i ON " + name + "(v)";
        String rebuild = REBUILD.replace("FROM p", "FROM " + name)
                .replace("TABLE p", "TABLE IF EXISTS " + typed)
                .replace("TO p", "TO " + name);
        return new Case("by the name " + typed, before, rebuild, LATER.replaceAll("(FROM|UPDATE) p", "$1 " + name));
    }

    @TempDir
    Path directory;

    private static Command.Write command(Mode mode, boolean keys, List<String> statements) {
        Settings settings = Settings.NONE.with(Setting.FOREIGN_KEYS, keys);
        return new Command.Write(
                statements.stream().map(Statement::of).toList(), mode, new SessionValues(0L, 0, settings), null);
    }

    private static Command.Write each(String lines) {
        return command(Mode.EACH, true, lines.lines().toList());
    }

    private static Command.Write rebuild(Case one, boolean keys) {
        List<String> statements = new ArrayList<>(one.rebuild.lines().toList());
        statements.add(0, KEYS_OFF);
        return command(Mode.ATOMIC, keys, statements);
    }

    private static List<String> apply(SqliteStateMachine machine, Command command, List<Statement> statements) {
        List<StatementResult> results = Log.apply(
                        machine, new Log(machine.applied().index()).entry(command))
                .get(0);
        assertThat(results).doesNotContain(Replay.CONFLICT);
        List<String> shown = new ArrayList<>();
        for (int i = 0; i < results.size(); i++) {
            shown.add(PlainSqlite.shown(statements.get(i), results.get(i)));
        }
        return shown;
    }

    private static String content(Path file) throws SQLException {
        return PlainSqlite.content(file, "table", "view");
    }

    @ParameterizedTest
    @MethodSource("cases")
    @Tag("thorough")
    void doWhatPlainSqliteDoesWithKeysOff(Case one) throws SQLException {
        compare(one, false);
        compare(one, true);
    }

    /**
     * Runs a case on a node and in plain SQLite, and compares them.
     *
     * @param recorded true to replay it as an interactive transaction, false to run it as one atomic entry
     */
    private void compare(Case one, boolean recorded) throws SQLException {
        Path expected = directory.resolve(recorded + "-plain.sqlite");
        Path file = directory.resolve(recorded + ".sqlite");
        try (PlainSqlite plain = new PlainSqlite(expected);
                SqliteStateMachine machine = SqliteStateMachine.open(file, ClusterLimits.DEFAULT)) {
            Command.Write before = each(one.before);
            assertThat(plain.run(before)).noneMatch(answer -> answer.startsWith("failed"));
            apply(machine, before, before.statements());

            List<String> answers = plain.run(rebuild(one, false));
            assertThat(answers).noneMatch(answer -> answer.startsWith("failed"));
            Command.Write rebuild = rebuild(one, true);
            if (recorded) {
                apply(machine, Log.recorded(machine, rebuild, new Random(1)), rebuild.statements());
            } else {
                assertThat(apply(machine, rebuild, rebuild.statements())).isEqualTo(answers);
            }
            assertThat(content(file)).isEqualTo(content(expected));

            Command.Write later = each(one.later);
            assertThat(apply(machine, later, later.statements())).isEqualTo(plain.run(later));
            assertThat(content(file)).isEqualTo(content(expected));
        }
    }

    /** A table's new name must fit into its definition, however the definition is written. */
    @Test
    @Tag("thorough")
    void workWithEachTableThatPeopleHave() throws Exception {
        List<Path> scripts;
        try (Stream<Path> files = Files.walk(Path.of("src/it/test/resources/compatibility"))) {
            scripts = files.filter(file -> file.toString().endsWith(".sql")).toList();
        }
        int dropped = 0;
        try (SqliteStateMachine machine = SqliteStateMachine.open(directory.resolve("a"), ClusterLimits.DEFAULT);
                WriteConnection writer = new WriteConnection(machine.file(), ClusterLimits.DEFAULT);
                CommandExecutor executor = new CommandExecutor(writer)) {
            for (Path script : scripts) {
                writer.settings().use(Settings.NONE.with(Setting.FOREIGN_KEYS, true));
                writer.begin();
                executor.start(SessionValues.NONE, 0);
                for (String sql : StatementScanner.split(Files.readString(script, StandardCharsets.ISO_8859_1))) {
                    if (SqlHead.of(sql).verb().equals("CREATE")) {
                        step(executor, sql);
                    }
                }
                step(executor, KEYS_OFF);
                for (String table : writer.jdbc()
                        .queryForList(
                                "SELECT name FROM pragma_table_list WHERE schema = 'main' AND type = 'table'"
                                        + " AND name NOT GLOB '_lightraft*' AND name NOT GLOB 'sqlite_*'",
                                String.class)) {
                    String quoted = '"' + table.replace("\"", "\"\"") + '"';
                    step(executor, "CREATE TABLE refers(a REFERENCES " + quoted + " ON DELETE CASCADE)");
                    assertThat(step(executor, "DROP TABLE " + quoted))
                            .as("%s of %s", table, script)
                            .isInstanceOf(StatementResult.Changed.class);
                    step(executor, "DROP TABLE refers");
                    dropped++;
                }
                writer.rollback();
            }
        }
        assertThat(dropped).isGreaterThan(200);
    }

    private static StatementResult step(CommandExecutor executor, String sql) throws Exception {
        return executor.step(new RecordedStatement(Statement.of(sql), new RecordedStatement.Moment(1, 1)));
    }

    @Test
    void keepTheRowsOfOtherTables() throws SQLException {
        compare(new Case("a rebuild", FAMILY + CHILDREN, REBUILD, LATER), true);
    }

    @Test
    void goByTheOldRulesWhileANodeKnowsNoOthers() throws SQLException {
        Path file = directory.resolve("old.sqlite");
        try (SqliteStateMachine machine = SqliteStateMachine.open(file, ClusterLimits.DEFAULT);
                WriteConnection writer = new WriteConnection(machine.file(), ClusterLimits.DEFAULT)) {
            writer.execute("UPDATE _lightraft_state SET format_version = 3");
        }
        String family = """
                CREATE TABLE p(id INTEGER PRIMARY KEY)
                CREATE TABLE c(p REFERENCES p ON DELETE CASCADE)
                INSERT INTO p VALUES(1)
                INSERT INTO c VALUES(1)
                """;
        try (SqliteStateMachine machine = SqliteStateMachine.open(file, ClusterLimits.DEFAULT)) {
            Log.apply(machine, new Log(0).entry(each(family)));
            Case drop = new Case("", "", "DROP TABLE p\nSELECT count(*) FROM c", "");
            Command.Write rebuild = rebuild(drop, true);
            assertThat(apply(machine, rebuild, rebuild.statements()))
                    .last()
                    .asString()
                    .endsWith("[[0]]");
        }
    }

    /** If a deferred foreign key is violated, SQLite still deletes the rows of a dropped table that has such keys. */
    @Test
    void leaveTheSchemaAsItWasWhenTheyAreTooMuchForAnEntry() throws SQLException {
        ClusterLimits few = new ClusterLimits(100_000_000, 1 << 20, 1 << 20, 1 << 20, 1_000, true);
        Path file = directory.resolve("heavy.sqlite");
        try (SqliteStateMachine machine = SqliteStateMachine.open(file, few)) {
            Log.run(
                    machine,
                    "CREATE TABLE p(id INTEGER PRIMARY KEY, q REFERENCES q DEFERRABLE INITIALLY DEFERRED)",
                    "CREATE TABLE q(id INTEGER PRIMARY KEY)",
                    "CREATE TABLE c(p REFERENCES p)");
            String more = "WITH RECURSIVE r(n) AS (VALUES(1) UNION ALL SELECT n + 1 FROM r LIMIT 5000)"
                    + " INSERT INTO p(q) SELECT NULL FROM r";
            for (int i = 0; i < 4; i++) {
                Log.run(machine, more);
            }
            String before = content(file);
            Log log = new Log(machine.applied().index());
            assertThat(Log.apply(machine, log.atomic(KEYS_OFF, "INSERT INTO p(q) VALUES(1)", "DROP TABLE p")))
                    .containsExactly(List.of(StatementRunner.TOO_HEAVY));
            assertThat(content(file)).isEqualTo(before);
            assertThat(Log.run(machine, "DELETE FROM p WHERE id = 1"))
                    .containsExactly(new StatementResult.Changed(1, 20_000));
        }
    }
}
