package io.lightraft.sql;

import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.Seeds;
import io.lightraft.node.api.Deadline;
import io.lightraft.sql.api.ReadOptions;
import io.lightraft.sql.command.Command;
import io.lightraft.sql.connection.SqliteConnections;
import java.io.IOException;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Whatever its terms and its condition, CREATE INDEX CONCURRENTLY gives the sound index that SQLite builds. */
class IndexTermsTests extends SingleNodeTestBase {

    private static final List<String> TABLES = List.of(
            "t(a, b)",
            "t(a TEXT COLLATE NOCASE, b REAL, id INTEGER PRIMARY KEY)",
            "t(a, b, k0, oid)",
            "t(a, b, g AS (a || \"id\"))");

    /** Texts in double quotes may be spelled like anything that a step's queries know. */
    private static final List<String> LEAVES = List.of(
            "a",
            "a",
            "\"a\"",
            "[b]",
            "\"id\"",
            "\"ID\"",
            "\"k0\"",
            "\"k1\"",
            "\"k3\"",
            "\"rowid\"",
            "\"oid\"",
            "\"_rowid_\"",
            "\"t\"",
            "\"other\"",
            "'id'",
            "'a'",
            "1",
            "true",
            "NULL");

    private static final List<String> FORMS = List.of(
            "%s || %s",
            "a || %s || %s",
            "+(%s) || (%s)",
            "coalesce(%s, %s)",
            "iif(b > 5, %s, %s)",
            "CASE %s WHEN 'id' THEN a ELSE %s END",
            "CAST(%s AS TEXT) /* , ) */ || %s",
            "(%s) COLLATE NOCASE = (%s)",
            "(%s) IN (1, %s)",
            "json_array(%s, %s)");

    static long[] seeds() {
        return Seeds.upTo(60);
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void withGeneratedTerms(long seed) throws Exception {
        Random random = new Random(seed);
        String table = pick(random, TABLES);
        List<String> definitions = new ArrayList<>();
        for (int i = 0; i < 3; i++) {
            String terms = random.ints(1 + random.nextInt(2))
                    .mapToObj(unused -> expression(random, 2) + pick(random, List.of("", " DESC", " COLLATE RTRIM")))
                    .collect(Collectors.joining(", "));
            definitions.add(
                    "(" + terms + ")" + (random.nextInt(3) == 0 ? " WHERE " + expression(random, 1) + " NOTNULL" : ""));
        }

        assertBuildsAsSqlite(table, definitions);
    }

    @Test
    void withTextsThatAreSpelledLikeTheColumnsOfAStep() throws Exception {
        assertBuildsAsSqlite(
                "t(a, b)",
                List.of(
                        "(a || \"id\")",
                        "(b, \"K1\" || a)",
                        "(b || \"rowid\")",
                        "(\"oid\")",
                        "(a) WHERE \"rowid\" > 3"));
    }

    @Test
    void aBuildThatAnotherReleaseHasBegunWithSuchATextIsDropped() throws Exception {
        run("CREATE TABLE t(a); INSERT INTO t VALUES(printf('%.600c', 'x'))");
        String index = "CREATE INDEX i ON t(a || \"id\")";
        node.database
                .commands()
                .propose(
                        new Command.BuildIndex(Command.BuildIndex.Step.BEGIN, index, new StepSize().next()),
                        Deadline.in(ReadOptions.DEFAULT.timeout()));

        node.database.upkeep().finishStalledBuilds();
        node.database.upkeep().finishStalledBuilds();

        assertThat(run("SELECT count(*) FROM sqlite_schema WHERE tbl_name = 't'"))
                .contains("row [1]");
    }

    private void assertBuildsAsSqlite(String table, List<String> definitions) throws IOException, SQLException {
        try (Connection plain = DriverManager.getConnection("jdbc:sqlite::memory:")) {
            String rows = "WITH n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n LIMIT 300) INSERT INTO t(a, b)"
                    + " SELECT iif(i % 7, printf('%.*c', i * 37 % 900, char(97 + i % 3)), NULL), i % 11 FROM n";
            for (String sql : List.of("CREATE TABLE " + table, rows)) {
                SqliteConnections.execute(plain, sql);
                run(sql);
            }
            for (String definition : definitions) {
                boolean succeeds = succeeds(plain, "CREATE INDEX i ON t" + definition);

                assertThat(run("CREATE INDEX CONCURRENTLY i ON t" + definition).get(0))
                        .as(table + definition)
                        .startsWith(succeeds ? "changed" : "failed");

                assertThat(run("PRAGMA integrity_check")).as(table + definition).contains("row [ok]");
                assertThat(run("SELECT group_concat(sql) FROM sqlite_schema WHERE type = 'index'"))
                        .contains("row [" + (succeeds ? "CREATE INDEX i ON t" + definition : null) + "]");
                SqliteConnections.execute(plain, "DROP INDEX IF EXISTS i");
                run("DROP INDEX IF EXISTS i");
            }
        }
    }

    private static boolean succeeds(Connection plain, String sql) {
        try {
            SqliteConnections.execute(plain, sql);
            return true;
        } catch (SQLException e) {
            return false;
        }
    }

    private static String expression(Random random, int depth) {
        if (depth == 0 || random.nextInt(4) == 0) {
            return pick(random, LEAVES);
        }
        return pick(random, FORMS).formatted(expression(random, depth - 1), expression(random, depth - 1));
    }
}
