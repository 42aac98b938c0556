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

    /** An entry takes space in the log, so endless writes that change nothing would leave none for a DELETE. */
    enum Outcome {
        WITHOUT_ENTRY,
        LOGGED,
        REFUSED
    }

    private static final List<String> BEGINNINGS =
            List.of("BEGIN", "BEGIN IMMEDIATE", "BEGIN CONCURRENT", "BEGIN ISOLATION LEVEL READ COMMITTED");

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            WITHOUT_ENTRY | SELECT count(*) FROM t
            WITHOUT_ENTRY | PRAGMA table_info(t); WITH c AS (SELECT 1) SELECT * FROM c; VALUES(1)
            WITHOUT_ENTRY | SELECT * FROM t WHERE id = 1 FOR UPDATE
            WITHOUT_ENTRY | UPDATE t SET v = 1 WHERE id = 9
            WITHOUT_ENTRY | INSERT INTO t VALUES(1, 1) ON CONFLICT DO NOTHING
            WITHOUT_ENTRY | CREATE TABLE IF NOT EXISTS t(id)
            WITHOUT_ENTRY | SAVEPOINT s; INSERT INTO t VALUES(2, 2); ROLLBACK TO s
            WITHOUT_ENTRY | SAVEPOINT s; DROP TABLE t; SAVEPOINT s; RELEASE s; ROLLBACK TO S; RELEASE s
            WITHOUT_ENTRY | CREATE TEMP TABLE x AS SELECT * FROM t; CREATE INDEX i ON x(v); UPDATE X SET v = 2; DROP TABLE x
            WITHOUT_ENTRY | CREATE TEMP TABLE t(a); INSERT INTO temp.t VALUES(1)
            LOGGED        | CREATE TEMP TABLE x AS SELECT id FROM t; DELETE FROM t WHERE id IN x
            LOGGED        | DELETE FROM t WHERE id = 1
            LOGGED        | UPDATE t SET v = v; DROP TABLE large
            LOGGED        | UPDATE large SET v = NULL
            REFUSED       | INSERT INTO t VALUES(2, 2)
            REFUSED       | UPDATE t SET v = 2
            REFUSED       | SAVEPOINT s; UPDATE t SET v = 2; SAVEPOINT s; ROLLBACK TO s
            REFUSED       | SAVEPOINT s; ROLLBACK TO s; UPDATE t SET v = 2; RELEASE s
            REFUSED       | CREATE TEMP TABLE t(a); INSERT INTO main.t VALUES(2, 2)
            REFUSED       | CREATE TEMP TABLE x(a); CREATE TABLE x(a)
            REFUSED       | CREATE TEMP TABLE x(a); CREATE TRIGGER r AFTER INSERT ON x BEGIN UPDATE t SET v = 2;END; INSERT INTO x VALUES(1)
            REFUSED       | INSERT INTO keyed VALUES(1)
            REFUSED       | INSERT INTO shown VALUES(2, 2)
            REFUSED       | PRAGMA user_version = 5
            REFUSED       | CREATE VIEW other AS SELECT 1
            REFUSED       | DELETE FROM t; INSERT INTO t VALUES(2, 2)
            REFUSED       | DROP TABLE large; INSERT INTO t VALUES(2, zeroblob(200000))
            """)
    void onlyThoseThatDeleteChangeNothingOrFreeSpace(Outcome outcome, String statements, @TempDir Path directory) {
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
                int before = leader.log.entries().size();

                String answer = new Client(leader.follower)
                        .run(begin)
                        .run(statements.split("; "))
                        .commit();

                assertThat(leader.log.entries().size() - before).as(begin).isEqualTo(outcome == Outcome.LOGGED ? 1 : 0);
                if (outcome != Outcome.REFUSED) {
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
