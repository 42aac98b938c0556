package io.lightraft.cluster.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.lightraft.cluster.fixture.ConsoleCluster;
import io.lightraft.cluster.fixture.NcClient;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests the console's page of transactions, and its live view of changes, in a browser. */
@Tag("thorough")
class ConsoleTransactionsTests extends ConsoleCluster {

    private static final String OPEN = "[aria-label='Open transactions']";

    @BeforeEach
    void begin() throws Exception {
        cluster.http(0)
                .run("CREATE TABLE IF NOT EXISTS stock(id INTEGER PRIMARY KEY, n)", "REPLACE INTO stock VALUES(1, 5)");
        page("transactions");
        browser.see(OPEN, "None at the moment.");
    }

    @Test
    void showsTheLockHolderAndEndsIt() throws Exception {
        try (NcClient holder = cluster.nc(1);
                NcClient waiting = cluster.nc(2)) {
            holder.ask("BEGIN");
            holder.ask("UPDATE stock SET n = 'secret'");
            browser.see(".holder", "By anybody from 127.0.0.1 at node 1, idle for");
            browser.see(".holder code", "UPDATE stock SET n = ?");
            browser.see(".holder", "because it writes, and is not concurrent");
            browser.see("[aria-label='Statements that took the write lock']", "UPDATE stock SET n = ?");
            waiting.type("UPDATE stock SET n = n + 1");
            browser.see(".holder", "1 writer is waiting.");

            browser.press("End transaction");
            browser.press("Roll back");

            browser.see(".holder", "No transaction holds it.");
            assertThat(holder.ask("COMMIT")).contains("an operator ended it");
        }
    }

    @Test
    void showsWhoWaitsForARowAndEndsTheBlocker() throws Exception {
        String waits = "[aria-label='Waiting for other transactions']";
        try (NcClient holder = cluster.nc(1);
                NcClient waiting = cluster.nc(2)) {
            holder.ask("BEGIN ISOLATION LEVEL READ COMMITTED");
            holder.ask("SELECT n FROM stock WHERE id = 1 FOR UPDATE");
            waiting.ask("BEGIN ISOLATION LEVEL READ COMMITTED");
            waiting.type("DELETE FROM stock WHERE id = 1");
            browser.see(waits, "row 1 of table stock");
            browser.see(waits, "DELETE FROM stock WHERE id = ?");
            browser.see(waits, "SELECT n FROM stock WHERE id = ? FOR UPDATE");

            browser.press("End blocker");
            browser.press("Roll back");

            browser.see(waits, "None at the moment.");
            assertThat(holder.ask("COMMIT")).contains("an operator ended it");
        }
    }

    @Test
    void theButtonOfARowEndsTheTransactionThatHasMovedIntoIt() throws Exception {
        try (NcClient first = cluster.nc(1);
                NcClient second = cluster.nc(1)) {
            first.ask("BEGIN CONCURRENT");
            first.ask("UPDATE stock SET n = n + 1");
            browser.see(OPEN, "n = n + ?");
            first.ask("COMMIT");
            second.ask("BEGIN CONCURRENT");
            second.ask("UPDATE stock SET n = n - 1");
            browser.see(OPEN, "n = n - ?");

            browser.press("End");
            browser.press("Roll back");

            browser.see(OPEN, "None at the moment.");
            assertThat(second.ask("COMMIT")).contains("an operator ended it");
        }
    }

    @Test
    void theLiveViewAndAnEventSourceFollowATableAcrossARestartOfTheirNode() throws Exception {
        cluster.http(1).run("CREATE TABLE \"my, orders\"(id INTEGER PRIMARY KEY, item, paid)");
        page("tables/my%2C%20orders");
        browser.press("Watch this table");
        browser.press("Watch");
        browser.see(".changes .live", "Live");
        browser.evaluate("Object.assign(new EventSource('../db/changes'), {onopen: () => window.seen ??= [],"
                + " onmessage: event => seen.push(JSON.parse(event.data).op)}).url");
        await().until(() -> browser.evaluate("window.seen") != null);

        cluster.http(1).run("INSERT INTO \"my, orders\" VALUES(9007199254740993, '<b>plum</b>', 0), (2, x'00', NULL)");
        browser.see(".changes ins", "9007199254740993");
        cluster.stop(0);
        cluster.http(cluster.awaitLeader())
                .run("UPDATE \"my, orders\" SET paid = 1.0 WHERE id > 2", "DELETE FROM \"my, orders\" WHERE id = 2");
        cluster.start(0);
        cluster.awaitLeader();

        browser.see(".changes td", "0 → 1.0");
        browser.see(".detail h2", "1 row");
        assertThat(browser.texts(".changes .mark")).containsExactly("delete", "update", "insert", "insert");
        await().untilAsserted(() -> assertThat(browser.evaluate("seen.join()")).isEqualTo("c,c,u,d"));
        browser.press("Stop watching");
        browser.press("Stop");
        browser.see(".changes", "not watched");
    }

    @Test
    void showsConflictsAndFitsOnAPhone() throws Exception {
        browser.resize(390, 800);
        try (NcClient loser = cluster.nc(1)) {
            loser.ask("BEGIN");
            loser.ask("SELECT n FROM stock WHERE id = 1");
            cluster.http(0).run("UPDATE stock SET n = 0");
            loser.ask("UPDATE stock SET n = 4");

            browser.see("[aria-label='Conflicts by statement']", "SELECT n FROM stock WHERE id = ?");
            browser.see(OPEN, "idle for");
            assertThat(browser.evaluate("document.documentElement.scrollWidth <= innerWidth"))
                    .isEqualTo(true);
        }
    }
}
