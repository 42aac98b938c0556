package io.lightraft.sql.function;

import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.Seeds;
import io.lightraft.sql.command.RecordedStatement.Moment;
import io.lightraft.sql.command.Rules;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.sqlite.SQLiteConnection;

/** Compares Java's date functions with SQLite's on many times, with the modifiers and formats that reports use. */
class CommonDatesTests {

    private static final List<String> MODIFIERS = List.of(
            "start of day",
            "start of month",
            "start of year",
            "weekday 0",
            "weekday 1",
            "weekday 6",
            "+1 day",
            "-1 day",
            "-7 days",
            "+1 month",
            "-1 month",
            "+13 months",
            "-1 year",
            "+4 years",
            "+90 minutes",
            "-3600 seconds",
            "999999 days",
            "-999999 hours",
            "+99999 months",
            "-9999 years");

    private static final List<String> FORMATS = List.of(
            "%Y-%m", "%Y-%W", "%d.%m.%Y %H:%M", "%s", "%f", "%j%w", "%F %T", "%R%%", "week %W of %Y", "%H:%M:%S", "%e");

    private static final List<String> FUNCTIONS =
            List.of("date(", "time(", "datetime(", "julianday(", "unixepoch(", "strftime(");

    @Tag("thorough")
    @Test
    void giveWhatSqliteGives() throws SQLException {
        compare(2_000, 60);
    }

    @Test
    @Tag("thorough")
    void giveWhatSqliteGivesTwoMillionTimes() throws SQLException {
        compare(20_000, 100);
    }

    private static void compare(int times, int calls) throws SQLException {
        long seed = Seeds.fresh();
        try (Connection plain = DriverManager.getConnection("jdbc:sqlite::memory:");
                Connection ours = DriverManager.getConnection("jdbc:sqlite::memory:");
                DeterministicFunctions functions =
                        new DeterministicFunctions((SQLiteConnection) ours, 1_000_000, Rules.NEWEST)) {
            functions.use(new Moment(0, 0), 0);
            fill(plain, times, new Random(seed));
            fill(ours, times, new Random(seed));
            Random random = new Random(seed);
            for (int i = 0; i < calls; i++) {
                String call = call(random);
                assertSame(plain, ours, call, seed);
            }
        }
    }

    private static void fill(Connection connection, int times, Random random) throws SQLException {
        try (PreparedStatement create = connection.prepareStatement("CREATE TABLE t(text, seconds)")) {
            create.execute();
        }
        connection.setAutoCommit(false);
        try (PreparedStatement insert = connection.prepareStatement("INSERT INTO t VALUES(?, ?)")) {
            for (int i = 0; i < times; i++) {
                // Half of the times are near the present. The others cover all valid years, and a little beyond.
                long millis = i % 2 == 0
                        ? random.nextLong(2_000_000_000_000L)
                        : random.nextLong(-62_200_000_000_000L, 253_500_000_000_000L);
                insert.setString(1, text(random, millis));
                insert.setObject(2, i % 8 == 0 ? (Object) (millis / 1000.0) : (Object) (millis / 1000));
                insert.execute();
            }
        }
        connection.commit();
        connection.setAutoCommit(true);
    }

    private static String text(Random random, long millis) {
        String text = java.time.Instant.ofEpochMilli(millis)
                .atOffset(java.time.ZoneOffset.UTC)
                .format(java.time.format.DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ss.SSS"));
        return switch (random.nextInt(8)) {
            case 0 -> text.substring(0, 10);
            case 1 -> text.substring(0, 16);
            case 2 -> text.replace(' ', 'T') + "Z";
            case 3 -> text.substring(0, 8) + random.nextInt(10, 40);
            case 4 -> text.substring(0, random.nextInt(text.length()));
            case 5 -> text;
            default -> text.substring(0, 19);
        };
    }

    private static String call(Random random) {
        String function = FUNCTIONS.get(random.nextInt(FUNCTIONS.size()));
        List<String> arguments = new ArrayList<>();
        if (function.equals("strftime(")) {
            arguments.add("'" + FORMATS.get(random.nextInt(FORMATS.size())) + "'");
        }
        boolean ofSeconds = random.nextBoolean();
        arguments.add(ofSeconds ? "seconds" : "text");
        if (ofSeconds) {
            arguments.add("'unixepoch'");
        }
        for (int modifiers = random.nextInt(4); modifiers > 0; modifiers--) {
            arguments.add("'" + MODIFIERS.get(random.nextInt(MODIFIERS.size())) + "'");
        }
        return function + String.join(", ", arguments) + ")";
    }

    private static void assertSame(Connection plain, Connection ours, String call, long seed) throws SQLException {
        String sql = "SELECT " + call + ", text, seconds FROM t";
        try (PreparedStatement selectWanted = plain.prepareStatement(sql);
                ResultSet wanted = selectWanted.executeQuery();
                PreparedStatement selectGiven = ours.prepareStatement(sql);
                ResultSet given = selectGiven.executeQuery()) {
            while (wanted.next()) {
                assertThat(given.next()).isTrue();
                Object expected = wanted.getObject(1);
                Object answer = given.getObject(1);
                if (expected == null ? answer != null : !expected.equals(answer)) {
                    assertThat(answer)
                            .as("%s of %s, %s, seed %d", call, wanted.getObject(2), wanted.getObject(3), seed)
                            .isEqualTo(expected);
                }
            }
        }
    }
}
