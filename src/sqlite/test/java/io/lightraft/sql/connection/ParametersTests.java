package io.lightraft.sql.connection;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.lightraft.sql.command.Statement;
import io.lightraft.sql.text.StatementScanner;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.RepetitionInfo;
import org.junit.jupiter.api.Test;

class ParametersTests {

    private static final List<String> PIECES = List.of(
            "?",
            "?",
            "?1",
            "?2",
            "?07",
            "?0000000011",
            "?12",
            ":a",
            "@a",
            "$a",
            "#a",
            ":é",
            "$a::b",
            "$::a",
            ":a::",
            "$a(b)",
            "$a(')",
            "$a(\")",
            "$a(;)",
            "$a(())",
            "$a::b(--)",
            "@a(/*)",
            ":a:b",
            "$a$b",
            ":1",
            "a:b",
            "$a(b",
            "$(b)",
            "?a",
            "?(1)",
            ":a(b)c",
            "'?'",
            "[$a]",
            "x'00'",
            "1$a",
            "?0",
            "?999999",
            "$a( )");

    private static final List<String> SPACES = List.of("", " ", "/*?*/", "--?\n", "+", "||");

    private Connection connection;

    @BeforeEach
    void open() throws SQLException {
        connection = DriverManager.getConnection("jdbc:sqlite::memory:");
    }

    @AfterEach
    void close() throws SQLException {
        connection.close();
    }

    /** SQLite names a column after the text of its expression, which shows the number that each parameter has. */
    @RepeatedTest(40)
    void numbersParametersAsSqliteDoes(RepetitionInfo info) throws SQLException {
        Random random = new Random(info.getCurrentRepetition());
        for (int i = 0; i < 20; i++) {
            List<String> columns = new ArrayList<>();
            for (int j = random.nextInt(6); j >= 0; j--) {
                columns.add(PIECES.get(random.nextInt(PIECES.size())) + SPACES.get(random.nextInt(2)));
            }
            compare("SELECT " + String.join(",", columns));
        }
    }

    private void compare(String sql) throws SQLException {
        Map<String, Integer> numbers = new LinkedHashMap<>();
        int count;
        try (PreparedStatement prepared = connection.prepareStatement(sql)) {
            count = prepared.getParameterMetaData().getParameterCount();
            for (int i = 1; i <= count; i++) {
                prepared.setObject(i, i);
            }
            try (ResultSet row = prepared.executeQuery()) {
                for (int i = 1; i <= row.getMetaData().getColumnCount(); i++) {
                    String name = row.getMetaData().getColumnName(i).strip();
                    if (":@$#".indexOf(name.charAt(0)) >= 0) {
                        numbers.put(name, row.getInt(i));
                    }
                }
            }
        } catch (SQLException e) {
            assertThat(e.getMessage()).as(sql).contains("SQLITE_ERROR");
            assertThat(Parameters.names(sql)).as(sql).isNotNull();
            return;
        }
        List<String> names = Parameters.names(sql);
        assertThat(names).as(sql).hasSize(count);
        numbers.forEach(
                (name, number) -> assertThat(names.get(number - 1)).as(sql).isEqualTo(name));
        assertThat(StatementScanner.split(sql + ";SELECT 1;")).containsExactly(sql.strip(), "SELECT 1");
    }

    /** The texts are SQL keywords and pieces of tokens in random order. Most are nonsense, but counting never fails. */
    @RepeatedTest(10)
    void countsParametersAsSqliteDoesInWhateverText(RepetitionInfo info) throws SQLException {
        Random random = new Random(info.getCurrentRepetition());
        for (int i = 0; i < 200; i++) {
            StringBuilder sql = new StringBuilder("SELECT ");
            for (int j = random.nextInt(8); j >= 0; j--) {
                sql.append(PIECES.get(random.nextInt(PIECES.size()))).append(SPACES.get(random.nextInt(SPACES.size())));
            }
            try (PreparedStatement prepared = connection.prepareStatement(sql.toString())) {
                assertThat(Parameters.names(sql.toString()))
                        .as(sql.toString())
                        .hasSize(prepared.getParameterMetaData().getParameterCount());
            } catch (SQLException e) {
                assertThat(Parameters.names(sql.toString())).isNotNull();
            }
        }
    }

    @Test
    void givesNamedValuesToNamesOfTclAsWell() throws SQLException {
        try (PreparedStatement prepared = connection.prepareStatement("SELECT $a('), $b::c")) {
            Parameters.bind(prepared, new Statement("SELECT $a('), $b::c", List.of(), Map.of("a(')", 1L, "b::c", 2L)));
            try (ResultSet row = prepared.executeQuery()) {
                assertThat(row.getInt(1) + " " + row.getInt(2)).isEqualTo("1 2");
            }
        }
    }

    @Test
    void saysHowManyValuesAreMissing() throws SQLException {
        try (PreparedStatement prepared = connection.prepareStatement("SELECT ?100000")) {
            assertThatThrownBy(() -> Parameters.bind(prepared, Statement.of("SELECT ?100000")))
                    .hasMessageContaining("the statement has 100000 parameters but 0 values were given");
        }
    }
}
