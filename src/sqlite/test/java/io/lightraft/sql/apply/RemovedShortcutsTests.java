package io.lightraft.sql.apply;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.lightraft.node.api.state.CommittedEntry;
import io.lightraft.sql.command.Command;
import io.lightraft.sql.command.CommandCodec;
import io.lightraft.sql.command.Rules;
import io.lightraft.sql.command.StatementResult;
import io.lightraft.sql.connection.Queries;
import io.lightraft.sql.connection.SqliteConnections;
import io.lightraft.sql.connection.WriteConnection;
import io.lightraft.sql.table.InternalTables;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Base64;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An earlier release had shortcuts for CREATE INDEX and DROP COLUMN. Its entries and files must still work. */
class RemovedShortcutsTests {

    private static final String TABLE = "CREATE TABLE t(a, b, c)";
    private static final String DROP = "ALTER TABLE main.\"T\" DROP COLUMN b";

    @TempDir
    Path directory;

    private final Log log = new Log(0);
    private SqliteStateMachine node;

    /** Gets the same entries, and never crashes. */
    private SqliteStateMachine steady;

    @BeforeEach
    void open() {
        node = SqliteStateMachine.open(directory.resolve("node"), Log.ROOMY);
        steady = SqliteStateMachine.open(directory.resolve("steady"), Log.ROOMY);
        applyToBoth(log.entry(new Command.RaiseRules(Rules.NEWEST.version())));
        applyToBoth(log.entry(TABLE, "INSERT INTO t VALUES(1, 2, 3), (4, 5, 6)"));
    }

    @AfterEach
    void close() {
        node.close();
        steady.close();
    }

    @Test
    void anAnnouncedIndexIsBuiltByItsOwnEntryAndEndsNoTransactionBefore() throws Exception {
        String index = "CREATE INDEX i ON t(b)";
        Command transaction = recorded(index);
        int generation = node.writeGate().generation();

        assertThat(applyToBoth(log.entry(new Command.Prebuild(index)))).isEmpty();
        assertThat(node.writeGate().generation()).isEqualTo(generation);
        applyToBoth(log.entry(transaction));

        assertThat(read(node, "SELECT a FROM t INDEXED BY i WHERE b = 5")).containsExactly("4");
    }

    @Test
    void theScratchFileOfAnAnnouncedIndexIsDeletedAtTheStart() throws Exception {
        Path scratch = Files.createFile(directory.resolve("node.prebuilt"));

        restart();

        assertThat(scratch).doesNotExist();
    }

    @Test
    void anEntryWhoseColumnWasGoneAtACrashIsCompletedAtTheStart() throws Exception {
        CommittedEntry entry = crashWhileDropping(DROP);
        Log.apply(steady, entry);

        restart();

        assertThat(node.appliedIndex()).isEqualTo(entry.index());
        assertSameState();
        applyToBoth(log.entry("INSERT INTO t VALUES(7, 8)"));
        assertThat(read(node, "SELECT c FROM t")).containsExactly("3", "6", "8");
    }

    @Test
    void anEntryWhoseColumnWasGoneAtACrashCanNotBeSkipped() throws Exception {
        CommittedEntry entry = crashWhileDropping(DROP);
        node.close();

        assertThatThrownBy(() -> SqliteStateMachine.skip(node.file(), Log.ROOMY, entry.index()))
                .hasMessageContaining("already been applied");
        node = SqliteStateMachine.open(node.file(), Log.ROOMY);
    }

    @Test
    void anEntryThatHadOnlyWrittenItsNoteIsAppliedAsUsual() throws Exception {
        CommittedEntry entry = crashWhileDropping();

        restart();

        assertSameState();
        applyToBoth(entry);
        assertSameState();
        assertThat(read(node, "SELECT name FROM pragma_table_info('t')")).containsExactly("a", "c");
    }

    /** Commits the note in that release's format, and then the statements that had run before the crash. */
    private CommittedEntry crashWhileDropping(String... committed) throws SQLException {
        Command transaction = recorded(DROP);
        CommittedEntry entry = log.entry(transaction);
        byte[] data = entry.header().prepend(CommandCodec.encode(transaction));
        ByteBuffer note = ByteBuffer.allocate(2 * Long.BYTES + data.length)
                .putLong(entry.index())
                .putLong(entry.term())
                .put(data);
        WriteConnection writer = node.database().writer();
        InternalTables.register(writer, "dropping/entry", Base64.getEncoder().encodeToString(note.array()));
        InternalTables.register(writer, "dropping/definition", TABLE);
        for (String sql : committed) {
            writer.execute(sql);
        }
        return entry;
    }

    private void restart() {
        node.close();
        node = SqliteStateMachine.open(node.file(), Log.ROOMY);
    }

    private Command recorded(String sql) throws SQLException {
        return Log.recorded(steady, Log.command(false, sql), new Random(1));
    }

    private List<StatementResult> applyToBoth(CommittedEntry entry) {
        List<StatementResult> results = List.copyOf(Log.apply(steady, entry).get(0));
        assertThat(Log.apply(node, entry).get(0)).containsExactlyElementsOf(results);
        assertThat(results).noneMatch(StatementResult.Failed.class::isInstance);
        return results;
    }

    private void assertSameState() throws SQLException {
        assertThat(node.runningHash()).isEqualTo(steady.runningHash());
        assertThat(node.registry()).isEqualTo(steady.registry());
        String state = "SELECT last_sql_index || sql FROM _lightraft_state, sqlite_schema WHERE name = 't'";
        assertThat(read(node, state)).isEqualTo(read(steady, state));
    }

    private static List<String> read(SqliteStateMachine machine, String query) throws SQLException {
        try (Connection file = SqliteConnections.openReadOnly(machine.file())) {
            return Queries.list(file, query, row -> row.getString(1));
        }
    }
}
