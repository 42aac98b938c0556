package io.lightraft.sql.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.sql.text.TextCache;
import io.lightraft.sql.transaction.report.FallbackCause;
import io.lightraft.sql.transaction.report.FallbackCounts;
import io.lightraft.sql.transaction.report.TransactionReport.LockCause;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Which writes make a READ COMMITTED transaction stop all writers, and how the operator learns why. */
class FallbackTests {

    private static final String BEGIN = "BEGIN ISOLATION LEVEL READ COMMITTED";

    private static final String[] SCHEMA = {
        "CREATE TABLE t(id INTEGER PRIMARY KEY AUTOINCREMENT, v)",
        "INSERT INTO t VALUES(1, '{}'), (2, '{}')",
        "CREATE VIRTUAL TABLE box USING rtree(id, low, high)",
        "CREATE VIRTUAL TABLE word USING fts5(body)",
        "CREATE TABLE boxed(id INTEGER PRIMARY KEY)",
        "CREATE TRIGGER boxes AFTER INSERT ON boxed BEGIN INSERT INTO box VALUES(new.id, 0, 1); END",
        "CREATE TABLE listed(n)",
        "CREATE TRIGGER lists AFTER INSERT ON listed BEGIN UPDATE t SET v = (SELECT count(*) FROM pragma_table_info('t')); END",
        "CREATE TABLE nameless(rowid, oid, _rowid_)",
        "CREATE TABLE skipping(id INTEGER PRIMARY KEY, v, w AS (nullif(id > 0 AND v IS NULL, 1)) NOT NULL)",
        "CREATE TABLE parent(id INTEGER PRIMARY KEY, code)",
        "CREATE TABLE child(code REFERENCES parent(code))"
    };

    @TempDir
    Path directory;

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            VIRTUAL_TABLE     | INSERT INTO box VALUES(1, 0, 1)
            VIRTUAL_TABLE     | INSERT INTO boxed VALUES(1)
            FULL_TEXT_COMMAND | INSERT INTO word(word) VALUES('optimize')
            SEQUENCE_RESET    | UPDATE sqlite_sequence SET seq = 1
            SEQUENCE_RESET    | DELETE FROM sqlite_sequence
            PRAGMA_FUNCTION   | INSERT INTO t(v) SELECT name FROM pragma_table_info('t')
            PRAGMA_FUNCTION   | INSERT INTO t(v) SELECT name FROM t AS other, 'pragma_index_list'('t')
            PRAGMA_FUNCTION   | INSERT INTO listed VALUES(1)
            NESTED_JSON       | INSERT INTO t VALUES(1, json('[]')), (2, json('[]')) ON CONFLICT DO UPDATE SET v = json_array(excluded.v)
            UNSUPPORTED_TABLE | INSERT INTO nameless VALUES(1, 2, 3)
            INVALID_SCHEMA    | INSERT INTO parent VALUES(1, 1)
            """)
    void aWriteThatCannotBeLoggedAsRowsIsReportedWithItsCause(FallbackCause cause, String write) {
        try (ScriptedLeader leader = new ScriptedLeader(directory.resolve("db"))) {
            leader.create(SCHEMA);
            assertFallsBack(leader, cause, write);
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            true  | INSERT INTO t VALUES(1, json('[1]')), (2, json('[2]')) ON CONFLICT DO UPDATE SET v = json_set(v, '$.a', excluded.v)
            true  | INSERT INTO t VALUES(1, '[1]' -> '$'), (2, 2) ON CONFLICT DO UPDATE SET v = [JSON_ARRAY](excluded.v)
            true  | INSERT INTO t SELECT 1, json_group_array(value) FROM json_each('[1]') WHERE 1 ON CONFLICT DO UPDATE SET v = json_array(excluded.v)
            true  | INSERT INTO t VALUES(1, json('[1]')), (2, 2) ON CONFLICT DO UPDATE SET v = (SELECT json_group_array(iif(x, excluded.v, 0)) FROM (SELECT 1 AS x))
            false | INSERT INTO t VALUES(1, '[1]'), (2, '[2]') ON CONFLICT DO UPDATE SET v = json_set(v, '$.a', json(excluded.v))
            false | INSERT INTO t VALUES(1, json_array(1)), (3, json_object('a', json('[]'))) ON CONFLICT DO UPDATE SET v = excluded.v
            false | INSERT INTO t VALUES(1, json('[1]')) ON CONFLICT DO UPDATE SET v = json_set(v, '$.a', excluded.v)
            false | UPDATE t SET v = json_set(v, '$.a', json('[1]'))
            """)
    void jsonIsStoredAsInSqliteHoweverLongTheStatementIs(boolean fallsBack, String write) throws SQLException {
        for (String sql : List.of(write, write + " /*" + " ".repeat(TextCache.MAX_TEXT_CHARS) + "*/")) {
            try (ScriptedLeader leader = new ScriptedLeader(directory.resolve("db" + sql.length()));
                    PlainSession sqlite = new PlainSession(directory.resolve("plain" + sql.length()))) {
                leader.create(SCHEMA[0], SCHEMA[1]);
                Stream.of(SCHEMA[0], SCHEMA[1], sql).forEach(sqlite::ask);

                Client client = leader.client(BEGIN, sql);
                assertThat(client.holdsLock()).isEqualTo(fallsBack);
                assertThat(client.run("COMMIT").ask("SELECT * FROM t")).isEqualTo(sqlite.ask("SELECT * FROM t"));
            }
        }
    }

    @Test
    void aWriteThatExceedsTheLimitsOfATransactionIsReportedWithItsCause() {
        TransactionLimits small = new TransactionLimits(60_000, 5_000, 3_600_000, 300_000, 10_000);
        try (ScriptedLeader leader = new ScriptedLeader(directory.resolve("db"), small)) {
            leader.create(SCHEMA);
            assertFallsBack(leader, FallbackCause.TOO_MANY_BYTES, "UPDATE t SET v = zeroblob(20000)");
            leader.server.rowLocks().setMaxRecordBytes(-1);
            assertFallsBack(leader, FallbackCause.HEAP_SPACE, "UPDATE t SET v = 1");
        }
    }

    @Test
    void aRowThatIsSkippedWhileItsKeyIsSteeredPastThoseOfOthersIsReported() {
        try (ScriptedLeader leader = new ScriptedLeader(directory.resolve("db"))) {
            leader.create(SCHEMA);
            Client other = leader.client(BEGIN, "INSERT INTO skipping(v) VALUES(1)");
            Client client = leader.client(BEGIN);
            CompletableFuture<String> answer =
                    leader.start(() -> client.ask("INSERT OR IGNORE INTO skipping(v) VALUES(NULL)"));
            other.run("COMMIT");

            assertThat(answer.join()).doesNotStartWith(Answer.FAILED);
            assertThat(leader.server.report().holder().lockCause().fallback()).isEqualTo(FallbackCause.SKIPPED_ROW);
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "INSERT INTO t(v) VALUES('see pragma_table_info')",
                "INSERT INTO t VALUES(3, 'pragma_table_info'), (4, 'pragma_index_list') -- or pragma_table_list",
                "UPDATE t SET v = 'pragma_table_list' WHERE v IN ('{}', 'pragma_')",
                "INSERT INTO t(v) SELECT hint FROM hint",
                "INSERT INTO noted VALUES(1)"
            })
    void aTextThatLooksLikeAPragmaFunctionIsJustAValue(String write) {
        try (ScriptedLeader leader = new ScriptedLeader(directory.resolve("db"))) {
            leader.create(SCHEMA);
            leader.create(
                    "CREATE VIEW hint AS SELECT 'pragma_table_info' AS hint",
                    "CREATE TABLE noted(n)",
                    "CREATE TRIGGER notes AFTER INSERT ON noted BEGIN INSERT INTO t(v) VALUES('pragma_table_info'); END");

            Client client = leader.client(BEGIN, write);
            assertThat(client.holdsLock()).isFalse();
            assertThat(client.run("COMMIT").rows("SELECT count(*) > 0 FROM t WHERE v LIKE '%pragma%'"))
                    .isEqualTo("1");
        }
    }

    @Test
    void onAFullDiskALargeDeleteIsLoggedAsAStatement() {
        try (ScriptedLeader leader = new ScriptedLeader(directory.resolve("db"))) {
            leader.create(
                    "CREATE TABLE event(id INTEGER PRIMARY KEY, a, b)",
                    "WITH RECURSIVE s(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM s LIMIT 25000)"
                            + " INSERT INTO event SELECT i, zeroblob(60), zeroblob(60) FROM s");
            leader.log.runLowOnDisk();

            assertThat(leader.client(BEGIN, "DELETE FROM event", "COMMIT").rows("SELECT count(*) FROM event"))
                    .isEqualTo("0");
            assertThat(leader.server.stats().fallbacks().total(FallbackCause.DISK_SPACE))
                    .isOne();
        }
    }

    @Test
    void aTemporaryFileThatCannotBeCreatedIsNotTakenForTooManyRows() {
        // The file's name is the database's with a suffix, which makes it too long.
        try (ScriptedLeader leader = new ScriptedLeader(directory.resolve("d".repeat(230)))) {
            leader.create(SCHEMA[0], SCHEMA[1]);
            assertFallsBack(leader, FallbackCause.TEMPORARY_FILE, "UPDATE t SET v = zeroblob(600000)");
        }
    }

    @Test
    void aTransactionIsCountedOnceAlsoIfItHadTheLockBefore() {
        try (ScriptedLeader leader = new ScriptedLeader(directory.resolve("db"))) {
            leader.create(SCHEMA);
            leader.client(BEGIN, "CREATE TEMP TABLE x(a)", "INSERT INTO box VALUES(1, 0, 1)", "COMMIT");

            FallbackCounts counts = leader.server.stats().fallbacks();
            assertThat(FallbackCause.values())
                    .filteredOn(cause -> counts.total(cause) > 0)
                    .containsExactly(FallbackCause.NOT_ONLY_ROWS);
            assertThat(counts.total(FallbackCause.NOT_ONLY_ROWS)).isOne();
        }
    }

    @Test
    void theManualAndTheApiListEveryCause() throws IOException {
        String manual = Files.readString(Path.of("docs/limits.md"));
        String api = Files.readString(Path.of("src/server/main/resources/openapi.yaml"));
        for (FallbackCause cause : FallbackCause.values()) {
            assertThat(manual.contains("| `" + cause + "` |") && api.contains(cause + ","))
                    .as(cause.name())
                    .isTrue();
        }
    }

    private static void assertFallsBack(ScriptedLeader leader, FallbackCause cause, String write) {
        long before = leader.server.stats().fallbacks().total(cause);
        Client client = leader.client(BEGIN, write);

        assertThat(client.holdsLock()).as(write).isTrue();
        LockCause shown = leader.server.report().holder().lockCause();
        assertThat(shown.fallback()).isEqualTo(cause);
        assertThat(shown.reason()).isEqualTo(cause.reason());
        assertThat(leader.server.stats().fallbacks().total(cause)).isEqualTo(before + 1);
        client.run("COMMIT");
    }
}
