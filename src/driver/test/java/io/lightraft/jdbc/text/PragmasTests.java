package io.lightraft.jdbc.text;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PragmasTests {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            PRAGMA foreign_keys = on       | true
            PRAGMA foreign_keys = 'ON'     | true
            PRAGMA main.foreign_keys("1")  | true
            PRAGMA foreign_keys = 'off'    | false
            """)
    void onlyTurningForeignKeysOffBeginsATransaction(String pragma, boolean needsNone) {
        assertThat(Pragmas.needsNoTransaction(pragma)).isEqualTo(needsNone);
    }
}
