package io.lightraft.jdbc.postgres;

import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.jdbc.OneNode;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LetterCaseTests {
    private final OneNode node = OneNode.shared();
    private Connection connection;

    @BeforeEach
    void createTable() throws SQLException {
        connection = node.connect("?compatibility=postgresql-15");
        execute("""
                CREATE TABLE person(id int PRIMARY KEY, name text);
                INSERT INTO person VALUES (1, 'Ann'), (2, 'Émile'), (3, ''), (4, NULL);
                CREATE VIEW everybody AS SELECT name FROM person;
                CREATE VIEW lowered AS SELECT lower(name) AS name FROM person""");
    }

    @AfterEach
    void close() throws SQLException {
        connection.close();
        node.close();
    }

    @Test
    void allLettersChangeTheirCase() throws SQLException {
        assertThat(lastColumnOf("SELECT lower(name) || upper(name) FROM person ORDER BY id"))
                .containsExactly("annANN", "émileÉMILE", "", "null");
        assertThat(lastColumnOf("SELECT id FROM person WHERE name ILIKE 'aN%' OR name ILIKE 'éM%' ORDER BY id"))
                .containsExactly("1", "2");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "SELECT 1 FROM person WHERE lower(name) = 'émile'",
                "SELECT 1 FROM everybody WHERE lower(name) = 'émile'",
                "SELECT 1 FROM lowered WHERE name = 'émile'",
                "SELECT 1 FROM (SELECT name AS n FROM person) p WHERE lower(n) = 'émile'",
                "WITH p(n) AS (SELECT name FROM person) SELECT 1 FROM p WHERE lower(n) = 'émile'"
            })
    void aLaterIndexServesTheLookup(String query) throws SQLException {
        assertThat(lastColumnOf(query)).hasSize(1);

        execute("CREATE UNIQUE INDEX by_name ON person(lower(name))");

        assertThat(lastColumnOf("EXPLAIN QUERY PLAN " + query)).anyMatch(step -> step.matches("SEARCH .* by_name .*"));
    }

    private void execute(String sql) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    private List<String> lastColumnOf(String query) throws SQLException {
        List<String> values = new ArrayList<>();
        try (Statement statement = connection.createStatement();
                ResultSet rows = statement.executeQuery(query)) {
            while (rows.next()) {
                values.add(String.valueOf(rows.getString(rows.getMetaData().getColumnCount())));
            }
        }
        return values;
    }
}
