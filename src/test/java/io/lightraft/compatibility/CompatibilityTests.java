package io.lightraft.compatibility;

import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Dumps, migrations, pastes and what tools send: a cluster ends up with the same rows as plain SQLite, on every node.
 * Another case is another file in {@code src/test/resources/compatibility}, in {@code both} when it can be piped into
 * {@code nc} as well as posted as one string; see {@link Case}. {@code -Dcompatibility.case=PART} runs some of them.
 */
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
                .filter(input -> !input.name().contains("rollback")); // is refused
    }

    /**
     * Returns the inputs that go one way. The quick build sends a quarter of the common ones each way, and no long ones.
     *
     * @param part which quarter
     * @param own inputs that go no other way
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

    /** What the running hash doesn't see, as no result tells it. */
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
