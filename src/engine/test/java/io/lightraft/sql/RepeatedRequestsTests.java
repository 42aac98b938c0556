package io.lightraft.sql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.lightraft.node.api.ReplicaException;
import io.lightraft.sql.api.KeyReusedException;
import io.lightraft.sql.api.ReadOptions;
import io.lightraft.sql.api.WriteOptions;
import io.lightraft.sql.command.Settings;
import io.lightraft.sql.command.Settings.Setting;
import io.lightraft.sql.command.SqlErrors;
import io.lightraft.sql.command.Statement;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests requests with an idempotency key that can't be one log entry because they have savepoints. Sent again, such a
 * request returns its first results and does nothing.
 */
class RepeatedRequestsTests {

    private static final String[] REQUEST = {
        "SAVEPOINT a",
        "SELECT count(*) FROM t",
        "PRAGMA cache_size = 5",
        "INSERT INTO t(v) VALUES(random()) RETURNING id, v",
        "PRAGMA recursive_triggers = ON",
        "INSERT INTO t(v) VALUES(2)",
        "SELECT changes(), last_insert_rowid(), max(id) FROM t",
        "DROP TABLE IF EXISTS old",
        "UPDATE t SET v = 3",
        "RELEASE a"
    };

    @TempDir
    Path directory;

    private SingleNode node;

    @BeforeEach
    void open() throws IOException {
        node = new SingleNode(directory, 4);
        run("CREATE TABLE t(id INTEGER PRIMARY KEY, v)");
    }

    @AfterEach
    void close() {
        node.close();
    }

    private List<String> run(String sql) throws IOException {
        RecordingSink sink = new RecordingSink();
        node.database.run(new Session(), Statement.of(sql), ReadOptions.DEFAULT, sink);
        return sink.lines;
    }

    private List<String> request(Session session, String key, String... statements) {
        RecordingSink sink = new RecordingSink();
        try {
            node.database.execute(
                    session,
                    Arrays.stream(statements).map(Statement::of).toList(),
                    new WriteOptions(true, Duration.ofSeconds(20), key),
                    sink);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return sink.lines;
    }

    private CompletableFuture<List<String>> whileOthersWrite(String key, String... statements) {
        node.othersWrite = new CompletableFuture<>();
        int before = node.readIndexes;
        CompletableFuture<List<String>> late =
                CompletableFuture.supplyAsync(() -> request(new Session(), key, statements));
        await().until(() -> node.readIndexes > before); // it has asked for the write lock
        return late;
    }

    @Test
    void givesTheFirstResultsInTheirPlaces() throws IOException {
        for (Settings settings : List.of(Settings.NONE, Settings.NONE.with(Setting.FOREIGN_KEYS, true))) {
            run("CREATE TABLE old(a)");
            String key = "k" + settings;
            List<String> first = request(new Session(settings), key, REQUEST);
            assertThat(first)
                    .contains("columns [count(*)]", "columns [id, v]")
                    .noneMatch(line -> line.contains("failed"));
            List<String> rows = run("SELECT * FROM t");
            assertThat(request(new Session(settings), key, REQUEST)).isEqualTo(first);
            assertThat(run("SELECT * FROM t")).isEqualTo(rows);
        }
    }

    /** The client got no answer in time, and sends the request again. */
    @Test
    void givesThemToACopyThatCameWhileTheFirstWaited() throws Exception {
        CompletableFuture<List<String>> late = whileOthersWrite("k", REQUEST);
        CompletableFuture<?> others = node.othersWrite;
        node.othersWrite = CompletableFuture.completedFuture(null);
        List<String> first = request(new Session(), "k", REQUEST);
        others.complete(null);
        assertThat(late.get()).isEqualTo(first);
        assertThat(run("SELECT count(*) FROM t")).contains("row [2]");
    }

    @Test
    void aCopyThatCouldNotBeDoneTwiceHearsThatItWasDone() throws Exception {
        String[] once = {"SAVEPOINT a", "INSERT INTO t VALUES(7, 'x')", "RELEASE a"};
        CompletableFuture<List<String>> late = whileOthersWrite("k", once);
        CompletableFuture<?> others = node.othersWrite;
        node.othersWrite = CompletableFuture.completedFuture(null);
        List<String> first = request(new Session(), "k", once);
        others.complete(null);
        assertThat(late.get()).isEqualTo(first).contains("changed 1 7");
    }

    @Test
    void aKeyOfAnotherRequestIsRefused() throws Exception {
        CompletableFuture<List<String>> late = whileOthersWrite("k", REQUEST);
        CompletableFuture<?> others = node.othersWrite;
        node.othersWrite = CompletableFuture.completedFuture(null);
        request(new Session(), "k", "INSERT INTO t(v) VALUES('other')");
        others.complete(null);
        assertThatThrownBy(late::get).hasCauseInstanceOf(KeyReusedException.class);
        assertThatThrownBy(() -> request(new Session(), "k", REQUEST)).isInstanceOf(KeyReusedException.class);
        assertThat(run("SELECT count(*) FROM t")).contains("row [1]");
    }

    @Test
    void saysOfEachStatementThatAResultWasTooLongToBeKept() {
        String[] request = {"SAVEPOINT a", "INSERT INTO t(v) VALUES(1) RETURNING hex(zeroblob(9999))", "RELEASE a"};
        assertThat(request(new Session(), "k", request)).noneMatch(line -> line.contains("failed"));
        assertThat(request(new Session(), "k", request))
                .hasSize(request.length)
                .allMatch(line -> line.startsWith("failed " + SqlErrors.RESULT_NOT_KEPT));
    }

    @Test
    void aCopyThatWouldNowBeRefusedHearsThatTheFirstHasRun() throws IOException {
        run("CREATE TABLE doc_content(body)");
        String[] migration = {"DROP TABLE doc_content", "CREATE VIRTUAL TABLE doc USING fts5(body)"};
        assertThat(request(new Session(), "k", migration)).noneMatch(line -> line.contains("failed"));

        assertThat(request(new Session(), "k", migration))
                .singleElement()
                .asString()
                .startsWith("failed " + SqlErrors.RESULT_NOT_KEPT);
        assertThat(request(new Session(), "k", migration[0]))
                .singleElement()
                .asString()
                .startsWith("failed " + SqlErrors.REFUSED);
    }

    @Test
    void aRefusalLeavesTheKeyUnused() throws IOException {
        run("CREATE VIRTUAL TABLE doc USING fts5(body)");
        assertThat(request(new Session(), "k", "DELETE FROM doc_content"))
                .singleElement()
                .asString()
                .startsWith("failed " + SqlErrors.REFUSED);

        assertThat(request(new Session(), "k", "INSERT INTO t(v) VALUES(1)")).contains("changed 1 1");
    }

    /** Each node answers these statements differently, so their results can't be stored with the key. */
    @Test
    void whatOnlyOneNodeAnswersIsRefused() {
        assertThatThrownBy(() -> request(new Session(), "k", "INSERT INTO t(v) VALUES(1)", "EXPLAIN SELECT 1"))
                .isInstanceOf(ReplicaException.Rejected.class)
                .hasMessageContaining("Nothing was done");
    }
}
