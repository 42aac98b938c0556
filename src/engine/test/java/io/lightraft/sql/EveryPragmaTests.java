package io.lightraft.sql;

import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.sql.api.ReadOptions;
import io.lightraft.sql.api.ResultSink;
import io.lightraft.sql.api.WriteOptions;
import io.lightraft.sql.apply.PlainSqlite;
import io.lightraft.sql.command.Column;
import io.lightraft.sql.command.Statement;
import io.lightraft.sql.command.StatementResult;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tries every PRAGMA of SQLite. Programs send many of them on each connection, and read the answers of some. */
class EveryPragmaTests {

    /** PRAGMAs whose answer depends on the connection, or on earlier writes. */
    private static final Set<String> OF_CONNECTION = Set.of(
            "database_list", "data_version", "function_list", "journal_size_limit", "module_list", "synchronous");

    private static final Statement INSERT = Statement.of("INSERT INTO t VALUES(1)");
    private static final ReadOptions READING = ReadOptions.DEFAULT;

    @TempDir
    Path directory;

    private SingleNode node;
    private Database database;

    @BeforeEach
    void open() throws IOException {
        node = new SingleNode(directory, 2);
        database = node.database;
        run("CREATE TABLE t(a)");
    }

    @AfterEach
    void close() {
        node.close();
    }

    private interface Door {
        void give(Session session, Statement pragma, ResultSink sink) throws IOException;
    }

    /** Runs a PRAGMA in a new session, and returns the session's last result. */
    private StatementResult last(Door door, Statement pragma) throws IOException {
        Session session = new Session();
        Collector results = new Collector(session);
        door.give(session, pragma, results);
        database.close(session);
        return results.results().get(results.results().size() - 1);
    }

    private StatementResult run(String sql) throws IOException {
        return last((session, statement, sink) -> database.run(session, statement, READING, sink), Statement.of(sql));
    }

    private Door behind(String... before) {
        return (session, pragma, sink) -> {
            for (String sql : before) {
                database.run(session, Statement.of(sql), READING, sink);
            }
            database.run(session, pragma, READING, sink);
        };
    }

    private Door request(boolean atomic) {
        WriteOptions options = new WriteOptions(atomic, Duration.ofSeconds(10));
        return (session, pragma, sink) -> database.execute(session, List.of(INSERT, pragma), options, sink);
    }

    @Test
    void answersTheSameInEveryDoorAndAsSqliteDoes() throws Exception {
        Map<String, Door> doors = Map.of(
                "BEGIN", behind("BEGIN", INSERT.sql()),
                "BEGIN READONLY", behind("BEGIN READONLY", "SELECT 1"),
                "a request", request(false),
                "an atomic request", request(true),
                "a query", (session, pragma, sink) -> database.query(session, List.of(pragma), READING, sink));
        try (PlainSqlite plain = new PlainSqlite(directory.resolve("plain.sqlite"))) {
            plain.result(Statement.of("CREATE TABLE t(a)"));
            StatementResult.Rows all = (StatementResult.Rows) plain.result(Statement.of("PRAGMA pragma_list"));
            for (List<?> row : all.rows()) {
                String name = String.valueOf(row.get(0));
                if (name.equals("incremental_vacuum")) {
                    continue;
                }
                Statement pragma = Statement.of("PRAGMA " + name);
                StatementResult here = run(pragma.sql());
                assertThat(here).as(name).isNotInstanceOf(StatementResult.Failed.class);
                assertThat(columns(here)).as(name).isEqualTo(columns(plain.result(pragma)));
                for (Map.Entry<String, Door> door : doors.entrySet()) {
                    if (!OF_CONNECTION.contains(name)) {
                        assertThat(rows(last(door.getValue(), pragma)))
                                .as("%s in %s", name, door.getKey())
                                .isEqualTo(rows(run(pragma.sql())));
                    }
                }
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"PRAGMA incremental_vacuum", "PRAGMA main.INCREMENTAL_VACUUM(100)"})
    void refusesIncrementalVacuumAndNamesTheAlternative(String sql) throws IOException {
        assertThat(run(sql))
                .isInstanceOfSatisfying(
                        StatementResult.Failed.class,
                        failed -> assertThat(failed.message()).contains("/admin/vacuum"));
    }

    @Test
    void answersWhenItIsSetWhereSqliteDoes() throws Exception {
        try (PlainSqlite plain = new PlainSqlite(directory.resolve("plain.sqlite"))) {
            StatementResult.Rows all = (StatementResult.Rows) plain.result(Statement.of("PRAGMA pragma_list"));
            for (List<?> row : all.rows()) {
                Statement pragma = Statement.of("PRAGMA " + row.get(0) + " = 1");
                assertThat(columns(run(pragma.sql()))).as(pragma.sql()).isEqualTo(columns(plain.result(pragma)));
            }
        }
    }

    /** SQLite leaves CHECKs out of the schema of a connection that can't write. */
    @Test
    void integrityCheckFindsRowsThatViolateACheckInEveryDoor() throws IOException {
        run("CREATE TABLE c(a CHECK (a > 0))");
        Statement insert = Statement.of("INSERT INTO c VALUES(-1)");
        last(behind("PRAGMA ignore_check_constraints = ON"), insert);
        for (String check : List.of(
                "PRAGMA integrity_check",
                "PRAGMA main.quick_check(5)",
                "/* first */ PRAGMA/**/main . \"Integrity_Check\"",
                "SELECT * FROM pragma_integrity_check")) {
            for (String begin : List.of("SELECT 1", "BEGIN", "BEGIN READONLY")) {
                assertThat(rows(last(behind(begin), Statement.of(check))))
                        .as("%s behind %s", check, begin)
                        .isEqualTo(List.of(List.of("CHECK constraint failed in c")));
            }
            assertThat(rows(last(behind("PRAGMA ignore_check_constraints = ON"), Statement.of(check))))
                    .isEqualTo(List.of(List.of("ok")));
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "PRAGMA foreign_keys ON",
                "PRAGMA foreign_keys = ?",
                "PRAGMA foreign_keys = ON OFF",
                "PRAGMA foreign_keys = (1)",
                "PRAGMA foreign_keys()",
                "PRAGMA cache_size 5",
                "PRAGMA main.journal_mode = :mode",
                "PRAGMA user_version = 5 + 1",
                "PRAGMA other.foreign_keys = ON",
            })
    void failsInSqlitesWordsWhereItIsMistyped(String sql) throws Exception {
        StatementResult failure;
        try (PlainSqlite plain = new PlainSqlite(directory.resolve("plain.sqlite"))) {
            failure = plain.result(Statement.of(sql));
        }
        assertThat(run(sql)).isInstanceOf(StatementResult.Failed.class).isEqualTo(failure);
        assertThat(rows(run("PRAGMA foreign_keys"))).isEqualTo(List.of(List.of(0L)));
    }

    /** Programs use data_version to learn whether what they have cached is still valid. */
    @Test
    void dataVersionChangesWithEachWriteWhicheverConnectionAnswers() throws IOException {
        Session holder = new Session(); // holds the reader that has answered so far
        StatementResult before = run("PRAGMA data_version");
        database.run(holder, Statement.of("BEGIN READONLY"), READING, new RecordingSink());
        database.run(holder, Statement.of("SELECT 1"), READING, new RecordingSink());
        assertThat(rows(run("PRAGMA data_version"))).isEqualTo(rows(before));
        run(INSERT.sql());
        database.close(holder);
        assertThat(rows(run("PRAGMA data_version"))).isNotEqualTo(rows(before));
    }

    private static List<String> columns(StatementResult result) {
        return result instanceof StatementResult.Rows rows
                ? rows.columns().stream().map(Column::name).toList()
                : List.of();
    }

    private static List<?> rows(StatementResult result) {
        return result instanceof StatementResult.Rows rows
                ? rows.rows()
                : result instanceof StatementResult.Failed ? List.of(result) : List.of();
    }
}
