package io.lightraft.sql.apply;

import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.node.api.state.CommittedEntry;
import io.lightraft.node.api.state.StateMachine;
import io.lightraft.raft.api.ConfState;
import io.lightraft.sql.command.Command;
import io.lightraft.sql.command.IdempotencyKey;
import io.lightraft.sql.command.SessionValues;
import io.lightraft.sql.command.StatementResult;
import io.lightraft.sql.connection.ClusterLimits;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * The members of a group were checked on top of each other. So one that is not applied as checked must take the later
 * ones with it, although their own results would be the same without it.
 */
class GroupApplyTests {

    private static final IdempotencyKey KEY = IdempotencyKey.ofTransaction(new UUID(3, 4));

    /** What happens to the second of four members. */
    enum Mishap {
        SKIPPED,
        GIVEN_UP,
        SETTLED_KEY,
        DEFERRED_KEY,
        OTHER_RESULTS
    }

    @TempDir
    Path directory;

    @ParameterizedTest
    @EnumSource
    void aMemberThatIsNotAppliedTakesTheLaterOnesWithIt(Mishap mishap) throws SQLException {
        assertThat(rowsAfterGroup(5, mishap)).isEqualTo("1");
    }

    /** A leader appends no groups then. The rules are released, so these entries must keep their meaning all the same. */
    @ParameterizedTest
    @CsvSource({"SKIPPED, 1 4", "SETTLED_KEY, 1 4", "GIVEN_UP, 1 3 4", "DEFERRED_KEY, 1 3 4", "OTHER_RESULTS, 1 3 4"})
    void underVersion4AFailedTransactionStillMovesTheBase(Mishap mishap, String rows) throws SQLException {
        assertThat(rowsAfterGroup(4, mishap)).isEqualTo(rows);
    }

    private String rowsAfterGroup(int rules, Mishap mishap) throws SQLException {
        Path file = directory.resolve("node.sqlite");
        ClusterLimits limits = ClusterLimits.DEFAULT.withForeignKeys(true);
        List<CommittedEntry> group;
        try (SqliteStateMachine node = SqliteStateMachine.open(file, limits)) {
            node.bootstrap(new StateMachine.AppliedPosition(1, 1, ConfState.ofVoters(List.of(1L))));
            Log.apply(node, new Log(1).entry(new Command.RaiseRules(rules)));
            group = prepareGroup(node, mishap);
        }
        if (mishap == Mishap.SKIPPED) {
            SqliteStateMachine.skip(file, limits, group.get(1).index());
        }
        try (SqliteStateMachine node = SqliteStateMachine.open(file, limits)) {
            if (mishap == Mishap.GIVEN_UP) {
                node.apply(group.subList(0, 1));
                node.applyAsFailed(group.get(1));
            }
            node.apply(group);
            StatementResult.Rows rows = (StatementResult.Rows)
                    Log.run(node, "SELECT group_concat(id, ' ') FROM t").get(0);
            return (String) rows.rows().get(0).get(0);
        }
    }

    private static List<CommittedEntry> prepareGroup(SqliteStateMachine node, Mishap mishap) throws SQLException {
        String deferred = mishap == Mishap.DEFERRED_KEY ? " REFERENCES t DEFERRABLE INITIALLY DEFERRED" : "";
        Log.run(node, "CREATE TABLE t(id INTEGER PRIMARY KEY, other" + deferred + ")");
        long base = node.appliedIndex();
        Log log = new Log(base);
        if (mishap == Mishap.SETTLED_KEY) {
            Log.apply(node, log.entry(new Command.Write(List.of(), Command.Mode.EACH, SessionValues.NONE, KEY)));
        }
        long first = node.appliedIndex() + 1;
        return List.of(
                log.entry(member(node, "1, NULL", null, base)),
                log.entry(member(node, mishap == Mishap.OTHER_RESULTS ? "NULL, 9" : "2, 9", KEY, first)),
                log.entry(member(node, "3, NULL", null, first + 1)),
                log.entry(member(node, "4, NULL", null, first + 2)));
    }

    private static Command member(SqliteStateMachine node, String values, @Nullable IdempotencyKey key, long base)
            throws SQLException {
        Command.Transaction alone = (Command.Transaction)
                Log.recorded(node, Log.command(false, "INSERT INTO t VALUES(" + values + ")"), new Random(1));
        return new Command.Transaction(alone.session(), key, base, alone.digest(), alone.count(), alone.statements());
    }
}
