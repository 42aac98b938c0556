package io.lightraft.compatibility;

import io.lightraft.LongRunning;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Checks that dumps, migrations, pasted text and what tools send leave the same rows on every node as in plain SQLite.
 * To add a case, add a file to {@code src/it/test/resources/compatibility}; see {@link Case}. Put it in {@code both} if it
 * can be piped into {@code nc} and also posted as one string. {@code -Dcompatibility.case=PART} runs only some cases.
 */
@Tag("thorough")
@LongRunning
class CompatibilityTests {

    @TempDir
    static Path directory;

    private static Comparison comparison;

    static Stream<Case> piped() {
        return wanted(Stream.concat(Case.in("nc"), Stream.of(LongInputs.dump())));
    }

    static Stream<Case> posted() {
        return wanted(Case.in("http"));
    }

    static Stream<Case> loaded() {
        return wanted(Stream.of())
                .filter(input -> input.name().contains("dump") && input.errors().isEmpty())
                .filter(input -> !input.name().contains("rollback")); // a load refuses these
    }

    /** Returns the inputs for one way of sending: the common ones, and those that are sent only this way. */
    private static Stream<Case> wanted(Stream<Case> own) {
        String named = System.getProperty("compatibility.case", "");
        return Stream.of(Case.in("both"), LongInputs.statements(), Case.realDatabases(), own)
                .flatMap(cases -> cases)
                .filter(input -> input.name().contains(named));
    }

    @BeforeAll
    static void start() {
        comparison = new Comparison(directory);
    }

    @AfterAll
    static void stop() {
        comparison.close();
    }

    @ParameterizedTest
    @MethodSource
    void piped(Case input) throws Exception {
        comparison.begin();
        comparison.pipe(input);
    }

    @ParameterizedTest
    @MethodSource
    void posted(Case input) throws Exception {
        comparison.begin();
        comparison.post(input);
    }

    @ParameterizedTest
    @MethodSource
    void loaded(Case input) throws Exception {
        comparison.begin();
        comparison.load(input);
    }

    /** The running hash doesn't cover these values, because they appear in no result. */
    @Test
    void valuesThatNobodyCanForetellAreTheSameOnAllNodes() throws Exception {
        comparison.begin();
        comparison.assertEqualNodes("""
                CREATE TABLE r(id TEXT DEFAULT (lower(hex(randomblob(16)))), n DEFAULT (random()), at DEFAULT (datetime('now', 'subsec')), x);
                CREATE TRIGGER r_update AFTER UPDATE ON r BEGIN INSERT INTO r(x) VALUES(julianday()); END;
                INSERT INTO r(x) VALUES(unixepoch('subsec'));
                CREATE INDEX r_day ON r(date(x));
                INSERT INTO r(x) VALUES('now');
                INSERT INTO r(x) WITH RECURSIVE c(i) AS (VALUES(1) UNION ALL SELECT i + 1 FROM c WHERE i < 9000) SELECT random() FROM c;
                BEGIN;
                CREATE TEMP TABLE some AS SELECT id FROM r ORDER BY random() LIMIT 5;
                UPDATE r SET x = randomblob(8) WHERE id IN (SELECT id FROM some);
                DROP TABLE some;
                COMMIT;
                CREATE TABLE chosen AS SELECT * FROM r ORDER BY random() LIMIT 100;
                """);
    }
}
