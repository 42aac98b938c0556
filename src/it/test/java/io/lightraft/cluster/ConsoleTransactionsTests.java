package io.lightraft.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests the console's page of transactions in a browser. */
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
            waiting.type("UPDATE stock SET n = n + 1");
            browser.see(".holder", "1 writer is waiting.");

            browser.press("End transaction");
            browser.press("Roll back");

            browser.see(".holder", "No transaction holds it.");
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
