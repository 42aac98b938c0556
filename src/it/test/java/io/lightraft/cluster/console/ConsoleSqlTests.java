package io.lightraft.cluster.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.LongRunning;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.openqa.selenium.Keys;

/** Tests the console's SQL editor in a browser: typing, the results, and what a user can do with them. */
@Tag("thorough")
@LongRunning
class ConsoleSqlTests extends ConsoleEditor {

    private static final String TEXT = "document.querySelector('.CodeMirror').CodeMirror.getValue()";

    @BeforeEach
    void open() {
        openTheEditor();
    }

    @Test
    void runsWhatIsTyped() throws Exception {
        browser.write("CREATE TABLE IF NOT EXISTS fruit(name TEXT, price REAL)");
        browser.pressControlEnter();
        browser.see(".results", "Done");
        browser.write("DELETE FROM fruit");
        browser.pressControlEnter();
        browser.see("dialog", "This removes every row of fruit.");
        browser.press("Delete all rows");
        browser.see(".results", "changed");

        browser.write("INSERT INTO fruit VALUES('plum', :price)");
        browser.see(".values input").sendKeys("0.25");
        browser.press("Run");
        browser.see(".results", "1 row changed");
        assertThat(cluster.http(1).rows("SELECT name, price FROM fruit")).containsExactly("plum|0.25");

        browser.write("SELECT nmae FROM fruit");
        browser.pressControlEnter();
        browser.see(".results", "no such column: nmae");
        browser.see(".wrong", "nmae");
        browser.write("SELECT price = = 1 FROM fruit");
        browser.pressControlEnter();
        browser.see(".results", "near \"=\": syntax error");
        browser.see(".wrong", "=");
        browser.write("SELECT name FROM fruit WHERE price > 0");
        browser.press("Plan");
        browser.see(".plan em.scan", "reads all rows");
    }

    @Test
    void typingReplacesTheExampleThatArrivesInAnEmptyEditor() throws Exception {
        make("CREATE TABLE IF NOT EXISTS example(n)");
        browser.evaluate("sessionStorage.removeItem('lightraft.sql')");
        page("sql");
        browser.see(".CodeMirror", "LIMIT 100");

        browser.type("SELECT 6 * 7 AS answer");
        browser.pressControlEnter();

        browser.see(".results td", "42");
    }

    @Test
    void aClickRemovesTheExampleUnlessItHasRun() throws Exception {
        make("CREATE TABLE IF NOT EXISTS example(n)");
        openTheEditor();
        browser.see(".CodeMirror").click();
        browser.type("SELECT 7");
        assertThat(browser.evaluate(TEXT)).isEqualTo("SELECT 7");

        openTheEditor();
        press("Run", " row");
        browser.see(".CodeMirror").click();
        assertThat(browser.evaluate(TEXT)).asString().contains("LIMIT 100");
    }

    @Test
    void aDoubleClickRunsOnce() throws Exception {
        make("DROP TABLE IF EXISTS clicked", "CREATE TABLE clicked(n)");
        browser.write("INSERT INTO clicked VALUES(1)");
        for (String button : List.of("button.primary", "button.primary + button")) {
            browser.click(button, 1);
            browser.see(".results", "1 row changed");
            browser.see("button.primary:enabled");
            browser.click(button, 2);
            browser.see("button.primary:enabled");
            browser.evaluate("document.querySelector('.results').replaceChildren()");
        }

        assertThat(rows("SELECT n FROM clicked")).hasSize(2);
    }

    @Test
    void completesNamesWithTheQuotesThatTheyNeed() throws Exception {
        make(
                "CREATE TABLE IF NOT EXISTS \"line items\"(a)",
                "CREATE TABLE IF NOT EXISTS sale(\"unit price\", \"group\", total)",
                "CREATE TABLE IF NOT EXISTS constructor(a)",
                "CREATE TABLE IF NOT EXISTS __proto__(a)");
        openTheEditor();
        Map<String, String> completions = Map.of(
                "line", "\"line items\"",
                "\"line", "\"line items\"",
                "sale.un", "sale.\"unit price\"",
                "sale.gr", "sale.\"group\"",
                "sale.to", "sale.total",
                "constru", "constructor",
                "__pro", "__proto__");
        completions.forEach((start, name) -> {
            browser.write("SELECT " + start);
            browser.pressKeys(Keys.chord(Keys.CONTROL, " "));
            browser.see(".CodeMirror-hint");
            browser.pressKeys(Keys.ENTER);
            assertThat(browser.evaluate(TEXT)).isEqualTo("SELECT " + name);
        });
    }

    @Test
    void aScriptRunsUntilItsFirstError() throws Exception {
        cluster.http(0).run("DROP TABLE IF EXISTS steps", "CREATE TABLE steps(n)");
        browser.write("INSERT INTO steps VALUES(1);\nINSERT INTO nowhere VALUES(2);\nINSERT INTO steps VALUES(3);");
        browser.press("Run all");
        browser.see(".results", "1 row changed");
        browser.see(".results", "no such table: nowhere");
        browser.see(".results", "The following statement was not run.");
        browser.see(".wrong", "nowhere");
        assertThat(cluster.http(0).rows("SELECT n FROM steps")).containsExactly("1");
    }

    @Test
    void aLongCellOpensByKeyboard() {
        browser.write("SELECT replace(hex(zeroblob(100)), '00', 'ab')");
        browser.pressControlEnter();
        browser.see("td.long").sendKeys(Keys.ENTER);
        browser.see("td.whole");
    }

    @Test
    void showsTheFirstThousandRowsAndMore() {
        browser.write(
                "WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n) SELECT i, i * 2 AS twice FROM n");
        browser.pressControlEnter();
        browser.see(".results", "1,000 rows, and more");
        browser.press("1,000 more");
        browser.see(".results", "2,000 rows, and more");
        assertThat(browser.evaluate(
                        "document.querySelector('.answer tbody tr:last-child').innerText.trim().split(/\\s+/).join()"))
                .isEqualTo("2000,4000");
        browser.press("Plot");
        browser.see(".u-legend", "4000");
        browser.press("1,000 more");
        browser.see(".u-legend", "6000");
    }

    @Test
    void whatIsCopiedMeansTheSameElsewhere() {
        browser.write(
                "SELECT '=1+1' AS formula, -5 AS number, 9007199254740993 AS long, NULL AS missing, 'a|\"b\"' AS text");
        browser.pressControlEnter();
        browser.see(".results", "1 row");
        browser.evaluate("navigator.clipboard.writeText = async text => { window.copied = text }");
        browser.press("CSV");
        assertThat(browser.evaluate("copied.replaceAll('\\r\\n', ' / ')"))
                .isEqualTo("formula,number,long,missing,text / =1+1,-5,9007199254740993,,\"a|\"\"b\"\"\" / ");
        browser.press("JSON");
        assertThat(browser.evaluate("copied"))
                .isEqualTo("[\n  {\"formula\": \"=1+1\", \"number\": -5, \"long\": 9007199254740993, \"missing\": null,"
                        + " \"text\": \"a|\\\"b\\\"\"}\n]\n");
        browser.press("Markdown");
        assertThat(browser.evaluate("copied"))
                .isEqualTo("| formula | number | long | missing | text |\n| --- | --- | --- | --- | --- |\n"
                        + "| =1+1 | -5 | 9007199254740993 | NULL | a\\|\"b\" |\n");
    }

    @Test
    void downloadsAllRowsForASpreadsheet() {
        browser.write("WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n LIMIT 1500)"
                + " SELECT i, '=ü' AS formula, '007' AS code, :big AS big FROM n");
        browser.see(".values input").sendKeys("9007199254740993");
        browser.press("Run");
        browser.see(".results", "and more");
        assertThat(download().replace("\r\n", "\n"))
                .startsWith("i,formula,code,big\n1,'=ü,'007,'9007199254740993\n")
                .hasLineCount(1501);
    }

    @Test
    void theSkipLinkMovesTheFocusAndStaysOnThePage() {
        browser.evaluate("document.querySelector('.skip').click()");
        assertThat(browser.evaluate("location.hash + ' ' + document.activeElement.id"))
                .isEqualTo("#sql main");
    }

    @Test
    void anErrorMarksItsPlace() throws Exception {
        make(
                "CREATE TABLE IF NOT EXISTS marked(id INTEGER PRIMARY KEY, b)",
                "INSERT OR IGNORE INTO marked VALUES(1, 1)");
        List<List<String>> cases = List.of(
                List.of("SELECT 1, 'open", "'open"),
                List.of("SELECT id FROM", "FROM"),
                List.of("SELECT marked.id, c.colour FROM marked", "colour"),
                List.of("SELECT b FROM marked, marked AS other", "b"),
                List.of("SELECT id, nothing(2) FROM marked", "nothing"),
                List.of("SELECT id, abs() FROM marked", "abs"),
                List.of("INSERT INTO marked(id, colour) VALUES(2, 3)", "colour"),
                List.of("INSERT INTO marked VALUES(2)", "marked"),
                List.of("CREATE TABLE marked(a)", "marked"),
                List.of("SELECT 1, 2 UNION SELECT 3", "UNION"),
                List.of("SELECT b FROM marked WHERE WHERE", "WHERE"));
        for (List<String> wrong : cases) {
            run(wrong.get(0), "Error");
            browser.see(".wrong", wrong.get(1));
            run("SELECT 'next'", "1 row");
        }
    }

    @Test
    void whoWritesToADeadNodeIsToldWhatIsKnown() throws Exception {
        make("DROP TABLE IF EXISTS late", "CREATE TABLE late(n)");
        cluster.stop(0);
        try {
            run("INSERT INTO late VALUES(1)", "this node does not answer");
            browser.see(".results", "A write may have been applied");
        } finally {
            cluster.start(0);
            cluster.awaitLeader();
        }
        run("INSERT INTO late VALUES(2)", "1 row changed");
    }

    @Test
    void aWriteIsNotRepeatedForTheRestOfItsRows() throws Exception {
        make("DROP TABLE IF EXISTS many", "CREATE TABLE many AS " + NUMBERS.formatted(1500) + " SELECT i FROM n");
        run("UPDATE many SET i = i + 1 WHERE i > 0 RETURNING i", "1,000 rows, and more");
        assertThat(browser.evaluate(
                        "[...document.querySelectorAll('.answer > button')].map(one => one.checkVisibility()).join()"))
                .isEqualTo("false");
        run("SELECT i FROM many", "1,000 rows, and more");
        browser.press("1,000 more");
        browser.see(".results", "1,500 rows");
    }

    @Test
    void plotsWhatBeginsWithADateOrANumber() {
        run(
                "VALUES('2026-01-01', 1, 'a'), ('2026-01-02 10:00', NULL, 'b'), ('2026-01-03', -2.5, NULL), (NULL, 4, NULL)",
                "4 rows");
        browser.press("Plot");
        browser.see(".uplot canvas");
        browser.see(".u-legend", "2026-01-03");
        browser.see(".u-legend", "-2.5");
        run("VALUES('2025', 1), ('2026', 2)", "2 rows");
        browser.press("Plot");
        browser.see(".u-legend", "2026");
        for (String other :
                List.of("VALUES('2026-01-01', 1)", "VALUES('a', 1), ('b', 2)", "VALUES(1, 'a'), (2, 'b')")) {
            run(other, " row");
            browser.see(".answer table");
            assertThat(browser.texts(".tools button:not([hidden])"))
                    .as(other)
                    .containsExactly("Download", "CSV", "JSON", "Markdown");
        }
    }

    @Test
    void explainsInATree() throws Exception {
        make("CREATE TABLE IF NOT EXISTS planned(a, b)");
        run("EXPLAIN QUERY PLAN SELECT a FROM planned ORDER BY b");
        browser.see(".plan em.scan", "reads all rows");
        browser.see(".plan em.sort", "sorts");
    }
}
