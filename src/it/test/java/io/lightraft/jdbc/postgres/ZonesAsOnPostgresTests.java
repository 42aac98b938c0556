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
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.zone.ZoneOffsetTransition;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.StringJoiner;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Compares generated expressions on dates, wall times and instants with PostgreSQL's, for times around the changes of the
 * clocks. Each is selected, read through a view that another zone has created, and stored.
 */
@Tag("thorough")
class ZonesAsOnPostgresTests {

    private static final List<String> ZONES =
            List.of("UTC", "Europe/Berlin", "America/New_York", "Asia/Kolkata", "Australia/Lord_Howe");
    private static final int ROWS = 24;
    private static final int EXPRESSIONS = 12;
    private static final Pattern HOLE = Pattern.compile("#(\\w+)");

    private static SourceServer server;

    @BeforeAll
    static void startPostgres(@TempDir Path directory) throws Exception {
        server = SourceServer.postgres(directory);
    }

    /** By the name of a hole, what may fill it. The first needs no further depth. */
    private static String[] choices(String hole) {
        String choices = switch (hole) {
            case "instant" -> """
                    i;j;#wall::timestamptz;#date::timestamptz;(#instant #sign #interval);date_trunc(#unit, #instant);\
                    date_trunc(#days, #date);date_trunc(#unit, #instant, #zone);(#wall AT TIME ZONE #zone);\
                    coalesce(nullif(i, j), #wall);greatest(#instant, #date);#instant::timestamptz(#places);\
                    CASE WHEN id % 2 = 0 THEN #wall ELSE #instant END;(#instant::text)::timestamptz;\
                    (w::text)::timestamptz;(j + (#instant - i))""";
            case "wall" -> """
                    w;#instant::timestamp;#date::timestamp;(#wall #sign #interval);(#date #sign #interval);\
                    date_trunc(#unit, #wall);(#instant AT TIME ZONE #zone);timezone(#zone, #instant);\
                    #wall::timestamp(#places);(#date AT TIME ZONE #zone)""";
            case "date" -> "d;#instant::date;#wall::date;date(#instant);(#date + 1)";
            case "moment" -> "i;#instant;#instant;#wall;#date";
            case "other" -> """
                    i;extract(#field FROM #instant);extract(#field FROM #wall);extract(epoch FROM d);\
                    extract(timezone FROM #instant);extract(timezone_minute FROM #instant);\
                    date_part('hour', #instant);to_char(#moment, 'YYYY-MM-DD HH24:MI:SS.US IW Q D');#instant::text;\
                    ('at ' || #instant);to_json(#instant);#instant::time;extract(epoch FROM #instant - #moment);\
                    (i #comparison #moment);(#wall #comparison j);(#date #comparison j);(j BETWEEN w AND #instant);\
                    (w IN (SELECT j FROM t));(i IN (SELECT w FROM t));((w, id) < (i, 3));\
                    (d #comparison timestamptz #literal);(i #comparison timestamp #literal);\
                    (i #comparison date #literal);(#instant #comparison #literal);\
                    (w #comparison #constant);(#constant #comparison #wall);(d #comparison #constant);\
                    (w NOT BETWEEN #literal AND #constant);(#constant BETWEEN w AND w + interval '1 hour');\
                    (w IN (#constant, #constant))""";
            case "constant" ->
                "timestamptz #literal;(SELECT i FROM t WHERE id = #row);(timestamptz #literal - interval '1 hour')";
            case "row" -> "0;1;2;3;4;5";
            case "sign" -> "+;-";
            case "comparison" -> "=;<;>=;<=;<>";
            case "places" -> "0;1;3;4;5";
            case "days" -> "'day';'week';'month';'quarter';'year'";
            case "unit" -> "'day';#days;#days;'hour';'hour';'minute';'second';'milliseconds';u";
            case "field" -> "year;quarter;month;week;day;dow;isodow;doy;isoyear;hour;hour;minute;second;epoch";
            case "zone" -> "'UTC';'utc';'CET';'UTC+3';'" + String.join("';'", ZONES) + "'";
            case "interval" -> """
                    interval '1 day';interval '24 hours';interval '1 month';interval '1 week 30 minutes';\
                    interval '1 year 2 days 3 hours';interval '1.5 days';n * interval '1 day';0.5 * interval '3 days';\
                    make_interval(days => n, hours => 1);(n || ' months')::interval""";
            default -> throw new IllegalArgumentException(hole);
        };
        return choices.split(";", -1);
    }

    /** Generates rows and expressions. */
    private record Generator(Random random, ZoneId zone, List<String> literals) {

        String fill(String hole, int depth) {
            if (hole.equals("literal")) {
                return literals.get(random.nextInt(literals.size()));
            }
            String[] choices = choices(hole);
            boolean isValue = hole.matches("instant|wall|date|moment");
            String template = choices[isValue && depth <= 0 ? 0 : random.nextInt(choices.length)];
            return HOLE.matcher(template)
                    .replaceAll(inner -> Matcher.quoteReplacement(fill(inner.group(1), depth - 1)));
        }

        /** Returns a time on a change of the clocks, or some minutes, hours, days or a month from one. */
        Instant nearChange() {
            ZoneId changing = random.nextInt(4) == 0 ? ZoneId.of(ZONES.get(random.nextInt(ZONES.size()))) : zone;
            Instant from = Instant.ofEpochSecond(random.nextLong(86_400L * 365 * 10, 86_400L * 365 * 90));
            ZoneOffsetTransition change = changing.getRules().nextTransition(from);
            long days = List.of(0, 0, 0, 0, 1, -1, -7, -30, -31).get(random.nextInt(9));
            long seconds = random.nextInt(3) == 0 ? random.nextInt(-30, 30) * 3600L : random.nextInt(-5, 6) * 900L;
            Instant near = change == null ? from.minusSeconds(from.getEpochSecond() % 86_400) : change.getInstant();
            return near.plusSeconds(days * 86_400 + seconds)
                    .plusNanos(List.of(0, 0, -1_000, 500_000_000, 123_456_000).get(random.nextInt(5)));
        }

        String rows() {
            StringJoiner rows =
                    new StringJoiner(", ", "INSERT INTO t VALUES ", ", (0, NULL, NULL, NULL, NULL, 0, 'day')");
            for (int id = 1; id <= ROWS; id++) {
                Instant instant = nearChange();
                Instant other =
                        random.nextBoolean() ? nearChange() : instant.plusSeconds(random.nextInt(-2, 3) * 1800L);
                // With the offset of the day before, some of these are local times that are skipped.
                ZoneOffset before = zone.getRules().getOffset(instant.minusSeconds(86_400));
                LocalDateTime wall = LocalDateTime.ofInstant(instant, before);
                literals.add("'" + (random.nextBoolean() ? wall : wall.toLocalDate()) + "'");
                rows.add("(%d, '%s', '%s', '%s', '%s', %d, %s)"
                        .formatted(
                                id,
                                instant,
                                other,
                                wall,
                                wall.toLocalDate(),
                                random.nextInt(-1, 3),
                                random.nextBoolean() ? "'hour'" : fill("days", 0)));
            }
            return rows.toString();
        }
    }

    @ParameterizedTest(name = "in {0}, stored in {1}")
    @CsvSource(textBlock = """
            UTC, UTC
            Europe/Berlin, UTC
            America/New_York, UTC
            Asia/Kolkata, UTC
            Australia/Lord_Howe, UTC
            Europe/Berlin, Europe/Berlin
            America/New_York, Asia/Tokyo
            America/New_York, -03:00
            """)
    void expressionsHavePostgresValues(String session, String storage) throws Exception {
        List<String> differences = new ArrayList<>();
        try (OneNode node = OneNode.shared();
                Connection postgres = DriverManager.getConnection(server.newDatabase());
                Connection lightraft = node.connect("?compatibility=postgresql-15&zone=" + storage)) {
            Both both = new Both(postgres, lightraft, differences);
            for (long seed : Seeds.upTo(10)) {
                int before = differences.size();
                play(both, new Generator(new Random(seed), ZoneId.of(session), new ArrayList<>()), storage);
                differences.subList(before, differences.size()).replaceAll(text -> "seed " + seed + ": " + text);
            }
        }
        assertThat(differences).isEmpty();
    }

    private static void play(Both both, Generator generator, String storage) throws SQLException {
        String inSession = "SET TIME ZONE '" + generator.zone() + "'";
        both.run(inSession);
        both.run(
                "CREATE TABLE t(id int PRIMARY KEY, i timestamptz, j timestamptz, w timestamp, d date, n int, u text)");
        both.run("CREATE TABLE copy(id int, i timestamptz, coarse timestamptz(0), w timestamp, d date, s text)");
        both.run(generator.rows());
        // Instants that are stored as local times sort by those in the hour that repeats.
        boolean sortsInstants =
                ZoneId.of(storage).getRules().getTransitionRules().isEmpty();
        for (int i = 0; i < EXPRESSIONS; i++) {
            String value = generator.fill(i % 2 == 0 ? "moment" : "other", i % 2 == 0 ? 3 : 2);
            if (!sortsInstants && value.matches(".*(greatest| [<>]=? |BETWEEN).*")) {
                continue;
            }
            both.compare("SELECT id, " + value + " FROM t ORDER BY id");
            if (i % 3 == 0
                    && !value.contains("'1")
                    && !value.contains("'2")) { // a literal is read when the view is made
                both.run("SET TIME ZONE 'Asia/Tokyo'");
                both.run("CREATE VIEW v AS SELECT id, " + value + " AS x FROM t");
                both.run(inSession);
                String text = i % 2 == 0 ? ", x::text" : ""; // shows that the view has kept the kind
                String column = value.endsWith("::time") ? "x::time" : "x"; // a view's may have further zeros
                both.compare("SELECT id, " + column + text + " /* " + value + " */ FROM v ORDER BY id");
                both.run("DROP VIEW v");
            } else if (i % 4 == 2) {
                both.run("INSERT INTO copy SELECT id, %1$s, %1$s, %1$s, %1$s, %1$s FROM t".formatted(value));
                both.compare("SELECT * /* " + value + " */ FROM copy ORDER BY id");
                both.run("DELETE FROM copy");
            }
        }
        both.compare("SELECT date_trunc('month', i), count(*), max(j)::date FROM t GROUP BY 1 ORDER BY 1");
        both.compare("SELECT x FROM (VALUES (timestamptz %1$s), (timestamp %1$s), (%1$s)) v(x)"
                .formatted(generator.fill("literal", 0)));
        both.compare(
                "SELECT id, (i, id) IN (SELECT w, id FROM t), i = ANY (ARRAY[w, j]), i::timetz FROM t ORDER BY id");
        both.compare(
                "SELECT date_trunc('day', i) AS x, date_trunc('year', w), sum(id) FROM t GROUP BY x, date_trunc('year', w) ORDER BY 3, 1, 2");
        both.compare("SELECT id, d + '04:05:06+03'::timetz, w::time::timetz, i::timetz::time FROM t ORDER BY id");
        both.compare("SELECT id, (lag(i) OVER (ORDER BY id))::date FROM t ORDER BY id");
        both.compare("SELECT id, i FROM t UNION ALL SELECT -id, w FROM t WHERE id > 0 ORDER BY 1");
        both.compare("SELECT id, i AT TIME ZONE ?, w AT TIME ZONE ? FROM t ORDER BY id", ZONES.get(2), ZONES.get(4));
        both.compare("SELECT id, i + ?::interval FROM t ORDER BY id", "1 day 1 hour");
        both.compare(
                "SELECT generate_series(timestamptz %1$s - interval '2 days', timestamptz %1$s + interval '2 days', interval '1 day')"
                        .formatted(generator.fill("literal", 0)));
        both.run("DROP TABLE t, copy");
    }

    private record Both(Connection postgres, Connection lightraft, List<String> differences) {

        void run(String sql) throws SQLException {
            try (Statement theirs = postgres.createStatement();
                    Statement ours = lightraft.createStatement()) {
                theirs.execute(sql);
                ours.execute(sql);
            } catch (SQLException e) {
                throw new SQLException(sql, e);
            }
        }

        void compare(String query, String... values) throws SQLException {
            List<String> expected = rows(postgres, query, values);
            try {
                List<String> seen = rows(lightraft, query, values);
                for (int i = 0; i < Math.max(expected.size(), seen.size()); i++) {
                    if (expected.size() != seen.size() || !expected.get(i).equals(seen.get(i))) {
                        differences.add(query + " gives " + (i < seen.size() ? seen.get(i) : "") + ", not "
                                + (i < expected.size() ? expected.get(i) : "") + " for "
                                + rows(postgres, "SELECT * FROM t WHERE id = " + i) + "\n");
                        return;
                    }
                }
            } catch (SQLException e) {
                differences.add(query + " fails: " + e.getMessage() + "\n");
            }
        }

        private static List<String> rows(Connection connection, String query, String... values) throws SQLException {
            List<String> rows = new ArrayList<>();
            try (PreparedStatement statement = connection.prepareStatement(query)) {
                for (int i = 0; i < values.length; i++) {
                    statement.setString(i + 1, values[i]);
                }
                ResultSet row = statement.executeQuery();
                while (row.next()) {
                    StringJoiner cells = new StringJoiner(" | ");
                    for (int i = 1; i <= row.getMetaData().getColumnCount(); i++) {
                        cells.add(
                                row.getObject(i) instanceof Number number
                                        ? new BigDecimal(number.toString())
                                                .stripTrailingZeros()
                                                .toPlainString()
                                        : row.getString(i));
                    }
                    rows.add(cells.toString());
                }
            }
            return rows;
        }
    }
}
