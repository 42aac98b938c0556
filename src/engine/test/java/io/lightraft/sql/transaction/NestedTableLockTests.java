package io.lightraft.sql.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An outer transaction waits for its nested one where the leader can't see it. A table lock must not stop the two. */
class NestedTableLockTests {
    private static final String BEGIN = "BEGIN ISOLATION LEVEL READ COMMITTED";
    private static final String NESTED = BEGIN + " /* nested */";

    /** After a TEMP table, a write locks all the tables that it opens. */
    private static final String TEMP = "CREATE TEMP TABLE IF NOT EXISTS scratch(a); ";

    private static final String CASCADE = TEMP + "REPLACE INTO post VALUES(1)";
    private static final String TRIGGER = TEMP + "INSERT INTO visit VALUES(1)";
    private static final String OWN_ROWS = "INSERT INTO tag VALUES(2, 'new', 0), (2, 'newer', 0)";
    private static final String TAGS = "SELECT group_concat(concat_ws(' ', post, name, n)) FROM tag";

    private ScriptedLeader leader;

    @BeforeEach
    void open(@TempDir Path directory) {
        leader = new ScriptedLeader(directory.resolve("leader.sqlite"));
        leader.create(
                "CREATE TABLE post(id INTEGER PRIMARY KEY)",
                "CREATE TABLE tag(post REFERENCES post ON DELETE CASCADE, name, n, PRIMARY KEY(post, name)) WITHOUT ROWID",
                "CREATE TABLE visit(post)",
                "CREATE TRIGGER counted AFTER INSERT ON visit BEGIN UPDATE tag SET n = n + 1 WHERE post = new.post; END",
                "INSERT INTO post VALUES(1), (2), (3)",
                "INSERT INTO tag VALUES(1, 'a', 0), (2, 'b', 0), (3, 'c', 0)");
        leader.time.stop();
    }

    @AfterEach
    void close() {
        leader.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {CASCADE, TRIGGER})
    void theOuterOneHasLockedTheTable(String locksTable) {
        assertBothCommit(locksTable, OWN_ROWS);
    }

    @ParameterizedTest
    @ValueSource(strings = {CASCADE, TRIGGER})
    void theNestedOneLocksTheTable(String locksTable) {
        assertBothCommit(OWN_ROWS, locksTable);
    }

    @ParameterizedTest
    @ValueSource(strings = {"REPLACE INTO post VALUES(1)", "INSERT INTO visit VALUES(1)"})
    void withoutATempTableCascadesAndTriggersLockOnlyTheirRows(String write) {
        Client outer = client(BEGIN, write);

        assertThat(leader.start(() -> commit(NESTED, OWN_ROWS))).isCompletedWithValue(Answer.OK);
        outer.run("COMMIT");
    }

    @Test
    void bothLockTheTable() {
        assertBothCommit(CASCADE, TEMP + "INSERT INTO visit VALUES(3)");
    }

    @Test
    void theNestedOnePassesOthersThatWaitForTheOuterOne() {
        Client outer = client(BEGIN, "UPDATE tag SET n = 7 WHERE post = 3 AND name = 'c'");
        CompletableFuture<String> other = leader.start(() -> commit(BEGIN, CASCADE));
        CompletableFuture<String> nested = leader.start(() -> commit(NESTED, OWN_ROWS));

        letOuterIdle();

        assertThat(nested).isCompletedWithValue(Answer.OK);
        assertThat(other).isNotDone();
        outer.run("COMMIT");
        assertThat(other.join()).isEqualTo(Answer.OK);
    }

    @Test
    void aTransactionThatIsNotNestedKeepsWaiting() {
        Client holder = client(BEGIN, CASCADE);
        CompletableFuture<String> other = leader.start(() -> commit(BEGIN, OWN_ROWS));

        letOuterIdle();

        assertThat(other).isNotDone();
        holder.run("COMMIT");
        assertThat(other.join()).isEqualTo(Answer.OK);
    }

    @Test
    void aNestedOneStillWaitsForARow() {
        Client outer = client(BEGIN, "UPDATE tag SET n = n + 1 WHERE post = 1 AND name = 'a'");
        CompletableFuture<String> nested =
                leader.start(() -> commit(NESTED, "UPDATE tag SET n = n + 1 WHERE post = 1 AND name = 'a'"));

        letOuterIdle();

        assertThat(nested).isNotDone();
        outer.run("COMMIT");
        assertThat(nested.join()).isEqualTo(Answer.OK);
        assertThat(leader.client().rows(TAGS)).contains("1 a 2");
    }

    @Test
    void aNestedOneThatChangesALockedRowUnnoticedLosesNoUpdate() {
        Client outer = client(BEGIN, "UPDATE tag SET n = 7 WHERE post = 1 AND name = 'a'");
        CompletableFuture<String> nested = leader.start(() -> commit(NESTED, TRIGGER));

        letOuterIdle();

        assertThat(nested).isCompletedWithValue(Answer.OK);
        assertThat(outer.askBriefly("COMMIT")).startsWith("failed SQLITE_BUSY_SNAPSHOT");
        assertThat(leader.client().rows(TAGS)).contains("1 a 1");
    }

    private void assertBothCommit(String ofOuter, String ofNested) {
        Client alone = client(BEGIN, ofOuter).run(ofNested.split("; "));
        String expected = alone.rows(TAGS);
        alone.run("ROLLBACK");
        Client outer = client(BEGIN, ofOuter);
        CompletableFuture<String> nested = leader.start(() -> commit(NESTED, ofNested));
        assertThat(nested).isNotDone();

        letOuterIdle();

        assertThat(nested).isCompletedWithValue(Answer.OK);
        assertThat(outer.run("COMMIT").rows(TAGS)).isEqualTo(expected);
    }

    private void letOuterIdle() {
        leader.advance(Duration.ofMillis(TransactionLimits.DEFAULT.contendedIdleMillis() + 1));
    }

    /** It gives up the write lock, as the driver does before a nested transaction. */
    private Client client(String begin, String writes) {
        return leader.client("PRAGMA foreign_keys = ON", begin)
                .run(writes.split("; "))
                .run("SET TRANSACTION CONCURRENT");
    }

    private String commit(String begin, String write) {
        return client(begin, write).ask("COMMIT");
    }
}
