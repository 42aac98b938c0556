package io.lightraft.sql.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.Seeds;
import io.lightraft.sql.apply.PlainSqlite;
import io.lightraft.sql.command.Statement;
import io.lightraft.sql.command.StatementResult;
import io.lightraft.sql.text.Token;
import io.lightraft.sql.transaction.CountedWork.Totals;
import io.lightraft.sql.transaction.report.LockReason;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The work of a READ COMMITTED transaction grows with the rest of the database only as that of plain SQLite does. It is
 * counted on the leader and in the applier. {@code -Dsubject=upserts} selects one {@link Subject}.
 */
@Tag("thorough")
class ProportionalWorkTests {

    private static final String BEGIN = "BEGIN ISOLATION LEVEL READ COMMITTED";
    private static final int TRANSACTIONS = 12;
    private static final int STATEMENTS = 3;

    /** A statement may run twice on the leader, and the applier looks for the children of a removed parent once more. */
    private static final int RUNS_PER_STATEMENT = 3;

    /** Loading the private schema reads {@code sqlite_schema} a few times, where SQLite alone reads it once. */
    private static final int SCANS_PER_LOAD = 8;

    /** Each side lists a new schema once, when a statement first needs it. That takes more steps than one read by SQLite. */
    private static final int SCANS_PER_SCHEMA = 2;

    /**
     * A statement that fails may be rolled back and run again, unless the statement cache remembers that it has failed before.
     * Loading a large schema makes the cache forget.
     */
    private static final int STATEMENTS_PER_FAILURE = 5;

    /** Steps are reported in thousands, for each prepared statement. */
    private static final int UNCOUNTED_STEPS = 5_000;

    private static final String KEYED_TABLES = """
            SELECT t.name, max(c.pk) FROM pragma_table_list t, pragma_table_info(t.name) c
            WHERE t.type = 'table' GROUP BY 1 HAVING max(c.pk) > 0 ORDER BY 1""";

    private enum Phase {
        COLD,
        WARM,
        AFTER_DDL
    }

    /** @param stepsOfLoad what plain SQLite takes to read the schema */
    private record Work(
            Totals leader, Totals applier, long plainSteps, long stepsOfLoad, long writeLocks, int failures) {}

    @TempDir
    Path directory;

    static Stream<Subject> subjects() {
        return GeneratedTransactionTests.subjects();
    }

    @ParameterizedTest
    @MethodSource("subjects")
    void aLargeDatabaseAddsOnlyTheWorkThatItAddsInSqlite(Subject subject) throws SQLException {
        for (long seed : Seeds.upTo(2)) {
            Map<Phase, Work> small = measure(subject, seed, Surroundings.SMALL);
            Map<Phase, Work> large = measure(subject, seed, Surroundings.LARGE);
            for (Phase phase : Phase.values()) {
                String where = "%s, -Dsubject='%s' -Dseeds=%d: %s, but in the small database %s"
                        .formatted(phase, subject, seed, large.get(phase), small.get(phase));
                assertThat(large.get(phase).writeLocks).as(where).isEqualTo(small.get(phase).writeLocks);
                assertProportional(phase, small.get(phase), large.get(phase), Work::leader, "leader, " + where);
                assertProportional(phase, small.get(phase), large.get(phase), Work::applier, "applier, " + where);
            }
        }
    }

    private static void assertProportional(
            Phase phase, Work small, Work large, Function<Work, Totals> side, String where) {
        Totals few = side.apply(small);
        Totals many = side.apply(large);
        int moreTables = Surroundings.LARGE.tables() - Surroundings.SMALL.tables();
        assertThat(many.schemaLoads())
                .as("loads, " + where)
                .isLessThanOrEqualTo(phase == Phase.WARM ? 0 : few.schemaLoads());
        assertThat(many.spilledBytes()).as("bytes, " + where).isEqualTo(few.spilledBytes());
        assertThat(many.statements() - few.statements())
                .as("statements, " + where)
                .isLessThanOrEqualTo(many.schemaLoads() * moreTables + (long) large.failures * STATEMENTS_PER_FAILURE);
        long scans = many.schemaLoads() * SCANS_PER_LOAD + (phase == Phase.WARM ? 0 : SCANS_PER_SCHEMA);
        assertThat(many.steps() - few.steps())
                .as("steps, " + where)
                .isLessThanOrEqualTo(RUNS_PER_STATEMENT * (large.plainSteps - small.plainSteps)
                        + scans * (large.stepsOfLoad - small.stepsOfLoad)
                        + UNCOUNTED_STEPS);
    }

    private Map<Phase, Work> measure(Subject subject, long seed, Surroundings around) throws SQLException {
        Random random = new Random(seed);
        Path file = directory.resolve(seed + "-" + around.tables());
        try (ScriptedLeader leader = new ScriptedLeader(file);
                PlainSqlite sqlite = new PlainSqlite(Path.of(file + "-plain"))) {
            create(subject.definitions(random), around, leader, sqlite);
            List<Subject.Sql> statements = IntStream.range(0, TRANSACTIONS * STATEMENTS)
                    .mapToObj(number -> subject.statement(number, random))
                    .toList();
            Map<Phase, Work> work = new EnumMap<>(Phase.class);
            work.put(Phase.COLD, measure(statements, leader, sqlite));
            measure(statements, leader, sqlite); // the same statements may now reach other tables
            work.put(Phase.WARM, measure(statements, leader, sqlite));
            leader.client("CREATE TABLE one_more(x)");
            work.put(Phase.AFTER_DDL, measure(statements, leader, sqlite));
            return work;
        }
    }

    private static void create(
            List<Subject.Definition> own, Surroundings around, ScriptedLeader leader, PlainSqlite sqlite) {
        List<String> all =
                new ArrayList<>(own.stream().map(Subject.Definition::sent).toList());
        run(sqlite, "PRAGMA foreign_keys = ON");
        run(sqlite, "BEGIN");
        all.forEach(sql -> run(sqlite, sql));
        for (List<@Nullable Object> table : ((StatementResult.Rows) run(sqlite, KEYED_TABLES)).rows()) {
            all.addAll(around.childOf((String) table.get(0), ((Long) table.get(1)).intValue()));
            addEmptyTrigger(sqlite, (String) table.get(0));
        }
        all.addAll(around.definitions());
        all.stream().skip(own.size()).forEach(sql -> run(sqlite, sql));
        run(sqlite, "COMMIT");
        leader.create(all.toArray(String[]::new));
    }

    /** The leader's hooks are triggers. With any trigger, an INSERT that lacks its parent searches its children before it fails. */
    private static void addEmptyTrigger(PlainSqlite sqlite, String table) {
        run(
                sqlite,
                "CREATE TEMP TRIGGER %s BEFORE INSERT ON %s BEGIN SELECT 1; END"
                        .formatted(Token.quoted("before " + table), Token.quoted(table)));
    }

    private static Work measure(List<Subject.Sql> statements, ScriptedLeader leader, PlainSqlite sqlite)
            throws SQLException {
        AtomicLong plainSteps = sqlite.countSteps();
        run(sqlite, "PRAGMA writable_schema = RESET");
        run(sqlite, "SELECT 1 FROM sqlite_schema LIMIT 0");
        long stepsOfLoad = plainSteps.getAndSet(0);
        CountedWork onLeader = new CountedWork(leader.server.meter());
        CountedWork inApplier = new CountedWork(leader.machine.meter());
        long locksBefore = writeLocks(leader);
        int failures = 0;
        for (int first = 0; first < statements.size(); first += STATEMENTS) {
            Client client = leader.client(BEGIN);
            run(sqlite, "BEGIN");
            for (Subject.Sql sql : statements.subList(first, first + STATEMENTS)) {
                client.ask(sql.sent());
                failures += run(sqlite, sql.plain()) instanceof StatementResult.Failed ? 1 : 0;
                if (!client.holdsLock()) {
                    leader.park(); // as under load, so that its rows have to be put back
                }
            }
            assertThat(client.ask("COMMIT")).doesNotContain("retry");
            if (run(sqlite, "COMMIT") instanceof StatementResult.Failed) {
                run(sqlite, "ROLLBACK");
            }
        }
        return new Work(
                onLeader.totals(),
                inApplier.totals(),
                plainSteps.get(),
                stepsOfLoad,
                writeLocks(leader) - locksBefore,
                failures);
    }

    private static long writeLocks(ScriptedLeader leader) {
        return Arrays.stream(LockReason.values())
                .mapToLong(leader.server.stats().locks()::total)
                .sum();
    }

    private static StatementResult run(PlainSqlite sqlite, String sql) {
        return sqlite.result(Statement.of(sql));
    }

    @Test
    void aWriteToEachOfThreeTimesAsManyTablesTakesThreeTimesTheWorkAndNoMoreLoads() {
        Totals fewer = writeToEachTable(150);
        Totals more = writeToEachTable(450);

        assertThat(more.schemaLoads()).isEqualTo(fewer.schemaLoads());
        assertThat(more.statements()).isLessThanOrEqualTo(3 * fewer.statements());
        assertThat(more.steps()).isLessThan(4 * fewer.steps());
    }

    private Totals writeToEachTable(int tables) {
        try (ScriptedLeader leader = new ScriptedLeader(directory.resolve("each" + tables))) {
            leader.create(new Surroundings(tables, 0).definitions().toArray(String[]::new));
            long locksBefore = writeLocks(leader);
            CountedWork work = CountedWork.on(leader);
            for (int i = 0; i < tables; i++) {
                leader.client(BEGIN, "INSERT INTO " + Surroundings.table(i) + "(name) VALUES('x')", "COMMIT");
            }
            assertThat(writeLocks(leader)).isEqualTo(locksBefore);
            return work.totals();
        }
    }

    @Test
    void eachStepOfAMigrationLoadsOnlyTheTablesThatAreWrittenAfterIt() {
        try (ScriptedLeader leader = new ScriptedLeader(directory.resolve("db"))) {
            leader.create(Surroundings.LARGE.definitions().toArray(String[]::new));
            for (int i = 0; i < Surroundings.LARGE.tables(); i++) {
                leader.client(BEGIN, "INSERT INTO " + Surroundings.table(i) + "(name) VALUES('x')", "COMMIT");
            }
            leader.client("CREATE TABLE history(version)");
            CountedWork work = CountedWork.on(leader);
            leader.client(BEGIN, "INSERT INTO history VALUES(1)", "COMMIT");

            assertThat(work.totals().statements()).isLessThan(2L * Surroundings.LARGE.tables());
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "DELETE FROM attachment",
                "UPDATE attachment SET n = n + 1",
                "UPDATE attachment SET body = NULL",
                "UPDATE attachment SET body = iif(id = 199, CAST(body AS BLOB), body)",
                "UPDATE attachment SET body = iif(id = 199, substr(body, 2) || 'b', body)"
            })
    void largeValuesThatAWriteRemovesOrKeepsAreNotCopiedToDisk(String write) {
        try (ScriptedLeader leader = new ScriptedLeader(directory.resolve("db"))) {
            leader.create(
                    "CREATE TABLE attachment(id INTEGER PRIMARY KEY, n, body)",
                    "WITH RECURSIVE s(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM s LIMIT 200)"
                            + " INSERT INTO attachment SELECT i, 0, printf('%.50000c', 'a') FROM s");
            String content =
                    "SELECT sum(n), sum(length(body)), sum(typeof(body) = 'text'), sum(instr(body, 'b')) FROM attachment";
            Client asStatement = leader.client("BEGIN", write);
            String expected = asStatement.rows(content);
            asStatement.run("ROLLBACK");
            CountedWork work = CountedWork.on(leader);

            assertThat(leader.client(BEGIN, write, "COMMIT").rows(content)).isEqualTo(expected);

            assertThat(work.totals().spilledBytes()).isZero();
        }
    }
}
