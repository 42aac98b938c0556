package io.lightraft.sql.text;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Users are shown the SQL that they wrote, even though it is rewritten to hide Lightraft's own tables. */
class ShownTextTests {

    @ParameterizedTest
    @ValueSource(
            strings = {
                "SELECT name FROM sqlite_schema",
                "select name, rowid from sqlite_master where type = 'table'",
                "SELECT s.name, t.name FROM sqlite_schema s, pragma_table_list t",
                "WITH x AS (SELECT 1) SELECT * FROM x, sqlite_schema",
                "WITH RECURSIVE x(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM x LIMIT 3) SELECT * FROM x, sqlite_master",
                "INSERT INTO names SELECT name FROM sqlite_schema",
                "CREATE TABLE copies AS SELECT name FROM sqlite_schema",
                "SELECT * FROM pragma_foreign_key_check",
                "SELECT 'sqlite_schema'"
            })
    void isWhatWasWritten(String sql) {
        assertThat(SqlText.parse(sql).shown()).isEqualTo(sql);
    }
}
