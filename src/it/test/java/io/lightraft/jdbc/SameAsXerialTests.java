package io.lightraft.jdbc;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;

/** Makes the same calls on xerial's SQLite driver and on this one, and compares the values. Differences are listed. */
@ParameterizedClass
@ValueSource(strings = {"auto", "http"})
@Tag("thorough")
class SameAsXerialTests {

    @Parameter
    private String protocol;

    private interface Read {
        @Nullable
        Object from(ResultSet row) throws SQLException;
    }

    /** The values to try, as SQL expressions. */
    private static final List<String> VALUES = List.of(
            "1",
            "0",
            "-7",
            "5000000000",
            "9223372036854775807",
            "1.5",
            "0.1",
            "-0.0",
            "1e20",
            "1e15",
            "1e16",
            "1e17",
            "0.1 + 0.2",
            "123456789012345.6",
            "1e-5",
            "0.0001",
            "2.5e-300",
            "9e999",
            "'1.50'",
            "'12abc'",
            "'abc'",
            "' 7'",
            "'+3'",
            "'1e3'",
            "''",
            "'true'",
            "'さ😀'",
            "x'0102'",
            "x''",
            "NULL");

    @TempDir
    static Path directory;

    private static OneNode node;
    private Connection ours;
    private Connection xerials;

    @BeforeAll
    static void start() throws Exception {
        node = new OneNode(directory);
    }

    @BeforeEach
    void connect() throws SQLException {
        ours = node.connect("?protocol=" + protocol);
        xerials = DriverManager.getConnection("jdbc:sqlite::memory:");
    }

    @AfterEach
    void disconnect() throws SQLException {
        ours.close();
        xerials.close();
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    private static String show(Read read, ResultSet row) {
        try {
            Object value = read.from(row);
            return value == null
                    ? "null"
                    : value.getClass().getSimpleName() + " "
                            + (value instanceof byte[] bytes ? Arrays.toString(bytes) : value);
        } catch (SQLException e) {
            return "fails";
        }
    }

    private static String read(Connection connection, String value, Read read) throws SQLException {
        try (Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery("SELECT " + value)) {
            assertThat(row.next()).isTrue();
            return show(read, row);
        }
    }

    @Test
    void valuesAreReadTheSameWay() throws Exception {
        Map<String, Read> reads = new LinkedHashMap<>();
        reads.put("getString", row -> row.getString(1));
        reads.put("getLong", row -> row.getLong(1));
        reads.put("getInt", row -> row.getInt(1));
        reads.put("getShort", row -> row.getShort(1));
        reads.put("getDouble", row -> row.getDouble(1));
        reads.put("getFloat", row -> row.getFloat(1));
        reads.put("getBoolean", row -> row.getBoolean(1));
        reads.put("getBigDecimal", row -> row.getBigDecimal(1));
        reads.put("getBytes", row -> row.getBytes(1));
        reads.put("getObject", row -> row.getObject(1));
        List<String> different = new ArrayList<>();
        for (String value : VALUES) {
            for (Map.Entry<String, Read> read : reads.entrySet()) {
                String their = read(xerials, value, read.getValue());
                String our = read(ours, value, read.getValue());
                if (!our.equals(their)) {
                    different.add(read.getKey() + " of " + value + ": " + our + ", not " + their);
                }
            }
        }
        assertThat(different)
                .as("xerial's driver cuts what is too large, ignores the exponent in a text, and adds digits")
                .containsExactlyInAnyOrder(
                        "getLong of 1e20: fails, not Long 9223372036854775807",
                        "getLong of 9e999: fails, not Long 9223372036854775807",
                        "getBigDecimal of 123456789012345.6: BigDecimal 123456789012345.6, not BigDecimal 123456789012345.59",
                        "getLong of '1e3': Long 1000, not Long 1",
                        "getInt of '1e3': Integer 1000, not Integer 1",
                        "getShort of '1e3': Short 1000, not Short 1");
    }

    /**
     * Tools that edit rows ask whether a column is writable. A table's columns are, though not through a result set.
     */
    @Test
    void columnsAreDescribedTheSameWay() throws Exception {
        assertThat(describe(ours)).isEqualTo(describe(xerials));
    }

    private static List<Boolean> describe(Connection connection) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.execute("CREATE TABLE IF NOT EXISTS described(id INTEGER PRIMARY KEY)");
            ResultSetMetaData columns =
                    statement.executeQuery("SELECT id FROM described").getMetaData();
            return List.of(
                    columns.isReadOnly(1),
                    columns.isWritable(1),
                    columns.isDefinitelyWritable(1),
                    columns.isSearchable(1),
                    columns.isCurrency(1),
                    columns.isCaseSensitive(1),
                    columns.isSigned(1));
        }
    }

    @Test
    void parametersAreStoredTheSameWay() throws Exception {
        List<Object> values = List.of(
                true,
                5,
                5L << 40,
                (short) 3,
                1.5f,
                0.1,
                Double.NaN,
                Double.POSITIVE_INFINITY,
                new BigDecimal("12.340"),
                new BigInteger("123456789012345678901"),
                "t",
                "",
                new byte[] {1, 2},
                new byte[0],
                'x',
                new UUID(1, 2),
                Thread.State.NEW);
        for (Object value : values) {
            assertThat(stored(ours, value)).as("%s %s", value.getClass(), value).isEqualTo(stored(xerials, value));
        }
    }

    private static String stored(Connection connection, Object value) throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement("SELECT typeof(?1) || ' ' || quote(?1)")) {
            statement.setObject(1, value);
            ResultSet row = statement.executeQuery();
            row.next();
            return row.getString(1);
        }
    }
}
