package io.lightraft.sql.text;

import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.Seeds;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

class StatementShapeTests {

    private static StatementShape shapeOf(String sql) {
        return StatementShape.of(sql, Set.of("t", "u", "a", "b")::contains);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '~',
            quoteCharacter = '§',
            value = {
                "SELECT * FROM t WHERE a = 'O''Hara' AND b > 4.5 ~ SELECT * FROM t WHERE a = ? AND b > ?",
                "SELECT 0x1F, 1e-5, 1E+5, .5, x'c0ffee', 12 ~ SELECT ?, ?, ?, ?, ?, ?",
                "SELECT a FROM t WHERE a IS NOT DISTINCT FROM 'x' ~ SELECT a FROM t WHERE a IS NOT DISTINCT FROM ?",
                "SELECT a1, t.b2 FROM t2 ~ SELECT a1, t.b2 FROM t2",
                "SELECT a /* of	Bob */ , b FROM t -- 7 ~ SELECT a , b FROM t",
                "SELECT \"a\" FROM \"t\" WHERE \"a\" = 1 AND \"b\" = 2 ~ SELECT \"a\" FROM \"t\" WHERE \"a\" = ? AND \"b\" = ?",
                "SELECT a FROM t WHERE a = \"Bob\" OR a LIKE \"B%\" ~ SELECT a FROM t WHERE a = ? OR a LIKE ?",
                "SELECT a FROM t, u WHERE t.a = \"u\".\"a\" ~ SELECT a FROM t, u WHERE t.a = \"u\".\"a\"",
                "SELECT count(*) AS 'all' FROM 't' ~ SELECT count(*) AS 'all' FROM 't'",
                "SELECT a, b FROM t GROUP BY 1, 2 ORDER BY 2 DESC, b + 1 LIMIT 5 "
                        + "~ SELECT a, b FROM t GROUP BY 1, 2 ORDER BY 2 DESC, b + ? LIMIT ?",
                "SELECT a, b FROM t GROUP BY 1 UNION SELECT 7, 8 ~ SELECT a, b FROM t GROUP BY 1 UNION SELECT ?, ?",
                "INSERT INTO t SELECT a FROM u ORDER BY 1 RETURNING a, 7 "
                        + "~ INSERT INTO t SELECT a FROM u ORDER BY 1 RETURNING a, ?",
                "SELECT a FROM t WHERE a IN (1, 2, 3) AND (\"b\" = 1) ~ SELECT a FROM t WHERE a IN (?) AND (\"b\" = ?)",
                "SELECT a FROM t WHERE a IN (SELECT b FROM u) ~ SELECT a FROM t WHERE a IN (SELECT b FROM u)",
                "INSERT INTO t(a, b) VALUES (1, 'x'), (2, \"y\") ~ INSERT INTO t(a, b) VALUES (?, ?)",
                "INSERT INTO t VALUES(1,'x'),(2,'y'),(3,NULL) ~ INSERT INTO t VALUES(?,?)",
                "UPDATE t SET a = ?1, b = :b WHERE c = 9 ~ UPDATE t SET a = ?, b = ? WHERE c = ?",
                "UPDATE t SET \"A\" = \"a\" + 1, b = \"b\" || \"c\" ~ UPDATE t SET \"A\" = \"a\" + ?, b = \"b\" || ?",
                "SELECT \"n\" FROM (SELECT a AS \"n\" FROM t) \"s\" ~ SELECT \"n\" FROM (SELECT a AS \"n\" FROM t) \"s\"",
                "CREATE TABLE \"v\"(\"c\" DEFAULT \"x\", \"d\", UNIQUE(\"d\")) "
                        + "~ CREATE TABLE \"v\"(\"c\" DEFAULT ?, \"d\", UNIQUE(\"d\"))",
                "SELECT a -1, b = -1 FROM t WHERE a IN (SELECT 1, 1) ~ SELECT a -?, b = ? FROM t WHERE a IN (SELECT ?, ?)",
                "SELECT a FROM t GROUP BY 7 * a, 1 ORDER BY 8 - a, 9 IN (a), 1.5, 1 COLLATE NOCASE, 1; "
                        + "~ SELECT a FROM t GROUP BY ? * a, 1 ORDER BY ? - a, ? IN (a), ?, 1 COLLATE NOCASE, 1;",
                "WITH q(\"c\", \"d\") AS (SELECT 1, 2) SELECT \"c\", lower(\"x\") AS y FROM q "
                        + "~ WITH q(\"c\", \"d\") AS (SELECT ?, ?) SELECT \"c\", lower(?) AS y FROM q",
                "WITH q(\"c\") AS NOT MATERIALIZED (SELECT 1) SELECT 2 ~ WITH q(\"c\") AS NOT MATERIALIZED (SELECT ?) SELECT ?",
                "SELECT substr(a, 1, 2), concat(a, '-', b, '-') ~ SELECT substr(a, ?, ?), concat(a, ?, b, ?)",
                "SELECT max(1, 2, 3), coalesce(a, 1, 2), max(a) ~ SELECT max(?, ?), coalesce(a, ?), max(a)",
                "SELECT json_object('x', a, 'y', b, 'z', 1) ~ SELECT json_object(?, a, ?, b, ?, ?)",
                "SELECT a = 1 OR a = 2 + b, b + a = 1 OR a = 2 ~ SELECT a = ? OR a = ? + b, b + a = ? OR a = ?",
                "SELECT a = 1 OR a = 2 AND b ~ SELECT a = ? OR a = ? AND b",
                "SELECT a BETWEEN 1 AND 2 AND b BETWEEN 3 AND 4 ~ SELECT a BETWEEN ? AND ? AND b BETWEEN ? AND ?",
                "SELECT trim(BOTH ' ' FROM 'x'), extract(year FROM '2020') ~ SELECT trim(BOTH ? FROM ?), extract(year FROM ?)",
                "SELECT ARRAY['x]y', 'z'], ARRAY [[1], [2]], a['k'], b[7] ~ SELECT ARRAY[?], ARRAY [?], a[?], b[?]",
                "SELECT[a]FROM[t] WHERE b = ?::text[] ~ SELECT[a]FROM[t] WHERE b = ?::text[]",
                "SELECT $$x y$$, $q$ $$ z$q$, E'x\\' y', a$b$c ~ SELECT ?, ?, ?, a$b$c",
                "SELECT /* x /* y */ z */ a ~ SELECT a",
                "SELECT /* x /* y */ a ~ SELECT a",
                "INSERT INTO t VALUES(1, 'O'Hara', 'x') ~ INSERT INTO t VALUES(?, ?",
                "VACUUM INTO 'x' ~ VACUUM INTO ?",
                "CREATE FUNCTION f() AS 'x' ~ CREATE FUNCTION f() AS ?",
                "SELECT 'left open ~ SELECT ?",
                "SELECT [1], `2`, true, NULL ~ SELECT [1], `2`, true, NULL"
            })
    void hasAQuestionMarkForEachConstantAndNoComment(String sql, String shape) {
        assertThat(shapeOf(sql)).isEqualTo(new StatementShape(shape, true));
    }

    private static final List<String> VALUES = List.of(
            "7", "-7", "-.5", "1e-3", "'secret'", "\"secret\"", "x'00'", "NULL", "true", "?", "?12", ":p3", "$4", "@v");

    private static final List<String> ELEMENTS = List.of("#", "lower(#)", "CAST(# AS TEXT)", "# + 1");

    /** Each {@code %} is an element, and the part in brackets is repeated. */
    private static final List<String> LISTS = List.of(
            "SELECT a FROM t WHERE a IN ([%]) AND b = ?9",
            "DELETE FROM t WHERE (a, b) NOT IN ([(%, %)])",
            "SELECT a FROM t WHERE (a, b) IN (VALUES [(%, %)]) OR b IN (SELECT a FROM u WHERE a IN ([%]))",
            "INSERT INTO t VALUES [(%, %)]",
            "INSERT INTO t VALUES [(%, %)];",
            "INSERT INTO t(a, b) VALUES[(%,%)] ON CONFLICT DO UPDATE SET a = 1 RETURNING a, a",
            "WITH c(a) AS (VALUES [(%)]) SELECT a, a FROM c",
            "SELECT value FROM json_each(json_array([%]))",
            "UPDATE t SET a = json_object([%, %]), b = concat([%])");

    /** The part in brackets is repeated, with the operator that follows it. */
    private static final List<String> CHAINS = List.of(
            "SELECT a FROM t WHERE [a = %]OR",
            "SELECT a FROM t WHERE [a = % AND b > %]OR ORDER BY a",
            "SELECT a FROM t WHERE b AND ([(a = % AND b IN (%, %))]OR) LIMIT 5;",
            "SELECT [a LIKE % OR b LIKE %]OR, b FROM t JOIN u ON [u.a <> %]AND LEFT JOIN v");

    static long[] seeds() {
        return Seeds.upTo(500);
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void listsOfAnyLengthAndValuesHaveOneShape(long seed) {
        Random random = new Random(seed);
        for (String list : LISTS) {
            String template = list.replace("%", ELEMENTS.get(random.nextInt(ELEMENTS.size())));
            String repeated = Pattern.compile("\\[(.*?)]")
                    .matcher(template)
                    .replaceAll(part -> String.join(", ", Collections.nCopies(1 + random.nextInt(30), part.group(1))));
            String sql = Pattern.compile("#")
                    .matcher(repeated)
                    .replaceAll(value -> Matcher.quoteReplacement(VALUES.get(random.nextInt(VALUES.size()))));

            String ofOne = template.replaceAll("[\\[\\]]", "").replace("#", "?").replaceAll("\\??\\d", "?");
            assertThat(shapeOf(sql).sql()).as("seed %d: %s", seed, sql).isEqualTo(ofOne);
        }
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void chainsOfAnyLengthHaveOneShape(long seed) {
        Random random = new Random(seed);
        Pattern repeated = Pattern.compile("\\[(.*?)](OR|AND)");
        for (String chain : CHAINS) {
            String template = chain.replace(
                    "%", ELEMENTS.get(random.nextInt(ELEMENTS.size())).replace("#", "7"));
            String sql = repeated.matcher(template)
                    .replaceAll(part -> String.join(
                            " " + part.group(2) + " ", Collections.nCopies(1 + random.nextInt(30), part.group(1))));

            assertThat(shapeOf(sql))
                    .as("seed %d: %s", seed, sql)
                    .isEqualTo(shapeOf(repeated.matcher(template).replaceAll("$1")));
        }
    }

    private static final List<String> EXPRESSIONS = List.of(
            "lower(#)",
            "coalesce(\"b\", #)",
            "(#)",
            "# || #",
            "# = \"a\"",
            "NOT #",
            "a IS NOT #",
            "a IS DISTINCT FROM #",
            "a BETWEEN # AND #",
            "a LIKE # ESCAPE #",
            "(a) * #",
            "# COLLATE NOCASE",
            "CAST(# AS TEXT)",
            "CASE # WHEN # THEN # ELSE # END",
            "(SELECT DISTINCT # FROM \"u\" WHERE # ORDER BY # LIMIT # OFFSET #)");

    private static final List<String> STATEMENTS = List.of(
            "SELECT #, # AS \"label\" FROM \"t\" JOIN u ON # WHERE # GROUP BY # HAVING #",
            "INSERT INTO \"t\"(\"a\", \"b\") SELECT #, # RETURNING #",
            "UPDATE \"t\" SET \"a\" = #, (\"b\") = (#) WHERE #",
            "CREATE TABLE \"copy\" AS SELECT #, #",
            "CREATE INDEX \"i\" ON \"t\"(\"a\") WHERE #");

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void aValueInDoubleQuotesIsHiddenWhereverItStandsAndNamesAreKept(long seed) {
        Random random = new Random(seed);
        for (String statement : STATEMENTS) {
            String template = statement;
            for (int depth = random.nextInt(3); depth > 0; depth--) {
                template = Pattern.compile("#")
                        .matcher(template)
                        .replaceAll(value -> EXPRESSIONS.get(random.nextInt(EXPRESSIONS.size())));
            }

            assertThat(shapeOf(template.replace("#", "\"secret\"")).sql())
                    .as("seed %d", seed)
                    .isEqualTo(template.replace("#", "?"));
        }
    }

    @Test
    void isShortHoweverManyRowsCome() {
        String rows =
                IntStream.range(0, 50_000).mapToObj(i -> "(" + i + ",'secret')").collect(Collectors.joining(","));
        StatementShape shape = shapeOf("INSERT INTO t VALUES" + rows);
        assertThat(shape.sql())
                .startsWith("INSERT INTO t VALUES(?,?)")
                .doesNotContain("secret")
                .hasSizeLessThan(100);
        assertThat(shape.whole()).isFalse();
    }

    @Test
    void hidesAConstantThatWasCutShort() {
        assertThat(shapeOf("UPDATE t SET a = 'secr").sql()).isEqualTo("UPDATE t SET a = ?");
        assertThat(shapeOf("UPDATE t SET a = x'00ff").sql()).isEqualTo("UPDATE t SET a = ?");
        assertThat(shapeOf("UPDATE t SET a = \"secr").sql()).isEqualTo("UPDATE t SET a = ?");
    }

    @Test
    void isCutWhereItIsTooLong() {
        String names = IntStream.range(0, 5_000).mapToObj(i -> "c" + i).collect(Collectors.joining(", "));
        StatementShape shape = shapeOf("SELECT " + names + " FROM t");
        assertThat(shape.sql()).hasSize(StatementShape.MAX_CHARACTERS);
        assertThat(shape.whole()).isFalse();
    }

    @Test
    void isEmptyIfAllThatIsReadIsAComment() {
        String sql = "/*" + " ".repeat(300_000) + "*/ SELECT 1";
        assertThat(shapeOf(sql)).isEqualTo(new StatementShape("", false));
    }

    /** The shape is computed after the write, so a stack overflow would make a successful write look failed. */
    @Test
    void aLongListIsOne() {
        String many = "SELECT * FROM t WHERE id IN (1" + ", 1".repeat(2_500) + ")";
        assertThat(shapeOf(many)).isEqualTo(shapeOf("SELECT * FROM t WHERE id IN (1, 2)"));
    }
}
