package io.lightraft.sql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.lightraft.node.api.ReplicaException;
import io.lightraft.sql.api.ReadLevel;
import io.lightraft.sql.api.ReadOptions;
import io.lightraft.sql.api.SqlFailure;
import io.lightraft.sql.api.UserLimits;
import io.lightraft.sql.api.WriteOptions;
import io.lightraft.sql.command.SqlErrors;
import io.lightraft.sql.command.Statement;
import io.lightraft.sql.command.StatementResult;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code PRAGMA changes} on one node, which has a single read connection. */
class FeedReadsTests {

    private static final Duration TIMEOUT = Duration.ofSeconds(20);

    @TempDir
    Path directory;

    private SingleNode node;
    private SqlSession sql;
    private String start;

    /** The rows of one read. */
    private record Batch(List<List<@Nullable Object>> rows) {
        List<@Nullable Object> end() {
            return rows.get(rows.size() - 1);
        }

        String reached() {
            return String.valueOf(end().get(0));
        }

        /** Each change as its table, operation and new row, with a full stop if it ends a transaction. */
        List<String> changes() {
            return rows.subList(0, rows.size() - 1).stream()
                    .map(row -> row.get(4) + " " + row.get(5) + " " + row.get(8)
                            + (Long.valueOf(1).equals(row.get(3)) ? "." : ""))
                    .toList();
        }
    }

    @BeforeEach
    void watchTwoTables() {
        node = new SingleNode(directory, 1);
        sql = new SqlSession(node.database, ReadOptions.DEFAULT);
        sql.run("CREATE TABLE a(n INTEGER PRIMARY KEY); CREATE TABLE b(n INTEGER PRIMARY KEY); CREATE TABLE c(n)");
        sql.run("PRAGMA watch='a'");
        sql.run("PRAGMA watch='b'");
        start = read("").reached();
    }

    @AfterEach
    void close() {
        node.close();
    }

    @Test
    void programsGetAFailuresCodeWithoutItsCause() {
        String moved = "PRAGMA consumed='nobody " + start + " " + start + "'";

        assertThatThrownBy(() -> sql.run(moved))
                .hasMessageContaining("position has moved")
                .isInstanceOfSatisfying(
                        SqlFailure.class, e -> assertThat(e.code()).isEqualTo(SqlErrors.REFUSED));
    }

    private Batch read(String arguments) {
        return new Batch(sql.rows("PRAGMA changes='" + arguments + "'"));
    }

    private Batch read(Session session, String arguments) {
        Collector rows = new Collector(session);
        try {
            node.database.run(session, Statement.of("PRAGMA changes='" + arguments + "'"), ReadOptions.DEFAULT, rows);
        } catch (IOException e) {
            throw new AssertionError(e);
        }
        return new Batch(((StatementResult.Rows) rows.only()).rows());
    }

    /** Starts a read, and returns once it is blocked in its wait for changes. */
    private CompletableFuture<Batch> waiting(Session session, String arguments) {
        CompletableFuture<Batch> batch = new CompletableFuture<>();
        Thread thread = new Thread(() ->
                batch.completeAsync(() -> read(session, "wait=60s&after=" + start + "&" + arguments), Runnable::run));
        thread.start();
        await().pollInterval(Duration.ofMillis(2)).until(() -> thread.getState() == Thread.State.TIMED_WAITING);
        return batch.orTimeout(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
    }

    private void insertMany(String table, int count) {
        sql.run("WITH RECURSIVE s(n) AS (SELECT 1 UNION ALL SELECT n + 1 FROM s LIMIT " + count + ") INSERT INTO "
                + table + " SELECT NULL FROM s");
    }

    @Test
    void returnsTheChangesAfterAPositionAndThenThePositionReached() {
        sql.run("INSERT INTO a VALUES(1)");
        sql.run("DELETE FROM a");

        Batch batch = read("after=" + start);

        assertThat(batch.changes()).containsExactly("a c {\"n\":1}.", "a d null.");
        assertThat(batch.rows.get(1).subList(6, 8)).containsExactly("[\"n\"]", "{\"n\":1}");
        assertThat(batch.end())
                .containsExactly(batch.rows.get(1).get(0), null, null, null, null, "position", null, null, null, null);
        assertThat(read("after=" + batch.reached()).changes()).isEmpty();
        assertThat(read("after=now").reached()).isEqualTo(batch.reached());
        assertThat(read("after=oldest").changes()).hasSize(4).startsWith("a reset null.", "b reset null.");
    }

    @Test
    void seesWhatOtherNodesHaveCommitted() {
        node.commitElsewhere("INSERT INTO a VALUES(1)");

        assertThat(read("after=" + start).changes()).hasSize(1);
    }

    @Test
    void aTransactionEndsWithItsLastChangeAmongTheTablesAskedFor() {
        sql.run("BEGIN; INSERT INTO a VALUES(1); INSERT INTO b VALUES(1); INSERT INTO a VALUES(2);"
                + " INSERT INTO b VALUES(2); COMMIT");

        Batch batch = read("tables=A&after=" + start);

        assertThat(batch.changes()).containsExactly("a c {\"n\":1}", "a c {\"n\":2}.");
        assertThat(batch.reached()).isEqualTo(read("").reached());
        assertThat(read("tables=a%2Cb&after=" + start).changes()).hasSize(4);
    }

    @Test
    void aBatchSplitsATransactionOnlyIfThatAloneExceedsTheLimit() {
        insertMany("a", 2);
        insertMany("a", 4);
        insertMany("a", 3);
        List<Integer> sizes = new ArrayList<>();
        List<String> all = new ArrayList<>();

        for (Batch batch = read("limit=3&after=" + start);
                !batch.changes().isEmpty();
                batch = read("limit=3&after=" + batch.reached())) {
            sizes.add(batch.changes().size());
            all.addAll(batch.changes());
        }

        assertThat(sizes).containsExactly(2, 3, 1, 3);
        assertThat(all).isEqualTo(read("after=" + start).changes());
    }

    @Test
    void valuesKeepTheirTypesInChangesAndSnapshots() {
        sql.run("CREATE TABLE v(i, r, e, t, x, b, z)");
        sql.run("PRAGMA watch='v'");
        String before = read("").reached();
        sql.run("INSERT INTO v VALUES(-9223372036854775808, 2.0, -9e999, 'é\"' || char(10, 0), CAST(x'ff' AS TEXT),"
                + " x'0001', NULL)");
        String values = "\"i\":-9223372036854775808,\"r\":2.0,\"e\":-9e999,\"t\":\"é\\\"\\n\\u0000\","
                + "\"x\":{\"base64\":\"/w==\",\"text\":true},\"b\":{\"base64\":\"AAE=\"},\"z\":null";

        List<@Nullable Object> change = read("after=" + before).rows.get(0);

        assertThat((String) change.get(8)).contains(values);
        assertThat(read("after=snapshot&tables=v").rows.get(0).subList(6, 9)).isEqualTo(change.subList(6, 9));
    }

    @Test
    void aBatchOfLongRowsIsLimitedInSize() {
        sql.run("ALTER TABLE a ADD COLUMN v");
        String before = read("").reached();
        for (int i = 0; i < 8; i++) {
            sql.run("INSERT INTO a(v) VALUES(zeroblob(?))", i == 0 ? 500_000 : 250_000);
        }

        Batch batch = read("after=" + before);

        assertThat(batch.changes()).hasSizeBetween(2, 7);
        assertThat(batch.changes().get(0)).contains("{\"length\":500000,\"sha256\":\"");
        assertThat(read("after=snapshot").rows.get(0).get(8))
                .isEqualTo(batch.rows.get(0).get(8));
    }

    @Test
    void aSnapshotEndsWithThePositionFromWhichTheChangesContinue() {
        sql.run("INSERT INTO a VALUES(1); INSERT INTO b VALUES(2); INSERT INTO c VALUES(3)");

        Batch snapshot = read("after=snapshot");
        sql.run("INSERT INTO a VALUES(4)");

        assertThat(snapshot.changes()).containsExactly("a r {\"n\":1}", "b r {\"n\":2}.");
        assertThat(snapshot.rows.get(1).get(0)).isNull();
        assertThat(read("after=" + snapshot.reached()).changes()).containsExactly("a c {\"n\":4}.");
    }

    @Test
    void waitersHoldNoReadConnectionAndWakeOnlyForTheirTables() {
        CompletableFuture<Batch> onA = waiting(new Session(), "tables=a");
        List<CompletableFuture<Batch>> onB =
                List.of(waiting(new Session(), "tables=b"), waiting(new Session(), "tables=b"));
        assertThat(sql.rows("SELECT count(*) FROM a")).containsExactly(List.of(0L));

        insertMany("a", 12_000);
        assertThat(onA.join().changes()).hasSize(1_000);
        assertThat(onB).noneMatch(CompletableFuture::isDone);

        sql.run("INSERT INTO b VALUES(7)");
        assertThat(onB).allSatisfy(batch -> assertThat(batch.join().changes()).containsExactly("b c {\"n\":7}."));
    }

    @Test
    void aWaiterWakesWhenASnapshotReplacesTheFile() throws IOException {
        try (SingleNode ahead = new SingleNode(directory.resolve("ahead"), 1)) {
            ahead.machine.apply(node.committed);
            node.commitElsewhere("INSERT INTO a VALUES(5)");
            ahead.machine.apply(List.copyOf(node.unapplied));
            node.unapplied.clear();
            ahead.machine.copyTo(directory.resolve("copy"));
        }
        CompletableFuture<Batch> batch = waiting(new Session(), "");

        node.machine.replaceWith(directory.resolve("copy"));

        assertThat(batch.join().changes()).containsExactly("a c {\"n\":5}.");
    }

    @Test
    void aWaitEndsBeforeTheClientsDeadlineWithTheOtherTablesSkipped() {
        sql.run("INSERT INTO a VALUES(1)");
        String newest = read("").reached();
        sql.use(new ReadOptions(ReadLevel.LINEARIZABLE, null, Duration.ofMillis(300)));
        int readPoints = node.readIndexes;

        Batch batch = read("tables=b&wait=60s&after=" + start);

        assertThat(batch.changes()).isEmpty();
        assertThat(batch.reached()).isEqualTo(newest);
        assertThat(node.readIndexes).as("before and after the wait").isEqualTo(readPoints + 2);
    }

    @Test
    void aWaitEndsWhenItIsCancelledOrItsTableIsUnwatchedOrTheNodeStops() {
        Session session = new Session();
        CompletableFuture<Batch> cancelled = waiting(session, "");
        session.cancel();
        assertThatThrownBy(cancelled::join).hasMessageContaining("cancelled");

        CompletableFuture<Batch> unwatched = waiting(new Session(), "tables=b");
        sql.run("PRAGMA unwatch='b'");
        assertThatThrownBy(unwatched::join).hasMessageContaining("is not watched");

        CompletableFuture<Batch> stopped = waiting(new Session(), "tables=a");
        node.database.changes().stop();
        assertThat(stopped.join().changes()).isEmpty();
        assertThatThrownBy(() -> read("")).isInstanceOf(ReplicaException.Stopped.class);
        assertThat(node.database.changes().waitingReaders()).isZero();
    }

    @Tag("timing")
    @Test
    void aWaitIsNeitherASlowStatementNorARunningOne() {
        UserLimits one = new UserLimits("ann", 0, 1, new AtomicInteger());
        Session first = new Session();
        Session second = new Session();
        first.limitTo(one);
        second.limitTo(one);
        CompletableFuture<Batch> batch = waiting(first, "");

        read(second, "wait=500ms");
        sql.run("INSERT INTO a VALUES(1)");

        assertThat(batch.join().changes()).hasSize(1);
        assertThat(one.running()).hasValue(0);
        assertThat(node.requests
                        .durations(RequestLog.Purpose.READ, RequestLog.Outcome.DONE)
                        .totalNanos())
                .isLessThan(Duration.ofMillis(500).toNanos());
    }

    @Test
    void aTrimmedOrForeignPositionIsAnError() {
        String newest = start;
        String number = newest.substring(0, newest.indexOf('.'));
        for (String position :
                List.of("999" + newest, number + (newest.endsWith("00000001") ? ".00000002" : ".00000001"))) {
            assertThatThrownBy(() -> read("after=" + position)).hasMessageContaining("position is no longer available");
        }
        node.database.commands().changeSettings(Map.of("changeBytes", 1L << 20), TIMEOUT);
        sql.run("ALTER TABLE a ADD COLUMN v");
        for (int i = 0; i < 15; i++) {
            sql.run("INSERT INTO a(v) VALUES(zeroblob(100000))");
        }

        assertThatThrownBy(() -> read("after=" + start)).hasMessageContaining("position is no longer available");
        assertThat(read("after=oldest").changes()).isNotEmpty();
    }

    @Test
    void aConsumerIsLostOnlyIfChangesOfItsOwnTablesWereTrimmed() {
        node.database.commands().changeSettings(Map.of("changeBytes", 1L << 20), TIMEOUT);
        sql.run("ALTER TABLE b ADD COLUMN v");
        sql.run("PRAGMA consumed='quiet - " + start + "'; PRAGMA consumed='busy - " + start + "'");
        read("consumer=busy&tables=b");
        String passed = read("consumer=quiet&tables=a").reached();
        Runnable turnOver =
                () -> IntStream.range(0, 15).forEach(i -> sql.run("INSERT INTO b(v) VALUES(zeroblob(100000))"));

        turnOver.run();
        sql.run("INSERT INTO a VALUES(1)");

        assertThat(node.database.changes().report(TIMEOUT).consumers())
                .extracting(each -> each.name() + " " + each.lost())
                .containsExactly("busy true", "quiet false");
        assertThat(read("consumer=quiet&tables=a").changes()).containsExactly("a c {\"n\":1}.");
        assertThatThrownBy(() -> read("consumer=quiet")).hasMessageContaining("no longer available");
        sql.run("PRAGMA consumed='quiet " + start + " " + passed + "'");

        turnOver.run();

        assertThat(node.database.changes().report(TIMEOUT).consumers()).allMatch(each -> each.lost());
        assertThatThrownBy(() -> read("consumer=quiet&tables=a")).hasMessageContaining("no longer available");
    }

    @Test
    void aChangeOfTheSchemaNamesTheColumns() {
        sql.run("ALTER TABLE a ADD COLUMN v");

        assertThat(read("after=" + start).rows.get(0)).contains("schema").endsWith("[\"n\",\"v\"]");
    }

    @Test
    void invalidArgumentsAreNamed() {
        Map.of(
                        "table=a", "unknown argument",
                        "tables=c", "is not watched",
                        "tables=a,nothing", "no such table: nothing",
                        "after=yesterday", "after must be",
                        "limit=0", "limit must be",
                        "wait=-1s", "wait must be",
                        "consumer=a b", "consumer must be",
                        "release=true", "require consumer",
                        "tables=a&tables=b", "given twice",
                        "tables=%", "invalid URL escape")
                .forEach((arguments, phrase) -> assertThatThrownBy(() -> read(arguments))
                        .isInstanceOf(SqlFailure.class)
                        .hasMessageContaining(phrase));
    }

    @Test
    void itIsRefusedInEveryKindOfTransaction() {
        for (String begin : List.of("BEGIN", "BEGIN READONLY", "BEGIN IMMEDIATE", "BEGIN CONCURRENT")) {
            sql.run(begin);
            assertThatThrownBy(() -> read("")).hasMessageContaining("by itself");
            sql.rollback();
        }
        List<Statement> both = List.of(Statement.of("INSERT INTO a VALUES(1)"), Statement.of("PRAGMA changes"));
        assertThat(sql.execute(both, new WriteOptions(true, TIMEOUT, true, null))
                        .toString())
                .contains("by itself");
        assertThat(sql.rows("SELECT * FROM a")).isEmpty();
    }

    @Test
    void aConsumerStartsAtThePresentAndThenAtItsStoredPosition() {
        assertThat(read("consumer=mail").end().get(7)).isEqualTo("-");
        sql.run("PRAGMA consumed='mail - " + start + "'");
        sql.run("INSERT INTO a VALUES(1)");

        Batch batch = read("consumer=mail");

        assertThat(batch.changes()).hasSize(1);
        assertThat(batch.end().get(7)).isEqualTo(start);
        assertThat(read("consumer=mail&after=" + batch.reached()).changes()).isEmpty();
    }

    @Test
    void aStandbyTakesOverWhenTheClaimIsReleasedOrItsSessionEnds() {
        read("consumer=mail&holder=first");
        sql.run("INSERT INTO a VALUES(1)");
        assertThat(read("consumer=mail").rows).singleElement().matches(row -> "standby".equals(row.get(5)));
        Session second = new Session();
        CompletableFuture<Batch> standby = waiting(second, "consumer=mail");

        read("consumer=mail&holder=first&release=true");

        assertThat(standby.join().changes()).hasSize(1);
        assertThat(read("consumer=mail").end().get(5)).isEqualTo("standby");
        node.database.close(second);
        assertThat(read("consumer=mail").end().get(5)).isEqualTo("position");
    }

    @Test
    void aUserWhoMayOnlyReadCanClaimNoName() {
        Session session = new Session();
        session.forbidWrites(true);

        assertThat(read(session, "").reached()).isEqualTo(start);
        assertThatThrownBy(() -> read(session, "consumer=mail")).hasMessageContaining("needs the role write");
    }
}
