package io.lightraft.jdbc;

import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.Seeds;
import java.sql.BatchUpdateException;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs generated programs over frames and over HTTP. Nothing that a program can see may differ. */
class EncodingsTests {

    private static final int CALLS = 250;
    private static final int VALUES = 200;

    private static final List<String> STATEMENTS = List.of(
            "INSERT INTO t(v) VALUES(?)",
            "INSERT INTO t(v) VALUES(?), (?) RETURNING id, v",
            "INSERT INTO t(id, v) VALUES(1, ?)",
            "INSERT OR ROLLBACK INTO t(id, v) VALUES(2, ?)",
            "INSERT INTO child VALUES(?)",
            "UPDATE t SET v = ? WHERE id % 3 = 0",
            "DELETE FROM t WHERE id % 5 = 0",
            "SELECT id, v AS value, typeof(v), ? FROM t ORDER BY id DESC LIMIT 20",
            "SELECT id, abs(-9223372036854775807 - (id > 2)) FROM t ORDER BY id",
            "SELECT last_insert_rowid(), changes()",
            "SELECT count(*) FROM t FOR UPDATE",
            "SELECT * FROM missing",
            "SELEKT",
            "-- nothing",
            "INSERT INTO t(v) VALUES(1); SELECT max(id) FROM t; INSERT INTO t(id) VALUES(1)",
            "PRAGMA foreign_keys",
            "PRAGMA foreign_keys = OFF",
            "PRAGMA foreign_keys = ON",
            "BEGIN",
            "COMMIT",
            "ROLLBACK",
            "SAVEPOINT s",
            "ROLLBACK TO s",
            "RELEASE s");

    private static OneNode node;

    @BeforeAll
    static void start() {
        node = OneNode.shared();
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"deferred", "immediate"})
    void aProgramSeesTheSameOverBothEncodings(String begin) throws SQLException {
        long seed = Seeds.fresh();

        // With declared types, a lookup of the schema may be the first to find a transaction lost.
        List<String> overFrames = run("?types=sqlite&protocol=auto&begin=" + begin, new Random(seed));
        List<String> overHttp = run("?types=sqlite&protocol=http&begin=" + begin, new Random(seed));

        for (int i = 0; i < CALLS; i++) {
            assertThat(overFrames.get(i)).as("call %d of seed %d", i, seed).isEqualTo(overHttp.get(i));
        }
    }

    @Test
    void valuesComeBackAsFromPlainSqlite() throws SQLException {
        long seed = Seeds.fresh();
        Random random = new Random(seed);
        try (Connection frames = node.connect();
                Connection http = node.connect("?protocol=http");
                Connection plain = DriverManager.getConnection("jdbc:sqlite::memory:")) {
            for (int i = 0; i < VALUES; i++) {
                Object value = value(random);
                String expected = echo(plain, value);
                assertThat(echo(frames, value)).as("over frames, seed %d", seed).isEqualTo(expected);
                assertThat(echo(http, value)).as("over HTTP, seed %d", seed).isEqualTo(expected);
            }
        }
    }

    private static String echo(Connection connection, @Nullable Object value) throws SQLException {
        try (PreparedStatement echo = connection.prepareStatement("SELECT typeof(?1), ?1")) {
            echo.setObject(1, value);
            ResultSet row = echo.executeQuery();
            assertThat(row.next()).isTrue();
            return row.getString(1) + " " + show(row.getObject(2));
        }
    }

    private static List<String> run(String properties, Random random) throws SQLException {
        try (Connection connection = node.connect(properties)) {
            connection
                    .createStatement()
                    .execute("DROP TABLE IF EXISTS child; DROP TABLE IF EXISTS t;"
                            + " CREATE TABLE t(id INTEGER PRIMARY KEY, v); CREATE TABLE child(parent REFERENCES t)");
            List<String> seen = new ArrayList<>();
            for (int i = 0; i < CALLS; i++) {
                Random ofCall = new Random(random.nextLong());
                try {
                    seen.add(call(connection, ofCall));
                } catch (SQLException e) {
                    seen.add(show(e));
                }
            }
            return seen;
        }
    }

    private static String call(Connection connection, Random random) throws SQLException {
        switch (random.nextInt(20)) {
            case 0 -> connection.setAutoCommit(random.nextBoolean());
            case 1, 2 -> connection.commit();
            case 3 -> connection.rollback();
            case 4 -> connection.setReadOnly(random.nextInt(4) == 0);
            default -> {
                return statement(connection, random);
            }
        }
        return "done";
    }

    private static String statement(Connection connection, Random random) throws SQLException {
        String sql = STATEMENTS.get(random.nextInt(STATEMENTS.size()));
        try (PreparedStatement statement = connection.prepareStatement(sql, Statement.RETURN_GENERATED_KEYS)) {
            bind(statement, random);
            int way = random.nextInt(10);
            if (way == 0) {
                return sql + " has " + show(statement.getMetaData());
            } else if (way == 1) {
                statement.addBatch();
                bind(statement, random);
                statement.addBatch();
                return sql + " as a batch: " + Arrays.toString(statement.executeBatch());
            } else if (statement.execute()) {
                return sql + ": " + show(statement.getResultSet());
            }
            return sql + " changed " + statement.getUpdateCount() + ", " + show(statement.getGeneratedKeys());
        }
    }

    private static void bind(PreparedStatement statement, Random random) throws SQLException {
        for (int i = 1; i <= statement.getParameterMetaData().getParameterCount(); i++) {
            statement.setObject(i, value(random));
        }
    }

    /** Values around the limits of the encodings: every width of an integer, and lengths beyond the buffers. */
    private static @Nullable Object value(Random random) {
        int length = random.nextInt(8) == 0 ? random.nextInt(20_000) : random.nextInt(70);
        return switch (random.nextInt(7)) {
            case 0 -> null;
            case 1 -> random.nextLong() >> random.nextInt(Long.SIZE);
            case 2 ->
                List.of(Long.MIN_VALUE, Long.MAX_VALUE, -0.0, Double.NaN, Double.NEGATIVE_INFINITY)
                        .get(random.nextInt(5));
            case 3 -> Double.longBitsToDouble(random.nextLong());
            case 4 -> {
                byte[] blob = new byte[length];
                random.nextBytes(blob);
                yield blob;
            }
            default -> {
                int[] letters = "a\"\\\n\0äさ😀".codePoints().toArray();
                StringBuilder text = new StringBuilder();
                random.ints(length, 0, letters.length).forEach(i -> text.appendCodePoint(letters[i]));
                yield text.toString();
            }
        };
    }

    private static String show(ResultSet rows) throws SQLException {
        StringBuilder text = new StringBuilder(show(rows.getMetaData()));
        while (rows.next()) {
            for (int i = 1; i <= rows.getMetaData().getColumnCount(); i++) {
                text.append(' ').append(show(rows.getObject(i)));
            }
        }
        return text.toString();
    }

    private static String show(@Nullable ResultSetMetaData columns) throws SQLException {
        List<String> described = new ArrayList<>();
        for (int i = 1; columns != null && i <= columns.getColumnCount(); i++) {
            described.add(columns.getColumnLabel(i) + " " + columns.getColumnTypeName(i));
        }
        return described.toString();
    }

    private static String show(SQLException e) {
        String counts = e instanceof BatchUpdateException batch ? Arrays.toString(batch.getUpdateCounts()) : "";
        return e + " " + e.getSQLState() + " " + e.getErrorCode() + counts;
    }

    private static String show(@Nullable Object value) {
        return value instanceof byte[] blob ? Arrays.toString(blob) : String.valueOf(value);
    }
}
