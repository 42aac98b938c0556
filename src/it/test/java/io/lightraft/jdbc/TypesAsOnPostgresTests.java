package io.lightraft.jdbc;

import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.Seeds;
import io.lightraft.jdbc.TypedStatements.Generated;
import io.lightraft.jdbc.TypedStatements.Limit;
import io.lightraft.load.source.SourceServer;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * With {@code types=declared}, generated statements over dates, times, decimals, booleans and UUIDs give PostgreSQL's
 * results. Where the manual states a limit, they may give the result that they have without the option.
 */
@Tag("thorough")
class TypesAsOnPostgresTests {

    private static final int ROWS = 7;
    private static final int STATEMENTS = 150;

    /** The classes of {@link TypedStatements#COLUMNS}. */
    private static final List<Class<?>> CLASSES = List.of(
            Integer.class,
            LocalDate.class,
            LocalDateTime.class,
            LocalDateTime.class,
            LocalTime.class,
            BigDecimal.class,
            Boolean.class,
            UUID.class,
            Integer.class);

    @TempDir
    static Path directory;

    private static SourceServer server;

    @BeforeAll
    static void startPostgres() throws IOException, InterruptedException {
        server = SourceServer.postgres(directory);
    }

    @AfterAll
    static void stopPostgres() throws InterruptedException {
        if (server != null) {
            server.stop();
        }
    }

    @Test
    void resultsAndStoredValuesAreTheSame() throws SQLException {
        try (OneNode node = OneNode.shared();
                Connection postgres = DriverManager.getConnection(server.newDatabase() + "&stringtype=unspecified");
                Connection plain = node.connect()) {
            for (long seed : Seeds.upTo(50)) {
                String isolation = seed % 2 == 0 ? "&isolation=read-committed" : "";
                try (Connection declared = node.connect("?types=declared" + isolation)) {
                    compare(seed, postgres, declared, plain);
                }
            }
        }
    }

    @ParameterizedTest
    @EnumSource
    void theManualGivesTheReasonForEachLimit(Limit limit) throws IOException {
        assertThat(Files.readString(Path.of("docs/jdbc.md"))).contains(limit.manual);
    }

    private static void compare(long seed, Connection postgres, Connection declared, Connection plain)
            throws SQLException {
        createTables(postgres);
        createTables(declared);
        Random random = new Random(new Random(seed).nextLong());
        TypedStatements statements = new TypedStatements(random);
        for (int i = 0; i < STATEMENTS; i++) {
            boolean writes = i < 2 * ROWS || random.nextInt(6) == 0;
            Generated statement = i < 2 * ROWS ? statements.insert(i < ROWS ? "a" : "b") : next(statements, writes);
            String context = "-Dseeds=" + seed + ": " + statement;

            List<String> expected = run(postgres, statement, context);
            List<String> seen = run(declared, statement, context);

            boolean isStatedLimit = statement.limit().isPresent() && seen.equals(run(plain, statement, context));
            if (!isStatedLimit && !seen.equals(expected)) {
                throw new AssertionError(
                        context + " gave " + seen + " instead of " + expected + " on " + rows(postgres));
            }
            if (writes) {
                assertThat(rows(declared)).as(context).containsExactlyElementsOf(rows(postgres));
            }
        }
    }

    private static Generated next(TypedStatements statements, boolean writes) {
        return writes ? statements.write() : statements.query();
    }

    private static void createTables(Connection connection) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.execute("DROP VIEW IF EXISTS latest; DROP TABLE IF EXISTS a; DROP TABLE IF EXISTS b;"
                    + "CREATE TABLE a" + TypedStatements.COLUMNS + "; CREATE TABLE b" + TypedStatements.COLUMNS + ";"
                    + "CREATE INDEX a_made ON a(made);"
                    + "CREATE VIEW latest AS SELECT qty, max(at) AS at FROM a"
                    + " WHERE made <= '2026-03-03T00:00' GROUP BY qty");
        }
    }

    /** Returns the count of a write, or the sorted numbers that a query gives. */
    private static List<String> run(Connection connection, Generated statement, String context) {
        try (PreparedStatement prepared = connection.prepareStatement(statement.sql())) {
            for (int i = 0; i < statement.values().size(); i++) {
                prepared.setObject(i + 1, statement.values().get(i));
            }
            if (!prepared.execute()) {
                return List.of(prepared.getUpdateCount() + " rows");
            }
            List<String> numbers = new ArrayList<>();
            for (ResultSet rows = prepared.getResultSet(); rows.next(); ) {
                BigDecimal number = rows.getBigDecimal(1);
                numbers.add(
                        number == null
                                ? "NULL"
                                : number.setScale(6, RoundingMode.HALF_UP).toString());
            }
            return numbers.stream().sorted().toList();
        } catch (SQLException e) {
            throw new AssertionError(connection + " has refused " + context, e);
        }
    }

    private static List<String> rows(Connection connection) throws SQLException {
        List<String> all = new ArrayList<>();
        try (Statement statement = connection.createStatement()) {
            for (String table : List.of("a", "b")) {
                for (ResultSet rows = statement.executeQuery("SELECT * FROM " + table + " ORDER BY id");
                        rows.next(); ) {
                    List<Object> row = new ArrayList<>();
                    for (Class<?> type : CLASSES) {
                        row.add(rows.getObject(row.size() + 1, type));
                    }
                    all.add(table + row);
                }
            }
        }
        return all;
    }
}
