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
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.sqlite.SQLiteConnection;

class DateFunctionsTests {

    private static final int RANDOM_CALLS = 50_000;

    private static final List<String> FORMATS = List.of(
            "%Y-%m-%d",
            "%Y-%m",
            "%H:%M",
            "%s",
            "%f",
            "%j %w",
            "%d.%m.%Y %H:%M:%S.",
            "%W",
            "%F %T",
            "%J",
            "%",
            "%%",
            "",
            "%q",
            "é%Y");

    private static final List<String> MODIFIERS = List.of(
            "start of day",
            "start of month",
            "start of year",
            "weekday 0",
            "weekday 6",
            "weekday 7",
            "unixepoch",
            "auto",
            "julianday",
            "subsec",
            "floor",
            "ceiling",
            "+1 month",
            "-1 month",
            "+1 year",
            "1 day",
            "+ 1 day",
            "+1  day",
            " +1 day",
            "+1.5 days",
            "-0.3 seconds",
            "+1 DAY",
            "Start of month",
            "+00:30",
            "-0001-02-03",
            "+9999999 days",
            "+٣ days",
            "+3 weeks",
            "",
            "nonsense");

    private static final List<String> UNITS = List.of("second", "minute", "hour", "day", "month", "year");

    private final Map<String, PreparedStatement> calls = new HashMap<>();
    private Connection plain;
    private Connection ours;
    private DeterministicFunctions functions;

    @BeforeEach
    void open() throws SQLException {
        plain = DriverManager.getConnection("jdbc:sqlite::memory:");
        ours = DriverManager.getConnection("jdbc:sqlite::memory:");
        functions = new DeterministicFunctions((SQLiteConnection) ours, 1_000_000, Rules.NEWEST);
    }

    @AfterEach
    void close() throws SQLException {
        functions.close();
        ours.close();
        plain.close();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "date('2024-02-31')",
                "date('2023-02-29')",
                "datetime('2024-02-31', '+1 month')",
                "datetime('2024-01-31', '+1 month')",
                "datetime('2024-02-29', '-1 year')",
                "datetime('2024-05-01 24:00')",
                "datetime('2024-05-01 23:59:59.9999')",
                "datetime('2024-05-01 23:59:59.9999', '+0 days')",
                "unixepoch('2024-05-01 12:34:56.123456')",
                "julianday('2024-05-01 12:34:56.123456')",
                "strftime('%f', '2024-05-01 12:34:12.3455')",
                "strftime('%f', '2024-05-01 12:34:12.3455', '+1 day')",
                "datetime('0000-01-01')",
                "datetime('0000-01-01', '-1 second')",
                "datetime('0000-01-01T00:00+00:01')",
                "datetime('9999-12-31 23:59:59', '+1 second')",
                "datetime(253402300799, 'unixepoch')",
                "datetime(253402300800, 'unixepoch')",
                "datetime(-62167219201, 'unixepoch')",
                "datetime(9e999, 'unixepoch')",
                "datetime(9223372036854775807, 'auto')",
                "datetime(-0.0005, 'unixepoch', 'subsec')",
                "datetime('1700000000', 'unixepoch')",
                "datetime(' 2024-05-01')",
                "datetime('2024-05-01 ')",
                "datetime('12:30')",
                "datetime('')",
                "strftime('%Y', '', '+1 day')",
                "datetime('2460000', 'auto')",
                "datetime('0001700000000', 'auto')",
                "datetime(x'')",
                "datetime(x'323032342d30352d3031')",
                "datetime(NULL)",
                "datetime('2024-05-01', NULL)",
                "datetime(2460000.5, 'auto')",
                "datetime(5373484.5)",
                "datetime(-1)",
                "date('01.05.2024')",
                "strftime('', '2024-05-01')",
                "strftime(NULL, '2024-05-01')",
                "strftime(2024, '2024-05-01')",
                "strftime()",
                "date('2024-05-01', '+2 months', 'start of month', '-1 day', 'weekday 1')"
            })
    void giveWhatSqliteGives(String expression) throws SQLException {
        assertThat(first(ours, expression)).isEqualTo(first(plain, expression));
    }

    private static @Nullable Object first(Connection connection, String expression) throws SQLException {
        try (PreparedStatement select = connection.prepareStatement("SELECT " + expression);
                ResultSet row = select.executeQuery()) {
            row.next();
            return row.getObject(1);
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            CURRENT_TIMESTAMP                              | 2023-11-14 22:13:20
            CURRENT_DATE                                   | 2023-11-14
            CURRENT_TIME                                   | 22:13:20
            datetime()                                     | 2023-11-14 22:13:20
            strftime('%s')                                 | 1700000000
            datetime('now', 'localtime')                   | 2023-11-14 22:13:20
            datetime('NOW', 'utc', '+1 hour')              | 2023-11-14 23:13:20
            datetime('subsec')                             | 2023-11-14 22:13:20.123
            strftime('%f', 'now')                          | 20.123
            datetime('2024-07-01', 'LocalTime')            | 2024-07-01 00:00:00
            datetime('2024-07-01', 'utc', 'start of year') | 2024-01-01 00:00:00
            timediff('now', '2023-11-14')                  | +0000-00-00 22:13:20.123
            """)
    void answerFromTheGivenClockInUtc(String expression, String wanted) throws SQLException {
        functions.use(new Moment(1_700_000_000_123L, 0), 0);
        assertThat(first(ours, expression)).isEqualTo(wanted);
    }

    @Tag("thorough")
    @Test
    void giveWhatSqliteGivesForRandomTimesAndModifiers() throws SQLException {
        long seed = Seeds.fresh();
        Random random = new Random(seed);
        for (int i = 0; i < RANDOM_CALLS; i++) {
            List<@Nullable Object> arguments = new ArrayList<>();
            String name = pick(random, List.of("date", "time", "datetime", "julianday", "unixepoch", "strftime"));
            if (name.equals("strftime")) {
                arguments.add(pick(random, FORMATS));
            }
            arguments.add(time(random));
            for (int modifiers = random.nextInt(4); modifiers > 0; modifiers--) {
                arguments.add(modifier(random));
            }
            assertSame(name, arguments, "seed " + seed);
        }
    }

    private static Object time(Random random) {
        // Years 0 to 9999, and a little outside.
        long millis = random.nextInt(4) > 0
                ? (long) (random.nextDouble() * 4e12) - 1_000_000_000_000L
                : (long) (random.nextDouble() * 3.2e14) - 62_300_000_000_000L;
        return switch (random.nextInt(8)) {
            case 0 -> millis / 1000;
            case 1 -> millis / 1000.0;
            case 2 -> (double) millis / 86_400_000 + 2_440_587.5;
            case 3 -> random.nextInt(6_000_000);
            case 4 -> String.valueOf(millis / 1000);
            default -> text(random);
        };
    }

    private static String text(Random random) {
        StringBuilder text = new StringBuilder(String.format(
                "%04d-%02d-%02d",
                random.nextInt(3) == 0 ? random.nextInt(10_000) : 1950 + random.nextInt(100),
                random.nextInt(1, 13),
                random.nextInt(1, 32)));
        if (random.nextInt(4) > 0) {
            text.append(pick(random, List.of(" ", "T")))
                    .append(String.format("%02d:%02d", random.nextInt(24), random.nextInt(60)));
            if (random.nextInt(4) > 0) {
                text.append(String.format(":%02d", random.nextInt(60)));
                if (random.nextBoolean()) {
                    text.append('.');
                    random.ints(random.nextInt(1, random.nextBoolean() ? 4 : 13), 0, 10)
                            .forEach(text::append);
                }
            }
            text.append(pick(
                    random, List.of("", "", "", "Z", " Z", "z", "+02:00", "-11:30", " +01:00", "+15:00", "+0200")));
        }
        if (random.nextInt(10) == 0) {
            int at = random.nextInt(text.length());
            text.replace(at, at + 1, pick(random, List.of("", " ", "6", "-", ":", ".", "\0", "٣", "00")));
        }
        return text.toString();
    }

    private static @Nullable Object modifier(Random random) {
        if (random.nextInt(3) == 0) {
            return pick(random, MODIFIERS);
        }
        int bound = pick(random, List.of(3, 40, 1000, 400_000));
        return pick(random, List.of("+", "-", "")) + random.nextInt(bound) + " " + pick(random, UNITS)
                + pick(random, List.of("", "s"));
    }

    private static <T> T pick(RandomGenerator random, List<T> of) {
        return of.get(random.nextInt(of.size()));
    }

    private void assertSame(String name, List<? extends @Nullable Object> arguments, String as) throws SQLException {
        Object wanted = call(plain, name, arguments);
        Object given = call(ours, name, arguments);
        if (wanted == null ? given != null : !wanted.equals(given)) {
            assertThat(given).as("%s%s, %s", name, arguments, as).isEqualTo(wanted);
        }
    }

    private @Nullable Object call(Connection connection, String name, List<? extends @Nullable Object> arguments)
            throws SQLException {
        String key = (connection == ours) + name + arguments.size();
        PreparedStatement call = calls.get(key);
        if (call == null) {
            call = connection.prepareStatement(
                    "SELECT " + name + "(" + String.join(",", Collections.nCopies(arguments.size(), "?")) + ")");
            calls.put(key, call);
        }
        for (int i = 0; i < arguments.size(); i++) {
            call.setObject(i + 1, arguments.get(i));
        }
        try (ResultSet row = call.executeQuery()) {
            row.next();
            return row.getObject(1);
        }
    }
}
