package io.lightraft.sql;

import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.node.api.Deadline;
import io.lightraft.sql.api.ReadOptions;
import io.lightraft.sql.api.WriteOptions;
import io.lightraft.sql.command.Statement;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests statements that SQLite would need gigabytes to prepare. SQLite itself can't be stopped from trying. */
@Timeout(60)
class SchemaChecksTests {

    private static final Duration SOON = Duration.ofSeconds(10);
    private static final String REFUSED = "failed -10 the statement is too complex";

    @TempDir
    Path directory;

    private SingleNode node;
    private final Session session = new Session();

    @BeforeEach
    void open() throws IOException {
        node = new SingleNode(directory, 2);
        run("CREATE TABLE t(x)");
        run("CREATE TABLE d(x)");
        run("INSERT INTO t VALUES(1)");
    }

    @AfterEach
    void close() throws IOException {
        assertThat(run("INSERT INTO t VALUES(2)")).containsExactly("changed 1 2");
        node.close();
    }

    private List<String> run(String sql) throws IOException {
        return run(session, sql);
    }

    private List<String> run(Session by, String sql) throws IOException {
        RecordingSink sink = new RecordingSink();
        node.database.run(by, Statement.of(sql), ReadOptions.DEFAULT, sink);
        return sink.lines;
    }

    private List<String> execute(boolean atomic, List<String> sql) throws IOException {
        RecordingSink sink = new RecordingSink();
        node.database.execute(
                session,
                sql.stream().map(Statement::of).toList(),
                new WriteOptions(atomic, Duration.ofSeconds(30)),
                sink);
        return sink.lines;
    }

    private static String nested(int levels) {
        return "SELECT x+x AS x FROM (".repeat(levels) + "SELECT x FROM t" + ")".repeat(levels);
    }

    private static List<String> views(String... last) {
        List<String> views = new ArrayList<>(List.of("CREATE VIEW v0 AS SELECT x FROM t"));
        for (int i = 1; i <= 25; i++) {
            views.add("CREATE VIEW v" + i + " AS SELECT x+x AS x FROM v" + (i - 1));
        }
        views.addAll(Arrays.asList(last));
        return views;
    }

    @Test
    void areRefusedWhereverTheyCome() throws IOException {
        int before = node.proposals;
        for (String sql : List.of(nested(25), "INSERT INTO d " + nested(25), "CREATE TABLE n AS " + nested(25))) {
            assertThat(run(sql)).singleElement().asString().startsWith(REFUSED);
            assertThat(execute(true, List.of(sql))).singleElement().asString().startsWith(REFUSED);
            assertThat(execute(false, List.of(sql))).singleElement().asString().startsWith(REFUSED);
            run("BEGIN");
            assertThat(run(sql)).singleElement().asString().startsWith(REFUSED);
            run("ROLLBACK");
        }
        RecordingSink sink = new RecordingSink();
        node.database.query(session, List.of(Statement.of(nested(25))), ReadOptions.DEFAULT, sink);
        assertThat(sink.lines).singleElement().asString().startsWith(REFUSED);
        assertThat(node.proposals).isEqualTo(before);
    }

    @Test
    void areFoundInViewsAndTriggersToo() throws IOException {
        assertThat(execute(false, views())).noneMatch(line -> line.startsWith("failed"));
        assertThat(run("SELECT x FROM v10")).contains("row [1024]");
        assertThat(run("SELECT x FROM v25")).singleElement().asString().startsWith(REFUSED);
        assertThat(run("INSERT INTO d SELECT x FROM v25"))
                .singleElement()
                .asString()
                .startsWith(REFUSED);
        run("CREATE TRIGGER audit AFTER DELETE ON d BEGIN INSERT INTO t SELECT x FROM v25; END");
        assertThat(run("DELETE FROM d")).singleElement().asString().startsWith(REFUSED);
        assertThat(run("DROP TRIGGER audit")).noneMatch(line -> line.startsWith("failed"));
        assertThat(run("DELETE FROM d")).containsExactly("changed 0 1");
    }

    /** A dump as SQL and the comparison of all nodes both read every column, including generated ones. */
    @Test
    void areNotMadeOfGeneratedColumns() throws IOException {
        StringBuilder table = new StringBuilder("CREATE TABLE g(x0");
        for (int i = 1; i <= 25; i++) {
            table.append(", x")
                    .append(i)
                    .append(" AS (x")
                    .append(i - 1)
                    .append(" + x")
                    .append(i - 1)
                    .append(")");
            if (i == 15) {
                assertThat(run(table.toString().replace("TABLE g", "TABLE h") + ")"))
                        .containsExactly("changed 0 1");
            }
        }
        assertThat(run(table + ")")).singleElement().asString().startsWith(REFUSED);
        assertThat(run("ALTER TABLE h ADD COLUMN y AS (x15 + x15)")).containsExactly("changed 0 1");
        assertThat(run("ALTER TABLE h ADD COLUMN z AS (" + "y+".repeat(500) + "0)"))
                .singleElement()
                .asString()
                .startsWith(REFUSED);
    }

    @Test
    void areFoundBeforeTheirViewsAreThere() throws IOException {
        List<String> request = views("INSERT INTO d SELECT x FROM v25");
        for (boolean atomic : new boolean[] {true, false}) {
            assertThat(execute(atomic, request)).last().asString().startsWith(REFUSED);
            if (!atomic) {
                for (int i = 25; i >= 0; i--) {
                    run("DROP VIEW v" + i);
                }
            }
        }
        run("BEGIN");
        for (String view : views()) {
            run(view);
        }
        assertThat(run("SELECT x FROM v25")).singleElement().asString().startsWith(REFUSED);
        assertThat(run("SELECT x FROM v3")).contains("row [8]");
        run("ROLLBACK");
        assertThat(run("SELECT x FROM v3")).containsExactly("failed 1 no such table: v3");
    }

    @Test
    void areLookedForWithoutWaitingForAReader() throws IOException {
        Session first = new Session();
        Session second = new Session();
        run(first, "BEGIN READONLY");
        run(first, "SELECT 1"); // one of the two readers is held
        node.readers.read(new RequestContext(second, ReadOptions.DEFAULT, Deadline.in(SOON), SOON), reader -> {
            node.commitElsewhere("CREATE VIEW v AS SELECT 1 AS x");
            assertThat(run("INSERT INTO d VALUES(2)")).containsExactly("changed 1 1");
            return true;
        });
        node.database.close(first);
    }

    @Test
    void runAsTransactionsFirstWhereTheyTakeAWhile() throws IOException {
        assertThat(run("INSERT INTO d " + nested(17))).containsExactly("changed 1 1");
        assertThat(node.lastLock).isNotNull();
        assertThat(run("SELECT x FROM d")).contains("row [131072]");
    }
}
