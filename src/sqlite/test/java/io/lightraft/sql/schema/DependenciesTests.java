package io.lightraft.sql.schema;

import static java.util.Map.entry;
import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.sql.connection.SqliteConnections;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.Set;
import org.junit.jupiter.api.Test;

class DependenciesTests {

    private static Dependencies of(String... definitions) throws SQLException {
        try (Connection connection = DriverManager.getConnection("jdbc:sqlite::memory:")) {
            for (String sql : definitions) {
                SqliteConnections.execute(connection, sql);
            }
            return Dependencies.byNames(SchemaReader.of(connection).objects());
        }
    }

    @Test
    void followsViewsTriggersAndForeignKeysInAnyOrder() throws SQLException {
        Dependencies dependencies = of(
                "CREATE TABLE parent(id PRIMARY KEY)",
                "CREATE TABLE child(id PRIMARY KEY REFERENCES Parent ON DELETE CASCADE)",
                "CREATE TABLE grandchild(id REFERENCES child)",
                "CREATE TRIGGER reads AFTER DELETE ON CHILD BEGIN SELECT * FROM 'Outer view'; END",
                "CREATE VIEW [outer view] AS SELECT * FROM inner_view",
                "CREATE VIEW inner_view AS SELECT * FROM t",
                "CREATE TABLE t(a)",
                "CREATE TABLE unrelated(t)");

        assertThat(dependencies.usersOf(Set.of("t")))
                .containsOnlyKeys("t", "inner_view", "outer view", "child", "parent");
    }

    @Test
    void namesTheNearestOriginEvenInACycle() {
        Dependencies dependencies = new Dependencies();
        dependencies.add("b", "a");
        dependencies.add("c", "b");
        dependencies.add("d", "c");
        dependencies.add("a", "d");

        assertThat(dependencies.usersOf(Set.of("a", "c")))
                .containsOnly(entry("a", "a"), entry("b", "a"), entry("c", "c"), entry("d", "c"));
    }
}
