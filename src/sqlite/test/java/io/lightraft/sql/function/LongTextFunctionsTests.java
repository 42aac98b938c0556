package io.lightraft.sql.function;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.RepetitionInfo;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.sqlite.SQLiteConnection;

class LongTextFunctionsTests {

    private static final List<String> CALLS = List.of(
            "trim(?1, ?2)",
            "ltrim(?1, ?2)",
            "rtrim(?1, ?2)",
            "instr(?1, ?2)",
            "replace(?1, ?2, ?3)",
            "charindex(?2, ?1)",
            "charindex(?2, ?1, ?4)",
            "strfilter(?1, ?2)",
            "unhex(?1, ?2)",
            "unhex(hex(?1) || ?2 || hex(?2), ?2)",
            "?1 LIKE ?2",
            "?1 LIKE ?3 || ?2 || ?3",
            "?1 LIKE ?2 ESCAPE 'a'",
            "?1 LIKE ?2 ESCAPE '%'",
            "?1 LIKE ?2 ESCAPE '_'",
            "?1 LIKE ?2 ESCAPE ?3",
            "?1 GLOB ?2",
            "?1 GLOB ?3 || ?2 || ?3",
            "instr(CAST(?1 AS BLOB), CAST(?2 AS BLOB))",
            "instr(CAST(?1 AS BLOB), ?2)",
            "trim(CAST(?1 AS BLOB), ?2)",
            "trim(CAST(?1 AS TEXT), CAST(?2 AS TEXT))",
            "replace(CAST(?1 AS TEXT), CAST(?2 AS TEXT), CAST(?3 AS TEXT))");

    private static final List<String> LETTERS = List.of(
            "a", "a", "A", "b", "%", "%", "_", "*", "?", "[", "]", "^", "-", "é", "É", "€", "😀", "z", "@", "`", "{",
            "\0");

    private Connection plain;
    private Connection other;

    @BeforeEach
    void open() throws SQLException {
        plain = DriverManager.getConnection("jdbc:sqlite::memory:");
        other = DriverManager.getConnection("jdbc:sqlite::memory:");
        LongTextFunctions.replaceAllButLike((SQLiteConnection) other, 1_000_000);
        LongTextFunctions.replaceLike((SQLiteConnection) other);
    }

    @AfterEach
    void close() throws SQLException {
        plain.close();
        other.close();
    }

    @Tag("thorough")
    @RepeatedTest(5)
    void functionsForLongTextsAnswerAsSqlitesOwn(RepetitionInfo info) throws SQLException {
        Random random = new Random(info.getCurrentRepetition());
        for (int i = 0; i < 300; i++) {
            Object[] values = {value(random, 12), value(random, 6), value(random, 2), random.nextInt(8) - 2};
            for (String call : CALLS) {
                assertThat(answer(other, call, values))
                        .as("seed %d: %s of %s", info.getCurrentRepetition(), call, List.of(values))
                        .isEqualTo(answer(plain, call, values));
            }
        }
    }

    /** SQLite marks JSON with a subtype, which a function in Java can't set. */
    @ParameterizedTest
    @ValueSource(strings = {"json_patch('{}', '{\"a\":1}')", "replace(json('{}'), '', 'x')", "trim(json('{}'), 'x')"})
    void aResultIsJsonOrTextAsInSqlite(String call) {
        String nested = "json_array(" + call + ")";
        assertThat(answer(other, nested)).isEqualTo(answer(plain, nested));
    }

    private static Object value(Random random, int longest) {
        return switch (random.nextInt(20)) {
            case 0 -> random.nextInt(100);
            case 1 -> random.nextInt(100) / 8.0;
            case 2 -> text(random, longest).getBytes(StandardCharsets.UTF_8);
            case 3 -> text(random, longest).getBytes(StandardCharsets.ISO_8859_1);
            default -> text(random, longest);
        };
    }

    private static String text(Random random, int longest) {
        StringBuilder text = new StringBuilder();
        int kinds = 2 + random.nextInt(LETTERS.size() - 1);
        int most = longest * (random.nextInt(20) == 0 ? 30 : 1);
        for (int i = random.nextInt(most + 1); i > 0; i--) {
            text.append(LETTERS.get(random.nextInt(kinds)));
        }
        return text.toString();
    }

    private static String answer(Connection connection, String call, Object... values) {
        try (PreparedStatement select = connection.prepareStatement("SELECT typeof(x), hex(x)"
                + (values.length > 0 ? ", ?1, ?2, ?3, ?4" : "") + " FROM (SELECT " + call + " AS x)")) {
            for (int i = 0; i < values.length; i++) {
                select.setObject(i + 1, values[i]);
            }
            try (ResultSet row = select.executeQuery()) {
                return row.getString(1) + " " + row.getString(2);
            }
        } catch (SQLException e) {
            return e.getMessage();
        }
    }
}
