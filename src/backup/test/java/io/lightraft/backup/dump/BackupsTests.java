package io.lightraft.backup.dump;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.backup.dump.Backups.Backup;
import io.lightraft.sql.SingleNode;
import io.lightraft.sql.SqlSession;
import io.lightraft.sql.api.ReadOptions;
import io.lightraft.sql.apply.PlainSqlite;
import io.lightraft.sql.command.Statement;
import io.lightraft.sql.command.StatementResult;
import io.lightraft.sql.text.StatementScanner;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BackupsTests {

    /** A database with a sample of everything that a backup could easily lose. */
    private static final List<String> DATABASE = List.of(
            "CREATE TABLE t(a INTEGER PRIMARY KEY AUTOINCREMENT, \"b \"\"c\" TEXT, d, e AS (a * 2) STORED)",
            "INSERT INTO t VALUES(7, 'it''s' || char(10) || ';', x'00ff'), (9, 'a' || char(0) || 'b', 0.1)",
            "INSERT INTO t VALUES(8, '', 9e999), (1, NULL, 0.5), (2, 'さくらんぼ', 9223372036854775807)",
            "DELETE FROM t WHERE a = 9 AND d IS NULL",
            "CREATE TABLE gaps(x, rowid)",
            "INSERT INTO gaps VALUES(1, 'a'), (2, 'b'), (3, CAST(x'4DFC2773' AS TEXT))",
            "DELETE FROM gaps WHERE x = 2",
            "CREATE TABLE k(a TEXT, b INT, PRIMARY KEY(b, a)) STRICT, WITHOUT ROWID",
            "INSERT INTO k VALUES('x', 2), ('y', 1)",
            "CREATE VIEW v AS SELECT a FROM t -- not a comment to end with\n WHERE a > 1",
            "CREATE TABLE log(x)",
            "CREATE TRIGGER tr AFTER INSERT ON t BEGIN INSERT INTO log VALUES(new.a); END",
            "CREATE INDEX i ON t(d) WHERE d > 0",
            "CREATE VIRTUAL TABLE ft USING fts5(x, content=gaps)",
            "INSERT INTO ft(ft) VALUES('rebuild')",
            "ANALYZE",
            "PRAGMA user_version = 12");

    @TempDir
    Path directory;

    private SingleNode node;
    private SqlSession sql;
    private Backups backups;

    @BeforeEach
    void fill() throws IOException {
        node = new SingleNode(directory, 2);
        sql = new SqlSession(node.database, ReadOptions.DEFAULT);
        DATABASE.forEach(statement -> sql.run(statement));
        backups = new Backups(node.database, node.machine, Files.createDirectory(directory.resolve("copies")));
    }

    @AfterEach
    void close() throws IOException {
        sql.close();
        node.close();
        assertThat(directory.resolve("copies")).as("what is left behind").isEmptyDirectory();
    }

    private String content(Path file) throws SQLException {
        return PlainSqlite.content(file, "table", "shadow");
    }

    @Test
    void theFileIsTheDatabaseWithoutLightraftsOwnTables() throws Exception {
        Path file = directory.resolve("backup.sqlite");
        try (Backup backup = backups.take(ReadOptions.DEFAULT, false);
                OutputStream out = Files.newOutputStream(file)) {
            sql.run("INSERT INTO log VALUES('later')");
            backup.writeTo(out);
            assertThat(backup.bytes()).isEqualTo(Files.size(file));
        }
        sql.run("DELETE FROM log WHERE x = 'later'");

        assertThat(content(file)).isEqualTo(content(node.machine.file()));
        assertThat(Files.readString(file, ISO_8859_1)).doesNotContain("_lightraft");
    }

    @Test
    void aSmallFileHoldsTheSame() throws Exception {
        Path file = directory.resolve("small.sqlite");
        try (Backup usual = backups.take(ReadOptions.DEFAULT, false);
                Backup small = backups.take(ReadOptions.DEFAULT, true);
                OutputStream out = Files.newOutputStream(file)) {
            assertThat(small.bytes()).isLessThan(usual.bytes());
            small.writeTo(out);
        }
        assertThat(content(file)).isEqualTo(content(node.machine.file()));
    }

    @Test
    void theTextMakesTheSameDatabaseInPlainSqlite() throws Exception {
        Path loaded = directory.resolve("loaded.sqlite");
        String text = dump(List.of());
        try (PlainSqlite plain = new PlainSqlite(loaded)) {
            for (String statement : StatementScanner.split(text)) {
                assertThat(plain.result(Statement.of(statement)))
                        .as(statement)
                        .isNotInstanceOf(StatementResult.Failed.class);
            }
        }

        assertThat(text).as("not every sqlite3 knows these").doesNotContain("sqlite_stat4", "sqlite_schema");
        sql.run("DELETE FROM sqlite_stat4");
        assertThat(content(loaded)).as(text).isEqualTo(content(node.machine.file()));
        try (Connection plain = DriverManager.getConnection("jdbc:sqlite:" + loaded);
                ResultSet found =
                        plain.createStatement().executeQuery("SELECT group_concat(_rowid_ || hex(rowid)) FROM gaps")) {
            assertThat(found.getString(1)).as("also text that is no UTF-8").isEqualTo("161,34DFC2773");
        }
    }

    @Test
    void theTextMayBeOfSomeTablesOnly() throws Exception {
        assertThat(dump(List.of("K", "log"))).isEqualTo("""
                PRAGMA foreign_keys=OFF;
                BEGIN TRANSACTION;
                CREATE TABLE k(a TEXT, b INT, PRIMARY KEY(b, a)) STRICT, WITHOUT ROWID;
                INSERT INTO "k" VALUES('y',1);
                INSERT INTO "k" VALUES('x',2);
                CREATE TABLE log(x);
                COMMIT;
                """);
    }

    @Test
    void theTextKeepsRowidsWhateverAColumnCalledRowidHolds() throws Exception {
        sql.run("CREATE TABLE own(rowid)");
        sql.run("INSERT INTO own(oid, rowid) VALUES(7, 1)");
        assertThat(dump(List.of("own"))).contains("INSERT INTO \"own\"(\"_rowid_\",\"rowid\") VALUES(7,1);");
    }

    @Test
    void theTextKeepsEveryHiddenRowid() throws Exception {
        sql.run("CREATE TABLE sqlitefiles(id)");
        sql.run("CREATE TABLE descending(id INTEGER PRIMARY KEY DESC)");
        sql.run("CREATE TABLE pair(id INTEGER, b DEFAULT 0, PRIMARY KEY(id, b))");
        for (String table : List.of("sqlitefiles", "descending", "pair")) {
            sql.run("INSERT INTO " + table + "(rowid, id) VALUES(7, 1)");
            assertThat(dump(List.of(table))).contains("(\"rowid\",\"id\"", "VALUES(7,1");
        }
    }

    private String dump(List<String> tables) throws IOException {
        ByteArrayOutputStream text = new ByteArrayOutputStream();
        try (Backup backup = backups.take(ReadOptions.DEFAULT, false)) {
            backup.writeSqlTo(text, tables);
        }
        return text.toString(UTF_8);
    }
}
