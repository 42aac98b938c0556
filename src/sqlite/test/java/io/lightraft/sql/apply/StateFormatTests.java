package io.lightraft.sql.apply;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.lightraft.Golden;
import io.lightraft.node.api.LeaseMode;
import io.lightraft.node.api.state.StateMachine;
import io.lightraft.node.api.state.UnappliableEntryException;
import io.lightraft.raft.api.ConfState;
import io.lightraft.sql.command.Column;
import io.lightraft.sql.command.Command;
import io.lightraft.sql.command.Command.Mode;
import io.lightraft.sql.command.CommandCodec;
import io.lightraft.sql.command.Commands;
import io.lightraft.sql.command.IdempotencyKey;
import io.lightraft.sql.command.ReachedRows;
import io.lightraft.sql.command.RecordedStatement;
import io.lightraft.sql.command.RecordedStatement.Moment;
import io.lightraft.sql.command.RecordedStatement.PinnedRowids;
import io.lightraft.sql.command.ResultCodec;
import io.lightraft.sql.command.Rules;
import io.lightraft.sql.command.SchemaOverlay;
import io.lightraft.sql.command.Seed;
import io.lightraft.sql.command.SessionValues;
import io.lightraft.sql.command.Settings;
import io.lightraft.sql.command.Settings.Setting;
import io.lightraft.sql.command.Statement;
import io.lightraft.sql.command.StatementResult;
import io.lightraft.sql.connection.ClusterLimits;
import io.lightraft.sql.connection.NodeFault;
import io.lightraft.sql.connection.WriteConnection;
import io.lightraft.sql.table.ConfStateText;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Pins the formats of commands, stored results and Lightraft's own tables, which are also a snapshot's metadata. */
class StateFormatTests {

    private static final int TOO_NEW = Rules.NEWEST.version() + 1;

    private static final UUID ID = new UUID(1, 2);

    private static final List<StatementResult> RESULTS = List.of(
            new StatementResult.Changed(3, 12),
            new StatementResult.Rows(
                    List.of(new Column("a", "TEXT"), new Column("b", null)), List.of(Arrays.asList("x", null)), 1, 13),
            new StatementResult.Failed(19, "UNIQUE constraint failed: t.a"));

    /** The commands that are new in format 2. */
    private static final Map<String, Command> COMMANDS = Map.of(
            "write",
            new Command.Write(
                    List.of(Statement.of("DELETE FROM t")),
                    Mode.UNTIL_FAILURE,
                    new SessionValues(null, 0, Settings.NONE.with(Setting.QUERY_ONLY, true)),
                    null),
            "transaction",
            transaction(IdempotencyKey.ofTransaction(ID)),
            "part",
            new Command.Part(ID, 3, new byte[] {7, 8}),
            "assembled",
            new Command.Assembled(ID, 4),
            "change-settings",
            new Command.ChangeSettings(Map.of("steps", 5L)),
            "raise-semantics",
            new Command.RaiseRules(3));

    private static final String REGISTRY = "_lightraft_registry";

    /** The command that is new in format 3. */
    private static final Command.Load LOAD =
            new Command.Load(true, 5, new byte[32], () -> new ByteArrayInputStream(new byte[] {7, 8}));

    @TempDir
    Path directory;

    private final Golden first = Golden.of("state-1.txt");
    private final Golden golden = Golden.of("state-2.txt");
    private final Golden third = Golden.of("state-3.txt");
    private final Golden fourth = Golden.of("state-4.txt");
    private final Golden fifth = Golden.of("state-5.txt");
    private final Golden sixth = Golden.of("state-6.txt");
    private final Golden eighth = Golden.of("state-8.txt");

    @Test
    void theFormatIsWhatItWas() throws Exception {
        Map<String, String> now = new TreeMap<>();
        now.put("old-write", Golden.hex(CommandCodec.encode(oldWrite())));
        COMMANDS.forEach((name, command) -> now.put(name, Golden.hex(CommandCodec.encode(command))));
        now.put("results", Golden.hex(ResultCodec.encode(RESULTS)));
        now.put(
                "conf-state",
                ConfStateText.format(new ConfState(List.of(1L, 2L), List.of(4L), List.of(3L), List.of(5L), true)));
        try (SqliteStateMachine machine = open()) {
            now.putAll(tables(machine));
        }
        now.remove(REGISTRY); // new in format 3
        now.keySet().removeAll(fourth.names());
        now.keySet().removeAll(fifth.names());
        now.keySet().removeAll(sixth.names());
        golden.assertEqual(now);
    }

    @Test
    void format3IsWhatItWas() throws Exception {
        byte[] head = CommandCodec.encode(LOAD);
        byte[] file = LOAD.packedFile().get().readAllBytes();
        byte[] bytes = ByteBuffer.allocate(head.length + file.length)
                .put(head)
                .put(file)
                .array();
        try (SqliteStateMachine machine = open()) {
            third.assertEqual(Map.of(
                    "load",
                    Golden.hex(bytes),
                    "register",
                    Golden.hex(CommandCodec.encode(new Command.Register("user/ann", "{}"))),
                    REGISTRY,
                    String.valueOf(tables(machine).get(REGISTRY))));
        }
        Command.Load read = (Command.Load) CommandCodec.decode(ByteBuffer.wrap(bytes));
        assertThat(CommandCodec.encode(read)).isEqualTo(head);
        assertThat(read.packedFile().get()).hasBinaryContent(file);
        assertThat(read.packedFile().get()).as("from the beginning").hasBinaryContent(file);
    }

    @Test
    void format4IsWhatItWas() throws Exception {
        try (SqliteStateMachine machine = open()) {
            Map<String, String> now = tables(machine);
            now.keySet().retainAll(fourth.names());
            fourth.assertEqual(now);
        }
    }

    @Test
    void format5IsWhatItWas() throws Exception {
        Command raise = new Command.RaiseRules(5, "3.55.0.0 amd64");
        try (SqliteStateMachine machine = open()) {
            Map<String, String> now = tables(machine);
            now.keySet().retainAll(fifth.names());
            now.put("raise-rules", Golden.hex(CommandCodec.encode(raise)));
            Log.run(
                    machine,
                    "CREATE TABLE t(a, b, c, d, e, f)",
                    "PRAGMA watch = 't'",
                    "INSERT INTO t VALUES(NULL, 1 << 40, 0.5, 'é', x'07', zeroblob(400000))");
            now.put(
                    "changed-row",
                    machine.database()
                            .writer()
                            .jdbc()
                            .queryForObject("SELECT lower(hex(max(new_row))) FROM _lightraft_changes", String.class));
            fifth.assertEqual(now);
        }
        assertThat(CommandCodec.decode(ByteBuffer.wrap(fifth.bytes("raise-rules"))))
                .isEqualTo(raise);
    }

    @Test
    void format6IsWhatItWas() throws Exception {
        Command failed =
                new Command.FailedWrite(new IdempotencyKey("k", "h"), List.of(new StatementResult.Failed(19, "no")));
        try (SqliteStateMachine machine = open()) {
            Map<String, String> now = tables(machine);
            now.keySet().retainAll(sixth.names());
            now.put("failed-write", Golden.hex(CommandCodec.encode(failed)));
            sixth.assertEqual(now);
        }
        assertThat(CommandCodec.decode(ByteBuffer.wrap(sixth.bytes("failed-write"))))
                .isEqualTo(failed);
    }

    @Test
    void format8IsWhatItWas() {
        Map<String, Command> commands = Map.of(
                "build-index",
                new Command.BuildIndex(Command.BuildIndex.Step.EXTEND, "i", new Command.BuildIndex.Size(300, 2, 3)),
                "prebuild",
                new Command.Prebuild("i"),
                "set-statistics",
                new Command.SetStatistics(
                        "t",
                        List.of(new Command.SetStatistics.Row("i", "9 3"), new Command.SetStatistics.Row(null, "9"))));
        Map<String, String> now = new TreeMap<>();
        commands.forEach((name, command) -> now.put(name, Golden.hex(CommandCodec.encode(command))));

        RecordedStatement pinned = new RecordedStatement(
                Statement.of("DELETE FROM t"), new Moment(1, 2), List.of(new PinnedRowids("audit", 3, 4)));
        Command transaction = new Command.Transaction(SessionValues.NONE, null, 40, -5, 1, List.of(pinned));
        now.put("pinned-rowids", Golden.hex(CommandCodec.encode(transaction)));
        RecordedStatement limited = pinned.limitedTo(List.of(new ReachedRows("item", LongStream.of(7, -5))));
        Command reaching = new Command.Transaction(SessionValues.NONE, null, 40, -5, 1, List.of(limited));
        now.put("reached-rows", Golden.hex(CommandCodec.encode(reaching)));
        RecordedStatement overlaid = pinned.with(new SchemaOverlay(
                List.of("t"),
                List.of(new SchemaOverlay.Trigger("n", "t", "s")),
                Optional.of(new StatementResult.Changed(1, 2))));
        Command redoing = new Command.Transaction(SessionValues.NONE, null, 40, -5, 1, List.of(overlaid));
        now.put("schema-overlay", Golden.hex(CommandCodec.encode(redoing)));

        eighth.assertEqual(now);
        assertThat(CommandCodec.decode(ByteBuffer.wrap(eighth.bytes("schema-overlay"))))
                .isInstanceOfSatisfying(
                        Command.Transaction.class,
                        read -> assertThat(read.statements()).containsExactly(overlaid));
        assertThat(CommandCodec.decode(ByteBuffer.wrap(eighth.bytes("reached-rows"))))
                .isInstanceOfSatisfying(
                        Command.Transaction.class,
                        read -> assertThat(read.statements()).containsExactly(limited));
        assertThat(CommandCodec.decode(ByteBuffer.wrap(eighth.bytes("pinned-rowids"))))
                .isInstanceOfSatisfying(
                        Command.Transaction.class,
                        read -> assertThat(read.statements()).containsExactly(pinned));
        commands.forEach((name, command) -> assertThat(CommandCodec.decode(ByteBuffer.wrap(eighth.bytes(name))))
                .isEqualTo(command));
    }

    @Test
    void format11IsWhatItWas() {
        Seed.Strong seed = new Seed.Strong(1, 2, 3, 4);
        Statement statement = Statement.of("DELETE FROM t");
        RecordedStatement recorded = new RecordedStatement(statement, new Moment(9, seed));
        Map<String, Command> commands = Map.of(
                "seeded-write",
                new Command.Write(List.of(statement), Mode.EACH, SessionValues.NONE, null, Optional.of(seed)),
                "seeded-transaction",
                new Command.Transaction(SessionValues.NONE, null, 40, -5, 1, List.of(recorded)),
                "seeded-import",
                new Command.Import(Settings.NONE, 7, List.of(), InputStream::nullInputStream, Optional.of(seed)));
        Golden eleventh = Golden.of("state-11.txt");

        commands.forEach((name, command) -> {
            Command read = CommandCodec.decode(ByteBuffer.wrap(eleventh.bytes(name)));
            assertThat(Golden.hex(CommandCodec.encode(command))).as(name).isEqualTo(eleventh.text(name));
            assertThat(Golden.hex(CommandCodec.encode(read))).as(name).isEqualTo(eleventh.text(name));
        });
    }

    private static Map<String, String> tables(SqliteStateMachine machine) throws SQLException {
        Map<String, String> tables = new TreeMap<>();
        try (WriteConnection writer = new WriteConnection(machine.file(), machine.limits())) {
            writer.jdbc()
                    .queryForList("SELECT name, sql FROM sqlite_schema WHERE sql IS NOT NULL")
                    .forEach(row -> tables.put(
                            row.get("name").toString(),
                            row.get("sql").toString().replaceAll("\\s+", " ")));
        }
        return tables;
    }

    @Test
    void whatFormat2HasWrittenIsRead() {
        COMMANDS.forEach((name, command) -> {
            Command read = CommandCodec.decode(ByteBuffer.wrap(golden.bytes(name)));
            assertThat(Golden.hex(CommandCodec.encode(read))).as(name).isEqualTo(golden.text(name));
            assertThat(read).as(name).isInstanceOf(command.getClass());
        });
    }

    @Test
    void whatFormat1HasWrittenIsRead() {
        assertThat(Golden.hex(CommandCodec.encode(CommandCodec.decode(ByteBuffer.wrap(first.bytes("command"))))))
                .isEqualTo(first.text("command"))
                .isEqualTo(golden.text("old-write"));
        assertThat(CommandCodec.decode(ByteBuffer.wrap(first.bytes("transaction"))))
                .isEqualTo(transaction(null));
        assertThat(ResultCodec.decode(first.bytes("results"))).isEqualTo(RESULTS);
        assertThat(ConfStateText.parse(first.text("conf-state")).votersOutgoing())
                .containsExactly(3L);
    }

    /** A database of the previous release stays as it is until all nodes know the new rules. */
    @Test
    void aFileOfFormat1GetsTheTablesOfNewerOnesWithAnEntry() throws Exception {
        try (Connection old = DriverManager.getConnection("jdbc:sqlite:" + directory.resolve("x.sqlite"))) {
            for (String table : List.of("state", "rowid", "skips", "members", "recoveries", "keys", "key_limits")) {
                old.createStatement().execute(first.text("_lightraft_" + table));
            }
            old.createStatement()
                    .execute("INSERT INTO _lightraft_state VALUES(1, 1, 0, 0, '1||||false', 0, 0, 0, 0, 0,"
                            + " 50000000, 8000000, 4000000, 8000000, 1)");
            old.createStatement().execute("INSERT INTO _lightraft_key_limits VALUES(1, 1000, 10, 1000)");
        }
        try (SqliteStateMachine machine = open()) {
            assertThat(machine.rules().inForce().getAsInt()).isEqualTo(1);
            assertThat(Log.run(
                            machine,
                            "CREATE TABLE p(a PRIMARY KEY)",
                            "CREATE TABLE c(a REFERENCES p)",
                            "INSERT INTO c VALUES(1)"))
                    .as("foreign keys are enforced as they were")
                    .last()
                    .isEqualTo(new StatementResult.Failed(787, "FOREIGN KEY constraint failed"));
            Log log = new Log(machine.applied().index());
            machine.apply(List.of(log.entry(new Command.RaiseRules(2))));
            assertThat(machine.rules().inForce().getAsInt()).isEqualTo(2);
            machine.apply(List.of(log.entry(new Command.RaiseRules(2)))); // from another leader, say
            assertThat(machine.registry()).isEmpty();
            machine.apply(List.of(log.entry(new Command.RaiseRules(3))));
            machine.apply(List.of(log.entry(new Command.Register("user/ann", "{}"))));
            assertThat(machine.registry()).isEqualTo(Map.of("user/ann", "{}"));
            try (SqliteStateMachine made =
                    SqliteStateMachine.open(directory.resolve("made.sqlite"), ClusterLimits.DEFAULT)) {
                machine.apply(List.of(log.entry(new Command.RaiseRules(5))));
                assertThat(tables(machine).keySet()).doesNotContainAnyElementsOf(sixth.names());
                machine.apply(List.of(log.entry(new Command.RaiseRules(6))));
                assertThat(tables(machine)).containsAllEntriesOf(tables(made));
            }
        }
        try (SqliteStateMachine again = open()) {
            assertThat(again.rules().inForce().getAsInt()).isEqualTo(6);
        }
    }

    @Test
    void aDatabaseOfAnEarlyBuildWithVersion6GetsTheTableThatItLacks() throws Exception {
        Map<String, String> complete;
        Path file = directory.resolve("early.sqlite");
        try (SqliteStateMachine machine = SqliteStateMachine.open(file, ClusterLimits.DEFAULT)) {
            complete = tables(machine);
        }
        try (Connection connection = DriverManager.getConnection("jdbc:sqlite:" + file);
                java.sql.Statement statement = connection.createStatement()) {
            statement.execute("DROP TABLE _lightraft_trimmed");
        }

        try (SqliteStateMachine machine = SqliteStateMachine.open(file, ClusterLimits.DEFAULT)) {
            assertThat(tables(machine)).isEqualTo(complete);
        }
    }

    /** The leader of a new cluster says which rules all its nodes know. */
    @Test
    void aNewClusterWithANodeOfTheReleaseBeforeBeginsByItsRules() throws Exception {
        try (SqliteStateMachine machine =
                        SqliteStateMachine.open(directory.resolve("new.sqlite"), ClusterLimits.DEFAULT);
                SqliteStateMachine made =
                        SqliteStateMachine.open(directory.resolve("made.sqlite"), ClusterLimits.DEFAULT)) {
            machine.bootstrap(new StateMachine.AppliedPosition(1, 1, ConfState.ofVoters(List.of(1L, 2L))));
            Log log = new Log(1);
            machine.apply(List.of(log.entry(new Command.RaiseRules(3))));
            assertThat(machine.rules().inForce().getAsInt()).isEqualTo(3);
            assertThat(Log.run(machine, "CREATE TABLE t(a)", "INSERT INTO t VALUES(1)"))
                    .noneMatch(result -> result instanceof StatementResult.Failed);

            log = new Log(machine.applied().index());
            machine.apply(List.of(log.entry(new Command.RaiseRules(4))));
            machine.apply(List.of(log.entry(new Command.RaiseRules(3)))); // arrives late, from an earlier leader
            assertThat(machine.rules().inForce().getAsInt()).isEqualTo(4);
            assertThat(tables(machine).keySet()).doesNotContainAnyElementsOf(fifth.names());
            machine.apply(List.of(log.entry(new Command.RaiseRules(5))));
            assertThat(tables(machine).keySet()).doesNotContainAnyElementsOf(sixth.names());
            machine.apply(List.of(log.entry(new Command.RaiseRules(6))));
            assertThat(tables(machine)).containsAllEntriesOf(tables(made));
        }
    }

    @ParameterizedTest
    @CsvSource({"8, false, ALL", "8, true, ALL", "7, false, NONE", "7, true, NONE", "5, false, NONE", "5, true, NONE"})
    void onlyAClusterThatBeginsWithVersion8HasReadLeasesByDefault(int first, boolean writesFirst, LeaseMode expected) {
        try (SqliteStateMachine machine = open()) {
            machine.bootstrap(new StateMachine.AppliedPosition(1, 1, ConfState.ofVoters(List.of(1L, 2L))));
            Log log = new Log(1);
            if (writesFirst) {
                machine.apply(List.of(log.entry("CREATE TABLE t(a)")));
            }

            machine.apply(List.of(log.entry(new Command.RaiseRules(first, "3.55"))));
            machine.apply(List.of(log.entry(new Command.RaiseRules(8, "3.55"))));

            assertThat(machine.readLeases().mode().get()).isEqualTo(expected);
        }
    }

    @Test
    void theSettingForReadLeasesNeedsVersion8AndOutlastsARestart() {
        Command toLeader = new Command.ChangeSettings(Map.of("readLeases", 1L));
        try (SqliteStateMachine machine = open()) {
            machine.bootstrap(new StateMachine.AppliedPosition(1, 1, ConfState.ofVoters(List.of(1L, 2L))));
            Log log = new Log(1);
            machine.apply(List.of(log.entry(new Command.RaiseRules(7))));
            assertThat(machine.limits().readLeases()).isNull();

            machine.apply(List.of(log.entry(new Command.RaiseRules(8)), log.entry(toLeader)));
        }

        try (SqliteStateMachine again = open()) {
            assertThat(again.readLeases().mode().get()).isEqualTo(LeaseMode.LEADER);
        }
    }

    @Test
    void aNewClusterCanBeginWithVersion4() {
        try (SqliteStateMachine machine = open()) {
            machine.bootstrap(new StateMachine.AppliedPosition(1, 1, ConfState.ofVoters(List.of(1L, 2L))));
            machine.apply(List.of(new Log(1).entry(new Command.RaiseRules(4))));

            assertThat(machine.rules().inForce().getAsInt()).isEqualTo(4);
        }
    }

    @Test
    void aNewClusterCanBeginWithVersion5AndKeepsItsChangeFeed() throws Exception {
        try (SqliteStateMachine machine = open()) {
            machine.bootstrap(new StateMachine.AppliedPosition(1, 1, ConfState.ofVoters(List.of(1L, 2L))));
            Log log = new Log(1);
            machine.apply(List.of(log.entry(new Command.RaiseRules(5))));

            assertThat(machine.rules().inForce().getAsInt()).isEqualTo(5);
            assertThat(tables(machine)).containsEntry("_lightraft_feed", fifth.text("_lightraft_feed"));

            machine.apply(List.of(log.entry(new Command.RaiseRules(6))));
            assertThat(machine.rules().inForce().getAsInt()).isEqualTo(6);
        }
    }

    /** The nodes of the release with version 5 applied it so, and a newer node may join them and replay their log. */
    @Test
    void aWriteThatPrecedesTheFirstCommandForTheRulesIsAppliedUnderVersion5() {
        try (SqliteStateMachine machine = open()) {
            machine.bootstrap(new StateMachine.AppliedPosition(1, 1, ConfState.ofVoters(List.of(1L, 2L))));
            Log log = new Log(1);

            machine.apply(List.of(log.entry("CREATE TABLE t(a)"), log.entry(new Command.RaiseRules(5))));
            assertThat(machine.rules().inForce().getAsInt()).isEqualTo(5);

            machine.apply(List.of(log.entry(new Command.RaiseRules(6)), log.entry("INSERT INTO t VALUES(1)")));
            assertThat(machine.rules().inForce().getAsInt()).isEqualTo(6);
        }
    }

    @Test
    void aNewerNumberIsRefusedInOneLine() throws Exception {
        byte[] command = golden.bytes("write");
        command[0] = (byte) TOO_NEW;
        assertThatThrownBy(() -> CommandCodec.decode(ByteBuffer.wrap(command)))
                .hasMessageContaining("command format version " + TOO_NEW + " is not supported");
        byte[] results = golden.bytes("results");
        results[0] = 2;
        assertThatThrownBy(() -> ResultCodec.decode(results))
                .hasMessageContaining("result format version 2 is not supported");

        Path copy = directory.resolve("copy");
        try (SqliteStateMachine machine = open()) {
            assertThatThrownBy(() -> machine.apply(List.of(new Log(0).entry(new Command.RaiseRules(TOO_NEW)))))
                    .isInstanceOf(UnappliableEntryException.class)
                    .hasMessageContaining("rules of version " + TOO_NEW + ", which this release does not support");
            try (WriteConnection writer = new WriteConnection(machine.file(), machine.limits())) {
                writer.execute("UPDATE _lightraft_state SET format_version = " + TOO_NEW);
            }
            assertThatThrownBy(() -> machine.copyTo(copy))
                    .isInstanceOf(IOException.class)
                    .hasMessageContainingAll("has format version " + TOO_NEW, "start a newer release");
            assertThatThrownBy(() -> machine.inspect(copy))
                    .isInstanceOf(IOException.class)
                    .hasMessageContainingAll("can't read " + copy, "has format version " + TOO_NEW);
        }
        assertThatThrownBy(this::open)
                .isInstanceOf(NodeFault.class)
                .hasMessageContainingAll(
                        "can't open the database " + directory.resolve("x.sqlite"), "has format version " + TOO_NEW);
    }

    private static Command oldWrite() {
        Map<String, @Nullable Object> named = new LinkedHashMap<>();
        named.put("n", 1.5);
        named.put("m", "ü");
        Statement first = new Statement(
                "INSERT INTO t VALUES(?, ?, ?)", Arrays.asList(-1L, null, new byte[] {7, 8}), new LinkedHashMap<>());
        return Commands.write(
                new ArrayList<>(List.of(first, new Statement("DELETE FROM t WHERE a = :n", List.of(), named))),
                true,
                33L,
                new IdempotencyKey("order-17", "00ff"),
                7);
    }

    private static Command transaction(@Nullable IdempotencyKey key) {
        return new Command.Transaction(
                SessionValues.NONE,
                key,
                40,
                -5,
                2,
                List.of(
                        new RecordedStatement(
                                Statement.of("INSERT INTO t VALUES(1)"), new Moment(1_790_000_000_123L, 1)),
                        new RecordedStatement(Statement.of("SAVEPOINT s"), new Moment(1_790_000_000_124L, 2))));
    }

    private SqliteStateMachine open() {
        return SqliteStateMachine.open(directory.resolve("x.sqlite"), ClusterLimits.DEFAULT);
    }
}
