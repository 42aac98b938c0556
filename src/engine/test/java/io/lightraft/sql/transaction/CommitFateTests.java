package io.lightraft.sql.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.node.api.Deadline;
import io.lightraft.sql.command.IdempotencyKey;
import io.lightraft.sql.command.SessionValues;
import io.lightraft.sql.command.Statement;
import io.lightraft.sql.transaction.client.ClientTransaction;
import io.lightraft.sql.transaction.protocol.TransactionReply;
import io.lightraft.sql.transaction.protocol.TransactionReply.Status;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A client that is told "rolled back" starts over, and pays twice if the transaction had in fact committed. So this
 * test explores every path to an answer, with these faults in any order: lost or late requests and answers, a leader
 * that forgets the transaction, a new leader with or without the entry, a database that has forgotten the key, and a
 * node that is cut off.
 */
class CommitFateTests {

    private static final Duration TIMEOUT = Duration.ofSeconds(200);

    @TempDir
    Path directory;

    private int rows;
    private boolean concurrent;

    /** The key by which a COMMIT can be looked up. */
    private enum Key {
        NONE,
        OF_COMMIT,
        OF_WRITE;

        @Nullable
        IdempotencyKey make() {
            String text = UUID.randomUUID().toString();
            return switch (this) {
                case NONE -> null;
                case OF_COMMIT -> IdempotencyKey.ofCommit(text);
                case OF_WRITE -> IdempotencyKey.of(text, List.of(), true);
            };
        }
    }

    @Test
    void aCommitIsOnlyCalledRolledBackWhenItIsAndIsAnsweredInTime() {
        takeAllWays(7, 2);
    }

    /** Its COMMIT may also wait in vain for the write lock. */
    @Tag("thorough")
    @Test
    void alsoForAConcurrentTransaction() {
        concurrent = true;
        takeAllWays(7, 3);
    }

    @Test
    @Tag("thorough")
    void alsoWhenThreeThingsGoWrong() {
        takeAllWays(12, 3);
    }

    @Test
    void aLongCommitIsWaitedForWhileTheLeaderIsAtWork() {
        Duration timeout = Duration.ofSeconds(10);
        for (int seconds : new int[] {2, 40, 90}) {
            try (CommitWorld world = new CommitWorld(directory.resolve(seconds + "s"))) {
                Deadline deadline = new Deadline(world.nanoTime() + timeout.toNanos());
                world.begin(new Branches(0, 0), deadline, false);
                ClientTransaction transaction = new ClientTransaction(world, SessionValues.NONE, () -> "");
                transaction.run(List.of(Statement.of("INSERT INTO t VALUES(1)")), true, deadline, timeout);
                world.commitsFrom(Duration.ofSeconds(seconds));
                TransactionReply reply = transaction.commit(null, deadline, Duration.ofSeconds(60));
                assertThat(reply.status())
                        .as("done after %s s, of 60 s for the work", seconds)
                        .isEqualTo(seconds < 60 ? Status.COMMITTED : Status.UNKNOWN);
            }
        }
    }

    private void takeAllWays(int maxForks, int maxUnusual) {
        Map<Status, Integer> answers = new EnumMap<>(Status.class);
        try (CommitWorld world = new CommitWorld(directory)) {
            for (Key key : Key.values()) {
                Branches branches = new Branches(maxForks, maxUnusual);
                do {
                    Status answer = commit(world, branches, key.make(), key + ", " + branches);
                    answers.merge(answer, 1, Integer::sum);
                } while (branches.nextWay());
            }
        }
        assertThat(answers).containsOnlyKeys(Set.of(Status.COMMITTED, Status.GONE, Status.UNKNOWN));
    }

    private Status commit(CommitWorld world, Branches branches, @Nullable IdempotencyKey key, String way) {
        int row = ++rows;
        ClientTransaction transaction = new ClientTransaction(world, SessionValues.NONE, () -> "");
        Deadline deadline = new Deadline(world.nanoTime() + TIMEOUT.toNanos());
        world.begin(branches, deadline, concurrent);
        if (concurrent) {
            transaction.becomeConcurrent(deadline, TIMEOUT);
        }
        assertThat(transaction
                        .run(List.of(Statement.of("INSERT INTO t VALUES(" + row + ")")), true, deadline, TIMEOUT)
                        .status())
                .isEqualTo(Status.OPEN);

        TransactionReply reply = transaction.commit(key, deadline, TIMEOUT);

        assertThat(Duration.ofNanos(world.nanoTime() - deadline.nanoTime()))
                .as("late, %s", way)
                .isLessThan(Duration.ofSeconds(2));
        world.settleAll();
        if (reply.status() != Status.UNKNOWN) {
            assertThat(world.hasRow(row)).as("%s, %s", reply, way).isEqualTo(reply.status() == Status.COMMITTED);
        }
        return reply.status();
    }
}
