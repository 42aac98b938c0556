package io.lightraft.jdbc.postgres;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.lightraft.jdbc.OneNode;
import io.lightraft.jdbc.syntax.Expression.Call;
import io.lightraft.jdbc.syntax.Span;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;

/** What PostgreSQL takes, and {@code compatibility=postgresql-15} can't answer alike, is refused with what to write. */
class RefusalsTests {

    private static OneNode node;
    private static Connection connection;
    private static JdbcTemplate db;

    @BeforeAll
    static void createTables() throws SQLException {
        node = OneNode.shared();
        connection = node.connect("?compatibility=postgresql-15");
        db = new JdbcTemplate(new SingleConnectionDataSource(connection, true));
        db.execute("""
                CREATE TABLE t(id int PRIMARY KEY, name text, tags int[], doc json, twice int GENERATED ALWAYS AS (id * 2) STORED);
                CREATE TABLE child(id int PRIMARY KEY, t int REFERENCES t ON DELETE CASCADE ON UPDATE SET NULL);
                CREATE TABLE tree(id serial PRIMARY KEY, root int);
                CREATE TABLE grandchild(child int REFERENCES child ON DELETE CASCADE);
                INSERT INTO t(id, name) VALUES (1, 'a');
                CREATE VIEW v AS SELECT * FROM t""");
    }

    @AfterAll
    static void close() throws SQLException {
        connection.close();
        node.close();
    }

    @ParameterizedTest
    @CsvSource(delimiterString = " => ", quoteCharacter = '`', textBlock = """
            SELECT stddev(id), id FROM t => Write stdev
            SELECT cbrt(id) FROM t => no such function: cbrt. Use one of
            SELECT trunc(1.25, 1) => trunc(x * 100) / 100
            SELECT name ~~ 'a%' FROM t => Write LIKE
            SELECT 1 << 31 => integer out of range
            SELECT regexp_replace(name, 'a', '[\\&]') FROM t => for the whole match
            SELECT id FROM t ORDER BY tags => Arrays have no order
            SELECT tags FROM t UNION SELECT tags FROM t ORDER BY 1 => Arrays have no order
            SELECT id FROM t WHERE tags < ARRAY[10] => Arrays have no order
            SELECT max(tags) FROM t => have no order
            SELECT '{1 day}'::interval[] => Keep the seconds
            SELECT e.* FROM t, json_each(doc) e => List its columns
            SELECT 1 FROM (SELECT current_date AS at) a JOIN (SELECT localtimestamp AS at) b USING (at) => Write ON
            SELECT tags[1] FROM t => tags ->> 0
            SELECT id FROM t WHERE => syntax error at end of input
            SELECT (t).name FROM t => syntax error at or near "."
            CREATE TABLE u(n int CHECK (n # 2 > 0)) => syntax error in
            CREATE SCHEMA s CREATE TABLE u(n int) => a statement of its own
            ALTER TABLE t ALTER CONSTRAINT t_pkey DEFERRABLE => add it again
            SELECT extract(year FROM due) FROM (SELECT date 'infinity' AS due) s => has no fields
            SELECT date_part('quarter', at) FROM (SELECT timestamp '-infinity' AS at) s => has no fields
            SELECT xmax FROM t => There are no system columns
            SELECT current_user => Pass the value as a parameter
            UPDATE v SET name = 'b' => Write to its table
            UPDATE t SET twice = DEFAULT => Leave that column out
            UPDATE t SET name = 'b' RETURNING (SELECT name FROM t old WHERE old.id = t.id) => Read those rows first
            WITH old AS (SELECT * FROM v) UPDATE t SET name = 'b' RETURNING (SELECT name FROM old) => Read those rows first
            INSERT INTO t(id) VALUES (2) RETURNING (SELECT count(*) FROM t) => Read those rows first
            DELETE FROM t RETURNING (SELECT count(*) FROM grandchild) => Read those rows first
            UPDATE t SET id = 2 RETURNING (SELECT count(t) FROM child) => Read those rows first
            INSERT INTO t(id) VALUES (1), (2) ON CONFLICT (id) DO UPDATE SET name = (SELECT max(name) FROM t) => use excluded
            SELECT nextval('s'), generate_series(1, 3) => Only an INSERT … SELECT can select it
            INSERT INTO tree(root) VALUES (currval('tree_id_seq')) => Call nextval first
            SELECT (id, name) IS NULL FROM t => Use its values one by one
            """)
    void theErrorSaysWhatToWrite(String sql, String advice) {
        assertThatThrownBy(() -> db.execute(sql)).cause().hasMessageContaining(advice);
    }

    @Test
    void aTextThatContinuesOnTheNextLineIsNotTakenForAnAlias() {
        assertThatThrownBy(() -> db.execute("SELECT 'one '\n 'text'"))
                .cause()
                .hasMessageContaining("Join the two texts");
    }

    @Test
    void severalStatementsInAPreparedBatchDoNotReachTheNodeUnchecked() throws SQLException {
        try (PreparedStatement batch =
                connection.prepareStatement("DELETE FROM t WHERE \"missing\" IS NOT NULL AND id = ?; SELECT 1")) {
            batch.setInt(1, 1);

            assertThatThrownBy(() -> {
                        batch.addBatch();
                        batch.executeBatch();
                    })
                    .isInstanceOf(SQLException.class);
        }
        assertThat(db.queryForList("SELECT id FROM t", Integer.class)).containsExactly(1);
    }

    /** A new function needs a row of {@link Signatures} if PostgreSQL has its name, and else is one of {@link SqliteFunctions}. */
    @Test
    void eachFunctionOfANodeIsInOneOfTheLists() {
        Span nowhere = new Span(0, 0);

        assertThat(db.queryForList(
                        "SELECT DISTINCT upper(name) FROM pragma_function_list WHERE name ~ '^[a-z]'", String.class))
                .contains("SQRT", "REGEXP_REPLACE")
                .allSatisfy(name -> assertThat(SqliteFunctions.contains(name))
                        .as(name)
                        .isNotEqualTo(Signatures.has(new Call(
                                nowhere, name, nowhere, List.of(), List.of(), Optional.empty(), false, false))));
    }
}
