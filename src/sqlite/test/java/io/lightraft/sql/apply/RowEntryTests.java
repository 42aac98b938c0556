package io.lightraft.sql.apply;

import static io.lightraft.sql.apply.RowEntry.DONE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.lightraft.node.api.state.CommittedEntry;
import io.lightraft.node.api.state.FailedEntryException;
import io.lightraft.node.api.state.StateMachine.AppliedPosition;
import io.lightraft.raft.api.ConfState;
import io.lightraft.sql.command.Command;
import io.lightraft.sql.command.Command.BuildIndex;
import io.lightraft.sql.command.IdempotencyKey;
import io.lightraft.sql.command.IndexState;
import io.lightraft.sql.command.Rules;
import io.lightraft.sql.command.SqlErrors;
import io.lightraft.sql.command.Statement;
import io.lightraft.sql.command.StatementResult;
import io.lightraft.sql.command.StatementResult.Changed;
import io.lightraft.sql.command.StatementResult.Failed;
import io.lightraft.sql.feed.RowCodec;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Entries of changed rows, on a node that keeps its private schema and on one that restarts before each entry. */
class RowEntryTests {

    private static final String[] WITH_ITEMS = {
        "CREATE TABLE item(id INTEGER PRIMARY KEY, name TEXT UNIQUE, stock INT)",
        "INSERT INTO item VALUES(1, 'a', 5), (2, 'b', 5)"
    };
    private static final String DEFERRED = "DEFERRABLE INITIALLY DEFERRED";
    private static final String ITEMS = "SELECT group_concat(id || name || stock, ' ' ORDER BY id) FROM item";

    @TempDir
    Path directory;

    private TwinNodes nodes;

    @BeforeEach
    void open() throws Exception {
        nodes = new TwinNodes(directory);
        nodes.run(new Command.RaiseRules(Rules.NEWEST.version()));
        run(WITH_ITEMS);
    }

    @AfterEach
    void close() {
        nodes.close();
    }

    @Test
    void writesItsRowsAndSetsOffNoTriggerOrCascade() throws Exception {
        run(
                "CREATE TABLE part(item REFERENCES item ON DELETE CASCADE DEFERRABLE INITIALLY DEFERRED)",
                "INSERT INTO part VALUES(2)",
                "CREATE TRIGGER audit AFTER INSERT ON item BEGIN INSERT INTO part VALUES(1); END");

        commit(rows().update("item", 1, 2, 4).delete("item", 2).insert("item", 2, "c", 9));

        assertThat(nodes.value(ITEMS)).isEqualTo("1a4 2c9");
        assertThat(nodes.value("SELECT group_concat(item) FROM part")).isEqualTo("2");
        assertSound();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "UPDATE item SET stock = 6 WHERE id = 1",
                "UPDATE item SET name = CAST('a' AS BLOB) WHERE id = 1",
                "DELETE FROM item WHERE id = 1"
            })
    void isUndoneWholeIfAnOldRowHasChanged(String other) throws Exception {
        List<RowEntry> entries = List.of(
                rows().insert("item", 3, "c", 1).update("item", 1, 2, 4),
                rows().insert("item", 3, "c", 1).delete("item", 1),
                rows().insert("item", 3, "c", 1).lock("item", 1));
        run(other);
        Object before = nodes.value(ITEMS);

        for (RowEntry entry : entries) {
            assertThat(conflictOf(entry)).contains("a locked row of \"item\" was changed");
        }
        assertThat(nodes.value(ITEMS)).isEqualTo(before);
    }

    @Test
    void fitsAnyStateInWhichItsOwnRowsAreTheSame() throws Exception {
        RowEntry entry = rows().update("item", 1, 2, 4);
        run("UPDATE item SET stock = 0 WHERE id = 2", "CREATE INDEX by_stock ON item(stock)", "CREATE TABLE other(a)");

        commit(entry);

        assertThat(nodes.value(ITEMS)).isEqualTo("1a4 2b0");
        assertSound();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "ALTER TABLE item ADD note",
                "ALTER TABLE item DROP stock",
                "ALTER TABLE item RENAME TO thing",
                "ALTER TABLE item ALTER COLUMN stock SET DEFAULT 1",
                "ALTER TABLE item ALTER COLUMN stock TYPE BIGINT",
                "CREATE TRIGGER audit AFTER INSERT ON item BEGIN SELECT 1; END",
                "DROP TABLE item"
            })
    void underRules9ItIsAConflictIfItsTableWasRedefined(String ddl) throws Exception {
        nodes.edit("UPDATE _lightraft_state SET format_version = 9");
        commit(rows().update("item", 1, 2, 4));
        RowEntry entry = rows().insert("item", 3, "c", 1);
        assertThat(nodes.runAsTransaction(ddl)).noneMatch(Failed.class::isInstance);

        assertThat(conflictOf(entry)).contains("the definition of \"item\" has changed");
    }

    @Test
    void aRowThatIsOnlyLockedOutlastsANewColumn() throws Exception {
        RowEntry entry = rows().lock("item", 1);
        run("ALTER TABLE item ADD note DEFAULT 'x'");

        commit(entry);
    }

    @Test
    void rowsFromBeforeAColumnKeepItsFirstDefault() throws Exception {
        run("ALTER TABLE item ADD note DEFAULT 'first'", "CREATE INDEX by_note ON item(note)");
        commit(rows().insert("item", 3, "c", 1, "own"));
        nodes.runAsTransaction("ALTER TABLE item ALTER COLUMN note SET DEFAULT 'second'");

        commit(rows().update("item", 1, 2, 4).delete("item", 2));

        assertThat(nodes.value("SELECT group_concat(note ORDER BY id) FROM item"))
                .isEqualTo("first,own");
        assertSound();
    }

    /** The message must not name the alias, whose number differs between files. */
    @ParameterizedTest
    @CsvSource({"1, c, 1", "3, a, 1", "3, c, -5"})
    void isAConflictIfANewKeyIsTaken(long id, String name, long stock) throws Exception {
        RowEntry entry = rows().delete("item", 2).insert("item", id, name, stock);
        run("CREATE UNIQUE INDEX by_size ON item(abs(stock)) WHERE item.id <> 2");

        assertThat(conflictOf(entry))
                .contains("taken one of its new keys in \"item\"")
                .doesNotContain("_lightraft");
        assertThat(nodes.value(ITEMS)).isEqualTo("1a5 2b5");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "ON DELETE CASCADE"})
    void isAConflictIfAStatementNowBreaksAnImmediateForeignKey(String action) throws Exception {
        run("CREATE TABLE part(name REFERENCES item(name) " + action + ")", "INSERT INTO part VALUES('a')");

        for (RowEntry broken : leavingAnOrphan()) {
            assertThat(conflictOf(broken)).contains("a foreign key that refers to \"item\"");
        }

        assertThat(nodes.value(ITEMS)).isEqualTo("1a5 2b5");
        commit(rows().insert("part", 2, "x").withoutForeignKeys());
    }

    @Test
    void deferredForeignKeysMustHoldAtItsEnd() throws Exception {
        run("CREATE TABLE part(name REFERENCES item(name) " + DEFERRED + ")", "INSERT INTO part VALUES('a')");

        for (RowEntry broken : leavingAnOrphan()) {
            assertThat(nodes.run(broken.update("item", 2, 2, 0).command())).containsExactly(Replay.BROKEN_FOREIGN_KEY);
        }

        assertThat(nodes.value(ITEMS)).isEqualTo("1a5 2b5");
        commit(rows().insert("part", 2, "c")
                .delete("item", 1)
                .insert("item", 3, "c", 1)
                .delete("part", 1));
        assertThat(nodes.value("SELECT count(*) FROM pragma_foreign_key_check")).isEqualTo(0L);
    }

    @Test
    void underRules9AnOldOrphanRefusesAnotherKeyForItsRow() throws Exception {
        run("CREATE TABLE part(item REFERENCES item " + DEFERRED + ")");
        commit(rows().insert("part", 1, 77).withoutForeignKeys());
        RowEntry moved = rows().delete("part", 1).insert("part", 2, 77);
        nodes.edit("UPDATE _lightraft_state SET format_version = 9");

        assertThat(nodes.run(moved.command())).containsExactly(Replay.BROKEN_FOREIGN_KEY);

        nodes.edit("UPDATE _lightraft_state SET format_version = 10");
        commit(moved);
    }

    private List<RowEntry> leavingAnOrphan() throws Exception {
        return List.of(
                rows().insert("part", 2, "x"),
                rows().update("part", 1, 1, "x"),
                rows().delete("item", 1),
                rows().update("item", 1, 1, "x"));
    }

    @Test
    void aLaterStatementMayMendAForeignKeyButCannotHideAnother() throws Exception {
        run("CREATE TABLE part(item REFERENCES item " + DEFERRED + ")");
        String parent = "INSERT INTO item(id) VALUES(3)";

        RowEntry hiding = rows().insert("part", 1, 3)
                .run("INSERT INTO part VALUES(4)", new Changed(1, 2))
                .run(parent, new Changed(1, 3));
        assertThat(nodes.run(hiding.command())).containsExactly(Replay.BROKEN_FOREIGN_KEY);

        RowEntry mending = rows().insert("part", 1, 3).run(parent, new Changed(1, 3));
        assertThat(nodes.run(mending.command())).containsExactly(new Changed(1, 3));
    }

    @Test
    void countersAreMergedByTheirMaximum() throws Exception {
        run("CREATE TABLE ticket(id INTEGER PRIMARY KEY AUTOINCREMENT)");
        String counters = "SELECT group_concat(name || seq) FROM sqlite_sequence";

        commit(rows().insert("ticket", 7).count("ticket", 8));
        commit(rows().insert("ticket", 3).count("ticket", 3));
        assertThat(nodes.value(counters)).isEqualTo("ticket8");

        commit(rows().count("ticket", 9));
        assertThat(nodes.value("INSERT INTO ticket VALUES(NULL) RETURNING id")).isEqualTo(10L);
    }

    @Test
    void storedColumnsComeFromTheEntryAndVirtualOnesAreComputed() throws Exception {
        run("CREATE TABLE box(side, area AS (side * side) UNIQUE, volume AS (area * side) STORED UNIQUE)");

        commit(rows().insert("box", 1, 2, 8).insert("box", 2, 3, 27));
        commit(rows().delete("box", 1));

        assertThat(nodes.value("SELECT group_concat(volume) FROM box WHERE area IN (4, 9)"))
                .isEqualTo("27");
        assertSound();
    }

    @Test
    void aKeyWithoutRowidComparesAndSortsAsDeclared() throws Exception {
        run(
                "CREATE TABLE tag(uses UNIQUE, name, PRIMARY KEY(name COLLATE NOCASE DESC)) WITHOUT ROWID",
                "INSERT INTO tag VALUES(1, 'a'), (2, 'c')");

        commit(rows().insert("tag", "B", 3).update("tag", "a", 1, 4).delete("tag", "c"));

        assertThat(conflictOf(rows().insert("tag", "b", 5))).contains("new keys");
        assertThat(nodes.value("SELECT group_concat(name || uses ORDER BY uses) FROM tag"))
                .isEqualTo("B3,a4");
        assertSound();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "FF", "610062", "EDA080", "F09F9880"})
    void textsKeepTheirBytes(String hex) throws Exception {
        RowCodec.Text text = new RowCodec.Text(HexFormat.of().parseHex(hex));

        commit(rows().insert("item", 3, text, text.bytes()));
        commit(rows().lock("item", 3));

        assertThat(nodes.value(
                        "SELECT typeof(name) || hex(name) || typeof(stock) || hex(stock) FROM item WHERE id = 3"))
                .isEqualTo("text" + hex + "blob" + hex);
    }

    @Test
    void anIndexThatAsksForTheTimeGetsThatOfTheStatement() throws Exception {
        run("CREATE UNIQUE INDEX by_day ON item(date(name))", "INSERT INTO item VALUES(3, '2001-09-09', 1)");

        assertThat(conflictOf(rows().insert("item", 4, "now", 1))).contains("new keys");
    }

    @Test
    void fullTextIsWrittenThroughItsModuleAndUndoneThere() throws Exception {
        run("CREATE VIRTUAL TABLE doc USING fts5(body)", "INSERT INTO doc VALUES('red'), ('red fox')");

        commit(rows().update("doc", 1, 1, "blue").delete("doc", 2).insert("doc", 3, "red hen"));
        // The second table makes the node read its schema again, between the write and the rollback.
        conflictOf(rows().insert("doc", 4, "red ant").insert("item", 1, "c", 1));
        commit(rows().insert("doc", 5, "red cow"));

        assertThat(nodes.value("SELECT group_concat(rowid) FROM doc('red')")).isEqualTo("3,5");
        assertSound();
    }

    @Test
    void aCommandThatAFullTextIndexRejectsIsAConflict() throws Exception {
        run("CREATE VIRTUAL TABLE word USING fts5(name, content = item, content_rowid = id)");
        commit(rows().insert("word", 1, "a", null));
        assertThat(nodes.value("SELECT count(*) FROM word('a')")).isEqualTo(1L);
        run("INSERT INTO word(word) VALUES('delete-all')");

        assertThat(conflictOf(rows().insert("word", 1, "a", "delete"))).contains("can no longer be written");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "SELECT count(*) FROM sqlite_schema",
                "SELECT count(*) FROM pragma_table_list",
                "SELECT * FROM outer_list",
                "INSERT INTO seen VALUES(NULL); SELECT max(tables) FROM seen",
                "PRAGMA table_list",
                "ANALYZE; SELECT group_concat(idx) FROM sqlite_stat1",
                "REINDEX; PRAGMA integrity_check",
                "DROP TABLE item; CREATE TABLE item(a); PRAGMA integrity_check"
            })
    void noStatementNoticesThePrivateSchema(String script) throws Exception {
        run(
                "CREATE VIEW list AS SELECT count(*) FROM pragma_table_list",
                "CREATE VIEW outer_list AS SELECT * FROM list",
                "CREATE TABLE seen(tables)",
                "CREATE TRIGGER see AFTER INSERT ON seen BEGIN UPDATE seen SET tables = (SELECT * FROM list); END");
        commit(rows().update("item", 1, 2, 4));

        assertThat(nodes.run(script.split("; ", -1))).noneMatch(Failed.class::isInstance);

        assertThat(nodes.value("SELECT count(*) FROM sqlite_schema WHERE name GLOB '*alias*'"))
                .isEqualTo(0L);
        assertSound();
    }

    @Test
    void ddlInTheSameEntrySeesTheRealSchemaAndIsUndoneWithTheRows() throws Exception {
        String index = "CREATE INDEX by_stock ON item(stock)";

        conflictOf(rows().insert("item", 3, "c", 1).run(index, DONE).run("SELECT 1", DONE));
        commit(rows().insert("item", 3, "d", 2).run(index, DONE));
        commit(rows().update("item", 3, 2, 3));

        assertThat(nodes.value("SELECT name FROM item INDEXED BY by_stock WHERE stock = 3"))
                .isEqualTo("d");
        assertSound();
    }

    @Test
    @Tag("thorough")
    void rowsKeepUpAnIndexThatIsBeingBuilt() throws Exception {
        run("INSERT INTO item SELECT value, value, value * 7 % 11 FROM json_each('[3, 4, 5, 6, 7, 8, 9, 10]')");
        String index = "CREATE INDEX by_stock ON item(stock)";
        BuildIndex.Size size = new BuildIndex.Size(3, 2, 100);
        BuildIndex.Step step = BuildIndex.Step.BEGIN;
        IndexState state;
        int round = 0;
        do {
            state = IndexState.of(nodes.run(new BuildIndex(step, index, size)).get(0));
            step = BuildIndex.Step.EXTEND;
            int moved = 3 + round++ % 8;
            commit(rows().update("item", 1, 2, round).delete("item", moved).insert("item", moved, "m" + moved, -round));
            assertSound();
        } while (state == IndexState.UNFINISHED || state.needsCleanup());

        assertThat(round).isGreaterThan(3);
        assertThat(nodes.value("SELECT count(*) FROM item INDEXED BY by_stock WHERE stock NOTNULL"))
                .isEqualTo(10L);
    }

    @Test
    @Tag("thorough")
    void aTableThatCanNoLongerHaveAnAliasAffectsNoOther() throws Exception {
        String columns = IntStream.range(0, 1_000).mapToObj(i -> "c" + i).collect(Collectors.joining(","));
        nodes.run(new Command.ChangeSettings(Map.of("valueBytes", (long) Command.PART_BYTES)));
        run("CREATE TABLE wide(" + columns + ")", "INSERT INTO wide(c0) VALUES(1)");
        commit(rows().update("wide", 1, 1, 2));
        // The definition now nearly has the greatest length, and that of its alias is longer.
        run("ALTER TABLE wide ADD long DEFAULT '" + "x".repeat(Command.PART_BYTES - 10_000) + "'");

        commit(rows().update("item", 1, 2, 4));

        assertThat(conflictOf(rows().delete("wide", 1))).contains("the definition of \"wide\"");
    }

    @Test
    void aKeyRemembersTheAnswersAndABrokenForeignKeyButNoConflict() throws Exception {
        run("CREATE TABLE part(item REFERENCES item " + DEFERRED + ")");
        IdempotencyKey first = IdempotencyKey.of("first", List.of(Statement.of("a")), /* atomic= */ true);
        IdempotencyKey second = IdempotencyKey.of("second", List.of(Statement.of("b")), /* atomic= */ true);
        Command orphan = rows().insert("part", 1, 3).withKey(first).command();
        RowEntry parent = rows().delete("item", 2).insert("item", 3, "b", 1).withKey(second);

        assertThat(nodes.run(orphan)).containsExactly(Replay.BROKEN_FOREIGN_KEY);
        conflictOf(rows().insert("item", 3, "b", 1).withKey(second));
        assertThat(nodes.run(parent.command())).containsExactly(DONE, DONE);

        assertThat(nodes.run(parent.command())).containsExactly(DONE, DONE);
        assertThat(nodes.run(orphan)).containsExactly(Replay.BROKEN_FOREIGN_KEY);
    }

    @Test
    void aBatchGivesWhatItsEntriesGiveOneByOne() throws Exception {
        String[] schema = {
            "CREATE TABLE part(item REFERENCES item " + DEFERRED + ")",
            "CREATE VIRTUAL TABLE doc USING fts5(body)",
            "PRAGMA watch = item"
        };
        run(schema);
        List<Command> commands = List.of(
                rows().insert("doc", 1, "red").update("item", 1, 2, 4).command(),
                rows().insert("doc", 2, "red").update("item", 1, 2, 3).command(),
                rows().insert("item", 3, "c", 1).insert("part", 1, 4).command(),
                rows().insert("item", 4, "d", 1).insert("part", 1, 4).command());
        String outcome = "SELECT (" + ITEMS + "), (SELECT count(*) FROM doc('red')), count(*) FROM _lightraft_changes";
        try (SqliteStateMachine batched = nodeWithItems(Rules.NEWEST.version())) {
            Log.run(batched, schema);
            Log log = new Log(batched.appliedIndex());
            List<List<StatementResult>> alone = new ArrayList<>();
            for (Command command : commands) {
                alone.add(nodes.run(command));
            }

            assertThat(batched.apply(commands.stream().map(log::entry).toList()))
                    .isEqualTo(alone);
            assertThat(Log.run(batched, outcome)).isEqualTo(nodes.run(outcome));
            assertThat(nodes.value(ITEMS)).isEqualTo("1a4 2b5 4d1");
        }
    }

    @Test
    void olderRulesRefuseItsRowsAndItsBase() throws Exception {
        try (SqliteStateMachine old = nodeWithItems(8)) {
            Log log = new Log(old.appliedIndex());
            RowEntry withRows = new RowEntry(old.file()).delete("item", 1);
            RowEntry withoutRows = new RowEntry(old.file()).run("DELETE FROM item WHERE id = 1", DONE);

            assertThat(Log.apply(
                            old, log.entry(withRows.commandOn(old.lastSqlIndex())), log.entry(withoutRows.command())))
                    .containsExactly(List.of(Replay.CONFLICT), List.of(Replay.CONFLICT));
        }
    }

    @Test
    void aNodeWhoseOldRowDiffersGetsAnotherRunningHash() throws Exception {
        Command entry = rows().update("item", 1, 2, 4).command();
        Set<Long> before = new HashSet<>();
        Set<Long> after = new HashSet<>();
        for (int stock : List.of(5, 6)) {
            Path file = directory.resolve("stock" + stock);
            nodeWithItems(file, Rules.NEWEST.version()).close();
            try (Connection plain = DriverManager.getConnection("jdbc:sqlite:" + file);
                    java.sql.Statement damage = plain.createStatement()) {
                damage.execute("UPDATE item SET stock = " + stock);
            }
            try (SqliteStateMachine node = SqliteStateMachine.open(file, Log.ROOMY)) {
                before.add(node.runningHash());
                Log.apply(node, new Log(node.appliedIndex()).entry(entry));
                after.add(node.runningHash());
            }
        }

        assertThat(before).hasSize(1);
        assertThat(after).hasSize(2);
    }

    @ParameterizedTest
    @ValueSource(strings = {"3F", "54046974", "490000"})
    void malformedRowsFailTheEntryAndChangeNothing(String hex) throws Exception {
        try (SqliteStateMachine node = nodeWithItems(Rules.NEWEST.version())) {
            long applied = node.appliedIndex();
            RowEntry rows = new RowEntry(node.file())
                    .delete("item", 1)
                    .bytes(List.of("item"), HexFormat.of().parseHex(hex));
            CommittedEntry entry = new Log(applied).entry(rows.command());

            assertThatThrownBy(() -> Log.apply(node, entry)).isInstanceOf(FailedEntryException.class);

            assertThat(node.appliedIndex()).isEqualTo(applied);
            assertThat(Log.run(node, ITEMS)).isEqualTo(nodes.run(ITEMS));
        }
    }

    private SqliteStateMachine nodeWithItems(int rules) {
        return nodeWithItems(directory.resolve("third"), rules);
    }

    private static SqliteStateMachine nodeWithItems(Path file, int rules) {
        SqliteStateMachine node = SqliteStateMachine.open(file, Log.ROOMY);
        node.bootstrap(new AppliedPosition(1, 1, ConfState.ofVoters(List.of(1L))));
        Log.apply(node, new Log(node.appliedIndex()).entry(new Command.RaiseRules(rules)));
        Log.run(node, WITH_ITEMS);
        return node;
    }

    private RowEntry rows() {
        return new RowEntry(directory.resolve("steady"));
    }

    private void run(String... statements) throws Exception {
        assertThat(nodes.run(statements)).noneMatch(Failed.class::isInstance);
    }

    private void commit(RowEntry entry) throws Exception {
        assertThat(nodes.run(entry.command())).containsExactly(DONE);
    }

    private String conflictOf(RowEntry entry) throws Exception {
        List<StatementResult> results = nodes.run(entry.command());
        assertThat(results).singleElement().isInstanceOf(Failed.class);
        Failed failure = (Failed) results.get(0);
        assertThat(failure.code()).isEqualTo(SqlErrors.BUSY_SNAPSHOT);
        return failure.message();
    }

    /** Asks plain SQLite, and so leaves the node's private schema loaded. */
    private void assertSound() throws Exception {
        try (Connection plain = DriverManager.getConnection("jdbc:sqlite:" + directory.resolve("steady"));
                java.sql.Statement check = plain.createStatement();
                ResultSet rows =
                        check.executeQuery("SELECT group_concat(integrity_check) FROM pragma_integrity_check")) {
            assertThat(rows.getString(1)).isEqualTo("ok");
        }
    }
}
