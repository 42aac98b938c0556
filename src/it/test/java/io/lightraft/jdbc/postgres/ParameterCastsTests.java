package io.lightraft.jdbc.postgres;

import static org.assertj.core.api.SoftAssertions.assertSoftly;

import io.lightraft.jdbc.OneNode;
import io.lightraft.load.source.SourceServer;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The driver casts a {@code ?} in Java, and a numbered parameter in SQL. Both must give what PostgreSQL does. */
@Tag("thorough")
class ParameterCastsTests {

    private static final List<String> NUMBER_TYPES =
            List.of("smallint", "int", "bigint", "numeric", "numeric(5, 2)", "numeric(3)", "float8");

    private static final List<Object> NUMBERS =
            List.of(0, -7, 999, 1000, 32_768, 3_000_000_000L, 2.5, 3.5, -0.5, 2.675, 1e19, 0.25f);

    private static final List<String> DECIMALS = List.of("2.5", "-2.5", "2.675", "999.994", "999.995", "12.00", "1E+3");
    private static final List<String> TEXTS = List.of("12", " -3 ", "+4", "2.5", "1e2", "70000", "12abc", "");

    @Test
    void eachCastGivesPostgresValueOrState(@TempDir Path directory) throws Exception {
        List<@Nullable Object> values = new ArrayList<>(NUMBERS);
        DECIMALS.forEach(number -> values.add(new BigDecimal(number)));
        values.addAll(TEXTS);
        values.add(null);
        try (OneNode node = OneNode.shared();
                Connection postgres = DriverManager.getConnection(
                        SourceServer.postgres(directory).newDatabase());
                Connection lightraft = node.connect("?compatibility=postgresql-15")) {
            for (String type : NUMBER_TYPES) {
                compare(postgres, lightraft, "SELECT %s::" + type, values);
                compare(postgres, lightraft, "SELECT CAST(%s AS " + type + ")", values);
            }
            compare(postgres, lightraft, "SELECT %s::int / 2 * 2", values);
            for (Connection each : List.of(postgres, lightraft)) {
                try (Statement statement = each.createStatement()) {
                    statement.execute("CREATE TABLE line(price numeric(30, 1))");
                }
            }
            for (String cast : List.of("CAST(%s AS numeric)", "%s::numeric", "%s::numeric(5, 2)", "%s::int")) {
                compare(postgres, lightraft, "INSERT INTO line VALUES (" + cast + ") RETURNING price", values);
            }
            compare(
                    postgres,
                    lightraft,
                    "SELECT %s::boolean::int",
                    List.of(true, false, 0, 1, "yes", " F ", "perhaps"));
        }
    }

    private static void compare(Connection postgres, Connection lightraft, String query, List<?> values) {
        assertSoftly(softly -> {
            for (Object value : values) {
                String expected = outcome(postgres, query.formatted("?"), value);
                for (String parameter : List.of("?", "?1")) {
                    softly.assertThat(outcome(lightraft, query.formatted(parameter), value))
                            .as("%s with %s", query.formatted(parameter), value)
                            .isEqualTo(expected);
                }
            }
        });
    }

    private static String outcome(Connection connection, String query, @Nullable Object value) {
        try (PreparedStatement statement = connection.prepareStatement(query)) {
            statement.setObject(1, value);
            try (ResultSet rows = statement.executeQuery()) {
                rows.next();
                BigDecimal number = rows.getBigDecimal(1);
                return number == null ? "NULL" : number.stripTrailingZeros().toPlainString();
            }
        } catch (SQLException e) {
            return "state " + e.getSQLState();
        }
    }
}
