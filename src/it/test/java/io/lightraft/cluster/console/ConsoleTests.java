package io.lightraft.cluster.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.lightraft.LongRunning;
import io.lightraft.cluster.fixture.ConsoleCluster;
import io.lightraft.cluster.fixture.HttpSql;
import io.lightraft.cluster.fixture.LocalCluster;
import io.lightraft.cluster.fixture.NcClient;
import io.lightraft.cluster.fixture.WriteLoad;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.Keys;

/** Tests the console in a browser while nodes stop and start. */
@Tag("thorough")
@LongRunning
class ConsoleTests extends ConsoleCluster {

    private static final String SCRIPT = "<script>document.title = 'evil'</script>";
    private static final String IMAGE = "<img src=x onerror=\"document.title = 'evil'\">";
    private static final String RIGHT_TO_LEFT = "תפוח <b>";

    @BeforeEach
    void begin() {
        browser.go("/");
    }

    @Test
    void showsANodeThatDiesAndComesBack() {
        browser.see("h1", "3 of 3 nodes agree.");
        assertThat(browser.texts(".node h3")).containsExactly("Node 0", "Node 1", "Node 2");
        int dead = cluster.awaitLeader() == 1 ? 1 : 2;
        cluster.stop(dead);
        browser.see("h1", "2 of 3 nodes agree; node " + dead + " does not answer.");
        browser.see(".events", "node " + dead + " does not answer");
        cluster.start(dead);
        browser.see("h1", "3 of 3 nodes agree.");
        browser.see(".events", "node " + dead + " answers again");
    }

    @Test
    void theNodesCanBeSeenWithoutScrollingOnALaptop() {
        browser.resize(1280, 742);
        browser.see("h1", "3 of 3 nodes agree.");
        browser.see(".plot canvas");
        assertThat(browser.evaluate("[...document.querySelectorAll('.node')]"
                        + ".filter(node => node.getBoundingClientRect().bottom <= innerHeight).length"))
                .isEqualTo(3L);
    }

    @Test
    void leadsToTheOthersWhenItsOwnNodeDies() {
        browser.see("h1", "3 of 3 nodes agree.");
        cluster.stop(0);
        browser.see("h1", "This node does not answer.");
        browser.press("node 1");
        browser.see("h1", "2 of 3 nodes agree; node 0 does not answer.");
        browser.assertNothingViolatedThePolicy();
        cluster.start(0);
        cluster.awaitLeader();
    }

    @Test
    void aButtonStaysWhileFiguresBesideItChange() throws Exception {
        HttpSql http = cluster.http(0);
        http.run("CREATE TABLE IF NOT EXISTS counted(n)");
        browser.see("button[aria-label='Manage node 0']");
        browser.evaluate("(window.pressed = document.querySelector('.node button')) && true");
        String before = browser.texts(".node dl").get(0);
        await().untilAsserted(() -> {
            http.run("INSERT INTO counted VALUES(1)");
            assertThat(browser.texts(".node dl").get(0)).isNotEqualTo(before);
        });
        assertThat(browser.evaluate("pressed.isConnected")).isEqualTo(true);
    }

    @Test
    void letsAnotherNodeLead() {
        int next = (cluster.awaitLeader() + 1) % 3;
        browser.see(".node .leads");
        browser.see("button[aria-label='Manage node " + next + "']").click();
        browser.see(".choices button").click();
        browser.see("dialog", "transfers leadership");
        browser.press("Transfer leadership");
        browser.see(".figures", "node " + next);
        browser.see(".events", "node " + next + " is the leader");
    }

    @Test
    void whateverIsInTheDatabaseStaysText() throws Exception {
        String table = "t " + SCRIPT;
        String quoted = '"' + table + '"';
        cluster.http(0)
                .run(
                        "DROP TABLE IF EXISTS " + quoted,
                        "CREATE TABLE " + quoted + "(\"" + IMAGE.replace("\"", "\"\"") + "\", b)",
                        "INSERT INTO " + quoted + " VALUES('" + SCRIPT.replace("'", "''") + "', '" + RIGHT_TO_LEFT
                                + "')");
        page("tables");
        browser.press(table);
        browser.see(".detail h1", table);
        browser.see(".detail th", IMAGE);
        browser.see(".detail td", SCRIPT);
        browser.see(".detail td", RIGHT_TO_LEFT);
        assertThat(browser.evaluate("getComputedStyle([...document.querySelectorAll('.detail td')]"
                        + ".find(one => one.innerText.startsWith('תפוח'))).direction"))
                .isEqualTo("rtl");
        browser.press("Open in the editor");
        browser.see(".CodeMirror", table);
        browser.pressControlEnter();
        browser.see(".results td", SCRIPT);
        browser.see(".results th", IMAGE);
        assertThat(browser.evaluate("document.title")).isEqualTo("SQL · Lightraft");
    }

    @Test
    void tablesShowLongIntegersAndBlobsAsTheyAre() throws Exception {
        cluster.http(0)
                .run(
                        "DROP TABLE IF EXISTS exact",
                        "CREATE TABLE exact(number, bytes)",
                        "INSERT INTO exact VALUES(9007199254740993, x'00ff10')");
        page("tables/exact");
        browser.see(".detail td.number", "9007199254740993");
        browser.see(".detail td.blob", "x'00ff10'");
    }

    @Test
    void importsAFile(@TempDir Path folder) throws Exception {
        cluster.http(0).run("DROP TABLE IF EXISTS prices");
        page("tables");
        browser.press("Import a file");
        browser.see("#import-file")
                .sendKeys(Files.writeString(folder.resolve("prices.csv"), "a;b\nx;1,234\n")
                        .toString());
        browser.see("dialog button.primary").click();
        browser.see("dialog .problem", "--decimal");
        browser.see("#import-decimal").sendKeys("comma");
        browser.see("dialog button.primary").click();

        browser.see("dialog", "Imported 1 row into prices.");
        browser.see(".detail td.number", "1.234");
        browser.assertNothingViolatedThePolicy();
    }

    private static void startImport(Path file) {
        page("tables");
        browser.press("Import a file");
        browser.see("#import-file").sendKeys(file.toString());
        browser.see("dialog button.primary").click();
    }

    @Test
    void theErrorOfAnImportIsInTheWindow(@TempDir Path folder) throws Exception {
        browser.resize(1280, 600);
        startImport(Files.writeString(folder.resolve("unclear.csv"), "a;b\nx;1,234\n"));
        browser.see("dialog .problem", "--decimal");

        assertThat(browser.evaluate("(box => document.elementFromPoint(box.left + 5, box.bottom - 5)?.className)"
                        + "(document.querySelector('dialog .problem').getBoundingClientRect())"))
                .isEqualTo("problem");
    }

    @Test
    void aCancelledImportImportsNothing(@TempDir Path folder) throws Exception {
        browser.limitUploads(50_000);
        try {
            startImport(Files.writeString(folder.resolve("unwanted.csv"), "name\n" + "plum\n".repeat(1_000_000)));
            browser.press("Cancel");
            browser.see("dialog", "The import was cancelled. Nothing was imported.");
        } finally {
            browser.limitUploads(-1);
        }

        assertThat(cluster.http(0).rows("SELECT 1 FROM sqlite_schema WHERE name = 'unwanted'"))
                .isEmpty();
    }

    @Test
    void aLateCancelTellsWhetherTheRowsHaveArrived(@TempDir Path folder) throws Exception {
        cluster.http(0).run("CREATE TABLE late(name TEXT)");
        try (NcClient holder = cluster.nc(0)) {
            holder.ask("BEGIN IMMEDIATE;");
            holder.ask("CREATE TABLE held(a);");
            startImport(Files.writeString(folder.resolve("late.csv"), "name\nplum\n"));
            browser.press("Cancel");
        }
        browser.see("dialog form:not(.busy)");

        boolean hasArrived = !cluster.http(0).rows("SELECT name FROM late").isEmpty();
        browser.see("dialog", hasArrived ? "It was too late to cancel. Imported 1 row" : "Nothing was imported.");
    }

    @Test
    void aTableShowsItsRowsUnderTheNewNameOfAColumn() throws Exception {
        HttpSql http = cluster.http(0);
        http.run("CREATE TABLE renamed(id INTEGER PRIMARY KEY, colour)", "INSERT INTO renamed VALUES(1, 'red')");
        http.run("PRAGMA watch='renamed'");
        page("tables/renamed");
        browser.see(".changes .live", "Live");

        http.run("ALTER TABLE renamed RENAME colour TO color");
        http.run("INSERT INTO renamed VALUES(2, 'blue')");

        String rows = ".card:has(a[href^='#sql'])";
        browser.see(rows, "2 rows");
        assertThat(browser.texts(rows + " :is(th, td)")).containsExactly("id", "color", "1", "red", "2", "blue");
        browser.see(".detail table.wide", "color");
    }

    @Test
    void sequencesAreListedBesideAnyNumberOfTables() throws Exception {
        HttpSql http = cluster.http(0);
        for (String name : http.rows("SELECT name FROM sqlite_schema WHERE type = 'table'")) {
            http.run("DROP TABLE \"" + name + '"');
        }
        http.run("CREATE TABLE ticket_seq(next_val INTEGER)");
        for (String table : List.of("first", "second", "third")) {
            page("tables");
            browser.see(".sequences", "ticket_seq");
            http.run("CREATE TABLE " + table + "(n)");
        }
    }

    @Test
    void theConsolesOwnQueriesAreNotAmongTheStatements() throws Exception {
        cluster.http(0).run("CREATE TABLE IF NOT EXISTS browsed(n)");
        page("tables/browsed");
        browser.see(".detail", "No rows.");
        browser.see(".changes", "not watched");
        page("sql");
        browser.write("SELECT n AS typed FROM browsed");
        browser.pressControlEnter();
        browser.see(".results", "0 rows");

        await().untilAsserted(() -> assertThat(
                        cluster.http(0).get("/admin/statements").text())
                .contains("AS typed")
                .doesNotContain("pragma_", "typeof(", "PRAGMA watch\""));
    }

    @Test
    void comparesTheNodesThatAnswer() {
        int dead = cluster.awaitLeader() == 1 ? 1 : 2;
        cluster.stop(dead);
        try {
            browser.see("h1", "2 of 3 nodes agree; node " + dead + " does not answer.");
            browser.press("Compare contents");
            browser.see("dialog", "Left out, as it does not answer: node " + dead);
            browser.press("Compare");
            browser.see("dialog", "No difference was found, but node " + dead + " did not answer.");
        } finally {
            cluster.start(dead);
            cluster.awaitLeader();
        }
    }

    @Test
    void aViewWhoseTableIsGoneHidesNothingElse() throws Exception {
        HttpSql http = cluster.http(0);
        http.run(
                "CREATE TABLE IF NOT EXISTS beside(n)",
                "CREATE TABLE gone(n)",
                "CREATE VIEW orphan AS SELECT n FROM gone",
                "DROP TABLE gone");
        try {
            page("tables/orphan");
            browser.see(".detail h1", "orphan");
            browser.see(".detail .problem", "no such table: main.gone");
            browser.press("beside");
            browser.see(".detail", "No rows.");

            browser.evaluate("sessionStorage.removeItem('lightraft.sql')");
            page("sql");
            browser.see(".CodeMirror", "SELECT * FROM"); // the editor still knows a table's name
        } finally {
            http.run("DROP VIEW orphan");
        }
    }

    @Test
    void aMistypedAddressShowsAllTables() throws Exception {
        cluster.http(0).run("CREATE TABLE IF NOT EXISTS one(n)", "CREATE TABLE IF NOT EXISTS another(n)");
        browser.see("h1", "3 of 3 nodes agree.");
        browser.evaluate("location.hash = 'tables/%E0%A4%A'");
        browser.see(".tables .detail h1", " tables");
    }

    @Test
    void tellsWhatWasSlowAndWhy() throws Exception {
        cluster.http(1).run("CREATE TABLE IF NOT EXISTS few(a)", "INSERT INTO few VALUES('secret')");
        cluster.http(1)
                .rows("WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n LIMIT 1000000)"
                        + " SELECT count(*) FROM n, few WHERE a LIKE '%secret%'");
        page("slow");
        String statement = "WITH RECURSIVE n(i) AS (SELECT ? UNION ALL SELECT i + ? FROM n LIMIT ?)"
                + " SELECT count(*) FROM n, few WHERE a LIKE ?";
        browser.see(".statement", statement);
        browser.press(statement);
        browser.see(".plan em.scan", "reads all rows");
    }

    @Test
    void aReaderSeesWhatAReaderMayDo() throws Exception {
        HttpSql http = cluster.http(0);
        String admin = basic("root", "correct horse");
        http.run("CREATE TABLE IF NOT EXISTS seen(n)");
        http.post("/admin/users", "{\"name\":\"root\",\"role\":\"admin\",\"password\":\"correct horse\"}");
        http.post(
                "/admin/users",
                "{\"name\":\"ann\",\"role\":\"read\",\"password\":\"battery stäple\"}",
                "Authorization",
                admin);
        try {
            browser.go("/console/");
            browser.see("#name");
            browser.pressEscape();
            browser.pressEscape(); // no browser lets a page block the second Escape
            browser.see("#name").sendKeys("ann");
            browser.see("#password").sendKeys("wrong");
            browser.see(".login button").click();
            browser.see(".login .problem", "Wrong name or password.");
            browser.see("#password").clear();
            browser.see("#password").sendKeys("battery stäple");
            browser.see(".login button").click();
            browser.see("h1", "3 of 3 nodes agree.");
            assertThat(browser.texts("main button"))
                    .as("what only an admin may do")
                    .isEmpty();

            page("sql");
            browser.write("SELECT count(*) AS all_of_them FROM seen");
            browser.pressControlEnter();
            browser.see(".results", "all_of_them");
            browser.write("INSERT INTO seen VALUES(1)");
            browser.pressControlEnter();
            browser.see(".results", "Error");

            // A new password invalidates the token. After logging in again, the user is back on the same page.
            http.post(
                    "/admin/users",
                    "{\"name\":\"ann\",\"role\":\"read\",\"password\":\"new staple\"}",
                    "Authorization",
                    admin);
            browser.see("#name").sendKeys("ann");
            browser.see("#password").sendKeys("new staple", Keys.ENTER);
            browser.see(".CodeMirror", "INSERT INTO seen");
            await().atMost(LocalCluster.TIMEOUT)
                    .until(() -> http.get("/admin/users", "Authorization", admin)
                            .text()
                            .contains("console-"));
            browser.press("Log out ann");
            browser.see(".login");
            await().atMost(LocalCluster.TIMEOUT)
                    .untilAsserted(() -> assertThat(http.get("/admin/users", "Authorization", admin)
                                    .json()
                                    .at("/users/0/tokens"))
                            .isEmpty());
        } finally {
            http.delete("/admin/users/ann", admin);
            http.delete("/admin/users/root", admin);
        }
    }

    private static String basic(String name, String password) {
        byte[] both = (name + ":" + password).getBytes(StandardCharsets.UTF_8);
        return "Basic " + Base64.getEncoder().encodeToString(both);
    }

    @Test
    void fitsOnATelephone() {
        browser.resize(390, 800);
        for (String name : List.of("cluster", "sql", "tables", "statements", "slow")) {
            page(name);
            browser.see("main h1, main .CodeMirror");
            assertThat(browser.evaluate("document.documentElement.scrollWidth <= innerWidth"))
                    .as(name)
                    .isEqualTo(true);
        }
    }

    /** {@code -Dconsole.picture=docs/console.png} replaces the picture in the README. */
    @Test
    void makesThePictureOfTheReadme() throws Exception {
        cluster.http(0).run("CREATE TABLE IF NOT EXISTS seen_by_readers(id INTEGER)");
        int leader = cluster.awaitLeader();
        int away = leader == 1 ? 2 : 1;
        WriteLoad load = new WriteLoad("seen_by_readers").with(cluster.http(0)).with(cluster.http(0));
        browser.go("/readyz");
        browser.evaluate("sessionStorage.clear()"); // forget the earlier tests
        browser.go("/");
        browser.see("h1", "3 of 3 nodes agree.");
        seconds(6);
        cluster.stop(away);
        browser.see("h1", "node " + away + " does not answer");
        seconds(8);
        cluster.start(away);
        browser.see("h1", "3 of 3 nodes agree.");
        seconds(5);
        int next = 3 - away - leader;
        cluster.http(0).post("/admin/leader", "{\"nodeId\":" + next + "}");
        browser.see(".events", "node " + next + " is the leader");
        seconds(8);
        Path picture = Path.of(System.getProperty("console.picture", "target/console.png"));
        browser.picture(picture);
        load.finish();
        assertThat(Files.size(picture)).isBetween(10_000L, 200_000L);
    }

    /** Lets time pass for the charts to show, if somebody asked for the picture. */
    private static void seconds(int count) {
        if (System.getProperty("console.picture") == null) {
            return;
        }
        await().pollDelay(Duration.ofSeconds(count))
                .atMost(Duration.ofSeconds(2L * count))
                .until(() -> true);
    }
}
