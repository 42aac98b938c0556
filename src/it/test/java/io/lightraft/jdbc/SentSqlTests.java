package io.lightraft.jdbc;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.jdbc.hrana.JsonReader;
import io.lightraft.jdbc.postgres.NestedStatements;
import io.lightraft.sql.text.WrittenSql;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TimeZone;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Compares what the driver sends with a record: SQL and values, the definitions that it stores, and the labels and
 * classes of results. Views and indexes hold that SQL, and SQLite uses an index only for a statement that repeats it.
 * So the record may change only for a corrected result or an accepted statement. {@code -Dsent.write=true} renews it.
 */
@Isolated
@Tag("thorough")
class SentSqlTests {
    private static final Path RESOURCES = Path.of("src/it/test/resources/postgres");
    private static final String POSTGRESQL = "compatibility=postgresql-15";
    private static final int STATEMENTS = Integer.getInteger("sent.statements", 90);
    private static final Pattern DATA_STATEMENT =
            Pattern.compile("(?is)\\(*(select|values|with|insert|update|delete)\\b.*");
    private static final Pattern REQUEST = Pattern.compile("\\{\"baton\":.*?]}}(?=POST |\\z)", Pattern.DOTALL);

    /** Whether the driver looks up a table depends on its cache. */
    private static final Pattern LOOKUP =
            Pattern.compile("(?s).*(pragma_|sqlite_schema|sqlite_temp_schema|DISTINCT typeof).*");

    private final StringBuilder record = new StringBuilder();
    private final ByteArrayOutputStream requests = new ByteArrayOutputStream();
    private List<String> definitions = List.of();

    private final TimeZone usual = TimeZone.getDefault();

    /** In other zones the SQL holds their changes of offset, which differ between JDKs. */
    @BeforeEach
    void moveToUtc() {
        TimeZone.setDefault(TimeZone.getTimeZone("UTC"));
    }

    @AfterEach
    void moveBack() {
        TimeZone.setDefault(usual);
    }

    private interface Work {
        void run(Connection connection) throws SQLException;
    }

    @ParameterizedTest
    @CsvSource({"sqlite, types=sqlite", "declared, types=declared", "postgresql-15, " + POSTGRESQL})
    void generatedStatements(String name, String mode) throws Exception {
        List<String> released = Files.readAllLines(RESOURCES.resolve("released.sql"));
        withDatabase(mode, this::runTypedStatements);
        withDatabase(mode, connection -> runNestedStatements(connection, mode.equals(POSTGRESQL), released));
        compareWith(name);
    }

    @Test
    void constructs() throws Exception {
        for (String paragraph :
                Files.readString(RESOURCES.resolve("constructs.txt")).split("\n\n")) {
            withDatabase(POSTGRESQL, connection -> {
                for (String line : paragraph.lines().skip(1).toList()) {
                    run(connection, line.replaceFirst("^! ", ""), List.of());
                }
            });
        }
        compareWith("constructs");
    }

    private void runTypedStatements(Connection connection) throws SQLException {
        for (String sql : List.of(
                "CREATE TABLE a" + TypedStatements.COLUMNS,
                "CREATE TABLE b" + TypedStatements.COLUMNS,
                "CREATE VIEW latest AS SELECT qty, max(at) AS at FROM a WHERE made <= '2026-03-03T00:00' GROUP BY qty")) {
            run(connection, sql, List.of());
        }
        TypedStatements statements = new TypedStatements(new Random(1));
        for (int i = 0; i < STATEMENTS; i++) {
            TypedStatements.Generated next;
            if (i < 6) {
                next = statements.insert(i % 2 == 0 ? "a" : "b");
            } else {
                next = i % 5 == 0 ? statements.write() : statements.query();
            }
            run(connection, next.sql(), next.values());
        }
    }

    private void runNestedStatements(Connection connection, boolean generates, List<String> released)
            throws SQLException {
        NestedStatements statements = new NestedStatements(1, /* hasFurtherForms= */ true);
        for (String table : List.of("a", "b")) {
            run(connection, "CREATE TABLE " + table + NestedStatements.COLUMNS, List.of());
            run(
                    connection,
                    "INSERT INTO " + table + " VALUES (1, 2, 0.30, '2026-03-01', '2026-03-01 12:00:00', 'Ann', true)",
                    List.of());
        }
        connection.setAutoCommit(false);
        for (String sql : released) {
            run(connection, sql, sql.contains("?") ? List.of("2026-3-2") : List.of());
            connection.rollback();
        }
        for (int i = 0; generates && i < STATEMENTS; i++) {
            NestedStatements.Generated next = switch (i % 6) {
                case 0 -> statements.nextGrouped();
                case 1 -> statements.nextChain();
                default -> statements.next();
            };
            run(connection, next.sql(), next.values());
            connection.rollback();
        }
    }

    private void withDatabase(String mode, Work work) throws IOException, SQLException {
        definitions = List.of();
        try (OneNode node = OneNode.shared();
                LossyProxy proxy = new LossyProxy(node.url);
                Connection connection = new Driver().connect(proxy.url() + "?protocol=http&" + mode, null)) {
            proxy.listener = requests::writeBytes;
            work.run(connection);
        }
        record.append('\n');
    }

    private void run(Connection connection, String sql, List<Object> values) throws SQLException {
        record.append(sql).append(values.isEmpty() ? "" : " " + values).append('\n');
        requests.reset();
        boolean isDataStatement = DATA_STATEMENT.matcher(sql).matches();
        try (PreparedStatement statement = connection.prepareStatement(sql)) {
            for (int i = 0; i < values.size(); i++) {
                statement.setObject(i + 1, values.get(i));
            }
            boolean hasRows = statement.execute();
            if (isDataStatement) {
                noteRequests();
            }
            if (hasRows) {
                noteColumns(statement.getResultSet());
            }
        } catch (SQLException e) {
            note("fails", e.getSQLState());
        }
        if (!isDataStatement) {
            noteDefinitions(connection);
        }
    }

    private void note(String what, Object text) {
        record.append("    ")
                .append(what)
                .append(' ')
                .append(text.toString().replace("\n", "\\n"))
                .append('\n');
    }

    private void noteRequests() {
        for (Matcher request = REQUEST.matcher(requests.toString(UTF_8)); request.find(); ) {
            try {
                Map<?, ?> json = (Map<?, ?>) JsonReader.parse(request.group().getBytes(UTF_8));
                if (json.get("batch") instanceof Map<?, ?> batch) {
                    ((List<?>) batch.get("steps"))
                            .forEach(step -> noteStatement((Map<?, ?>) ((Map<?, ?>) step).get("stmt")));
                }
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    private void noteStatement(Map<?, ?> statement) {
        String sql = WrittenSql.withoutNote((String) statement.get("sql")).replaceFirst(" /\\*zone [^/]*\\*/", "");
        if (DATA_STATEMENT.matcher(sql).matches() && !LOOKUP.matcher(sql).matches()) {
            // The checksums would repeat each change of a definition in all statements.
            note("sends", sql.replaceAll("(?<==)\\p{XDigit}+(?= [^*']*\\*/)", ""));
            if (statement.get("args") instanceof List<?> values) {
                note(
                        "with",
                        values.stream()
                                .map(value -> ((Map<?, ?>) value).values())
                                .toList());
            }
        }
    }

    private void noteColumns(ResultSet result) throws SQLException {
        boolean hasRow = result.next();
        List<String> columns = new ArrayList<>();
        for (int i = 1; i <= result.getMetaData().getColumnCount(); i++) {
            Object value = hasRow ? result.getObject(i) : null;
            columns.add(result.getMetaData().getColumnLabel(i)
                    + (value == null ? "" : ": " + value.getClass().getSimpleName()));
        }
        note("gives", columns);
    }

    private void noteDefinitions(Connection connection) throws SQLException {
        List<String> now = new ArrayList<>();
        try (Statement statement = connection.createStatement();
                ResultSet rows = statement.executeQuery(
                        "SELECT sql FROM sqlite_schema WHERE sql NOT NULL AND name NOT GLOB 'sqlite_*' ORDER BY name")) {
            while (rows.next()) {
                now.add(rows.getString(1));
            }
        }
        now.stream().filter(sql -> !definitions.contains(sql)).forEach(sql -> note("stores", sql));
        definitions = now;
    }

    private void compareWith(String name) throws IOException {
        Path file = Path.of(System.getProperty("sent.folder", RESOURCES + "/sent"), name + ".txt");
        if (Boolean.getBoolean("sent.write")) {
            Files.createDirectories(file.getParent());
            Files.writeString(file, record);
        }
        assertThat(file).usingCharset(UTF_8).hasContent(record.toString());
    }
}
