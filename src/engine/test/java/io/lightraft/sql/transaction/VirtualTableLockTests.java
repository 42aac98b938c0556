package io.lightraft.sql.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** READ COMMITTED transactions lock rows of FTS5 tables, and other virtual tables as a whole. None of them fails. */
class VirtualTableLockTests {

    private static final String BEGIN = "BEGIN ISOLATION LEVEL READ COMMITTED";
    private static final String GIVE_UP_WRITE_LOCK = "SET TRANSACTION CONCURRENT";
    private static final String SEARCH = "SELECT rowid FROM t WHERE t MATCH 'word' ORDER BY rowid";

    @TempDir
    Path directory;

    private ScriptedLeader leader;

    @BeforeEach
    void open() {
        leader = new ScriptedLeader(directory.resolve("leader.sqlite"));
    }

    @AfterEach
    void close() {
        leader.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"INSERT INTO t VALUES(?)", "INSERT INTO t(rowid, v) VALUES(NULL, ?)"})
    void eachInsertKeepsItsGeneratedRowidWhoeverCommitsFirst(String insert) {
        leader.create("CREATE VIRTUAL TABLE t USING fts5(v)", insert.replace("?", "10"));
        Client first = leader.client(BEGIN, insert.replace("?", "20"));
        Client second = leader.client(BEGIN, insert.replace("?", "30"));

        assertThat(second.rows("SELECT last_insert_rowid()")).isEqualTo("3");
        assertThat(second.commit()).isEqualTo(Answer.OK);
        assertThat(first.commit()).isEqualTo(Answer.OK);
        assertThat(first.rows("SELECT rowid FROM t ORDER BY v")).isEqualTo("1 2 3");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            fts4(v)                | INSERT INTO t(v) VALUES(?)
            fts3(v)                | INSERT INTO t(docid, v) VALUES(NULL, ?)
            rtree_i32(id, v, high) | INSERT INTO t VALUES(NULL, ?, 99)
            rtree_i32(id, v, high) | INSERT INTO t(v, high) VALUES(?, 99)
            """)
    void withOtherModulesAnInsertWaitsForTheTable(String module, String insert) {
        leader.create("CREATE VIRTUAL TABLE t USING " + module, insert.replace("?", "10"));
        Client first = leader.client(BEGIN, insert.replace("?", "20"), GIVE_UP_WRITE_LOCK);
        Client second = leader.client(BEGIN);
        CompletableFuture<String> waiting = leader.start(() -> second.ask(insert.replace("?", "30")));
        assertThat(waiting).isNotDone();

        assertThat(first.commit()).isEqualTo(Answer.OK);

        assertThat(waiting.join()).startsWith("changed 1");
        assertThat(second.rows("SELECT last_insert_rowid()")).isEqualTo("3");
        assertThat(second.commit()).isEqualTo(Answer.OK);
        assertThat(first.rows("SELECT rowid FROM t ORDER BY v")).isEqualTo("1 2 3");
    }

    @Test
    void aCommandToAFullTextIndexIsGivenNoRowid() {
        leader.create("CREATE VIRTUAL TABLE t USING fts5(v)", "INSERT INTO t VALUES('a')");
        Client client = leader.client(BEGIN, "INSERT INTO t(t) VALUES('optimize')", "INSERT INTO t VALUES('b')");

        assertThat(client.commit()).isEqualTo(Answer.OK);
        assertThat(client.rows("SELECT rowid FROM t")).isEqualTo("1 2");
    }

    private void createIndexThatATriggerKeeps(String module, String rowid) {
        leader.create(
                "CREATE TABLE note(id INTEGER PRIMARY KEY, v)",
                "CREATE VIRTUAL TABLE t USING " + module,
                "CREATE TRIGGER added AFTER INSERT ON note BEGIN INSERT INTO t(" + rowid
                        + ", v) VALUES(new.id, new.v); END");
    }

    @Test
    void aTriggerThatKeepsAnFts4IndexWaitsForIt() {
        createIndexThatATriggerKeeps("fts4(content=note, v)", "docid");
        Client first = leader.client(BEGIN, "INSERT INTO note(v) VALUES('word')", GIVE_UP_WRITE_LOCK);
        Client second = leader.client(BEGIN);
        CompletableFuture<String> waiting = leader.start(() -> second.ask("INSERT INTO note(v) VALUES('word')"));

        assertThat(waiting).isNotDone();
        assertThat(first.rows(SEARCH)).isEqualTo("1");
        assertThat(first.commit()).isEqualTo(Answer.OK);
        assertThat(waiting.join()).startsWith("changed 1");
        assertThat(second.rows(SEARCH)).isEqualTo("1 2");
        assertThat(second.commit()).isEqualTo(Answer.OK);
    }

    @Test
    void aSearchInAnFts5IndexThatATriggerKeepsHoldsNobodyUp() {
        createIndexThatATriggerKeeps("fts5(v, content=note, content_rowid=id)", "rowid");
        Client first = leader.client(BEGIN, "INSERT INTO note(v) VALUES('word')");
        Client second = leader.client(BEGIN, "INSERT INTO note(v) VALUES('word')");

        assertThat(first.rows(SEARCH)).isEqualTo("1");
        assertThat(second.rows(SEARCH)).isEqualTo("2");
        assertThat(second.commit()).isEqualTo(Answer.OK);
        assertThat(first.rows(SEARCH)).isEqualTo("1 2");
        assertThat(first.commit()).isEqualTo(Answer.OK);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            UPDATE t SET v = new.v WHERE rowid = new.id | 7
            UPDATE t SET v = v + 1 WHERE rowid = 1      | 1
            INSERT INTO t(v) VALUES(new.v)              | 0 7
            """)
    void whatATriggerHasWrittenIsReadWithoutLocksAndCommitted(String trigger, String values) {
        leader.create(
                "CREATE TABLE note(id INTEGER PRIMARY KEY, v)",
                "CREATE VIRTUAL TABLE t USING fts5(v)",
                "INSERT INTO t VALUES(0)",
                "CREATE TRIGGER added AFTER INSERT ON note BEGIN " + trigger + "; END");
        Client client = leader.client(BEGIN, "INSERT INTO note(v) VALUES(7)");
        int locks = leader.server.rowLocks().size();

        assertThat(client.rows("SELECT v FROM t")).isEqualTo(values);

        assertThat(leader.server.rowLocks().size()).isEqualTo(locks);
        assertThat(client.run("COMMIT").rows("SELECT v FROM t")).isEqualTo(values);
    }

    static Stream<Arguments> lockedRows() {
        return Stream.of(
                        "fts3(v)",
                        "fts4(v)",
                        "fts5(v)",
                        "fts5(v, locale=1)",
                        "rtree(id, v, high)",
                        "rtree_i32(id, low, high, +v)")
                .flatMap(module -> Stream.of(
                                "SELECT v FROM t WHERE rowid = 1 FOR UPDATE",
                                "SELECT rowid FROM t WHERE v + 0 < 2 FOR SHARE SKIP LOCKED",
                                "SELECT t.v FROM n JOIN t ON t.rowid = n.rowid FOR UPDATE",
                                "UPDATE n SET v = (SELECT v FROM t WHERE rowid = 1 FOR UPDATE)",
                                "UPDATE t SET v = v WHERE rowid IN (SELECT rowid FROM t WHERE rowid = 1 FOR UPDATE)")
                        .map(lock -> Arguments.of(module, lock)));
    }

    private Client holderOfRow1(String module, String lock) {
        leader.create(
                "CREATE VIRTUAL TABLE t USING " + module,
                "CREATE TABLE n(v)",
                "INSERT INTO n VALUES(0)",
                module.startsWith("fts")
                        ? "INSERT INTO t(v) VALUES(1), (2)"
                        : "INSERT INTO t(v, high) VALUES(1, 99), (2, 99)");
        return leader.client(BEGIN, lock, GIVE_UP_WRITE_LOCK);
    }

    @ParameterizedTest
    @MethodSource("lockedRows")
    void aWriteOfAnotherModeToALockedRowIsNotLost(String module, String lock) {
        Client holder = holderOfRow1(module, lock);
        Client other = leader.client("UPDATE t SET v = 7 WHERE rowid = 1");

        List<String> answers = List.of(holder.ask("UPDATE t SET v = 5 WHERE rowid = 1"), holder.ask("COMMIT"));

        assertThat(answers).anyMatch(answer -> answer.startsWith(Answer.CONFLICT));
        assertThat(other.rows("SELECT CAST(v AS INT) FROM t WHERE rowid = 1")).isEqualTo("7");
    }

    @ParameterizedTest
    @MethodSource("lockedRows")
    void aLockedRowCanBeChangedByItsHolderWhileAnotherModeWritesElsewhere(String module, String lock) {
        Client holder = holderOfRow1(module, lock);
        Client other = leader.client(
                lock.startsWith("UPDATE t") ? "INSERT INTO n VALUES(7)" : "UPDATE t SET v = 7 WHERE rowid = 2");

        assertThat(holder.run("UPDATE t SET v = 5 WHERE rowid = 1").commit()).isEqualTo(Answer.OK);

        assertThat(other.rows("SELECT CAST(v AS INT) FROM t WHERE rowid = 1")).isEqualTo("5");
    }

    @ParameterizedTest
    @ValueSource(strings = {"fts4(v, content='')", "fts5(v, content='')"})
    void aRowOfAnIndexWithoutContentCanBeLocked(String module) {
        leader.create("CREATE VIRTUAL TABLE t USING " + module, "INSERT INTO t(rowid, v) VALUES(1, 'word')");
        Client holder = leader.client(BEGIN, SEARCH + " FOR UPDATE");
        leader.client("INSERT INTO t(rowid, v) VALUES(2, 'other')");

        assertThat(holder.commit()).isEqualTo(Answer.OK);
    }

    @ParameterizedTest
    @ValueSource(strings = {"fts3", "fts4", "fts5"})
    void aSavepointAfterAFullTextWriteIsNoConflict(String module) {
        leader.create("CREATE VIRTUAL TABLE t USING " + module + "(v)", "CREATE TABLE n(v)", "INSERT INTO n VALUES(0)");
        Client client = leader.client(BEGIN, "INSERT INTO t(rowid, v) VALUES(301, 'word')", GIVE_UP_WRITE_LOCK);
        leader.client("INSERT INTO n VALUES(5)");

        client.run("SAVEPOINT s", "UPDATE n SET v = v + 1 WHERE rowid = 1");

        assertThat(client.commit()).isEqualTo(Answer.OK);
    }
}
