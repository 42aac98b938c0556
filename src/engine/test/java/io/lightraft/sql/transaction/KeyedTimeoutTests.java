package io.lightraft.sql.transaction;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.lightraft.node.api.ReplicaException;
import io.lightraft.sql.Session;
import io.lightraft.sql.api.WriteOptions;
import io.lightraft.sql.command.SqlErrors;
import io.lightraft.sql.command.Statement;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A write with an idempotency key has one result. An attempt that times out gets that result, or is told to retry. */
class KeyedTimeoutTests {

    private static final Duration SHORT = Duration.ofMillis(300);
    private static final Duration LONG = Duration.ofMinutes(1);
    private static final String TIMED_OUT = Answer.FAILED + SqlErrors.TIMED_OUT;

    private static final String READ_COMMITTED = "ISOLATION LEVEL READ COMMITTED";
    private static final String NUMBERS = "WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n";
    private static final String HEAVY = "UPDATE t SET v = v + (" + NUMBERS + " LIMIT 200000) SELECT min(i) FROM n)";
    private static final String ENDLESS = "UPDATE t SET v = (" + NUMBERS + ") SELECT max(i) FROM n)";
    private static final String WITHOUT_WAITING =
            "UPDATE t SET v = v + 1 WHERE rowid IN (SELECT rowid FROM t FOR UPDATE NOWAIT)";

    private ScriptedLeader leader;

    @BeforeEach
    void open(@TempDir Path directory) {
        leader = new ScriptedLeader(directory.resolve("leader.sqlite"));
        leader.create("CREATE TABLE t AS SELECT 0 AS v");
    }

    @AfterEach
    void close() {
        leader.close();
    }

    private String write(Session session, String key, String sql, Duration timeout) {
        return send(session, new WriteOptions(true, timeout, /* endsWork= */ true, key), sql);
    }

    private String send(Session session, WriteOptions options, String... sql) {
        Answer answer = new Answer();
        try {
            leader.database.execute(session, Stream.of(sql).map(Statement::of).toList(), options, answer);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return answer.toString();
    }

    private String write(String key, String sql, Duration timeout) {
        return write(new Session(), key, sql, timeout);
    }

    /** Retries as the manual says, since a busy machine may use up a short timeout before the write runs. */
    private static String retrying(Callable<String> write) {
        return await().atMost(LONG)
                .ignoreExceptionsInstanceOf(ReplicaException.class)
                .until(write, answer -> true);
    }

    @Test
    void aWriteThatGotNoTurnIsToldToRetry() {
        leader.log.pauseLocks(true);
        assertThatThrownBy(() -> write("k", HEAVY, SHORT)).isInstanceOf(ReplicaException.class);
        leader.log.pauseLocks(false);

        assertThat(write("k", HEAVY, LONG)).startsWith("changed 1");
        assertThat(leader.client().rows("SELECT v FROM t")).isEqualTo("1");
    }

    /** The driver knows that a timeout says nothing about earlier attempts, and its caller expects one. */
    @Test
    void theDriverHearsOfTheTimeout() {
        leader.log.pauseLocks(true);

        assertThat(retrying(() -> write("jdbc:k", HEAVY, SHORT))).startsWith(TIMED_OUT);
    }

    @Test
    void aWriteThatRanTooLongKeepsThatResult() {
        leader.time.stop();
        CompletableFuture<String> first = CompletableFuture.supplyAsync(() -> write("k", ENDLESS, LONG));
        await().atMost(LONG).until(leader.server.stats()::isLocked);
        leader.time.advance(LONG.plusSeconds(1));
        leader.server.endOverdue();
        assertThat(first).succeedsWithin(LONG).asString().startsWith(TIMED_OUT);

        assertThat(CompletableFuture.supplyAsync(() -> write("k", ENDLESS, LONG)))
                .succeedsWithin(LONG)
                .isEqualTo(first.join());
    }

    @ParameterizedTest
    @ValueSource(strings = {"ALTER TABLE t ADD COLUMN w", "UPDATE t SET v = v + 1"})
    void aWriteThatWaitsForAnotherTransactionInVainIsToldToRetry(String sql) {
        Session session = leader.client("SET SESSION CHARACTERISTICS AS TRANSACTION " + READ_COMMITTED).session;
        Client holder = leader.client("BEGIN " + READ_COMMITTED, "UPDATE t SET v = 7");
        assertThatThrownBy(() -> write(session, "k", sql, SHORT)).isInstanceOf(ReplicaException.class);
        holder.run("ROLLBACK");
        String first = write(session, "k", sql, LONG);
        assertThat(first).startsWith("changed");

        holder.run("BEGIN " + READ_COMMITTED, "UPDATE t SET v = 7");
        assertThatThrownBy(() -> write(session, "k", sql, SHORT)).isInstanceOf(ReplicaException.class);
        holder.run("ROLLBACK");

        assertThat(write(session, "k", sql, LONG)).isEqualTo(first);
    }

    @Test
    void aWriteThatDoesNotWaitForALockIsToldToRetry() {
        Client holder = leader.client("BEGIN " + READ_COMMITTED, "UPDATE t SET v = 7");
        assertThatThrownBy(() -> write("k", WITHOUT_WAITING, LONG)).isInstanceOf(ReplicaException.Busy.class);
        holder.run("ROLLBACK");

        assertThat(write("k", WITHOUT_WAITING, LONG)).startsWith("changed 1");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aBatchThatMeetsALockDoesNothingAndIsToldToRetry(boolean meetsItFirst) {
        leader.create("CREATE TABLE other(v)");
        WriteOptions notAtomic = new WriteOptions(false, LONG, /* endsWork= */ true, "k");
        String insert = "INSERT INTO other VALUES (1)";
        String[] batch = meetsItFirst ? new String[] {WITHOUT_WAITING, insert} : new String[] {insert, WITHOUT_WAITING};
        Client holder = leader.client("BEGIN " + READ_COMMITTED, "UPDATE t SET v = 7");
        assertThatThrownBy(() -> send(new Session(), notAtomic, batch)).isInstanceOf(ReplicaException.Busy.class);
        holder.run("ROLLBACK");

        assertThat(send(new Session(), notAtomic, batch)).doesNotContain(Answer.FAILED);
        assertThat(leader.client().rows("SELECT count(*) FROM other")).isEqualTo("1");
        assertThat(leader.client().rows("SELECT v FROM t")).isEqualTo("1");
    }
}
