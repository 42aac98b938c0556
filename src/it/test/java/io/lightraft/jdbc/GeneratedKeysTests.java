package io.lightraft.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.sql.PreparedStatement;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.sql.SQLSyntaxErrorException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The driver returns the right key, none, or an error. */
class GeneratedKeysTests extends StatementFixture {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            (id INTEGER PRIMARY KEY, v UNIQUE)              | INSERT INTO t(v) VALUES(3)                                    | 3
            (id INTEGER PRIMARY KEY, v UNIQUE)              | INSERT INTO main."T"(v) VALUES(1) ON CONFLICT DO UPDATE SET v = 5 | 1
            (id INTEGER PRIMARY KEY, v UNIQUE)              | INSERT INTO t(v) VALUES(1), (3) ON CONFLICT DO UPDATE SET v = 5 | 1 3
            (id INTEGER PRIMARY KEY, v UNIQUE)              | INSERT INTO t(v) SELECT 1 WHERE 1 ON CONFLICT DO UPDATE SET v = 5 | ''
            (id INTEGER PRIMARY KEY, v UNIQUE)              | INSERT INTO t(v) VALUES(1) ON CONFLICT DO UPDATE SET v = 5 RETURNING v | ''
            (id INTEGER PRIMARY KEY, v UNIQUE)              | WITH x(a) AS (VALUES(7)) INSERT INTO t(v) SELECT a FROM x     | 3
            (id INTEGER PRIMARY KEY, v UNIQUE)              | UPDATE t SET v = 9 WHERE v = 1                                | ''
            (v, rowid)                                      | INSERT INTO t VALUES(3, 8), (4, 9)                            | 3 4
            (id BIGINT PRIMARY KEY, v)                      | INSERT INTO t(v) VALUES(3)                                    | ''
            (id INTEGER PRIMARY KEY DESC, v)                | INSERT INTO t(v) VALUES(3)                                    | ''
            (id BIGINT PRIMARY KEY, v)                      | INSERT INTO t VALUES(70, 3); -- given                         | 70
            (id TEXT PRIMARY KEY, v)                        | INSERT INTO t DEFAULT VALUES                                  | ''
            (v INTEGER PRIMARY KEY) WITHOUT ROWID           | INSERT INTO t VALUES(30)                                      | 30
            """)
    void returnsTheKeyOfTheRowOrNone(String table, String insert, String expected) throws SQLException {
        statement.execute("CREATE TABLE t" + table + "; INSERT INTO t(v) VALUES(1), (2)");

        assertThat(keys(insert)).isEqualTo(expected);
    }

    @Test
    void returnsTheLastRowidOfAVirtualTable() throws SQLException {
        statement.execute("CREATE VIRTUAL TABLE t USING fts5(v)");

        assertThat(keys("INSERT INTO t VALUES('a'), ('b')")).isEqualTo("2");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            CREATE VIRTUAL TABLE t USING fts5(v, w)       | rowid | 1
            CREATE VIRTUAL TABLE t USING fts4(v, w)       | docid | ''
            CREATE VIRTUAL TABLE t USING rtree(id, v, w)  | id    | ''
            """)
    void returnsNoPlaceholderForANamedKeyOfAVirtualTable(String table, String key, String expected)
            throws SQLException {
        statement.execute(table);

        statement.executeUpdate("INSERT INTO t(v, w) VALUES(5, 6)", new String[] {key});

        assertThat(text(statement.getGeneratedKeys())).isEqualTo(expected);
    }

    @Test
    void returnsNoWrongRowidUnasked() throws SQLException {
        statement.execute("CREATE TABLE t(id BIGINT PRIMARY KEY)");
        statement.execute("INSERT INTO t VALUES(70)");

        assertThat(text(statement.getGeneratedKeys())).isEmpty();
    }

    @Test
    void returnsTheKeysOfABatchOfUpserts() throws SQLException {
        statement.execute("CREATE TABLE t(id INTEGER PRIMARY KEY, v UNIQUE)");
        PreparedStatement upsert = connection.prepareStatement(
                "INSERT INTO t(v) VALUES(?) ON CONFLICT DO UPDATE SET v = v", Statement.RETURN_GENERATED_KEYS);
        for (String value : List.of("a", "b", "a")) {
            upsert.setString(1, value);
            upsert.addBatch();
        }

        assertThat(upsert.executeBatch()).containsExactly(1, 1, 1);
        assertThat(text(upsert.getGeneratedKeys())).isEqualTo("1 2 1");
    }

    @Test
    void findsColumnsByNameOrPositionAndRefusesUnknownOnes() throws SQLException {
        statement.execute("CREATE TABLE t(id INTEGER PRIMARY KEY, v DEFAULT 'x')");
        String insert = "INSERT INTO t DEFAULT VALUES";

        assertThatThrownBy(() -> statement.execute(insert, new String[] {"key_id"}))
                .hasMessageContaining("no such column");
        assertThatThrownBy(() -> statement.execute(insert, new int[] {3})).hasMessageContaining("no column 3");
        statement.execute(insert, new String[] {"\"id\""});
        assertThat(text(statement.getGeneratedKeys())).isEqualTo("1");
        statement.execute(insert, new int[] {2});
        assertThat(text(statement.getGeneratedKeys())).isEqualTo("x");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "id BIGINT AUTO_INCREMENT PRIMARY KEY, v",
                "id INT(11) UNSIGNED NOT NULL AUTO_INCREMENT, v, CONSTRAINT pk PRIMARY KEY (`id`)",
                "v, id INTEGER PRIMARY KEY AUTO_INCREMENT",
                "id serial primary key,v",
                "id BIGSERIAL, v, PRIMARY KEY(id)",
                "id INT IDENTITY(1, 1) PRIMARY KEY, v",
                "id IDENTITY PRIMARY KEY, v REFERENCES identity(id)",
                "id BIGINT GENERATED BY DEFAULT AS IDENTITY (START WITH 1) NOT NULL PRIMARY KEY, v",
                "id BIGINT PRIMARY KEY GENERATED ALWAYS AS IDENTITY, v, serial, identity TEXT"
            })
    void identityColumnsOfOtherDatabasesGenerateIds(String columns) throws SQLException {
        statement.execute(
                "CREATE TABLE IF NOT EXISTS identity(id INTEGER PRIMARY KEY); CREATE TABLE t(" + columns + ")");

        assertThat(keys("INSERT INTO t(v) VALUES(NULL), (NULL)")).isEqualTo("1 2");
        assertThat(query("SELECT id FROM t")).isEqualTo("1 2");
    }

    @ParameterizedTest
    @ValueSource(strings = {"id SERIAL, v", "id SERIAL, v, PRIMARY KEY(id, v)", "id INT IDENTITY(100, 5) PRIMARY KEY"})
    void refusesIdentityColumnsThatSqliteCannotFill(String columns) {
        assertThatThrownBy(() -> statement.execute("CREATE TABLE t(" + columns + ")"))
                .isInstanceOf(SQLSyntaxErrorException.class)
                .hasMessageContaining("column id");
    }

    @Test
    void onlyTheRowidAliasIsAutoIncrement() throws SQLException {
        statement.execute("CREATE TABLE t(id INTEGER PRIMARY KEY, n INTEGER)");
        List<Boolean> answers = new ArrayList<>();
        for (String columns : List.of("*", "t.id AS k, n id", "id + 1, n")) {
            ResultSetMetaData described =
                    statement.executeQuery("SELECT " + columns + " FROM t").getMetaData();
            answers.add(described.isAutoIncrement(1));
            answers.add(described.isAutoIncrement(2));
        }

        assertThat(answers).containsExactly(true, false, true, false, false, false);
    }
}
