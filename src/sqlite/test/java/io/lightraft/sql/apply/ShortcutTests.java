package io.lightraft.sql.apply;

import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.node.api.state.CommittedEntry;
import io.lightraft.sql.command.Command;
import io.lightraft.sql.command.SessionValues;
import io.lightraft.sql.command.Statement;
import io.lightraft.sql.command.StatementResult;
import io.lightraft.sql.connection.ClusterLimits;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A node keeps statements prepared, and runs plain writes without a savepoint and without giving SQLite the session's
 * counts. None of that may show. So a second node gets the same entries, each ending with a statement that rules out all
 * shortcuts, where the first gets one that doesn't.
 */
class ShortcutTests {

    private static final ClusterLimits LIMITS = ClusterLimits.DEFAULT.withForeignKeys(true);
    private static final Statement ALLOWS_SHORTCUTS = Statement.of("SELECT 1 WHERE 0");
    private static final Statement FORBIDS_SHORTCUTS = Statement.of("PRAGMA user_version");

    private static final List<String> WRITES = List.of(
            "INSERT INTO t(v) VALUES(?1)",
            "INSERT INTO t VALUES(?1, ?1)",
            "INSERT OR IGNORE INTO t VALUES(?1, ?1)",
            "REPLACE INTO t VALUES(?1, ?1 + 1) RETURNING id",
            "INSERT INTO t VALUES(?1, 0) ON CONFLICT DO UPDATE SET v = v + 100",
            "INSERT OR FAIL INTO t(v) VALUES(?1 + 20), (?1), (?1 + 40)",
            "INSERT OR ROLLBACK INTO t(v) VALUES(?1)",
            "INSERT OR IGNORE INTO t VALUES(?1 + 30, ?1 + 30), (iif(?1 = 3, 'text', NULL), ?1 + 50)",
            "INSERT OR IGNORE INTO t VALUES(iif(?1 = 4, 9223372036854775807, ?1), ?1 + 60)",
            "INSERT OR IGNORE INTO keyed VALUES(?1)",
            "INSERT INTO child VALUES(?1)",
            "INSERT INTO copy SELECT * FROM t WHERE id = ?1",
            "INSERT OR FAIL INTO t(v) SELECT ?1 + 70 UNION ALL SELECT ?1",
            "UPDATE t SET v = v + 1 WHERE id > ?1",
            "UPDATE t SET id = id + 10 WHERE id = ?1",
            "UPDATE t SET v = json(iif(id = ?1, '{', v)) + 1000",
            "DELETE FROM t WHERE id >= ?1",
            "INSERT INTO seen VALUES(?1, changes(), last_insert_rowid())",
            "SELECT ?1, changes(), last_insert_rowid()");

    @TempDir
    Path directory;

    private SqliteStateMachine quick;
    private SqliteStateMachine plain;

    @BeforeEach
    void open() {
        quick = SqliteStateMachine.open(directory.resolve("quick"), LIMITS);
        plain = SqliteStateMachine.open(directory.resolve("plain"), LIMITS);
        define("CREATE TABLE t(id INTEGER PRIMARY KEY, v UNIQUE)");
        define("CREATE TABLE copy(id INTEGER PRIMARY KEY, v UNIQUE)");
        define("CREATE TABLE keyed(k PRIMARY KEY) WITHOUT ROWID");
        define("CREATE TABLE child(parent REFERENCES t ON DELETE CASCADE ON UPDATE CASCADE)");
        define("CREATE TABLE seen(a, b, c)");
    }

    @AfterEach
    void close() {
        quick.close();
        plain.close();
    }

    private void define(String sql) {
        assertThat(Log.run(quick, sql))
                .isEqualTo(Log.run(plain, sql))
                .noneMatch(StatementResult.Failed.class::isInstance);
    }

    @Tag("thorough")
    @ParameterizedTest
    @ValueSource(
            strings = {
                "CREATE INDEX by_parent ON child(parent)",
                "CREATE TRIGGER log AFTER UPDATE ON t BEGIN INSERT INTO seen VALUES(new.id, 0, 0); END",
                "CREATE TRIGGER log BEFORE INSERT ON t BEGIN INSERT INTO seen VALUES(0, 0, 0); END",
                "CREATE TRIGGER log AFTER DELETE ON t BEGIN INSERT INTO seen VALUES(0, changes(), last_insert_rowid()); END",
                "CREATE TRIGGER log AFTER DELETE ON child BEGIN INSERT INTO seen VALUES(0, changes(), last_insert_rowid()); END",
                "CREATE TRIGGER log AFTER UPDATE ON child BEGIN INSERT INTO seen VALUES(0, 0, 0); END",
                "CREATE TRIGGER log AFTER INSERT ON copy BEGIN INSERT INTO seen VALUES(0, changes(), last_insert_rowid()); END",
                "ALTER TABLE keyed ADD COLUMN v CHECK(last_insert_rowid() % 2 = 0)",
                "PRAGMA watch = t"
            })
    void generatedWritesMeanTheSameWithAndWithoutShortcuts(String definition) {
        define(definition);
        long seed = System.nanoTime();
        Random random = new Random(seed);
        for (int round = 0; round < 300; round++) {
            if (round % 10 == 0) { // forgets which statements have failed
                Log.run(quick, "PRAGMA user_version");
                Log.run(plain, "PRAGMA user_version");
            }
            assertSameOnBoth(write(random), "seed " + seed);
        }
    }

    @Tag("thorough")
    @Test
    void generatedTransactionsGiveTheResultsThatTheLeaderSaw() throws SQLException {
        long seed = System.nanoTime();
        Random random = new Random(seed);
        for (int round = 0; round < 150; round++) {
            Command command = Log.recorded(quick, write(random), random);
            assertThat(apply(quick, command)).as("seed %d", seed).doesNotContain(Replay.CONFLICT);
        }
    }

    @Tag("thorough")
    @Test
    void aWriteNearItsBudgetIsTooHeavyExactlyIfAFreshStatementIs() {
        String counting = "WITH RECURSIVE n(i) AS (VALUES(1) UNION ALL SELECT i + 1 FROM n LIMIT ?)"
                + " INSERT INTO seen(a) SELECT max(i) FROM n";
        List<Boolean> tooHeavy = new ArrayList<>();
        for (long rows = 400; rows < 900; rows += 3) {
            assertSameOnBoth(command(List.of(statement(counting, rows / 9))), "to leave steps over");
            List<StatementResult> results =
                    assertSameOnBoth(command(List.of(statement(counting, rows))), rows + " rows");
            tooHeavy.add(results.contains(StatementRunner.TOO_HEAVY));
        }
        assertThat(tooHeavy).isSorted().contains(false, true);
    }

    @Test
    void stepsThatShortStatementsLeaveOverDoNotAddUp() {
        define("CREATE TRIGGER work AFTER DELETE ON seen BEGIN SELECT sum(id) FROM t; END");
        define(
                "WITH RECURSIVE n(i) AS (VALUES(1) UNION ALL SELECT i + 1 FROM n LIMIT 200) INSERT INTO t(v) SELECT i FROM n");
        List<Statement> pair =
                List.of(Statement.of("INSERT INTO seen DEFAULT VALUES"), Statement.of("DELETE FROM seen"));
        List<Statement> statements = new ArrayList<>();
        Collections.nCopies(200, pair).forEach(statements::addAll);

        assertThat(assertSameOnBoth(command(statements), "a long entry")).hasSize(statements.size());
    }

    private List<StatementResult> assertSameOnBoth(Command.Write write, String context) {
        List<StatementResult> results = run(quick, write, ALLOWS_SHORTCUTS);
        assertThat(results).as("%s: %s", context, write).isEqualTo(run(plain, write, FORBIDS_SHORTCUTS));
        assertThat(content(quick)).as("%s: %s", context, write).isEqualTo(content(plain));
        return results;
    }

    private static List<StatementResult> run(SqliteStateMachine node, Command.Write write, Statement last) {
        List<Statement> statements = new ArrayList<>(write.statements());
        statements.add(last);
        List<StatementResult> results = apply(node, new Command.Write(statements, write.mode(), write.session(), null));
        return results.subList(0, Math.min(results.size(), write.statements().size()));
    }

    private static List<StatementResult> apply(SqliteStateMachine node, Command command) {
        CommittedEntry entry = new Log(node.appliedIndex()).entry(command);
        return Log.apply(node, entry).get(0);
    }

    private static List<StatementResult> content(SqliteStateMachine node) {
        return Log.run(
                node,
                "SELECT * FROM t",
                "SELECT * FROM child",
                "SELECT rowid, * FROM seen ORDER BY rowid DESC LIMIT 50");
    }

    private static Command.Write write(Random random) {
        List<Statement> statements = new ArrayList<>();
        for (int left = 1 + random.nextInt(4); left > 0; left--) {
            statements.add(
                    random.nextInt(20) == 0
                            ? Statement.of("INSERT OR REPLACE INTO copy SELECT * FROM t")
                            : statement(WRITES.get(random.nextInt(WRITES.size())), 1 + random.nextInt(6)));
        }
        Command.Mode mode = Command.Mode.values()[random.nextInt(Command.Mode.values().length)];
        SessionValues session = random.nextBoolean()
                ? SessionValues.NONE
                : new SessionValues(random.nextLong(8), random.nextInt(3), null);
        return new Command.Write(statements, mode, session, null);
    }

    private static Command.Write command(List<Statement> statements) {
        return new Command.Write(statements, Command.Mode.EACH);
    }

    private static Statement statement(String sql, long value) {
        return new Statement(sql, List.of(value), Map.of());
    }
}
