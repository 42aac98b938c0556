package io.lightraft.embedded;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.lightraft.Seeds;
import io.lightraft.cluster.Ports;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Small queries run on the application's own thread, and nothing else shows which thread a query ran on. */
@Timeout(120)
@Isolated("looks at all threads")
class SmallQueryTests {

    private static final String COUNT_TO =
            "WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < ?) SELECT ";

    private static final long SMALL_STACK_BYTES = 256 << 10;

    private static EmbeddedNode node;
    private Connection connection;

    @BeforeAll
    static void start(@TempDir Path directory) {
        node = new EmbeddedNode(LightraftProperties.in(directory), failure -> {});
        node.start();
    }

    @AfterAll
    static void stop() {
        node.stop();
    }

    @BeforeEach
    void connect() throws SQLException {
        connection = node.dataSource().getConnection();
    }

    @AfterEach
    void close() throws SQLException {
        connection.close();
    }

    private static List<String> run(Connection on, String sql, Object... values) throws SQLException {
        try (PreparedStatement statement = on.prepareStatement(sql)) {
            for (int i = 0; i < values.length; i++) {
                statement.setObject(i + 1, values[i]);
            }
            List<String> cells = new ArrayList<>();
            ResultSet rows = statement.execute() ? statement.getResultSet() : null;
            while (rows != null && rows.next()) {
                for (int i = 1; i <= rows.getMetaData().getColumnCount(); i++) {
                    cells.add(rows.getMetaData().getColumnLabel(i) + "=" + rows.getString(i));
                }
            }
            return cells;
        }
    }

    private static long nanosOfSqlThreads() {
        return Thread.getAllStackTraces().keySet().stream()
                .filter(thread -> thread.getName().equals("n0-sql"))
                .mapToLong(thread -> ManagementFactory.getThreadMXBean().getThreadCpuTime(thread.threadId()))
                .sum();
    }

    /** Repeats an action until it has run without waking a thread of the node. */
    private static void repeatUntilOnOwnThread(Callable<?> action) {
        await().pollInSameThread()
                .pollInterval(Duration.ofMillis(20))
                .atMost(Duration.ofMinutes(1))
                .until(() -> {
                    long before = nanosOfSqlThreads();
                    action.call();
                    return nanosOfSqlThreads() == before;
                });
    }

    @Test
    void aTransactionThatOnlyReadsNeedsNoOtherThread() {
        repeatUntilOnOwnThread(() -> {
            run(connection, "BEGIN ISOLATION LEVEL READ COMMITTED");
            assertThat(run(connection, "SELECT ? AS a", 7)).containsExactly("a=7");
            return run(connection, "COMMIT");
        });
    }

    @Test
    void anInterruptedThreadGetsItsAnswerAndKeepsItsFlag() {
        repeatUntilOnOwnThread(() -> {
            Thread.currentThread().interrupt();
            assertThat(run(connection, "SELECT ? AS b", 8)).containsExactly("b=8");
            return assertThat(Thread.interrupted()).isTrue();
        });
    }

    @Test
    void aQueryThatWasSmallCanReturnManyRows() throws SQLException {
        String sql = COUNT_TO + "i, zeroblob(500) FROM n";
        repeatUntilOnOwnThread(() -> run(connection, sql, 2));

        assertThat(run(connection, sql, 1_000)).hasSize(2_000).containsOnlyOnce("i=1", "i=1000");
    }

    @Test
    void aQueryThatWasSmallCanTimeOut() throws SQLException {
        String sql = COUNT_TO + "count(*) FROM n";
        repeatUntilOnOwnThread(() -> run(connection, sql, 2));

        try (PreparedStatement endless = connection.prepareStatement(sql)) {
            endless.setLong(1, Long.MAX_VALUE);
            endless.setQueryTimeout(1);
            assertThatThrownBy(endless::executeQuery).hasMessageContaining("timeout");
        }
        assertThat(run(connection, sql, 3)).containsExactly("count(*)=3");
    }

    @Tag("thorough")
    @Test
    void everyInstanceSeesAWriteAsSoonAsAnotherHasItsAnswer(@TempDir Path directory) throws Exception {
        List<String> addresses =
                Ports.free(3).stream().map(port -> "127.0.0.1:" + port).toList();
        try (EmbeddedNode first = instance(directory, addresses, 0);
                EmbeddedNode second = instance(directory, addresses, 1);
                EmbeddedNode third = instance(directory, addresses, 2)) {
            Stream.of(first, second, third)
                    .map(each -> CompletableFuture.runAsync(each::start, task -> new Thread(task).start()))
                    .toList()
                    .forEach(CompletableFuture::join);
            try (Connection a = first.dataSource().getConnection();
                    Connection b = second.dataSource().getConnection();
                    Connection c = third.dataSource().getConnection()) {
                List<Connection> all = List.of(a, b, c);
                run(a, "CREATE TABLE counter AS SELECT 0 AS n");
                for (int n = 1; n <= 200; n++) {
                    run(all.get(n % all.size()), "UPDATE counter SET n = ?", n);

                    for (Connection each : all) {
                        assertThat(run(each, "SELECT n FROM counter")).containsExactly("n=" + n);
                    }
                }
            }
        }
    }

    private static EmbeddedNode instance(Path directory, List<String> addresses, int index) {
        LightraftProperties properties = new LightraftProperties(
                directory.resolve("data" + index),
                addresses,
                Integer.toString(index),
                /* secretFile= */ null,
                /* httpPort= */ null,
                /* ncPort= */ null,
                /* adminPasswordFile= */ null,
                /* startTimeout= */ Duration.ofMinutes(1),
                /* memory= */ null,
                /* upgradeAfter= */ Duration.ofDays(7),
                Map.of(),
                /* backup= */ null,
                /* limits= */ null);
        return new EmbeddedNode(properties, failure -> {});
    }

    /** Queries that are nested ever deeper, from the deepest that count as small to those that no small stack has room for. */
    static Stream<String> nestedQueries() {
        return Stream.of(17, 23, 35, 70, 300)
                .flatMap(depth -> Stream.of(
                        "SELECT " + "(SELECT ".repeat(Math.min(depth, 38)) + "1" + ")".repeat(Math.min(depth, 38)),
                        "SELECT " + "* FROM (SELECT ".repeat(depth) + "1" + ")".repeat(depth),
                        "SELECT 1" + " + 1".repeat(depth),
                        "SELECT " + "~".repeat(depth) + "1",
                        "SELECT json_valid('" + "[".repeat(depth * 3) + "')"))
                .distinct()
                .map(nested -> "SELECT (" + nested + ") WHERE 'a' LIKE ?");
    }

    /** SQLite prepares a query again if its LIKE gets another pattern. Without room for that, the JVM would crash. */
    @ParameterizedTest(name = "{index}")
    @MethodSource("nestedQueries")
    void aThreadWithAlmostNoStackLeftDoesNotCrash(String sql) throws Exception {
        List<String> expected = answer(connection, sql, "a%");
        FutureTask<List<String>> deep = new FutureTask<>(() -> atEndOfStack(sql));
        new Thread(null, deep, "small stack", SMALL_STACK_BYTES).start();

        assertThat(deep.get()).isEqualTo(expected);
    }

    /** Recurses until the stack overflows, and returns as far as the driver's own frames need. */
    private List<String> atEndOfStack(String sql) {
        int[] framesToLeave = {300};
        return descend(() -> answer(connection, sql, "%a"), framesToLeave);
    }

    @SuppressWarnings("InfiniteRecursion")
    private static List<String> descend(Supplier<List<String>> query, int[] framesToLeave) {
        try {
            return descend(query, framesToLeave);
        } catch (StackOverflowError e) {
            if (framesToLeave[0]-- > 0) {
                throw e;
            }
            return query.get();
        }
    }

    static long[] seeds() {
        return Seeds.upTo(50);
    }

    /** A query runs on a thread of the node the first time after a change of the schema, and mostly on this one later. */
    @Tag("thorough")
    @ParameterizedTest
    @MethodSource("seeds")
    void repeatedQueriesAnswerAsPlainSqliteDoes(long seed) throws SQLException {
        Random random = new Random(seed);
        String table = "t" + seed;
        try (Connection plain = DriverManager.getConnection("jdbc:sqlite::memory:")) {
            run(connection, "SET SESSION CHARACTERISTICS AS TRANSACTION ISOLATION LEVEL READ COMMITTED");
            for (Connection each : List.of(plain, connection)) {
                run(each, "CREATE TABLE " + table + "(id INTEGER PRIMARY KEY, name TEXT)");
                run(each, "INSERT INTO " + table + " VALUES(0, 'first')");
            }
            for (int step = 0; step < 1_000; step++) {
                String sql = statement(random, step).replace("$t", table);
                Object[] values = sql.contains("?") ? new Object[] {random.nextInt(20)} : new Object[0];

                assertThat(answer(connection, sql, values))
                        .as("seed %d, step %d: %s", seed, step, sql)
                        .isEqualTo(answer(plain, sql, values));
            }
        }
    }

    private static String statement(Random random, int step) {
        List<String> changes = List.of(
                "BEGIN",
                "COMMIT",
                "ROLLBACK",
                "INSERT INTO $t(id, name) VALUES(?, 'Name " + step + "')",
                "UPDATE $t SET name = name || 'n' WHERE id = ?",
                "ALTER TABLE $t ADD COLUMN extra DEFAULT " + step,
                "ALTER TABLE $t DROP COLUMN extra",
                "PRAGMA case_sensitive_like = " + (random.nextInt(4) == 0));
        List<String> queries = List.of(
                "SELECT * FROM $t WHERE id = ?",
                "SELECT * FROM $t WHERE id > ? ORDER BY id",
                "SELECT count(*) FROM $t WHERE name LIKE 'name%'",
                "SELECT last_insert_rowid() AS last, ? AS given",
                "SELECT extra FROM $t WHERE id = ?",
                "SELECT abs(-9223372036854775807 - (? % 2)) AS fails");
        List<String> choices = random.nextInt(10) == 0 ? changes : queries;
        return choices.get(random.nextInt(choices.size()));
    }

    private static List<String> answer(Connection on, String sql, Object... values) {
        try {
            return run(on, sql, values);
        } catch (SQLException e) {
            return List.of("failed");
        }
    }
}
