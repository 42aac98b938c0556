package io.lightraft.sql.apply;

import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.Seeds;
import io.lightraft.node.api.state.CommittedEntry;
import io.lightraft.sql.command.Command;
import io.lightraft.sql.command.StatementResult;
import io.lightraft.sql.connection.ClusterLimits;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Runs generated statements through plain SQLite and three state machines. The state machines get them in different
 * batches, and are restarted and moved to copies of their files along the way. Results, error messages and data must
 * all be the same.
 */
class DifferentialTests {

    private static final int COMMANDS = 90;

    @TempDir
    Path directory;

    static long[] seeds() {
        return Seeds.upTo(36);
    }

    @Tag("thorough")
    @ParameterizedTest
    @MethodSource("seeds")
    void meansTheSameAsPlainSqliteOnEveryNode(long seed) throws SQLException, IOException {
        String replay = "replay: ./mvnw test -Dtest=DifferentialTests -Dseeds=" + seed;
        List<Command.Write> commands = commands(seed);
        Log log = new Log(0);
        List<CommittedEntry> entries = commands.stream().map(log::entry).toList();
        List<List<StatementResult>> single = new ArrayList<>();
        String state = play("single", entries, new Random(seed), 1, single);
        List<List<StatementResult>> whole = new ArrayList<>();
        assertThat(play("whole", entries, new Random(seed), entries.size(), whole))
                .as(replay)
                .isEqualTo(state);
        List<List<StatementResult>> mixed = new ArrayList<>();
        assertThat(play("mixed", entries, new Random(seed), 0, mixed))
                .as(replay)
                .isEqualTo(state);
        Path file = directory.resolve("plain.sqlite");
        try (PlainSqlite plain = new PlainSqlite(file)) {
            for (int i = 0; i < commands.size(); i++) {
                String place = replay + ", command " + i + ": " + commands.get(i);
                List<String> expected = plain.run(commands.get(i));
                assertThat(shown(commands.get(i), single.get(i))).as(place).isEqualTo(expected);
                assertThat(shown(commands.get(i), whole.get(i))).as(place).isEqualTo(expected);
                assertThat(shown(commands.get(i), mixed.get(i))).as(place).isEqualTo(expected);
            }
        }
        assertThat(content(directory.resolve("single.sqlite"))).as(replay).isEqualTo(content(file));
    }

    private static List<Command.Write> commands(long seed) {
        StatementMaker maker = new StatementMaker(seed);
        List<Command.Write> commands = new ArrayList<>();
        StatementMaker.SCHEMA.forEach(sql -> commands.add(Log.command(false, sql)));
        if (maker.deferred()) {
            commands.add(Log.command(false, StatementMaker.DEFERRED));
        }
        for (int i = 0; i < COMMANDS; i++) {
            commands.add(maker.command());
        }
        return commands;
    }

    /**
     * Applies the entries on a new state machine.
     *
     * @param size the size of each batch; 0 for random sizes, with restarts between batches
     */
    private String play(
            String name, List<CommittedEntry> entries, Random random, int size, List<List<StatementResult>> results)
            throws IOException, SQLException {
        Path file = directory.resolve(name + ".sqlite");
        SqliteStateMachine machine = SqliteStateMachine.open(file, ClusterLimits.DEFAULT);
        for (int from = 0; from < entries.size(); ) {
            int to = Math.min(entries.size(), from + (size == 0 ? 1 + random.nextInt(20) : size));
            results.addAll(machine.apply(entries.subList(from, to)));
            from = to;
            if (size == 0 && random.nextInt(5) == 0) {
                machine.close();
                Path copy = directory.resolve(name + from + ".sqlite");
                Files.copy(file, copy);
                Files.delete(file);
                Files.move(copy, file);
                machine = SqliteStateMachine.open(file, ClusterLimits.DEFAULT);
            }
        }
        String state = machine.runningHash() + "\n";
        machine.close();
        return state + content(file);
    }

    private static String content(Path file) throws SQLException {
        return PlainSqlite.content(file, "table", "shadow");
    }

    static List<String> shown(Command.Write command, List<StatementResult> results) {
        List<String> shown = new ArrayList<>();
        for (int i = 0; i < results.size(); i++) {
            shown.add(PlainSqlite.shown(command.statements().get(i), results.get(i)));
        }
        return shown;
    }
}
