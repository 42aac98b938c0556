package io.lightraft.jdbc;

import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.jdbc.text.SqlKind;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Compares this driver's metadata with that of xerial's driver for the same database. */
class MetaDataTests {

    private static final List<String> SCHEMA = List.of(
            "CREATE TABLE author(id INTEGER PRIMARY KEY AUTOINCREMENT, name VARCHAR(20) NOT NULL DEFAULT 'x')",
            "CREATE TABLE \"Book\"(a INT, b TEXT, price DECIMAL(10, 2) UNIQUE, at TIMESTAMP, /* c, */ CONSTRAINT \"the key\" PRIMARY"
                    + " KEY(a, b))",
            "CREATE TABLE line(id INTEGER PRIMARY KEY NOT NULL, a INT, b TEXT, who INT CONSTRAINT of REFERENCES author"
                    + " ON UPDATE SET NULL, x CHECK(x > 0), CONSTRAINT \"2\" FOREIGN KEY(a, b) REFERENCES \"Book\"(a, b) ON DELETE"
                    + " CASCADE DEFERRABLE INITIALLY DEFERRED)",
            "CREATE UNIQUE INDEX by_who ON line(who DESC, a)",
            "CREATE VIEW names AS SELECT name FROM author");

    @TempDir
    static Path directory;

    private static OneNode node;
    private static Connection ours;
    private static Connection xerials;

    @BeforeAll
    static void start() throws Exception {
        node = new OneNode(directory);
        ours = node.connect();
        xerials = DriverManager.getConnection("jdbc:sqlite::memory:");
    }

    @AfterAll
    static void stop() throws SQLException {
        ours.close();
        xerials.close();
        node.close();
    }

    /** Returns the results of all methods that take no arguments or one number. */
    private static Map<String, String> answers(DatabaseMetaData of) throws IllegalAccessException {
        Map<String, String> answers = new TreeMap<>();
        for (Method method : DatabaseMetaData.class.getMethods()) {
            Class<?>[] parameters = method.getParameterTypes();
            boolean plain = method.getReturnType().isPrimitive() || method.getReturnType() == String.class;
            if (plain && parameters.length == 0) {
                answers.put(method.getName(), call(of, method));
            } else if (plain && Arrays.equals(parameters, new Class<?>[] {int.class})) {
                for (int argument : new int[] {0, 1, 2, 4, 8, 1003, 1004, 1005}) {
                    answers.put(method.getName() + " " + argument, call(of, method, argument));
                }
            }
        }
        return answers;
    }

    private static String call(Object of, Method method, Object... arguments) throws IllegalAccessException {
        try {
            return String.valueOf(method.invoke(of, arguments));
        } catch (InvocationTargetException e) {
            return "false"; // xerial's driver throws "not supported" for some methods
        }
    }

    @Test
    void whatNoDatabaseChangesIsTheSameAsXerials() throws Exception {
        Map<String, String> their = answers(xerials.getMetaData());
        Map<String, String> our = answers(ours.getMetaData());
        assertThat(our).hasSizeGreaterThan(200);
        our.entrySet().removeAll(their.entrySet());
        assertThat(our.keySet())
                .containsOnly(
                        "getDriverName",
                        "getDriverVersion",
                        "getDriverMajorVersion",
                        "getDriverMinorVersion",
                        "getURL",
                        "usesLocalFiles",
                        "getNumericFunctions",
                        "getStringFunctions",
                        "getSystemFunctions",
                        "getTimeDateFunctions",
                        "supportsLikeEscapeClause",
                        "supportsResultSetType 1004",
                        "supportsSelectForUpdate",
                        // xerial's driver says that NULL is sorted high, and also first in either direction. Both are
                        // wrong.
                        "nullsAreSortedHigh",
                        "nullsAreSortedLow",
                        "nullsAreSortedAtStart");
    }

    @Test
    void nullsAreSortedAsItSays() throws Exception {
        boolean firstUp = nullComesFirst("ASC");
        boolean firstDown = nullComesFirst("DESC");
        DatabaseMetaData database = ours.getMetaData();
        assertThat(database.nullsAreSortedLow()).isEqualTo(firstUp && !firstDown);
        assertThat(database.nullsAreSortedHigh()).isEqualTo(!firstUp && firstDown);
        assertThat(database.nullsAreSortedAtStart()).isEqualTo(firstUp && firstDown);
        assertThat(database.nullsAreSortedAtEnd()).isEqualTo(!firstUp && !firstDown);
    }

    private static boolean nullComesFirst(String direction) throws SQLException {
        try (Statement statement = ours.createStatement();
                ResultSet rows = statement.executeQuery("SELECT 1 UNION SELECT NULL ORDER BY 1 " + direction)) {
            return rows.next() && rows.getObject(1) == null;
        }
    }

    private interface Question {
        ResultSet ask(DatabaseMetaData database) throws SQLException;
    }

    /** Formats all rows, without the given columns. */
    private static String show(ResultSet result, List<String> without) throws SQLException {
        List<String> rows = new ArrayList<>();
        ResultSetMetaData columns = result.getMetaData();
        while (result.next()) {
            StringBuilder shown = new StringBuilder();
            for (int i = 1; i <= columns.getColumnCount(); i++) {
                if (!without.contains(columns.getColumnLabel(i))) {
                    shown.append(columns.getColumnLabel(i) + "=" + result.getObject(i) + " ");
                }
            }
            rows.add(shown.toString());
        }
        Collections.sort(rows); // xerial's rows are unordered
        return String.join("\n", rows);
    }

    private static void same(Question question, String... without) throws SQLException {
        assertThat(show(question.ask(ours.getMetaData()), List.of(without)))
                .isEqualTo(show(question.ask(xerials.getMetaData()), List.of(without)));
    }

    @Test
    void theSchemaIsToldAsXerialsDriverTellsIt() throws Exception {
        for (Connection connection : List.of(xerials, ours)) {
            try (Statement statement = connection.createStatement()) {
                for (String sql : SCHEMA) {
                    statement.execute(sql);
                }
            }
        }
        same(database -> database.getTables(null, null, "%", new String[] {"TABLE", "VIEW"}));
        same(database -> database.getTables(null, null, "b%", new String[] {"table"}));
        same(database -> database.getTypeInfo());
        for (String table : List.of("author", "Book", "line", "names")) {
            // xerial's values differ or are missing. Here INTEGER has 64 bits, and DECIMAL(10, 2) has a size of 10.
            same(
                    database -> database.getColumns(null, null, table, "%"),
                    "DATA_TYPE",
                    "TYPE_NAME",
                    "COLUMN_SIZE",
                    "BUFFER_LENGTH",
                    "DECIMAL_DIGITS",
                    "CHAR_OCTET_LENGTH");
            same(database -> database.getPrimaryKeys(null, null, table));
            same(database -> database.getIndexInfo(null, null, table, false, false), "ASC_OR_DESC");
        }
        // xerial's driver misses some constraint names, and reports all constraints as deferred if one is.
        same(database -> database.getImportedKeys(null, null, "line"), "FK_NAME", "DEFERRABILITY");
        assertThat(show(ours.getMetaData().getExportedKeys(null, null, "author"), List.of()))
                .contains("PKCOLUMN_NAME=id", "FKCOLUMN_NAME=who", "FK_NAME=of", "DEFERRABILITY=7");
        assertThat(show(ours.getMetaData().getCrossReference(null, null, "book", null, null, "LINE"), List.of()))
                .contains("PKTABLE_NAME=Book", "PKCOLUMN_NAME=b", "FK_NAME=2", "PK_NAME=the key", "DEFERRABILITY=5");
    }

    @Test
    void typesAreThoseThatProgramsCompareWithTheirFields() throws Exception {
        try (Statement statement = ours.createStatement()) {
            statement.execute(
                    "CREATE TABLE typed(id INTEGER, x, n DECIMAL(10, 2), s VARCHAR(7), t TIMESTAMP, b BOOLEAN)");
            List<String> columns = new ArrayList<>();
            ResultSet result = ours.getMetaData().getColumns(null, null, "typed", null);
            while (result.next()) {
                columns.add(result.getString("TYPE_NAME") + " " + result.getInt("DATA_TYPE") + " "
                        + result.getInt("COLUMN_SIZE") + " " + result.getInt("DECIMAL_DIGITS"));
            }
            assertThat(columns)
                    .containsExactly(
                            "INTEGER -5 2000000000 0",
                            "BLOB 12 2000000000 0",
                            "DECIMAL 3 10 2",
                            "VARCHAR 12 7 0",
                            "TIMESTAMP 93 2000000000 0",
                            "BOOLEAN 16 2000000000 0");
            ResultSet key = ours.getMetaData().getExportedKeys(null, null, "typed");
            assertThat(key.next()).isFalse();
        }
    }

    @Test
    void aViewWhoseTableIsGoneHidesNoOtherColumns() throws Exception {
        String before = show(ours.getMetaData().getColumns(null, null, "%", "%"), List.of());
        try (Statement statement = ours.createStatement()) {
            statement.execute("CREATE TABLE gone(a); CREATE VIEW stale AS SELECT a FROM gone; DROP TABLE gone");
            try {
                assertThat(show(ours.getMetaData().getColumns(null, null, "%", "%"), List.of()))
                        .contains("COLUMN_NAME=rootpage")
                        .isEqualTo(before);
            } finally {
                statement.execute("DROP VIEW stale");
            }
        }
    }

    @Test
    void askingBeginsNoTransaction() throws Exception {
        ours.setAutoCommit(false);
        ours.getMetaData().getTables(null, null, null, null).close();
        ours.setReadOnly(true); // would be refused inside a transaction
        ours.setReadOnly(false);
        ours.setAutoCommit(true);
    }

    @Test
    void keywordsThatSqliteAllowsAsNamesAreTakenForNames() throws Exception {
        String keywords = "abort action after always analyze asc attach before begin by cascade cast column conflict"
                + " current database deferred desc detach do each end exclude exclusive explain fail first following"
                + " for generated glob groups if ignore immediate initially instead key last like match materialized"
                + " no nulls of offset others partition plan pragma preceding query raise range recursive regexp"
                + " reindex release rename replace restrict rollback row rows savepoint temp ties trigger unbounded"
                + " vacuum view virtual with without";
        for (String name : keywords.split(" ", -1)) {
            assertThat(keysOf("@ INT CONSTRAINT @ PRIMARY KEY, b CONSTRAINT @ REFERENCES @".replace("@", name)))
                    .contains("PK_NAME=" + name, "FK_NAME=" + name, "DEFERRABILITY=7");
            assertThat(SqlKind.of("WITH @ AS (VALUES(1)) SELECT * FROM @".replace("@", name)))
                    .as(name)
                    .isEqualTo(SqlKind.READ);
        }
    }

    @Test
    void aForeignKeyIsDeferredOnlyWhereSqliteDefersIt() throws Exception {
        assertThat(keysOf("a REFERENCES p DEFERRABLE INITIALLY DEFERRED")).contains("DEFERRABILITY=5");
        for (String columns : List.of(
                "a REFERENCES p NOT DEFERRABLE INITIALLY DEFERRED",
                "a REFERENCES p, initially deferred",
                "a PRIMARY KEY DEFERRABLE INITIALLY DEFERRED, b REFERENCES p")) {
            assertThat(keysOf(columns)).as(columns).contains("DEFERRABILITY=7");
        }
    }

    @Test
    void aKeyIsAutoIncrementWhereverThatIsDeclared() throws Exception {
        for (String columns : List.of(
                "id INTEGER PRIMARY KEY ASC ON CONFLICT FAIL AUTOINCREMENT, b",
                "id INTEGER, b, PRIMARY KEY(id AUTOINCREMENT)",
                "id INTEGER, b, primary key(id asc autoincrement)",
                "id INTEGER, b, PRIMARY KEY(id DESC AUTOINCREMENT) ON CONFLICT FAIL",
                "id INTEGER, b, PRIMARY KEY(id COLLATE NOCASE AUTOINCREMENT)",
                "\"i)d\" INTEGER, b, PRIMARY KEY(\"i)d\"AUTOINCREMENT)",
                "[i d] INTEGER, b, UNIQUE(b) PRIMARY KEY(`i d` /* ) */ AUTOINCREMENT)")) {
            assertThat(keysOf(columns)).as(columns).containsOnlyOnce("IS_AUTOINCREMENT=YES");
        }
        assertThat(keysOf("id INTEGER, CONSTRAINT [the key] PRIMARY KEY(id AUTOINCREMENT)"))
                .contains("IS_AUTOINCREMENT=YES", "PK_NAME=the key");
        for (String columns : List.of(
                "\"autoincrement\" INTEGER, PRIMARY KEY([autoincrement])",
                "id INTEGER, CONSTRAINT `autoincrement` PRIMARY KEY(id /* AUTOINCREMENT */)",
                "id INTEGER PRIMARY KEY CHECK(id <> 'AUTOINCREMENT')")) {
            assertThat(keysOf(columns)).as(columns).doesNotContain("IS_AUTOINCREMENT=YES");
        }
    }

    /** Creates a table temporarily, and returns its columns and keys. */
    private static String keysOf(String columns) throws SQLException {
        ours.setAutoCommit(false);
        try (Statement statement = ours.createStatement()) {
            statement.execute("CREATE TABLE keyed(" + columns + ")");
            DatabaseMetaData database = ours.getMetaData();
            return show(database.getColumns(null, null, "keyed", null), List.of())
                    + show(database.getPrimaryKeys(null, null, "keyed"), List.of())
                    + show(database.getImportedKeys(null, null, "keyed"), List.of());
        } finally {
            ours.rollback();
            ours.setAutoCommit(true);
        }
    }
}
