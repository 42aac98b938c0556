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
@Tag("generated")
@LongRunning
class CompatibilityTests {

    private static final boolean THOROUGH = Boolean.getBoolean("thorough");

    @TempDir
    static Path directory;

    private static Comparison comparison;

    static Stream<Case> piped() {
        return wanted(0, Stream.concat(Case.in("nc"), THOROUGH ? Stream.of(LongInputs.dump()) : Stream.of()));
    }

    static Stream<Case> posted() {
        return wanted(1, Case.in("http"));
    }

    static Stream<Case> loaded() {
        return wanted(0, Stream.of())
                .filter(input -> input.name().contains("dump") && input.errors().isEmpty())
                .filter(input -> !input.name().contains("rollback")); // a load refuses these
    }

    /**
     * Returns the inputs for one way of sending. The quick build sends a quarter of the common inputs each way, and no
     * long ones.
     *
     * @param part which quarter
     * @param own the inputs that are sent only this way
     */
    private static Stream<Case> wanted(int part, Stream<Case> own) {
        String named = System.getProperty("compatibility.case", "");
        Stream<Case> all = THOROUGH
                ? Stream.of(Case.in("both"), LongInputs.statements(), Case.realDatabases())
                        .flatMap(cases -> cases)
                : Case.in("both").filter(input -> Math.floorMod(input.name().hashCode(), 4) == part);
        return Stream.concat(all, own).filter(input -> input.name().contains(named));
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
