package io.lightraft.sql.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.Seeds;
import io.lightraft.sql.command.Statement;
import io.lightraft.sql.text.SqlText;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Under READ COMMITTED, TEMP tables behave as in plain SQLite, whatever others write to the tables that they copy. */
class TemporaryTableTests {

    private static final String BEGIN = "BEGIN ISOLATION LEVEL READ COMMITTED";

    private static final String[] SCHEMA = {
        "CREATE TABLE source(id INTEGER PRIMARY KEY, n INT, name TEXT COLLATE NOCASE, price REAL)",
        "INSERT INTO source VALUES(1, 1, 'a', 1), (2, 2, 'B', 2.5), (3, 3, '3', NULL)",
        "CREATE VIEW doubled AS SELECT id, 2 * n AS n FROM source",
        "CREATE TABLE target(id INTEGER PRIMARY KEY, n)"
    };

    private static final List<String> FIRST_STATEMENTS = List.of(
            "CREATE TEMP TABLE loose(id, n)",
            "CREATE TEMP TABLE keyed(id INTEGER PRIMARY KEY, n UNIQUE)",
            "CREATE TEMP TABLE child(id REFERENCES keyed ON DELETE CASCADE, n)",
            "CREATE TEMP TABLE clustered(id PRIMARY KEY, n) WITHOUT ROWID");

    /** Each # becomes a small number, and each @ a TEMP table. */
    private static final List<String> STATEMENTS = """
            INSERT INTO @ VALUES(#, #)
            INSERT OR IGNORE INTO @ VALUES(#, #), (#, #)
            INSERT INTO keyed(n) VALUES(#) RETURNING id
            INSERT INTO @ SELECT id, n FROM source WHERE id > # ORDER BY id
            INSERT OR IGNORE INTO temp.@ SELECT id, n FROM doubled ORDER BY id
            REPLACE INTO clustered SELECT id, n FROM source
            INSERT INTO clustered SELECT id, n FROM source WHERE 1 ON CONFLICT DO UPDATE SET n = n + excluded.n
            INSERT INTO loose SELECT (SELECT count(*) FROM @), max(n) FROM source
            UPDATE loose SET n = (SELECT sum(n) FROM source WHERE source.id <= loose.id)
            UPDATE clustered SET n = (SELECT sum(n) FROM source WHERE source.id <= clustered.id)
            UPDATE clustered SET n = source.n FROM source WHERE source.id = clustered.id
            UPDATE loose SET n = n + # WHERE id IN (SELECT id FROM source WHERE n > #)
            DELETE FROM @ WHERE id IN (SELECT id FROM source WHERE n < #)
            DELETE FROM @ WHERE id = #
            DELETE FROM @
            CREATE TEMP TABLE IF NOT EXISTS copy AS SELECT id, n FROM source WHERE n > #
            DROP TABLE IF EXISTS copy
            CREATE INDEX IF NOT EXISTS by_n ON loose(n)
            ANALYZE loose
            INSERT OR REPLACE INTO target SELECT id, max(n) FROM @ WHERE id NOTNULL GROUP BY id
            UPDATE target SET n = (SELECT total(n) FROM @ WHERE id <= target.id)
            DELETE FROM target WHERE id IN (SELECT id FROM @ WHERE n > #)
            SELECT id, n FROM @ ORDER BY 1, 2
            SELECT count(*) FROM @ JOIN source USING(id)
            SELECT target.id FROM target JOIN @ AS other USING(id) ORDER BY 1 FOR UPDATE""".lines().toList();

    private static final List<String> TEMPORARY = List.of("loose", "keyed", "child", "clustered", "copy");

    private static final List<String> OTHERS_WRITES = List.of(
            "REPLACE INTO source(id, n) VALUES(#, #)",
            "UPDATE source SET n = n % 5 + 1",
            "DELETE FROM source WHERE id = #");

    private ScriptedLeader leader;
    private PlainSession plain;
    private Client client;

    @BeforeEach
    void start(@TempDir Path directory) throws SQLException {
        leader = new ScriptedLeader(directory.resolve("leader.sqlite"));
        plain = new PlainSession(directory.resolve("plain.sqlite"));
        leader.create(SCHEMA);
        leader.time.stop();
        Stream.of(SCHEMA).forEach(plain::ask);
        plain.reset();
        client = leader.client();
    }

    @AfterEach
    void stop() throws SQLException {
        leader.close();
        plain.close();
    }

    static Stream<Statement> copies() {
        return Stream.concat(
                Stream.of(
                                "SELECT * FROM source",
                                "SELECT id, id, n + 1, CAST(n AS TEXT), CAST(name AS NUMERIC), TRUE FROM source s",
                                "SELECT name FROM source UNION ALL SELECT price FROM source ORDER BY 1 LIMIT 2, 3",
                                "SELECT n FROM source UNION SELECT '3' -- the end",
                                "SELECT n FROM source UNION ALL VALUES(9)",
                                "WITH s AS (SELECT * FROM doubled LIMIT 2) SELECT json_array(id), x'00', n FROM s",
                                "SELECT sum(n) OVER (ORDER BY id DESC), name COLLATE RTRIM FROM source",
                                "SELECT count(*), last_insert_rowid(), changes() FROM source WHERE 0",
                                "SELECT id FROM source WHERE 0")
                        .map(query -> Statement.of("CREATE TEMP TABLE copy AS " + query)),
                Stream.of(
                        new Statement(
                                "CREATE TABLE temp.copy AS SELECT ?2 + n FROM source LIMIT ?3",
                                List.of(0L, 5L, 2L),
                                Map.of()),
                        new Statement(
                                "CREATE TEMP TABLE copy AS SELECT :n, id FROM source WHERE n >= :n LIMIT :rows",
                                List.of(),
                                Map.of("n", 2L, "rows", 1L))));
    }

    @Tag("thorough")
    @ParameterizedTest
    @MethodSource("copies")
    void aCopyHasTheColumnsAndRowsThatPlainSqliteGivesIt(Statement create) {
        both(BEGIN);
        both("INSERT INTO target VALUES(7, 7)");

        assertThat(client.ask(create)).doesNotStartWith(Answer.FAILED);
        plain.ask(create);

        compare("SELECT last_insert_rowid(), changes()", "");
        compare("SELECT name, type FROM pragma_table_info('copy')", "");
        compare("SELECT rowid, * FROM copy", "");
    }

    @Test
    void randomJobsKeepTheirRowsWhileOthersWriteBetweenTheirStatements() {
        Client other = leader.client("SET SESSION CHARACTERISTICS AS TRANSACTION ISOLATION LEVEL READ COMMITTED")
                .waitAtMost(Duration.ofMinutes(10));
        for (long seed : Seeds.upTo(30)) {
            Random random = new Random(seed);
            List<String> sent = new ArrayList<>();
            Optional<Waiter> waiter = Optional.empty();
            both(BEGIN);
            FIRST_STATEMENTS.forEach(this::both);
            for (int turn = 0; turn < 25; turn++) {
                boolean isOthersTurn = random.nextInt(4) == 0 && waiter.isEmpty();
                String sql = choose(isOthersTurn ? OTHERS_WRITES : STATEMENTS, random);
                sent.add(sql);
                if (isOthersTurn) {
                    waiter = writeMeanwhile(other, sql, "seed " + seed + ": " + sent);
                } else {
                    compare(sql, "seed " + seed + ": " + sent);
                }
            }
            for (String table : TEMPORARY) {
                compare("SELECT * FROM " + table + " ORDER BY 1, 2", "seed " + seed + ": " + sent);
            }
            compare("COMMIT", "seed " + seed + ": " + sent);
            waiter.ifPresent(write -> finish(write, "seed " + seed + ": " + sent));
            compare("SELECT * FROM target", "seed " + seed + ": " + sent);
            List.of("child", "loose", "keyed", "clustered", "copy")
                    .forEach(table -> plain.ask("DROP TABLE IF EXISTS " + table));
        }
    }

    private record Waiter(String write, CompletableFuture<String> answer) {}

    /** The job is idle, so it lends its write lock after a while. Returns the write if it waits for a table of the job. */
    private Optional<Waiter> writeMeanwhile(Client other, String write, String context) {
        Waiter started = new Waiter(write, leader.start(() -> other.ask(write)));
        for (int second = 0; second < 4 && !started.answer.isDone(); second++) {
            leader.advance(Duration.ofSeconds(1));
        }
        if (leader.server.rowLocks().waiterCount() > 0) {
            return Optional.of(started);
        }
        finish(started, context);
        return Optional.empty();
    }

    private void finish(Waiter waiter, String context) {
        leader.settle();
        assertThat(waiter.answer.getNow("no answer")).as(context).startsWith("changed");
        plain.ask(waiter.write);
    }

    private static String choose(List<String> forms, Random random) {
        String form = forms.get(random.nextInt(forms.size()));
        return Pattern.compile("[#@]")
                .matcher(form)
                .replaceAll(place -> place.group().equals("#")
                        ? Integer.toString(1 + random.nextInt(5))
                        : TEMPORARY.get(random.nextInt(TEMPORARY.size())));
    }

    private void both(String sql) {
        client.run(sql);
        plain.ask(sql.equals(BEGIN) ? "BEGIN" : sql);
    }

    /** The counts of other statements than writes of rows mean nothing, and the others' writes change the last rowid. */
    private void compare(String sql, String context) {
        SqlText text = SqlText.parse(sql);
        String ignored = text.head().countsRows() ? ", rowid.*" : "^(changed.*|ok)";
        assertThat(client.ask(sql).replaceFirst(ignored, ""))
                .as("%s %s", sql, context)
                .isEqualTo(plain.ask(text.sql()).replaceFirst(ignored, ""));
    }
}
