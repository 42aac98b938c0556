package io.lightraft.sql.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The classic anomalies of weaker isolation levels occur neither in deferred nor in concurrent transactions. */
class AnomalyTests {

    private static final String DEFERRED = "BEGIN";
    private static final String CONCURRENT = "BEGIN CONCURRENT";
    private static final String ALL = "SELECT * FROM account";

    @TempDir
    static Path directory;

    private static ScriptedLeader leader;

    @BeforeAll
    static void open() {
        leader = new ScriptedLeader(directory.resolve("leader.sqlite"));
        leader.create("CREATE TABLE account(id INTEGER PRIMARY KEY, balance)");
    }

    @BeforeEach
    void fill() {
        leader.client("DELETE FROM account", "INSERT INTO account VALUES(1, 50), (2, 50)");
    }

    @AfterAll
    static void close() {
        leader.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {DEFERRED, CONCURRENT})
    void noLostUpdate(String begin) {
        Client first = leader.client(begin, "SELECT balance FROM account WHERE id = 1");
        Client second = leader.client(begin, "SELECT balance FROM account WHERE id = 1");
        first.run("UPDATE account SET balance = 60 WHERE id = 1", "COMMIT");

        assertThat(second.ask("UPDATE account SET balance = 70 WHERE id = 1")).startsWith(Answer.CONFLICT);
        second.run("ROLLBACK");
        assertThat(second.rows(ALL)).isEqualTo("1:60 2:50");
    }

    @Test
    void noLostUpdateWithinAGroup() {
        Client first = leader.client(CONCURRENT, ALL, "UPDATE account SET balance = 60 WHERE id = 1");
        Client second = leader.client(CONCURRENT, ALL, "UPDATE account SET balance = 70 WHERE id = 1");

        assertOnlyTheFirstCommits(first, second, "1:60 2:50");
    }

    @ParameterizedTest
    @ValueSource(strings = {DEFERRED, CONCURRENT})
    void noWriteSkew(String begin) {
        Client first = leader.client(begin, "SELECT sum(balance) >= 100 FROM account");
        Client second = leader.client(begin, "SELECT sum(balance) >= 100 FROM account");
        first.run("UPDATE account SET balance = balance - 100 WHERE id = 1", "COMMIT");

        assertThat(second.ask("UPDATE account SET balance = balance - 100 WHERE id = 2"))
                .startsWith(Answer.CONFLICT);
        second.run("ROLLBACK");
        assertThat(second.rows(ALL)).isEqualTo("1:-50 2:50");
    }

    @Test
    void noWriteSkewWithinAGroup() {
        String covered = "SELECT sum(balance) >= 100 FROM account";
        Client first = leader.client(CONCURRENT, covered, "UPDATE account SET balance = balance - 100 WHERE id = 1");
        Client second = leader.client(CONCURRENT, covered, "UPDATE account SET balance = balance - 100 WHERE id = 2");

        assertOnlyTheFirstCommits(first, second, "1:-50 2:50");
    }

    @ParameterizedTest
    @ValueSource(strings = {DEFERRED, CONCURRENT})
    void noPhantom(String begin) {
        String rich = "SELECT id FROM account WHERE balance > 90";
        Client reader = leader.client(begin, rich);
        leader.client(begin, "INSERT INTO account(balance) VALUES(100)", "COMMIT");

        assertThat(reader.rows(rich)).isEmpty();
        assertThat(reader.ask("INSERT INTO account(balance) VALUES(100)")).startsWith(Answer.CONFLICT);
        reader.run("ROLLBACK");
    }

    @Test
    void noPhantomWithinAGroup() {
        String rich = "SELECT id FROM account WHERE balance > 90";
        Client first = leader.client(CONCURRENT, rich, "INSERT INTO account(balance) VALUES(100)");
        Client second = leader.client(CONCURRENT, rich, "INSERT INTO account(balance) VALUES(200)");

        assertOnlyTheFirstCommits(first, second, "1:50 2:50 3:100");
    }

    @ParameterizedTest
    @ValueSource(strings = {DEFERRED, CONCURRENT})
    void noReadSkew(String begin) {
        Client reader = leader.client(begin, "SELECT balance FROM account WHERE id = 1");
        leader.client("UPDATE account SET balance = iif(id = 1, 0, 100)");

        assertThat(reader.rows("SELECT balance FROM account WHERE id = 2")).isEqualTo("50");
        assertThat(reader.commit()).isEqualTo(Answer.OK);
    }

    /** It has no snapshot any more, so it must fail before it sees the second state. */
    @Test
    void noReadSkewAfterAWrite() {
        Client reader = leader.client(
                CONCURRENT, "INSERT INTO account VALUES(3, 0)", "SELECT balance FROM account WHERE id = 1");
        leader.client("UPDATE account SET balance = iif(id = 1, 0, 100)");

        assertThat(reader.ask("SELECT balance FROM account WHERE id = 2")).startsWith(Answer.CONFLICT);
    }

    @Test
    void noDirtyRead() {
        Client writer = leader.client(CONCURRENT, "UPDATE account SET balance = 0 WHERE id = 1");
        Client reader = leader.client(CONCURRENT, "UPDATE account SET balance = 1 WHERE id = 2");

        assertThat(reader.rows(ALL)).isEqualTo("1:50 2:1");
        assertThat(leader.client().rows(ALL)).isEqualTo("1:50 2:50");
        writer.run("ROLLBACK");
        reader.run("ROLLBACK");
    }

    private static void assertOnlyTheFirstCommits(Client first, Client second, String rows) {
        assertThat(leader.commitTogether(first, second))
                .satisfiesExactly(
                        answer -> assertThat(answer).isEqualTo(Answer.OK),
                        answer -> assertThat(answer).startsWith(Answer.CONFLICT));
        assertThat(first.rows(ALL)).isEqualTo(rows);
    }
}
