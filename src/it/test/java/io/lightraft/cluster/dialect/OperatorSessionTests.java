package io.lightraft.cluster.dialect;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.cluster.fixture.HttpSql;
import io.lightraft.cluster.fixture.LocalCluster;
import io.lightraft.cluster.fixture.NcClient;
import io.lightraft.jdbc.OneNode;
import io.lightraft.server.access.Login;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks how a session of nc, the shell or the console gets its dialect, and what it may do in it. */
class OperatorSessionTests {

    private static final String OPTION = "?compatibility=postgresql-15";
    private static final String ENDLESS =
            "WITH RECURSIVE c(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM c) SELECT i FROM c";

    private final OneNode node = OneNode.shared();
    private final HttpSql http = new HttpSql(node.httpPort);

    @AfterEach
    void giveBack() {
        node.close();
    }

    private static void migrate(OneNode node) throws SQLException {
        try (Connection application = node.connect(OPTION);
                Statement statement = application.createStatement()) {
            statement.execute("""
                    CREATE SEQUENCE number;
                    CREATE TABLE item(id int PRIMARY KEY, price numeric(12, 2), note text, token uuid);
                    INSERT INTO item(id, price) VALUES (1, -19.9)""");
        }
    }

    private String pipe(String script) throws IOException {
        try (Socket socket = new Socket("127.0.0.1", node.ncPort)) {
            socket.getOutputStream().write(script.getBytes(UTF_8));
            socket.shutdownOutput();
            return new String(socket.getInputStream().readAllBytes(), UTF_8);
        }
    }

    @Test
    void greetingNamesTheDialectAndTheZone() throws IOException, SQLException {
        http.run("CREATE TABLE plain(a)");
        assertThat(pipe("SELECT 1::text;")).contains("Dialect: sqlite. Time zone: UTC.", "Error");

        migrate(node);

        assertThat(pipe("SET TIME ZONE 'Asia/Tokyo';\n.dialect\n"))
                .contains("Dialect: postgresql-15. Time zone: " + ZoneId.systemDefault())
                .contains("Time zone: Asia/Tokyo");
    }

    @Test
    void sessionOnAnEmptyDatabaseFollowsTheFirstMigration() throws IOException, SQLException {
        try (NcClient nc = new NcClient(node.ncPort)) {
            nc.ask("SELECT 1");
            migrate(node);

            assertThat(nc.ask("SELECT price, $$;$$ FROM item")).contains("Dialect: postgresql-15", "-19.90");
        }
    }

    @Test
    void commandBeginsAnEmptyDatabaseInPostgresqlsSql() throws IOException {
        try (NcClient nc = new NcClient(node.ncPort)) {
            assertThat(nc.ask(".dialect mysql")).contains("unknown dialect");
            assertThat(nc.ask(".dialect postgresql-15 zone=Mars")).contains("Invalid value 'Mars'");
            nc.ask(".dialect postgresql-15");
            nc.ask("CREATE TABLE t(id bigserial PRIMARY KEY)");

            nc.ask("START TRANSACTION");
            assertThat(nc.inTransaction).isTrue();
            assertThat(nc.ask(".dialect sqlite")).contains("a transaction is open");
            nc.ask("ROLLBACK");
            nc.ask(".dialect sqlite");
            assertThat(nc.ask("SELECT typeof(1 / 0)")).contains("null");
        }
        assertThat(pipe("")).contains("Dialect: postgresql-15");
    }

    @Test
    void commandTakesTheZoneInWhichTheApplicationStoresInstants() throws IOException {
        pipe("""
                .dialect postgresql-15 zone=+02:00
                CREATE TABLE t(at timestamptz);
                INSERT INTO t VALUES ('2026-03-01 10:00:00+00');
                """);

        assertThat(http.rows("SELECT at || '' FROM t")).containsExactly("2026-03-01 12:00:00.000");
    }

    @Test
    void scriptOfPsqlIsSplitAsPsqlDoes() throws IOException, SQLException {
        migrate(node);

        String answer = pipe("""
                \\restrict key
                CREATE FUNCTION clear() RETURNS void AS $body$
                BEGIN PERFORM $$;$$; DELETE FROM item; END
                $body$ LANGUAGE plpgsql;
                CREATE TRIGGER t BEFORE UPDATE ON item FOR EACH ROW EXECUTE FUNCTION clear();
                COPY item (id, note) FROM stdin;
                5	x; DELETE FROM item;
                \\.
                INSERT INTO item(id, note) VALUES (2, $q$it's;
                two$q$);
                """);

        assertThat(answer.split("Error: ", -1)).as(answer).hasSize(4);
        assertThat(http.rows("SELECT id || coalesce(note, '') FROM item")).containsExactly("1", "2it's;\ntwo");
    }

    @Test
    void dumpLoadsInSqlitesSqlAndTheSessionThenReturns(@TempDir Path files) throws Exception {
        migrate(node);
        http.run("CREATE TABLE loose(a, b REFERENCES item)", "INSERT INTO loose VALUES (x'00ff', 1), ('$$', NULL)");
        String dump = new String(http.backup("?fmt=sql"), UTF_8);
        Path file = Files.writeString(files.resolve("dump.sql"), dump);
        List<String> tables = http.rows("SELECT 'DROP TABLE \"' || name || '\"' FROM sqlite_schema WHERE type = 'table'"
                + " AND name NOT LIKE 'sqlite%'");
        String check = "SELECT price::text || '!' FROM item;\n";

        http.run(tables.toArray(String[]::new));
        assertThat(pipe(dump)).doesNotContain("Error");
        assertThat(new String(http.backup("?fmt=sql"), UTF_8)).isEqualTo(dump);

        http.run(tables.toArray(String[]::new));
        assertThat(pipe(".dialect postgresql-15\n" + dump + check))
                .doesNotContain("Error")
                .contains("-19.90!");
        assertThat(new String(http.backup("?fmt=sql"), UTF_8)).isEqualTo(dump);

        http.run(tables.toArray(String[]::new));
        assertThat(Shell.run(node.httpPort, List.of(".dialect postgresql-15", ".read " + file, check)))
                .doesNotContain("Error")
                .contains("-19.90!");
    }

    @Test
    void tabRunsADumpInSqlitesSqlAndThenReturns() throws IOException, SQLException {
        migrate(node);
        List<String> dump = List.of(
                "PRAGMA foreign_keys=OFF",
                "BEGIN TRANSACTION",
                "CREATE TABLE loose(a, b REFERENCES item)",
                "INSERT INTO loose VALUES(x'00ff', 7)",
                "COMMIT");

        for (String query : List.of("", "?dialect=postgresql-15")) {
            try (ConsoleTab tab = new ConsoleTab(http)) {
                for (String sql : dump) {
                    assertThat(tab.run(query, sql)).as(sql).isEmpty();
                }
                assertThat(tab.run(query, "SELECT b::text FROM loose")).containsExactly("7");
            }
            http.run("DROP TABLE loose");
        }
    }

    @Test
    void importFollowsThePragmasOfTheSession(@TempDir Path files) throws IOException, SQLException {
        migrate(node);
        String command = ".import " + Files.writeString(files.resolve("items.csv"), "id,price\n2,1.5\n") + " item";

        assertThat(Shell.run(node.httpPort, List.of("PRAGMA query_only = ON", command)))
                .contains("query_only");
        assertThat(Shell.run(node.httpPort, List.of(command, "SELECT price FROM item")))
                .contains("1.50");
    }

    @Test
    void operatorWaitsForTheApplicationsRowLock() throws IOException, SQLException {
        migrate(node);
        try (Connection application = node.connect(OPTION);
                Statement statement = application.createStatement();
                NcClient nc = new NcClient(node.ncPort)) {
            application.setAutoCommit(false);
            statement.execute("UPDATE item SET price = 10");
            nc.ask("SET lock_timeout = '50ms'");
            assertThat(nc.ask("UPDATE item SET price = price + 1")).contains("55P03");
            nc.ask(".continue");
            nc.ask("RESET lock_timeout");

            nc.type("UPDATE item SET price = price + 1");
            application.commit();

            assertThat(nc.answer()).contains("1 row affected");
        }
        assertThat(http.rows("SELECT price FROM item")).containsExactly("11");
    }

    @Test
    void clientThatLeavesReleasesItsLocks() throws IOException, SQLException {
        migrate(node);

        assertThat(pipe("BEGIN;\nUPDATE item SET price = 1;\n")).contains("rolled back");
        assertThat(Shell.run(node.httpPort, List.of("BEGIN", "UPDATE item SET price = 2")))
                .contains("rolled back");
        try (ConsoleTab tab = new ConsoleTab(http)) {
            tab.run("BEGIN");
            tab.run("UPDATE item SET price = 3");
            assertThat(tab.session.get("in_transaction").asBoolean()).isTrue();
        }

        assertThat(pipe("SELECT price FROM item FOR UPDATE NOWAIT;")).contains("-19.90");
    }

    @Test
    void failureStopsLaterWritesOfItsLine() throws IOException, SQLException {
        migrate(node);

        assertThat(pipe("INSERT INTO nowhere SELECT * FROM item; TRUNCATE item;\n"))
                .contains("not run");

        assertThat(http.rows("SELECT count(*) FROM item")).containsExactly("1");
    }

    @Test
    void parametersHaveTheTypesOfLiterals() throws IOException, SQLException {
        migrate(node);
        String token = "A0EEBC99-9C0B-4EF8-BB6D-6BB9BD380A11";
        String update =
                "UPDATE item SET token = :token, price = :price * 3 WHERE id::bigint = :id RETURNING token, price";

        assertThat(pipe(".parameter set :token \"'" + token + "'\"\n.parameter set :price 0.1\n.parameter set :id 1\n"
                        + update + ";"))
                .contains("a0eebc99-", "0.30");
        try (ConsoleTab tab = new ConsoleTab(http)) {
            assertThat(tab.run(
                            "",
                            update,
                            Map.of("type", "text", "value", token),
                            Map.of("type", "float", "value", 0.2),
                            Map.of("type", "integer", "value", "1")))
                    .containsExactly("a0eebc99-9c0b-4ef8-bb6d-6bb9bd380a11|0.60");
        }
    }

    @Test
    void tabKeepsItsTransactionThroughARowLimitAPlanAndADownload() throws IOException, SQLException {
        migrate(node);
        for (String dialect : List.of("sqlite", "postgresql-15")) {
            try (ConsoleTab tab = new ConsoleTab(http)) {
                assertThat(tab.run("?rows=2&dialect=" + dialect, ENDLESS)).containsExactly("1", "2");
                tab.run("BEGIN");
                assertThat(tab.run("?rows=2", ENDLESS + " LIMIT 9000")).containsExactly("1", "2");
                assertThat(tab.run("?rows=1", "INSERT INTO item(id) VALUES (2), (3) RETURNING id"))
                        .containsExactly("2");
                assertThat(tab.run("?rows=1", "SELECT id FROM item ORDER BY id"))
                        .containsExactly("1");
                assertThat(tab.run("EXPLAIN QUERY PLAN SELECT note FROM item WHERE id = 1"))
                        .singleElement()
                        .asString()
                        .contains("SEARCH");
                assertThat(tab.download("?separator=;", "SELECT count(*) AS n, min(price) AS p FROM item")
                                .text())
                        .contains("n;p\r\n3;-19,9");
                assertThat(tab.download("", "DELETE FROM item").status()).isEqualTo(400);
                String other = dialect.equals("sqlite") ? "postgresql-15" : "sqlite";
                assertThat(tab.run("?dialect=" + other, "DELETE FROM item")).containsExactly("error ARGS_INVALID");

                assertThat(tab.run("SELECT count(*) FROM item")).as(dialect).containsExactly("3");
                assertThat(tab.session.get("dialect").asString()).isEqualTo(dialect);
            }
        }
    }

    @Test
    void tabContinuesAtAnyNode() throws IOException {
        try (LocalCluster cluster = LocalCluster.shared();
                ConsoleTab tab = new ConsoleTab(cluster.http(0))) {
            tab.run("?dialect=postgresql-15", "CREATE TABLE t(price numeric(5, 2))");
            tab.run("BEGIN");
            tab.node = cluster.http(1);
            tab.run("INSERT INTO t VALUES (1.005)");
            assertThat(tab.download("", "SELECT price FROM t").text()).contains("1.01");
            tab.run("COMMIT");

            try (NcClient nc = cluster.nc(2)) {
                assertThat(nc.ask("SELECT price * 10 FROM t")).contains("10.10");
            }
        }
    }

    @Test
    void readerCannotWriteThroughTheDriver(@TempDir Path directory) throws IOException, SQLException {
        Path password = Files.writeString(directory.resolve("admin.password"), "secret-of-admin");
        try (OneNode guarded = new OneNode(directory, "adminPasswordFile = \"" + password + "\"", "");
                NcClient admin = new NcClient(guarded.ncPort);
                NcClient nc = new NcClient(guarded.ncPort)) {
            HttpSql api = new HttpSql(guarded.httpPort);
            String reader = "{\"name\":\"ann\",\"role\":\"read\",\"password\":\"secret-of-ann\"}";
            api.post("/admin/users", reader, "Authorization", Login.basicHeader("admin", "secret-of-admin"));
            admin.ask(".login admin secret-of-admin");
            admin.ask(".dialect postgresql-15");
            admin.ask("CREATE SEQUENCE number; CREATE TABLE item(id int); INSERT INTO item VALUES (1)");
            nc.ask(".login admin secret-of-admin");
            nc.ask("SELECT nextval('number')");
            nc.ask("BEGIN");
            assertThat(nc.ask(".login ann secret-of-ann")).contains("a transaction is open");
            nc.ask("ROLLBACK");
            nc.ask(".login ann secret-of-ann");

            try (ConsoleTab tab = new ConsoleTab(api, Login.basicHeader("ann", "secret-of-ann"))) {
                tab.run("PRAGMA query_only = OFF");
                for (String write :
                        List.of("DELETE FROM item", "TRUNCATE item", "SELECT nextval('number')", "DROP TABLE item")) {
                    nc.ask(".continue");
                    assertThat(nc.ask(write)).as(write).contains("SQLState 25006");
                    assertThat(tab.run(write)).as(write).containsExactly("error 25006");
                }
                assertThat(tab.run("SELECT id::text FROM item")).containsExactly("1");
            }
            assertThat(admin.ask("SELECT nextval('number') || '!', (SELECT count(*) FROM item)"))
                    .containsPattern("2! +\\| 1 ");
        }
    }

    @Test
    @Tag("thorough")
    void withoutAQuorumWritesFailAndLevelNoneStillReads(@TempDir Path directory) throws IOException {
        try (LocalCluster cluster = new LocalCluster(directory, 500)) {
            cluster.startAll();
            int leader = cluster.awaitLeader();
            try (ConsoleTab tab = new ConsoleTab(cluster.http(leader))) {
                tab.run("?dialect=postgresql-15", "CREATE TABLE t(price numeric(5, 2))");
                tab.run("INSERT INTO t VALUES (1.5)");
            }
            cluster.stop((leader + 1) % 3);
            cluster.stop((leader + 2) % 3);
            LocalCluster.soon()
                    .until(() ->
                            !cluster.http(leader).raft().get("role").asString().equals("LEADER"));

            try (NcClient nc = cluster.nc(leader)) {
                assertThat(nc.ask("DELETE FROM t")).contains("SQLState 08001", ".continue");
                nc.ask(".consistency none");
                assertThat(nc.ask("SELECT price FROM t")).contains("1.50");
            }
            assertThat(Shell.run(cluster.files.http(leader), List.of(".consistency none", "SELECT price FROM t")))
                    .contains("1.50");
        }
    }

    @Test
    @Tag("thorough")
    void clientThatHangsUpCancelsItsStatement() throws IOException, SQLException {
        migrate(node);
        try (NcClient nc = new NcClient(node.ncPort)) {
            nc.ask("BEGIN");
            nc.ask("UPDATE item SET price = 1");
            nc.type("SELECT count(*) FROM (" + ENDLESS + ") endless");
        }

        assertThat(pipe("UPDATE item SET price = price * 2 RETURNING price;")).contains("-39.80");
    }

    @Test
    @Tag("thorough")
    void firstSessionOfANewClusterNamesTheMissingNodesInALine(@TempDir Path directory) throws IOException {
        try (LocalCluster cluster = new LocalCluster(directory, 200)) {
            cluster.start(0);
            LocalCluster.soon()
                    .untilAsserted(() -> assertThat(
                                    cluster.http(0).raft().get("impediment").asString())
                            .contains("recovery.md"));

            try (NcClient nc = cluster.nc(0)) {
                assertThat(nc.greeting).contains("waiting for node 1, node 2 to create a new cluster.\n");
                assertThat(nc.ask("SELECT 1"))
                        .contains("waiting for node 1, node 2")
                        .doesNotContain("recovery")
                        .hasLineCount(1);
            }
        }
    }
}
