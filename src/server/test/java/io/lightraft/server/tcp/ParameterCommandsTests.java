package io.lightraft.server.tcp;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The expected answers are those of sqlite3 3.40. */
class ParameterCommandsTests extends ListenerTestSupport {

    @Tag("thorough")
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
                    x                      | 'x'
                    "x"                    | 'x'
                    'x'                    | 'x'
                    "'it'"                 | 'it'
                    "it's"                 | 'it''s'
                    "a \\"b\\""            | 'a "b"'
                    'a; b'                 | 'a; b'
                    "1; DROP TABLE t"      | '1; DROP TABLE t'
                    42                     | 42
                    1+2                    | 3
                    -0.5                   | -0.5
                    "date('2020-01-01')"   | '2020-01-01'
                    "(SELECT max(a) FROM t)" | 7
                    x'41'                  | X'41'
                    NULL                   | NULL
                    nosuch(1)              | 'nosuch(1)'
                    """)
    void setTakesAnExpressionOrAText(String value, String quoted) throws IOException {
        try (NcClient client = connect()) {
            client.ask("CREATE TABLE t(a)");
            client.ask("INSERT INTO t VALUES(7)");
            assertThat(client.ask(".parameter set :v " + value)).isEmpty();
            assertThat(client.ask(".parameter list")).isEqualTo(":v " + quoted + "\n");
            assertThat(client.ask("SELECT quote(:v) AS q")).contains("| " + quoted);
            assertThat(client.ask("SELECT max(a) AS a FROM t")).contains("| 7");
        }
    }

    @Test
    void valuesGoToTheirNamesAndNumbers() throws IOException {
        try (NcClient client = connect()) {
            client.ask(".parameter init");
            client.ask(".param set $name 1");
            client.ask(".parameter set @name 2;");
            client.ask(".parameter set ?4 4");
            assertThat(client.ask("SELECT $name || @name || coalesce(:name, 'no') || ? || ?4 AS a"))
                    .contains("| 12no44");
            assertThat(client.ask(".parameter list")).isEqualTo("$name 1\n?4    4\n@name 2\n");
            client.ask(".parameter unset $name");
            assertThat(client.ask("SELECT $name IS NULL AS a")).contains("| 1");
            client.ask(".parameter clear");
            assertThat(client.ask(".parameter list")).isEmpty();
        }
    }

    @Test
    void mistakesSayHowItIsUsed() throws IOException {
        try (NcClient client = connect()) {
            for (String wrong :
                    new String[] {".parameter", ".parameter set :a", ".parameter set :a 1 + 2", ".parameter x"}) {
                assertThat(client.ask(wrong)).as(wrong).contains("Usage: .parameter set :NAME VALUE");
            }
        }
    }
}
