package io.lightraft.sql.apply;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.lightraft.node.api.state.CommittedEntry;
import io.lightraft.node.api.state.FailedEntryException;
import io.lightraft.node.api.state.StateMachine.AppliedPosition;
import io.lightraft.raft.api.ConfState;
import io.lightraft.sql.command.Command;
import io.lightraft.sql.command.Commands;
import io.lightraft.sql.command.IdempotencyKey;
import io.lightraft.sql.command.Statement;
import io.lightraft.sql.command.StatementResult;
import io.lightraft.sql.connection.ClusterLimits;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.assertj.core.api.AbstractAssert;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests entries that fail because of the machine that applies them. */
class FailedEntryTests {

    @TempDir
    Path directory;

    private final Log log = new Log(0);
    private SqliteStateMachine machine;

    @BeforeEach
    void open() {
        machine = SqliteStateMachine.open(directory.resolve("lightraft-0.sqlite"), ClusterLimits.DEFAULT);
        Log.apply(machine, log.entry("CREATE TABLE t(a)"));
    }

    @AfterEach
    void close() {
        machine.close();
    }

    private static CommittedEntry tooLarge(CommittedEntry entry) {
        return Log.withoutMemory(entry, () -> true);
    }

    @Test
    void anEntryForWhichTheHeapIsTooSmallLeavesNothingAndIsAppliedOnceThereIsEnough() {
        CommittedEntry first = log.entry("INSERT INTO t VALUES(1)");
        CommittedEntry second = log.entry("INSERT INTO t VALUES(2)");
        assertThatThrownBy(() -> machine.apply(List.of(first, tooLarge(second))))
                .isInstanceOf(FailedEntryException.class)
                .hasMessageContainingAll("more memory than this node has", "-Xmx")
                .satisfies(failure ->
                        assertThat(((FailedEntryException) failure).index()).isEqualTo(second.index()));
        assertThat(machine.applied().index()).isEqualTo(1);
        assertThat(machine.apply(List.of(first, second)))
                .containsExactly(
                        List.of(new StatementResult.Changed(1, 1)), List.of(new StatementResult.Changed(1, 2)));
    }

    /** Otherwise the recovery from a lost quorum would drop acknowledged writes. */
    @Test
    void aCopyThatCantHaveAllOfTheLogIsNoneToGoOnWith() {
        CommittedEntry table = log.entry("CREATE TABLE u(a)");
        CommittedEntry large = tooLarge(log.entry("INSERT INTO u VALUES('acknowledged')"));
        AppliedPosition after = new AppliedPosition(large.index() + 1, 1_000_001, ConfState.ofVoters(List.of(1L)));
        machine.close();
        assertThatThrownBy(() -> SqliteStateMachine.recoverCopy(
                        machine.file(), List.of(List.of(table, large)), after, UUID.randomUUID()))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("more memory than this node has");
        machine = SqliteStateMachine.open(machine.file(), ClusterLimits.DEFAULT);
    }

    private CommittedEntry insert(Object value) {
        Statement statement = new Statement("INSERT INTO t VALUES(?)", List.of(value), Map.of());
        IdempotencyKey key = IdempotencyKey.of("k" + value, List.of(statement), true);
        return log.entry(Commands.write(List.of(statement), true, null, key, 0));
    }

    private List<StatementResult> apply(CommittedEntry entry) {
        return Log.apply(machine, entry).get(0);
    }

    private static AbstractAssert<?, ?> assertRefused(List<StatementResult> results, long index) {
        return assertThat(results)
                .singleElement()
                .isInstanceOfSatisfying(
                        StatementResult.Failed.class,
                        failure -> assertThat(failure.message())
                                .contains("no node could apply this write when it came at index " + index + " "));
    }

    @Test
    void anEntryThatWasGivenUpIsAWriteThatFailedAndTheSameOnEveryNode() {
        CommittedEntry givenUp = insert(1L);
        CommittedEntry next = insert(2L);
        assertRefused(machine.applyAsFailed(givenUp), givenUp.index());
        assertThat(apply(next)).containsExactly(new StatementResult.Changed(1, 1));
        assertThat(machine.applied().index()).isEqualTo(next.index());

        try (SqliteStateMachine other =
                SqliteStateMachine.open(directory.resolve("lightraft-1.sqlite"), ClusterLimits.DEFAULT)) {
            Log.apply(other, new Log(0).entry("CREATE TABLE t(a)"));
            other.applyAsFailed(givenUp);
            Log.apply(other, next);
            assertThat(other.runningHash()).isEqualTo(machine.runningHash());
            assertThat(other.registry()).isEqualTo(machine.registry()).hasSize(1);
        }
    }

    @Test
    void itsStatementIsRefusedWithTheSameValueAndWithAnyOnceItFailedTwiceUntilAnOperatorAllowsIt() {
        CommittedEntry first = insert(1L);
        machine.applyAsFailed(first);
        assertRefused(apply(log.entry(new CommandWithoutKey(1L).command())), first.index());
        assertThat(apply(insert(2L))).containsExactly(new StatementResult.Changed(1, 1));

        CommittedEntry second = insert(3L);
        machine.applyAsFailed(second);
        assertRefused(apply(insert(4L)), first.index());

        machine.registry().keySet().forEach(name -> apply(log.entry(new Command.Register(name, null))));
        assertThat(apply(insert(5L))).containsExactly(new StatementResult.Changed(1, 2));
    }

    /** An INSERT that is sent again without its idempotency key. With the key it would get its first result. */
    private record CommandWithoutKey(long value) {
        Command command() {
            return Commands.write(
                    List.of(new Statement("INSERT INTO t VALUES(?)", List.of(value), Map.of())), true, null);
        }
    }

    @Test
    void aNodeOfTheReleaseBeforeCantGoOnWithSuchAState() throws SQLException {
        machine.close();
        Path file = directory.resolve("lightraft-0.sqlite");
        try (Connection plain = DriverManager.getConnection("jdbc:sqlite:" + file)) {
            plain.createStatement().execute("DROP TABLE _lightraft_recent_keys"); // new in 4
            plain.createStatement().execute("UPDATE _lightraft_state SET format_version = 3");
        }
        machine = SqliteStateMachine.open(file, ClusterLimits.DEFAULT);
        assertThat(machine.rules().inForce().getAsInt()).isEqualTo(3);
        machine.applyAsFailed(insert(1L));
        assertThat(machine.rules().inForce().getAsInt()).isEqualTo(4);
    }
}
