package io.lightraft.sql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.lightraft.node.api.NodeRole;
import io.lightraft.node.api.ReplicaException;
import io.lightraft.sql.api.ReadLevel;
import io.lightraft.sql.api.ReadOptions;
import io.lightraft.sql.api.WriteOptions;
import io.lightraft.sql.command.Statement;
import io.lightraft.sql.connection.ClusterLimits;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

class DatabaseTests {

    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    @TempDir
    Path directory;

    private SingleNode node;
    private final Session session = new Session();

    @BeforeEach
    void open() {
        node = new SingleNode(directory, 2);
    }

    @AfterEach
    void close() {
        node.close();
    }

    private List<String> run(String sql) throws IOException {
        return run(sql, ReadLevel.LINEARIZABLE);
    }

    private List<String> run(String sql, ReadLevel level) throws IOException {
        RecordingSink sink = new RecordingSink();
        node.database.run(session, Statement.of(sql), new ReadOptions(level, null, TIMEOUT), sink);
        return sink.lines;
    }

    private List<String> execute(boolean atomic, String... statements) throws IOException {
        RecordingSink sink = new RecordingSink();
        node.database.execute(
                new Session(),
                Arrays.stream(statements).map(Statement::of).toList(),
                new WriteOptions(atomic, TIMEOUT),
                sink);
        return sink.lines;
    }

    private List<String> query(String... statements) throws IOException {
        RecordingSink sink = new RecordingSink();
        node.database.query(
                session, Arrays.stream(statements).map(Statement::of).toList(), ReadOptions.DEFAULT, sink);
        return sink.lines;
    }

    @Test
    void answersWhatAPersonTypes() throws IOException {
        assertThat(run("CREATE TABLE t(a INTEGER PRIMARY KEY, b)")).containsExactly("changed 0 0");
        assertThat(run("INSERT INTO t(b) VALUES('x'), (NULL);")).containsExactly("changed 2 2");
        assertThat(run("SELECT * FROM t")).containsExactly("columns [a, b]", "row [1, x]", "row [2, null]", "end");
        assertThat(run("SELECT * FROM t WHERE 0")).containsExactly("columns [a, b]", "end");
        assertThat(run("INSERT INTO t(b) VALUES('z') RETURNING a")).containsExactly("columns [a]", "row [3]", "end");
        assertThat(run("SELECT last_insert_rowid(), changes()")).contains("row [3, 1]");
        assertThat(run("SELECT * FROM nosuch")).containsExactly("failed 1 no such table: nosuch");
        assertThat(run("INSERT INTO nosuch VALUES(1)")).containsExactly("failed 1 no such table: nosuch");
        assertThat(run("SELEC 1")).containsExactly("failed 1 near \"SELEC\": syntax error");
        assertThat(run("SELECT 'a")).containsExactly("failed 1 unrecognized token: \"'a\"");
    }

    @Test
    void changesIsZeroBehindWhatRolledItsTransactionBack() throws IOException {
        run("CREATE TABLE t(a, b)");
        run("CREATE TRIGGER g BEFORE UPDATE ON t BEGIN SELECT RAISE(ROLLBACK, 'never'); END");
        for (String begin : List.of("SELECT 1", "BEGIN")) {
            run("INSERT INTO t VALUES(1, 1), (2, 2)");
            run(begin);
            assertThat(run("UPDATE t SET a = 3")).singleElement().asString().startsWith("failed 1811 never");
            assertThat(run("SELECT changes()")).as(begin).contains("row [0]");
        }
    }

    @Test
    void eachStatementOfARequestHasItsAnswerBehindARefusalToo() throws IOException {
        run("CREATE TABLE t(id INTEGER PRIMARY KEY)");
        for (String last : List.of("INSERT INTO t VALUES(2)", "EXPLAIN SELECT 1")) {
            assertThat(execute(false, "INSERT INTO t VALUES(9223372036854775807)", "INSERT INTO t VALUES(1)", last))
                    .as(last)
                    .hasSize(3)
                    .endsWith("failed -11 not run: a statement before it failed");
        }
        assertThat(run("SELECT count(*) FROM t")).contains("row [0]");
    }

    @Test
    void aResultThatDoesNotFitIntoMemoryIsAnErrorOfItsStatementAlone() throws IOException {
        RecordingSink sink = new RecordingSink() {
            @Override
            public void row(@Nullable Object[] values) throws IOException {
                if ("huge".equals(values[0])) {
                    throw new OutOfMemoryError("Java heap space");
                }
                super.row(values);
            }
        };
        node.database.query(
                session, List.of(Statement.of("SELECT 'huge'"), Statement.of("SELECT 1")), ReadOptions.DEFAULT, sink);
        assertThat(sink.lines).hasSize(5).element(1).asString().startsWith("failed 7 the result needs more memory");
        assertThat(sink.lines).endsWith("row [1]", "end");
    }

    @Test
    void asksSqliteWhetherAStatementThatBeginsWithWithWrites() throws IOException {
        run("CREATE TABLE t(a)");
        int before = node.proposals;
        assertThat(run("WITH x AS (SELECT 1 AS a) SELECT a FROM x")).contains("row [1]");
        assertThat(node.proposals).isEqualTo(before);
        assertThat(run("WITH x AS (SELECT 1) INSERT INTO t SELECT * FROM x")).containsExactly("changed 1 1");
        assertThat(node.proposals).isEqualTo(before + 1);
    }

    @Test
    void explainsByTheSchemaAsItIsNow() throws IOException {
        run("CREATE TABLE t(a)");
        run("SELECT * FROM t WHERE a = 1");
        run("CREATE INDEX t_a ON t(a)");
        assertThat(run("EXPLAIN QUERY PLAN SELECT * FROM t WHERE a = 1").toString())
                .contains("t_a");
        run("CREATE INDEX t_b ON t(a + 1)");
        assertThat(run("PRAGMA index_info(t_b)")).hasSize(3);
    }

    @Test
    void aRequestThatLeavesATransactionOpenIsRefused() throws IOException {
        execute(false, "CREATE TABLE t(a)");
        for (String begin : List.of("BEGIN", "SAVEPOINT a")) {
            assertThat(execute(false, begin, "INSERT INTO t VALUES(1)").toString())
                    .contains("does not end it. Nothing was done");
        }
        assertThat(execute(false, "SAVEPOINT a", "INSERT INTO t VALUES(1)", "RELEASE A"))
                .contains("changed 1 1");
        assertThat(execute(false, "SAVEPOINT a", "SAVEPOINT b", "SAVEPOINT a", "RELEASE b", "RELEASE a"))
                .noneMatch(line -> line.startsWith("failed"));
        assertThat(run("SELECT count(*) FROM t")).contains("row [1]");
        assertThat(execute(false, "CREATE TEMP TABLE x(a)").toString()).contains("BEGIN first");
    }

    @Test
    void whatWasMeantToBeInATransactionDoesNotRunOutsideOfIt() throws IOException {
        execute(false, "CREATE TABLE t(a UNIQUE)", "INSERT INTO t VALUES(1)");
        assertThat(execute(false, "BEGIN; INSERT OR ROLLBACK INTO t VALUES(1)", "INSERT INTO t VALUES(2)", "COMMIT"))
                .hasSize(3)
                .allMatch(line -> line.startsWith("failed"));
        assertThat(run("SELECT count(*) FROM t")).contains("row [1]");
    }

    @Test
    void aTransactionWithinARequestIsOneEntry() throws IOException {
        execute(false, "CREATE TABLE t(a UNIQUE)");
        int before = node.proposals;
        assertThat(execute(false, "BEGIN", "INSERT INTO t VALUES(1)", "INSERT INTO t VALUES(2)", "COMMIT", "SELECT 1"))
                .hasSize(9);
        assertThat(node.proposals).isEqualTo(before + 1);
        assertThat(execute(false, "BEGIN", "INSERT INTO t VALUES(3)", "INSERT INTO t VALUES(1)", "COMMIT", "SELECT 1"))
                .hasSize(6)
                .last()
                .asString()
                .contains("not run: a statement before it failed, so the transaction was rolled back");
        assertThat(run("SELECT count(*) FROM t")).contains("row [2]");
    }

    @Test
    void doesNotTakeALaggingFileForTheTruth() throws IOException {
        node.role = NodeRole.FOLLOWER;
        node.commitElsewhere("CREATE TABLE t(a)");
        assertThat(run("WITH x AS (SELECT 7) INSERT INTO t SELECT * FROM x", ReadLevel.NONE))
                .containsExactly("changed 1 1");
        node.commitElsewhere("CREATE TABLE u(a)");
        assertThat(run("INSERT INTO u VALUES(1)", ReadLevel.NONE)).containsExactly("changed 1 1");
        node.commitElsewhere("CREATE TABLE v(a)", "INSERT INTO v VALUES(5)");
        assertThat(run("SELECT a FROM v")).contains("row [5]");
    }

    @Test
    void readsAtTheLevelThatIsAsked() throws IOException {
        run("CREATE TABLE t(a)");
        node.commitElsewhere("INSERT INTO t VALUES(1)");
        int rounds = node.readIndexes;
        assertThat(run("SELECT count(*) FROM t", ReadLevel.NONE)).contains("row [0]");
        assertThat(run("SELECT count(*) FROM t", ReadLevel.WEAK)).contains("row [0]");
        assertThat(node.readIndexes).isEqualTo(rounds);
        node.role = NodeRole.FOLLOWER;
        assertThat(run("SELECT count(*) FROM t", ReadLevel.AUTO)).contains("row [1]");
        assertThat(node.readIndexes).isEqualTo(rounds + 1);
        node.commitElsewhere("INSERT INTO t VALUES(1)");
        int proposals = node.proposals;
        assertThat(run("SELECT count(*) FROM t", ReadLevel.STRONG)).contains("row [2]");
        assertThat(node.proposals).isEqualTo(proposals + 1);
    }

    @ParameterizedTest
    @EnumSource(
            value = ReadLevel.class,
            names = {"WEAK", "AUTO", "LINEARIZABLE", "STRONG"})
    void neverAnswersStaleWithoutAQuorum(ReadLevel level) {
        node.role = NodeRole.FOLLOWER;
        node.quorum = false;
        assertThatThrownBy(() -> run("SELECT 1", level))
                .isInstanceOf(ReplicaException.NoLeader.class)
                .hasMessageContaining("no quorum");
        assertThatThrownBy(() -> run("CREATE TABLE t(a)", level)).isInstanceOf(ReplicaException.NoLeader.class);
    }

    @Test
    void refusesAStaleReadThatAskedForAFresherOne() throws IOException {
        node.role = NodeRole.FOLLOWER;
        ReadOptions fresh = new ReadOptions(ReadLevel.NONE, Duration.ofSeconds(1), TIMEOUT);
        RecordingSink sink = new RecordingSink();
        node.leaderContactAge = Duration.ofSeconds(2);
        assertThatThrownBy(() -> node.database.run(session, Statement.of("SELECT 1"), fresh, sink))
                .hasMessage("stale read");
        node.leaderContactAge = null;
        assertThatThrownBy(() -> node.database.run(session, Statement.of("SELECT 1"), fresh, sink))
                .hasMessage("stale read");
        node.leaderContactAge = Duration.ofMillis(500);
        node.database.run(session, Statement.of("SELECT 1"), fresh, sink);
        assertThat(sink.lines).contains("row [1]");
    }

    @Test
    void executesStatementsAsOneEntry() throws IOException {
        assertThat(execute(false, "CREATE TABLE t(a PRIMARY KEY)", "INSERT INTO t VALUES(1)", "", "-- nothing"))
                .containsExactly("changed 0 0", "changed 1 1");
        assertThat(execute(false, "INSERT INTO t VALUES(1)", "INSERT INTO t VALUES(2)", "SELECT a FROM t"))
                .containsExactly(
                        "failed 1555 UNIQUE constraint failed: t.a",
                        "changed 1 2",
                        "columns [a]",
                        "row [1]",
                        "row [2]",
                        "end");
        assertThat(execute(true, "INSERT INTO t VALUES(3)", "INSERT INTO t VALUES(1)", "INSERT INTO t VALUES(4)"))
                .containsExactly("changed 1 3", "failed 1555 UNIQUE constraint failed: t.a");
        assertThat(run("SELECT count(*) FROM t")).contains("row [2]");
        assertThat(node.proposals).isEqualTo(3);
    }

    @Test
    void refusesPartsOfARequestInTheirPlaces() throws IOException {
        execute(false, "CREATE TABLE t(a)");
        assertThat(execute(false, "INSERT INTO t VALUES(1)", "ATTACH 'x' AS y", "INSERT INTO t VALUES(2)"))
                .satisfiesExactly(
                        first -> assertThat(first).isEqualTo("changed 1 1"),
                        second -> assertThat(second).startsWith("failed -10 ATTACH is not available"),
                        third -> assertThat(third)
                                .as("it may rely on what was refused")
                                .isEqualTo("failed -11 not run: a statement before it failed"));
        int proposals = node.proposals;
        assertThat(execute(true, "INSERT INTO t VALUES(1)", "COMMIT", "INSERT INTO t VALUES(2)"))
                .containsExactly(
                        "failed 1 cannot start a transaction within a transaction: the request already runs as one");
        assertThat(node.proposals).isEqualTo(proposals);
        assertThat(execute(false, "ANALYZE")).hasSize(1).first().asString().startsWith("changed");
    }

    @Test
    void runsByItselfWhatCannotBePartOfAnEntry() throws IOException {
        execute(false, "CREATE TABLE t(a)");
        assertThat(execute(false, "PRAGMA integrity_check")).contains("row [ok]");
        assertThat(execute(true, "SELECT name FROM pragma_table_info('t')")).contains("row [a]");
        assertThat(execute(
                        false,
                        "INSERT INTO t VALUES(1)",
                        "EXPLAIN QUERY PLAN SELECT * FROM t",
                        "ANALYZE",
                        "VACUUM",
                        "INSERT INTO t SELECT last_insert_rowid() + 5"))
                .satisfiesExactly(
                        insert -> assertThat(insert).isEqualTo("changed 1 1"),
                        columns -> assertThat(columns).contains("detail"),
                        plan -> assertThat(plan).contains("SCAN t"),
                        end -> assertThat(end).isEqualTo("end"),
                        analyze -> assertThat(analyze).startsWith("changed"),
                        vacuum -> assertThat(vacuum).isEqualTo("columns []"),
                        end -> assertThat(end).isEqualTo("end"),
                        insert -> assertThat(insert).isEqualTo("changed 1 2"));
        assertThat(run("SELECT sum(a) FROM t")).contains("row [7]");
    }

    @Test
    void aTableThatOnlyLooksLikeAnIndexsOwnIsWrittenToLikeAnyOther() throws IOException {
        run("CREATE TABLE user_data(a)");
        int before = node.proposals;
        assertThat(run("INSERT INTO user_data VALUES(1); INSERT INTO user_data VALUES(2)"))
                .containsExactly("changed 1 2");
        assertThat(node.proposals).isEqualTo(before + 1);
        run("BEGIN; INSERT INTO user_data VALUES(3); INSERT INTO user_data VALUES(4); COMMIT");
        assertThat(node.proposals).isEqualTo(before + 2);
    }

    @Test
    void aDeferredKeyThatIsBrokenCostsOnlyTheStatementThatBrokeIt() throws IOException {
        node.close();
        node = new SingleNode(directory.resolve("enforced"), 2, ClusterLimits.DEFAULT.withForeignKeys(true));
        execute(
                false,
                "CREATE TABLE p(a PRIMARY KEY)",
                "CREATE TABLE c(a REFERENCES p DEFERRABLE INITIALLY DEFERRED)",
                "CREATE TABLE t(a)");
        String[] statements = {"INSERT INTO t VALUES(1)", "INSERT INTO c VALUES(7)", "INSERT INTO t VALUES(2)"};
        String broken = "failed 787 FOREIGN KEY constraint failed";
        assertThat(execute(true, statements)).containsExactly(broken, broken, broken);
        assertThat(execute(false, statements)).containsExactly("changed 1 1", broken, "changed 1 2");
        assertThat(execute(false, "INSERT INTO c VALUES(7)", "INSERT INTO nosuch VALUES(1)", "INSERT INTO t VALUES(3)"))
                .containsExactly(broken, "failed 1 no such table: nosuch", "changed 1 3");
        execute(false, "DELETE FROM t");
        assertThat(execute(false, String.join(";", statements), "SELECT a FROM t"))
                .as("one string, up to the first failure")
                .containsExactly(broken, "columns [a]", "row [1]", "end");
    }

    /** SQLite must not get the text before a statement's first word, because it would read some of it differently. */
    @Test
    void givesSqliteWhatTheRulesHaveJudged() throws IOException {
        execute(false, "CREATE TABLE t(a)", "CREATE VIRTUAL TABLE f USING fts5(a)");
        assertThat(execute(false, "; INSERT INTO t VALUES(1), (2), (3);")).containsExactly("changed 3 3");
        assertThat(execute(false, ";DELETE FROM f_data")).first().asString().contains("\"f_data\" can't be written to");
        assertThat(execute(false, ";WITH x AS (SELECT 4) INSERT INTO t SELECT * FROM x"))
                .containsExactly("changed 1 4");
        assertThat(run(" \u000BROLLBACK")).first().asString().startsWith("failed");
        assertThat(run(";SELECT count(*) FROM t")).contains("row [4]");
    }

    @Test
    void runsATransactionWithinARequest() throws IOException {
        execute(false, "CREATE TABLE t(a UNIQUE)", "INSERT INTO t VALUES(1)");
        assertThat(execute(false, "BEGIN", "DELETE FROM t", "SELECT count(*) AS n FROM t", "ROLLBACK"))
                .containsExactly(
                        "columns []", "end", "changed 1 0", "columns [n]", "row [0]", "end", "columns []", "end");
        assertThat(execute(false, "BEGIN", "INSERT INTO t VALUES(2)", "INSERT INTO t VALUES(1)", "COMMIT"))
                .as("what follows on a failure within it may rely on it")
                .endsWith(
                        "changed 1 2",
                        "failed 2067 UNIQUE constraint failed: t.a",
                        "failed -11 not run: a statement before it failed, so the transaction was rolled back");
        assertThat(execute(false, "BEGIN", "DELETE FROM t"))
                .singleElement()
                .asString()
                .startsWith("failed -10 ")
                .contains("does not end it");
        assertThat(execute(false, "SELECT a FROM t")).containsExactly("columns [a]", "row [1]", "end");
    }

    @Test
    void runsSeveralStatementsInOneStringUpToTheFirstFailure() throws IOException {
        assertThat(run("CREATE TABLE t(a UNIQUE); INSERT INTO t VALUES(1); -- and\nSELECT a FROM t;"))
                .as("the result of the last")
                .containsExactly("columns [a]", "row [1]", "end");
        String fails = "INSERT INTO t VALUES(2); INSERT INTO t VALUES(1); DROP TABLE t";
        assertThat(run(fails)).containsExactly("failed 2067 UNIQUE constraint failed: t.a");
        assertThat(execute(false, "DELETE FROM t WHERE a = 2", fails, "SELECT count(*) AS n FROM t"))
                .containsExactly(
                        "changed 1 0", "failed 2067 UNIQUE constraint failed: t.a", "columns [n]", "row [2]", "end");
        assertThat(execute(true, "INSERT INTO t VALUES(3); INSERT INTO t VALUES(4)", "SELECT max(a) AS a FROM t"))
                .containsExactly("changed 1 4", "columns [a]", "row [4]", "end");
        assertThat(execute(true, "INSERT INTO t VALUES(5); INSERT INTO t VALUES(1)", "INSERT INTO t VALUES(6)"))
                .containsExactly("failed 2067 UNIQUE constraint failed: t.a");
        assertThat(run("SELECT max(a) AS a FROM t")).contains("row [4]");
        assertThat(execute(false, "BEGIN; INSERT INTO t VALUES(7); COMMIT; SELECT max(a) AS a FROM t"))
                .containsExactly("columns [a]", "row [7]", "end");
    }

    @Test
    void temporaryTablesLastAsLongAsTheirRequestOrTransaction() throws IOException {
        execute(false, "CREATE TABLE t(n INTEGER PRIMARY KEY, a)");
        assertThat(run("CREATE TEMP TABLE x(a)").get(0)).startsWith("failed -10 temporary tables");
        String[] request = {
            "CREATE TEMP TABLE x(a)", "INSERT INTO x VALUES(1), (2)", "REPLACE INTO t SELECT 1, sum(a) FROM x"
        };
        for (boolean atomic : List.of(true, false)) {
            assertThat(execute(atomic, request)).hasSize(3).endsWith("changed 2 2", "changed 1 1");
            assertThat(execute(atomic, String.join(";", request))).containsExactly("changed 1 1");
            assertThat(run("SELECT * FROM x")).containsExactly("failed 1 no such table: x");
        }
        assertThat(run(String.join(";", request))).containsExactly("changed 1 1");
        for (String sql : List.of("BEGIN", request[0], request[1], request[2])) {
            assertThat(run(sql).get(0)).as(sql).doesNotStartWith("failed");
        }
        assertThat(run("SELECT name FROM sqlite_temp_schema")).containsExactly("columns [name]", "row [x]", "end");
        assertThat(run("COMMIT")).containsExactly("columns []", "end");
        assertThat(run("SELECT * FROM x")).containsExactly("failed 1 no such table: x");
        assertThat(run("SELECT * FROM t")).contains("row [1, 3]");
    }

    @Test
    void neverWritesInAQuery() throws IOException {
        run("CREATE TABLE t(a)");
        String refused = "failed 8 attempt to change database via query operation";
        assertThat(query(
                        "INSERT INTO t VALUES(1)",
                        "WITH x AS (SELECT 1) DELETE FROM t",
                        "PRAGMA user_version = 5",
                        "SELECT count(*) FROM t"))
                .containsExactly(refused, refused, refused, "columns [count(*)]", "row [0]", "end");
        assertThat(query("BEGIN", "SELECT 1", "COMMIT"))
                .containsExactly(refused, "columns [1]", "row [1]", "end", refused);
        run("CREATE VIRTUAL TABLE f USING fts3(a)");
        run("INSERT INTO f VALUES('x')");
        run("INSERT INTO f VALUES('y')");
        assertThat(query("SELECT optimize(f) FROM f LIMIT 1")).last().asString().startsWith("failed");
        assertThat(query()).isEmpty();
    }

    @Test
    void handlesPragmas() throws IOException {
        assertThat(run("PRAGMA user_version = 7")).containsExactly("changed 0 0");
        assertThat(run("PRAGMA user_version")).contains("row [7]");
        assertThat(run("PRAGMA foreign_keys = ON")).containsExactly("columns []", "end");
        assertThat(run("PRAGMA foreign_keys")).contains("row [1]");
        assertThat(run("PRAGMA journal_mode")).contains("row [wal]");
        assertThat(run("PRAGMA journal_mode = DELETE")).contains("row [wal]");
        assertThat(run("PRAGMA synchronous = OFF")).containsExactly("columns []", "end");
        assertThat(query("PRAGMA journal_mode")).contains("row [wal]");
        assertThat(run("EXPLAIN QUERY PLAN SELECT 1")).anyMatch(line -> line.contains("SCAN"));
    }

    @Test
    void bindsParametersOfReadsAndWrites() throws IOException {
        run("CREATE TABLE t(a, b)");
        RecordingSink sink = new RecordingSink();
        Map<String, @Nullable Object> named = Map.of("v", "n\0ul");
        node.database.run(
                session,
                new Statement("INSERT INTO t VALUES(?, :v)", List.of(Long.MIN_VALUE), named),
                ReadOptions.DEFAULT,
                sink);
        node.database.run(
                session, new Statement("SELECT a, b FROM t WHERE b = :v", List.of(), named), ReadOptions.DEFAULT, sink);
        assertThat(sink.lines).contains("row [-9223372036854775808, n\0ul]");
        node.database.run(
                session, new Statement("SELECT #a, :v", List.of(1L), Map.of("v", 2L)), ReadOptions.DEFAULT, sink);
        assertThat(sink.lines).contains("row [1, 2]");
        sink.lines.clear();
        node.database.run(session, Statement.of("SELECT ?"), ReadOptions.DEFAULT, sink);
        assertThat(sink.lines).containsExactly("failed 25 the statement has 1 parameter but 0 values were given");
    }

    @Tag("thorough")
    @Test
    void refusesTextThatCannotBeStoredAndStatementsThatAreTooLong() throws IOException {
        assertThatThrownBy(() -> run("INSERT INTO t VALUES('\uD800')")).isInstanceOf(ReplicaException.Rejected.class);
        assertThatThrownBy(() -> query("SELECT '\uDC00'")).isInstanceOf(ReplicaException.Rejected.class);
        Statement length = new Statement("SELECT length(?)", List.of("\uD83D"), Map.of());
        assertThatThrownBy(() -> node.database.run(session, length, ReadOptions.DEFAULT, new RecordingSink()))
                .isInstanceOf(ReplicaException.Rejected.class);
        int longest = node.readers.limits().maxStatementBytes();
        assertThat(run("SELECT '" + "x".repeat(longest) + "'"))
                .containsExactly("failed -10 the statement is longer than " + longest + " bytes (statementBytes)");
        assertThat(run(" ; ")).containsExactly("columns []", "end");
    }

    @Test
    void sendsNoValueThatIsTooLongToBeStored() throws IOException {
        int proposals = node.proposals;
        byte[] blob = new byte[node.readers.limits().maxValueBytes() + 1];
        RecordingSink sink = new RecordingSink();
        node.database.run(
                session, new Statement("SELECT length(?)", List.of(blob), Map.of()), ReadOptions.DEFAULT, sink);
        node.database.execute(
                session,
                List.of(new Statement("INSERT INTO t VALUES(:b)", List.of(), Map.of("b", blob))),
                new WriteOptions(true, TIMEOUT),
                sink);
        assertThat(sink.lines)
                .hasSize(2)
                .containsOnly("failed -10 string or blob too big: more than 33554432 bytes (valueBytes)");
        assertThat(node.proposals).isEqualTo(proposals);
    }

    /** After a pause of the process, the replica's own deadline can come later than the caller's. */
    @Test
    void saysThatTheOutcomeIsUnknownWhenTheReplicaDoesNotAnswerInTime() {
        node.mute = true;
        ReadOptions soon = new ReadOptions(ReadLevel.LINEARIZABLE, null, Duration.ofMillis(1));

        assertThatThrownBy(
                        () -> node.database.run(session, Statement.of("CREATE TABLE t(a)"), soon, new RecordingSink()))
                .isInstanceOf(ReplicaException.OutcomeUnknown.class)
                .hasMessageStartingWith("outcome unknown: ");
    }

    @Test
    void keepsSessionsApart() throws IOException {
        run("CREATE TABLE t(a)");
        run("INSERT INTO t VALUES(1)");
        Session other = new Session();
        RecordingSink sink = new RecordingSink();
        Statement insert = Statement.of("INSERT INTO t SELECT last_insert_rowid() RETURNING a");
        node.database.run(session, Statement.of("INSERT INTO t VALUES(2),(3)"), ReadOptions.DEFAULT, sink);
        node.database.run(other, insert, ReadOptions.DEFAULT, sink);
        node.database.run(session, insert, ReadOptions.DEFAULT, sink);
        assertThat(sink.lines)
                .containsExactly("changed 2 3", "columns [a]", "row [0]", "end", "columns [a]", "row [3]", "end");
    }

    /** Root pages differ between nodes, so a write that saw the real ones would store other values on each. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "INSERT INTO t(a) SELECT max(rootpage) FROM sqlite_master",
                "INSERT INTO t(a) SELECT max(rootpage) FROM 'sqlite_master'",
                "INSERT INTO t(a) SELECT max(rootpage) FROM t, main.'sqlite_schema'",
                "INSERT INTO t(view, a) SELECT 0, max(rootpage) FROM sqlite_master",
                "INSERT INTO t VALUES('trigger', (SELECT count(*) FROM sqlite_master))",
                "INSERT INTO t VALUES('explain', (SELECT count(*) FROM sqlite_schema))",
                "UPDATE t SET view = 0, a = (SELECT count(*) FROM sqlite_schema)",
                "UPDATE t SET a = rootpage FROM sqlite_master WHERE name = 't'",
                "UPDATE t SET a = s.rootpage FROM main.sqlite_schema s WHERE name = 't' AND 1 IN (SELECT 1)"
            })
    void noWriteSeesLightraftsOwnTablesOrRealRootPages(String write) throws IOException {
        run("CREATE TABLE t(view, a)");
        run("INSERT INTO t VALUES(0, 0)");

        run(write);

        assertThat(run("SELECT max(a) AS a FROM t")).isEqualTo(run("SELECT 1 AS a"));
    }

    @Test
    void aSavepointWithoutANameIsNotTheTransaction() throws IOException {
        run("CREATE TABLE t(a)");
        run("BEGIN");
        run("INSERT INTO t VALUES(1)");

        assertThat(run("RELEASE \"\"")).singleElement().asString().contains("no such savepoint");
        run("SAVEPOINT ''");
        run("RELEASE ''");

        assertThat(session.isInTransaction()).isTrue();
        run("ROLLBACK");
        assertThat(run("SELECT count(*) AS a FROM t")).isEqualTo(run("SELECT 0 AS a"));
    }
}
