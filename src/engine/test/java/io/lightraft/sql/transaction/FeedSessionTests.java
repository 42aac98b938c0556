package io.lightraft.sql.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.sql.SingleNode;
import io.lightraft.sql.apply.FeedText;
import io.lightraft.sql.feed.Position;
import io.lightraft.sql.feed.StoredChanges;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The change feed's pragmas, and watched tables, as sessions see them within and outside transactions. */
class FeedSessionTests {

    @TempDir
    Path directory;

    private SingleNode node;
    private Client client;

    @BeforeEach
    void open() {
        node = new SingleNode(directory, 2);
        client = client().run("CREATE TABLE t(id INTEGER PRIMARY KEY, v)");
    }

    @AfterEach
    void close() {
        node.close();
    }

    private Client client() {
        return new Client(node.database);
    }

    private List<String> changesOf(String... statements) {
        return FeedText.of(node.machine, () -> client.run(statements));
    }

    private Position newest() {
        return FeedText.read(node.machine, StoredChanges::newest);
    }

    @Test
    void watchesAndUnwatchesInEveryFormOfPragma() {
        assertThat(changesOf("PRAGMA watch='T'", "INSERT INTO t VALUES(1, 'a')"))
                .containsExactly("t reset.", "t c (1,'a').");
        assertThat(changesOf("pragma main.WATCH(t)", "PRAGMA watch = \"t\"")).isEmpty();
        assertThat(client.rows("PRAGMA watch")).isEqualTo("'t'");
        assertThat(client.run("BEGIN").rows("PRAGMA watch")).isEqualTo("'t'");

        assertThat(changesOf("COMMIT", "PRAGMA unwatch=t", "PRAGMA unwatch=t", "DELETE FROM t"))
                .containsExactly("t reset.");
        assertThat(client.rows("PRAGMA watch")).isEmpty();
    }

    @Test
    void refusesWhatCannotBeWatched() {
        client.run(
                "CREATE VIEW v AS SELECT 1",
                "CREATE VIRTUAL TABLE f USING fts5(a)",
                "CREATE TABLE a(id INTEGER PRIMARY KEY AUTOINCREMENT)");

        for (String name : List.of("v", "f", "f_content", "sqlite_sequence", "_lightraft_changes")) {
            assertThat(client.ask("PRAGMA watch='" + name + "'")).contains("only ordinary tables");
        }
        assertThat(client.ask("PRAGMA watch='nothing'")).contains("no such table: nothing");
        assertThat(client.ask("PRAGMA unwatch='nothing'")).contains("no such table: nothing");
        assertThat(client.ask("PRAGMA unwatch")).contains("needs a value");
        assertThat(client.ask("BEGIN; PRAGMA watch='t'; COMMIT")).contains("inside a transaction");
        assertThat(client().run("BEGIN").ask("PRAGMA watch='t'")).contains("inside a transaction");
        assertThat(newest()).isEqualTo(Position.START);
    }

    @ParameterizedTest
    @ValueSource(strings = {"watch='t'", "unwatch='t'", "consumed='mail - 0.00000000'"})
    void needsTheRightToWrite(String pragma) {
        assertThat(client.run("PRAGMA query_only=1").ask("PRAGMA " + pragma)).contains("readonly");
    }

    @Test
    void watchesInAnEntryThatTurnsOutToBeHeavy() {
        String fill = "INSERT INTO t WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n LIMIT 3000)"
                + " SELECT i, i FROM n";

        assertThat(changesOf("PRAGMA watch='t'; " + fill)).startsWith("t reset.");
        assertThat(changesOf("UPDATE t SET v = -v")).hasSize(3000).endsWith("t u (3000,3000) (3000,-3000).");
    }

    @ParameterizedTest
    @ValueSource(strings = {"BEGIN", "BEGIN IMMEDIATE", "BEGIN CONCURRENT"})
    void commitsWhatATransactionSawAlthoughTriggersChangePlans(String begin) {
        client.run(
                "CREATE TABLE sums(id INTEGER PRIMARY KEY, k, v)",
                "CREATE INDEX by_k ON sums(k)",
                "INSERT INTO sums VALUES(1, 3, 1), (2, 2, 1), (3, 1, 1)",
                begin, // leaves a connection without triggers in the pool
                "INSERT INTO t VALUES(1, 1)",
                "COMMIT",
                "PRAGMA watch='sums'");

        client.run(begin, "UPDATE sums SET v = (SELECT sum(x.v) FROM sums x WHERE x.k <= sums.k) WHERE k > 0");
        String seen = client.rows("SELECT v FROM sums");

        assertThat(changesOf("COMMIT")).hasSize(2);
        assertThat(client.rows("SELECT v FROM sums")).isEqualTo(seen);
    }

    @Test
    void hidesItsTriggersAndRefusesOthersThatAreTemporary() {
        client.run("PRAGMA watch='t'", "BEGIN");

        assertThat(client.rows("SELECT name FROM sqlite_temp_schema UNION SELECT name FROM sqlite_schema"))
                .isEqualTo("'t'");
        assertThat(client.ask("CREATE TEMP TRIGGER own AFTER INSERT ON T BEGIN SELECT 1; END"))
                .contains("can't have a TEMP trigger");
        assertThat(client.ask("SELECT _lightraft_capture(1, 0, 1, 1)")).contains("reserved");
    }

    @ParameterizedTest
    @ValueSource(strings = {"BEGIN", "BEGIN CONCURRENT"})
    void storesAPositionOnlyTogetherWithItsTransaction(String begin) {
        client.run("PRAGMA watch='t'", "PRAGMA consumed='mail - " + Position.START + "'");
        String move = "PRAGMA consumed='mail " + Position.START + " " + newest() + "'";

        client.run(begin, move, "INSERT INTO t VALUES(1, 'undone')", "ROLLBACK");
        client.run(begin, move, "INSERT INTO t VALUES(2, 'once')", "COMMIT");

        assertThat(client().run(begin).ask(move)).contains("consumer position has moved");
        assertThat(client.rows("SELECT v FROM t")).isEqualTo("'once'");
    }

    @Test
    void letsOneOfTwoConcurrentConsumersCommitAndDisturbsNoOtherTransaction() {
        String move = "PRAGMA consumed='mail - " + Position.START + "'";
        Client first = client().run("BEGIN CONCURRENT", move, "INSERT INTO t VALUES(1, 'first')");
        Client second = client().run("BEGIN CONCURRENT", move, "INSERT INTO t VALUES(2, 'second')");
        Client other = client().run("BEGIN CONCURRENT", "INSERT INTO t VALUES(3, 'other')");

        first.run("COMMIT");
        assertThat(second.ask("COMMIT")).startsWith(Answer.CONFLICT);
        other.run("COMMIT");
        assertThat(client.rows("SELECT v FROM t")).isEqualTo("'first' 'other'");
    }

    @Test
    void checksAndRemovesConsumers() {
        assertThat(client.ask("PRAGMA consumed='mail - 7.00000007'")).contains("position is no longer available");
        assertThat(client.ask("PRAGMA consumed='mail - 7'")).contains("invalid position");
        assertThat(client.ask("PRAGMA consumed='m/l - -'")).contains("NAME FROM TO");
        assertThat(client.ask("PRAGMA consumed='mail -'")).contains("NAME FROM TO");

        client.run("PRAGMA consumed='mail - 0.00000000'");
        assertThat(FeedText.read(node.machine, StoredChanges::consumers))
                .extracting(StoredChanges.Consumer::name)
                .containsExactly("mail");
        client.run("PRAGMA consumed='mail 0.00000000 -'");
        assertThat(FeedText.read(node.machine, StoredChanges::consumers)).isEmpty();
    }
}
