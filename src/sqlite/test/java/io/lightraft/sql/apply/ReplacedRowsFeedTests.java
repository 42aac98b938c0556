package io.lightraft.sql.apply;

import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.Seeds;
import io.lightraft.node.api.state.StateMachine;
import io.lightraft.raft.api.ConfState;
import io.lightraft.sql.command.Command;
import io.lightraft.sql.command.StatementResult;
import io.lightraft.sql.connection.ClusterLimits;
import io.lightraft.sql.feed.Change;
import io.lightraft.sql.feed.Position;
import io.lightraft.sql.feed.StoredChanges;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** SQLite fires no trigger for a row that REPLACE deletes. The feed lists it whichever unique index it was in. */
class ReplacedRowsFeedTests {

    private static final int TABLES = 40;
    private static final List<String> TYPES = List.of("INTEGER", "TEXT", "REAL", "NUMERIC", "BLOB", "");
    private static final List<String> COLLATIONS =
            List.of("", "", " COLLATE NOCASE", " COLLATE RTRIM", " COLLATE UNICODE_NOCASE");
    private static final List<String> VALUES =
            List.of("1", "'1'", "1.0", "'1.0'", "2", "1.5", "'a'", "'A'", "'a '", "'!'", "'B'", "x'61'", "NULL");

    /** X and Y stand for columns, and V for a value. */
    private static final List<String> CONDITIONS = List.of(
            "X = V", "V = X", "X < V", "X = Y", "X > Y", "X IS V", "X IN (V, V)", "X BETWEEN V AND V", "+X = V");

    private static final List<String> TERMS = List.of(
            "X",
            "X COLLATE NOCASE",
            "CASE X WHEN V THEN 1 ELSE Y END",
            "max(X, Y)",
            "nullif(X, V)",
            "typeof(X) || Y",
            "X / 2",
            "CAST(X AS TEXT)",
            "X COLLATE NOCASE || ''",
            "(X || '') COLLATE RTRIM DESC");

    @TempDir
    Path directory;

    private SqliteStateMachine node;
    private Random random = new Random(0);

    @BeforeEach
    void open() {
        node = SqliteStateMachine.open(directory.resolve("node"), ClusterLimits.DEFAULT);
    }

    @AfterEach
    void close() {
        node.close();
    }

    private List<String> run(String... statements) {
        return FeedText.of(
                node, () -> assertThat(Log.run(node, statements)).noneMatch(StatementResult.Failed.class::isInstance));
    }

    private List<String> replaceThroughCollatedComparison() {
        run(
                "CREATE TABLE t(id INTEGER PRIMARY KEY, who INT, state TEXT COLLATE NOCASE)",
                "CREATE UNIQUE INDEX one_active ON t(CASE WHEN state = 'active' THEN who END)",
                "INSERT INTO t VALUES(1, 5, 'active')",
                "PRAGMA watch = t");
        return run("REPLACE INTO t VALUES(2, 5, 'Active')");
    }

    @Test
    void anExpressionComparesWithTheCollationOfItsColumn() {
        assertThat(replaceThroughCollatedComparison()).containsExactly("t d (1,5,'active')", "t c (2,5,'Active').");
    }

    @Test
    void rulesOfVersion5StillMissTheRowAsTheNodesOfThatReleaseDo() {
        node.bootstrap(new StateMachine.AppliedPosition(1, 1, ConfState.ofVoters(List.of(1L, 2L))));
        node.apply(List.of(new Log(1).entry(new Command.RaiseRules(5))));

        assertThat(replaceThroughCollatedComparison()).containsExactly("t c (2,5,'Active').");

        node.apply(List.of(new Log(node.appliedIndex()).entry(new Command.RaiseRules(6))));
        assertThat(run("REPLACE INTO t VALUES(3, 5, 'ACTIVE')"))
                .containsExactly("t d (2,5,'Active')", "t c (3,5,'ACTIVE').");
    }

    @ParameterizedTest
    @ValueSource(strings = {"coalesce(parent, id)", "root", "root + 0"})
    void anIndexThatComputesWithARowidThatIsYetToBeChosenGivesAReset(String term) {
        run(
                "CREATE TABLE t(id INTEGER PRIMARY KEY, parent, root AS (coalesce(parent, id)))",
                "CREATE UNIQUE INDEX one_root ON t(" + term + ")",
                "INSERT INTO t VALUES(1, 2)",
                "PRAGMA watch = t");

        assertThat(run("REPLACE INTO t(parent) VALUES(NULL)")).containsExactly("t reset.");
        assertThat(run("REPLACE INTO t VALUES(3, 2)")).containsExactly("t d (2,null)", "t c (3,2).");
        assertThat(run("INSERT INTO t(parent) VALUES(replace('replace me', ' me', ''))"))
                .containsExactly("t c (4,'replace').");
    }

    @Test
    void aDefaultThatReplacesANullInAnExpressionGivesAReset() {
        run(
                "CREATE TABLE t(id INTEGER PRIMARY KEY, a TEXT NOT NULL DEFAULT 1)",
                "CREATE UNIQUE INDEX i ON t(nullif(a, ''))",
                "INSERT INTO t VALUES(1, 1)",
                "PRAGMA watch = t");

        assertThat(run("REPLACE INTO t(id) VALUES(2)")).containsExactly("t d (1,'1')", "t c (2,'1').");
        assertThat(run("REPLACE INTO t VALUES(3, NULL)")).containsExactly("t reset.");
    }

    /** With a trigger on the table, SQLite evaluates the rowid once for the trigger, and again for the row. */
    @ParameterizedTest
    @ValueSource(strings = {"random() % 3", "abs(random() % 3)", "CASE WHEN random() > 0 THEN 1 END"})
    void aRowidThatIsDrawnAgainGivesTheReplacedRowOrAReset(String rowid) {
        run(
                "CREATE TABLE t(id INTEGER PRIMARY KEY, a, b)",
                "INSERT INTO t(id) VALUES(-2), (-1), (0), (1), (2)",
                "PRAGMA watch = t");

        for (int i = 0; i < 40; i++) {
            List<String> copy = new ArrayList<>(rows());
            Position start = FeedText.read(node, StoredChanges::newest);

            if (!run("REPLACE INTO t VALUES(%s, %d, 0)".formatted(rowid, i)).equals(List.of("t reset."))) {
                FeedText.changes(node, start).forEach(change -> follow(change, copy));
                assertThat(copy).containsExactlyInAnyOrderElementsOf(rows());
            }
        }
    }

    private List<String> replaceWithTriggerThatSets(String column) {
        run(
                "CREATE TABLE t(id INTEGER PRIMARY KEY, a, b, edited, UNIQUE(a, b))",
                "INSERT INTO t VALUES(1, 0, 0, 0), (2, 1, 1, 0)",
                "CREATE TRIGGER own BEFORE UPDATE OF a ON t BEGIN UPDATE t SET %s = 1 WHERE id = old.id; END"
                        .formatted(column),
                "PRAGMA watch = t");
        return run("UPDATE OR REPLACE t SET a = 1 WHERE id = 1");
    }

    @Test
    void aTriggerThatRewritesAUniqueValueOfItsOwnRowGivesAReset() {
        assertThat(replaceWithTriggerThatSets("b")).containsExactly("t reset.");
    }

    @Test
    void aTriggerThatRewritesAnotherValueOfItsOwnRowGivesTheRow() {
        assertThat(replaceWithTriggerThatSets("edited")).containsExactly("t u (1,0,0,0) (1,1,0,1).");
    }

    @Test
    void rulesOfVersion10StillMissTheRowAsTheNodesOfThatReleaseDo() {
        node.bootstrap(new StateMachine.AppliedPosition(1, 1, ConfState.ofVoters(List.of(1L, 2L))));
        node.apply(List.of(new Log(1).entry(new Command.RaiseRules(10))));

        assertThat(replaceWithTriggerThatSets("b")).containsExactly("t u (1,0,0,0) (1,1,1,0).");
    }

    @Test
    void writesThatAreNestedOrSkippedGiveNoReset() {
        run(
                "CREATE TABLE t(id INTEGER PRIMARY KEY, a UNIQUE)",
                "CREATE TRIGGER copy BEFORE INSERT ON t WHEN new.a = 'x' BEGIN INSERT INTO t(a) VALUES('y'); END",
                "CREATE TRIGGER skip BEFORE INSERT ON t WHEN new.a = 1 BEGIN SELECT RAISE(IGNORE); END",
                "PRAGMA watch = t");

        assertThat(run("REPLACE INTO t(a) VALUES" + "(1), ".repeat(1100) + "('x')"))
                .containsExactly("t c (1,'y')", "t c (2,'x').");
    }

    static long[] seeds() {
        return Seeds.upTo(10);
    }

    @Tag("thorough")
    @ParameterizedTest
    @MethodSource("seeds")
    void replayingTheFeedGivesTheTable(long seed) {
        random = new Random(seed * 0x9E3779B97F4A7C15L);
        int compared = 0;
        for (int table = 0; table < TABLES; table++) {
            List<String> schema = List.of("DROP TABLE IF EXISTS t", table(), index(), "PRAGMA watch = t");
            run(schema.toArray(String[]::new));
            List<String> writes =
                    IntStream.rangeClosed(1, 25).mapToObj(this::write).toList();
            String context = "seed %d: %s; %s".formatted(seed, String.join("; ", schema), String.join("; ", writes));
            Position start = FeedText.read(node, StoredChanges::newest);

            run(writes.toArray(String[]::new));

            List<Change> changes = FeedText.changes(node, start);
            if (changes.stream().anyMatch(change -> change.op() == Change.Op.RESET)) {
                assertThat(context).as("only a default may give a reset").contains("DEFAULT");
                continue;
            }
            List<String> copy = new ArrayList<>();
            changes.forEach(change -> follow(change, copy));
            assertThat(copy).as(context).containsExactlyInAnyOrderElementsOf(rows());
            compared++;
        }
        assertThat(compared).as("seed %d", seed).isGreaterThan(TABLES / 2);
    }

    private List<String> rows() {
        StatementResult.Rows result =
                (StatementResult.Rows) Log.run(node, "SELECT id, a, b FROM t").get(0);
        return result.rows().stream().map(ReplacedRowsFeedTests::show).toList();
    }

    private static void follow(Change change, List<String> copy) {
        if (change.before() != null) {
            copy.remove(show(change.before()));
        }
        if (change.after() != null) {
            copy.add(show(change.after()));
        }
    }

    /** Shows id, a and b. */
    private static String show(List<@Nullable Object> row) {
        return row.stream().limit(3).map(FeedText::literal).toList().toString();
    }

    private String table() {
        String fallback = random.nextInt(6) == 0 ? " NOT NULL DEFAULT " + pick(VALUES.subList(0, 11)) : "";
        // A default that feeds a generated column gives a reset, so g only comes without one.
        String third = fallback.isEmpty() ? " AS (" + pick(List.of("a", "b", "a || b", "a = b")) + ")" : "";
        String storage = third.isEmpty() ? "" : pick(List.of("", " STORED"));
        return "CREATE TABLE t(id INTEGER PRIMARY KEY, a %s%s, b %s, g %s%s%s)%s"
                .formatted(type(), fallback, type(), type(), third, storage, pick(List.of("", " WITHOUT ROWID")));
    }

    private String type() {
        return pick(TYPES) + pick(COLLATIONS);
    }

    private String index() {
        String terms = random.nextBoolean() ? term() : term() + ", " + term();
        String partial = random.nextInt(3) == 0 ? " WHERE " + fill(pick(CONDITIONS)) : "";
        return "CREATE UNIQUE INDEX i ON t(" + terms + ")" + partial;
    }

    private String term() {
        return fill(
                switch (random.nextInt(3)) {
                    case 0 -> pick(CONDITIONS);
                    case 1 -> "CASE WHEN " + pick(CONDITIONS) + " THEN 1 END";
                    default -> pick(TERMS);
                });
    }

    private String write(int id) {
        String values = "(%d, %s, %s)".formatted(id, pick(VALUES), pick(VALUES));
        return switch (random.nextInt(4)) {
            case 0 ->
                "UPDATE OR REPLACE t SET %s = %s WHERE id %% 2 = %d"
                        .formatted(pick(List.of("a", "b")), pick(VALUES), random.nextInt(2));
            case 1 -> "INSERT OR REPLACE INTO t(id, a, b) VALUES" + values + fill(", (" + (id + 100) + ", V, V)");
            default -> "REPLACE INTO t(id, a, b) VALUES" + values;
        };
    }

    private String fill(String template) {
        return Pattern.compile("\\b[XYV]\\b")
                .matcher(template)
                .replaceAll(found -> pick(found.group().equals("V") ? VALUES : List.of("a", "b", "g")));
    }

    private String pick(List<String> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
