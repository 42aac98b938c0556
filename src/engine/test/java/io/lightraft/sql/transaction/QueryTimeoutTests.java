package io.lightraft.sql.transaction;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.lightraft.sql.Session;
import io.lightraft.sql.api.ReadLevel;
import io.lightraft.sql.api.ReadOptions;
import io.lightraft.sql.command.SqlErrors;
import io.lightraft.sql.command.Statement;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A client's own timeout covers a statement's waits and its work together, and is reported as a timeout. */
class QueryTimeoutTests {

    private static final Statement ENDLESS = Statement.of(
            "UPDATE t SET v = (WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n) SELECT max(i) FROM n)");
    private static final ReadOptions ONE_MINUTE =
            new ReadOptions(ReadLevel.LINEARIZABLE, null, Duration.ofMinutes(1), /* endsWork= */ true);

    private ScriptedLeader leader;

    @BeforeEach
    void open(@TempDir Path directory) {
        leader = new ScriptedLeader(directory.resolve("leader.sqlite"));
        leader.create("CREATE TABLE t AS SELECT 0 AS v");
        leader.time.stop();
    }

    @AfterEach
    void close() {
        leader.close();
    }

    /** Returns once the statement waits for the write lock, which is not granted yet. */
    private CompletableFuture<String> sendEndlessUpdate(String before) {
        Session session = leader.client(before).session;
        leader.log.pauseLocks(true);
        return leader.enqueue(() -> {
            Answer answer = new Answer();
            try {
                leader.database.run(session, ENDLESS, ONE_MINUTE, answer);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
            return answer.toString();
        });
    }

    private static void assertTimesOut(CompletableFuture<String> answer) {
        assertThat(answer)
                .succeedsWithin(Duration.ofSeconds(30))
                .asString()
                .startsWith(Answer.FAILED + SqlErrors.TIMED_OUT);
    }

    @ParameterizedTest
    @ValueSource(strings = {"SELECT 1", "BEGIN", "BEGIN CONCURRENT"})
    void aWaitDoesNotGiveTheStatementMoreTime(String before) {
        CompletableFuture<String> answer = sendEndlessUpdate(before);
        leader.advance(Duration.ofSeconds(40));
        leader.log.pauseLocks(false);
        await().until(leader.server.stats()::isLocked);

        leader.advance(Duration.ofSeconds(21));

        assertTimesOut(answer);
    }

    @ParameterizedTest
    @ValueSource(strings = {"SELECT 1", "BEGIN CONCURRENT"})
    void aStatementThatWasTooSlowToShareTimesOutWhileItWaitsForTheLock(String before) {
        CompletableFuture<String> answer = sendEndlessUpdate(before);

        leader.time.advance(Duration.ofSeconds(62));

        assertTimesOut(answer);
    }
}
