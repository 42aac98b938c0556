package io.lightraft.jdbc.postgres;

import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.Seeds;
import io.lightraft.jdbc.OneNode;
import io.lightraft.load.source.SourceServer;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.LocalDate;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The driver finds a repeated key in an upsert's VALUES, and the node one in its query. Both agree with PostgreSQL. */
@Tag("thorough")
class RepeatedKeysAsOnPostgresTests {

    /** Several of the values are the same key. */
    private record Key(String type, List<Object> values) {}

    private static final List<Key> KEYS = List.of(
            new Key("bigint", List.of(1, 1L, (short) 1, 2L, 3)),
            new Key("numeric(6, 2)", List.of(new BigDecimal("1.5"), new BigDecimal("1.50"), 2, new BigDecimal("2.0"))),
            new Key("text", List.of("1", "1.0", "01", "a", "A")),
            new Key("char(3)", List.of("a", "a ", "b", "c")),
            new Key("bytea", List.of(new byte[] {1}, new byte[] {1}, new byte[] {2}, new byte[0])),
            new Key("uuid", List.of(new UUID(1, 1), new UUID(1, 2), new UUID(2, 1))),
            new Key("date", List.of(LocalDate.of(2026, 3, 1), LocalDate.of(2026, 3, 2), LocalDate.of(2025, 3, 1))),
            new Key(
                    "timestamptz",
                    List.of(
                            OffsetDateTime.parse("2026-03-01T12:00Z"),
                            OffsetDateTime.parse("2026-03-01T13:00+01:00"),
                            OffsetDateTime.parse("2026-03-01T13:00Z"))));

    @Test
    void anUpsertFailsIfAndOnlyIfItHasAKeyTwice(@TempDir Path directory) throws Exception {
        SourceServer server = SourceServer.postgres(directory);
        try (OneNode node = OneNode.shared();
                Connection postgres = DriverManager.getConnection(server.newDatabase());
                Connection lightraft = node.connect("?compatibility=postgresql-15")) {
            for (int table = 0; table < KEYS.size(); table++) {
                Key key = KEYS.get(table);
                for (Connection connection : List.of(postgres, lightraft)) {
                    try (Statement statement = connection.createStatement()) {
                        statement.execute("CREATE TABLE t%d(k %s UNIQUE, n int)".formatted(table, key.type));
                    }
                }
                for (long seed : Seeds.upTo(100)) {
                    List<Object> values = draw(key, new Random(seed * 0x9E3779B97F4A7C15L));
                    for (String upsert : upserts("t" + table, key, values.size())) {
                        assertThat(outcome(lightraft, "t" + table, upsert, values))
                                .as("seed %d: %s with %s", seed, upsert, values)
                                .isEqualTo(outcome(postgres, "t" + table, upsert, values));
                    }
                }
            }
        } finally {
            server.stop();
        }
    }

    private static List<Object> draw(Key key, Random random) {
        List<Object> values = new ArrayList<>();
        for (int rows = 2 + random.nextInt(2); rows > 0; rows--) {
            values.add(random.nextInt(6) == 0 ? null : key.values.get(random.nextInt(key.values.size())));
        }
        return values;
    }

    private static List<String> upserts(String table, Key key, int rows) {
        String upsert = "INSERT INTO " + table + " %s ON CONFLICT (k) DO UPDATE SET n = excluded.n";
        return List.of(
                upsert.formatted("VALUES " + repeated("(?, %d)", ", ", rows)),
                upsert.formatted("VALUES " + repeated("(?::" + key.type + ", %d)", ", ", rows)),
                upsert.formatted(repeated("SELECT ?::" + key.type + ", %d", " UNION ALL ", rows)));
    }

    private static String repeated(String row, String separator, int rows) {
        return IntStream.range(0, rows).mapToObj(row::formatted).collect(Collectors.joining(separator));
    }

    private static String outcome(Connection connection, String table, String upsert, List<Object> values)
            throws SQLException {
        try (Statement others = connection.createStatement();
                PreparedStatement statement = connection.prepareStatement(upsert)) {
            others.execute("DELETE FROM " + table);
            for (int i = 0; i < values.size(); i++) {
                statement.setObject(i + 1, values.get(i));
            }
            statement.execute();
            ResultSet rows = others.executeQuery("SELECT count(*), sum(n) FROM " + table);
            rows.next();
            return rows.getLong(1) + " rows, sum " + rows.getLong(2);
        } catch (SQLException e) {
            return "SQLState " + e.getSQLState();
        }
    }
}
