package io.lightraft.sql.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which transactions commit on a leader whose disk is almost full. */
@Tag("thorough")
class LowDiskSpaceTests {

    private static final List<String> BEGINNINGS =
            List.of("BEGIN", "BEGIN IMMEDIATE", "BEGIN CONCURRENT", "BEGIN ISOLATION LEVEL READ COMMITTED");

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            true  | SELECT count(*) FROM t
            true  | PRAGMA table_info(t); WITH c AS (SELECT 1) SELECT * FROM c; VALUES(1)
            true  | SELECT * FROM t WHERE id = 1 FOR UPDATE
            true  | UPDATE t SET v = 1 WHERE id = 9
            true  | INSERT INTO t VALUES(1, 1) ON CONFLICT DO NOTHING
            true  | CREATE TABLE IF NOT EXISTS t(id)
            true  | DELETE FROM t WHERE id = 1
            true  | UPDATE t SET v = v; DROP TABLE large
            true  | UPDATE large SET v = NULL
            false | INSERT INTO t VALUES(2, 2)
            false | UPDATE t SET v = 2
            false | INSERT INTO keyed VALUES(1)
            false | INSERT INTO shown VALUES(2, 2)
            false | CREATE VIEW other AS SELECT 1
            false | DELETE FROM t; INSERT INTO t VALUES(2, 2)
            false | DROP TABLE large; INSERT INTO t VALUES(2, zeroblob(200000))
            """)
    void onlyThoseThatDeleteChangeNothingOrFreeSpace(boolean commits, String statements, @TempDir Path directory) {
        for (String begin : BEGINNINGS) {
            try (ScriptedLeader leader = new ScriptedLeader(directory.resolve(begin))) {
                leader.client(
                        "CREATE TABLE t(id INTEGER PRIMARY KEY, v)",
                        "INSERT INTO t VALUES(1, 1)",
                        "CREATE TABLE keyed(id PRIMARY KEY) WITHOUT ROWID",
                        "CREATE TABLE large AS SELECT zeroblob(100000) AS v",
                        "CREATE VIEW shown AS SELECT * FROM t",
                        "CREATE TRIGGER hidden INSTEAD OF INSERT ON shown BEGIN INSERT INTO t VALUES(new.id, 0); END");
                leader.log.runLowOnDisk();

                String answer = new Client(leader.follower)
                        .run(begin)
                        .run(statements.split(";"))
                        .commit();

                if (commits) {
                    assertThat(answer).as(begin).doesNotStartWith(Answer.FAILED);
                } else {
                    assertThat(answer).as(begin).contains("disk full on node").doesNotContainIgnoringCase("retry");
                    assertThat(leader.client().rows("SELECT sum(id + v) FROM t"))
                            .isEqualTo("2");
                }
            }
        }
    }
}
