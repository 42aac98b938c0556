package io.lightraft.sql.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.sql.apply.PlainSqlite;
import io.lightraft.sql.command.Statement;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The leader rewrites the INSERTs of a concurrent transaction. One that is alone must not be able to tell. */
class LoneTransactionTests {

    private static final String USUAL = "CREATE TABLE t(id INTEGER PRIMARY KEY, v UNIQUE)";

    /** Forms for which a rowid is reserved, if t is an ordinary table with the columns id and v. */
    private static final List<Statement> RESERVING = List.of(
            sql("INSERT INTO t(v) VALUES('a')"),
            sql("INSERT INTO t VALUES(NULL, 'b')"),
            sql("INSERT INTO t(v, id) VALUES('c', null)"),
            sql("INSERT INTO t DEFAULT VALUES"),
            sql("INSERT INTO t DEFAULT VALUES RETURNING *, _rowid_"),
            sql("insert into T(V)values('d')returning(ID)"),
            sql("INSERT OR ABORT INTO main.t AS x(v) VALUES('e') RETURNING id + 1, v AS w"),
            sql("INSERT OR FAIL INTO \"main\".[t] AS \"x\" VALUES(NULL, 'f');"),
            sql("INSERT INTO 't'('v', `id`) VALUES('g', NULL)"),
            sql("/* ( */ INSERT -- INTO\n INTO t /* ? */ (v -- )\n) VALUES /**/ ('h),(' -- ,\n) -- end"),
            sql("INSERT INTO t VALUES(NULL -- key\n, 'i') /* open"),
            sql("INSERT INTO t VALUES(nullif(1, 1), (SELECT count(*) FROM t))"),
            sql("INSERT INTO t VALUES((SELECT 20 WHERE 0), last_insert_rowid() || ' ' || changes())"),
            sql("INSERT INTO t VALUES(20 + 1, 'j')"),
            sql("INSERT INTO t VALUES('30', 'k')"),
            sql("INSERT INTO t VALUES(31.0, 'l')"),
            sql("INSERT INTO t VALUES(-7, 'm')"),
            sql("INSERT INTO t(v) VALUES(?)", "n"),
            sql("INSERT INTO t VALUES(?, ?)", null, "o"),
            sql("INSERT INTO t VALUES(?, ?)", 40L, "p"),
            sql("INSERT INTO t(v, id) VALUES(? || ?, ? + ?) RETURNING ?, id", "q", "r", null, 1L, "s"),
            sql("INSERT INTO t(v) VALUES(?) RETURNING ?, id", "t", "u"),
            sql("INSERT INTO t VALUES(?2, ?1)", "v", null),
            sql("INSERT INTO t(v) VALUES(?2 || ?) RETURNING ?1", "w", "x", "y"),
            new Statement("INSERT INTO t(v) VALUES(:v || @v || $v)", List.of(), Map.of("v", "z")),
            new Statement("INSERT INTO t VALUES(:id, ?)", List.of("A"), Collections.singletonMap("id", null)),
            new Statement("INSERT INTO t VALUES(:id, 'B')", List.of(), Map.of("id", 50L)),
            new Statement("INSERT INTO t(v) VALUES(?)", List.of("C"), Map.of("unused", 1L)),
            sql("INSERT INTO t(v) VALUES('a')"),
            sql("INSERT INTO t VALUES('text', 'D')"),
            sql("INSERT INTO t VALUES(1.5, 'E')"),
            sql("INSERT INTO t(v) VALUES(?)"),
            sql("INSERT INTO t(v) VALUES(?)", "F", "G"),
            sql("INSERT INTO t(v) VALUES('H')", 1L),
            sql("INSERT INTO t(v) VALUES(:missing)"),
            sql("INSERT INTO t(missing) VALUES(1)"),
            sql("INSERT INTO t(v) VALUES(missing)"),
            sql("INSERT INTO t VALUES(count(*), 1)"),
            sql("INSERT INTO t VALUES((1, 2), 1)"),
            sql("INSERT INTO t VALUES(DEFAULT, 1)"),
            sql("INSERT INTO t VALUES(SELECT NULL, 'J')"),
            sql("INSERT INTO t VALUES(NULL NULL, 'L')"),
            sql("INSERT INTO t(v) VALUES(1) RETURNING"),
            sql("INSERT INTO t(v, v) VALUES('M', 'N')"),
            sql("INSERT INTO t(v) VALUES(abs(-9223372036854775807 - 1))"),
            sql("INSERT INTO t(rowid, v) VALUES(NULL, 'O')"),
            sql("INSERT INTO t(v, OID) VALUES('P', 60)"),
            sql("DELETE FROM t WHERE v IN ('P', 'O')"),
            sql("INSERT INTO t(v) VALUES('Q')"));

    /** Forms that may take the write lock, so each gets a transaction of its own. */
    private static final List<Statement> OTHERS = List.of(
            sql("INSERT INTO t(v) VALUES(101), (102)"),
            sql("INSERT INTO t VALUES(NULL, 103), (200, 104)"),
            sql("INSERT INTO t(v) SELECT 105"),
            sql("INSERT INTO t(v) VALUES(106) UNION ALL SELECT 107"),
            sql("WITH n(i) AS (VALUES(108)) INSERT INTO t(v) VALUES((SELECT i FROM n))"),
            sql("REPLACE INTO t(v) VALUES(101)"),
            sql("INSERT OR IGNORE INTO t(v) VALUES(102)"),
            sql("INSERT INTO t(v) VALUES(103) ON CONFLICT DO UPDATE SET v = 109 RETURNING id"),
            sql("INSERT INTO t(id, rowid, v) VALUES(NULL, 300, 110)"),
            sql("INSERT INTO t VALUES(111)"),
            sql("INSERT INTO t VALUES(NULL, 112, 113)"),
            sql("INSERT INTO t(v) VALUES(114, 115)"),
            sql("INSERT INTO t(v) DEFAULT VALUES"),
            sql("INSERT INTO t(v) VALUES()"),
            sql("INSERT INTO t VALUES(DISTINCT NULL, 'I')"),
            sql("INSERT INTO t VALUES(*, 'K')"),
            sql("INSERT INTO t(v) VALUES(1 +)"),
            sql("INSERT INTO t() VALUES(116)"),
            sql("INSERT INTO t(v) VALUES(117"),
            sql("INSERT INTO temp.t(v) VALUES(118)"),
            sql("INSERT INTO nowhere.t(v) VALUES(119)"));

    @TempDir
    static Path directory;

    private static ScriptedLeader leader;
    private static PlainSession plain;

    private final SoftAssertions softly = new SoftAssertions();
    private final Client client = leader.client();

    @BeforeAll
    static void open() throws SQLException {
        leader = new ScriptedLeader(directory.resolve("leader.sqlite"));
        leader.create();
        plain = new PlainSession(directory.resolve("plain.sqlite"));
    }

    @AfterAll
    static void close() throws SQLException {
        plain.close();
        leader.close();
    }

    private static Statement sql(String sql, @Nullable Object... values) {
        return new Statement(sql, Arrays.asList(values), Map.of());
    }

    @Tag("thorough")
    @ParameterizedTest
    @ValueSource(
            strings = {
                USUAL,
                "CREATE TABLE t(id INTEGER PRIMARY KEY AUTOINCREMENT, v UNIQUE)",
                "CREATE TABLE t(id, v UNIQUE)",
                "CREATE TABLE t(id INT PRIMARY KEY, v)",
                "CREATE TABLE t(id INTEGER PRIMARY KEY DESC, v)",
                "CREATE TABLE t(id INTEGER NOT NULL DEFAULT 5, v DEFAULT 6, PRIMARY KEY(id DESC), CHECK(id != 3))",
                "CREATE TABLE t(id INTEGER PRIMARY KEY, v TEXT) STRICT",
                "CREATE TABLE t(g AS (id * 2), id INTEGER PRIMARY KEY, s AS (id || v) STORED, v)",
                "CREATE TABLE \"T\"(\"ID\" INTEGER PRIMARY KEY, v REFERENCES t)",
                "CREATE TABLE t(id, v, rowid DEFAULT 'own')",
                "CREATE TABLE t(id, v, rowid AS (1), _rowid_ AS (2), oid AS (3))",
                "CREATE TABLE t(id INTEGER PRIMARY KEY, v) WITHOUT ROWID",
                "CREATE TABLE t(id INTEGER PRIMARY KEY ON CONFLICT REPLACE, v UNIQUE ON CONFLICT IGNORE)",
                USUAL + "\nINSERT INTO t VALUES(-3, 'negative')",
                "CREATE TABLE t(id INTEGER PRIMARY KEY AUTOINCREMENT, v)\nINSERT INTO t VALUES(-3, 'negative')",
                "CREATE TABLE t(id INTEGER PRIMARY KEY AUTOINCREMENT, v)\nINSERT INTO t VALUES(9, 0)\nDELETE FROM t",
                USUAL + "\nINSERT INTO t VALUES(4611686018427387903, 'huge')",
                USUAL + "\nCREATE TRIGGER b BEFORE INSERT ON t BEGIN INSERT INTO seen VALUES(new.id); END",
                USUAL + "\nCREATE TRIGGER after INSERT ON T BEGIN INSERT INTO seen VALUES(new.id); END",
                USUAL + "\nCREATE TRIGGER IF NOT EXISTS after INSERT ON t BEGIN INSERT INTO seen VALUES(new.id); END",
                USUAL + "\nCREATE TRIGGER a AFTER INSERT ON t BEGIN INSERT INTO t(v) VALUES(-new.id); END",
                "CREATE VIRTUAL TABLE t USING fts5(id, v)"
            })
    void everyFormOfInsertAnswersAsInSqlite(String schema) throws SQLException {
        create(schema.split("\n"));

        transaction(RESERVING);
        OTHERS.forEach(statement -> transaction(List.of(statement)));

        softly.assertAll();
        assertThat(PlainSqlite.content(leader.machine.file(), "table"))
                .isEqualTo(PlainSqlite.content(directory.resolve("plain.sqlite"), "table"));
    }

    /** Otherwise the test above would only compare transactions that hold the lock. */
    @Test
    void theUsualFormsOfInsertDoNotTakeTheWriteLock() {
        create(USUAL);
        client.run("BEGIN CONCURRENT");

        for (Statement statement : RESERVING) {
            client.ask(statement);
            softly.assertThat(leader.log.isLocked()).as(statement.sql()).isFalse();
            client.run("ROLLBACK", "BEGIN CONCURRENT");
        }

        client.run("ROLLBACK");
        softly.assertAll();
    }

    @Tag("thorough")
    @Test
    void keysAreUsedAgainAfterARollbackToASavepoint() {
        create("CREATE TABLE t(id INTEGER PRIMARY KEY AUTOINCREMENT, v)");

        transaction(Stream.of(
                        "SAVEPOINT s",
                        "INSERT INTO t(v) VALUES(1)",
                        "INSERT INTO t(v) VALUES(2)",
                        "ROLLBACK TO s",
                        "INSERT INTO t(v) VALUES(3)",
                        "SELECT * FROM t, sqlite_sequence")
                .map(Statement::of)
                .toList());

        softly.assertAll();
    }

    private void create(String... schema) {
        List<String> statements = new ArrayList<>(
                List.of("DROP TABLE IF EXISTS t", "DROP TABLE IF EXISTS seen", "CREATE TABLE seen(id)"));
        statements.addAll(List.of(schema));
        leader.client(statements.toArray(String[]::new));
        statements.forEach(plain::ask);
        plain.reset();
    }

    /** The transaction is parked now and then, so its INSERTs must also give the same answers when they are replayed. */
    private void transaction(List<Statement> statements) {
        client.run("BEGIN CONCURRENT");
        plain.ask("BEGIN");
        for (int i = 0; i < statements.size(); i++) {
            Statement statement = statements.get(i);
            softly.assertThat(client.ask(statement)).as("%s", statement).isEqualTo(plain.ask(statement));
            if (i % 16 == 1 && !leader.log.isLocked()) {
                leader.park();
            }
        }
        softly.assertThat(client.ask("COMMIT")).isEqualTo(plain.ask("COMMIT"));
    }
}
