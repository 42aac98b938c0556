package io.lightraft.sql;

import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.sql.api.ReadOptions;
import io.lightraft.sql.api.WriteOptions;
import io.lightraft.sql.command.Settings;
import io.lightraft.sql.command.Settings.Setting;
import io.lightraft.sql.command.Statement;
import io.lightraft.sql.connection.ClusterLimits;
import io.lightraft.sql.plan.ParsedStatement;
import io.lightraft.sql.transaction.TransactionLimits;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Rebuilds a table that another table refers to, in each of the ways that migrations are sent. */
class TableDropsTests {

    private static final String[] REBUILD = {
        "CREATE TABLE new_p(id INTEGER PRIMARY KEY, name TEXT)",
        "INSERT INTO new_p(id) SELECT id FROM p",
        "DROP TABLE p",
        "ALTER TABLE new_p RENAME TO p"
    };

    @TempDir
    Path directory;

    private SingleNode node;

    /** A session with foreign keys on, as libSQL's clients start. */
    private final Session session = new Session(Settings.NONE.with(Setting.FOREIGN_KEYS, true));

    @BeforeEach
    void open() throws IOException {
        open(ClusterLimits.DEFAULT);
    }

    private void open(ClusterLimits limits) throws IOException {
        node = new SingleNode(directory.resolve("" + limits.settings().bits()), 2, limits);
        run("CREATE TABLE p(id INTEGER PRIMARY KEY)");
        run("CREATE TABLE c(p REFERENCES p ON DELETE CASCADE)");
        run("INSERT INTO p VALUES(1), (2)");
        run("INSERT INTO c VALUES(1), (2), (2)");
    }

    @AfterEach
    void close() {
        node.close();
    }

    private List<String> run(String sql) throws IOException {
        RecordingSink sink = new RecordingSink();
        node.database.run(session, Statement.of(sql), ReadOptions.DEFAULT, sink);
        return sink.lines;
    }

    private List<String> runLine(String... statements) throws IOException {
        RecordingSink sink = new RecordingSink();
        List<ParsedStatement> line = ParsedStatement.parse(Statement.of(String.join(";", statements)));
        node.database.runQueued(session, RecordedStatement.ofLines(List.of(line)), ReadOptions.DEFAULT, sink);
        return sink.lines;
    }

    private static String[] with(String first, String... last) {
        return Stream.of(Stream.of(first), Arrays.stream(REBUILD), Arrays.stream(last))
                .flatMap(each -> each)
                .toArray(String[]::new);
    }

    interface Way {
        void rebuild(TableDropsTests test) throws IOException;
    }

    static Stream<Way> ways() {
        return Stream.of(
                test -> {
                    for (String sql : REBUILD) {
                        test.run(sql);
                    }
                },
                test -> test.runLine(REBUILD),
                test -> test.run(String.join(";", REBUILD)),
                test -> test.runLine(with("BEGIN", "COMMIT")),
                test -> test.runLine(with("BEGIN", "EXPLAIN SELECT 1", "COMMIT")),
                test -> {
                    for (String sql : with("BEGIN", "COMMIT")) {
                        test.run(sql);
                    }
                },
                test -> {
                    test.run("BEGIN");
                    test.run("DROP TABLE p"); // the first statement takes the lock, then the snapshot
                    test.run("CREATE TABLE p(id INTEGER PRIMARY KEY)");
                    test.run("INSERT INTO p VALUES(1), (2)");
                    test.run("COMMIT");
                },
                test -> test.node.database.execute(
                        test.session,
                        Arrays.stream(REBUILD).map(Statement::of).toList(),
                        new WriteOptions(true, Duration.ofSeconds(30), "key"),
                        new RecordingSink()));
    }

    @ParameterizedTest
    @MethodSource("ways")
    void leaveTheRowsOfOtherTablesWhereNobodyAskedForForeignKeys(Way way) throws IOException {
        way.rebuild(this);
        assertThat(run("SELECT count(*) FROM c")).contains("row [3]");
        assertThat(run("SELECT count(*) FROM p")).contains("row [2]");
        assertThat(run("PRAGMA foreign_keys")).contains("row [1]");
        assertThat(run("INSERT INTO c VALUES(3)")).containsExactly("failed 787 FOREIGN KEY constraint failed");
        assertThat(run("DELETE FROM p WHERE id = 2")).containsExactly("changed 1 2");
        assertThat(run("SELECT count(*) FROM c")).contains("row [1]");
    }

    @Test
    void answerEachStatementAndNoOthers() throws IOException {
        assertThat(runLine(with("BEGIN", "COMMIT", "SELECT 7 AS a")))
                .containsExactly(
                        "columns []",
                        "end",
                        "changed 0 3",
                        "changed 2 2",
                        "changed 0 2",
                        "changed 0 2",
                        "columns []",
                        "end",
                        "columns [a]",
                        "row [7]",
                        "end");
        assertThat(runLine("BEGIN", "SELECT 8 AS a", "DROP TABLE nosuch", "SELECT 9"))
                .containsExactly(
                        "columns []", "end", "columns [a]", "row [8]", "end", "failed 1 no such table: nosuch");
        assertThat(run("DROP TABLE c")).containsExactly("changed 0 2");
        assertThat(run("ROLLBACK")).containsExactly("columns []", "end");
        assertThat(run("SELECT count(*) FROM c")).contains("row [3]");
    }

    /** Knex turns foreign keys off and on again around a migration, in which it relies on SQLite's default. */
    @Test
    void leaveThemAloneAlsoWhereForeignKeysWereOffForAWhile() throws IOException {
        run("PRAGMA foreign_keys = OFF");
        run("PRAGMA foreign_keys = ON");
        run("BEGIN");
        run("DROP TABLE p");
        run("COMMIT");
        assertThat(run("SELECT count(*) FROM c")).contains("row [3]");
    }

    @Test
    void areSqlitesWhereTheSessionAskedForForeignKeys() throws IOException {
        run("PRAGMA foreign_keys = ON");
        run("DROP TABLE p");
        assertThat(run("SELECT count(*) FROM c")).contains("row [0]");
    }

    @Test
    void leaveChildrenAloneWhereTheClusterHasForeignKeysOn() throws IOException {
        node.close();
        open(ClusterLimits.DEFAULT.withForeignKeys(true));
        run("DROP TABLE p");
        assertThat(run("SELECT count(*) FROM c")).contains("row [3]");
    }

    /** The transaction may reach its limit at any of the statements that are sent for a DROP. */
    @Test
    void sayWhenTheirTransactionEnds() throws IOException {
        Set<String> ends = new HashSet<>();
        for (int bytes = 10; bytes < 380; bytes += 30) {
            close();
            TransactionLimits limits = new TransactionLimits(60_000, 5_000, 3_600_000, 300_000, bytes);
            node = new SingleNode(directory.resolve("limit " + bytes), 2, ClusterLimits.DEFAULT, limits);
            run("CREATE TABLE p(id INTEGER PRIMARY KEY)");
            run("CREATE TABLE q(id INTEGER PRIMARY KEY)");
            run("BEGIN");
            List<String> answers = runLine("DROP TABLE p", "DROP TABLE q");
            List<String> commit = run("COMMIT");

            boolean done = commit.equals(List.of("columns []", "end"));
            assertThat(answers)
                    .filteredOn(line -> line.contains("was rolled back:"))
                    .hasSize(done ? 0 : 1);
            assertThat(run("SELECT count(*) FROM sqlite_schema")).contains(done ? "row [0]" : "row [2]");
            ends.add(answers.toString().replaceAll("\\d+ bytes", ""));
        }
        assertThat(ends).as("at the first, at the second, never").hasSize(3);
    }
}
