package io.lightraft.sql.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A concurrent transaction reads tables that nobody has written without a replay, and still sees one state. */
class ReadsWithoutReplayTests {

    private static final String CONCURRENT = "BEGIN CONCURRENT";
    private static final String WRITE = "UPDATE own SET v = v + 1";
    private static final String READ = "SELECT v FROM quiet";

    @TempDir
    Path directory;

    private ScriptedLeader leader;

    @BeforeEach
    void open() {
        leader = new ScriptedLeader(directory.resolve("leader.sqlite"));
        leader.create(
                "CREATE TABLE own(id INTEGER PRIMARY KEY, v)",
                "CREATE TABLE quiet(v)",
                "CREATE TABLE busy(v)",
                "CREATE TABLE child(own REFERENCES own ON DELETE CASCADE)",
                "CREATE VIEW recent AS SELECT last_insert_rowid() AS id, changes() AS n",
                "INSERT INTO own VALUES(1, 0)",
                "INSERT INTO quiet VALUES('a')",
                "INSERT INTO busy VALUES(0)",
                "INSERT INTO child VALUES(1)");
    }

    @AfterEach
    void close() {
        leader.close();
    }

    @Test
    void suchAReadDoesNotWaitForTheWriter() {
        Client client = leader.client(CONCURRENT, WRITE).waitAtMost(Duration.ofSeconds(5));
        leader.client("UPDATE busy SET v = 1");
        Client holder = leader.client("BEGIN IMMEDIATE", "UPDATE busy SET v = 2");

        assertThat(client.rows(READ)).isEqualTo("'a'");

        holder.run("COMMIT");
        assertThat(client.commit()).isEqualTo(Answer.OK);
    }

    @Test
    void itIsStillCheckedAtCommit() {
        Client client = leader.client(CONCURRENT, WRITE, READ);
        leader.client("UPDATE quiet SET v = 'b'");

        assertThat(client.commit()).startsWith(Answer.CONFLICT);
    }

    @Test
    void itIsCheckedWhenTheTransactionMovesToALaterState() {
        Client client = leader.client(CONCURRENT, WRITE, READ);
        leader.client("UPDATE quiet SET v = 'b'");

        assertThat(client.ask(WRITE)).startsWith(Answer.CONFLICT);
    }

    @Test
    void aTableThatOthersHaveChangedIsReadTogetherWithEverythingElse() {
        Client client = leader.client(CONCURRENT, "SELECT v FROM busy", WRITE);
        leader.client("BEGIN CONCURRENT", "UPDATE busy SET v = 1", "UPDATE quiet SET v = 'b'", "COMMIT");

        assertThat(client.ask(READ)).startsWith(Answer.CONFLICT);
    }

    @Test
    void aReadAfterANestedCommitSeesIt() {
        Client client = leader.client(CONCURRENT, WRITE);
        leader.client("BEGIN CONCURRENT", "UPDATE quiet SET v = 'b'", "COMMIT");

        assertThat(client.rows(READ)).isEqualTo("'b'");
        assertThat(client.commit()).isEqualTo(Answer.OK);
    }

    @Test
    void theLockComesWithTheTransactionsOwnWrites() {
        Client client = leader.client(CONCURRENT, WRITE, READ);

        assertThat(client.rows("SELECT v FROM own FOR UPDATE")).isEqualTo("1");
    }

    @Test
    void whatDependsOnTheConnectionIsReadAfterAReplay() {
        Client client = leader.client(CONCURRENT, "INSERT INTO own VALUES(7, 0)");
        leader.park();

        assertThat(client.rows("SELECT last_insert_rowid(), changes()")).isEqualTo("7:1");
        assertThat(client.rows("SELECT * FROM recent")).isEqualTo("7:1");
        assertThat(client.run("PRAGMA case_sensitive_like = ON").rows("SELECT v LIKE 'A' FROM quiet"))
                .isEqualTo("0");
    }

    @Test
    void cascadesCountAsWrites() {
        assertThat(leader.client(CONCURRENT, "DELETE FROM own").rows("SELECT count(*) FROM child"))
                .isEqualTo("0");
    }

    @Test
    void randomValuesStayTheSameInTheReplay() {
        Client client = leader.client(CONCURRENT, WRITE, "SELECT random(), datetime('now', 'subsec'), v FROM quiet");
        leader.client("UPDATE quiet SET v = 'a'");

        assertThat(client.commit()).isEqualTo(Answer.OK);
    }
}
