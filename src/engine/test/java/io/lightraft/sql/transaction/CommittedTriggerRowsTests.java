package io.lightraft.sql.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.LongRunning;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The rows that a transaction's triggers have produced are committed, although others change what those have read. */
@LongRunning
class CommittedTriggerRowsTests {
    private static final String BEGIN = "BEGIN ISOLATION LEVEL READ COMMITTED";
    private static final String POST = "INSERT INTO post(author, body) VALUES(1, 'news')";
    private static final String INBOX = "CREATE TABLE inbox(id INTEGER PRIMARY KEY, who, post)";
    private static final String FAN_OUT = onPost("INSERT INTO inbox(who, post) SELECT who, new.id FROM follower");
    private static final String FOLLOWERS = "(SELECT count(*) FROM follower)";
    private static final String EXTERNAL_CONTENT = "fts5(body, content = post, content_rowid = id)";
    private static final String DELETE_WORDS = "DELETE FROM word WHERE rowid = old.id";

    /** @param shown a query of all that the writes change */
    record Case(String name, List<String> schema, List<String> writes, String shown) {
        @Override
        public String toString() {
            return name;
        }
    }

    private ScriptedLeader leader;

    @BeforeEach
    void open(@TempDir Path directory) {
        leader = new ScriptedLeader(directory.resolve("leader.sqlite"));
        leader.create(
                "CREATE TABLE gate(id INTEGER PRIMARY KEY, n)",
                "CREATE TABLE follower(who)",
                "CREATE TABLE post(id INTEGER PRIMARY KEY, author, body TEXT COLLATE NOCASE, reach)",
                "INSERT INTO gate VALUES(1, 0)",
                "INSERT INTO follower VALUES(10), (11)",
                "INSERT INTO post VALUES(1, 1, 'first', 0), (2, 2, 'second', 0)");
        leader.time.stop();
    }

    @AfterEach
    void close() {
        leader.close();
    }

    private static String onPost(String statements) {
        return "CREATE TRIGGER posted AFTER INSERT ON post BEGIN " + statements + "; END";
    }

    private static Case post(String name, String shown, String... schema) {
        return new Case(name, List.of(schema), List.of(POST), shown);
    }

    static Stream<Case> cases() {
        String inbox = "SELECT * FROM inbox";
        String wide =
                IntStream.range(0, 250).mapToObj(i -> "c" + i + " DEFAULT " + i).collect(Collectors.joining(", "));
        return Stream.of(
                post("new rows", inbox, INBOX, FAN_OUT),
                post("AUTOINCREMENT", inbox, INBOX.replace("KEY", "KEY AUTOINCREMENT"), FAN_OUT),
                post(
                        "a table without rowids",
                        inbox,
                        "CREATE TABLE inbox(who, post, PRIMARY KEY(who, post)) WITHOUT ROWID",
                        FAN_OUT),
                post(
                        "a total in its own row",
                        "SELECT * FROM post",
                        onPost("UPDATE post SET reach = " + FOLLOWERS + " WHERE id = new.id")),
                post(
                        "a condition",
                        inbox,
                        INBOX,
                        "CREATE TRIGGER few BEFORE INSERT ON post WHEN " + FOLLOWERS + " = 2"
                                + " BEGIN INSERT INTO inbox(who) VALUES(new.author); END"),
                post(
                        "a check that would fail now",
                        inbox,
                        INBOX,
                        FAN_OUT,
                        "CREATE TRIGGER few BEFORE INSERT ON post BEGIN" + " SELECT RAISE(ROLLBACK, 'too many') WHERE "
                                + FOLLOWERS + " > 2; END"),
                post(
                        "triggers of the new rows",
                        "SELECT * FROM inbox, unread",
                        INBOX,
                        "CREATE TABLE unread(who INTEGER PRIMARY KEY, n)",
                        "INSERT INTO unread VALUES(10, 5)",
                        FAN_OUT,
                        "CREATE TRIGGER counted AFTER INSERT ON inbox BEGIN"
                                + " INSERT INTO unread VALUES(new.who, 1) ON CONFLICT DO UPDATE SET n = n + 1; END"),
                post(
                        "keys that are copied",
                        "SELECT * FROM inbox, post",
                        INBOX,
                        onPost("INSERT INTO inbox(who) SELECT who FROM follower;"
                                + " UPDATE post SET reach = last_insert_rowid() WHERE id = new.id")),
                post(
                        "new rows that are updated",
                        inbox,
                        INBOX,
                        onPost("INSERT INTO inbox(who) SELECT who FROM follower; UPDATE inbox SET post = who + 1")),
                post(
                        "rows that are replaced",
                        "SELECT * FROM slot",
                        "CREATE TABLE slot(id INTEGER PRIMARY KEY, k UNIQUE)",
                        "INSERT INTO slot VALUES(1, 1), (2, 2), (3, 3)",
                        onPost("REPLACE INTO slot VALUES(1, " + FOLLOWERS + "); REPLACE INTO slot VALUES(4, 3)")),
                post(
                        "rows that are moved and deleted",
                        "SELECT * FROM slot",
                        "CREATE TABLE slot(id INTEGER PRIMARY KEY, k UNIQUE)",
                        "INSERT INTO slot VALUES(1, 1), (2, 2), (3, 3)",
                        onPost("UPDATE slot SET id = 9 WHERE k = 1; DELETE FROM slot WHERE k = " + FOLLOWERS)),
                post(
                        "unique values that change places",
                        "SELECT * FROM slot",
                        "CREATE TABLE slot(id INTEGER PRIMARY KEY, k UNIQUE)",
                        "INSERT INTO slot VALUES(1, 1), (2, 2)",
                        onPost("UPDATE slot SET k = -k WHERE k <= " + FOLLOWERS + "; UPDATE slot SET k = " + FOLLOWERS
                                + " + 1 + k WHERE k < 0")),
                post(
                        "a parent that comes after its child",
                        "SELECT * FROM tag, tagged",
                        "CREATE TABLE tag(id INTEGER PRIMARY KEY)",
                        "CREATE TABLE tagged(id INTEGER PRIMARY KEY, tag REFERENCES tag)",
                        onPost(
                                "INSERT INTO tagged SELECT who, who FROM follower; INSERT INTO tag SELECT who FROM follower")),
                post(
                        "values of all types",
                        "SELECT typeof(v), hex(v), quote(v) FROM value",
                        "CREATE TABLE value(v)",
                        onPost("INSERT INTO value VALUES(" + FOLLOWERS + " / 3.0), (x''), (x'00ff'), (NULL), (9e999),"
                                + " (CAST(x'ff00e2' AS TEXT)), ('[1]'), (json_array(1)), (-9223372036854775808), (2.0), (-1 * 0.0), (0.0),"
                                + " (random()), (strftime('%f'))")),
                post(
                        "many columns",
                        "SELECT c0, c99, c100, c249 FROM wide",
                        "CREATE TABLE wide(" + wide + ")",
                        onPost("INSERT INTO wide(c0) SELECT who FROM follower; UPDATE wide SET c249 = c0")),
                post(
                        "quoted names",
                        "SELECT * FROM [in \"box]",
                        "CREATE TABLE [in \"box](\"Order\" TEXT PRIMARY KEY, \"new\", change, \"a'b\") WITHOUT ROWID",
                        onPost(
                                "INSERT INTO [in \"box] SELECT who, 1, 2, 3 FROM follower; UPDATE [in \"box] SET \"a'b\" = 4")),
                withFullTextIndex("fts5(body)", DELETE_WORDS),
                withFullTextIndex(
                        EXTERNAL_CONTENT, "INSERT INTO word(word, rowid, body) VALUES('delete', old.id, old.body)"),
                new Case(
                        "several writes, one of them undone",
                        List.of(INBOX, FAN_OUT),
                        List.of(POST, "SAVEPOINT s", POST, inbox, "ROLLBACK TO s", POST + " RETURNING id, body"),
                        inbox),
                new Case(
                        "a write that builds on another's triggers",
                        List.of(
                                "CREATE TABLE digest(n)",
                                onPost("INSERT INTO digest SELECT " + FOLLOWERS),
                                "CREATE TABLE mail(id INTEGER PRIMARY KEY)",
                                "CREATE TABLE sent(n)",
                                "CREATE TRIGGER mailed AFTER INSERT ON mail"
                                        + " BEGIN INSERT INTO sent SELECT sum(n) FROM digest; END"),
                        List.of(POST, "INSERT INTO mail VALUES(1)"),
                        "SELECT * FROM sent"),
                new Case(
                        "a DELETE with cascades",
                        List.of(
                                "CREATE TABLE reply(id INTEGER PRIMARY KEY, post REFERENCES post ON DELETE CASCADE)",
                                "CREATE TABLE link(id INTEGER PRIMARY KEY, post REFERENCES post ON DELETE SET NULL)",
                                "INSERT INTO reply VALUES(1, 1), (2, 1), (3, 2)",
                                "INSERT INTO link VALUES(1, 1)",
                                INBOX,
                                "CREATE TRIGGER told AFTER DELETE ON reply"
                                        + " BEGIN INSERT INTO inbox(who, post) SELECT who, old.id FROM follower; END"),
                        List.of("DELETE FROM post WHERE id = 1"),
                        "SELECT * FROM inbox, reply, link"),
                new Case(
                        "many rows",
                        List.of(INBOX, FAN_OUT),
                        List.of("WITH s(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM s LIMIT 20000)"
                                + " INSERT INTO post(author) SELECT i FROM s"),
                        "SELECT count(*), total(who * post), max(id) FROM inbox"),
                new Case(
                        "new primary keys",
                        List.of(),
                        List.of("UPDATE post SET id = id + 10 * " + FOLLOWERS),
                        "SELECT * FROM post"),
                new Case(
                        "a view",
                        List.of(
                                "CREATE VIEW widest AS SELECT id, reach FROM post WHERE id = " + FOLLOWERS,
                                "CREATE TRIGGER changed INSTEAD OF UPDATE ON widest"
                                        + " BEGIN UPDATE post SET reach = new.reach WHERE id = old.id; END"),
                        List.of("UPDATE widest SET reach = 7"),
                        "SELECT * FROM post"),
                new Case(
                        "RETURNING what its triggers write",
                        List.of(INBOX, FAN_OUT),
                        List.of(POST, POST + " RETURNING (SELECT count(*) FROM inbox)"),
                        inbox));
    }

    private static Case withFullTextIndex(String module, String removal) {
        return new Case(
                module,
                List.of(
                        INBOX,
                        "CREATE VIRTUAL TABLE word USING " + module,
                        "INSERT INTO word(rowid, body) SELECT id, body FROM post",
                        onPost("INSERT INTO inbox(who) SELECT who FROM follower;"
                                + " INSERT INTO word(rowid, body) VALUES(new.id, new.body)"),
                        "CREATE TRIGGER outdated BEFORE UPDATE OF body ON post BEGIN " + removal + "; END",
                        "CREATE TRIGGER edited AFTER UPDATE OF body ON post BEGIN INSERT INTO word(rowid, body)"
                                + " VALUES(new.id, new.body); INSERT INTO inbox(who) SELECT who FROM follower; END"),
                List.of(POST, "UPDATE post SET body = 'old news' WHERE id = 1", POST),
                "SELECT word.rowid, inbox.* FROM word, inbox WHERE word MATCH 'news' ORDER BY 1, 2");
    }

    @Tag("thorough")
    @ParameterizedTest
    @MethodSource("cases")
    void afterAWaitForTheTransactionThatChangesIt(Case writes) {
        Client other = addFollower(writes);
        Client author = begin(writes);
        String seen = author.rows(writes.shown);
        String counts = author.rows("SELECT last_insert_rowid()");
        CompletableFuture<String> waiting = leader.start(() -> author.ask("DELETE FROM gate"));

        other.run("COMMIT");

        assertThat(waiting.join()).startsWith("changed 1");
        assertThat(author.rows("SELECT last_insert_rowid()")).isEqualTo(counts);
        assertThat(author.rows(writes.shown)).isEqualTo(seen);
        assertThat(author.run("COMMIT").rows(writes.shown)).isEqualTo(seen);
        assertThat(author.rows("PRAGMA integrity_check")).isEqualTo("'ok'");
    }

    @Tag("thorough")
    @ParameterizedTest
    @MethodSource("cases")
    void afterANestedTransactionThatChangesIt(Case writes) {
        Client nested = addFollower(writes);
        Client outer = begin(writes);
        String seen = outer.rows(writes.shown);
        CompletableFuture<String> commit = leader.start(() -> nested.ask("COMMIT"));

        leader.advance(Duration.ofMillis(2_500)); // for the write lock, if it has that
        leader.advance(Duration.ofMillis(1));
        leader.advance(Duration.ofMillis(2_500));

        assertThat(commit).isCompletedWithValue(Answer.OK);
        assertThat(outer.run("COMMIT").rows(writes.shown)).isEqualTo(seen);
    }

    @ParameterizedTest
    @ValueSource(strings = {EXTERNAL_CONTENT, "fts4(body)"})
    void aWriteWhoseRowsAreNotCapturedWaitsForTheTablesThatItsTriggersRead(String module) {
        Case writes = withFullTextIndex(module, DELETE_WORDS);
        Client other = addFollower(writes);
        Client author = leader.client(BEGIN);
        CompletableFuture<String> waiting =
                leader.start(() -> author.ask("UPDATE post SET body = 'old news' WHERE id = 1"));

        assertThat(waiting).isNotDone();
        other.run("COMMIT");

        assertThat(waiting.join()).startsWith("changed 1");
        String seen = author.run(POST).rows(writes.shown);
        assertThat(author.run("COMMIT").rows(writes.shown)).isEqualTo(seen);
        assertThat(author.rows("SELECT rowid FROM word WHERE word MATCH 'news OR first'"))
                .isEqualTo("1 3");
        assertThat(author.rows("SELECT who FROM inbox")).isEqualTo("5 10 11 5 10 11");
    }

    private Client addFollower(Case writes) {
        leader.client("BEGIN IMMEDIATE")
                .run(writes.schema.toArray(String[]::new))
                .run("COMMIT");
        return leader.client(BEGIN, "UPDATE gate SET n = 1", "INSERT INTO follower(rowid, who) VALUES(0, 5)");
    }

    private Client begin(Case writes) {
        return leader.client(BEGIN).run(writes.writes.toArray(String[]::new));
    }

    @Test
    void theTriggersRunAgainForLaterStatements() {
        Client author = afterNewFollower(post("", "SELECT * FROM inbox", INBOX, FAN_OUT));

        author.run(POST, "COMMIT", POST);

        assertThat(author.rows("SELECT post, count(*) FROM inbox GROUP BY 1")).isEqualTo("3:2 4:3 5:3");
    }

    @Test
    void keysThatNobodyHasSeenAreReservedToo() {
        Client author = afterNewFollower(post(
                "",
                "SELECT * FROM post",
                INBOX,
                onPost("INSERT INTO inbox(who) SELECT who FROM follower; UPDATE inbox SET post = who WHERE who = 10;"
                        + " UPDATE post SET reach = " + FOLLOWERS + " WHERE id = new.id")));

        leader.client(BEGIN, "INSERT INTO inbox(who) VALUES(99)", "COMMIT");

        assertThat(author.run("COMMIT").rows("SELECT id, who, post FROM inbox"))
                .isEqualTo("1:10:10 2:11:null 3:99:null");
    }

    @Test
    void aReservedKeyThatAnotherModeTakesIsAConflict() {
        leader.client(INBOX, FAN_OUT);
        Client author = leader.client(BEGIN, POST);

        leader.client("INSERT INTO inbox(who) VALUES(99)");

        assertThat(author.ask("COMMIT")).startsWith(Answer.CONFLICT);
        assertThat(author.rows("SELECT id, who FROM inbox")).isEqualTo("1:99");
    }

    @Test
    void keysThatHavePassedThoseOfAnotherTransactionStay() {
        Client other = addFollower(post("", "", INBOX, FAN_OUT)).run("INSERT INTO inbox(who) VALUES(99)");
        Client author = leader.client(BEGIN, POST);
        String seen = author.rows("SELECT * FROM inbox");
        CompletableFuture<String> waiting = leader.start(() -> author.ask("DELETE FROM gate"));
        other.run("COMMIT");
        waiting.join();

        assertThat(author.run("COMMIT").rows("SELECT * FROM inbox")).isEqualTo("1:99:null " + seen);
    }

    @Test
    void anUpdateByAnotherModeIsNotLost() {
        Client author = afterNewFollower(post(
                "",
                "SELECT * FROM score",
                "CREATE TABLE score(k PRIMARY KEY, n) WITHOUT ROWID",
                "INSERT INTO score VALUES(1, 0)",
                onPost("UPDATE score SET n = n + " + FOLLOWERS)));

        leader.client("UPDATE score SET n = n + 100");

        assertThat(author.askBriefly("COMMIT")).startsWith("failed SQLITE_BUSY_SNAPSHOT");
        assertThat(leader.client().rows("SELECT n FROM score")).isEqualTo("100");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "REPLACE INTO inbox(who) SELECT who FROM follower",
                "REPLACE INTO inbox VALUES(7, 7, 7); INSERT INTO inbox SELECT who - 9, who, 0 FROM follower",
                "REPLACE INTO inbox SELECT who - 9, who, 0 FROM follower WHERE 1 ON CONFLICT DO UPDATE SET post = 1"
            })
    void aRowOfAnotherTransactionIsNotReplacedByMistake(String trigger) {
        Client author = afterNewFollower(post("", "SELECT * FROM inbox", INBOX, onPost(trigger)));

        leader.client("INSERT INTO inbox(who) VALUES(99)");
        author.ask("COMMIT");

        assertThat(leader.client().rows("SELECT count(*) FROM inbox WHERE who = 99"))
                .isEqualTo("1");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "new.author || 'x' = '1X' COLLATE NOCASE",
                "new.body = 'NEWS'",
                "trim(new.body) <> 'NEWS'",
                "nullif(new.body, 'NEWS') IS NULL",
                "new.id = '3'"
            })
    void aFullTextIndexGetsTheValuesThatTheTriggerHasComputed(String condition) {
        Client other = addFollower(post(
                "",
                "",
                "CREATE VIRTUAL TABLE word USING fts5(body)",
                onPost("INSERT INTO word(rowid, body) VALUES(new.id, iif(" + condition + ", 'hit', 'miss'));"
                        + " UPDATE post SET reach = (SELECT count(*) > 0 FROM follower) WHERE id = new.id")));
        Client author = leader.client(BEGIN, POST, "SELECT * FROM post");
        CompletableFuture<String> waiting = leader.start(() -> author.ask("DELETE FROM gate"));
        other.run("COMMIT");
        waiting.join();

        assertThat(author.run("COMMIT").rows("SELECT body FROM word")).isEqualTo("'hit'");
    }

    @Test
    void aValueThatOneTriggerHasCopiedFromAnothersRowIsCommitted() {
        Client author = afterNewFollower(new Case(
                "",
                List.of(
                        "CREATE TABLE cache(n)",
                        "CREATE TABLE score(k PRIMARY KEY, n) WITHOUT ROWID",
                        onPost("DELETE FROM cache; INSERT INTO score SELECT new.id, " + FOLLOWERS),
                        "CREATE TABLE mail(n)",
                        "CREATE TABLE sent(n)",
                        "CREATE TRIGGER mailed AFTER INSERT ON mail BEGIN INSERT INTO sent SELECT n FROM score; END"),
                List.of(POST, "SELECT k FROM score", "INSERT INTO mail VALUES(1)"),
                "SELECT * FROM sent"));

        assertThat(author.run("COMMIT").rows("SELECT sent.n, score.n FROM sent, score"))
                .isEqualTo("2:2");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "INSERT OR IGNORE INTO member VALUES(10)",
                "INSERT INTO member VALUES(10)",
                "DELETE FROM member WHERE who = 5",
                "INSERT INTO badge VALUES(10)"
            })
    void theRowsStayIfALaterWriteHasReliedOnThem(String use) {
        Client other = addFollower(post(
                        "",
                        "",
                        "CREATE TABLE member(who INTEGER PRIMARY KEY)",
                        "CREATE TABLE badge(who REFERENCES member)",
                        onPost("INSERT INTO member SELECT who FROM follower")))
                .run("DELETE FROM follower WHERE who = 10");
        Client author = leader.client(BEGIN, POST);
        author.ask(use);
        CompletableFuture<String> waiting = leader.start(() -> author.ask("DELETE FROM gate"));
        other.run("COMMIT");
        waiting.join();

        assertThat(author.run("COMMIT").rows("SELECT who FROM member")).isEqualTo("10 11");
    }

    @Tag("thorough")
    @Test
    void aChildThatAnotherModeAddsIsNotDeletedWithoutItsTriggers() {
        Client author = afterNewFollower(
                cases().filter(one -> one.name.contains("cascades")).findFirst().orElseThrow());

        leader.client("INSERT INTO reply VALUES(4, 1)");

        assertThat(author.askBriefly("COMMIT")).startsWith("failed SQLITE_BUSY_SNAPSHOT");
    }

    @Test
    void aFullTextIndexIsIntactAfterARollback() {
        Case indexed = withFullTextIndex("fts5(body)", DELETE_WORDS);
        Client author = afterNewFollower(indexed).run(indexed.shown, "ROLLBACK");

        author.run(BEGIN, POST);

        assertThat(author.rows("SELECT rowid FROM word('news')")).isEqualTo("3");
    }

    @Test
    void theSizeOfTheSchemaDoesNotMatter() {
        String longView = "CREATE VIEW long AS SELECT '" + "x".repeat(500_000) + "'";
        Client author = afterNewFollower(
                new Case("", List.of(INBOX, FAN_OUT, longView), Collections.nCopies(8, POST), "SELECT * FROM inbox"));

        assertThat(author.run("COMMIT").rows("SELECT who, count(*) FROM inbox GROUP BY 1"))
                .isEqualTo("10:8 11:8");
    }

    /** Returns a transaction that has waited for the one that adds a follower. */
    private Client afterNewFollower(Case writes) {
        Client other = addFollower(writes);
        Client author = begin(writes).run(writes.shown);
        CompletableFuture<String> waiting = leader.start(() -> author.ask("DELETE FROM gate"));
        other.run("COMMIT");
        waiting.join();
        return author;
    }
}
