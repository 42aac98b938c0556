package io.lightraft.jdbc.text;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ColumnReferencesTests {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            UNIQUE (a DESC)                     | desc   | false
            UNIQUE (a, desc)                    | desc   | true
            UNIQUE (desc DESC)                  | desc   | true
            CHECK ((a <> desc))                 | desc   | true
            CHECK (date(a))                     | date   | false
            CHECK (date(date))                  | date   | true
            CHECK (CAST(a AS text))             | text   | false
            UNIQUE (a COLLATE binary)           | binary | false
            CHECK (CASE a WHEN 1 THEN 2 END)    | end    | false
            CHECK (t.a = 'b')                   | t      | false
            CHECK (t.a = 'b')                   | b      | false
            CONSTRAINT "i(b)" UNIQUE (a)        | b      | false
            CONSTRAINT "i(b)" UNIQUE (a)        | A      | true
            """)
    void tellsAColumnFromOtherWordsOfTheSameSpelling(String constraint, String column, boolean isUsed) {
        assertThat(CreateTable.Constraint.of(constraint).covers(column)).isEqualTo(isUsed);
    }
}
