package io.lightraft.sql.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A statement that was cheap when it ran, and is slow when it is repeated, is a conflict for its transaction alone. */
@Timeout(60)
class SlowReplayTests {

    private static final String TOO_LONG = "checking this statement for conflicts took too long";

    @TempDir
    Path directory;

    private ScriptedLeader leader;

    @BeforeEach
    void open() {
        leader = new ScriptedLeader(directory.resolve("leader.sqlite"));
        leader.create(
                "CREATE TABLE size(n)",
                "INSERT INTO size VALUES(1)",
                "CREATE TABLE t(x)",
                "CREATE TABLE total AS SELECT 0 AS n",
                "CREATE VIEW numbers AS WITH RECURSIVE s(i) AS"
                        + " (SELECT 1 UNION ALL SELECT i + 1 FROM s WHERE i < (SELECT n FROM size)) SELECT i FROM s",
                "CREATE VIEW many_steps AS SELECT min(i) FROM numbers WHERE i + 0 > 0",
                "CREATE VIEW slow_steps AS SELECT count(hex(hex(hex(zeroblob(min(i - 1, 1) * 1900000))))) FROM numbers");
    }

    @AfterEach
    void close() {
        leader.close();
    }

    private Client copying(String view) {
        return leader.client("BEGIN CONCURRENT", "UPDATE total SET n = (SELECT * FROM " + view + ")");
    }

    private void makeViewsEndless() {
        leader.client("UPDATE size SET n = 1e18");
    }

    /** The next statement replays in a group's check, on the shared writer, or for the write lock. */
    @Tag("thorough")
    @ParameterizedTest
    @CsvSource({
        "many_steps, COMMIT",
        "many_steps, SELECT n FROM total",
        "many_steps, CREATE TABLE u(x)",
        "slow_steps, COMMIT",
        "slow_steps, SELECT n FROM total",
        "slow_steps, CREATE TABLE u(x)"
    })
    void failsAloneWhereverItIsReplayed(String view, String next) {
        Client slow = copying(view);
        Client bystander = leader.client("BEGIN CONCURRENT", "INSERT INTO t VALUES('bystander')");
        makeViewsEndless();

        assertThat(slow.ask(next)).startsWith(Answer.CONFLICT).contains(TOO_LONG);
        assertThat(bystander.commit()).isEqualTo(Answer.OK);
        assertThat(leader.client().rows("SELECT x FROM t")).isEqualTo("'bystander'");
    }

    @Test
    void theOtherMembersOfItsGroupAreCommitted() {
        Client before = leader.client("BEGIN CONCURRENT", "INSERT INTO t(rowid, x) VALUES(100, 'before')");
        Client first = copying("many_steps");
        Client second = copying("slow_steps");
        Client after = leader.client("BEGIN CONCURRENT", "INSERT INTO t(rowid, x) VALUES(200, 'after')");
        makeViewsEndless();

        List<CompletableFuture<String>> answers = new ArrayList<>();
        leader.log.pauseLocks(true);
        List.of(before, first, second, after).forEach(client -> answers.add(leader.enqueueCommit(client)));
        leader.log.pauseLocks(false);

        assertThat(List.of(answers.get(1).join(), answers.get(2).join())).allMatch(answer -> answer.contains(TOO_LONG));
        assertThat(List.of(answers.get(0).join(), answers.get(3).join())).containsOnly(Answer.OK);
        assertThat(leader.client().rows("SELECT x FROM t")).isEqualTo("'before' 'after'");
    }
}
