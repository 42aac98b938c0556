package io.lightraft.cluster.clients;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.cli.Commands;
import io.lightraft.cluster.fixture.HttpSql;
import io.lightraft.cluster.fixture.NcClient;
import io.lightraft.jdbc.OneNode;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Checks which sessions enforce foreign keys without asking for that. */
class ForeignKeysByDefaultTests {

    private static final String[] FAMILY = {
        "CREATE TABLE parent(id int PRIMARY KEY)",
        "CREATE TABLE child(parent int REFERENCES parent ON DELETE CASCADE)",
        "INSERT INTO parent VALUES (1), (2)",
        "INSERT INTO child VALUES (1), (2)"
    };

    private enum Client {
        NC,
        SHELL,
        HTTP
    }

    private static String send(OneNode node, Client client, String sql) throws IOException {
        return switch (client) {
            case NC -> {
                try (NcClient nc = new NcClient(node.ncPort)) {
                    yield nc.ask(sql);
                }
            }
            case SHELL -> {
                ByteArrayOutputStream out = new ByteArrayOutputStream();
                PrintStream both = new PrintStream(out, true, UTF_8);
                Commands.run(both, both, name -> null, "sql", "http://127.0.0.1:" + node.httpPort, sql);
                yield out.toString(UTF_8);
            }
            case HTTP -> new HttpSql(node.httpPort).execute("30s", sql).text();
        };
    }

    @ParameterizedTest
    @EnumSource
    void newClusterEnforcesThemButDropsATableWithoutItsChildren(Client client) throws IOException {
        try (OneNode node = OneNode.shared()) {
            HttpSql http = new HttpSql(node.httpPort);
            http.run(FAMILY);

            assertThat(send(node, client, "INSERT INTO child VALUES (3);")).contains("FOREIGN KEY");
            send(node, client, "DELETE FROM parent WHERE id = 1;");
            assertThat(http.rows("SELECT parent FROM child")).containsExactly("2");

            send(node, client, "PRAGMA foreign_keys = OFF; INSERT INTO child VALUES (3);");
            send(node, client, "DROP TABLE parent;");
            assertThat(http.rows("SELECT parent FROM child")).containsExactly("2", "3");
        }
    }

    @Test
    void clusterThatHasThemOffEnforcesThemOnceItIsForPostgresql(@TempDir Path directory)
            throws IOException, SQLException {
        try (OneNode node = new OneNode(directory, "", "foreignKeys = false")) {
            HttpSql http = new HttpSql(node.httpPort);
            http.run(FAMILY);
            for (Client client : Client.values()) {
                assertThat(send(node, client, "INSERT INTO child VALUES (3);")).doesNotContain("FOREIGN KEY");
            }

            try (Connection application = node.connect("?compatibility=postgresql-15");
                    Statement statement = application.createStatement()) {
                statement.execute("CREATE TABLE other(id bigint)");
            }

            for (Client client : Client.values()) {
                assertThat(send(node, client, "INSERT INTO child VALUES (4);")).contains("FOREIGN KEY");
            }
            assertThat(http.post("/db/import?table=child", "parent\n4\n").text())
                    .contains("FOREIGN KEY");
        }
    }
}
