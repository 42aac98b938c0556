package io.lightraft.sql.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.Seeds;
import io.lightraft.node.api.state.CommittedEntry;
import io.lightraft.sql.apply.PlainSqlite;
import io.lightraft.sql.apply.SqliteStateMachine;
import io.lightraft.sql.command.StatementResult;
import io.lightraft.sql.transaction.Interleaving.Observed;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Generated transactions of all kinds, interleaved, must be equivalent to plain SQLite running them in log order. */
class SerializabilityTests {

    private static final int TURNS = 400;

    @TempDir
    Path directory;

    private final List<Integer> groups = new ArrayList<>();
    private final List<String> commits = new ArrayList<>();
    private int waits;

    @Tag("thorough")
    @Test
    void everyAnswerAndAllContentAreThoseOfTheSerialOrder() throws SQLException {
        long[] seeds = Seeds.upTo(100);
        for (long seed : seeds) {
            try {
                play(seed);
            } catch (AssertionError | RuntimeException found) {
                throw new AssertionError(
                        "Run it again: ./mvnw test -Dtest=SerializabilityTests -Dseeds=" + seed, found);
            }
        }

        long shared = groups.stream().filter(size -> size > 1).count();
        long conflicts =
                commits.stream().filter(one -> one.startsWith(Answer.CONFLICT)).count();
        System.out.printf(
                "%d transactions, %d committed, %d conflicts at COMMIT, %d groups of several%n",
                commits.size(), commits.stream().filter(Answer.OK::equals).count(), conflicts, shared);
        if (seeds.length >= 4) { // a seed that is run again is not judged
            assertThat(waits).as("requests that waited for the lock").isGreaterThan(seeds.length);
            assertThat(shared).as("groups of several members").isGreaterThan(seeds.length);
            assertThat(conflicts).as("conflicts at COMMIT").isGreaterThan(seeds.length);
        }
    }

    private void play(long seed) throws SQLException {
        Random random = new Random(new Random(seed).nextLong());
        Workload workload = new Workload(random);
        List<String> schema = workload.schema();
        Path plainFile = directory.resolve(seed + "-plain.sqlite");
        try (ScriptedLeader leader = new ScriptedLeader(directory.resolve(seed + ".sqlite"));
                PlainSession plain = new PlainSession(plainFile)) {
            leader.create(schema.toArray(String[]::new));
            schema.forEach(plain::ask);
            int first = leader.log.entries().size();

            Interleaving interleaving = new Interleaving(leader, workload, random);
            List<Observed> observed = interleaving.play(TURNS);
            waits += interleaving.waits();

            new SerialOrder(plain, observed).check(leader.log.entries(), first);
            assertThat(content(leader.machine.file())).isEqualTo(content(plainFile));
            compareWithFollower(leader, directory.resolve(seed + "-follower.sqlite"), random);
            groups.addAll(leader.log.groups());
            observed.forEach(transaction -> commits.add(transaction.commit.join()));
        }
    }

    /** The follower's batches begin and end anywhere, also within a group. */
    private static void compareWithFollower(ScriptedLeader leader, Path file, Random random) throws SQLException {
        List<CommittedEntry> log = leader.log.entries();
        try (SqliteStateMachine follower = ScriptedLeader.newMachine(file)) {
            for (int done = 0; done < log.size(); ) {
                int end = Math.min(log.size(), done + 1 + random.nextInt(12));
                for (List<StatementResult> results : follower.apply(log.subList(done, end))) {
                    assertThat(results)
                            .usingRecursiveComparison()
                            .as("the results of entry %d", log.get(done).index())
                            .isEqualTo(leader.log.results(done++));
                }
            }
            assertThat(follower.runningHash()).isEqualTo(leader.machine.runningHash());
            assertThat(content(file)).isEqualTo(content(leader.machine.file()));
        }
    }

    private static String content(Path file) throws SQLException {
        return PlainSqlite.content(file, "table");
    }
}
