package io.lightraft.jdbc.postgres;

import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.Seeds;
import io.lightraft.jdbc.OneNode;
import io.lightraft.load.source.SourceServer;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Reads generated values of each type but the times with each getter, through PostgreSQL's driver and through ours. */
@Tag("thorough")
class GettersAsOnPostgresTests {

    private static final int ROWS = 60;

    private interface Getter {
        Object of(ResultSet row, int column) throws SQLException;
    }

    /** @param literal makes a value */
    private record Column(String name, String type, Function<Random, String> literal) {}

    private static final List<Column> COLUMNS = List.of(
            new Column("b", "boolean", random -> String.valueOf(random.nextBoolean())),
            new Column("s", "smallint", random -> String.valueOf(integer(random, 16))),
            new Column("i", "int", random -> String.valueOf(integer(random, 32))),
            new Column("l", "bigint", random -> String.valueOf(integer(random, 64))),
            new Column(
                    "m",
                    "numeric(12, 2)",
                    random -> BigDecimal.valueOf(integer(random, 32), random.nextInt(3))
                            .toString()),
            new Column("d", "double precision", random -> integer(random, 16) + "e" + (random.nextInt(50) - 25)),
            new Column("w", "text", GettersAsOnPostgresTests::word),
            new Column("v", "varchar(30)", GettersAsOnPostgresTests::word),
            new Column("u", "uuid", random -> "'" + new UUID(random.nextLong(), random.nextLong()) + "'"),
            new Column("y", "bytea", random -> "'\\x" + HexFormat.of().toHexDigits(random.nextInt()) + "'"),
            new Column("a", "int[]", random -> "'{" + random.nextInt(3) + ",7}'"));

    private static final String COMPUTED = "i > 0, NOT b, m * 3, m + 0.10, length(w), s + 0.0, coalesce(b, false)";

    private static final Map<String, Getter> GETTERS = Map.of(
            "getString", ResultSet::getString,
            "getBoolean", ResultSet::getBoolean,
            "getByte", ResultSet::getByte,
            "getShort", ResultSet::getShort,
            "getInt", ResultSet::getInt,
            "getLong", ResultSet::getLong,
            "getFloat", ResultSet::getFloat,
            "getDouble", ResultSet::getDouble,
            "getBigDecimal", ResultSet::getBigDecimal,
            "getBytes", ResultSet::getBytes);

    /** PostgreSQL's driver takes few of them for each type. Ours takes more, and converts as the getters do. */
    private static final List<Class<?>> CLASSES = List.of(
            String.class,
            Boolean.class,
            Short.class,
            Integer.class,
            Long.class,
            Double.class,
            BigDecimal.class,
            UUID.class);

    private static long integer(Random random, int bits) {
        return random.nextInt(3) == 0 ? random.nextInt(3) : random.nextLong() >> (Long.SIZE - 1 - random.nextInt(bits));
    }

    private static String word(Random random) {
        String[] words =
                ("Y|n|t|F|TRUE|false| yes |No|on|OFF|1|0|2|-1|1.0|0.5|-7.9|1e3|300| 42 |+5|12abc|abc|ja|tr|NaN|Infinity|"
                                + "99999999999|9223372036854775808|1,5|2026-03-01|0x10|[1]")
                        .split("\\|", -1);
        return "'" + words[random.nextInt(words.length)] + "'";
    }

    @Test
    void eachGetterGivesTheSameValueOrBothThrow(@TempDir Path directory) throws Exception {
        SourceServer server = SourceServer.postgres(directory);
        SoftAssertions softly = new SoftAssertions();
        try (OneNode node = OneNode.shared();
                Connection postgres = DriverManager.getConnection(server.newDatabase());
                Connection lightraft = node.connect("?compatibility=postgresql-15")) {
            for (long seed : Seeds.upTo(20)) {
                String script = script(new Random(seed));
                try (Statement theirs = postgres.createStatement();
                        Statement ours = lightraft.createStatement()) {
                    theirs.execute(script);
                    ours.execute(script);
                    String query = "SELECT *, " + COMPUTED + " FROM t ORDER BY id";
                    compare(theirs.executeQuery(query), ours.executeQuery(query), seed, softly);
                }
            }
        } finally {
            server.stop();
        }
        softly.assertAll();
    }

    private static String script(Random random) {
        List<String> rows = new ArrayList<>();
        for (int id = 0; id < ROWS; id++) {
            rows.add(COLUMNS.stream()
                    .map(column -> random.nextInt(12) == 0 ? "NULL" : column.literal.apply(random))
                    .collect(Collectors.joining(", ", "(" + id + ", ", ")")));
        }
        return COLUMNS.stream()
                        .map(column -> column.name + " " + column.type)
                        .collect(Collectors.joining(", ", "DROP TABLE IF EXISTS t; CREATE TABLE t(id int, ", ");"))
                + "INSERT INTO t VALUES " + String.join(", ", rows);
    }

    private static void compare(ResultSet theirs, ResultSet ours, long seed, SoftAssertions softly)
            throws SQLException {
        while (theirs.next()) {
            assertThat(ours.next()).isTrue();
            for (int column = 1; column <= theirs.getMetaData().getColumnCount(); column++) {
                String value = "-Dseeds=%d: %s %s"
                        .formatted(seed, theirs.getMetaData().getColumnTypeName(column), theirs.getString(column));
                for (Map.Entry<String, Getter> getter : GETTERS.entrySet()) {
                    softly.assertThat(read(ours, column, getter.getValue()))
                            .as("%s, %s", value, getter.getKey())
                            .isEqualTo(read(theirs, column, getter.getValue()));
                }
                for (Class<?> type : CLASSES) {
                    Getter getter = (row, position) -> row.getObject(position, type);
                    Optional<String> expected = read(theirs, column, getter);
                    if (expected.isPresent()) {
                        softly.assertThat(read(ours, column, getter))
                                .as("%s, as %s", value, type)
                                .isEqualTo(expected);
                    }
                }
            }
        }
    }

    /** Returns empty if the getter throws. PostgreSQL's driver casts a value to a UUID without a check. */
    private static Optional<String> read(ResultSet row, int column, Getter getter) {
        try {
            Object value = getter.of(row, column);
            String shown = value instanceof byte[] bytes ? HexFormat.of().formatHex(bytes) : String.valueOf(value);
            return Optional.of(row.wasNull() ? shown + " for NULL" : shown);
        } catch (SQLException | ClassCastException e) {
            return Optional.empty();
        }
    }
}
