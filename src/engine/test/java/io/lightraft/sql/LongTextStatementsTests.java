package io.lightraft.sql;

import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.sql.api.ReadOptions;
import io.lightraft.sql.command.Statement;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests function calls that would take SQLite minutes to hours, in one instruction that can't be interrupted. */
@Timeout(60)
class LongTextStatementsTests {

    private static final String MANY_A = "a".repeat(1_000_000);
    private static final String NEEDLE = "a".repeat(40_000) + "b";

    @TempDir
    Path directory;

    private SingleNode node;
    private final Session session = new Session();

    @BeforeEach
    void open() throws IOException {
        node = new SingleNode(directory, 2);
        run("CREATE TABLE doc(id INTEGER PRIMARY KEY, body, needle, n)");
        run("INSERT INTO doc VALUES(1, 'short', 'x', 0), (2, ?, ?, 0), (3, 'other', 'x', 0)", MANY_A, NEEDLE);
    }

    @AfterEach
    void close() {
        node.close();
    }

    private String run(String sql, Object... values) throws IOException {
        RecordingSink sink = new RecordingSink();
        node.database.run(session, new Statement(sql, Arrays.asList(values), Map.of()), ReadOptions.DEFAULT, sink);
        return String.join(" / ", sink.lines);
    }

    @Test
    @Tag("thorough")
    void aLongNeedleIsLookedForInALongText() throws IOException {
        assertThat(run("UPDATE doc SET n = 1 WHERE body LIKE ?", "%" + NEEDLE + "%"))
                .isEqualTo("changed 0 3");
        assertThat(run("UPDATE doc SET n = 1 WHERE body LIKE ?", "%" + NEEDLE.substring(1, 40_000) + "%"))
                .isEqualTo("changed 1 3");
        assertThat(run("SELECT id FROM doc WHERE body GLOB ?", "*" + NEEDLE + "*"))
                .isEqualTo("columns [id] / end");
        String withWildcards = "%" + "a".repeat(5_000) + "_" + "a".repeat(5_000) + "_b%";
        assertThat(run("UPDATE doc SET n = 2 WHERE body LIKE ?", withWildcards)).isEqualTo("changed 0 3");
        assertThat(run("SELECT id, n FROM doc WHERE n")).isEqualTo("columns [id, n] / row [2, 1] / end");
        assertThat(run("SELECT id FROM doc WHERE body LIKE 'SHO%'")).isEqualTo("columns [id] / row [1] / end");
    }

    @Tag("thorough")
    @ParameterizedTest
    @ValueSource(
            strings = {
                "length(trim(body, replace(needle, 'a', 'c')))",
                "length(rtrim(needle || body, needle))",
                "instr(body, needle)",
                "charindex(needle, body)",
                "length(strfilter(body, needle))",
                "length(replace(body, needle, ''))",
                "body LIKE '%' || needle || '%'",
                "body GLOB '*' || needle || '*'"
            })
    void everyFunctionTakesLongTextsInReadsAndWrites(String call) throws IOException {
        String read = run("SELECT id, " + call + " FROM doc");
        assertThat(run("UPDATE doc SET n = " + call)).isEqualTo("changed 3 3");
        assertThat(run("SELECT id, n FROM doc").replace("[id, n]", "[id, " + call + "]"))
                .isEqualTo(read);
        assertThat(read).contains("[1, ").contains("[2, ").contains("[3, ");

        run("BEGIN");
        assertThat(run("UPDATE doc SET n = " + call)).isEqualTo("changed 3 3");
        assertThat(run("SELECT id, " + call + " FROM doc")).isEqualTo(read);
        assertThat(run("COMMIT")).doesNotContain("failed");
        assertThat(run("UPDATE doc SET n = 7 WHERE id = 1")).isEqualTo("changed 1 3");
    }

    @ParameterizedTest
    @ValueSource(strings = {"fts3", "fts4", "fts5"})
    void keepsFullTextIndexIntactWhenShortTextsFillLongBlocks(String module) throws IOException {
        run("CREATE VIRTUAL TABLE f USING " + module + "(body)");
        // The lower rowid at the end makes the module write its blocks within the statement.
        String insert = "INSERT INTO f(rowid, body) VALUES(2, trim(?1, 'x')), (3, ?1), (4, ?1), (1, ?1)";

        assertThat(run(insert, "a ".repeat(1_900))).startsWith("changed 4");

        assertThat(run("SELECT count(trim(body, 'x')) FROM f WHERE f MATCH 'a'"))
                .contains("row [4]");
        assertThat(run("INSERT INTO f(f) VALUES('integrity-check')")).startsWith("changed");
    }

    /** The first row's LIKE causes a retry, and only the second row has long texts. */
    @Test
    void aQueryTakesLongTextsAfterALongPattern() throws IOException {
        String query = "SELECT body LIKE ? AS a, length(trim(body, replace(needle, 'a', 'c') || 'a')) AS b FROM doc";

        assertThat(run(query, "s".repeat(600)))
                .isEqualTo("columns [a, b] / row [0, 5] / row [0, 0] / row [0, 5] / end");
    }

    @Test
    void aPatchedDocumentStaysJson() throws IOException {
        String patched = "json_array(json_patch(json_object('a', body), '{}'))";
        run("UPDATE doc SET n = " + patched);
        run("BEGIN");
        run("UPDATE doc SET n = " + patched + " WHERE id = 1");
        run("COMMIT");
        assertThat(run("SELECT DISTINCT json_type(n, '$[0]') AS t FROM doc"))
                .isEqualTo("columns [t] / row [object] / end");
    }

    @Test
    void viewsAndTriggersTakeThemAsWell() throws IOException {
        run("CREATE VIEW trimmed AS SELECT id, length(trim(body, replace(needle, 'a', 'c') || 'a')) AS n FROM doc");
        run("CREATE VIEW again AS SELECT * FROM trimmed");
        run(
                "CREATE TRIGGER cut AFTER INSERT ON doc BEGIN UPDATE doc SET n = instr(new.body, new.needle) WHERE id = new.id; END");
        assertThat(run("SELECT n FROM again WHERE id = 2")).isEqualTo("columns [n] / row [0] / end");
        assertThat(run("INSERT INTO doc VALUES(4, ?, ?, 0)", MANY_A + "b", NEEDLE))
                .isEqualTo("changed 1 4");
        assertThat(run("SELECT n FROM doc WHERE id = 4")).isEqualTo("columns [n] / row [960001] / end");
        assertThat(List.of(run("DELETE FROM doc"))).containsExactly("changed 4 4");
    }
}
