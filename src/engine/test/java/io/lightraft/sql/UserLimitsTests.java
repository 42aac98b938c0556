package io.lightraft.sql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.lightraft.node.api.ReplicaException;
import io.lightraft.sql.api.ReadLevel;
import io.lightraft.sql.api.ReadOptions;
import io.lightraft.sql.api.UserLimits;
import io.lightraft.sql.command.Statement;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(20)
class UserLimitsTests {

    private static final String ENDLESS = "WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n) ";

    /** How long to wait for other writers, which is a separate limit. It is longer than a test may take. */
    private static final Duration WAIT = Duration.ofMinutes(1);

    @TempDir
    Path directory;

    private SingleNode node;

    @BeforeEach
    void open() {
        node = new SingleNode(directory, 4);
        node.commitElsewhere("CREATE TABLE t(a)");
    }

    @AfterEach
    void close() {
        node.close();
    }

    private static Session sessionOf(UserLimits user) {
        Session session = new Session();
        session.limitTo(user);
        return session;
    }

    private String answer(Session session, String sql) {
        RecordingSink sink = new RecordingSink();
        try {
            node.database.run(
                    session, Statement.of(sql), new ReadOptions(ReadLevel.LINEARIZABLE, null, WAIT, false), sink);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return String.join("\n", sink.lines);
    }

    @Test
    void whatRunsForLongerThanItsUserMayIsEndedAndTold() {
        Session session = sessionOf(new UserLimits("ann", 50, 0, new AtomicInteger()));
        assertThat(answer(session, ENDLESS + "SELECT count(*) FROM n"))
                .contains("query timeout", "ann is 50 ms", "(workMs)");
        assertThat(answer(session, "INSERT INTO t " + ENDLESS + "SELECT i FROM n"))
                .contains("nothing was done, as it took longer than 50 ms (workMs");
        assertThat(answer(session, "SELECT count(*) FROM t")).contains("row [0]");

        answer(session, "BEGIN");
        assertThat(answer(session, ENDLESS + "SELECT count(*) FROM n")).contains("50 ms (workMs");
    }

    @Test
    void whoWaitsForOthersDoesNotWork() {
        node.othersWrite = new CompletableFuture<>();
        Session session = sessionOf(new UserLimits("ann", 50, 0, new AtomicInteger()));
        answer(session, "BEGIN");
        CompletableFuture<String> waiting =
                CompletableFuture.supplyAsync(() -> answer(session, "INSERT INTO t VALUES(1)"));
        assertThatThrownBy(() -> waiting.get(500, TimeUnit.MILLISECONDS)).isInstanceOf(TimeoutException.class);
        node.othersWrite.complete(null);
        assertThat(waiting.join()).startsWith("changed 1");
    }

    @Test
    void aUserRunsNoMoreAtOnceThanItMayInAllSessions() {
        UserLimits ann = new UserLimits("ann", 0, 1, new AtomicInteger());
        Session busy = sessionOf(ann);
        CompletableFuture<String> first =
                CompletableFuture.supplyAsync(() -> answer(busy, ENDLESS + "SELECT count(*) FROM n"));
        await().until(() -> ann.running().get() == 1);

        assertThatThrownBy(() -> answer(sessionOf(ann), "SELECT 1"))
                .isInstanceOf(ReplicaException.Busy.class)
                .hasMessageContainingAll("ann has reached the limit of 1", "(statements)", "Nothing was done");
        assertThat(answer(new Session(), "SELECT 1")).as("others").contains("row [1]");

        await().until(() -> {
            busy.cancel();
            return first.isDone();
        });
        assertThat(answer(sessionOf(ann), "SELECT 1")).contains("row [1]");
    }
}
