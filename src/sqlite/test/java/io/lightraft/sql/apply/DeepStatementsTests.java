package io.lightraft.sql.apply;

import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.common.DaemonThreads;
import io.lightraft.common.NodeId;
import io.lightraft.sql.command.StatementResult;
import io.lightraft.sql.connection.ClusterLimits;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * SQLite recurses, and a stack overflow in native code kills the process. With too small a stack, these statements
 * would crash the test run.
 */
@Tag("thorough")
class DeepStatementsTests {

    @TempDir
    Path directory;

    /** Returns statements close to each of SQLite's limits, of the kind that a program would generate. */
    static Stream<Arguments> kinds() {
        return Stream.of(
                kind(
                        "wildcards of LIKE",
                        "UPDATE t SET a = '" + "a".repeat(24_000) + "' LIKE '" + "%a".repeat(24_000) + "'"),
                kind(
                        "wildcards of GLOB",
                        "UPDATE t SET a = '" + "a".repeat(24_000) + "' GLOB '" + "*a".repeat(24_000) + "'"),
                kind("terms", "UPDATE t SET a = " + several(450, i -> "a + " + i, " + ")),
                kind("parentheses", "UPDATE t SET a = " + "(".repeat(900) + "1" + ")".repeat(900)),
                kind(
                        "queries in one another",
                        "INSERT INTO t SELECT * FROM " + "(SELECT a FROM ".repeat(280) + "t" + " LIMIT 9)".repeat(280)),
                kind(
                        "compound queries",
                        "INSERT INTO t " + several(490, i -> "SELECT a FROM t WHERE a <> " + i, " EXCEPT ")
                                + " ORDER BY 1"),
                kind(
                        "common table expressions",
                        "WITH q0 AS (SELECT 1 AS a), "
                                + several(450, i -> "q" + (i + 1) + " AS (SELECT a FROM q" + i + ")", ", ")
                                + " INSERT INTO t SELECT a FROM q450"),
                kind(
                        "views of views",
                        chain(
                                450,
                                i -> "CREATE VIEW v" + i + " AS SELECT a FROM " + (i == 0 ? "t" : "v" + (i - 1))
                                        + " LIMIT 9"),
                        "INSERT INTO t SELECT a FROM v449"),
                kind(
                        "generated columns",
                        "CREATE TABLE g(c0, " + several(990, i -> "c" + (i + 1) + " AS (c" + i + " + 1)", ", ") + ")",
                        "INSERT INTO g VALUES(1)",
                        "INSERT INTO t SELECT c990 FROM g"),
                kind(
                        "triggers",
                        chain(240, i -> "CREATE TABLE r" + i + "(a)"),
                        chain(
                                239,
                                i -> "CREATE TRIGGER w" + i + " AFTER INSERT ON r" + i + " BEGIN INSERT INTO r"
                                        + (i + 1) + " VALUES(new.a); END"),
                        "INSERT INTO r0 VALUES(1)"),
                kind(
                        "documents",
                        "UPDATE t SET a = json_patch('" + "{\"a\":".repeat(900) + 1 + "}".repeat(900) + "', '"
                                + "{\"a\":".repeat(900) + 2 + "}".repeat(900) + "')"));
    }

    private static Arguments kind(String name, Object... statements) {
        List<String> all = new ArrayList<>();
        for (Object some : statements) {
            if (some instanceof List<?> several) {
                several.forEach(one -> all.add((String) one));
            } else {
                all.add((String) some);
            }
        }
        return Arguments.of(name, all);
    }

    private static String several(int count, IntFunction<String> text, String separator) {
        return IntStream.range(0, count).mapToObj(text).collect(Collectors.joining(separator));
    }

    private static List<String> chain(int count, IntFunction<String> statement) {
        return IntStream.range(0, count).mapToObj(statement).toList();
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("kinds")
    void runOnTheThreadsOfANode(String name, List<String> statements) throws Exception {
        FutureTask<List<StatementResult>> work = new FutureTask<>(() -> {
            try (SqliteStateMachine machine = SqliteStateMachine.open(directory.resolve("x"), ClusterLimits.DEFAULT)) {
                Log.run(machine, "CREATE TABLE t(a)", "INSERT INTO t VALUES(1)");
                List<StatementResult> results = new ArrayList<>(Log.run(machine, statements.toArray(String[]::new)));
                results.addAll(Log.run(machine, "INSERT INTO t VALUES(2)"));
                return results;
            }
        });
        new DaemonThreads(NodeId.of(0), "apply").newThread(work).start();

        // A write with a long pattern is run as a transaction; see LongTextStatementsTests.
        assertThat(work.get())
                .hasSize(statements.size() + 1)
                .allMatch(result -> !(result instanceof StatementResult.Failed) || result == StatementRunner.TOO_HEAVY);
    }
}
