package io.lightraft.sql.oldentries;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.lightraft.sql.command.RecordedStatement.Moment;
import io.lightraft.sql.command.Rules;
import io.lightraft.sql.function.DeterministicFunctions;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.sqlite.SQLiteConnection;

/** In an entry of rules 3, functions must answer as they did on its nodes, which had SQLite 3.54.1. */
class PreviousSqliteFunctionsTests {

    @SuppressWarnings("try")
    private static @Nullable String answer(int rules, String expression) throws SQLException {
        try (Connection connection = DriverManager.getConnection("jdbc:sqlite::memory:");
                DeterministicFunctions functions =
                        new DeterministicFunctions((SQLiteConnection) connection, 40_000_000, new Rules(rules));
                PreviousSqliteFunctions ignored =
                        rules < 4 ? PreviousSqliteFunctions.define((SQLiteConnection) connection) : null) {
            functions.use(new Moment(1_700_000_000_123L, 0), 0);
            try (PreparedStatement select = connection.prepareStatement("SELECT quote(" + expression + ")");
                    ResultSet row = select.executeQuery()) {
                row.next();
                return row.getString(1);
            }
        }
    }

    @ParameterizedTest
    @CsvSource(quoteCharacter = '"', delimiter = '|', textBlock = """
            cot(0)                       | 9.0e+999             | NULL
            cot('a')                     | 9.0e+999             | NULL
            coth(0.0)                    | 9.0e+999             | NULL
            cot(NULL)                    | NULL                 | NULL
            square(3037000500)           | -9223372036709301616 | 9.2233720370002493e+18
            square(1.5)                  | 2.25                 | 2.25
            log(2, '8x')                 | 3.0                  | NULL
            log(2, 8)                    | 3.0                  | 3.0
            log(0.5, 8)                  | NULL                 | -3.0
            log('x', 8)                  | NULL                 | NULL
            log(2, -8)                   | NULL                 | NULL
            substr(x'', 1)               | NULL                 | X''
            substring(x'', 1, 2)         | NULL                 | X''
            substr(x'0102', 2)           | X'02'                | X'02'
            substr('größe', -3, 2)       | 'öß'                 | 'öß'
            length(randomblob('16'))     | 1                    | 16
            length(randomblob(x'3136'))  | 1                    | 16
            length(randomblob(2.9))      | 2                    | 2
            """)
    void answerAsBeforeUntilRules4(String expression, String before, String since) throws SQLException {
        assertThat(answer(3, expression)).isEqualTo(before);
        assertThat(answer(4, expression)).isEqualTo(since);
    }

    @Test
    void knowVectorsFromRules4On() throws SQLException {
        assertThatThrownBy(() -> answer(3, "vector('[1]')")).hasMessageContaining("no such function: vector");
        assertThat(answer(4, "vector('[1]')")).isEqualTo("X'0000803F'");
    }

    /** Each %s becomes ten characters, so a heap that can hold the format may be too small for the result. */
    @Test
    void takeNoFormatThatASmallHeapCouldNotAnswer() throws SQLException {
        String call = "length(strftime(replace(hex(zeroblob(%d)), '00', '%%s'), 1000000000, 'unixepoch'))";
        assertThat(answer(4, call.formatted(32_000))).isEqualTo("320000");
        assertThatThrownBy(() -> answer(4, call.formatted(8_000_000))).hasMessageContaining("string or blob too big");
        assertThat(answer(3, call.formatted(40_000))).isEqualTo("400000");
        assertThat(answer(4, "date('2024-05-01' || hex(zeroblob(8000000)))")).isEqualTo("NULL");
    }
}
