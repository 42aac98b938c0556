package io.lightraft.jdbc.hibernate;

import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.jdbc.OneNode;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** What the dialect finds out about the cluster while Hibernate starts. */
class DialectProbesTests {

    private final OneNode node = OneNode.shared();

    @AfterEach
    void stop() {
        node.close();
    }

    @Test
    void onlyTheTypeOfAColumnShowsThatArraysAreJson() throws SQLException {
        try (Connection connection = node.connect();
                Statement statement = connection.createStatement()) {
            statement.execute("CREATE TABLE notes(body TEXT /* JSON ARRAY TEXT */ DEFAULT 'JSON ARRAY TEXT')");
            assertThat(new ExistingSchema(connection.getMetaData()).hasJsonArrays())
                    .isFalse();

            statement.execute("CREATE TABLE posts(tags JSON ARRAY TEXT NOT NULL)");
            assertThat(new ExistingSchema(connection.getMetaData()).hasJsonArrays())
                    .isTrue();
        }
    }
}
