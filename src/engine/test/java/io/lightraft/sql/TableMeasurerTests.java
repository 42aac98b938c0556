package io.lightraft.sql;

import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.Seeds;
import io.lightraft.sql.api.ReadOptions;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** What a reader measures gives the rows and the plans of SQLite's own ANALYZE, also on skewed data. */
class TableMeasurerTests extends SingleNodeTestBase {

    private static final List<String> VALUES = List.of(
            "i",
            "i % 2",
            "i % 97",
            "iif(i > 2990, 'new', 'done')",
            "iif(i % 500, NULL, i)",
            "3000 / i",
            "iif(i % 3, 'Done', 'done')",
            "i * 7919 % 1009 / 2.0");

    private static final List<String> TERMS = List.of("a", "b", "c", "a DESC", "b COLLATE NOCASE", "c || ''");

    static long[] seeds() {
        return Seeds.upTo(60);
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void asSqlite(long seed) throws Exception {
        Random random = new Random(seed);
        List<String> setup = new ArrayList<>();
        setup.add("CREATE TABLE t(id INTEGER PRIMARY KEY, a, b, c)" + pick(random, List.of("", "", " WITHOUT ROWID")));
        setup.add(
                "WITH n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n LIMIT %s) INSERT INTO t SELECT i, %s, %s, %s FROM n"
                        .formatted(
                                pick(random, List.of("1", "10", "333", "3000", "3000")),
                                pick(random, VALUES),
                                pick(random, VALUES),
                                pick(random, VALUES)));
        for (int i = 0; i < 3; i++) {
            setup.add("CREATE INDEX i%d ON t(%s%s)%s"
                    .formatted(
                            i,
                            pick(random, TERMS),
                            random.nextBoolean() ? "" : ", " + pick(random, TERMS),
                            pick(random, List.of("", "", " WHERE a = 1"))));
        }
        for (String sql : setup) {
            run(sql);
        }

        List<IndexStatistics> measured = measure();

        run("ANALYZE t");
        List<String> rows = measured.stream()
                .map(row -> "row [" + row.index() + ", " + row.stat() + "]")
                .toList();
        assertThat(run("SELECT idx, stat FROM sqlite_stat1"))
                .as("%s", setup)
                .filteredOn(line -> line.startsWith("row"))
                .containsExactlyInAnyOrderElementsOf(rows);
        for (IndexStatistics row : measured) {
            IndexStatistics ofSqlite = new IndexStatistics(row.index(), row.stat(), samplesOfSqlite(row.index()));
            assertThat(frequent(row))
                    .as("the frequent values of %s in %s", row.index(), setup)
                    .isEqualTo(frequent(ofSqlite));
        }
        assertThat(run("SELECT count(*) FROM sqlite_temp_schema")).contains("row [0]");
    }

    /** Returns the count and the position of each first term that a tenth of the entries have. Plans depend on those. */
    private static Set<String> frequent(IndexStatistics row) {
        return row.samples().stream()
                .filter(sample -> first(sample.equal()) > Math.max(1, first(row.stat()) / 10))
                .map(sample -> first(sample.equal()) + " after " + first(sample.before()))
                .collect(Collectors.toSet());
    }

    private static long first(String numbers) {
        return Long.parseLong(numbers.split(" ", -1)[0]);
    }

    private List<IndexStatistics> measure() throws IOException {
        RequestContext call = RequestContext.ofNode(ReadOptions.DEFAULT.timeout(), Duration.ofMinutes(1));
        return new TableMeasurer(node.readers, call)
                .measure(node.readers.analyzer().schema().catalog().find("t"));
    }

    private List<IndexStatistics.Sample> samplesOfSqlite(@Nullable String index) {
        try (SqlSession sql = new SqlSession(node.database, ReadOptions.DEFAULT)) {
            return sql.rows("SELECT neq, nlt, ndlt, hex(sample) FROM sqlite_stat4 WHERE idx = ?", index).stream()
                    .map(row -> new IndexStatistics.Sample(
                            (String) row.get(0), (String) row.get(1), (String) row.get(2), (String) row.get(3)))
                    .toList();
        }
    }
}
