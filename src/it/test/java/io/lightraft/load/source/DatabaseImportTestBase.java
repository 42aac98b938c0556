package io.lightraft.load.source;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.lightraft.cli.Commands;
import io.lightraft.jdbc.OneNode;
import io.lightraft.load.source.Shop.Customer;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.lang.reflect.Field;
import java.net.URI;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.StringJoiner;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;
import org.hibernate.SessionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What {@code import} must do with every kind of database. */
abstract class DatabaseImportTestBase {

    @TempDir
    Path directory;

    OneNode node;
    String sourceUrl;

    abstract String newDatabase() throws SQLException;

    Map<String, String> settingsAfterImport() {
        return Map.of();
    }

    /** Returns a name that was written without quotes, as the source stores it. */
    String storedName(String name) {
        return name;
    }

    @BeforeEach
    void startEmpty() throws SQLException {
        node = OneNode.shared();
        sourceUrl = newDatabase();
    }

    @AfterEach
    void giveTheNodeBack() {
        node.close();
    }

    void inSource(String sql) throws SQLException {
        try (Connection connection = DriverManager.getConnection(sourceUrl);
                Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    /** Imports the source, and returns what the command printed. */
    String imported(String... options) {
        return run(0, options);
    }

    /** Expects the import to fail and leave the cluster as it was, and returns what the command printed. */
    String refused(String... options) throws SQLException {
        List<String> before = rows("SELECT sql FROM sqlite_schema");
        String output = run(1, options);
        assertThat(rows("SELECT sql FROM sqlite_schema")).isEqualTo(before);
        return output;
    }

    private String run(int exitCode, String... options) {
        String address = URI.create(node.url.substring("jdbc:".length())).getAuthority();
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        PrintStream out = new PrintStream(bytes, true, UTF_8);
        String[] words = Stream.concat(Stream.of("import", address, sourceUrl), Stream.of(options))
                .toArray(String[]::new);
        int actual = Commands.run(out, out, name -> null, words);
        assertThat(actual).as(bytes.toString(UTF_8)).isEqualTo(exitCode);
        return bytes.toString(UTF_8);
    }

    /** Runs a statement in the cluster, and returns its rows with | between the values. */
    List<String> rows(String sql) throws SQLException {
        List<String> rows = new ArrayList<>();
        try (Connection connection = node.connect();
                Statement statement = connection.createStatement()) {
            ResultSet row = statement.execute(sql) ? statement.getResultSet() : null;
            while (row != null && row.next()) {
                StringJoiner values = new StringJoiner("|");
                for (int i = 1; i <= row.getMetaData().getColumnCount(); i++) {
                    values.add(row.getString(i));
                }
                rows.add(values.toString());
            }
        }
        return rows;
    }

    void assertViolates(String constraint, String sql) {
        assertThatThrownBy(() -> rows(sql)).hasMessageContaining(constraint + " constraint failed");
    }

    /**
     * Checks how values are stored, both in a row and as a default.
     *
     * @param table lines of: a type | a literal of the source | the value as SQLite's quote() shows it
     */
    void assertStored(String table) throws SQLException {
        List<String[]> cases = table.lines().map(line -> line.split(" +\\| ")).toList();
        StringJoiner columns = new StringJoiner(", ", "CREATE TABLE sample(id int primary key, ", ")");
        StringJoiner quoted = new StringJoiner(", ");
        for (int i = 0; i < cases.size(); i++) {
            columns.add("c" + i + " " + cases.get(i)[0] + " DEFAULT " + cases.get(i)[1]);
            columns.add("null" + i + " " + cases.get(i)[0] + " NULL");
            quoted.add("quote(c" + i + ") || coalesce(null" + i + ", '')");
        }
        inSource(columns.toString());
        inSource("INSERT INTO sample(id) VALUES(1)");

        String report = imported();

        rows("INSERT INTO sample(id) VALUES(2)");
        String[] expected = cases.stream().map(one -> one[2]).toArray(String[]::new);
        for (String row : rows("SELECT " + quoted + " FROM sample ORDER BY id")) {
            assertThat(row.split("\\|")).as(report).containsExactly(expected);
        }
    }

    /**
     * Checks that the source and the cluster accept and refuse the same rows.
     *
     * @param table lines of: a table's columns and constraints | a row | another row, and so on
     */
    void assertSameRules(String table) throws SQLException {
        List<String[]> cases = table.lines().map(line -> line.split(" +\\| ")).toList();
        for (int i = 0; i < cases.size(); i++) {
            inSource("CREATE TABLE rule" + i + "(" + cases.get(i)[0] + ")");
        }
        String report = imported();
        SoftAssertions softly = new SoftAssertions();
        softly.assertThat(report.lines())
                .filteredOn(line -> line.startsWith("  in "))
                .isEmpty();
        try (Connection source = DriverManager.getConnection(sourceUrl);
                Connection cluster = node.connect()) {
            for (int i = 0; i < cases.size(); i++) {
                List<String> rows = Stream.of(cases.get(i)).skip(1).toList();
                List<String> expected = accepted(source, "rule" + i, rows);
                softly.assertThat(expected)
                        .as("the source's " + cases.get(i)[0])
                        .hasSizeBetween(1, rows.size() - 1);
                softly.assertThat(accepted(cluster, "rule" + i, rows))
                        .as(cases.get(i)[0])
                        .isEqualTo(expected);
            }
        }
        softly.assertAll();
    }

    private static List<String> accepted(Connection connection, String table, List<String> rows) {
        return rows.stream()
                .filter(row -> {
                    try (Statement insert = connection.createStatement()) {
                        return insert.executeUpdate("INSERT INTO " + table + " VALUES(" + row + ")") == 1;
                    } catch (SQLException e) {
                        return false;
                    }
                })
                .toList();
    }

    /** Returns the report's remarks on a column. */
    static String remarksOn(String column, String report) {
        Pattern name = Pattern.compile("(?i) " + Pattern.quote(column) + "(,|$)");
        return report.lines().filter(name.asPredicate()).collect(Collectors.joining("\n"));
    }

    @Test
    void standardTypesAndChecksRefuseTheSameRows() throws SQLException {
        assertSameRules("""
                a smallint | 32767 | 32768 | -32768 | -32769 | NULL | '7' | 'x'
                a int | 2147483647 | 2147483648 | -2147483648 | -2147483649
                a bigint | 9223372036854775807 | -9223372036854775808 | 9223372036854775807 + 1
                a decimal(5, 2) | 999.99 | 1000 | -999.99 | -1000 | 'x'
                a varchar(3) | 'äöü' | 'abcd' | ''
                a char(2) | 'a' | 'abc'
                a varchar(9) CHECK(a IN ('new', 'it''s', 'été')) | 'new' | 'NEW' | 'it''s' | 'été' | 'ÉTÉ' | 'old' | NULL
                a char(1) CHECK(a IN ('m', 'f')) | 'm' | 'M' | 'x'
                a char(1) CHECK(upper(a) IN ('M', 'F')) | 'm' | 'M' | 'x'
                a varchar(9) CHECK(a = lower(a) AND a <> 'x') | 'e' | 'E' | 'x'
                a varchar(9) CHECK(trim(a) NOT IN ('', 'no')) | ' ' | ' no' | ' NO' | 'yes'
                a varchar(9) CHECK(char_length(a) > 1) | 'é' | 'éé'
                a varchar(9) CHECK(length(a) = 2) | 'é' | 'éé'
                a varchar(9) CHECK(a LIKE '_%@%') | 'a@b' | '@b' | 'ab'
                a varchar(9) CHECK(a NOT LIKE 'é*\\_%') | 'é*_' | 'É*_' | 'é*x' | 'éx_'
                a date CHECK(a > '1900-01-01') | '1900-01-01' | '1900-01-02'
                a date CHECK(DATE '2000-01-01' >= a) | '2000-01-01' | '2000-01-02'
                a date, b date, CHECK(b IS NULL OR b >= a) | '2000-01-02', '2000-01-01' | '2000-01-02', '2000-01-02'
                a timestamp CHECK(a >= '2020-01-01 00:00:00') | '2020-01-01 00:00:00' | '2020-01-01' | '2019-12-31 23:59:59'
                a timestamp CHECK(a > '2020-01-01') | '2020-01-01 00:00:00.000' | '2020-01-01 00:00:01'
                a time CHECK(a BETWEEN '08:00:00' AND '17:00:00') | '08:00:00' | '17:00:00.000' | '17:00:01' | '07:59:59'
                a int CHECK(a NOT BETWEEN -1 AND 5) | -2 | -1 | 5 | 6
                a int CHECK(mod(a + 1, 3) = 0 AND abs(a) < 6 AND -a <> 1) | 2 | 3 | -4 | -1 | 8
                a int, b int, CHECK(coalesce(a, nullif(b, 2), 0) > 0) | NULL, 1 | NULL, 2 | 0, 1
                a int, b int, CHECK((a IS NULL) <> (b IS NULL)) | NULL, 1 | 1, 1 | NULL, NULL
                a int, b int, CHECK(CASE WHEN a = 1 THEN b ELSE 1 END > 0) | 1, 0 | 2, 0 | 1, 1
                a boolean, b int, CHECK(a = false OR b IS NOT NULL) | true, NULL | false, NULL
                a decimal(5, 2), b decimal(5, 2), CHECK(a + b * 2 = 0.3) | 0.1, 0.1 | 0.1, 0.11
                a double precision CHECK(a BETWEEN -0.5 AND 1e3) | -0.5 | -0.6 | 1000 | 1000.1
                数量 int CHECK(数量 > 0) | 0 | 1""");
    }

    @Test
    void spacesAtTheEndOfATextDoNotCountTowardsItsLength() throws SQLException {
        inSource("CREATE TABLE t(code char(2), title varchar(4))");
        imported();

        assertThat(rows("INSERT INTO t VALUES('AT   ', 'Graz  ') RETURNING rtrim(title)"))
                .containsExactly("Graz");
        assertViolates("CHECK", "INSERT INTO t(code) VALUES(' AT')");
    }

    @Test
    void importedColumnCanBeWidenedAndDropped() throws SQLException {
        inSource("CREATE TABLE t(title varchar(2), n int)");
        imported();

        assertViolates("CHECK", "INSERT INTO t(title) VALUES('long')");
        rows("ALTER TABLE t DROP CONSTRAINT \"title fits VARCHAR(2)\"");
        rows("ALTER TABLE t DROP COLUMN n");

        assertThat(rows("INSERT INTO t VALUES('long') RETURNING title")).containsExactly("long");
    }

    @Test
    void reportNamesEachColumnThatDiffersWithWhatToDo() throws SQLException {
        inSource("""
                CREATE TABLE t(id int PRIMARY KEY, seen timestamp(0), price decimal(5, 2), weight float(10), name varchar(9),
                  boss int, FOREIGN KEY(boss) REFERENCES t(id))""");

        String report = imported();

        assertThat(remarksOn("t.id", report)).contains("Always give the key");
        assertThat(remarksOn("t.seen", report))
                .contains("literal", "compatibility=postgresql-15", "fractions of a second");
        assertThat(remarksOn("t.price", report)).contains("compatibility=postgresql-15");
        assertThat(remarksOn("t.weight", report)).contains("Read them as float");
        assertThat(remarksOn("t.name", report)).contains("LIKE");
        assertThat(remarksOn("t.boss", report)).isEmpty();
    }

    String instantInSeconds() {
        return "timestamp(0) with time zone";
    }

    @Test
    void currentTimeHasTheColumnsPrecisionAndAFixedZone() throws SQLException {
        inSource("CREATE TABLE t(made " + instantInSeconds() + " DEFAULT current_timestamp)");

        imported("--zone", "-03:30");

        assertThat(rows("INSERT INTO t DEFAULT VALUES RETURNING unixepoch() - unixepoch(made), substr(made, -4)"))
                .containsExactly("12600|.000");
    }

    @Test
    void keyToAnEarlierImportIsCopiedIfItsRowsAreThere() throws SQLException {
        inSource("""
                CREATE SCHEMA crm;
                CREATE TABLE crm.person(id int PRIMARY KEY, a int, b varchar(5), UNIQUE(a, b));
                CREATE TABLE bill(payer int, a int, b varchar(5),
                  CONSTRAINT paid FOREIGN KEY(payer) REFERENCES crm.person(id),
                  CONSTRAINT sent FOREIGN KEY(a, b) REFERENCES crm.person(a, b) ON DELETE CASCADE);
                INSERT INTO crm.person VALUES(1, 1, 'it''s'), (2, 2, 'b');
                INSERT INTO bill VALUES(2, 1, 'it''s'), (NULL, 9, NULL)""");
        assertThat(imported("--dry-run")).containsIgnoringCase("sent to crm.person (that table is not in the cluster");

        imported("--schema", storedName("crm"));
        rows("DELETE FROM person WHERE id = 2");

        assertThat(imported()).containsIgnoringCase("paid to crm.person (some rows have no parent");
        rows("DELETE FROM person");
        assertThat(rows("SELECT a FROM bill")).containsExactly("9");
    }

    /** For the sources that have sequences. */
    void assertListOfTablesChoosesSequences() throws SQLException {
        inSource("""
                CREATE TABLE a(id int PRIMARY KEY); CREATE TABLE b(id int PRIMARY KEY); INSERT INTO b VALUES(40);
                CREATE SEQUENCE a_seq; CREATE SEQUENCE b_seq; CREATE SEQUENCE tickets START WITH 7""");

        assertThat(imported("--table", "b,tickets")).containsIgnoringCase("sequence a_seq (not in --table)");

        assertThat(rows("SELECT * FROM b_seq, tickets")).containsExactly("41|7");
    }

    /** @param nextValue the source's SQL for the next value of {@code common.numbers} */
    void assertIdsContinueAfterASequenceOfAnotherSchema(String nextValue) throws SQLException {
        inSource(
                "CREATE SCHEMA common; CREATE SEQUENCE common.numbers START WITH 40; CREATE SEQUENCE numbers START WITH 7");
        inSource("CREATE TABLE t(id bigint DEFAULT " + nextValue + " PRIMARY KEY)");

        assertThat(remarksOn("t.id", imported())).containsIgnoringCase("common.numbers");

        assertThat(rows("INSERT INTO t DEFAULT VALUES RETURNING id")).containsExactly("40");
        rows("DROP TABLE numbers");
        imported("--schema", storedName("common"));
        assertThat(rows("SELECT * FROM numbers")).containsExactly("40");
    }

    @Test
    void jpaApplicationGoesOnWithANewUrl() throws Exception {
        String zone = ZoneId.systemDefault().getId();
        String url = node.url + "?compatibility=postgresql-15&zone=" + zone.replace("+", "%2B");
        Customer old;
        try (SessionFactory shop = Shop.open(sourceUrl, "create-only", Map.of())) {
            old = Shop.order(shop, "old@example.com", 60);
        }

        imported("--text", "customer.wei", "--zone", zone);

        try (SessionFactory shop = Shop.open(url, "validate", settingsAfterImport())) {
            Customer added = Shop.order(shop, "new@example.com", 60);
            assertThat(added.id).isEqualTo(old.id + 1);
            assertThat(rows("SELECT min(id) > " + old.latest.id + " FROM purchase WHERE customer_id = " + added.id))
                    .containsExactly("1");
            shop.inTransaction(session -> {
                Customer read = session.find(Customer.class, old.id);
                assertThat(read)
                        .usingRecursiveComparison()
                        .ignoringFields("latest")
                        .isEqualTo(old);
                assertThat(read.latest.coupons).hasSize(1);
            });
            Set<String> notComparable =
                    Set.of("id", "email", "latest", "story", "photo", "settings", "nicknames", "history");
            for (Field field : Customer.class.getDeclaredFields()) {
                if (!notComparable.contains(field.getName())) {
                    Object value = field.get(old);
                    List<Long> found = shop.fromTransaction(session -> session.createQuery(
                                    "select id from Customer where " + field.getName() + " = ?1", Long.class)
                            .setParameter(1, value)
                            .list());
                    assertThat(found).as(field.getName()).containsExactlyInAnyOrder(old.id, added.id);
                }
            }
        }
        assertViolates("UNIQUE", "UPDATE customer SET email = 'same'");
        assertViolates("FOREIGN KEY", "DELETE FROM purchase");
        assertViolates("CHECK", "UPDATE customer SET numbered = 2");
    }

    @Test
    void keysAndTheirActionsAreCopied() throws SQLException {
        inSource("""
                CREATE TABLE parent(a int, b int, code varchar(5) NOT NULL UNIQUE, PRIMARY KEY(b, a));
                CREATE TABLE child(id int PRIMARY KEY, x int, y int, code varchar(5), boss int,
                  FOREIGN KEY(y, x) REFERENCES parent(b, a) ON DELETE CASCADE,
                  FOREIGN KEY(code) REFERENCES parent(code) ON UPDATE SET NULL,
                  FOREIGN KEY(boss) REFERENCES child(id));
                CREATE INDEX by_position ON child(x, y DESC);
                INSERT INTO parent VALUES(1, 2, 'p');
                INSERT INTO child VALUES(1, 1, 2, 'p', NULL), (2, 1, 2, NULL, 1)""");

        assertThat(imported()).containsPattern("(?i)child +2 +2\\R").containsPattern("(?i)parent +1 +1\\R");

        assertViolates("UNIQUE", "INSERT INTO parent VALUES(1, 2, 'q')");
        assertViolates("UNIQUE", "INSERT INTO parent VALUES(3, 4, 'p')");
        assertViolates("NOT NULL", "INSERT INTO parent VALUES(3, 4, NULL)");
        assertViolates("FOREIGN KEY", "INSERT INTO child(id, x, y) VALUES(3, 2, 1)");
        assertThat(rows("SELECT lower(name), desc FROM pragma_index_xinfo('by_position') WHERE key"))
                .containsExactly("x|0", "y|1");
        rows("UPDATE parent SET code = 'q'");
        assertThat(rows("SELECT count(code) FROM child")).containsExactly("0");
        rows("DELETE FROM parent");
        assertThat(rows("SELECT * FROM child")).isEmpty();
    }

    @Test
    void decimalThatWouldBeRoundedNeedsAnOption() throws SQLException {
        inSource("""
                CREATE TABLE t(fits decimal(38, 2), a decimal(38, 2), b decimal(38, 0));
                INSERT INTO t VALUES(9223372036854775807, 1234567890123456.78, 12345678901234567890123)""");

        assertThat(refused())
                .containsIgnoringCase("t.a: 1 value, such as 1234567890123456.78")
                .containsIgnoringCase("--text t.a,t.b")
                .containsIgnoringCase("--approximate t.a,t.b");
        assertThat(imported("--text", "t.a", "--approximate", "t.b"))
                .containsIgnoringCase("approximated: t.b (1 value");

        assertThat(rows("SELECT quote(fits), quote(a), b = 1.2345678901234568e22 FROM t"))
                .containsExactly("9223372036854775807|'1234567890123456.78'|1");
    }

    @Test
    void listOfTablesLeavesOutTheOthersAndKeysToThem() throws SQLException {
        inSource("""
                CREATE TABLE a(id int PRIMARY KEY);
                CREATE TABLE b(id int PRIMARY KEY, a_id int, CONSTRAINT to_a FOREIGN KEY(a_id) REFERENCES a(id));
                CREATE TABLE c(id int); CREATE TABLE d(id int);
                CREATE VIEW all_of_a AS SELECT * FROM a;
                INSERT INTO a VALUES(1); INSERT INTO b VALUES(40, 1)""");

        assertThat(refused("--table", "e")).containsIgnoringCase("Its tables are: a, b, c, d");
        assertThat(imported("--table", "b,c", "--table", "d"))
                .containsIgnoringCase("table a (not in --table)")
                .containsIgnoringCase("foreign key to_a to a")
                .containsIgnoringCase("view all_of_a");

        assertThat(refused()).containsIgnoringCase("the cluster already has b");
    }

    @Test
    void allTablesComeFromOneSnapshot() throws Exception {
        inSource("CREATE TABLE a(n int); CREATE TABLE b(n int); INSERT INTO a VALUES(1); INSERT INTO b VALUES(1)");
        CopyOptions options = new CopyOptions(null, List.of(), List.of(), List.of(), List.of(), ZoneOffset.UTC);
        List<String> steps = new ArrayList<>();

        Report report = new DatabaseCopy(new Source(sourceUrl, new Properties(), List.of()), options, step -> {
                    steps.add(step);
                    try {
                        inSource("INSERT INTO a VALUES(2); INSERT INTO b VALUES(2)");
                    } catch (SQLException e) {
                        throw new AssertionError(e);
                    }
                })
                .writeTo(directory.resolve("copy.db"), (sql, parameters) -> List.of())
                .report();

        assertThat(steps).first().asString().isEqualToIgnoringCase("reading a: 1 of 1 rows");
        assertThat(report.sourceRows().values()).containsExactly(1L, 1L);
    }
}
