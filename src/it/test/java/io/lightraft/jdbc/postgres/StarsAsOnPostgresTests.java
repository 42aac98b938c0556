package io.lightraft.jdbc.postgres;

import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.Seeds;
import io.lightraft.jdbc.OneNode;
import io.lightraft.load.source.SourceServer;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A star over USING or NATURAL has PostgreSQL's order of columns, and later rules know the type at each position. */
@Tag("thorough")
class StarsAsOnPostgresTests {

    private static final String TABLES = """
            CREATE TABLE a(price numeric(6, 2), id int, day date);
            CREATE TABLE b(paid boolean, id int, name text);
            CREATE TABLE c(n int, id int);
            INSERT INTO a VALUES (5.00, 1, '2026-03-01'), (1.10, 2, NULL), (NULL, 4, '2026-03-04');
            INSERT INTO b VALUES (true, 1, 'x'), (false, 3, 'y'), (NULL, 4, NULL);
            INSERT INTO c VALUES (7, 2), (8, 3), (9, 4)""";

    private static final List<String> JOINS = List.of("JOIN", "LEFT JOIN", "RIGHT JOIN", "FULL JOIN");

    /** Each takes a FROM, and then the number of one of its first five columns. */
    private static final List<String> QUERIES = List.of(
            "SELECT * FROM %s ORDER BY %d, 1",
            "SELECT DISTINCT ON (%2$d) * FROM %1$s ORDER BY %2$d, 1",
            "SELECT \"id\", ID, n FROM %s ORDER BY 1",
            "SELECT id, price / 2 > 2, paid FROM (SELECT * FROM %s) j ORDER BY id",
            "WITH j(c1, c2, c3, c4, c5, c6) AS (SELECT * FROM %s) SELECT c%d FROM j ORDER BY c1",
            "SELECT * FROM %1$s UNION SELECT * FROM %1$s ORDER BY %2$d DESC, 1",
            "WITH c AS (SELECT n + 1 AS n, id FROM c) SELECT * FROM %s ORDER BY %d, 1");

    @Test
    void generatedJoinsGiveTheSameColumnsAndRows(@TempDir Path directory) throws Exception {
        SourceServer server = SourceServer.postgres(directory);
        try (OneNode node = OneNode.shared();
                Connection postgres = DriverManager.getConnection(server.newDatabase());
                Connection lightraft = node.connect("?compatibility=postgresql-15");
                Statement theirs = postgres.createStatement();
                Statement ours = lightraft.createStatement()) {
            theirs.execute(TABLES);
            ours.execute(TABLES);
            for (long seed : Seeds.upTo(20)) {
                Random random = new Random(seed);
                for (String template : QUERIES) {
                    String query = template.formatted(from(random), 1 + random.nextInt(5));
                    assertThat(rows(ours, query)).as("seed %d: %s", seed, query).isEqualTo(rows(theirs, query));
                }
            }
        } finally {
            server.stop();
        }
    }

    private static String from(Random random) {
        List<String> tables = new ArrayList<>(List.of("a", "b", "c"));
        String from = tables.remove(random.nextInt(tables.size()));
        while (!tables.isEmpty()) {
            String join = JOINS.get(random.nextInt(JOINS.size())) + " " + tables.remove(random.nextInt(tables.size()));
            from += random.nextBoolean() ? " NATURAL " + join : " " + join + " USING (id)";
        }
        return from;
    }

    private static List<List<String>> rows(Statement statement, String query) throws SQLException {
        List<List<String>> rows = new ArrayList<>();
        try (ResultSet result = statement.executeQuery(query)) {
            while (result.next()) {
                List<String> row = new ArrayList<>();
                for (int i = 1; i <= result.getMetaData().getColumnCount(); i++) {
                    row.add(result.getMetaData().getColumnLabel(i) + "=" + result.getObject(i));
                }
                rows.add(row);
            }
        }
        return rows;
    }
}
