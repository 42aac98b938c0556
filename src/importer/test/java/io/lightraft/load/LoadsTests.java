package io.lightraft.load;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.lightraft.load.Loads.ReceivedDatabase;
import io.lightraft.node.api.ReplicaException;
import io.lightraft.sql.Session;
import io.lightraft.sql.SingleNode;
import io.lightraft.sql.SqlSession;
import io.lightraft.sql.api.ReadLevel;
import io.lightraft.sql.api.ReadOptions;
import io.lightraft.sql.api.SqlFailure;
import io.lightraft.sql.apply.PlainSqlite;
import io.lightraft.sql.apply.SqliteStateMachine;
import io.lightraft.sql.command.StatementResult.Changed;
import io.lightraft.sql.connection.ClusterLimits;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.zip.GZIPOutputStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LoadsTests {

    @TempDir
    Path directory;

    private SingleNode node;
    private SqlSession sql;
    private Loads loads;

    @BeforeEach
    void open() throws IOException {
        node = new SingleNode(directory, 2);
        sql = new SqlSession(node.database, ReadOptions.DEFAULT);
        loads = new Loads(
                node.database,
                node.machine,
                Files.createDirectory(directory.resolve("received")),
                new DiskSpaceOnNodes(List::of));
    }

    /** A node that was down in the meantime and applies the whole log in one batch must reach the same state. */
    @AfterEach
    void close() throws Exception {
        sql.close();
        node.close();
        assertThat(directory.resolve("received")).as("what is left behind").isEmptyDirectory();
        assertThat(node.machine.file().getParent().toFile().listFiles())
                .containsExactly(node.machine.file().toFile());
        Path later = directory.resolve("later.sqlite");
        try (SqliteStateMachine other = SqliteStateMachine.open(later, ClusterLimits.DEFAULT)) {
            other.apply(node.committed);
            assertThat(other.runningHash()).isEqualTo(node.machine.runningHash());
        }
        assertThat(content(later)).isEqualTo(content(node.machine.file()));
    }

    private static String content(Path file) throws SQLException {
        return PlainSqlite.content(file, "table", "shadow");
    }

    private Path file(String... statements) throws SQLException {
        Path file = directory.resolve("app.sqlite");
        try (Connection plain = DriverManager.getConnection("jdbc:sqlite:" + file)) {
            for (String sql : statements) {
                try (java.sql.Statement statement = plain.createStatement()) {
                    statement.execute(sql);
                }
            }
        }
        return file;
    }

    private @Nullable Changed load(InputStream content, boolean replace) throws IOException {
        try (ReceivedDatabase received = loads.receive(content, -1)) {
            return received.load(new Session(), replace, ReadOptions.DEFAULT).orElse(null);
        }
    }

    private @Nullable Changed load(String text) throws IOException {
        return load(new ByteArrayInputStream(text.getBytes(UTF_8)), false);
    }

    private void load(Path file, boolean replace) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            load(in, replace);
        }
    }

    @Test
    void aFileOfSqlitesBecomesTheDatabase() throws Exception {
        Path file = file(
                "PRAGMA page_size = 1024",
                "PRAGMA journal_mode = WAL",
                "CREATE TABLE t(a INTEGER PRIMARY KEY, b)",
                "WITH RECURSIVE r(n) AS (VALUES(1) UNION ALL SELECT n + 1 FROM r LIMIT 3000)"
                        + " INSERT INTO t SELECT n, randomblob(1000) FROM r", // incompressible
                "CREATE VIRTUAL TABLE ft USING fts5(x)",
                "INSERT INTO ft VALUES('some words')",
                "PRAGMA user_version = 3");
        String expected = content(file);

        load(file, false);

        assertThat(node.committed.size()).as("entries").isGreaterThan(3);
        assertThat(content(node.machine.file())).isEqualTo(expected);
        assertThat(sql.rows("SELECT count(*), max(a) FROM t")).containsExactly(List.of(3000L, 3000L));
        assertThat(sql.run("INSERT INTO t(b) VALUES(1)")).isEqualTo(new Changed(1, 3001));
    }

    @Test
    void aPackedFileThatIsDamagedIsRefused() throws Exception {
        ByteArrayOutputStream packed = new ByteArrayOutputStream();
        try (GZIPOutputStream gzip = new GZIPOutputStream(packed)) {
            gzip.write("CREATE TABLE t(a);".getBytes(UTF_8));
        }
        byte[] cutShort = Arrays.copyOf(packed.toByteArray(), packed.size() - 9);
        byte[] none = {0x1f, (byte) 0x8b, 'x'};
        for (byte[] damaged : List.of(cutShort, none)) {
            assertThatThrownBy(() -> load(new ByteArrayInputStream(damaged), true))
                    .isInstanceOf(ReplicaException.Rejected.class)
                    .hasMessageStartingWith("the gzip file is damaged or truncated");
        }
    }

    @Test
    void whatLightraftKeepsStaysAsItWas() throws Exception {
        sql.run("CREATE TABLE old(a)");
        sql.run("INSERT INTO old VALUES(1), (2)");
        Path copy = directory.resolve("copy.sqlite");
        sql.run("CREATE TABLE copied(a)");
        node.machine.copyTo(copy); // the copy has older Lightraft tables
        sql.run("DROP TABLE copied");
        node.database.commands().register("user/ann", "{}", Duration.ofSeconds(10));

        load(copy, true);

        assertThat(sql.rows("SELECT name FROM sqlite_schema")).containsExactly(List.of("old"), List.of("copied"));
        assertThat(node.machine.registry()).containsKey("user/ann");
        assertThat(sql.rows("SELECT count(*) FROM old")).containsExactly(List.of(2L));
    }

    @Test
    void tablesAreGivenUpOnlyForReplace() throws Exception {
        sql.run("CREATE TABLE old(a)");
        Path file = file("CREATE TABLE t(a)");

        assertThatThrownBy(() -> load(file, false))
                .isInstanceOf(ReplicaException.Rejected.class)
                .hasMessageContainingAll("the database has tables", "Nothing was changed", "--replace");
        assertThat(sql.rows("SELECT name FROM sqlite_schema")).containsExactly(List.of("old"));

        load(file, true);
        assertThat(sql.rows("SELECT name FROM sqlite_schema")).containsExactly(List.of("t"));
    }

    /** The replaced schema may say "main", but that names the other database while both are open. */
    @Test
    void whatIsGivenUpMayNameItsOwnSchema() throws Exception {
        sql.run("CREATE TABLE main.old(a)");
        sql.run("CREATE VIEW seen AS SELECT * FROM main.old");
        sql.run("CREATE TRIGGER tr AFTER INSERT ON old BEGIN UPDATE old SET a = 1 FROM main.seen; END");

        load(file("CREATE TABLE t(a)"), true);
        assertThat(sql.rows("SELECT name FROM sqlite_schema")).containsExactly(List.of("t"));
    }

    /** All nodes decide at the same position in the log whether the database has tables. */
    @Test
    void aTableThatCameMeanwhileStays() throws Exception {
        Path file = file("CREATE TABLE t(a)");
        node.commitElsewhere("CREATE TABLE first(a)");
        ReadOptions notYetSeen = new ReadOptions(ReadLevel.NONE, null, Duration.ofSeconds(10));

        try (ReceivedDatabase received = loads.receive(Files.newInputStream(file), -1)) {
            assertThatThrownBy(() -> received.load(new Session(), false, notYetSeen))
                    .isInstanceOf(ReplicaException.Rejected.class)
                    .hasMessageStartingWith("the database has tables. Nothing was changed");
        }
        assertThat(sql.rows("SELECT name FROM sqlite_schema")).containsExactly(List.of("first"));
    }

    @Test
    void aTextIsRunByPlainSqliteFirst() throws Exception {
        ByteArrayOutputStream packed = new ByteArrayOutputStream();
        try (GZIPOutputStream out = new GZIPOutputStream(packed)) {
            out.write("""
                    PRAGMA foreign_keys=OFF;
                    BEGIN TRANSACTION;
                    CREATE TABLE "größe"(a, b DEFAULT (random()));
                    INSERT INTO "größe"(a) VALUES('x;
                    --y'),(2); -- two
                    /* ; */ CREATE TABLE _lightraft_state(a);
                    COMMIT;
                    """.getBytes(UTF_8));
        }

        assertThat(load(new ByteArrayInputStream(packed.toByteArray()), false)).isEqualTo(new Changed(2, 2));

        assertThat(sql.rows("SELECT a FROM größe")).containsExactly(List.of("x;\n--y"), List.of(2L));
        assertThat(node.committed).hasSize(1);
    }

    @Test
    void whatIsCancelledOnItsWayChangesNothing() throws Exception {
        Path file = file("CREATE TABLE t AS SELECT randomblob(5000000) AS a");
        Session session = new Session();
        node.onProposal = session::cancel;
        try (ReceivedDatabase received = loads.receive(Files.newInputStream(file), -1)) {
            assertThatThrownBy(() -> received.load(session, true, ReadOptions.DEFAULT))
                    .hasMessage("the load was cancelled. Nothing was changed.");
        }
        assertThat(sql.rows("SELECT name FROM sqlite_schema")).isEmpty();
    }

    /** A script's times are in UTC, whatever the machine's zone. It may also store 'now' in an indexed date. */
    @Test
    void aTextHasTheTimeOfTheCluster() throws Exception {
        load("""
                CREATE TABLE t(a DEFAULT (datetime('now', 'localtime')), b DEFAULT (datetime('now')), c DEFAULT (random()));
                CREATE INDEX i ON t(date(a));
                INSERT INTO t DEFAULT VALUES;
                INSERT INTO t(a) VALUES('now');
                """);

        assertThat(sql.rows(
                        "SELECT a = b, b BETWEEN datetime('now', '-1 hour') AND datetime('now'), c = 0 FROM t LIMIT 1"))
                .containsExactly(List.of(1L, 1L, 0L));
        assertThat(sql.rows("SELECT count(DISTINCT c) FROM t")).containsExactly(List.of(2L));
        sql.run("DROP INDEX i"); // plain SQLite can't read this index
    }

    /** The first line of the recovered script is a dot command of sqlite3, and has no semicolon. */
    @Test
    void whatSqlite3RecoversIsLoaded() throws Exception {
        String recovered = """
                .dbconfig defensive off
                BEGIN;
                PRAGMA writable_schema = on;
                CREATE TABLE t(a);
                INSERT OR IGNORE INTO %s(_rowid_, a) VALUES(1, '
                .dbconfig');
                PRAGMA writable_schema = off;
                COMMIT;
                """;

        assertMistake(recovered.formatted("u"), "no such table: u (line 5)");
        load(recovered.formatted("t"));

        assertThat(sql.rows("SELECT a FROM t")).containsExactly(List.of("\n.dbconfig"));
    }

    @Test
    void aTextIsAddedToTablesThatAreThereAllOrNothing() throws Exception {
        sql.run("CREATE TABLE t(a INTEGER PRIMARY KEY, b REFERENCES t)");
        String dump = "PRAGMA foreign_keys=ON;BEGIN;INSERT INTO t VALUES(1, NULL);COMMIT;\nINSERT INTO t VALUES(2, %s)";

        assertThatThrownBy(() -> load(dump.formatted("7")))
                .isInstanceOf(SqlFailure.class)
                .hasMessage("FOREIGN KEY constraint failed (line 2). Nothing was changed.");
        assertThat(sql.rows("SELECT * FROM t")).isEmpty();

        assertThat(load(dump.formatted("1"))).isEqualTo(new Changed(1, 2));
        assertThat(sql.rows("SELECT a FROM t")).containsExactly(List.of(1L), List.of(2L));
    }

    @Test
    void aTextSetsForeignKeysBehindAPragmaThatOnlyReads() throws Exception {
        sql.run("CREATE TABLE p(id INTEGER PRIMARY KEY)");
        sql.run("CREATE TABLE c(p REFERENCES p ON DELETE CASCADE)");
        sql.run("INSERT INTO p VALUES(1), (2)");
        sql.run("INSERT INTO c VALUES(1), (2)");

        load("PRAGMA journal_mode=WAL; PRAGMA foreign_keys=ON; DELETE FROM p WHERE id = 2;");

        assertThat(sql.rows("SELECT p FROM c")).containsExactly(List.of(1L));
    }

    @Test
    void aLongTextIsOneTransactionAsWell() throws Exception {
        sql.run("CREATE TABLE t(a UNIQUE)");
        StringBuilder text = new StringBuilder();
        for (int i = 0; i < 2500; i++) {
            text.append("INSERT INTO t VALUES(").append(i).append(");\n");
        }
        assertThatThrownBy(() -> load(text + "INSERT INTO t VALUES(7);"))
                .hasMessage("UNIQUE constraint failed: t.a (line 2501). Nothing was changed.");
        assertThat(sql.rows("SELECT count(*) FROM t")).containsExactly(List.of(0L));

        load(text.toString());
        assertThat(sql.rows("SELECT count(*) FROM t")).containsExactly(List.of(2500L));
    }

    @Test
    void aMistakeInATextIsToldWithItsLine() {
        assertMistake(
                "\n\nCREATE TABLE t(a);\nINSERT INTO u VALUES(1);", "no such table: u (line 4). Nothing was changed.");
        assertMistake(
                "BEGIN;CREATE TABLE t(a);",
                "the last transaction has no COMMIT: the script may be truncated (line 1).");
        assertMistake(
                "BEGIN;CREATE TABLE t(a);\nROLLBACK; -- due to errors",
                "ROLLBACK is not allowed in a script that is loaded (line 2)");
        assertMistake("CREATE TABLE t(a);\nATTACH 'x' AS y;", "ATTACH is not available");
        assertMistake("CREATE TABLE t(a);\nINSERT INTO t VALUES('", "unrecognized token: \"'\" (line 2)");
        assertThat(node.committed).isEmpty();
    }

    private void assertMistake(String text, String message) {
        assertThatThrownBy(() -> load(text)).isInstanceOf(SqlFailure.class).hasMessageStartingWith(message);
    }

    /** The registry holds the password hashes. */
    @Test
    void aFileBringsNoViewOfTheRegistry() throws Exception {
        assertRefused(
                file("CREATE VIEW v AS SELECT * FROM '_lightraft_registry'"), "_lightraft_registry, which is reserved");
    }

    @Test
    void aFileThatNoNodeCouldOpenIsRefused() throws Exception {
        Path file = file("PRAGMA encoding = 'UTF-16'", "CREATE TABLE t(a)");
        assertRefused(file, "UTF-16 databases are not supported");
        Files.delete(file);

        file("CREATE TABLE t(a)", "CREATE INDEX i ON t(a)", "INSERT INTO t VALUES(1), (2)");
        byte[] bytes = Files.readAllBytes(file);
        assertRefused(Files.write(file, Arrays.copyOf(bytes, bytes.length - 4096)), "malformed");

        assertRefused(
                Files.write(file, Arrays.copyOf("SQLite format 3\0 and so on".getBytes(UTF_8), 4096)),
                "file is not a database");
        assertThat(node.committed).isEmpty();
    }

    private void assertRefused(Path file, String why) {
        assertThatThrownBy(() -> load(file, false))
                .isInstanceOf(ReplicaException.Rejected.class)
                .hasMessageStartingWith("the SQLite file can't be loaded: ")
                .hasMessageContaining(why)
                .hasMessageEndingWith(". Nothing was changed.");
    }

    /**
     * SQLite lets a view read values that differ between nodes. A cluster would refuse to create such a view, but a
     * loaded file can contain one.
     */
    @Test
    void aWriteCanNotUseAViewThatTellsOfTheNode() throws Exception {
        Path file = directory.resolve("app.sqlite");
        try (Connection plain = DriverManager.getConnection("jdbc:sqlite:" + file)) {
            for (String made : List.of(
                    "CREATE TABLE history(size, pages)",
                    "CREATE VIEW pages AS SELECT page_count FROM pragma_page_count",
                    "CREATE VIEW twice AS SELECT 2 * page_count AS n FROM pages",
                    "CREATE VIEW harmless AS SELECT 1 AS pages")) {
                plain.createStatement().execute(made);
            }
        }
        try (ReceivedDatabase received = loads.receive(Files.newInputStream(file), -1)) {
            received.load(new Session(), true, ReadOptions.DEFAULT);
        }
        for (String write : List.of(
                "INSERT INTO history(pages) SELECT page_count FROM pages",
                "UPDATE history SET pages = (SELECT n FROM twice)",
                "CREATE TABLE copied AS SELECT * FROM \"Pages\"")) {
            assertThatThrownBy(() -> sql.run(write)).as(write).hasMessageContaining("can't be used in a write");
        }
        sql.run("INSERT INTO history(pages) SELECT pages FROM harmless");
        sql.run("CREATE TABLE t(a)");
        assertThatThrownBy(() -> {
                    sql.run(
                            "CREATE TRIGGER x AFTER INSERT ON t BEGIN INSERT INTO history(pages) SELECT page_count FROM pages; END");
                    sql.run("INSERT INTO t VALUES(1)");
                })
                .hasMessageContaining("can't be used in a write");
        assertThat(sql.rows("SELECT count(*) FROM history, twice")).isEqualTo(List.of(List.of(1L)));
    }
}
