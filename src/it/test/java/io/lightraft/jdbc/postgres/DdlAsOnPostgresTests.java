package io.lightraft.jdbc.postgres;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.jdbc.OneNode;
import io.lightraft.load.source.SourceServer;
import java.io.IOException;
import java.io.InputStream;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.sql.Types;
import java.time.LocalDateTime;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Runs each construct that {@code compatibility=postgresql-15} supports on real PostgreSQL and on Lightraft. Both must accept
 * the same statements, and give the same rows.
 */
@Tag("thorough")
class DdlAsOnPostgresTests {

    private static final String FAILS = "! ";

    @TempDir
    static Path directory;

    private static SourceServer server;
    private static Connection postgres;

    @BeforeAll
    static void startPostgres() throws Exception {
        server = SourceServer.postgres(directory);
        postgres = DriverManager.getConnection(server.newDatabase());
    }

    @AfterAll
    static void stopPostgres() throws Exception {
        if (server != null) {
            postgres.close();
            server.stop();
        }
    }

    static Stream<Arguments> constructs() throws IOException {
        return Stream.of(paragraphs("constructs.txt"), paragraphs("constructs-15.txt"), paragraphs("checks.txt"))
                .flatMap(List::stream);
    }

    /** A file has a paragraph for each construct: a title, then one statement on each line. */
    private static List<Arguments> paragraphs(String name) throws IOException {
        try (InputStream file = DdlAsOnPostgresTests.class.getResourceAsStream("/postgres/" + name)) {
            return Arrays.stream(new String(file.readAllBytes(), UTF_8).split("\n\n"))
                    .map(paragraph -> paragraph.lines().toList())
                    .map(lines -> Arguments.of(Named.of(lines.get(0), lines.subList(1, lines.size()))))
                    .toList();
        }
    }

    @ParameterizedTest
    @MethodSource("constructs")
    void bothAcceptAndStoreTheSame(List<String> lines) throws SQLException {
        try (Statement reset = postgres.createStatement()) {
            reset.execute(
                    "RESET ALL; DROP SCHEMA IF EXISTS public, elsewhere CASCADE; CREATE SCHEMA public; SET TIME ZONE 'UTC'");
        }
        SoftAssertions softly = new SoftAssertions();
        try (OneNode node = OneNode.shared();
                Connection lightraft = node.connect("?compatibility=postgresql-15")) {
            answer(lightraft, "SET TIME ZONE 'UTC'", List.of());
            for (String line : lines) {
                boolean fails = line.startsWith(FAILS);
                String sql = fails ? line.substring(FAILS.length()) : line;
                List<Integer> types = new ArrayList<>();
                Answer expected = answer(postgres, sql, types);
                assertThat(expected instanceof Failure)
                        .as("%s: %s", line, expected)
                        .isEqualTo(fails);
                Answer actual = answer(lightraft, sql, types);
                if (fails) {
                    softly.assertThat(actual).as(sql).isInstanceOf(Failure.class);
                } else {
                    softly.assertThat(actual).as(sql).isEqualTo(expected);
                }
            }
        }
        softly.assertAll();
    }

    private sealed interface Answer {}

    private record Failure(String message) implements Answer {}

    private record Rows(List<List<Object>> rows) implements Answer {}

    /** @param types those of the columns. The first database fills it, so that both are read alike */
    private static Answer answer(Connection connection, String sql, List<Integer> types) {
        try (Statement statement = connection.createStatement()) {
            List<List<Object>> rows = new ArrayList<>();
            ResultSet result = statement.execute(sql) ? statement.getResultSet() : null;
            while (result != null && result.next()) {
                List<Object> row = new ArrayList<>();
                for (int i = 1; i <= result.getMetaData().getColumnCount(); i++) {
                    if (types.size() < i) {
                        types.add(result.getMetaData().getColumnType(i));
                    }
                    row.add(result.getObject(i) == null ? null : value(result, i, types.get(i - 1)));
                }
                rows.add(row);
            }
            return new Rows(rows);
        } catch (SQLException e) {
            return new Failure(e.getMessage());
        }
    }

    private static Object value(ResultSet result, int column, int type) throws SQLException {
        return switch (type) {
            case Types.BIT, Types.BOOLEAN -> result.getBoolean(column);
            case Types.NUMERIC, Types.DOUBLE -> new BigDecimal(result.getString(column)).stripTrailingZeros();
            case Types.TIMESTAMP ->
                LocalDateTime.parse(result.getString(column).replace(' ', 'T').replaceFirst("\\+00$", ""));
            case Types.TIME -> result.getTime(column).toString();
            case Types.BINARY -> HexFormat.of().formatHex(result.getBytes(column));
            default -> result.getString(column);
        };
    }
}
