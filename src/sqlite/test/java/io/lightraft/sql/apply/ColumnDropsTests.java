package io.lightraft.sql.apply;

import static io.lightraft.sql.apply.TypedRows.rows;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.lightraft.Seeds;
import io.lightraft.node.api.state.CommittedEntry;
import io.lightraft.node.api.state.FailedEntryException;
import io.lightraft.sql.command.Command;
import io.lightraft.sql.command.Rules;
import io.lightraft.sql.command.StatementResult;
import io.lightraft.sql.connection.NodeFault;
import io.lightraft.sql.connection.SqliteConnections;
import io.lightraft.sql.connection.WriteAheadLog;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.sqlite.ProgressHandler;

/** A node may commit a DROP COLUMN before the rest of its entry. That must never show, not even after a crash. */
class ColumnDropsTests {

    private static final String DROP = "ALTER TABLE t DROP COLUMN b";
    private static final String TABLE = "CREATE TABLE t(id INTEGER PRIMARY KEY, a, b, c)";
    private static final String ROWS = "WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n LIMIT 900)"
            + " INSERT INTO t(id, a, b, c) SELECT i, i / 2.0, printf('%.*c', i * 7 % 5000, 'x'), nullif(i % 3, 0) FROM n";

    /** The note, the statement, and the rest of the entry. */
    private static final int COMMITS = 3;

    private static final int LOG_HEADER_BYTES = 32;
    private static final int FRAME_HEADER_BYTES = 24;

    @TempDir
    Path directory;

    private SqliteStateMachine node;

    /** Gets the same entries, but runs each in one transaction, as while its file is being copied. */
    private SqliteStateMachine ordinary;

    private final Log log = new Log(0);

    @AfterEach
    void close() {
        node.close();
        ordinary.close();
    }

    static long[] seeds() {
        return Seeds.upTo(40);
    }

    @Tag("generated")
    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void itDoesTheSameAsInOneTransactionAndAsInPlainSqlite(long seed) throws Exception {
        Random random = new Random(seed);
        List<String> schema = randomSchema(random);
        create(schema.toArray(String[]::new));
        try (Connection plain = SqliteConnections.openScratchCopy(directory.resolve("plain"))) {
            for (String sql : schema) {
                SqliteConnections.execute(plain, sql);
            }
            for (int i = 0; i < 4; i++) {
                String sql = "ALTER TABLE " + pick(random, "t", "main.\"T\"") + pick(random, " DROP ", " DROP COLUMN ")
                        + pick(random, "id", "a", "[b]", "c", "d", "missing");
                String what = "seed " + seed + ": " + sql + " in " + schema;
                boolean succeeds = succeeds(plain, sql);

                // The leader may log a statement that it hasn't run, and that then fails.
                List<StatementResult> results = applyToBoth(log.entry(expectedToSucceed(sql)));

                assertThat(results.contains(Replay.CONFLICT)).as(what).isEqualTo(!succeeds);
                assertThat(commits(node)).as(what).isEqualTo(succeeds ? COMMITS : COMMITS - 1);
                assertThat(content(node)).as(what).isEqualTo(content(plain));
            }
        }
    }

    @Test
    void afterACrashAtAnyCommitTheFileHasTheWholeEntryOrNothingOfIt() throws Exception {
        create(TABLE, ROWS);
        List<String> before = whole(node);
        CommittedEntry entry = log.entry(expectedToSucceed(DROP));
        applyToBoth(entry);
        List<Integer> ends = commitEnds(node);
        assertThat(ends).hasSize(COMMITS);

        for (int commit = 0; commit < COMMITS; commit++) {
            try (SqliteStateMachine restarted = SqliteStateMachine.open(crashedAt(ends.get(commit)), Log.ROOMY)) {
                assertThat(whole(restarted)).isEqualTo(commit == 0 ? before : whole(ordinary));
                assertThat(restarted.registry()).isEqualTo(ordinary.registry());

                Log.apply(restarted, entry);

                assertThat(whole(restarted)).isEqualTo(whole(ordinary));
            }
        }
    }

    @Test
    void anEntryWhoseColumnWasGoneAtACrashCanNotBeSkipped() throws Exception {
        create(TABLE, ROWS);
        CommittedEntry entry = log.entry(expectedToSucceed(DROP));
        applyToBoth(entry);
        Path crashed = crashedAt(commitEnds(node).get(1));

        assertThatThrownBy(() -> SqliteStateMachine.skip(crashed, Log.ROOMY, entry.index()))
                .hasMessageContaining("already been applied");
    }

    @Test
    void anEntryThatFailsAfterItsColumnIsGoneStopsTheNodeAndIsCompletedAtItsStart() throws Exception {
        create(TABLE, ROWS);
        CommittedEntry entry = log.entry(expectedToSucceed(DROP));
        Log.apply(ordinary, entry);

        assertThatThrownBy(() -> Log.apply(node, Log.withoutMemory(entry, this::hasLostColumn)))
                .isInstanceOf(NodeFault.class)
                .hasMessageContaining("Restart this node");
        node.close();
        node = SqliteStateMachine.open(node.file(), Log.ROOMY);

        assertThat(whole(node)).isEqualTo(whole(ordinary));
    }

    @Test
    void anEntryThatIsCancelledDuringItsStatementCanBeGivenUp() throws Exception {
        create(TABLE, ROWS);
        CommittedEntry entry = log.entry(expectedToSucceed(DROP));
        ProgressHandler.setHandler(node.database().writer().connection(), 2_000, new ProgressHandler() {
            @Override
            protected int progress() {
                node.cancel(entry.index());
                return 0;
            }
        });

        assertThatThrownBy(() -> Log.apply(node, entry)).isInstanceOf(FailedEntryException.class);
        assertThat(node.registry()).as("the note was committed").isNotEqualTo(ordinary.registry());

        assertThat(node.applyAsFailed(entry)).containsExactlyElementsOf(ordinary.applyAsFailed(entry));
        assertThat(whole(node)).isEqualTo(whole(ordinary));
        assertThat(hasLostColumn()).isFalse();
    }

    @Test
    void onceItsColumnIsGoneAnEntryCanNeitherBeCancelledNorCopied() throws Exception {
        create(TABLE, ROWS);
        CommittedEntry entry = log.entry(expectedToSucceed(DROP));
        List<Boolean> mayCopy = new ArrayList<>();

        Log.apply(node, Log.withoutMemory(entry, () -> {
            if (hasLostColumn()) {
                node.cancel(entry.index());
                mayCopy.add(tryToLockOnAnotherThread(node));
            }
            return false;
        }));

        assertThat(node.appliedIndex()).isEqualTo(entry.index());
        assertThat(mayCopy).containsOnly(false);
    }

    @Test
    void aTransactionThatWillConflictDropsNothing() throws Exception {
        create(TABLE, ROWS);
        Command.Transaction stale = expectedToSucceed(DROP);
        applyToBoth(log.entry("DELETE FROM t WHERE id = 1"));
        assertThat(applyToBoth(log.entry(stale))).containsExactly(Replay.CONFLICT);

        Command.Transaction current = expectedToSucceed(DROP);
        Command.Transaction withOtherResult = new Command.Transaction(
                current.session(), null, current.base(), current.digest() + 1, 1, current.statements());
        assertThat(applyToBoth(log.entry(withOtherResult))).containsExactly(Replay.CONFLICT);

        assertThat(hasLostColumn()).isFalse();
    }

    @Test
    void aStatementThatWasGivenUpStaysRefusedIfTheLeaderLogsItWithoutATrial() throws Exception {
        create(TABLE, ROWS);
        CommittedEntry givenUp = log.entry(expectedToSucceed(DROP));
        node.applyAsFailed(givenUp);
        ordinary.applyAsFailed(givenUp);

        assertThat(applyToBoth(log.entry(expectedToSucceed(DROP)))).containsExactly(Replay.CONFLICT);
        assertThat(hasLostColumn()).isFalse();
    }

    @Test
    void theChangeFeedNeedsOneTransaction() throws Exception {
        create(TABLE, ROWS, "PRAGMA watch = t");

        assertDropsInOneTransaction();
    }

    @Test
    void anOlderReleaseCouldNotCompleteTheFile() throws Exception {
        create(TABLE, ROWS);
        for (SqliteStateMachine machine : List.of(node, ordinary)) {
            machine.database().writer().execute("UPDATE _lightraft_state SET format_version = 7");
            machine.database().reopen();
        }

        assertDropsInOneTransaction();
    }

    private void assertDropsInOneTransaction() throws Exception {
        try (Connection keepsLog = SqliteConnections.openReadOnly(node.file())) {
            SqliteConnections.execute(keepsLog, "SELECT 1 FROM t");
            applyToBoth(log.entry(expectedToSucceed(DROP)));

            assertThat(hasLostColumn()).isTrue();
            assertThat(commits(node)).isOne();
        }
    }

    private static List<String> randomSchema(Random random) {
        return List.of(
                "CREATE TABLE t(id INTEGER PRIMARY KEY, a REAL, b TEXT, c" + pick(random, "", " CHECK (c < a + 9)")
                        + pick(random, ", d)", ", d AS (c + 1))", ", d AS (a) STORED)", ", d) WITHOUT ROWID"),
                ROWS,
                "ALTER TABLE t ADD COLUMN e DEFAULT 5",
                pick(random, "CREATE INDEX i ON t(c)", "CREATE INDEX i ON t(e) WHERE a > 3"),
                pick(random, "CREATE VIEW v AS SELECT * FROM t", "CREATE VIEW v AS SELECT d FROM t"),
                pick(random, "CREATE VIRTUAL TABLE b USING fts5(x)", "CREATE TABLE b(x REFERENCES t)"),
                "CREATE TRIGGER r AFTER UPDATE ON t BEGIN INSERT INTO b VALUES(new." + pick(random, "b", "e")
                        + "); END");
    }

    private static String pick(Random random, String... choices) {
        return choices[random.nextInt(choices.length)];
    }

    private static boolean succeeds(Connection plain, String sql) {
        try {
            SqliteConnections.execute(plain, sql);
            return true;
        } catch (SQLException e) {
            return false;
        }
    }

    private void create(String... schema) throws Exception {
        node = SqliteStateMachine.open(directory.resolve("node"), Log.ROOMY);
        ordinary = SqliteStateMachine.open(directory.resolve("ordinary"), Log.ROOMY);
        assertThat(tryToLockOnAnotherThread(ordinary)).isTrue();
        applyToBoth(log.entry(new Command.RaiseRules(Rules.NEWEST.version())));
        assertThat(applyToBoth(log.entry(schema))).noneMatch(StatementResult.Failed.class::isInstance);
    }

    private static boolean tryToLockOnAnotherThread(SqliteStateMachine machine) {
        return CompletableFuture.supplyAsync(
                        machine.database().lockAgainstCopies()::tryLock, task -> new Thread(task).start())
                .join();
    }

    /** Returns a transaction with the digest of a schema change that has succeeded. */
    private Command.Transaction expectedToSucceed(String sql) throws SQLException {
        Command.Transaction success = recorded("CREATE TABLE unrelated(a)");
        return new Command.Transaction(
                success.session(),
                null,
                success.base(),
                success.digest(),
                1,
                recorded(sql).statements());
    }

    private Command.Transaction recorded(String sql) throws SQLException {
        return (Command.Transaction) Log.recorded(ordinary, Log.command(false, sql), new Random(1));
    }

    /** Afterwards the node's write-ahead log has only this entry. */
    private List<StatementResult> applyToBoth(CommittedEntry entry) throws SQLException {
        WriteAheadLog.truncate(node.database().writer());
        List<StatementResult> results = List.copyOf(Log.apply(ordinary, entry).get(0));
        assertThat(Log.apply(node, entry).get(0)).containsExactlyElementsOf(results);
        assertThat(whole(node)).isEqualTo(whole(ordinary));
        assertThat(node.writeGate().generation()).isEqualTo(ordinary.writeGate().generation());
        return results;
    }

    private boolean hasLostColumn() {
        try (Connection connection = SqliteConnections.openReadOnly(node.file())) {
            return rows(connection, "SELECT 1 FROM pragma_table_info('t') WHERE name = 'b'")
                    .isEmpty();
        } catch (SQLException e) {
            throw new IllegalStateException(e);
        }
    }

    private static int commits(SqliteStateMachine machine) throws IOException {
        return commitEnds(machine).size();
    }

    /** Returns the length that the write-ahead log had after each of its commits. */
    private static List<Integer> commitEnds(SqliteStateMachine machine) throws IOException {
        ByteBuffer frames = ByteBuffer.wrap(Files.readAllBytes(Path.of(machine.file() + "-wal")));
        int frameBytes = FRAME_HEADER_BYTES + frames.getInt(2 * Integer.BYTES);
        List<Integer> ends = new ArrayList<>();
        for (int start = LOG_HEADER_BYTES; start < frames.limit(); start += frameBytes) {
            int pagesAfterCommit = frames.getInt(start + Integer.BYTES);
            if (pagesAfterCommit != 0) {
                ends.add(start + frameBytes);
            }
        }
        return ends;
    }

    /** Returns a copy of the node's file, whose write-ahead log ends after that many bytes. */
    private Path crashedAt(int bytes) throws IOException {
        Path copy = Files.copy(node.file(), directory.resolve("crashed at " + bytes));
        byte[] frames = Files.readAllBytes(Path.of(node.file() + "-wal"));
        Files.write(Path.of(copy + "-wal"), Arrays.copyOf(frames, bytes));
        return copy;
    }

    /** Returns the content with Lightraft's own state. */
    private static List<String> whole(SqliteStateMachine machine) throws SQLException {
        try (Connection connection = SqliteConnections.openReadOnly(machine.file())) {
            List<String> whole = new ArrayList<>(rows(connection, "SELECT * FROM _lightraft_state"));
            whole.addAll(rows(connection, "SELECT * FROM _lightraft_registry"));
            return machine.appliedIndex() > 1 ? concat(whole, content(connection)) : whole;
        }
    }

    private static List<String> content(SqliteStateMachine machine) throws SQLException {
        try (Connection connection = SqliteConnections.openReadOnly(machine.file())) {
            return content(connection);
        }
    }

    private static List<String> content(Connection connection) throws SQLException {
        assertThat(rows(connection, "PRAGMA integrity_check")).containsExactly("[String ok]");
        return concat(
                rows(connection, "SELECT sql FROM sqlite_schema WHERE tbl_name IN ('t', 'v') ORDER BY name"),
                rows(connection, "SELECT * FROM t ORDER BY id"));
    }

    private static List<String> concat(List<String> first, List<String> second) {
        List<String> both = new ArrayList<>(first);
        both.addAll(second);
        return both;
    }
}
