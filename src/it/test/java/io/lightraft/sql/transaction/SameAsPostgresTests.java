package io.lightraft.sql.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.Seeds;
import io.lightraft.load.source.SourceServer;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Random interleavings of READ COMMITTED sessions have the answers, waits, deadlocks and final rows of real PostgreSQL. */
@Tag("thorough")
class SameAsPostgresTests {

    private static final int TURNS = 60;

    @TempDir
    static Path postgresDirectory;

    private static SourceServer server;

    @BeforeAll
    static void startPostgres() throws IOException, InterruptedException {
        server = SourceServer.postgres(postgresDirectory);
    }

    @AfterAll
    static void stopPostgres() throws InterruptedException {
        if (server != null) {
            server.stop();
        }
    }

    @Test
    void nowaitFailsAtOnceForARowThatWasUpdatedAndThenDeleted(@TempDir Path directory) throws SQLException {
        try (PostgresSessions postgres = new PostgresSessions(server.newDatabase(), Lockstep.SESSIONS);
                LightraftSessions lightraft =
                        new LightraftSessions(directory.resolve("leader.sqlite"), Lockstep.SESSIONS)) {
            Lockstep run = new Lockstep(postgres, lightraft, LockingWorkload.PARENTS, new Random(0));
            run.send(0, "CREATE TABLE t(id INTEGER PRIMARY KEY, n INT)");
            run.send(0, "INSERT INTO t VALUES(1, 0)");
            run.send(1, "BEGIN");
            run.send(1, "UPDATE t SET n = 1 WHERE id = 1");
            run.send(1, "DELETE FROM t WHERE id = 1");

            run.send(0, "SELECT id FROM t WHERE id = 1 FOR KEY SHARE NOWAIT");

            assertThat(run.history().getLast()).endsWith(Lockstep.NOT_AVAILABLE);
        }
    }

    @ParameterizedTest
    @EnumSource
    void answersWaitsAndRowsAreTheSame(LockingWorkload workload, @TempDir Path directory) throws SQLException {
        List<String> history = new ArrayList<>();
        long[] seeds = Seeds.upTo(20);
        try (PostgresSessions postgres = new PostgresSessions(server.newDatabase(), Lockstep.SESSIONS);
                LightraftSessions lightraft =
                        new LightraftSessions(directory.resolve("leader.sqlite"), Lockstep.SESSIONS)) {
            for (long seed : seeds) {
                Lockstep run = new Lockstep(postgres, lightraft, workload, new Random(new Random(seed).nextLong()));
                try {
                    run.play(TURNS);
                    assertThat(lightraft.locksHeld()).as("locks left behind").isZero();
                } catch (AssertionError | RuntimeException found) {
                    System.out.println(String.join("\n", run.history()));
                    throw new AssertionError(
                            "Run it again: ./mvnw test -Pthorough -Dtest=SameAsPostgresTests -Dseeds=" + seed, found);
                }
                history.addAll(run.history());
            }
        }
        if (seeds.length >= 20 && workload != LockingWorkload.QUEUE) { // a seed that is run again is not judged
            assertThat(history).anyMatch(line -> line.endsWith(LockingSessions.WAITS));
            assertThat(history.stream().anyMatch(line -> line.endsWith(Lockstep.DEADLOCK)))
                    .as("a deadlock")
                    .isEqualTo(workload.sharing == LockingWorkload.Sharing.NONE);
        }
    }
}
