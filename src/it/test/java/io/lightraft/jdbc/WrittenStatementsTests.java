package io.lightraft.jdbc;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.lightraft.cli.Commands;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Wherever operators look, they see the statement that the application wrote, and not the driver's translation. */
@Tag("thorough")
class WrittenStatementsTests {

    private static final String POSTGRESQL = "?compatibility=postgresql-15";

    /** Statements with the values that they take, and their shapes. */
    private record Case(String sql, String shape, Object... values) {}

    private static final List<Case> WRITES = List.of(
            new Case("UPDATE item SET stock = 0", "UPDATE item SET stock = ?"),
            new Case(
                    "UPDATE item SET price = price * 1.19 WHERE id = ?",
                    "UPDATE item SET price = price * ? WHERE id = ?",
                    1),
            new Case(
                    "update item set price = ?::numeric where name like 'a%'",
                    "update item set price = ?::numeric where name like ?", "2.5"),
            new Case("UPDATE item SET name = '*/ \\ /* nested */' || price", "UPDATE item SET name = ? || price"),
            new Case("UPDATE item SET name = {fn ucase(name)}", "UPDATE item SET name = {fn ucase(name)}"),
            new Case(
                    "INSERT INTO item(id, price) VALUES(nextval('numbers'), 1.005)",
                    "INSERT INTO item(id, price) VALUES(nextval(?), ?)"),
            new Case("DELETE FROM item WHERE price / 3 > 1000", "DELETE FROM item WHERE price / ? > ?"),
            new Case(
                    "ALTER TABLE item ALTER COLUMN stock TYPE bigint",
                    "ALTER TABLE item ALTER COLUMN stock TYPE bigint"),
            new Case("TRUNCATE item", "TRUNCATE item"));

    private enum Way {
        AUTO_COMMIT,
        OVER_HTTP,
        READ_COMMITTED,
        SERIALIZABLE,
        BATCH,
        SCRIPT
    }

    @TempDir
    Path directory;

    private OneNode node;
    private Path backup;

    @BeforeEach
    void start() throws IOException, SQLException {
        backup = Files.createDirectory(directory.resolve("backup"));
        node = new OneNode(
                directory,
                "",
                "[backup]\nto = '" + backup + "'\nintervalSeconds = 1\n[limits]\nstatementBytes = 3000\n");
        try (Connection connection = node.connect(POSTGRESQL)) {
            connection.createStatement().execute("""
                    CREATE TABLE item(id int PRIMARY KEY, name text, price numeric(10, 2), stock int);
                    CREATE SEQUENCE numbers START 100;
                    INSERT INTO item VALUES(1, 'a', 9.99, 5), (2, 'b', 5, 7)""");
        }
    }

    @AfterEach
    void stop() {
        node.close();
    }

    private JsonNode admin(String path) throws IOException {
        try (InputStream in = URI.create(node.url.replace("jdbc:lightraft", "http") + "admin/" + path)
                .toURL()
                .openStream()) {
            return JsonMapper.shared().readTree(in);
        }
    }

    private String command(String name, String... words) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        PrintStream both = new PrintStream(out, true, UTF_8);
        String[] all = Stream.concat(Stream.of(name, backup.toString()), Stream.of(words))
                .toArray(String[]::new);
        Commands.run(both, both, key -> null, all);
        return out.toString(UTF_8);
    }

    private String awaitFound(String text) {
        return await().atMost(Duration.ofMinutes(1))
                .until(() -> command("backups", "--search", text), found -> found.contains("found 1 statement"));
    }

    private static void run(Connection connection, Case write, Way way) throws SQLException {
        boolean isScript = way == Way.SCRIPT && write.values.length == 0;
        try (PreparedStatement statement =
                connection.prepareStatement(isScript ? "SELECT 1; " + write.sql : write.sql)) {
            for (int i = 0; i < write.values.length; i++) {
                statement.setObject(i + 1, write.values[i]);
            }
            if (way == Way.BATCH) {
                statement.addBatch();
                statement.executeBatch();
            } else {
                statement.execute();
            }
        }
        if (!connection.getAutoCommit()) {
            connection.commit();
        }
    }

    @ParameterizedTest
    @EnumSource
    void theSearchAndTheStatisticsHaveEachStatementOnceAsItWasWritten(Way way) throws IOException, SQLException {
        try (Connection connection = node.connect(POSTGRESQL + (way == Way.OVER_HTTP ? "&protocol=http" : ""))) {
            if (way == Way.SERIALIZABLE) {
                connection.setTransactionIsolation(Connection.TRANSACTION_SERIALIZABLE);
            }
            connection.setAutoCommit(way != Way.READ_COMMITTED && way != Way.SERIALIZABLE);
            for (Case write : WRITES) {
                run(connection, write, way);
            }
        }

        awaitFound("TRUNCATE item");
        String found = command("backups", "--search", "");
        Map<String, Long> calls = new HashMap<>();
        admin("statements")
                .get("statements")
                .forEach(one ->
                        calls.put(one.get("sql").asString(), one.get("calls").asLong()));
        for (Case write : WRITES) {
            assertThat(calls).containsEntry(write.shape, 1L);
            if (!write.sql.startsWith("DELETE")) { // it finds no row, and so may not be logged
                assertThat(found).containsOnlyOnce("  " + write.sql);
            }
        }
        for (String listed : List.of(found, calls.keySet().toString())) {
            assertThat(listed)
                    .doesNotContain(
                            "next_val", "sqlite_", "pragma", "PRAGMA", "/*schema", "/*driver", "lightraft", "round(");
        }
    }

    @Test
    void aQueryHasThePlanOfItsTranslation() throws IOException, SQLException {
        try (Connection connection = node.connect(POSTGRESQL)) {
            connection
                    .createStatement()
                    .executeQuery("SELECT price * 1.19 FROM item WHERE name LIKE 'a' AND stock::text = '5'");
        }

        assertThat(admin("statements").get("statements"))
                .filteredOn(one -> one.get("sql")
                        .asString()
                        .equals("SELECT price * ? FROM item WHERE name LIKE ? AND stock::text = ?"))
                .singleElement()
                .satisfies(one -> assertThat(one.get("plan").toString()).contains("SCAN item"));
    }

    @Test
    void anOpenTransactionShowsTheApplicationsStatements() throws IOException, SQLException {
        String update = "UPDATE item SET price = price * 1.19" + " + price / 7".repeat(3) + " WHERE id = 2";
        try (Connection connection = node.connect(POSTGRESQL)) {
            connection.setAutoCommit(false);
            connection.createStatement().execute("SET lock_timeout = '5s'; " + update);

            JsonNode open = admin("transactions").get("open").get(0);
            for (String field : List.of("firstStatement", "statement", "lockingStatement")) {
                assertThat(open.get(field).asString()).isEqualTo(update.replaceAll("[\\d.]+", "?"));
            }
        }
    }

    @Test
    void undoListsTheWrittenStatementAndLeavesItsSequenceAlone() throws SQLException {
        String insert = "INSERT INTO item(id, price) VALUES(nextval('numbers'), 1.005)";
        awaitFound("INSERT INTO item VALUES");
        try (Connection connection = node.connect(POSTGRESQL)) {
            connection.setTransactionIsolation(Connection.TRANSACTION_SERIALIZABLE);
            connection.createStatement().execute(insert);
        }

        Matcher index = Pattern.compile("(?m)^\\d+").matcher(awaitFound(insert));
        assertThat(index.find()).isTrue();
        assertThat(command("undo", index.group()))
                .contains(insert, "Table item: 1 row to remove")
                .doesNotContain("Table numbers");
    }

    @Test
    void theCommentMakesNoStatementTooLong() throws SQLException {
        try (Connection connection = node.connect(POSTGRESQL)) {
            String update = "UPDATE item SET price = price * 1.19, name = '" + "x".repeat(2_000) + "'";
            assertThat(connection.createStatement().executeUpdate(update)).isEqualTo(2);
        }
    }
}
