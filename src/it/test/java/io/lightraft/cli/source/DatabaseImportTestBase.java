package io.lightraft.cli.source;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.lightraft.cli.Commands;
import io.lightraft.cli.source.Shop.Customer;
import io.lightraft.jdbc.OneNode;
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
import java.util.stream.Stream;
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

    @Test
    void jpaApplicationGoesOnWithANewUrl() throws Exception {
        String zone = ZoneId.systemDefault().getId();
        Customer old;
        try (SessionFactory shop = Shop.open(sourceUrl, "create-only", Map.of())) {
            old = Shop.order(shop, "old@example.com", 60);
        }

        imported("--text", "customer.wei", "--zone", zone);

        try (SessionFactory shop =
                Shop.open(node.url + "?zone=" + zone.replace("+", "%2B"), "validate", settingsAfterImport())) {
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
                CREATE SEQUENCE a_seq; CREATE SEQUENCE b_seq; CREATE SEQUENCE tickets START WITH 7;
                CREATE VIEW all_of_a AS SELECT * FROM a;
                INSERT INTO a VALUES(1); INSERT INTO b VALUES(40, 1)""");

        assertThat(refused("--table", "e")).containsIgnoringCase("Its tables are: a, b, c, d");
        assertThat(imported("--table", "b,c", "--table", "tickets"))
                .containsIgnoringCase("table a (not in --table)")
                .containsIgnoringCase("sequence a_seq (not in --table)")
                .containsIgnoringCase("foreign key to_a to a")
                .containsIgnoringCase("view all_of_a");

        assertThat(rows("SELECT * FROM b_seq, tickets")).containsExactly("41|7");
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
                .writeTo(directory.resolve("copy.db"), List.of());

        assertThat(steps).first().asString().isEqualToIgnoringCase("reading a: 1 of 1 rows");
        assertThat(report.sourceRows().values()).containsExactly(1L, 1L);
    }
}
