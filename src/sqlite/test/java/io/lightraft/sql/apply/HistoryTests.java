package io.lightraft.sql.apply;

import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.Seeds;
import io.lightraft.node.api.state.CommittedEntry;
import io.lightraft.sql.command.Command;
import io.lightraft.sql.command.StatementResult;
import io.lightraft.sql.connection.ClusterLimits;
import io.lightraft.sql.connection.WriteConnection;
import java.io.IOException;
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
 * Nodes apply the same entries, but each has its own history: restarts, copies from other nodes, rewritten files,
 * checkpoints, concurrent transactions, different batches. None of that may affect a result.
 */
class HistoryTests {

    private static final int NODES = 3;
    private static final int ROUNDS = 25;

    @TempDir
    Path directory;

    private final List<SqliteStateMachine> nodes = new ArrayList<>();

    static long[] seeds() {
        return Seeds.upTo(10);
    }

    @Tag("thorough")
    @ParameterizedTest
    @MethodSource("seeds")
    void nothingThatANodeWentThroughShowsInItsData(long seed) throws SQLException, IOException {
        String replay = "replay: ./mvnw test -Dtest=HistoryTests -Dseeds=" + seed;
        Random random = new Random(seed);
        StatementMaker maker = new StatementMaker(seed);
        Log log = new Log(0);
        List<Command> commands = new ArrayList<>();
        StatementMaker.SCHEMA.forEach(sql -> commands.add(Log.command(false, sql)));
        StatementMaker.ALIKE.forEach(sql -> commands.add(Log.command(false, sql)));
        for (int i = 0; i < NODES; i++) {
            nodes.add(SqliteStateMachine.open(directory.resolve(i + ".sqlite"), ClusterLimits.DEFAULT));
        }
        for (int round = 0; round < ROUNDS; round++) {
            for (int i = random.nextInt(6); i >= 0; i--) {
                commands.add(maker.ordered());
            }
            List<CommittedEntry> entries = commands.stream().map(log::entry).toList();
            List<String> first = apply(nodes.get(0), entries, commands, random);
            assertThat(first.toString()).as(replay).doesNotContain(Replay.CONFLICT.message());
            for (SqliteStateMachine node : nodes.subList(1, NODES)) {
                assertThat(apply(node, entries, commands, random)).as(replay).isEqualTo(first);
                assertThat(node.runningHash()).as(replay).isEqualTo(nodes.get(0).runningHash());
            }
            commands.clear();
            for (int i = 0; i < NODES; i++) {
                goThrough(i, random);
            }
            if (random.nextInt(3) == 0) {
                commands.add(Log.recorded(nodes.get(random.nextInt(NODES)), maker.ordered(), random));
            }
        }
        List<String> contents = new ArrayList<>();
        for (SqliteStateMachine node : nodes) {
            try (WriteConnection reader = new WriteConnection(node.file(), node.limits())) {
                contents.add(ContentHash.of(reader.connection()));
            }
            node.close();
        }
        assertThat(contents).as(replay).containsOnly(contents.get(0));
    }

    /** Applies the entries in batches of random size. */
    private static List<String> apply(
            SqliteStateMachine node, List<CommittedEntry> entries, List<Command> commands, Random random) {
        List<String> shown = new ArrayList<>();
        for (int from = 0; from < entries.size(); ) {
            int to = from + 1 + random.nextInt(entries.size() - from);
            for (List<StatementResult> results : node.apply(entries.subList(from, to))) {
                Command command = commands.get(from++);
                String given = command instanceof Command.Write write
                        ? DifferentialTests.shown(write, results).toString()
                        : "";
                shown.add(command + " gives " + given + counts(results));
            }
        }
        return shown;
    }

    private static List<String> counts(List<StatementResult> results) {
        return results.stream()
                .map(result -> result instanceof StatementResult.Rows rows
                        ? rows.rowsAffected() + ", " + rows.lastInsertRowid()
                        : result.toString())
                .toList();
    }

    private void goThrough(int i, Random random) throws IOException {
        SqliteStateMachine node = nodes.get(i);
        Path other = directory.resolve("other");
        switch (random.nextInt(8)) {
            case 0 -> {
                node.close();
                nodes.set(i, SqliteStateMachine.open(node.file(), ClusterLimits.DEFAULT));
            }
            case 1 -> {
                nodes.get(random.nextInt(NODES)).copyTo(other);
                node.replaceWith(other);
            }
            case 2 -> {
                node.rewriteTo(other);
                node.replaceWith(other);
            }
            case 3 -> node.makeDurable();
            default -> {} // leaves the node as it is
        }
    }
}
