package io.lightraft.cluster.clients;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.lightraft.cli.Commands;
import io.lightraft.cluster.fixture.LocalCluster;
import io.lightraft.cluster.fixture.NcClient;
import io.lightraft.cluster.fixture.NodeProxy;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs {@code lightraft sql} with arguments and scripts, against three nodes. */
class ShellScriptTests {

    private static LocalCluster cluster;

    private record Run(int code, String out, String errors) {}

    @BeforeAll
    static void start() {
        cluster = LocalCluster.shared();
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    @BeforeEach
    void createTable() throws IOException {
        cluster.http(0).run("DROP TABLE IF EXISTS t", "CREATE TABLE t(id INTEGER PRIMARY KEY, a)");
    }

    private static Run sql(String... arguments) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        ByteArrayOutputStream errors = new ByteArrayOutputStream();
        String[] all = Stream.concat(
                        Stream.of("sql", "--lightraft.config=" + cluster.files.toml(), "--format=csv", "--no-headers"),
                        Stream.of(arguments))
                .toArray(String[]::new);
        int code = Commands.run(new PrintStream(out), new PrintStream(errors), name -> null, all);
        return new Run(code, out.toString(UTF_8), errors.toString(UTF_8));
    }

    /** Sends a script on standard input. Each part is made once the shell has run those before it. */
    private static Run script(String url, List<Callable<String>> parts) {
        Iterator<Callable<String>> rest = parts.iterator();
        InputStream before = System.in;
        System.setIn(new ByteArrayInputStream(new byte[0]) {
            @Override
            public synchronized int read(byte[] bytes, int offset, int length) {
                try {
                    buf = rest.hasNext() ? rest.next().call().getBytes(UTF_8) : new byte[0];
                } catch (Exception e) {
                    throw new AssertionError(e);
                }
                pos = 0;
                count = buf.length;
                return super.read(bytes, offset, length);
            }
        });
        try {
            return sql(url);
        } finally {
            System.setIn(before);
        }
    }

    private static Run script(String text) {
        return script(url(0), List.of(() -> text));
    }

    private static String url(int node) {
        return "127.0.0.1:" + cluster.files.http(node);
    }

    private static List<String> rows() throws IOException {
        return cluster.http(cluster.awaitLeader()).rows("SELECT a FROM t ORDER BY id");
    }

    @Test
    void printsNothingButTheRows() {
        assertThat(sql(
                        "INSERT INTO t(a) VALUES('Zoë'), (-9e999), (x'00'), (NULL), (0.1)",
                        "SELECT a FROM t",
                        "--exact"))
                .isEqualTo(new Run(0, "Zoë\n-Inf\nX'00'\n\n0.1\n", ""));
        assertThat(sql("SELECT 1 AS a", "--format=json")).isEqualTo(new Run(0, "[{\"a\":1}]\n", ""));
        assertThat(sql("SELECT '007'", "--format=excel").out).isEqualTo("\uFEFF'007\r\n");
        assertThat(sql("SELECT 1", "--format=xml").errors).contains("Unknown format");
    }

    @Test
    void answersAsNcDoes() throws IOException {
        List<String> lines = List.of(
                "PRAGMA foreign_keys;",
                "PRAGMA recursive_triggers = on;",
                "CREATE TRIGGER x AFTER INSERT ON t BEGIN SELECT 1; END;",
                "SAVEPOINT s;",
                ".parameter set :a 1.5",
                "INSERT INTO t(a) VALUES(:a) RETURNING id, a;",
                "UPDATE t SET a = 'さ' || changes() || last_insert_rowid();",
                "RELEASE s;",
                "SELECT * FROM t;",
                "SELECT name FROM sqlite_schema WHERE tbl_name = 't';",
                ".schema t");
        StringBuilder overNc = new StringBuilder();
        try (NcClient nc = cluster.nc(0)) {
            for (String line : lines) {
                overNc.append(nc.ask(line));
            }
        }
        createTable();
        assertThat(script(".mode table\n.headers on\n" + String.join("\n", lines)))
                .isEqualTo(new Run(0, overNc.toString(), ""));
        assertThat(sql(".nodes", ".status").out).contains(url(2), "ready,yes");
    }

    @Test
    void stopsAtTheFirstError() throws IOException {
        String script = "INSERT INTO t VALUES(1, 'a');\nINSERT INTO t VALUES(1, 'b');\nINSERT INTO t VALUES(2, 'c');\n";
        assertThat(script(script)).isEqualTo(new Run(1, "", "Error: UNIQUE constraint failed: t.id (line 2)\n"));
        assertThat(rows()).containsExactly("a");

        assertThat(script(".bail off\n" + script).code).isEqualTo(1);
        assertThat(rows()).containsExactly("a", "c");
        assertThat(sql(".exit 3", "DELETE FROM t").code).isEqualTo(3);
    }

    @Test
    void aScriptThatWasCutShortChangesNothing() throws IOException {
        assertThat(script("INSERT INTO t(a) VALUES('kept')").code).isZero();
        for (String cut : List.of("DELETE FROM t\n", "BEGIN; DELETE FROM t;", "UPDATE t SET a = 1", "/* DELETE")) {
            assertThat(script(cut).code).as(cut).isEqualTo(1);
        }
        assertThat(rows()).containsExactly("kept");
    }

    @Test
    void writesAndReadsTheClientsFiles(@TempDir Path files) throws IOException {
        Path dump = files.resolve("my dump.sql");
        Run run = sql(
                "INSERT INTO t(a) VALUES('ü')",
                ".once --bom " + files.resolve("once.csv"),
                "SELECT a FROM t; SELECT 'screen'",
                ".output '" + dump + "'",
                ".dump t",
                ".output",
                ".backup " + files.resolve("copy.db"),
                "DROP TABLE t",
                ".read '" + dump + "'",
                "SELECT a FROM t");
        assertThat(run).isEqualTo(new Run(0, "screen\nü\n", ""));
        assertThat(files.resolve("once.csv")).content(UTF_8).isEqualTo("\uFEFFü\n");
        for (Path file : List.of(files.resolve("once.csv"), dump)) {
            assertThat(Files.getPosixFilePermissions(file)).isEqualTo(PosixFilePermissions.fromString("rw-------"));
        }
        assertThat(files.resolve("copy.db"))
                .content(StandardCharsets.ISO_8859_1)
                .startsWith("SQLite format 3");
    }

    @Test
    void importsAsSqlite3DoesButNotWithinATransaction(@TempDir Path files) throws IOException {
        Path titled = Files.writeString(files.resolve("titled.txt"), "Report\n1,x\n");
        Path piped = Files.writeString(files.resolve("piped.txt"), "2|b,c\n");
        assertThat(sql("BEGIN", ".import " + piped + " t").errors).contains("can't be part of a transaction");
        assertThat(sql(".import --nope a t").errors).contains("--nope", "Usage: .import");
        Run run = sql(".import --csv --skip 1 " + titled + " t", ".separator |", ".import " + piped + " t");
        assertThat(run.code).as(run.errors).isZero();
        assertThat(rows()).containsExactly("x", "b,c");
    }

    @Test
    void importClosesItsConnection(@TempDir Path files) throws IOException {
        Path file = Files.writeString(files.resolve("rows.csv"), "id,a\n1,x\n");
        try (NodeProxy proxy = new NodeProxy(() -> cluster.files.http(0))) {
            Run run = sql(proxy.address(), ".import " + file + " t");

            assertThat(run.code).as(run.errors).isZero();
            await().until(() -> !proxy.hasOpenConnections());
        }
    }

    @Test
    void importFollowsTheSessionAndGuessesNothingThatWasSaid(@TempDir Path files) throws IOException {
        Path file = Files.writeString(files.resolve("rows.txt"), "id,a\n1,a\n2,b|c\n");
        Path barred = Files.writeString(files.resolve("barred.txt"), "p|q\nr|s\n");
        sql("CREATE TABLE child(id, a REFERENCES t)");
        assertThat(sql("PRAGMA query_only = ON", ".import " + file + " t").errors)
                .contains("query_only");
        assertThat(sql("PRAGMA foreign_keys = ON", ".import " + file + " child").errors)
                .contains("FOREIGN KEY");
        assertThat(sql(".import --dry-run " + file + " t").out).contains("Would import 2 rows", "2, 'b|c'");
        assertThat(rows()).isEmpty();

        sql(".import --csv --skip 1 " + file + " t");
        Run run =
                sql(".import --csv " + barred + " one", ".mode csv", ".import " + barred + " one", "SELECT * FROM one");
        sql("DROP TABLE child", "DROP TABLE one");

        assertThat(rows()).containsExactly("a", "b|c");
        assertThat(run.out).isEqualTo("r|s\nr|s\n");
    }

    @Test
    void noWriteFollowsAFileCommandThatFailed(@TempDir Path files) throws IOException {
        Path loop = files.resolve("loop.sql");
        Files.writeString(loop, ".read " + loop);
        Path bad = Files.writeString(files.resolve("bad.sql"), "SELECT 1;\nSELECT nope;\nDROP TABLE t;");
        String missing = files.resolve("no/file").toString();
        for (String command : List.of(
                ".backup " + missing,
                ".output " + missing,
                ".once |cat",
                ".read " + missing,
                ".read " + loop,
                ".read " + bad,
                ".import " + missing + " t",
                ".dump nosuch",
                ".shell true")) {
            assertThat(sql(command, "DROP TABLE t").code).as(command).isEqualTo(1);
        }
        assertThat(sql(".read " + bad).errors).contains("line 2 of " + bad);
        if (Files.exists(Path.of("/dev/full"))) {
            assertThat(sql(".once /dev/full", "SELECT 1; DROP TABLE t").errors).contains("cannot write");
        }
        assertThat(rows()).isEmpty();
    }

    @Test
    void onceWithAKeyWritesOnce() throws IOException {
        String write = ".once order-1 INSERT INTO t(a) VALUES('a');";
        assertThat(sql(write, write).code).isZero();
        assertThat(rows()).containsExactly("a");
    }

    @Test
    void aWriteWhoseAnswerIsLostIsNotRepeated() throws IOException {
        try (NodeProxy proxy = new NodeProxy(() -> cluster.files.http(0))) {
            proxy.rewritesRequests = request -> {
                if (request.contains("'lost'")) {
                    proxy.frozen = true;
                    new Thread(() -> {
                                await().until(() -> !rows().isEmpty());
                                proxy.disconnectClients();
                                proxy.frozen = false;
                            })
                            .start();
                }
                return request;
            };
            Run run = script(
                    proxy.address(),
                    List.of(
                            () -> ".bail auto\nINSERT INTO t(a) VALUES('lost');\n",
                            () -> "INSERT INTO t(a) VALUES('dependent');\n"));
            assertThat(run.code).isEqualTo(1);
            assertThat(run.errors).contains("outcome unknown", "not run");
        }
        assertThat(rows()).containsExactly("lost");
    }

    @Test
    @Tag("thorough")
    void continuesOnAnotherNodeInPostgresqlsSqlToo() throws IOException {
        int follower = (cluster.awaitLeader() + 1) % 3;
        try {
            Run run = script(url(follower), List.of(() -> """
                    .bail auto
                    .dialect postgresql-15
                    SET TIME ZONE 'Asia/Tokyo';
                    BEGIN;
                    INSERT INTO t(a) VALUES('lost');
                    """, () -> {
                cluster.stop(follower);
                return """
                        INSERT INTO t(a) VALUES('rest');
                        .continue
                        INSERT INTO t(a) VALUES('rest');
                        COMMIT;
                        .continue
                        SHOW TIME ZONE;
                        INSERT INTO t(a) VALUES($$after$$);
                        """;
            }));
            // It is 08001 if the driver has noticed the closed socket before it sends the statement.
            assertThat(run.errors).containsPattern("SQLState (40001|08001)").contains("Connected to");
            assertThat(run.out).isEqualTo("Asia/Tokyo\n");
            assertThat(rows()).containsExactly("after");
        } finally {
            cluster.startAll();
            cluster.awaitLeader();
        }
    }

    @Test
    @Tag("thorough")
    void continuesOnAnotherNodeWithoutTheRestOfALostTransaction() throws IOException {
        int follower = (cluster.awaitLeader() + 1) % 3;
        try {
            Run run = script(
                    url(follower),
                    List.of(
                            () -> ".bail auto\nPRAGMA foreign_keys=on; INSERT INTO t VALUES(7, 'before');\n"
                                    + "BEGIN; SELECT 1 FROM t WHERE 0;\n",
                            () -> {
                                cluster.stop(follower);
                                return """
                                .tables
                                .continue
                                SAVEPOINT s;
                                .continue
                                INSERT INTO t(a) VALUES('rest');
                                COMMIT;
                                .continue
                                PRAGMA foreign_keys;
                                INSERT INTO t(a) VALUES(last_insert_rowid());
                                """;
                            }));
            assertThat(run.errors).contains("Connected to", "transaction was rolled back");
            assertThat(run.out).isEqualTo("1\n");
            assertThat(rows()).containsExactly("before", "7");
        } finally {
            cluster.startAll();
            cluster.awaitLeader();
        }
    }
}
