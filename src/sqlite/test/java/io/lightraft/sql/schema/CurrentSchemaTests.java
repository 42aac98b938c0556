package io.lightraft.sql.schema;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class CurrentSchemaTests {

    @Test
    void aFactOfAnObjectIsDerivedAgainOnlyWhenThatObjectChanges() throws SQLException {
        try (Connection connection = DriverManager.getConnection("jdbc:sqlite::memory:");
                Statement statement = connection.createStatement()) {
            CurrentSchema schema = new CurrentSchema(connection);
            List<String> derived = new ArrayList<>();
            CurrentSchema.ObjectFact<String> text = schema.objectFact(object -> {
                derived.add(object.name());
                return object.sql();
            });

            for (String change :
                    List.of("CREATE TABLE a(x)", "CREATE TABLE b(x)", "CREATE TABLE c(x)", "ALTER TABLE a ADD y")) {
                statement.execute(change);
                schema.invalidate();
                assertThat(schema.all()).allMatch(object -> text.of(object).equals(object.sql()));
            }

            assertThat(derived).containsExactly("a", "b", "c", "a");
        }
    }
}
