package io.lightraft.jdbc;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The driver's work on a statement grows as its text does. The bytes that its thread allocates count as work. */
@Tag("thorough")
class WideStatementsTests {

    private static final String POSTGRESQL = "compatibility=postgresql-15";

    /** A part that is repeated, and what joins the copies. In each, # is the copy's number. */
    private static final Pattern REPEATED = Pattern.compile("\\{([^;}]*);([^}]*)}");

    private static final int GROWTH = 10;

    private final OneNode node = OneNode.shared();

    @AfterEach
    void close() {
        node.close();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            100 | SELECT count(*) FROM sale WHERE id IN ({?::bigint;, })
            100 | INSERT INTO sale(id, price, qty) VALUES {(?, CAST(? AS numeric), ?::int);, }
            100 | INSERT INTO sale(id, at) VALUES {(#, '2026-03-01');, } ON CONFLICT (id) DO UPDATE SET qty = 1
            100 | INSERT INTO sale(id, price) SELECT * FROM (VALUES {(#, 1.5);, }) AS v(a, b)
            100 | INSERT INTO sale(id, price) VALUES {(#, DEFAULT);, }
            100 | SELECT id FROM sale WHERE qty IN ({?;, })
            100 | SELECT id FROM sale WHERE at + interval '1 day' IN ({'2026-03-01';, })
            100 | SELECT id FROM sale WHERE id = ANY (ARRAY[{?;, }])
            100 | SELECT id FROM sale WHERE (id, qty) IN ({(?, #);, })
            100 | SELECT CASE {WHEN id = # THEN price * 2; } END FROM sale
            100 | SELECT CASE qty {WHEN ? THEN 'a#'; } END FROM sale
            60  | SELECT {price * # AS c#;, } FROM sale ORDER BY {c#;, }
            60  | SELECT {qty + #;, }, count(*) FROM sale GROUP BY {qty + #;, }
            60  | SELECT {doc ->> 'k#';, } FROM sale ORDER BY {qty + #;, }
            60  | SELECT {sum(price) FILTER (WHERE qty = #);, } FROM sale
            60  | SELECT {(SELECT max(at) AS m FROM sale WHERE id = #);, }
            60  | SELECT {(SELECT count(*) FROM (SELECT * FROM sale a JOIN tag USING (qty)) AS j#);, }
            60  | SELECT id FROM sale WHERE {(at > '2026-03-01' AND price / qty > #); OR }
            60  | SELECT id FROM sale WHERE {qty = ANY (ARRAY[#]); OR }
            60  | SELECT {price; + } FROM sale
            60  | SELECT {price; * } FROM sale
            40  | SELECT price / {#; / } FROM sale
            60  | SELECT {(SELECT s.id FROM sale s LEFT JOIN tag ON true ORDER BY s.id LIMIT 1);, }
            60  | SELECT {doc ->> 'k#' = 'true';, } FROM sale
            60  | SELECT {(SELECT count(*) FROM generate_series(1, #));, }
            60  | SELECT {qty; + } FROM sale
            80  | SELECT {coalesce(;}qty{, #);} FROM sale
            80  | SELECT {abs(;}price{);} FROM sale
            45  | {SELECT id, at FROM sale WHERE id = #; UNION ALL }
            60  | WITH {q# AS (SELECT ? AS n FROM sale);, } SELECT * FROM q1
            60  | UPDATE sale AS s SET qty = 1 RETURNING {s.qty + #;, }
            """)
    void tenTimesTheTextIsTenTimesTheWork(int copies, String shape) throws SQLException {
        try (Connection connection = connect(POSTGRESQL)) {
            workFor(connection, shape, 2); // loads classes, and reads the schema
            long small = workFor(connection, shape, copies);
            long large = workFor(connection, shape, copies * GROWTH);
            assertThat(large).isLessThan(2 * GROWTH * small);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"?::bigint", "?::int", "?::numeric(9, 2)", "CAST(? AS numeric)", "?::float8", "?::boolean"})
    void aCastOfAParameterAddsLittleWork(String cast) throws SQLException {
        try (Connection connection = connect(POSTGRESQL)) {
            String shape = "SELECT count(*) FROM (VALUES {(%s, #);, }) AS v(n, m)";
            workFor(connection, shape.formatted(cast), 2);
            long withCasts = workFor(connection, shape.formatted(cast), 1_000);
            String uncached = "? /* " + cast.replace("?", "") + " */";
            assertThat(withCasts).isLessThan(3 * workFor(connection, shape.formatted(uncached), 1_000));
        }
    }

    /** The depths are those of docs/limits.md. */
    @ParameterizedTest
    @ValueSource(strings = {"types=sqlite", "types=declared", POSTGRESQL})
    void expressionsCanBeNestedUpToTheLimits(String option) throws SQLException {
        try (Connection connection = connect(option);
                Statement statement = connection.createStatement()) {
            statement.execute("INSERT INTO sale(id, qty) VALUES (1, 7)");
            for (String value : List.of(
                    expand("{(;}qty{);}", 999),
                    expand("{coalesce(;}qty{, #);}", 800),
                    expand("{coalesce(NULL, ;}qty{);}", 490))) {
                try (ResultSet rows = statement.executeQuery("SELECT " + value + " FROM sale")) {
                    assertThat(rows.next()).isTrue();
                    assertThat(rows.getInt(1)).isEqualTo(7);
                }
            }
        }
    }

    private Connection connect(String option) throws SQLException {
        Connection connection = new Driver().connect(node.url + "?" + option, null);
        try (Statement statement = connection.createStatement()) {
            statement.execute(
                    "CREATE TABLE sale(id int PRIMARY KEY, qty int, price numeric(9, 2), at timestamp, doc jsonb)");
            statement.execute("CREATE INDEX doubled ON sale((qty * 2)) WHERE price > 0");
            statement.execute("CREATE TABLE tag(name text, qty int)");
        }
        connection.setAutoCommit(false);
        return connection;
    }

    private static long workFor(Connection connection, String shape, int copies) throws SQLException {
        String sql = expand(shape, copies);
        long parameters = sql.chars().filter(c -> c == '?').count();
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        long before = threads.getCurrentThreadAllocatedBytes();
        try (PreparedStatement statement = connection.prepareStatement(sql)) {
            for (int number = 1; number <= parameters; number++) {
                statement.setInt(number, number);
            }
            statement.execute();
        }
        long work = threads.getCurrentThreadAllocatedBytes() - before;
        connection.rollback();
        return work;
    }

    private static String expand(String shape, int copies) {
        return REPEATED.matcher(shape).replaceAll(part -> Matcher.quoteReplacement(repeat(part, copies)));
    }

    private static String repeat(MatchResult part, int copies) {
        return IntStream.rangeClosed(1, copies)
                .mapToObj(number -> part.group(1).replace("#", String.valueOf(number)))
                .collect(Collectors.joining(part.group(2)));
    }
}
