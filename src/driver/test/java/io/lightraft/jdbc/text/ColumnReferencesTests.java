package io.lightraft.jdbc.text;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ColumnReferencesTests {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            i ON t(a DESC)                      | desc   | false
            i ON t(a, desc)                     | desc   | true
            i ON t(desc DESC)                   | desc   | true
            i ON t(a) WHERE (a <> desc)         | desc   | true
            i ON t(date(a))                     | date   | false
            i ON t(date(date))                  | date   | true
            i ON t(CAST(a AS text))             | text   | false
            i ON t(a COLLATE binary)            | binary | false
            i ON t(CASE a WHEN 1 THEN 2 END)    | end    | false
            i ON t(a) WHERE t.a = 'b'           | t      | false
            i ON t(a) WHERE t.a = 'b'           | b      | false
            "i(b)" ON t(a)                      | b      | false
            "i(b)" ON t(a)                      | A      | true
            """)
    void tellsAColumnFromOtherWordsOfTheSameSpelling(String index, String column, boolean isUsed) {
        assertThat(ColumnReferences.inIndex("CREATE INDEX " + index, column)).isEqualTo(isUsed);
    }
}
