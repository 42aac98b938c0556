package io.lightraft.sql;

import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.sql.api.ReadOptions;
import io.lightraft.sql.api.WriteOptions;
import io.lightraft.sql.apply.PlainSqlite;
import io.lightraft.sql.apply.SqliteStateMachine;
import io.lightraft.sql.command.Settings.Setting;
import io.lightraft.sql.command.Statement;
import io.lightraft.sql.command.StatementResult;
import io.lightraft.sql.connection.ClusterLimits;
import io.lightraft.sql.plan.ParsedStatement;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Checks that each session setting works as in plain SQLite: before, between and after other statements, and however
 * the statements are sent.
 */
class SettingPlacesTests {

    private static final List<String> SCHEMA = List.of(
            "CREATE TABLE p(a PRIMARY KEY)",
            "CREATE TABLE c(a REFERENCES p ON DELETE CASCADE)",
            "CREATE TABLE t(a CHECK (a != 'bad'))",
            "CREATE TABLE n(a)",
            "CREATE TRIGGER up AFTER INSERT ON n WHEN new.a < 3 BEGIN INSERT INTO n VALUES(new.a + 1); END",
            "CREATE TABLE r(a)",
            "CREATE VIEW v AS SELECT a FROM r",
            "INSERT INTO t VALUES('x'), ('X'), ('y')");

    private static final List<String> READS = List.of("SELECT a FROM t", "SELECT a FROM t WHERE a LIKE 'X' ORDER BY a");

    /** Statements that never fail. Each setting that affects writes changes the result of one of them. */
    private static final List<String> WRITES = List.of(
            "INSERT OR IGNORE INTO t VALUES('bad')",
            "INSERT INTO n VALUES(0)",
            "SELECT count(*) FROM n",
            "INSERT INTO p VALUES(1)",
            "INSERT INTO c VALUES(1)",
            "DELETE FROM p",
            "SELECT count(*) FROM c");

    /** Extra statements for single settings, because these statements take longer or can fail. */
    private static final Map<Setting, List<String>> OWN_WRITES = Map.of(
            Setting.LEGACY_ALTER_TABLE,
            List.of(
                    "ALTER TABLE r RENAME TO s",
                    "SELECT sql FROM sqlite_schema WHERE name = 'v'",
                    "ALTER TABLE s RENAME TO r"),
            Setting.DEFER_FOREIGN_KEYS,
            List.of("INSERT INTO c VALUES(9)", "INSERT INTO p VALUES(9)"));

    private static final List<String> CLEANING =
            List.of("DELETE FROM c", "DELETE FROM p", "DELETE FROM n", "DELETE FROM t WHERE a = 'bad'");

    private static final String FAILED = "failed";

    enum Way {
        TYPED,
        LINES,
        ONE_LINE,
        REQUEST,
        ATOMIC_REQUEST,
        QUERY;

        boolean endsAtFailure(boolean inTransaction) {
            return this == ONE_LINE || this == ATOMIC_REQUEST || this == REQUEST && inTransaction;
        }

        List<String> transactions() {
            return switch (this) {
                case TYPED, LINES, ONE_LINE -> List.of("", "BEGIN", "BEGIN READONLY");
                case REQUEST -> List.of("", "BEGIN");
                case ATOMIC_REQUEST, QUERY -> List.of("");
            };
        }
    }

    @TempDir
    Path directory;

    private SingleNode node;
    private Path plainFile;

    @BeforeEach
    void open() throws Exception {
        node = new SingleNode(directory, 2);
        plainFile = directory.resolve("plain.sqlite");
        run(Way.TYPED, SCHEMA);
        runPlain(SCHEMA, Way.TYPED, false);
    }

    @AfterEach
    void close() {
        node.close();
    }

    @Tag("thorough")
    @ParameterizedTest
    @EnumSource
    void meanTheSame(Way way) throws Exception {
        for (String begin : way.transactions()) {
            boolean writes = way != Way.QUERY && !begin.equals("BEGIN READONLY");
            for (Setting setting : Setting.values()) {
                List<String> script = script(setting, begin, writes);
                boolean ends = way.endsAtFailure(!begin.isEmpty());
                List<String> here = run(way, script);
                List<String> there = runPlain(script, way, ends);
                String failure = there.get(there.size() - 1);
                if (ends && failure.startsWith(FAILED)) { // earlier results may or may not be reported
                    assertThat(here).as("%s, %s", setting, begin).contains(failure);
                } else {
                    assertThat(here).as("%s, %s, %s", setting, begin, script).isEqualTo(there);
                }
                run(Way.TYPED, CLEANING);
                runPlain(CLEANING, Way.TYPED, false);
            }
        }
        assertNothingIsLeftBehind();
    }

    private static List<String> script(Setting setting, String begin, boolean writes) {
        List<String> script = new ArrayList<>(List.of("PRAGMA foreign_keys = ON"));
        if (!begin.isEmpty()) {
            script.add(begin);
        }
        String set = "PRAGMA " + setting.pragma() + " = ";
        for (String value : List.of("ON", "OFF")) {
            script.add(set + value);
            script.add("PRAGMA " + setting.pragma());
            script.addAll(READS);
            if (writes) {
                script.addAll(WRITES);
                script.addAll(OWN_WRITES.getOrDefault(setting, List.of()));
                script.addAll(CLEANING);
            }
        }
        script.add(set + "ON");
        if (!begin.isEmpty()) {
            script.add("COMMIT");
            script.add("PRAGMA " + setting.pragma());
            script.addAll(READS);
        }
        return script;
    }

    private List<String> run(Way way, List<String> script) throws IOException {
        Database database = node.database;
        Session session = new Session();
        Collector answers = new Collector(session);
        List<Statement> given = script.stream().map(Statement::of).toList();
        List<List<ParsedStatement>> parsed =
                given.stream().map(ParsedStatement::parse).toList();
        switch (way) {
            case TYPED -> {
                for (Statement statement : given) {
                    database.run(session, statement, ReadOptions.DEFAULT, answers);
                }
            }
            case LINES -> database.runQueued(session, RecordedStatement.ofLines(parsed), ReadOptions.DEFAULT, answers);
            case ONE_LINE -> {
                List<ParsedStatement> line =
                        parsed.stream().flatMap(List::stream).toList();
                database.runQueued(session, RecordedStatement.ofLines(List.of(line)), ReadOptions.DEFAULT, answers);
            }
            case REQUEST, ATOMIC_REQUEST -> {
                WriteOptions options = new WriteOptions(way == Way.ATOMIC_REQUEST, Duration.ofSeconds(10));
                database.execute(session, given, options, answers);
            }
            case QUERY -> database.query(session, given, ReadOptions.DEFAULT, answers);
        }
        database.close(session);
        List<String> shown = new ArrayList<>();
        for (StatementResult result : answers.results()) {
            shown.add(shown(given.get(shown.size()), result));
        }
        return shown;
    }

    private List<String> runPlain(List<String> script, Way way, boolean endsAtFailure) throws Exception {
        List<String> shown = new ArrayList<>();
        try (PlainSqlite plain = new PlainSqlite(plainFile)) {
            for (String sql : script) {
                if (way == Way.ATOMIC_REQUEST && shown.size() == 2) { // leading settings count as before BEGIN
                    plain.result(Statement.of("BEGIN"));
                }
                Statement statement = Statement.of(sql.replace(" READONLY", ""));
                shown.add(shown(statement, plain.result(statement)));
                if (endsAtFailure && shown.get(shown.size() - 1).startsWith(FAILED)) {
                    break;
                }
            }
            if (way == Way.ATOMIC_REQUEST) {
                plain.result(Statement.of(shown.size() < script.size() ? "ROLLBACK" : "COMMIT"));
            }
        }
        return shown;
    }

    private static String shown(Statement statement, StatementResult result) {
        boolean silent =
                result instanceof StatementResult.Rows rows && rows.columns().isEmpty();
        String shown = silent ? "done" : PlainSqlite.shown(statement, result);
        return shown.startsWith("failed 8 ") ? "failed, as it is read-only" : shown;
    }

    /** Asserts that a node that applies the same entries in one batch ends up with the same rows. */
    private void assertNothingIsLeftBehind() throws Exception {
        Path file = directory.resolve("other.sqlite");
        try (SqliteStateMachine other = SqliteStateMachine.open(file, ClusterLimits.DEFAULT)) {
            other.apply(node.committed);
        }
        String[] kinds = {"table"};
        assertThat(PlainSqlite.content(file, kinds)).isEqualTo(PlainSqlite.content(node.machine.file(), kinds));
    }
}
