package io.lightraft.sql.guard;

import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.sql.schema.CurrentSchema;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.sqlite.SQLiteConnection;

class LongTextsTests {

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '^', nullValues = "none", textBlock = """
        SELECT trim(a)                      | none
        SELECT trim(a, b)                   | 4000
        SELECT "RTrim" (a, 'x')             | 4000
        SELECT instr(a, b)                  | 200000
        SELECT instr(a, trim(b, 'x'))       | 4000
        INSERT INTO trim VALUES(1, 2)       | none
        REPLACE INTO t(a) VALUES(1)         | none
        SELECT subtrim(a, b)                | none
        SELECT trim/**/(a, b)               | 4000
        SELECT trim(/*)*/a, b)              | 4000
        SELECT '--', instr /*(*/ (a, b)     | 200000
        SELECT 1 -- trim(a, b)              | none
        """)
    void knowsWhichCallsLongTextsAreNotGoodFor(String sql, Integer shortest) {
        assertThat(SlowCalls.REPLACEABLE.limitOf(sql)).isEqualTo(shortest == null ? SlowCalls.NO_LIMIT : shortest);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '^', textBlock = """
        INSERT INTO indexed VALUES(1, 2)           | true
        INSERT INTO "odd""one" VALUES(1)           | true
        INSERT INTO [odd"one] VALUES(1)            | true
        UPDATE parent SET id = 2                   | true
        DELETE FROM grandparent                    | true
        REINDEX                                    | true
        REINDEX by_trimmed                         | true
        PRAGMA integrity_check                     | true
        SELECT * FROM pragma_quick_check           | true
        INSERT INTO plain VALUES(1)                | false
        """)
    void knowsWhatAStatementReachesWithoutSayingSo(String sql, boolean concerned) throws SQLException {
        try (Connection connection = DriverManager.getConnection("jdbc:sqlite::memory:");
                Statement statement = connection.createStatement()) {
            statement.executeUpdate("""
                    CREATE TABLE plain(a);
                    CREATE TABLE indexed(a, b);
                    CREATE INDEX by_trimmed ON indexed(trim(a, b));
                    CREATE TABLE "odd""one"(a, b AS (trim(a, 'x')));
                    CREATE TABLE grandparent(id INTEGER PRIMARY KEY);
                    CREATE TABLE parent(id INTEGER PRIMARY KEY REFERENCES grandparent ON DELETE CASCADE);
                    CREATE TABLE child(id REFERENCES "parent" ON UPDATE CASCADE, a, b, CHECK (instr(a, b) = 0))""");

            assertThat(LongTexts.of((SQLiteConnection) connection, new CurrentSchema(connection), 1_000_000, true)
                            .hasSlowCalls(sql))
                    .isEqualTo(concerned);
        }
    }
}
