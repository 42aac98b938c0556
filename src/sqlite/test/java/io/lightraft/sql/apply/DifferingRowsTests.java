package io.lightraft.sql.apply;

import static io.lightraft.sql.apply.RowEntry.DONE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.lightraft.common.DroppedWrites;
import io.lightraft.node.api.state.StateMachine.AppliedPosition;
import io.lightraft.raft.api.ConfState;
import io.lightraft.sql.command.Command;
import io.lightraft.sql.command.Rules;
import io.lightraft.sql.command.StatementResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a node does with the leader's entries when its own file differs from the leader's. */
class DifferingRowsTests {

    private static final String ITEMS = "SELECT group_concat(id || name || stock, ' ' ORDER BY id) FROM item";
    private static final String OTHER_STOCK = "UPDATE item SET stock = 6 WHERE id = 1";
    private static final String OTHER_TEXT =
            "PRAGMA writable_schema = ON; UPDATE sqlite_schema SET sql = replace(sql, 'stock', ' stock') WHERE name = 'item'";

    @TempDir
    Path directory;

    private SqliteStateMachine leader;
    private SqliteStateMachine odd;

    private void start(String difference) throws SQLException {
        start(Rules.NEWEST.version(), difference);
    }

    private void start(int rules, String difference) throws SQLException {
        leader = nodeWithItems("leader", rules);
        odd = nodeWithItems("odd", rules);
        odd.close();
        try (Connection plain = DriverManager.getConnection("jdbc:sqlite:" + odd.file());
                Statement edit = plain.createStatement()) {
            edit.executeUpdate(difference);
        }
        restart();
    }

    private SqliteStateMachine nodeWithItems(String name, int rules) {
        SqliteStateMachine node = SqliteStateMachine.open(directory.resolve(name), Log.ROOMY);
        node.bootstrap(new AppliedPosition(1, 1, ConfState.ofVoters(List.of(1L))));
        apply(node, new Command.RaiseRules(rules));
        Log.run(
                node,
                "CREATE TABLE item(id INTEGER PRIMARY KEY, name TEXT UNIQUE, stock INT)",
                "INSERT INTO item VALUES(1, 'a', 5), (2, 'b', 5)");
        return node;
    }

    private void restart() {
        odd = SqliteStateMachine.open(odd.file(), Log.ROOMY);
    }

    @AfterEach
    void close() {
        leader.close();
        odd.close();
    }

    private static List<StatementResult> apply(SqliteStateMachine node, Command command) {
        return Log.apply(node, new Log(node.appliedIndex()).entry(command)).get(0);
    }

    /** Returns the results on the odd node. */
    private List<StatementResult> applyOnBoth(Command command) {
        apply(leader, command);
        return apply(odd, command);
    }

    private RowEntry rows() {
        return new RowEntry(leader.file());
    }

    private static Command locked(RowEntry entry) {
        return entry.commandOn(Command.Transaction.LOCKED_BASE);
    }

    private static Object itemsOf(SqliteStateMachine node) {
        return ((StatementResult.Rows) Log.run(node, ITEMS).get(0))
                .rows()
                .get(0)
                .get(0);
    }

    private static DroppedWrites droppedBy(SqliteStateMachine node) {
        return node.hashes().droppedWrites(node.appliedIndex()).orElseThrow();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void rowsThatNothingHasOvertakenAreWrittenAndTheOldValuesAreKept(boolean wasCheckedOnLeader) throws Exception {
        start(OTHER_STOCK);
        RowEntry entry = rows().update("item", 1, 2, 4).insert("item", 3, "c", 1);

        assertThat(applyOnBoth(wasCheckedOnLeader ? entry.commandOn(leader.lastSqlIndex()) : locked(entry)))
                .containsExactly(DONE);

        String row = "entry " + odd.appliedIndex()
                + ": the row of \"item\" with \"id\" = 1 was (\"id\" = 1, \"name\" = 'a', \"stock\" = 6)";
        assertThat(odd.runningHash()).isEqualTo(leader.runningHash());
        assertThat(itemsOf(odd)).isEqualTo("1a4 2b5 3c1");
        assertThat(odd.damage().takeSuspicion()).as("asks for a comparison").isTrue();
        assertThat(odd.damage().differingRows()).get().asString().contains("(entry 4: a row of \"item\")");
        assertThat(Files.readAllLines(directory.resolve("odd.differing-rows"))).containsExactly(row);
        assertThat(leader.damage().differingRows()).isEmpty();
    }

    @Test
    void theAlarmOutlastsARestartAndTheValuesOutlastTheAlarm() throws Exception {
        start(OTHER_STOCK);
        applyOnBoth(locked(rows().delete("item", 1)));
        odd.close();
        restart();
        assertThat(odd.damage().differingRows()).get().asString().contains(": a row of \"item\")");

        odd.damage().dismissDifferingRows();

        await().until(() -> odd.damage().differingRows().isEmpty());
        assertThat(directory.resolve("odd.differing-rows")).doesNotExist();
        assertThat(directory.resolve("odd.differing-rows-dismissed")).content().contains("\"stock\" = 6");
    }

    @Test
    void aRowThatIsMissingHereIsStillDeletedOrLocked() throws Exception {
        start("DELETE FROM item");

        assertThat(applyOnBoth(locked(rows().lock("item", 1).delete("item", 2).insert("item", 3, "c", 1))))
                .containsExactly(DONE);

        assertThat(itemsOf(odd)).isEqualTo("3c1");
        assertThat(directory.resolve("odd.differing-rows")).content().contains("\"id\" = 1 was missing");
    }

    @Test
    void aChangedUniqueKeyDoesNotCopyTheLeadersOtherColumns() throws Exception {
        start(OTHER_STOCK);

        applyOnBoth(locked(rows().changeUniqueKey("item", 1, /* column= */ 1, "z")));

        assertThat(itemsOf(leader)).isEqualTo("1z5 2b5");
        assertThat(itemsOf(odd)).isEqualTo("1z6 2b5");
    }

    @Test
    void theTextOfADefinitionIsNoDifference() throws Exception {
        start(OTHER_TEXT);

        assertThat(applyOnBoth(locked(rows().update("item", 1, 2, 4)))).containsExactly(DONE);
        assertThat(applyOnBoth(rows().update("item", 2, 2, 3).command())).containsExactly(DONE);

        assertThat(itemsOf(odd)).isEqualTo("1a4 2b3");
        assertThat(odd.damage().differingRows()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {OTHER_STOCK, OTHER_TEXT})
    void underRules9EveryDifferenceStaysAConflict(String difference) throws Exception {
        start(9, difference);

        assertThat(applyOnBoth(rows().update("item", 1, 2, 4).command()))
                .matches(results -> Replay.isConflict(List.copyOf(results)));

        assertThat(odd.damage().differingRows()).isEmpty();
        assertThat(droppedBy(leader).includes(droppedBy(odd))).isFalse();
    }

    @Test
    void aWriteThatWasDroppedUnderRules9StillCountsAfterTheUpgradeAndARestart() throws Exception {
        start(9, OTHER_TEXT);
        applyOnBoth(rows().update("item", 1, 2, 4).command());

        applyOnBoth(new Command.RaiseRules(Rules.NEWEST.version()));
        applyOnBoth(Log.command(false, "INSERT INTO item VALUES(3, 'c', 1)"));
        odd.close();
        restart();

        assertThat(droppedBy(leader).includes(droppedBy(odd))).isFalse();
    }

    @Test
    void equalNodesHaveDroppedTheSameWritesThroughAnUpgradeAndARestart() throws Exception {
        start(9, "DELETE FROM item WHERE 0");
        for (Command command : List.of(
                Log.command(false, "INSERT INTO item VALUES(1, 'taken', 1)"),
                new Command.RaiseRules(Rules.NEWEST.version()),
                Log.command(false, "INSERT INTO item VALUES(1, 'taken', 1)", "DELETE FROM item WHERE id = 9"))) {
            applyOnBoth(command);
            odd.close();
            restart();

            assertThat(droppedBy(odd)).isEqualTo(droppedBy(leader));
        }
        assertThat(odd.registry()).isEqualTo(leader.registry());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "DELETE FROM item WHERE id = 1",
                "INSERT INTO item VALUES(9, 'c', 0)",
                "ALTER TABLE item ADD COLUMN note"
            })
    void rowsThatCannotBeWrittenHereCountAsADroppedWrite(String difference) throws Exception {
        start(difference);
        Object before = itemsOf(odd);
        itemsOf(leader);

        assertThat(applyOnBoth(locked(rows().update("item", 1, 2, 4).insert("item", 3, "c", 1))))
                .matches(results -> Replay.isConflict(List.copyOf(results)));

        assertThat(droppedBy(odd).includes(droppedBy(leader))).isTrue();
        assertThat(droppedBy(leader).includes(droppedBy(odd))).isFalse();
        assertThat(itemsOf(odd)).as("no row is replaced").isEqualTo(before);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "UPDATE item SET name = 'z' WHERE id = 1 AND stock = 5",
                "UPDATE item SET name = 'z' WHERE id = 1 AND stock = 5 RETURNING id",
                "INSERT INTO item SELECT stock - 4, 'c', 0 FROM item WHERE id = 1 AND stock > 5 UNION ALL SELECT 9, 'd', 0"
            })
    void aStatementThatFailsOrFindsNoRowOnlyHereCountsAsADroppedWrite(String sql) throws Exception {
        start(OTHER_STOCK);

        applyOnBoth(Log.command(false, "DELETE FROM item WHERE id = 8", sql));

        assertThat(droppedBy(leader).includes(droppedBy(odd))).isFalse();
    }

    @Test
    void aStatementThatChangesFewerRowsHereCountsAsDroppedInPart() throws Exception {
        start(OTHER_STOCK);

        applyOnBoth(Log.command(false, "DELETE FROM item WHERE stock = 5"));

        assertThat(droppedBy(odd).includes(droppedBy(leader))).isTrue();
        assertThat(droppedBy(leader).includes(droppedBy(odd))).isFalse();
    }
}
