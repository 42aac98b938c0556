package io.lightraft.sql;

import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.node.api.state.CommittedEntry;
import io.lightraft.sql.api.ReadOptions;
import io.lightraft.sql.apply.Log;
import io.lightraft.sql.apply.SqliteStateMachine;
import io.lightraft.sql.command.Statement;
import io.lightraft.sql.command.StatementResult;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Applications use random values as tokens, so no value may follow from another, however it was drawn. */
class RandomValuesTests {

    private static final String TWO_ROWS = "INSERT INTO t(id) VALUES(1), (2)";

    @TempDir
    Path directory;

    @ParameterizedTest
    @ValueSource(
            strings = {
                TWO_ROWS,
                "INSERT INTO cause VALUES(1)",
                "BEGIN; " + TWO_ROWS + "; COMMIT",
                "BEGIN IMMEDIATE; INSERT INTO cause VALUES(1); COMMIT",
                "BEGIN ISOLATION LEVEL READ COMMITTED; " + TWO_ROWS + "; COMMIT",
                "BEGIN ISOLATION LEVEL READ COMMITTED; CREATE TABLE other(a); " + TWO_ROWS + "; COMMIT",
                "DROP TABLE t; CREATE TABLE t AS SELECT column1 AS id, random() AS r FROM (VALUES(1), (2))"
            })
    void storedValuesAreIndependentAndTheSameOnEveryNode(String script) throws IOException {
        try (SingleNode node = new SingleNode(directory, 1);
                SqliteStateMachine follower = SqliteStateMachine.open(directory.resolve("f"), node.machine.limits())) {
            createTables(node);
            run(node, script);
            node.committed.forEach(entry -> follower.apply(List.of(entry)));

            List<Long> drawn = stored(node.machine);

            assertThat(drawn).hasSize(2).isEqualTo(stored(follower));
            assertThat(followFromEachOther(drawn)).isFalse();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "BEGIN READONLY;", "BEGIN; INSERT INTO cause VALUES(1);"})
    void queriedValuesAreIndependent(String before) throws IOException {
        try (SingleNode node = new SingleNode(directory, 1)) {
            createTables(node);

            List<String> lines = run(node, before + "SELECT 'drawn ' || random() FROM (VALUES(1), (2))");

            List<Long> drawn = lines.stream()
                    .filter(line -> line.matches(".*drawn -?\\d+.*"))
                    .map(line -> Long.valueOf(line.replaceAll("[^-\\d]", "")))
                    .toList();
            assertThat(drawn).hasSize(2).doesNotHaveDuplicates();
            assertThat(followFromEachOther(drawn)).isFalse();
        }
    }

    @Test
    void underRules10TheLogStaysReadableForThePreviousRelease() throws IOException, SQLException {
        new SingleNode(directory, 1).close();
        try (Connection file = DriverManager.getConnection("jdbc:sqlite:" + directory + "/data/lightraft-0.sqlite");
                java.sql.Statement edit = file.createStatement()) {
            edit.execute("UPDATE _lightraft_state SET format_version = 10");
        }
        try (SingleNode node = new SingleNode(directory, 1)) {
            createTables(node);
            run(node, TWO_ROWS + "; BEGIN; INSERT INTO t(id) VALUES(3); COMMIT");

            for (CommittedEntry entry : node.committed) {
                assertThat(entry.command().get(0)).isLessThanOrEqualTo((byte) 10);
            }
            assertThat(followFromEachOther(stored(node.machine))).isTrue();
        }
    }

    private static void createTables(SingleNode node) throws IOException {
        run(node, "CREATE TABLE t(id INTEGER PRIMARY KEY, r DEFAULT (random())); CREATE TABLE cause(a)");
        run(node, "CREATE TRIGGER fill AFTER INSERT ON cause BEGIN " + TWO_ROWS + "; END");
    }

    private static List<String> run(SingleNode node, String script) throws IOException {
        RecordingSink sink = new RecordingSink();
        Session session = new Session();
        for (String sql : script.split(";(?! END)")) {
            node.database.run(session, Statement.of(sql), ReadOptions.DEFAULT, sink);
        }
        return sink.lines;
    }

    private static List<Long> stored(SqliteStateMachine machine) {
        List<Long> values = new ArrayList<>();
        ((StatementResult.Rows) Log.run(machine, "SELECT r FROM t ORDER BY id").get(0))
                .rows()
                .forEach(row -> values.add((Long) row.get(0)));
        return values;
    }

    /** Whether the first two are successive numbers of SplitMix64, whose scrambling can be undone. */
    private static boolean followFromEachOther(List<Long> drawn) {
        return unscrambled(drawn.get(1)) - unscrambled(drawn.get(0)) == 0x9E3779B97F4A7C15L;
    }

    private static long unscrambled(long number) {
        long second = unshifted(number, 31) * inverse(0x94D049BB133111EBL);
        return unshifted(unshifted(second, 27) * inverse(0xBF58476D1CE4E5B9L), 30);
    }

    private static long unshifted(long number, int bits) {
        return number ^ number >>> bits ^ number >>> (2 * bits);
    }

    private static long inverse(long odd) {
        return BigInteger.valueOf(odd).modInverse(BigInteger.ONE.shiftLeft(64)).longValue();
    }
}
