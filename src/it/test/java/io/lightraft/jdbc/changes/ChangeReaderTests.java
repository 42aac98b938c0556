package io.lightraft.jdbc.changes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.lightraft.jdbc.OneNode;
import io.lightraft.jdbc.changes.Change.Op;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Reads the change feed of a server through the driver. */
@Timeout(60)
class ChangeReaderTests {

    private static final Duration LONG = Duration.ofSeconds(30);

    private static OneNode node;
    private static int tests;

    private final String table = "t" + ++tests;
    private final String name = "consumer" + tests;
    private Connection connection;
    private Changes feed;

    @BeforeAll
    static void start(@TempDir Path directory) throws Exception {
        node = new OneNode(directory);
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    @BeforeEach
    void watchATable() throws SQLException {
        connection = node.connect();
        feed = connection.unwrap(Changes.class);
        run("CREATE TABLE $t(id INTEGER PRIMARY KEY, v)");
        feed.watch(table);
    }

    @AfterEach
    void close() throws SQLException {
        connection.close();
    }

    private void run(String sql) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.execute(sql.replace("$t", table));
        }
    }

    private static List<Object> ids(ChangeBatch batch) {
        return batch.changes().stream().map(change -> change.row().get("id")).toList();
    }

    @Test
    void givesOldAndNewRowsInCommitOrder() throws SQLException {
        run("INSERT INTO $t VALUES(9, 'earlier')");
        try (ChangeReader reader = feed.follow(table)) {
            run("INSERT INTO $t VALUES(1, 'a'), (2, 'b')");
            run("UPDATE $t SET v = 'c' WHERE id = 1");
            run("DELETE FROM $t WHERE id = 2");
            run("ALTER TABLE $t ADD COLUMN w");

            List<Change> changes = reader.poll(LONG).changes();

            assertThat(changes)
                    .extracting(Change::op)
                    .containsExactly(Op.INSERT, Op.INSERT, Op.UPDATE, Op.DELETE, Op.SCHEMA);
            assertThat(changes).extracting(Change::last).containsExactly(false, true, true, true, true);
            assertThat(changes.get(2).key()).containsExactly("id");
            assertThat(changes.get(2).before()).isEqualTo(Row.of(Map.of("id", 1L, "v", "a")));
            assertThat(changes.get(2).after()).isEqualTo(Row.of(Map.of("id", 1L, "v", "c")));
            assertThat(changes.get(3).row().get("V")).isEqualTo("b");
            assertThat(changes.get(4).columns()).containsExactly("id", "v", "w");
            assertThatThrownBy(changes.get(4)::row).hasMessageContaining("has no row");
            assertThat(reader.poll(Duration.ZERO)).isEmpty();
        }
    }

    @Test
    void keepsEveryKindOfValueAndConvertsAsAResultSetDoes() throws SQLException {
        try (ChangeReader reader = feed.follow(table)) {
            run("INSERT INTO $t(v) VALUES(9223372036854775807), (-9223372036854775808), (1.0), (-9e999), ('é\"\\'),"
                    + " (x'00ff'), (NULL), ('2026-12-22 10:11:12.345'), (zeroblob(400000))");

            List<Row> rows =
                    reader.poll(LONG).changes().stream().map(Change::row).toList();

            assertThat(rows.subList(0, 7))
                    .extracting(row -> row.get("v"))
                    .containsExactly(
                            Long.MAX_VALUE,
                            Long.MIN_VALUE,
                            1.0,
                            Double.NEGATIVE_INFINITY,
                            "é\"\\",
                            new byte[] {0, -1},
                            null);
            assertThat(rows.get(7).get("v", Instant.class)).isEqualTo("2026-12-22T10:11:12.345Z");
            assertThat(rows.get(6).get("v", Integer.class)).isNull();
            assertThat(rows.get(8).get("v", Row.Omitted.class).length()).isEqualTo(400_000);
            assertThatThrownBy(() -> rows.get(8).get("v", byte[].class)).hasMessageContaining("too long");
            assertThatThrownBy(() -> rows.get(0).get("v", Integer.class)).hasMessageContaining("out of range");
            assertThatThrownBy(() -> rows.get(0).get("x")).hasMessageContaining("No such column");
        }
    }

    @Test
    void resumesAfterAnyChangeOfATableWithAnyName() throws SQLException {
        String odd = "it's a,b&c=d+e %é";
        run("CREATE TABLE \"" + odd + "\"(id INTEGER PRIMARY KEY)");
        feed.watch(odd);
        assertThat(feed.watched()).contains(odd, table);
        String first;
        try (ChangeReader reader = feed.follow(odd, table)) {
            run("INSERT INTO \"" + odd + "\" VALUES(1), (2), (3)");
            first = reader.poll(LONG, 1).position();
        }

        try (ChangeReader reader = feed.resume(first, odd)) {
            assertThat(ids(reader.poll(LONG))).containsExactly(2L, 3L);
        }
    }

    @Test
    void rejectsWhatItCannotRead() throws SQLException {
        assertThatThrownBy(() -> feed.watch("missing")).hasMessageContaining("no such table");
        assertThatThrownBy(() -> feed.resume("999999.0badf00d", table)).isInstanceOf(PositionLostException.class);
        assertThatThrownBy(() -> feed.resume("yesterday", table)).hasMessageContaining("position");
        assertThatThrownBy(() -> feed.consumer("a b", table)).hasMessageContaining("consumer name");
        feed.unwatch(table);
        assertThatThrownBy(() -> feed.follow(table)).hasMessageContaining("is not watched");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"begin=auto", "begin=concurrent", "begin=deferred", "once=true&socketTimeout=5s&level=none"})
    void aConsumerGetsABatchAgainUntilItsTransactionCommits(String properties) throws SQLException {
        try (Connection own = node.connect("?" + properties);
                ChangeReader reader = own.unwrap(Changes.class).consumer(name, table)) {
            own.setAutoCommit(false);
            run("INSERT INTO $t(id) VALUES(1), (2)");

            reader.poll(LONG).consumed(own);
            own.rollback();
            ChangeBatch again = reader.poll(LONG);
            again.slice(0, 1).consumed(own);
            own.commit();

            assertThat(ids(again)).containsExactly(1L, 2L);
            assertThatThrownBy(() -> again.consumed(own)).isInstanceOf(PositionMovedException.class);
            own.rollback();
            assertThat(ids(reader.poll(LONG))).containsExactly(2L);
        }
    }

    @Test
    void oneReaderHoldsANameAndAnotherContinuesWhenItCloses() throws SQLException {
        try (ChangeReader second = feed.consumer(name, table)) {
            run("INSERT INTO $t(id) VALUES(1)");
            try (ChangeReader first = feed.consumer(name, table)) {
                ChangeBatch batch = first.poll(LONG);
                first.keepName();
                assertThat(second.poll(Duration.ofMillis(50))).isEmpty();
                assertThat(ids(batch)).containsExactly(1L);
                batch.consumed(connection);
                run("INSERT INTO $t(id) VALUES(2)");
            }

            assertThat(ids(second.poll(Duration.ofSeconds(10)))).containsExactly(2L);
        }
    }

    @Test
    void aConsumerOfAQuietTableStoresItsPositionByItself() throws SQLException {
        run("CREATE TABLE busy(id)");
        feed.watch("busy");
        try (ChangeReader reader = feed.consumer(name, table)) {
            reader.storeInterval = Duration.ZERO;
            run("INSERT INTO busy VALUES(1)");

            assertThat(reader.poll(Duration.ZERO)).isEmpty();

            // This fails unless the position is stored.
            run("PRAGMA consumed='" + name + " " + reader.position() + " " + reader.position() + "'");
        }
    }

    @Tag("thorough")
    @Test
    void aConsumerWhoseNameWasRemovedGetsAReset() throws SQLException {
        try (ChangeReader reader = feed.consumer(name, table)) {
            assertThat(reader.poll(Duration.ZERO)).isEmpty();
            run("PRAGMA consumed='" + name + " " + reader.position() + " -'");
            run("INSERT INTO $t(id) VALUES(1)");

            ChangeBatch reset = reader.poll(LONG);
            reset.consumed(connection);
            run("INSERT INTO $t(id) VALUES(2)");

            assertThat(reset).extracting(Change::op).containsExactly(Op.RESET);
            assertThat(ids(reader.poll(LONG))).containsExactly(2L);
        }
    }

    @Test
    void closingEndsAWaitingPollAndFreesTheName() throws Exception {
        ChangeReader reader = feed.consumer(name, table);
        List<ChangeBatch> polled = new ArrayList<>(List.of(reader.poll(Duration.ZERO)));
        FutureTask<ChangeBatch> poll = new FutureTask<>(() -> reader.poll(Duration.ofDays(1)));
        Thread thread = new Thread(poll);
        thread.start();
        await().until(() -> List.of(thread.getStackTrace()).toString().contains("SocketInput"));

        reader.close();

        polled.add(poll.get(10, TimeUnit.SECONDS));
        assertThat(polled).allMatch(ChangeBatch::isEmpty);
        run("INSERT INTO $t(id) VALUES(1)");
        try (ChangeReader next = feed.consumer(name, table)) {
            assertThat(ids(next.poll(Duration.ofSeconds(10)))).containsExactly(1L);
        }
    }
}
