package io.lightraft.sql.transaction.capture;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.lightraft.sql.apply.Log;
import io.lightraft.sql.apply.SqliteStateMachine;
import io.lightraft.sql.command.StatementResult;
import io.lightraft.sql.connection.Cleanup;
import io.lightraft.sql.connection.Queries;
import io.lightraft.sql.connection.SqliteConnections;
import io.lightraft.sql.connection.WriteConnection;
import io.lightraft.sql.feed.RawFunction;
import io.lightraft.sql.feed.RowCodec;
import io.lightraft.sql.rows.PrivateSchema;
import io.lightraft.sql.rows.StoredTable;
import io.lightraft.sql.schema.CurrentSchema;
import io.lightraft.sql.schema.SchemaReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.sqlite.Function;

/**
 * What the private schema and the hooks need of SQLite, and SQLite doesn't promise. If a new release fails here, it must not
 * be used. The definitions are the product's, but the functions that they call only take notes.
 */
class SqliteFactsTests {

    private static final String[] PLAIN = {
        "CREATE TABLE t(id INTEGER PRIMARY KEY, u UNIQUE, v)", "INSERT INTO t VALUES(1, 10, 0), (2, 20, 0)"
    };

    private static final long GHOST = 500;

    private interface Note {
        void take(List<Object> arguments) throws SQLException;
    }

    @TempDir
    Path directory;

    private WriteConnection writer;
    private PrivateSchema schema;
    private final Map<Object, StoredTable> tables = new HashMap<>();

    /** The calls of the functions, in order. */
    private final List<String> calls = new ArrayList<>();

    /** Each reported row as the first call found it, by its table and key. */
    private final Map<String, String> touched = new TreeMap<>();

    /** The table in which a ghost stands, if any. */
    private final List<String> haunted = new ArrayList<>();

    @AfterEach
    void close() throws SQLException {
        writer.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"SELECT missing", "UPDATE t SET u = 10", "UPDATE OR ROLLBACK t SET u = 10"})
    void theLoadedSchemaOutlastsAnError(String sql) throws SQLException {
        open(PLAIN);

        assertThatThrownBy(() -> run(sql)).isInstanceOf(SQLException.class);

        assertThat(schema.isLoaded()).isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"ROLLBACK TO start", "ROLLBACK"})
    void theLoadedSchemaOutlastsARollback(String sql) throws SQLException {
        open(PLAIN);

        run("SAVEPOINT start", "DELETE FROM t", sql);

        assertThat(schema.isLoaded()).isTrue();
    }

    @Test
    void theLoadedSchemaOutlastsAnInterruptedWriteAndANewSetting() throws SQLException {
        open(PLAIN);
        define("stop", 0, 0, none -> SqliteConnections.interrupt(writer.connection()));

        assertThatThrownBy(() -> run("UPDATE t SET v = stop()")).hasMessageContaining("interrupted");
        writer.rollback();
        run("PRAGMA foreign_keys = OFF");

        assertThat(schema.isLoaded()).isTrue();
    }

    @ParameterizedTest
    @CsvSource({
        "DELETE FROM t, true",
        "PRAGMA wal_checkpoint(TRUNCATE), true",
        "CREATE INDEX by_v ON t(v), false",
        "VACUUM, false"
    })
    void anotherConnectionDropsItOnlyByChangingTheSchema(String sql, boolean stays) throws SQLException {
        open(PLAIN);
        writer.rollback();

        try (Connection other = DriverManager.getConnection("jdbc:sqlite:" + writer.file())) {
            SqliteConnections.execute(other, sql);
        }

        assertThat(schema.isLoaded()).isEqualTo(stays);
    }

    @Test
    void aRollbackDropsItAfterAnyDdlEvenOfTemporaryObjects() throws SQLException {
        open(PLAIN);
        run("CREATE TEMP TABLE scratch(a)", "SAVEPOINT after");
        assertThat(schema.isLoaded()).isTrue();

        run("ROLLBACK TO after");

        assertThat(schema.isLoaded()).isFalse();
    }

    @Test
    void aStatementThatWasPreparedWithTheHooksLosesThemWithTheSchema() throws SQLException {
        open(PLAIN);
        writer.execute("UPDATE t SET v = v + 1");
        schema.unload();
        calls.clear();

        writer.execute("UPDATE t SET v = v + 1");
        assertThat(calls).isEmpty();

        schema.load(List.of("t"));
        writer.execute("UPDATE t SET v = v + 1");
        assertThat(calls).contains("touch");
    }

    @Test
    void neitherTheDefinitionsNorTheIndexOfAHookReachTheFile() throws SQLException {
        open(PLAIN[0], PLAIN[1], "ANALYZE");
        run("INSERT INTO t(u) VALUES(30)", "UPDATE t SET v = 1", "DELETE FROM t WHERE id = 1");

        assertThat(rows("SELECT name FROM sqlite_schema WHERE name GLOB '*alias*'"
                        + " UNION SELECT idx FROM sqlite_stat1 WHERE idx GLOB '*alias*'"))
                .isEmpty();
        schema.unload();
        assertThat(rows("PRAGMA integrity_check")).isEqualTo("ok");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            INSERT INTO t VALUES(3, 30, 0)                             | {t[3]=}
            INSERT INTO t SELECT * FROM twin                           | {t[7]=}
            UPDATE t SET v = 1                                         | {t[1]=1:10:0, t[2]=2:20:0}
            UPDATE t SET v = v WHERE u = 20                            | {t[2]=2:20:0}
            UPDATE t SET id = 3 WHERE id = 1                           | {t[1]=1:10:0, t[3]=}
            DELETE FROM t WHERE u = 10                                 | {t[1]=1:10:0}
            DELETE FROM t                                              | {t[1]=1:10:0, t[2]=2:20:0}
            REPLACE INTO t VALUES(1, 20, 9)                            | {t[1]=1:10:0, t[2]=2:20:0}
            UPDATE OR REPLACE t SET u = 20 WHERE id = 1                | {t[1]=1:10:0, t[2]=2:20:0}
            UPDATE OR REPLACE t SET id = 2 WHERE id = 1                | {t[1]=1:10:0, t[2]=2:20:0}
            INSERT INTO t VALUES(1, 5, 5) ON CONFLICT DO UPDATE SET v = 9 | {t[1]=1:10:0}
            """)
    void aPartialIndexIsAskedAboutEachRowBeforeThatChanges(String sql, String expected) throws SQLException {
        for (String kind : List.of("", " WITHOUT ROWID")) {
            open(
                    PLAIN[0] + kind,
                    PLAIN[1],
                    PLAIN[0].replace(" t(", " twin(") + kind,
                    "INSERT INTO twin VALUES(7, 7, 7)");

            run(sql);

            assertThat(touched).as(kind).hasToString(expected);
        }
    }

    @Test
    void itIsAskedForACopyIntoAnEmptyTableToo() throws SQLException {
        open("CREATE TABLE t(a)", "CREATE TABLE twin(a)", "INSERT INTO twin VALUES(7), (8)");

        run("INSERT INTO t SELECT * FROM twin");

        assertThat(touched).hasToString("{t[501]=, t[502]=}");
    }

    @Test
    void itIsAskedForTheRowsOfCascadesTriggersAndFullTextTables() throws SQLException {
        open(
                PLAIN[0],
                PLAIN[1],
                "CREATE TABLE gone(t REFERENCES t ON DELETE CASCADE)",
                "CREATE TABLE freed(t REFERENCES t ON DELETE SET NULL)",
                "CREATE VIRTUAL TABLE word USING fts5(body)",
                "INSERT INTO gone VALUES(2)",
                "INSERT INTO freed VALUES(2)",
                "INSERT INTO word VALUES('old')",
                "CREATE TRIGGER edit AFTER DELETE ON gone BEGIN UPDATE word SET body = 'new'; END");

        run("DELETE FROM t WHERE id = 2");

        assertThat(touched).hasToString("{freed[1]=2, gone[1]=2, t[2]=2:20:0, word[1]=1:old}");
    }

    @Test
    void theIndexOfAHookChangesNoPlan() throws SQLException {
        open(
                "CREATE TABLE many(k, v)",
                "CREATE TABLE few(k, v)",
                "CREATE INDEX many_k ON many(k)",
                "CREATE INDEX few_k ON few(k)",
                "INSERT INTO many WITH n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n LIMIT 200) SELECT i, i FROM n",
                "INSERT INTO few VALUES(1, 1), (2, 2)",
                "ANALYZE");
        String plan = "EXPLAIN QUERY PLAN SELECT * FROM many, few WHERE many.k = few.k";
        List<Object> withHooks = stepsOf(plan);

        schema.unload();

        assertThat(withHooks).isEqualTo(stepsOf(plan)).first().isEqualTo("SCAN few");
    }

    @Test
    void anInsertRunsItsBeforeTriggersThenPlantsThenLiftsAndOnlyThenChecks() throws SQLException {
        open(
                "CREATE TABLE t(id INTEGER PRIMARY KEY, a CHECK(lower('check') NOTNULL))",
                "CREATE TRIGGER older BEFORE INSERT ON t BEGIN SELECT lower('older'); END",
                "CREATE TRIGGER newer BEFORE INSERT ON t BEGIN SELECT lower('newer'); END",
                "CREATE TRIGGER after AFTER INSERT ON t BEGIN SELECT lower('after'); END");
        define("lower", 0, 1, word -> calls.add(textOf(word.get(0))));

        run("INSERT INTO t(a) VALUES(1)");

        assertThat(calls).containsExactly("newer", "older", "plant", "lift", "check", "touch", "after");
    }

    @ParameterizedTest
    @ValueSource(strings = {"a", "id INTEGER PRIMARY KEY, a", "id INTEGER PRIMARY KEY AUTOINCREMENT, a"})
    void theRowidIsChosenWhileTheGhostStandsAndTheGhostLeavesNoTrace(String columns) throws SQLException {
        open("CREATE TABLE t(" + columns + ")", "INSERT INTO t(a) VALUES('old')");

        run("INSERT INTO t(a) VALUES('new')");

        assertThat(rows("SELECT last_insert_rowid(), changes()")).isEqualTo("501:1");
        assertThat(rows("SELECT rowid, a FROM t")).isEqualTo("1:old 501:new");
    }

    @Test
    void aBeforeTriggerSeesMinusOneForARowidThatIsStillToBeChosen() throws SQLException {
        open(PLAIN);

        run("INSERT INTO t VALUES(7, 70, 0)");
        assertThat(calls).doesNotContain("plant");

        run("INSERT INTO t VALUES(NULL, 80, 0)");
        assertThat(calls).contains("plant");
    }

    @ParameterizedTest
    @ValueSource(strings = {"NULL, 1, 2", "1, -1, 2", "1, 1, 1"})
    void aRowThatIsSkippedLeavesNoGhost(String values) throws SQLException {
        open("CREATE TABLE t(a NOT NULL, b CHECK(b > 0), c UNIQUE)", "INSERT INTO t VALUES(1, 1, 1)");

        run("INSERT OR IGNORE INTO t VALUES(" + values + ")");

        assertThat(rows("SELECT rowid FROM t")).isEqualTo("1");
    }

    @Test
    void withoutChecksNothingLiftsTheGhost() throws SQLException {
        open(PLAIN);

        run("PRAGMA ignore_check_constraints = ON", "INSERT INTO t(u) VALUES(30)");

        assertThat(calls).contains("plant").doesNotContain("lift");
    }

    /** Begins a transaction on a new file, with hooks on all its tables. */
    private void open(String... definitions) throws SQLException {
        if (writer != null) {
            writer.close();
            touched.clear();
        }
        Path file = directory.resolve(Integer.toHexString(List.of(definitions).hashCode()));
        try (SqliteStateMachine machine = SqliteStateMachine.open(file, Log.ROOMY)) {
            assertThat(Log.run(machine, definitions)).noneMatch(StatementResult.Failed.class::isInstance);
        }
        writer = new WriteConnection(file, Log.ROOMY);
        defineHooks();
        schema = new PrivateSchema(writer, new CurrentSchema(writer.connection()), Cleanup::close);
        schema.use((inUse, others, catalog, sparePage) -> {
            inUse.values().forEach(table -> tables.put((long) table.id(), table));
            return new HookSchema(inUse, others, catalog, sparePage).overlay();
        });
        run("PRAGMA foreign_keys = ON");
        writer.begin();
        assertThat(schema.load(SchemaReader.of(writer.connection()).tableNames()))
                .isPresent();
    }

    private void defineHooks() throws SQLException {
        define(HookSchema.TOUCH, Function.FLAG_DETERMINISTIC, 0, call -> {
            calls.add("touch");
            StoredTable table = tables.get(call.get(0));
            String row = rows("SELECT * FROM " + table.definition().name() + " WHERE "
                    + table.keyTerms().get(0) + " = " + call.get(1));
            touched.putIfAbsent(table.name() + call.subList(1, call.size()), row);
        });
        define(HookSchema.PLANT, 0, 0, call -> {
            calls.add("plant");
            haunted.add(HookSchema.ghostsOf(tables.get(call.get(0))));
            writer.execute("INSERT INTO " + haunted.get(0) + "(rowid) VALUES(?)", GHOST);
        });
        define(HookSchema.LIFT, 0, 1, none -> {
            if (!haunted.isEmpty()) {
                calls.add("lift");
                writer.execute("DELETE FROM " + haunted.remove(0) + " WHERE rowid = ?", GHOST);
            }
        });
        define(HookSchema.REFUSE, 0, 0, none -> calls.add("refuse"));
    }

    private void define(String name, int flags, int answer, Note note) throws SQLException {
        Function function = new RawFunction() {
            @Override
            protected void xFunc() throws SQLException {
                note.take(arguments());
                result(answer);
            }
        };
        Function.create(writer.connection(), name, function, /* nArgs= */ -1, flags);
    }

    private static String textOf(Object value) {
        return new String(((RowCodec.Text) value).bytes(), StandardCharsets.UTF_8);
    }

    private void run(String... statements) throws SQLException {
        for (String sql : statements) {
            SqliteConnections.execute(writer.connection(), sql);
        }
    }

    private String rows(String query) throws SQLException {
        return writer.cache().rows(query, Integer.MAX_VALUE).stream()
                .map(row -> row.stream().map(String::valueOf).collect(Collectors.joining(":")))
                .collect(Collectors.joining(" "));
    }

    private List<Object> stepsOf(String plan) throws SQLException {
        return Queries.list(writer.connection(), plan, step -> step.getObject("detail"));
    }
}
