package io.lightraft.sql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.lightraft.node.api.ReplicaException;
import io.lightraft.sql.api.ReadOptions;
import io.lightraft.sql.api.WriteOptions;
import io.lightraft.sql.apply.Log;
import io.lightraft.sql.apply.Oracle;
import io.lightraft.sql.apply.PlainSqlite;
import io.lightraft.sql.command.ErrorCode;
import io.lightraft.sql.command.Settings.Setting;
import io.lightraft.sql.command.SqlErrors;
import io.lightraft.sql.command.Statement;
import io.lightraft.sql.command.StatementResult;
import io.lightraft.sql.connection.ClusterLimits;
import io.lightraft.sql.text.SqlHead;
import io.lightraft.sql.text.StatementScanner;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A session's PRAGMA settings apply to its own statements on every node, and to no other session. */
class SettingsTests {

    private static final ClusterLimits ENFORCED = ClusterLimits.DEFAULT.withForeignKeys(true);
    private static final String NOTHING = "columns [] / end";
    private static final String BROKEN = "failed 787 FOREIGN KEY constraint failed";

    @TempDir
    Path directory;

    private final Session session = new Session();
    private SingleNode node;

    @BeforeEach
    void open() throws IOException {
        open(ClusterLimits.DEFAULT);
        run("CREATE TABLE p(a PRIMARY KEY)");
        run("CREATE TABLE c(a REFERENCES p)");
    }

    private void open(ClusterLimits seed) {
        node = new SingleNode(directory, 2, seed);
    }

    @AfterEach
    void close() {
        node.close();
    }

    private String run(String sql) throws IOException {
        return run(session, sql);
    }

    private String run(Session given, String sql) throws IOException {
        RecordingSink sink = new RecordingSink();
        node.database.run(given, Statement.of(sql), ReadOptions.DEFAULT, sink);
        return String.join(" / ", sink.lines);
    }

    private List<String> execute(boolean atomic, String... statements) throws IOException {
        RecordingSink sink = new RecordingSink();
        List<Statement> all = List.of(statements).stream().map(Statement::of).toList();
        node.database.execute(new Session(), all, new WriteOptions(atomic, Duration.ofSeconds(10)), sink);
        return sink.lines;
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                """
                INSERT INTO c VALUES(1);
                PRAGMA foreign_keys = ON;
                PRAGMA foreign_keys;
                INSERT INTO c VALUES(2);
                PRAGMA foreign_key_check;
                PRAGMA foreign_keys = OFF;
                PRAGMA foreign_keys;
                INSERT INTO c VALUES(3);
                SELECT * FROM c;
                """,
                """
                PRAGMA foreign_keys = ON;
                BEGIN;
                PRAGMA foreign_keys = OFF;
                PRAGMA foreign_keys;
                INSERT INTO c VALUES(1);
                COMMIT;
                PRAGMA foreign_keys;
                SELECT * FROM c;
                """,
                """
                PRAGMA foreign_keys = ON;
                PRAGMA defer_foreign_keys = ON;
                BEGIN;
                INSERT INTO c VALUES(1);
                INSERT INTO p VALUES(1);
                COMMIT;
                BEGIN;
                INSERT INTO c VALUES(2);
                PRAGMA defer_foreign_keys = ON;
                INSERT INTO c VALUES(3);
                INSERT INTO p VALUES(3);
                COMMIT;
                PRAGMA defer_foreign_keys;
                SELECT * FROM c;
                """,
                """
                CREATE TABLE t(a CHECK (a < 5));
                INSERT INTO t VALUES(9);
                PRAGMA ignore_check_constraints = 1;
                INSERT INTO t VALUES(8);
                BEGIN;
                PRAGMA ignore_check_constraints = 0;
                INSERT INTO t VALUES(7);
                ROLLBACK;
                INSERT INTO t VALUES(6);
                SELECT * FROM t;
                """,
                """
                CREATE TABLE t(a);
                CREATE TRIGGER up AFTER INSERT ON t WHEN new.a < 3 BEGIN INSERT INTO t VALUES(new.a + 1); END;
                INSERT INTO t VALUES(0);
                PRAGMA recursive_triggers = ON;
                INSERT INTO t VALUES(0);
                SELECT * FROM t;
                """,
                """
                CREATE TABLE t(a);
                INSERT INTO t VALUES('x'), ('X');
                SELECT a FROM t WHERE a LIKE 'X';
                PRAGMA case_sensitive_like = ON;
                SELECT a FROM t WHERE a LIKE 'X';
                DELETE FROM t WHERE a LIKE 'X';
                SELECT a FROM t;
                """,
                """
                CREATE TABLE t(a);
                INSERT INTO t VALUES(1), (2), (3);
                PRAGMA reverse_unordered_selects = ON;
                CREATE TABLE u AS SELECT a FROM t;
                SELECT a FROM u;
                """,
                """
                CREATE TABLE t(a);
                CREATE VIEW v AS SELECT a FROM t;
                PRAGMA legacy_alter_table = ON;
                ALTER TABLE t RENAME TO u;
                SELECT sql FROM sqlite_schema WHERE name = 'v';
                """,
                """
                PRAGMA foreign_keys = ON;
                CREATE TABLE parent(id INTEGER PRIMARY KEY, v);
                CREATE TABLE child(p REFERENCES parent ON DELETE CASCADE);
                INSERT INTO parent VALUES(1, 'x');
                INSERT INTO child VALUES(1), (1);
                PRAGMA foreign_keys = OFF;
                BEGIN;
                CREATE TABLE new(id INTEGER PRIMARY KEY, v TEXT NOT NULL);
                INSERT INTO new SELECT * FROM parent;
                DROP TABLE parent;
                ALTER TABLE new RENAME TO parent;
                PRAGMA foreign_key_check;
                COMMIT;
                PRAGMA foreign_keys = ON;
                SELECT count(*) FROM child;
                SELECT sql FROM sqlite_schema WHERE name = 'child';
                """,
            })
    void meanWhatTheyMeanInSqlite(String script) throws Exception {
        List<String> here = new ArrayList<>();
        List<String> there = new ArrayList<>();
        try (PlainSqlite plain = new PlainSqlite(directory.resolve("plain.sqlite"))) {
            plain.result(Statement.of("CREATE TABLE p(a PRIMARY KEY)"));
            plain.result(Statement.of("CREATE TABLE c(a REFERENCES p)"));
            for (String sql : StatementScanner.split(script)) {
                here.add(sql + " -> " + shown(sql, run(sql)));
                RecordingSink sink = new RecordingSink();
                Oracle.deliver(plain.result(Statement.of(sql)), sink);
                there.add(sql + " -> " + shown(sql, String.join(" / ", sink.lines)));
            }
        }
        assertThat(here).isEqualTo(there);
    }

    /** Normalizes an answer: drops the rowid, which plain SQLite doesn't report here, and makes empty answers equal. */
    private static String shown(String sql, String answer) {
        if (answer.startsWith("changed")) {
            return SqlHead.of(sql).countsRows() ? answer.split(" ")[1] : "done";
        }
        return answer.equals(NOTHING) ? "done" : answer;
    }

    @Test
    void keepASessionFromWritingIfItWantsThat() throws IOException {
        String refused = "failed 8 attempt to write a readonly database: PRAGMA query_only is on";
        assertThat(run("PRAGMA query_only")).contains("row [0]");
        run("PRAGMA query_only = ON");
        assertThat(run("PRAGMA query_only")).contains("row [1]");
        assertThat(run("INSERT INTO p VALUES(1)")).isEqualTo(refused);
        assertThat(run("BEGIN IMMEDIATE")).as("keeps nobody from writing").isEqualTo(refused);
        run("BEGIN");
        assertThat(run("PRAGMA main.Query_Only")).isEqualTo("columns [query_only] / row [1] / end");
        assertThat(run("INSERT INTO p VALUES(1)")).isEqualTo(refused);
        assertThat(run("SELECT count(*) AS n FROM p")).contains("row [0]");
        run("COMMIT");
        run("PRAGMA query_only = OFF");
        assertThat(run("INSERT INTO p VALUES(1)")).isEqualTo("changed 1 1");
        run("BEGIN");
        run("INSERT INTO p VALUES(2)");
        assertThat(run("PRAGMA query_only")).contains("row [0]");
        run("PRAGMA query_only = ON");
        assertThat(run("INSERT INTO p VALUES(3)")).isEqualTo(refused);
        assertThat(run("COMMIT")).isEqualTo(NOTHING);
        assertThat(run("INSERT INTO p VALUES(4)")).isEqualTo(refused);
        assertThat(run("SELECT group_concat(a) AS a FROM p")).contains("row [1,2]");
    }

    @Test
    void holdForNobodyElse() throws IOException {
        run("PRAGMA foreign_keys = ON");
        assertThat(run(new Session(), "INSERT INTO c VALUES(1)")).isEqualTo("changed 1 1");
        assertThat(run("INSERT INTO c VALUES(1)")).isEqualTo(BROKEN);
        assertThat(run(new Session(), "PRAGMA foreign_keys")).contains("row [0]");
    }

    @Test
    void areSetForTheRestOfARequestInTheirPlaces() throws IOException {
        assertThat(execute(
                        false,
                        "INSERT INTO c VALUES(1)",
                        "PRAGMA foreign_keys = ON",
                        "INSERT INTO c VALUES(2)",
                        "PRAGMA foreign_keys",
                        "PRAGMA foreign_keys = OFF",
                        "INSERT INTO c VALUES(3)"))
                .containsExactly(
                        "changed 1 1",
                        "columns []",
                        "end",
                        BROKEN,
                        "columns [foreign_keys]",
                        "row [1]",
                        "end",
                        "columns []",
                        "end",
                        "changed 1 2");
        assertThat(execute(false, "PRAGMA foreign_keys")).contains("row [0]");
    }

    @Test
    void beforeAllOthersLeaveTheRequestOneEntry() throws IOException {
        int proposals = node.proposals;
        assertThat(execute(
                        false,
                        "PRAGMA foreign_keys = ON",
                        "CREATE TEMP TABLE x AS SELECT 7 AS a",
                        "INSERT INTO c SELECT a FROM x",
                        "INSERT INTO p SELECT a FROM x"))
                .containsExactly("columns []", "end", "changed 0 0", BROKEN, "changed 1 1");
        assertThat(node.proposals).isEqualTo(proposals + 1);
    }

    /** Settings at the start of an atomic request count as sent before BEGIN. Later ones have no effect. */
    @Test
    void ofAnAtomicRequestCountAtItsBeginning() throws IOException {
        assertThat(execute(
                        true,
                        "PRAGMA foreign_keys = ON",
                        "INSERT INTO p VALUES(1)",
                        "PRAGMA foreign_keys = OFF",
                        "INSERT INTO c VALUES(2)"))
                .last()
                .isEqualTo(BROKEN);
        int proposals = node.proposals;
        assertThat(execute(
                        true,
                        "PRAGMA foreign_keys = OFF",
                        "CREATE TABLE q(a PRIMARY KEY, b)",
                        "INSERT INTO q(a) SELECT a FROM p",
                        "DROP TABLE p",
                        "ALTER TABLE q RENAME TO p",
                        "PRAGMA foreign_keys = ON"))
                .noneMatch(line -> line.startsWith("failed"));
        assertThat(node.proposals).as("one entry").isEqualTo(proposals + 1);
        assertThat(run("SELECT sql FROM sqlite_schema WHERE name = 'c'")).contains("REFERENCES p)");
    }

    @Test
    void ofAnAtomicRequestOutliveItInASessionThatGoesOn() throws IOException {
        List<Statement> request = List.of(
                Statement.of("INSERT INTO p VALUES(1)"),
                Statement.of("PRAGMA recursive_triggers = ON"),
                Statement.of("PRAGMA defer_foreign_keys = ON"),
                Statement.of("PRAGMA foreign_keys = ON"));
        node.database.execute(session, request, new WriteOptions(true, Duration.ofSeconds(10)), new RecordingSink());
        assertThat(run("PRAGMA recursive_triggers")).contains("row [1]");
        assertThat(run("PRAGMA defer_foreign_keys")).as("until COMMIT").contains("row [0]");
        assertThat(run("PRAGMA foreign_keys")).as("not within a transaction").contains("row [0]");
    }

    /** A session's rights can change, for example with {@code .login}. */
    @Test
    void stayWithoutTheLimitsOfAUserWhoMayOnlyRead() throws IOException {
        session.forbidWrites(true);
        run("PRAGMA recursive_triggers = ON");
        assertThat(run("PRAGMA query_only")).contains("row [1]");
        session.forbidWrites(false);
        assertThat(run("PRAGMA query_only")).contains("row [0]");
        assertThat(run("INSERT INTO p VALUES(1)")).isEqualTo("changed 1 1");
    }

    /** The previous release leaves these PRAGMAs for the nodes to answer from the log, so all nodes must agree. */
    @Test
    void areToldByEntriesAsSqliteTellsThem() {
        Set<Setting> told = EnumSet.allOf(Setting.class);
        told.remove(Setting.CASE_SENSITIVE_LIKE); // has no answer
        told.remove(Setting.QUERY_ONLY); // never appears in an entry
        for (Setting setting : told) {
            String pragma = "PRAGMA " + setting.pragma();
            StatementResult answer =
                    Log.run(node.machine, pragma + " = 1", pragma).get(1);
            long on = setting == Setting.FOREIGN_KEYS ? 0 : 1;
            assertThat(((StatementResult.Rows) answer).rows()).as(pragma).isEqualTo(List.of(List.of(on)));
        }
    }

    @Test
    void areThoseOfTheClusterUntilTheSessionSaysSomethingElse() throws IOException {
        node.close();
        directory = directory.resolve("enforced");
        open(ENFORCED);
        run("CREATE TABLE p(a PRIMARY KEY)");
        run("CREATE TABLE c(a REFERENCES p)");
        assertThat(run("PRAGMA foreign_keys")).contains("row [1]");
        assertThat(run("INSERT INTO c VALUES(1)")).isEqualTo(BROKEN);
        assertThat(execute(false, "INSERT INTO c VALUES(1)")).containsExactly(BROKEN);
        run("BEGIN");
        assertThat(run("INSERT INTO c VALUES(1)")).isEqualTo(BROKEN);
        run("ROLLBACK");
        run("PRAGMA foreign_keys = OFF");
        assertThat(run("INSERT INTO c VALUES(1)")).isEqualTo("changed 1 1");
    }

    @Test
    void ofTheClusterStayAsTheyAreWhateverALaterStartSays() throws IOException {
        node.close();
        open(ENFORCED);
        assertThat(run("PRAGMA foreign_keys")).contains("row [0]");
        assertThat(run("INSERT INTO c VALUES(1)")).isEqualTo("changed 1 1");
    }

    @Test
    void ofTheClusterComeWithASnapshotToANodeWhoseFileSaysSomethingElse() throws IOException {
        Path copy = directory.resolve("copy");
        node.machine.copyTo(copy);
        node.close();
        directory = directory.resolve("other");
        open(ENFORCED);
        assertThat(run("PRAGMA foreign_keys")).contains("row [1]");
        run("BEGIN");
        run("SELECT 1");
        run("ROLLBACK");
        node.machine.replaceWith(copy);
        assertThat(run("PRAGMA foreign_keys")).contains("row [0]");
        run("BEGIN");
        assertThat(run("INSERT INTO c VALUES(1)")).startsWith("changed 1 ");
        run("ROLLBACK");
        assertThat(Log.run(node.machine, "INSERT INTO c VALUES(1)"))
                .singleElement()
                .isInstanceOf(StatementResult.Changed.class);
    }

    /** This is the session of a user who may not write; see the package server.access. */
    @Test
    void aSessionThatMayOnlyReadHasNoWayToWrite() throws IOException {
        session.forbidWrites(true);
        assertThat(run("SELECT count(*) FROM p")).contains("row [0]");
        assertThat(run("BEGIN IMMEDIATE"))
                .as("keeps nobody from writing")
                .isEqualTo("failed " + ErrorCode.READ_ONLY_USER.refine(SqlErrors.READONLY)
                        + " attempt to write a readonly database: this user may only read");
        for (String write : List.of(
                "INSERT INTO p VALUES(1)",
                "PRAGMA query_only = OFF; INSERT INTO p VALUES(1)",
                "CREATE TEMP TABLE x(a); INSERT INTO p VALUES(1)",
                "BEGIN; INSERT INTO p VALUES(1); COMMIT",
                "BEGIN IMMEDIATE; INSERT INTO p VALUES(1); COMMIT",
                "WITH x AS (SELECT 1) INSERT INTO p SELECT * FROM x RETURNING a",
                "PRAGMA user_version = 7",
                "EXPLAIN SELECT 1; DROP TABLE c",
                "VACUUM",
                "ANALYZE")) {
            run(write);
            run("ROLLBACK");
            assertThat(run(new Session(), "SELECT count(*) FROM p")).as(write).contains("row [0]");
        }
        assertThat(run(new Session(), "PRAGMA user_version")).contains("row [0]");
        assertThat(run(new Session(), "SELECT count(*) FROM c")).contains("row [0]");
        assertThatThrownBy(() -> node.database.execute(
                        session,
                        List.of(Statement.of("INSERT INTO p VALUES(1)")),
                        new WriteOptions(false, Duration.ofSeconds(10)),
                        new RecordingSink()))
                .isInstanceOf(ReplicaException.Rejected.class);
    }
}
