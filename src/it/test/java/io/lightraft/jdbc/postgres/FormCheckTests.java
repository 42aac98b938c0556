package io.lightraft.jdbc.postgres;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.lightraft.Seeds;
import io.lightraft.cluster.fixture.HttpSql;
import io.lightraft.jdbc.OneNode;
import io.lightraft.jdbc.text.FormCheck;
import java.io.IOException;
import java.math.BigDecimal;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.sql.Timestamp;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.sqlite.Function;

/** A column of {@code postgresql-15} takes from any client what a driver would store in it, and nothing else. */
class FormCheckTests {

    private static final String OPTION = "?compatibility=postgresql-15";

    private OneNode node;
    private Connection application;
    private HttpSql operator;

    @BeforeEach
    void connect() throws SQLException {
        node = OneNode.shared();
        application = node.connect(OPTION);
        operator = new HttpSql(node.httpPort);
    }

    @AfterEach
    void close() throws SQLException {
        application.close();
        node.close();
    }

    private static void run(Connection connection, String sql) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    private String errorOf(String sql) throws IOException {
        return operator.execute("30s", sql).json().at("/results/0/error").asString("");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            int            | whole number | 7; '7'; 7.0                        | 7.5; '7.5'
            bigint         | whole number | 9223372036854775807                | 0.1
            numeric(12, 2) | 2 places     | 39.66; '0.10'; -5; 9999999999.99   | 39.6627; 0.1 + 0.2; 0.001
            numeric(25, 2) | 2 places     | -9223372036854775808; 1e20         | 1234567890.125
            numeric(5)     | 0 places     | 12                                 | 1.5
            numeric        | a number     | 1; 0.123456; 'NaN'                 | '1,5'; ''; x'01'
            float8         | a number     | 0.1; 9e999; '-Infinity'            | 'much'
            real           | single       | 0.5; 7; 0.10000000149011612; 9e999; 'NaN' | 0.1; 16777217; 'much'
            char(3)        | trailing     | 'a'; ' a'; ''                      | 'a '; ' '; 'abc  '
            timestamp(0)   | 0 places     | '2026-03-01 10:00:00.000'; CURRENT_TIMESTAMP; 'infinity' \
            | '2026-03-01 10:00:00.001'; '2026-03-01 10:00:00.0001'
            timestamptz(4) | 4 places     | '2026-03-01 10:00:00.1234'         | '2026-03-01 10:00:00.12345'
            time(1)        | 1 place      | '09:30:00.500'; '09:30:00'         | '09:30:00.550'; '09:30:00.5001'
            timetz(4)      | 4 places     | '09:30:00.000+02:00'; '09:30:00.1234-02:00'; '09:30:00.1234Z' \
            | '09:30:00.12345+02:00'; '09:30:00.12345Z'
            date           | 2026-12-22   | '2024-02-29'; '0001-01-01'; 'infinity'; CURRENT_DATE \
            | '01.02.2026'; '2026-2-1'; '2026-02-29'; '2026-02-01 00:00'; 'now'; ''; 20260201; 2461000.5
            time           | 10:11:12.345 | '09:30:00.000'; '24:00:00'; '09:30:00.000001'; '09:30:00.000+02:00'; CURRENT_TIME \
            | '9:30'; '09:30'; '25:00:00'; '09:30:00.5'; '09:30:00 pm'; '09:30:00.000 Z!'; 930
            timestamptz    | 10:11:12.345 | '2026-03-01 10:00:00.000'; '2026-03-01 10:00:00.123456'; '-infinity'; CURRENT_TIMESTAMP \
            | '2026-03-01 10:00:00.1234567'; '2026-03-01T10:00:00.000'; '2026-03-01 10:00:00Z'; '2026-03-01 10:00:00.000+01:00'; '2026-03-01'; 1772359200000
            timestamp      | 10:11:12.345 | '2026-03-01 10:00:00.0001' \
            | '2026-03-01 10:00'; '2026-03-01 10:00:00.5'; '2026-03-01 10:00:00.500000'; '2026-02-30 10:00:00.000'; '2026-03-01 24:00:00.000'
            uuid           | lower case   | 'a0eebc99-9c0b-4ef8-bb6d-6bb9bd380a11'; uuid4() \
            | 'A0EEBC99-9C0B-4EF8-BB6D-6BB9BD380A11'; 'a0eebc999c0b4ef8bb6d6bb9bd380a11'; 'a0eebc99-9c0b-4ef8-bb6d-6bb9bd380a1g'; randomblob(16)
            """)
    void takesOnlyValuesInItsForm(String type, String form, String taken, String refused) throws Exception {
        run(application, "CREATE TABLE t(v " + type + ")");

        for (String value : (taken + "; NULL").split(";")) {
            assertThat(errorOf("INSERT INTO t VALUES(" + value + ")")).as(value).isEmpty();
        }
        for (String value : refused.split(";")) {
            assertThat(errorOf("UPDATE t SET v = " + value)).as(value).contains("v must be", form);
        }
    }

    @Test
    void aByteaTakesNoText() throws Exception {
        run(application, "CREATE TABLE t(v bytea)");

        assertThat(errorOf("INSERT INTO t VALUES(x''), (NULL)")).isEmpty();
        assertThat(errorOf("UPDATE t SET v = 'x00ff'")).contains("v fits BYTEA");
    }

    @Test
    void anOlderSqliteTakesTheNullsOfADump() throws Exception {
        run(application, "CREATE TABLE t(tags text[], doc jsonb, token uuid)");
        String definition =
                operator.rows("SELECT sql FROM sqlite_schema WHERE name = 't'").getFirst();
        Function falseForNull = new Function() { // as before SQLite 3.42
                    @Override
                    protected void xFunc() throws SQLException {
                        result(value_text(0) == null ? 0 : 1);
                    }
                };

        try (Connection older = DriverManager.getConnection("jdbc:sqlite::memory:");
                Statement statement = older.createStatement()) {
            Function.create(older, "json_valid", falseForNull, 1, Function.FLAG_DETERMINISTIC);
            statement.execute(definition);
            assertThat(statement.executeUpdate("INSERT INTO t DEFAULT VALUES")).isOne();
        }
    }

    static long[] seeds() {
        return Seeds.upTo(30);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void takesAllThatThisDriverWrites(long seed) throws Exception {
        String options = createTable(seed);
        try (Connection writer = node.connect(options)) {
            writer.setAutoCommit(false);
            writeRandomRows(writer, new Random(seed), 0);
        }
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void takesWhatTheLastReleasesDriverWritesInMilliseconds(long seed) throws Exception {
        String options = createTable(seed);
        try (LastRelease last = new LastRelease();
                Connection writer = last.connect(node.url + options)) {
            writeRandomRows(writer, new Random(seed), 6);
            run(writer, "ALTER TABLE t ALTER day TYPE text, ALTER amount TYPE numeric(19, 4)");
            run(writer, "UPDATE t SET day = 'any', amount = 0.1234");
        }
    }

    /** Returns the options of its URL. */
    private String createTable(long seed) throws SQLException {
        String options = OPTION + "&zone="
                + List.of("UTC", "Europe/London", "America/New_York").get(Math.floorMod(seed, 3));
        try (Connection creator = node.connect(options)) {
            run(creator, """
                    CREATE TABLE t(n int, amount numeric(19, 2), rate numeric(38, 12), token uuid, day date, clock time,
                      zoned timetz, wall timestamp(3), moment timestamptz)""");
        }
        return options;
    }

    /** @param zeros how many of the nine places of a second are always 0 */
    private static void writeRandomRows(Connection writer, Random random, int zeros) throws SQLException {
        List<Instant> repeatedHours =
                List.of(Instant.parse("2026-10-25T01:30:00Z"), Instant.parse("2026-11-01T06:30:00Z"));
        try (PreparedStatement insert = writer.prepareStatement("INSERT INTO t VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?)")) {
            for (int row = 0; row < 50; row++) {
                long unit = (long) Math.pow(10, random.nextInt(zeros, 10));
                Instant instant = (row < 2
                                ? repeatedHours.get(row)
                                : Instant.ofEpochSecond(random.nextLong(4_000_000_000L)))
                        .plusNanos(random.nextInt(1_000_000_000) / unit * unit);
                OffsetDateTime zoned = instant.atOffset(ZoneOffset.ofHours(random.nextInt(-3, 4)));
                LocalDateTime wall = zoned.toLocalDateTime();
                List<Object> values = List.of(
                        BigDecimal.valueOf(random.nextInt(100_000), 2),
                        BigDecimal.valueOf(
                                random.nextLong(-999_999_999_999_999L, 1_000_000_000_000_000L) / unit, 2 + row % 3),
                        BigDecimal.valueOf(random.nextInt(), random.nextInt(15)),
                        new UUID(random.nextLong(), random.nextLong()),
                        random.nextBoolean() ? wall.toLocalDate() : wall,
                        wall.toLocalTime(),
                        zoned.toOffsetTime(),
                        random.nextBoolean() ? wall : wall.toLocalDate(),
                        random.nextBoolean() ? zoned : Timestamp.from(instant));
                for (int i = 0; i < values.size(); i++) {
                    insert.setObject(i + 1, values.get(i));
                }
                insert.executeUpdate();
                run(
                        writer,
                        "INSERT INTO t(amount, rate, wall) VALUES (%s, %s, '%s')"
                                .formatted(values.get(1), ((BigDecimal) values.get(2)).toPlainString(), wall));
            }
        }
        run(
                writer,
                "UPDATE t SET n = n * 1.07, amount = amount * 0.19 + 0.1, rate = round(rate / 7, 3), day = wall, clock = wall");
        run(writer, "UPDATE t SET wall = day + INTERVAL '90 minutes'");
        run(writer, "INSERT INTO t SELECT * FROM t");
        writer.commit();
    }

    @Test
    void theErrorNamesAColumnAsItIsCalledNow() throws Exception {
        run(application, "CREATE TABLE t(length int, date date, due date); INSERT INTO t DEFAULT VALUES");
        run(application, "ALTER TABLE t RENAME due TO paid; ALTER TABLE t ADD due date");

        assertThat(errorOf("UPDATE t SET paid = 'x'")).contains("paid must be a date");
        assertThat(errorOf("UPDATE t SET due = 'x'")).contains("due must be a date");

        run(application, "ALTER TABLE t DROP date; ALTER TABLE t ALTER paid TYPE text");
        assertThat(errorOf("UPDATE t SET paid = 'x'")).isEmpty();
    }

    @Test
    void aNewTypeBringsItsForm() throws Exception {
        run(application, "CREATE TABLE t(token text, price numeric(8, 2))");
        run(
                application,
                "ALTER TABLE t ALTER token TYPE uuid USING token::uuid; ALTER TABLE t ALTER price TYPE numeric(12, 2)");

        assertThat(errorOf("INSERT INTO t(token) VALUES('x')")).contains("token must be");
        assertThat(errorOf("INSERT INTO t(price) VALUES(0.001)")).contains("price must be", "NUMERIC(12, 2)");
    }

    @Test
    void anEarlierColumnIsWidenedWhateverItHolds() throws Exception {
        operator.run("CREATE TABLE t(price NUMERIC(8, 2))", "INSERT INTO t VALUES(0.001)");

        run(application, "ALTER TABLE t ALTER price TYPE numeric(12, 2)");

        assertThat(operator.rows("SELECT price FROM t")).containsExactly("0.001");
    }

    @Test
    void aTriggerRoundsWhatItStores() throws Exception {
        run(application, """
                CREATE TABLE payment(amount numeric(8, 2));
                CREATE TABLE account(balance numeric(8, 2));
                CREATE TABLE tax(due numeric(8, 2));
                INSERT INTO account VALUES (0.10);
                CREATE TRIGGER paid AFTER INSERT ON payment BEGIN
                  UPDATE account SET balance = balance + NEW.amount;
                  INSERT INTO tax SELECT NEW.amount * 0.19;
                END;
                INSERT INTO payment VALUES (0.20)""");

        assertThat(operator.rows("SELECT balance, due FROM account, tax")).containsExactly("0.3|0.04");
        assertThatThrownBy(() -> run(application, "ALTER TABLE tax ALTER due TYPE numeric(8, 4)"))
                .hasMessageContaining("the trigger paid");
    }

    @Test
    void theApplicationsOwnValuesAreRoundedAndTrimmed() throws Exception {
        run(application, """
                CREATE TABLE t(weight real DEFAULT 0.1, code char(3) DEFAULT 'a ', at timestamp(0) DEFAULT now(), clock time(1));
                CREATE TABLE wide(weight float8, code text, at timestamp, clock time);
                INSERT INTO wide VALUES (0.1, 'a ', '2026-03-01 10:00:00.123456', '10:00:00.123456');
                INSERT INTO t DEFAULT VALUES;
                INSERT INTO t(code) VALUES ('ab cd'::char(3));
                INSERT INTO t SELECT * FROM wide;
                INSERT INTO t VALUES ('0.1', 'a ', '2026-03-01 10:00:00.7', '24:00:00');
                UPDATE t SET weight = weight * 1.1 + random(), code = code || ' ', at = at + INTERVAL '0.1 seconds', clock = localtime;
                ALTER TABLE wide ALTER weight TYPE real, ALTER code TYPE char(3), ALTER at TYPE timestamp(0), ALTER clock TYPE time(1)""");

        for (String values : List.of("VALUES (?, ?, ?, ?)", "SELECT ?, ?, ?, ?", """
                VALUES (coalesce(?, 0), coalesce(?, ''), coalesce(?, localtimestamp), coalesce(?, localtime))""")) {
            try (PreparedStatement insert = application.prepareStatement("INSERT INTO t " + values)) {
                insert.setDouble(1, 0.1);
                insert.setString(2, "a ");
                insert.setObject(3, LocalDateTime.parse("2026-03-01T10:00:00.123456789"));
                insert.setObject(4, LocalTime.MAX);
                assertThat(insert.executeUpdate()).as(values).isOne();
            }
        }
    }

    @Test
    void aTriggerGivesItsValuesTheFormOfTheirColumns() throws Exception {
        run(application, """
                CREATE TABLE wide(weight float8, code text, at timestamp);
                CREATE TABLE t(weight real, code char(3), at timestamp(0), seen timestamptz(0));
                CREATE TRIGGER copied AFTER INSERT ON wide BEGIN
                  INSERT INTO t VALUES (NEW.weight, NEW.code, NEW.at, now());
                END;
                INSERT INTO wide VALUES (0.1, 'a ', '2026-03-01 10:00:00.7'), (NULL, NULL, NULL)""");

        assertThat(operator.rows("SELECT weight, code || '.', at || '' FROM t WHERE code NOT NULL"))
                .containsExactly("0.10000000149011612|a.|2026-03-01 10:00:01.000");
        for (String change : List.of("weight TYPE float8", "code TYPE text", "at TYPE timestamp(3)")) {
            assertThatThrownBy(() -> run(application, "ALTER TABLE t ALTER " + change))
                    .hasMessageContaining("the trigger copied");
        }
        run(application, "ALTER TABLE t ALTER code TYPE char(5)");
    }

    @Test
    void anEarlierTimestampIsDeclaredWhateverItsPlaces() throws Exception {
        operator.run(
                "CREATE TABLE t(at TIMESTAMP "
                        + FormCheck.constraint("at", "TIMESTAMP", "", ZoneOffset.UTC)
                                .orElseThrow() + ")",
                "INSERT INTO t VALUES('2026-03-01 10:00:00.123456789')");

        run(application, "ALTER TABLE t ALTER at TYPE timestamptz");

        assertThat(operator.rows("SELECT at || '' FROM t")).containsExactly("2026-03-01 10:00:00.123456789");
    }

    /** A CHECK can't have the subquery that would sort the keys. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            2 | SELECT count(*) FROM t WHERE doc = '{"a": [1, "x"], "b": 2}'
            2 | SELECT count(*) FROM t WHERE doc @> '{"a": ["x"]}'
            4 | SELECT count(*) FROM t JOIN t u ON t.doc = u.doc
            1 | SELECT count(DISTINCT doc) FROM t
            1 | SELECT count(*) FROM (SELECT DISTINCT t.* FROM t ORDER BY doc) d
            1 | SELECT count(*) FROM (SELECT doc, count(*) FROM t GROUP BY 1 ORDER BY doc) d
            1 | SELECT count(*) FROM (SELECT DISTINCT doc FROM t) d
            1 | SELECT count(*) FROM (SELECT DISTINCT * FROM t) d
            1 | SELECT count(*) FROM (SELECT DISTINCT ON (doc) doc FROM t) d
            1 | SELECT count(*) FROM (SELECT doc FROM t UNION SELECT doc FROM t) d
            2 | SELECT count(*) FROM t GROUP BY doc
            2 | SELECT count(*) OVER (PARTITION BY doc) FROM t
            2 | SELECT count(*) FROM t WHERE doc::text = '{"a": [1, "x"], "b": 2}'
            """)
    void queriesTakeAJsonbInAnySpelling(int expected, String sql) throws Exception {
        run(application, "CREATE TABLE t(doc jsonb); INSERT INTO t VALUES ('{\"a\": [1, \"x\"], \"b\": 2}')");
        operator.run("INSERT INTO t VALUES (' {\"b\":2,\"a\":[1,\"\\u0078\"]}')");

        try (Statement query = application.createStatement();
                ResultSet row = query.executeQuery(sql)) {
            row.next();
            assertThat(row.getInt(1)).isEqualTo(expected);
        }
    }

    @Test
    void anImportKnowsTheFormOfARenamedColumn() throws Exception {
        run(application, "CREATE TABLE t(a real, b char(3), c timestamp(0), d time(1))");
        run(application, "ALTER TABLE t RENAME a TO \"a \"\"1\"; ALTER TABLE t RENAME c TO at");

        operator.post("/db/import?table=t&header=false", "0.1,\"x \",2026-03-01 10:00:00.7,10:00:00.26\n");

        assertThat(operator.rows("SELECT b || '.', at || '', d || '' FROM t"))
                .containsExactly("x.|2026-03-01 10:00:01.000|10:00:00.300");
    }

    @Test
    void theApplicationFindsWhatAnImportHasStored() throws Exception {
        run(application, "CREATE TABLE t(weight real, code char(3), sold boolean, doc jsonb)");

        for (String options : List.of("", "&exact")) {
            operator.post("/db/import?table=t" + options, """
                    weight,code,sold,doc
                    0.1,"a  ",true,"{""b"":1,""a"":[2,3]}"
                    """);
        }

        try (Statement query = application.createStatement();
                ResultSet row = query.executeQuery(
                        "SELECT count(*) FROM t WHERE weight = 0.1::real AND length(code) = 1 AND sold"
                                + " AND doc = '{\"a\": [2, 3], \"b\": 1}'")) {
            row.next();
            assertThat(row.getInt(1)).isEqualTo(2);
        }
    }

    @Test
    void anImportConvertsRoundsOrRefuses() throws Exception {
        run(application, "CREATE TABLE t(n int, price numeric(8, 2), starts timestamp, token uuid, due date)");
        String token = "A0EEBC99-9C0B-4EF8-BB6D-6BB9BD380A11";

        String report = operator.post(
                        "/db/import?table=t", "n,price,starts,token\n1,39.6627,2026-03-01," + token + "\n2,2.675,,\n")
                .text();

        assertThat(report).contains("rounded to its scale: line 2");
        assertThat(operator.rows("SELECT price, starts || '', token = lower('" + token + "') FROM t WHERE n = 1"))
                .containsExactly("39.66|2026-03-01 00:00:00.000|1");
        assertThat(operator.rows("SELECT price FROM t WHERE n = 2")).containsExactly("2.68");
        assertThat(operator.post("/db/import?table=t", "n,due\n3,2026-02-01\n4,01.02.2026\n")
                        .text())
                .contains("line 3", "due must be a date", "Nothing was imported");
    }
}
