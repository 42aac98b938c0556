package io.lightraft.cluster.dialect;

import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.Seeds;
import io.lightraft.cluster.fixture.HttpSql;
import io.lightraft.cluster.fixture.NcClient;
import io.lightraft.jdbc.OneNode;
import java.io.IOException;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.sql.Types;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.StringJoiner;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Sends the same statements through JDBC, nc, the shell and the console's endpoint, and compares answers and stored values. */
class SameAsJdbcTests {

    private static final String SCHEMA = """
            DROP TABLE IF EXISTS address, customer;
            CREATE TABLE customer(id bigserial PRIMARY KEY, name varchar(9) UNIQUE, token uuid, born date,
              seen timestamptz, balance numeric(12, 2), vip boolean);
            CREATE TABLE address(customer bigint REFERENCES customer ON DELETE CASCADE, street text);
            INSERT INTO customer(name, balance) VALUES ('Ann', 19.99), ('bob', 37.07), ('Émile', NULL);
            INSERT INTO address VALUES (1, 'Main Street'), (2, 'Side Street')""";

    private static final List<String> STATEMENTS = """
            UPDATE customer SET balance = balance * 1.07 RETURNING id, balance
            UPDATE customer SET token = 'A0EEBC99-9C0B-4EF8-BB6D-6BB9BD380A11' WHERE id = 1
            SELECT name, token FROM customer WHERE token = 'a0eebc99-9c0b-4ef8-bb6d-6bb9bd380a11'
            UPDATE customer SET born = '01.13.2026x'
            UPDATE customer SET born = '2026-2-1', seen = '2026-07-01T00:30:00+02:00', vip = 't' WHERE id = 2
            SELECT born + 30, seen, seen::date, vip, seen < now() + interval '900 years' FROM customer ORDER BY id
            SELECT name FROM customer WHERE name ILIKE 'é%' OR name LIKE 'a%' ORDER BY name
            BEGIN
            INSERT INTO customer(id, name) VALUES (7, $$a;'b$$), (8, E'c\\';d') RETURNING name
            SAVEPOINT before
            INSERT INTO customer(id, name) VALUES (9, 'much too long')
            SELECT 1
            ROLLBACK TO before
            COMMIT
            START TRANSACTION ISOLATION LEVEL REPEATABLE READ
            INSERT INTO address VALUES (1, 'Lost Street')
            INSERT INTO address VALUES (99, 'Nowhere')
            COMMIT WORK
            SET TIME ZONE 'Asia/Kolkata'
            SELECT seen FROM customer WHERE id = 2
            SELECT /* a /* nested; */ comment; */ 7 / 2, 1.10, (ARRAY['x]', 'y;'])::text IS NULL
            SELECT 1 / 0
            SELECT nothing FROM customer
            DELETE FROM customer WHERE id = 1
            BEGIN
            TRUNCATE address
            SELECT count(*) FROM address
            ABORT
            SELECT id FROM customer ORDER BY id FOR UPDATE""".lines().toList();

    private static final Pattern ERROR = Pattern.compile("(?s)[^\\n]*Error: .*\\(SQLState (\\w{5})\\).*");
    private static final List<String> PLAIN_ROWS = List.of(".mode list", ".nullvalue NULL");
    private static final String GAP = "=====";

    private interface Client {
        List<List<String>> run(List<String> statements) throws IOException, SQLException;
    }

    private record Outcome(List<String> answers, List<String> stored) {}

    private final OneNode node = OneNode.shared();
    private final HttpSql http = new HttpSql(node.httpPort);

    @AfterEach
    void giveBack() {
        node.close();
    }

    static long[] seeds() {
        return Seeds.upTo(40);
    }

    @Test
    void operatorsGetTheApplicationsAnswersAndForms() throws IOException, SQLException {
        Outcome outcome = assertAllTheSame(STATEMENTS, "in order");

        assertThat(String.join("\n", outcome.answers))
                .contains("[1|21.39, 2|39.66, 3|NULL]", "[Ann|a0eebc99-", "[a;'b, c';d]", "[error 23503]")
                .contains("COMMIT WORK: [error 25P02]", "[2026-07-01 04:00:00+05:30]");
        assertThat(outcome.stored).contains("2|'Side Street'").noneMatch(row -> row.contains("Main Street"));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void inAnyOrder(long seed) throws IOException, SQLException {
        List<String> statements = new Random(seed)
                .ints(STATEMENTS.size(), 0, STATEMENTS.size())
                .mapToObj(STATEMENTS::get)
                .toList();

        assertAllTheSame(Stream.concat(statements.stream(), Stream.of("COMMIT")).toList(), "seed " + seed);
    }

    private Outcome assertAllTheSame(List<String> statements, String what) throws IOException, SQLException {
        Outcome ofApplication = outcome(this::overJdbc, statements);
        assertThat(outcome(this::overNc, statements)).as("nc, %s", what).isEqualTo(ofApplication);
        assertThat(outcome(this::inShell, statements)).as("shell, %s", what).isEqualTo(ofApplication);
        assertThat(outcome(this::inConsole, statements)).as("console, %s", what).isEqualTo(ofApplication);
        return ofApplication;
    }

    private Outcome outcome(Client client, List<String> statements) throws IOException, SQLException {
        assertThat(overJdbc(List.of(SCHEMA))).containsExactly(List.of());
        List<String> answers = new ArrayList<>();
        for (List<String> answer : client.run(statements)) {
            answers.add(statements.get(answers.size()) + ": " + answer);
        }
        return new Outcome(answers, http.rows("""
                SELECT concat_ws('|', id, quote(name), quote(token), quote(born), quote(seen), quote(balance), quote(vip))
                FROM customer UNION ALL SELECT customer || '|' || quote(street) FROM address"""));
    }

    private List<List<String>> overJdbc(List<String> statements) throws SQLException {
        List<List<String>> answers = new ArrayList<>();
        try (Connection connection = node.connect("?compatibility=postgresql-15");
                Statement statement = connection.createStatement()) {
            for (String sql : statements) {
                try {
                    answers.add(statement.execute(sql) ? rows(statement.getResultSet()) : List.of());
                } catch (SQLException e) {
                    answers.add(List.of("error " + e.getSQLState()));
                }
            }
        }
        return answers;
    }

    private static List<String> rows(ResultSet result) throws SQLException {
        List<String> rows = new ArrayList<>();
        while (result.next()) {
            StringJoiner row = new StringJoiner("|");
            for (int i = 1; i <= result.getMetaData().getColumnCount(); i++) {
                boolean isTruth = List.of(Types.BIT, Types.BOOLEAN)
                        .contains(result.getMetaData().getColumnType(i));
                Object value = isTruth ? result.getObject(i) : result.getString(i);
                row.add(value == null ? "NULL" : value.toString());
            }
            rows.add(row.toString());
        }
        return rows;
    }

    private List<List<String>> overNc(List<String> statements) throws IOException {
        List<List<String>> answers = new ArrayList<>();
        try (NcClient nc = new NcClient(node.ncPort)) {
            for (String command : PLAIN_ROWS) {
                nc.ask(command);
            }
            for (String sql : statements) {
                answers.add(printed(nc.ask(sql)));
            }
        }
        return answers;
    }

    private List<List<String>> inShell(List<String> statements) {
        List<String> arguments = new ArrayList<>(PLAIN_ROWS);
        arguments.add(".bail auto");
        statements.forEach(sql -> arguments.addAll(List.of(sql, ".print " + GAP)));
        return Arrays.stream(Shell.run(node.httpPort, arguments).split(GAP + "\n", -1))
                .limit(statements.size())
                .map(SameAsJdbcTests::printed)
                .toList();
    }

    private static List<String> printed(String text) {
        return ERROR.matcher(text).replaceFirst("error $1").lines().toList();
    }

    private List<List<String>> inConsole(List<String> statements) throws IOException {
        List<List<String>> answers = new ArrayList<>();
        try (ConsoleTab tab = new ConsoleTab(http)) {
            for (String sql : statements) {
                answers.add(tab.run(sql));
            }
        }
        return answers;
    }
}
