package io.lightraft.sql.apply;

import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.OtherSqlite;
import io.lightraft.Seeds;
import io.lightraft.node.api.state.StateMachine;
import io.lightraft.raft.api.ConfState;
import io.lightraft.sql.command.SqlErrors;
import io.lightraft.sql.command.StatementResult;
import io.lightraft.sql.connection.Queries;
import io.lightraft.sql.connection.SqliteConnections;
import io.lightraft.sql.connection.WriteConnection;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Compares generated changes of constraints with those of the releases of SQLite that they stand in for. */
class ConstraintChangesTests {

    private static final String OLD = "3.53.4.0 amd64";
    private static final String NEW = "3.55.0.0 amd64";
    private static final String PARENT = "CREATE TABLE p(id INTEGER PRIMARY KEY)";
    private static final String ADD_CHECK = "ALTER TABLE t ADD CHECK (a > 0)";

    private static final String[] SPACES = {" ", " ", " ", "  ", "\n  ", " /* ), */ ", " -- not null\n"};
    private static final String[] NAMES = {"k0", "K1", "\"k2\"", "[k3]", "'k4'", "\"k \"\"5\""};
    private static final String[] CONDITIONS = {"a > 0", "b IS NOT NULL", "t.c < 5", "a IN (1, 2) -- )\n", "0", "d"};
    private static final String[] OF_COLUMNS = {
        "NOT NULL",
        "NOT NULL",
        "not null on conflict ignore",
        "NULL",
        "UNIQUE",
        "CHECK(a <> 9)",
        "DEFAULT 1",
        "DEFAULT NULL",
        "COLLATE nocase",
        "REFERENCES p",
        "REFERENCES p(id)",
        "REFERENCES p ON DELETE SET DEFAULT",
        "REFERENCES p(id) ON UPDATE SET NULL NOT DEFERRABLE",
        "REFERENCES p DEFERRABLE INITIALLY DEFERRED"
    };
    private static final String[] OF_TABLES = {
        "CHECK (b <> 9)",
        "UNIQUE(a, b)",
        "FOREIGN KEY(a) REFERENCES p",
        "FOREIGN KEY (b) REFERENCES p(id) ON DELETE SET DEFAULT NOT DEFERRABLE"
    };

    private interface Database {
        /** Returns SQLite's primary code. */
        int run(String sql) throws SQLException;
    }

    @TempDir
    Path directory;

    private SqliteStateMachine machine;

    @BeforeEach
    void open() {
        machine = SqliteStateMachine.open(directory.resolve("node.sqlite"), Log.ROOMY);
        machine.bootstrap(new StateMachine.AppliedPosition(1, 1, ConfState.ofVoters(List.of(1L))));
    }

    @AfterEach
    void close() {
        machine.close();
    }

    @Test
    void underRules9ANodeAppliesEntriesAsAMemberWithSqlite353Does() throws Exception {
        record(9, OLD + " and " + NEW);
        try (Connection old = OtherSqlite.OF_SPRING_BOOT.connect()) {
            compare(old, machine.database().writer(), this::apply);
        }
    }

    @Test
    void theOldDialectStaysUntilTheRulesFixOne() {
        record(9, OLD);
        Log.run(machine, "CREATE TABLE t(a)", "INSERT INTO t VALUES(NULL)");

        record(9, NEW + ", formerly 3.53.4.0");
        assertThat(apply(ADD_CHECK)).isEqualTo(SqlErrors.CONSTRAINT);

        record(10, OLD + " and " + NEW);
        assertThat(apply(ADD_CHECK)).isZero();
    }

    @Test
    void aClusterThatHasOnlyHadSqlite355KeepsItsDialectUnderRules9() {
        record(9, NEW);
        Log.run(machine, "CREATE TABLE t(a)", "INSERT INTO t VALUES(NULL)");

        assertThat(apply(ADD_CHECK)).isZero();
    }

    @Test
    void underRules9AMemberWithoutTheseStatementsMakesThemFailEverywhere() {
        record(9, "3.51.3.0 amd64 and " + NEW);
        Log.run(machine, "CREATE TABLE t(a)");

        assertThat(apply(ADD_CHECK)).isEqualTo(SqlErrors.ERROR);
    }

    @Test
    void theChangeKeepsTheSessionsCountsAndFindsATemporaryTableFirst() {
        record(9, OLD);

        List<StatementResult> results = Log.run(
                machine,
                "CREATE TABLE u(a)",
                "CREATE TEMP TABLE t(a)",
                "INSERT INTO t VALUES(1), (2)",
                ADD_CHECK,
                "INSERT INTO u VALUES(changes()) RETURNING a",
                "INSERT INTO t VALUES(0)");

        assertThat(results.get(3)).isEqualTo(results.get(2));
        assertThat(((StatementResult.Rows) results.get(4)).rows()).containsExactly(List.of(2L));
        assertThat(codeOf(results.get(5))).isEqualTo(SqlErrors.CONSTRAINT);
    }

    private void record(int rules, String engines) {
        Log.apply(
                machine,
                new Log(machine.appliedIndex()).entry(machine.rules().raise().command(rules, engines)));
    }

    private int apply(String sql) {
        return codeOf(Log.run(machine, sql).get(0));
    }

    private static int codeOf(StatementResult result) {
        return result instanceof StatementResult.Failed failed ? SqlErrors.primary(failed.code()) : 0;
    }

    private static int run(Connection connection, String sql) {
        try {
            SqliteConnections.execute(connection, sql);
            return 0;
        } catch (SQLException e) {
            return e.getErrorCode();
        }
    }

    private static void compare(Connection expected, WriteConnection writer, Database actual) throws SQLException {
        assertThat(actual.run(PARENT)).isEqualTo(run(expected, PARENT));
        for (long seed : Seeds.upTo(1_000)) {
            List<String> done = new ArrayList<>();
            for (String sql : script(new Random(seed))) {
                done.add(sql);
                assertThat(actual.run(sql) + " " + definitionIn(writer.connection()))
                        .as("seed %d: %s", seed, done)
                        .isEqualTo(run(expected, sql) + " " + definitionIn(expected));
            }
        }
    }

    private static List<String> definitionIn(Connection connection) throws SQLException {
        return Queries.list(connection, "SELECT sql FROM sqlite_schema WHERE name = 't'", row -> row.getString(1));
    }

    private static List<String> script(Random random) {
        List<String> script = new ArrayList<>(List.of("DROP TABLE IF EXISTS t", createTable(random)));
        script.add(pick(random, "INSERT INTO t VALUES(1, 1, 1)", "INSERT INTO t VALUES(NULL, 1, NULL)"));
        for (int i = 0; i < 8; i++) {
            String column = "ALTER " + pick(random, "", "COLUMN ") + pick(random, "a", "B", "\"c\"", "a", "c", "d");
            String action = pick(
                    random,
                    "ADD " + named(random, "CHECK (" + pick(random, CONDITIONS) + ")"),
                    "DROP CONSTRAINT " + pick(random, NAMES),
                    "DROP CONSTRAINT " + pick(random, NAMES),
                    column + " SET NOT NULL",
                    column + " DROP NOT NULL");
            script.add("ALTER TABLE " + pick(random, "t", "main.T", "\"t\"") + " " + action
                    + pick(random, "", "", "", ";", " /* a */ -- b", " ON CONFLICT FAIL", " NOT NULL"));
        }
        return script;
    }

    private static String createTable(Random random) {
        List<String> parts = new ArrayList<>();
        for (String name : List.of("a", "b INT", "c NUMERIC(9, 2)")) {
            StringBuilder column = new StringBuilder(name);
            for (int i = random.nextInt(4); i > 0; i--) {
                column.append(pick(random, SPACES)).append(named(random, pick(random, OF_COLUMNS)));
            }
            parts.add(column + pick(random, "", pick(random, SPACES)));
        }
        for (int i = random.nextInt(3); i > 0; i--) {
            parts.add(named(random, pick(random, OF_TABLES)) + pick(random, "", pick(random, SPACES)));
        }
        return "CREATE TABLE t(" + String.join("," + pick(random, "", pick(random, SPACES)), parts) + ")";
    }

    private static String named(Random random, String constraint) {
        return pick(random, "", "CONSTRAINT " + pick(random, NAMES) + pick(random, SPACES)) + constraint;
    }

    private static String pick(Random random, String... choices) {
        return choices[random.nextInt(choices.length)];
    }
}
