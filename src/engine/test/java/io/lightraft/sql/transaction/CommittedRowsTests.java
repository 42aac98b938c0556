package io.lightraft.sql.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.LongRunning;
import io.lightraft.sql.command.Command;
import io.lightraft.sql.command.CommandCodec;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A write commits the rows that it has produced, although others change what it has read before that. */
@LongRunning
class CommittedRowsTests {
    private static final String BEGIN = "BEGIN ISOLATION LEVEL READ COMMITTED";
    private static final int ROWS = 10_500;

    private static final String CONTENT = """
            SELECT (SELECT group_concat(concat_ws(' ', rowid, quote(k), hex(v), typeof(v), quote(n))) FROM copy WHERE k > 0),
                   (SELECT group_concat(concat_ws(' ', a, b, n)) FROM pair),
                   (SELECT group_concat(concat_ws(' ', id, k, n, edits)) FROM stamped WHERE k > 0),
                   (SELECT count(*) || ' ' || total(k) FROM audit WHERE k > 0),
                   (SELECT count(*) || ' ' || total(rowid) FROM words('item')),
                   (SELECT sum(n) FROM item WHERE id > 1)""";

    private ScriptedLeader leader;

    @BeforeEach
    void open(@TempDir Path directory) {
        leader = new ScriptedLeader(directory.resolve("leader.sqlite"));
        leader.create(
                "CREATE TABLE item(id INTEGER PRIMARY KEY, n)",
                "CREATE TABLE copy(k UNIQUE, v, n DEFAULT 0, json_data AS (k))",
                "CREATE TABLE pair(a, b TEXT, n, PRIMARY KEY(a, b)) WITHOUT ROWID",
                "CREATE TABLE stamped(id INTEGER PRIMARY KEY AUTOINCREMENT, k UNIQUE, n, edits DEFAULT 0)",
                "CREATE TABLE audit(k)",
                "CREATE TABLE note(body)",
                "CREATE VIRTUAL TABLE words USING fts5(body)",
                "CREATE TRIGGER valid BEFORE INSERT ON stamped BEGIN SELECT RAISE(ABORT, 'no') WHERE new.n < 0; END",
                "CREATE TRIGGER logged AFTER INSERT ON stamped BEGIN INSERT INTO audit VALUES(new.k); END",
                "CREATE TRIGGER stamp AFTER UPDATE OF n ON stamped"
                        + " BEGIN UPDATE stamped SET edits = edits + 1 WHERE id = new.id; END",
                "CREATE TABLE sale(n)",
                "CREATE TRIGGER summed AFTER INSERT ON sale BEGIN UPDATE pair SET n = n + new.n WHERE a = 1; END",
                "CREATE TRIGGER found AFTER INSERT ON note"
                        + " BEGIN INSERT INTO words(rowid, body) VALUES(new.rowid, new.body); END",
                "CREATE VIEW priced AS SELECT k, v, copy.n, item.n AS price FROM copy, item WHERE item.id = 1 AND k > 0",
                "CREATE TRIGGER added INSTEAD OF INSERT ON priced BEGIN INSERT INTO audit VALUES(new.k + ifnull(new.price, 0)); END",
                "CREATE TRIGGER changed INSTEAD OF UPDATE ON priced"
                        + " BEGIN UPDATE copy SET v = new.v, n = new.n WHERE k = old.k; END",
                "CREATE TRIGGER removed INSTEAD OF DELETE ON priced BEGIN DELETE FROM copy WHERE k = old.k; END",
                "CREATE TABLE doubled(k UNIQUE ON CONFLICT ROLLBACK)",
                "CREATE TRIGGER twice AFTER INSERT ON doubled BEGIN UPDATE doubled SET k = -2 * k WHERE rowid = new.rowid;"
                        + " INSERT INTO audit VALUES(new.k); END",
                "WITH s(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM s LIMIT " + ROWS
                        + ") INSERT INTO item SELECT i, i FROM s",
                "INSERT INTO copy VALUES(1, 'one', 1), (2, 'two', 2)",
                "INSERT INTO pair VALUES(1, 'x', 1), (2, 'x', 2)",
                "INSERT INTO stamped(k, n) VALUES(1, 1), (2, 2)");
        leader.time.stop();
    }

    @AfterEach
    void close() {
        leader.close();
    }

    static Stream<Named<String>> writes() {
        String manyValues = IntStream.rangeClosed(3, 9_000)
                .mapToObj(k -> "(" + k + ", 'a text of some length')")
                .collect(Collectors.joining(", "));
        return Stream.of(
                        "INSERT INTO copy SELECT id + 2, CAST(x'ff00e2' AS TEXT) || n, iif(n % 2, n / 7.0, zeroblob(n % 3)) FROM item",
                        "INSERT INTO copy SELECT id + 2, json_array(n), n FROM item UNION SELECT 0.5, 9e999, NULL",
                        "INSERT INTO copy(k, v) VALUES " + manyValues + " RETURNING rowid",
                        "INSERT OR IGNORE INTO copy SELECT id, 'new', n FROM item",
                        "REPLACE INTO copy SELECT id, 'new', n FROM item",
                        "INSERT INTO copy SELECT id % 50 + 1, '', n FROM item WHERE 1"
                                + " ON CONFLICT(k) DO UPDATE SET n = n + excluded.n",
                        "INSERT INTO copy AS c SELECT id, '', n FROM item WHERE 1"
                                + " ON CONFLICT(k) DO UPDATE SET v = c.v || excluded.n WHERE c.k > 1",
                        "INSERT INTO copy VALUES(1, '', 0), (3, '', 0)"
                                + " ON CONFLICT DO UPDATE SET n = (SELECT sum(n) FROM item) RETURNING k, n + 1",
                        "UPDATE copy SET n = (SELECT sum(item.n) FROM item, copy other WHERE other.k > 0) WHERE k > 0",
                        "UPDATE copy AS c SET k = k + 10 * item.n FROM item WHERE item.id = c.k RETURNING k",
                        "UPDATE item SET n = (SELECT count(*) FROM copy) WHERE id > 1",
                        "INSERT INTO pair SELECT id, 'y', n FROM item",
                        "INSERT INTO pair SELECT id % 9, 'x', n FROM item WHERE 1 ON CONFLICT DO UPDATE SET n = n + excluded.n",
                        "UPDATE pair SET n = item.n + 1 FROM item WHERE item.id = a",
                        "INSERT INTO stamped(k, n) SELECT id + 2, n FROM item",
                        "INSERT INTO stamped(k, n) SELECT id, n FROM item WHERE 1 ON CONFLICT(k) DO UPDATE SET n = excluded.n",
                        "REPLACE INTO item SELECT id % 50 + 2, n FROM item ORDER BY id DESC",
                        "INSERT INTO pair SELECT id, 'x', n + 1 FROM item WHERE 1"
                                + " ON CONFLICT DO UPDATE SET n = excluded.n WHERE a = 1",
                        "INSERT INTO doubled SELECT n FROM item",
                        "INSERT INTO copy SELECT id + 2, iif(id = 1, printf('%.*c', 3000000, 'x') || n, ''), n FROM item",
                        "UPDATE copy SET n = n + 1 WHERE k = 1 RETURNING (SELECT sum(item.n) FROM item)",
                        "INSERT INTO copy(k) VALUES(3) RETURNING rowid, (SELECT count(*) FROM copy)",
                        "INSERT INTO priced(k) SELECT n FROM item",
                        "INSERT INTO words(rowid, body) SELECT id, 'item' FROM item WHERE n < 99999",
                        "INSERT INTO words SELECT 'item' FROM item WHERE n < 99999",
                        "INSERT INTO sale SELECT n FROM item",
                        "REPLACE INTO copy SELECT id % 50 + 1, 'new', n FROM item ORDER BY id DESC",
                        "UPDATE priced SET n = n + price",
                        "DELETE FROM priced WHERE k = price",
                        "INSERT INTO note SELECT 'item ' || n FROM item WHERE n < 99999")
                .map(sql -> Named.of(sql.substring(0, Math.min(sql.length(), 120)), sql));
    }

    @Tag("thorough")
    @ParameterizedTest
    @MethodSource("writes")
    void afterAWaitForTheTransactionThatChangesThem(String write) {
        String expected = contentAfter(write);
        Client other = leader.client(BEGIN, "UPDATE item SET n = 99999 WHERE id = 1");
        Client batch = leader.client(BEGIN, write);
        CompletableFuture<String> waiting = leader.start(() -> batch.ask("DELETE FROM item WHERE id = 1"));

        assertThat(leader.start(() -> insertEverywhere(other))).isCompletedWithValue(Answer.OK);

        assertThat(waiting.join()).startsWith("changed 1");
        assertThat(batch.run("COMMIT").rows(CONTENT)).isEqualTo(expected);
    }

    @Tag("thorough")
    @ParameterizedTest
    @MethodSource("writes")
    void afterANestedTransactionThatChangesThem(String write) {
        String expected = contentAfter(write);
        Client outer = leader.client(BEGIN, write);
        CompletableFuture<String> nested =
                leader.start(() -> insertEverywhere(leader.client(BEGIN, "UPDATE item SET n = 99999 WHERE id = 1")));

        leader.advance(Duration.ofMillis(2_500)); // for the write lock, if it has that
        leader.advance(Duration.ofMillis(1));

        assertThat(nested).isCompletedWithValue(Answer.OK);
        assertThat(outer.run("COMMIT").rows(CONTENT)).isEqualTo(expected);
    }

    @Test
    void aSubqueryInReturningSeesTheWrite() {
        assertThat(leader.client(BEGIN, "UPDATE copy SET n = 10 WHERE k = 2")
                        .askBriefly("UPDATE copy SET n = 5 WHERE k = 1 RETURNING k, (SELECT sum(n) FROM copy)"))
                .isEqualTo("[1:15]");
    }

    @Tag("thorough")
    @Test
    void theRandomNumbersThatItHasReturnedAreCommitted() {
        Client client = leader.client(BEGIN);
        String returned = client.rows("UPDATE copy SET n = random() RETURNING n + 0 * (SELECT random() WHERE k)");

        assertThat(client.run("COMMIT").rows("SELECT n FROM copy")).isEqualTo(returned);
    }

    @Tag("thorough")
    @ParameterizedTest
    @ValueSource(
            strings = {
                "INSERT INTO pair SELECT id, 'y', n FROM item",
                "DELETE FROM pair WHERE b = 'z' AND a IN (SELECT n FROM item)"
            })
    void withMoreRowsThanItCanLockItWaitsForTheTablesThatItReads(String write) {
        leader.client("INSERT INTO pair SELECT id, 'z', n FROM item");
        leader.server.rowLocks().setCapacity(ROWS);
        String change = "UPDATE item SET n = 99999 WHERE id = 1";
        String expected = contentAfter(change, write);
        Client other = leader.client(BEGIN, change);
        Client batch = leader.client(BEGIN);
        CompletableFuture<String> waiting = leader.start(() -> batch.ask(write));

        assertThat(waiting).isNotDone();
        assertThat(insertEverywhere(other)).isEqualTo(Answer.OK);

        assertThat(waiting.join()).startsWith("changed");
        assertThat(batch.run("COMMIT").rows(CONTENT)).isEqualTo(expected);
    }

    @Test
    void aDeleteOfRowsThatItCouldNotLockLosesNoUpdateOfThem() {
        leader.client("INSERT INTO pair SELECT id, 'z', n FROM item");
        leader.server.rowLocks().setCapacity(ROWS);
        Client other = leader.client(BEGIN, "UPDATE item SET n = 0 WHERE id = 1");
        Client purge = leader.client(BEGIN, "DELETE FROM pair WHERE b = 'z' AND n > 0");
        CompletableFuture<String> waiting = leader.start(() -> purge.ask("DELETE FROM item WHERE id = 1"));
        CompletableFuture<String> update =
                leader.start(() -> other.ask("UPDATE pair SET n = 0 WHERE a = 7 AND b = 'z'"));

        assertThat(waiting.join()).startsWith("changed 1");
        assertThat(update).isNotDone();
        purge.run("COMMIT");
        assertThat(update.join()).startsWith("changed 0");
        assertThat(other.ask("COMMIT")).startsWith(Answer.CONFLICT);
    }

    @Tag("thorough")
    @Test
    void anIdleHolderOfTheWriteLockLetsAWaitingCommitChangeWhatItHasRead() {
        Client other = leader.client(BEGIN, "UPDATE item SET n = 0 WHERE id = 1");
        Client batch = leader.client(BEGIN, "INSERT INTO audit SELECT a.n FROM item a, item b WHERE b.id <= 20");
        assertThat(batch.holdsLock()).isTrue();
        CompletableFuture<String> commit = leader.start(() -> other.ask("COMMIT"));

        leader.advance(Duration.ofMillis(2_500));

        assertThat(commit).isCompletedWithValue(Answer.OK);
        assertThat(batch.run("COMMIT").rows("SELECT min(k) FROM audit")).isEqualTo("1");
    }

    @Test
    void largeRowsGoThroughTheLogInPartsThatAreDroppedInTheEnd() {
        Client other = leader.client(BEGIN, "DELETE FROM item WHERE id = 1");
        Client batch = leader.client(BEGIN, "INSERT INTO audit SELECT printf('%.300c', 'x') || n FROM item");
        CompletableFuture<String> waiting = leader.start(() -> batch.ask("DELETE FROM item WHERE id = 1"));
        other.run("COMMIT");
        waiting.join();

        assertThat(batch.run("COMMIT").rows("SELECT count(DISTINCT k) FROM audit WHERE k GLOB 'x*'"))
                .isEqualTo(String.valueOf(ROWS));
        assertThat(commands()).filteredOn(Command.Part.class::isInstance).hasSize(4);
        leader.awaitUntil(() -> commands().stream().anyMatch(Command.Assembled.class::isInstance));
    }

    @Test
    void aRowOfManyColumnsIsCommitted() {
        String columns =
                IntStream.range(0, 300).mapToObj(i -> "c" + i + " DEFAULT " + i).collect(Collectors.joining(", "));
        leader.client("CREATE TABLE wide(k UNIQUE, " + columns + ")");
        Client other = leader.client(BEGIN, "UPDATE item SET n = 0 WHERE id = 1");
        Client batch = leader.client(
                BEGIN, "INSERT INTO wide(k) SELECT n FROM item WHERE id = 1 ON CONFLICT DO UPDATE SET c0 = 1");
        CompletableFuture<String> waiting = leader.start(() -> batch.ask("DELETE FROM item WHERE id = 1"));
        other.run("COMMIT");
        waiting.join();

        assertThat(batch.run("COMMIT").rows("SELECT k, c126, c299 FROM wide")).isEqualTo("1:126:299");
    }

    @Test
    void aVeryLargeRowIsCommittedAfterAWait() {
        Client other = leader.client(BEGIN, "INSERT INTO stamped(k) VALUES(3)");
        Client batch = leader.client(
                BEGIN, "INSERT INTO copy(k, v) VALUES(3, zeroblob(17000000)) ON CONFLICT DO UPDATE SET n = 1");
        CompletableFuture<String> waiting = leader.start(() -> batch.ask("INSERT INTO stamped(k) VALUES(3)"));
        other.run("ROLLBACK");

        assertThat(waiting.join()).startsWith("changed 1");
        assertThat(batch.run("COMMIT").rows("SELECT length(v) FROM copy WHERE k = 3"))
                .isEqualTo("17000000");
    }

    private List<Command> commands() {
        return leader.log.entries().stream()
                .map(entry -> CommandCodec.decode(entry.command()))
                .toList();
    }

    private String contentAfter(String... writes) {
        Client alone = leader.client("BEGIN IMMEDIATE").run(writes);
        String content = alone.rows(CONTENT);
        alone.run("ROLLBACK");
        return content;
    }

    private static String insertEverywhere(Client client) {
        return client.run("INSERT INTO copy(k) VALUES(-1)", "INSERT INTO stamped(k) VALUES(-1)")
                .ask("COMMIT");
    }

    @Tag("thorough")
    @Test
    void aPurgeOfATableWithoutRowidsPassesTheHolderOfAnotherRowAndKeepsItsOwn() {
        leader.client("INSERT INTO pair SELECT id, 'done', n FROM item");
        Client worker = leader.client(BEGIN, "SELECT n FROM pair WHERE a = 1 AND b = 'x' FOR UPDATE");
        Client purge = leader.client(BEGIN);

        assertThat(leader.start(() -> purge.askBriefly("DELETE FROM pair WHERE b = 'done'")))
                .isCompletedWithValue("changed " + ROWS);
        CompletableFuture<String> waiting = leader.start(() -> purge.ask("DELETE FROM pair WHERE a = 1"));
        worker.run("INSERT INTO pair VALUES(0, 'done', 0)", "COMMIT");

        assertThat(waiting.join()).startsWith("changed 1");
        assertThat(purge.run("COMMIT").rows("SELECT a, b FROM pair")).isEqualTo("0:'done' 2:'x'");
    }
}
