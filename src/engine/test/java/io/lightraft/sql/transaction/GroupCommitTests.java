package io.lightraft.sql.transaction;

import static io.lightraft.sql.transaction.Answer.CONFLICT;
import static io.lightraft.sql.transaction.Answer.OK;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Which waiting transactions the leader appends together, and what becomes of the others. */
class GroupCommitTests {

    private static final String TABLE = "CREATE TABLE t(id INTEGER PRIMARY KEY, v)";

    @TempDir
    Path directory;

    private ScriptedLeader leader;

    @BeforeEach
    void open() {
        leader = new ScriptedLeader(directory.resolve("leader.sqlite"));
        leader.create(TABLE);
    }

    @AfterEach
    void close() {
        leader.close();
    }

    private Client begun(String... statements) {
        return leader.client("BEGIN CONCURRENT").run(statements);
    }

    private Client inserting(int id) {
        return begun("INSERT INTO t VALUES(" + id + ", 0)");
    }

    /** The sizes of the groups since the tables were created. */
    private List<Integer> groups() {
        List<Integer> all = leader.log.groups();
        return all.subList(1, all.size());
    }

    private String ids() {
        return leader.client().rows("SELECT id FROM t");
    }

    @Test
    void waitingTransactionsAreAppendedTogether() {
        assertThat(leader.commitTogether(inserting(1), inserting(2), inserting(3)))
                .containsExactly(OK, OK, OK);
        assertThat(groups()).containsExactly(3);
    }

    @Test
    void aMemberThatConflictsLeavesNothingForTheOthersToSee() {
        Client loser = begun("INSERT INTO t VALUES(2, 0)", "INSERT INTO t VALUES(1, 0)");

        List<String> answers = leader.commitTogether(inserting(1), loser, inserting(2));

        assertThat(answers.get(1)).startsWith(CONFLICT);
        assertThat(answers.get(2)).isEqualTo(OK);
        assertThat(ids()).isEqualTo("1 2");
    }

    /** Without a SQLite transaction, the next member's RELEASE would commit to the leader's file alone. */
    @Test
    void aMemberThatEndsTheSqliteTransactionFailsAlone() {
        Client ending = begun("INSERT OR ROLLBACK INTO t VALUES(1, 1)");

        List<String> answers = leader.commitTogether(inserting(1), ending, inserting(2), inserting(1));

        assertThat(List.of(answers.get(0), answers.get(2))).containsOnly(OK);
        assertThat(List.of(answers.get(1), answers.get(3))).allMatch(answer -> answer.startsWith(CONFLICT));
        assertThat(ids()).isEqualTo("1 2");
    }

    @Test
    void savepointsOfOneMemberDoNotExistForTheNext() {
        Client first = begun("SAVEPOINT s", "INSERT INTO t VALUES(1, 0)");
        Client second = inserting(2);
        assertThat(second.ask("ROLLBACK TO s")).contains("no such savepoint");
        assertThat(second.ask("RELEASE _lightraft_member")).startsWith(Answer.FAILED);

        assertThat(leader.commitTogether(first, second)).containsExactly(OK, OK);
        assertThat(ids()).isEqualTo("1 2");
    }

    @Test
    void aMemberWhoseOutcomeWasAskedForIsLeftOut() {
        Client settled = inserting(1);
        Client other = inserting(2);
        assertThat(leader.client().commit(settled.key)).contains("rolled back");

        List<String> answers = leader.commitTogether(settled, other);

        assertThat(answers.get(0)).contains("rolled back");
        assertThat(answers.get(1)).isEqualTo(OK);
        assertThat(ids()).isEqualTo("2");
    }

    @Test
    void aViolatedDeferredKeyFailsOnlyItsOwnTransaction() {
        leader.client("CREATE TABLE late(t REFERENCES t DEFERRABLE INITIALLY DEFERRED)");
        leader.client("CREATE TABLE early(t REFERENCES t)");
        assertOrphanFailsAlone(begun("INSERT INTO late VALUES(9)"), 1);

        leader.client("DROP TABLE late");
        assertOrphanFailsAlone(begun("PRAGMA defer_foreign_keys = ON", "INSERT INTO early VALUES(9)"), 2);
    }

    private void assertOrphanFailsAlone(Client orphan, int id) {
        List<String> answers = leader.commitTogether(orphan, inserting(id));

        assertThat(answers.get(0)).contains("FOREIGN KEY constraint failed");
        assertThat(answers.get(1)).isEqualTo(OK);
    }

    @Test
    void eachMemberIsCheckedWithItsOwnSettings() {
        leader.client("CREATE TABLE child(t REFERENCES t)");
        Client unchecked =
                leader.client("PRAGMA foreign_keys = OFF", "BEGIN CONCURRENT", "INSERT INTO child VALUES(9)");
        Client sensitive = begun("PRAGMA case_sensitive_like = ON", "INSERT INTO t VALUES(2, 'a' LIKE 'A')");
        Client usual = begun("INSERT INTO t VALUES(3, 'a' LIKE 'A') RETURNING v");

        assertThat(leader.commitTogether(inserting(1), unchecked, sensitive, usual))
                .containsOnly(OK);
        assertThat(leader.client().rows("SELECT * FROM t")).isEqualTo("1:0 2:0 3:1");
    }

    @Test
    void aCommitThatTimesOutInTheQueueIsRolledBack() {
        Client impatient = inserting(1).waitAtMost(Duration.ofMillis(300));
        Client patient = inserting(2);
        leader.log.pauseLocks(true);
        CompletableFuture<String> later = leader.enqueueCommit(patient);

        assertThat(impatient.commit()).contains("the transaction was rolled back");

        leader.log.pauseLocks(false);
        assertThat(later.join()).isEqualTo(OK);
        assertThat(ids()).isEqualTo("2");
    }

    @Test
    void aKeyThatAnEarlierMemberUsedAndDeletedIsNotHandedOutAgain() {
        leader.client("CREATE TABLE ticket(id INTEGER PRIMARY KEY AUTOINCREMENT)");
        Client reserving = begun("INSERT INTO ticket DEFAULT VALUES");
        Client taking = begun("INSERT INTO ticket VALUES(1)", "DELETE FROM ticket");

        List<String> answers = leader.commitTogether(taking, reserving);

        assertThat(answers.get(0)).isEqualTo(OK);
        assertThat(answers.get(1)).startsWith(CONFLICT);
    }

    @Test
    void keysStayReservedUntilTheirGroupIsApplied() {
        String next = "INSERT INTO t(v) VALUES(0) RETURNING id";
        List<CompletableFuture<String>> appended = leader.startCommits(List.of(begun(next), begun(next)));
        Client late = begun();

        assertThat(late.rows(next)).isEqualTo("3");
        assertThat(leader.commitTogether(late)).containsExactly(OK);
        assertThat(appended).allMatch(answer -> answer.join().equals(OK));
    }
}
