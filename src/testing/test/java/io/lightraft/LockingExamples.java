package io.lightraft;

import java.util.List;
import java.util.stream.Stream;

/** Statements with and without FOR UPDATE. The driver and the server each read the clause, and must agree. */
public final class LockingExamples {

    /**
     * @param rest the statement without its clauses
     * @param lock NONE, WAIT or NOWAIT
     */
    public record Example(String sql, String rest, String lock) {}

    private static final String QUERY = "SELECT a FROM t";

    private LockingExamples() {}

    public static List<Example> all() {
        return Stream.of(everyForm(), everyPlace(), namesAndTexts(), malformed())
                .flatMap(examples -> examples)
                .toList();
    }

    private static Stream<Example> everyForm() {
        Stream<String> waiting = Stream.of(
                "FOR UPDATE",
                "for no key update",
                "for\nshare",
                "FOR KEY SHARE",
                "FOR /* all */ UPDATE",
                "FOR UPDATE SKIP LOCKED",
                "FOR UPDATE OF t",
                "FOR UPDATE OF main.t, \"u v\" SKIP LOCKED",
                "FOR UPDATE OF t FOR SHARE OF u");
        Stream<String> failing =
                Stream.of("FOR UPDATE NOWAIT", "FOR NO KEY UPDATE NOWAIT", "FOR SHARE OF t.a, u NOWAIT");
        return Stream.concat(
                waiting.map(clause -> new Example(QUERY + " " + clause, QUERY, "WAIT")),
                failing.map(clause -> new Example(QUERY + " " + clause, QUERY, "NOWAIT")));
    }

    private static Stream<Example> everyPlace() {
        return Stream.of(
                at("SELECT a FROM t%s LIMIT 1", "FOR UPDATE", "WAIT"),
                at("SELECT a FROM t%s LIMIT 1", "FOR UPDATE NOWAIT", "NOWAIT"),
                at("SELECT a FROM t LIMIT ?%s", "FOR UPDATE", "WAIT"),
                at("SELECT a FROM t%s -- why", "FOR KEY SHARE", "WAIT"),
                at("SELECT * FROM (SELECT a FROM t%s) x", "FOR UPDATE", "WAIT"),
                at("SELECT * FROM (SELECT a FROM t%s) nowait", "FOR UPDATE", "WAIT"),
                at("WITH x AS (SELECT a FROM t%s) SELECT * FROM x", "FOR SHARE", "WAIT"),
                at("DELETE FROM t WHERE a IN (SELECT 1%s)", "FOR UPDATE SKIP LOCKED", "WAIT"),
                at("INSERT INTO u SELECT a FROM t%s", "FOR SHARE", "WAIT"),
                at("EXPLAIN QUERY PLAN SELECT a FROM t%s", "FOR UPDATE", "NONE"));
    }

    private static Example at(String statement, String clause, String lock) {
        return new Example(statement.formatted(" " + clause), statement.formatted(""), lock);
    }

    private static Stream<Example> namesAndTexts() {
        return Stream.of(
                        "SELECT 'FOR UPDATE'",
                        "SELECT 1 -- FOR UPDATE",
                        "SELECT 1 AS \"for update\"",
                        "SELECT * FROM t AS for",
                        "SELECT * FROM t ORDER BY format",
                        "SELECT for share",
                        "SELECT a, for share FROM t",
                        "SELECT * FROM for share",
                        "SELECT * FROM t JOIN for share",
                        "SELECT * FROM main.for share LIMIT 1",
                        "CREATE VIEW v AS SELECT a FROM t FOR UPDATE",
                        "CREATE TRIGGER x AFTER INSERT ON t FOR EACH ROW BEGIN SELECT 1; END")
                .map(LockingExamples::unchanged);
    }

    /** These are left for SQLite to reject. */
    private static Stream<Example> malformed() {
        return Stream.of(
                        "FOR",
                        "FOR DELETE",
                        "FOR KEY UPDATE",
                        "FOR UPDATE OF",
                        "FOR UPDATE OF t,",
                        "FOR UPDATE OF 1",
                        "FOR UPDATE SKIP",
                        "FOR UPDATE WAIT five",
                        "FOR UPDATE ORDER BY a")
                .map(clause -> unchanged(QUERY + " " + clause));
    }

    private static Example unchanged(String sql) {
        return new Example(sql, sql, "NONE");
    }
}
