package io.lightraft.sql.apply;

import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.sql.command.Command;
import io.lightraft.sql.command.Command.Mode;
import io.lightraft.sql.command.SessionValues;
import io.lightraft.sql.command.Settings;
import io.lightraft.sql.command.Settings.Setting;
import io.lightraft.sql.command.Statement;
import io.lightraft.sql.command.StatementResult;
import io.lightraft.sql.command.StatementResult.Changed;
import io.lightraft.sql.command.StatementResult.Failed;
import io.lightraft.sql.command.StatementResult.Rows;
import io.lightraft.sql.connection.ClusterLimits;
import io.lightraft.sql.text.SqlText;
import io.lightraft.sql.text.SqlText.Kind;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A node must be able to read every definition in its schema after a restart, and so must nodes that get a copy. */
class DefinitionsTests {

    @TempDir
    Path directory;

    /**
     * The table is empty, so no row calls the function. Definitions that plain SQLite accepts too are left out, because
     * it can read those.
     */
    @Test
    @Tag("thorough")
    void eachFunctionThatSqliteItselfWouldNotTake() throws Exception {
        List<String> doubtful = new ArrayList<>(List.of("CREATE TABLE t(a)"));
        try (SqliteStateMachine machine = open();
                Connection plain = DriverManager.getConnection("jdbc:sqlite::memory:")) {
            Log.run(machine, "CREATE TABLE t(a)");
            plain.createStatement().execute("CREATE TABLE t(a)");
            for (List<Object> name : ((Rows) Log.run(machine, "SELECT DISTINCT name FROM pragma_function_list")
                            .get(0))
                    .rows()) {
                List<String> definitions = definitions((String) name.get(0), 50 * doubtful.size());
                List<StatementResult> results = Log.run(
                        machine,
                        definitions.stream()
                                .flatMap(sql -> Stream.of(
                                        sql, "DROP " + (sql.contains("INDEX") ? "INDEX i" : "TABLE i") + number(sql)))
                                .toArray(String[]::new));
                for (int i = 0; i < definitions.size(); i++) {
                    if (results.get(2 * i) instanceof Changed && !takes(plain, definitions.get(i))) {
                        doubtful.add(definitions.get(i));
                    }
                }
            }
            Log.run(machine, "DROP TABLE t");
            assertThat(Log.run(machine, doubtful.toArray(String[]::new)))
                    .hasSizeGreaterThan(20)
                    .doesNotHaveAnyElementsOfTypes(Failed.class);
        }
        assertIsUsable();
    }

    private static String number(String definition) {
        return definition.replaceFirst("\\D*(\\d+).*", "$1");
    }

    private static List<String> definitions(String function, int first) {
        List<String> definitions = new ArrayList<>();
        for (int arguments = 0; arguments < 4; arguments++) {
            String call = "\"" + function + "\"(" + String.join(", ", Collections.nCopies(arguments, "a")) + ")";
            int number = first + 10 * arguments;
            definitions.add("CREATE INDEX i" + number++ + " ON t(" + call + ")");
            definitions.add("CREATE INDEX i" + number++ + " ON t(a) WHERE " + call + " > 1");
            definitions.add("CREATE TABLE i" + number++ + "(a, b AS (" + call + "))");
            definitions.add("CREATE TABLE i" + number + "(a, CHECK(" + call + " > 1))");
        }
        definitions.removeIf(sql -> SqlText.parse(sql).kind() == Kind.REFUSED);
        return definitions;
    }

    private static boolean takes(Connection plain, String definition) throws SQLException {
        try (java.sql.Statement statement = plain.createStatement()) {
            statement.execute("SAVEPOINT s");
            statement.execute(definition);
            return true;
        } catch (SQLException e) {
            return false;
        } finally {
            plain.createStatement().execute("ROLLBACK TO s");
        }
    }

    /** This is how a dump writes virtual tables. */
    @Tag("thorough")
    @ParameterizedTest
    @ValueSource(
            strings = {
                "CREATE VIRTUAL TABLE x USING fts5(a);",
                "CREATE VIRTUAL TABLE x USING fts5(a); ",
                "CREATE VIRTUAL TABLE x USING fts5(a);;",
                "CREATE VIRTUAL TABLE x USING fts5(a); -- b",
                "CREATE VIRTUAL TABLE x USING fts5(a) -- b",
                "CREATE VIRTUAL TABLE x USING fts5(a); DROP TABLE t",
                "CREATE VIRTUAL TABLE x USING fts5(a /*",
                "CREATE VIRTUAL TABLE /* main. */ x USING fts5(a)",
                "CREATE VIRTUAL TABLE main.x USING fts5(a)",
                "CREATE VIRTUAL TABLE temp.x USING fts5(a)",
                "CREATE VIRTUAL TABLE IF NOT EXISTS x USING rtree(a, b, c)",
                "CREATE VIRTUAL TABLE x USING nosuch(a)",
                "CREATE VIRTUAL TABLE x USING rtree(a)"
            })
    void rowsOfTheSchema(String definition) throws Exception {
        try (SqliteStateMachine machine = open()) {
            Statement row =
                    Statement.of("INSERT INTO sqlite_schema(type,name,tbl_name,rootpage,sql)VALUES('table','x','x',0,'"
                            + definition + "')");
            SessionValues session = new SessionValues(null, 0, Settings.NONE.with(Setting.WRITABLE_SCHEMA, true));
            Log log = new Log(0);
            Log.apply(machine, log.entry("CREATE TABLE t(a)"));
            Log.apply(machine, log.entry(new Command.Write(List.of(row), Mode.EACH, session, null)));
        }
        assertIsUsable();
    }

    /** SQLite complains about these rows, but a follower must be able to get the database anyway. */
    @Tag("thorough")
    @ParameterizedTest
    @ValueSource(
            strings = {
                "CREATE VIRTUAL TABLE f USING fts4(content='t')",
                "CREATE VIRTUAL TABLE f USING fts4(content='t'); DROP TABLE t; CREATE TABLE t(a)",
                "CREATE VIRTUAL TABLE f USING fts4(content='t'); DROP TABLE t",
                "CREATE VIRTUAL TABLE f USING fts4(content='t', languageid='l'); INSERT INTO f(f) VALUES('rebuild')",
                "CREATE VIRTUAL TABLE f USING fts5(a, content='t')",
                "CREATE VIRTUAL TABLE f USING fts5vocab(gone, row)",
                "CREATE TABLE c(a CHECK (a > 1)); PRAGMA ignore_check_constraints = 1; INSERT INTO c VALUES(0)"
            })
    void whatIsWrongWithRows(String statements) throws Exception {
        try (SqliteStateMachine machine = open()) {
            Log.run(machine, "CREATE TABLE t(a)", "INSERT INTO t VALUES('some words')");
            Log.run(machine, statements.split("; "));
        }
        assertIsUsable();
    }

    private SqliteStateMachine open() {
        return SqliteStateMachine.open(directory.resolve("file"), ClusterLimits.DEFAULT);
    }

    private void assertIsUsable() throws Exception {
        try (SqliteStateMachine machine = open()) {
            List<StatementResult> results = Log.run(machine, "CREATE TABLE later(a)", "INSERT INTO later VALUES(1)");
            assertThat(results).doesNotHaveAnyElementsOfTypes(Failed.class);
            Path copy = directory.resolve("copy");
            machine.copyTo(copy);
            machine.inspect(copy);
            machine.exportTo(directory.resolve("exported"));
            machine.rewriteTo(directory.resolve("rewritten"));
            machine.replaceWith(copy);
        }
    }
}
