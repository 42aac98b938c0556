package io.lightraft.cluster.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.lightraft.LongRunning;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests in a browser that a tab of the console is one session: its settings, its transaction and its dialect. */
@Tag("thorough")
@LongRunning
class ConsoleSessionTests extends ConsoleEditor {

    private static final String DIALECT = "select[aria-label=Dialect]";
    private static final String ENDLESS = NUMBERS.formatted(5_000_000_000L) + " SELECT count(*) FROM n";

    @BeforeEach
    void makeTables() throws Exception {
        make(
                "DROP TABLE IF EXISTS offer",
                "DROP TABLE IF EXISTS offer_id_seq",
                "DROP TABLE IF EXISTS child",
                "DROP TABLE IF EXISTS parent",
                "CREATE TABLE parent(id INTEGER PRIMARY KEY)",
                "CREATE TABLE child(parent REFERENCES parent ON DELETE CASCADE)",
                "INSERT INTO parent VALUES(1)",
                "INSERT INTO child VALUES(1)");
        openTheEditor();
    }

    private static void seeNoTransaction() {
        await().untilAsserted(() -> assertThat(browser.texts(".open")).containsExactly(""));
    }

    private static void switchTo(String dialect) {
        browser.see(DIALECT + ":enabled").sendKeys(dialect);
        browser.see(DIALECT + ":enabled");
    }

    @Test
    void aPragmaHoldsForLaterRuns() throws Exception {
        run("PRAGMA foreign_keys=OFF", "Done");
        run("SELECT wrong", "Error");
        run(NUMBERS.formatted(5_000_000_000L) + " SELECT i FROM n", "1,000 rows, and more");
        run("DELETE FROM parent WHERE id = 1", "1 row changed");

        assertThat(rows("SELECT parent FROM child")).containsExactly("1");
    }

    @Test
    void aDownloadRunsInTheSession() {
        run("PRAGMA case_sensitive_like=ON", "Done");
        run("SELECT 'a' LIKE 'A' AS alike", "1 row");

        assertThat(download().lines()).containsExactly("alike", "0");
        run("SELECT iif('a' LIKE 'A', 'lost', 'still' || ' set')", "still set");
    }

    @Test
    void tellsWhenSettingsAreLost() throws Exception {
        run("PRAGMA foreign_keys=OFF", "Done");
        run(ENDLESS);
        press("Cancel", "its settings are reset");

        run("PRAGMA foreign_keys=OFF", "Done");
        restartTheNode();
        run("DELETE FROM parent WHERE id = 1", "its settings are reset");
        assertThat(rows("SELECT id FROM parent")).containsExactly("1");
    }

    @Test
    void aSessionWithoutSettingsIsReplacedWithoutAnError() {
        run("SELECT 1", "1 row");
        restartTheNode();
        run("INSERT INTO parent VALUES(2)", "1 row changed");
    }

    private static void restartTheNode() {
        cluster.stop(0);
        cluster.start(0);
        cluster.awaitLeader();
    }

    @Test
    void aScriptThatFailsInItsTransactionIsRolledBackAndSaysSo() throws Exception {
        browser.write("INSERT INTO parent VALUES(2); BEGIN; INSERT INTO parent VALUES(3); wrong; COMMIT;");
        press("Run all", "The transaction was rolled back.");

        assertThat(browser.texts(".done span"))
                .containsExactly("1 row changed", "Done, rolled back", "1 row changed, rolled back");
        seeNoTransaction();
        assertThat(rows("SELECT id FROM parent")).containsExactly("1", "2");
    }

    @Test
    void anErrorLeavesTheTransactionOfAnEarlierRunOpen() throws Exception {
        run("BEGIN", "Done");
        browser.see(".open", "In a transaction");
        run("INSERT INTO parent VALUES(2)", "1 row changed");
        run("wrong", "The transaction is still open.");
        run("COMMIT", "Done");

        seeNoTransaction();
        assertThat(rows("SELECT id FROM parent")).containsExactly("1", "2");
    }

    @Test
    void aSavepointIsATransactionToo() throws Exception {
        run("SAVEPOINT here", "Done");
        browser.see(".open", "In a transaction");
        run("INSERT INTO parent VALUES(2)", "1 row changed");
        run("ROLLBACK TO here", "Done");
        run("INSERT INTO parent VALUES(3)", "1 row changed");
        run("RELEASE here", "Done");

        seeNoTransaction();
        assertThat(rows("SELECT id FROM parent")).containsExactly("1", "3");
    }

    @Test
    void whoReadsManyRowsStaysInTheTransaction() throws Exception {
        run("BEGIN", "Done");
        run("INSERT INTO parent VALUES(2)", "1 row changed");
        run(NUMBERS.formatted(3000) + " SELECT i FROM n", "1,000 rows, and more");
        run("COMMIT", "Done");

        assertThat(rows("SELECT id FROM parent")).containsExactly("1", "2");
    }

    @Test
    void whoCancelsAStatementIsToldWhatBecameOfTheTransaction() throws Exception {
        run("BEGIN", "Done");
        run("INSERT INTO parent VALUES(2)", "1 row changed");
        run(ENDLESS);
        press("Cancel", "The transaction was rolled back");
        run("INSERT INTO parent VALUES(3)", "1 row changed");

        assertThat(rows("SELECT id FROM parent")).containsExactly("1", "3");
    }

    @Test
    void aPlanSeesTheOpenTransaction() throws Exception {
        run("BEGIN", "Done");
        run("CREATE INDEX by_parent ON child(parent)", "Done");
        browser.write("DELETE FROM child WHERE parent = :id");
        press("Plan", "by_parent");
        run("ROLLBACK", "Done");

        assertThat(rows("SELECT parent FROM child")).containsExactly("1");
    }

    @Test
    void theSwitchChoosesPostgresqlWhoseTablesMakeItTheDefault() throws Exception {
        browser.see(DIALECT + " option:checked", "SQLite");
        browser.see(".zone", "UTC");

        switchTo("PostgreSQL");
        browser.write("""
                CREATE TABLE offer(id serial PRIMARY KEY, price numeric(8, 2), note text); /* a /* nested; */ one; */
                INSERT INTO offer(price, note) VALUES ('19.899'::numeric, $$a; 'b$$ || E'\\'; :c');
                SELECT price, note FROM offer WHERE note ILIKE 'A%' AND '{"k": 1}'::jsonb ? 'k';""");
        press("Run all", "19.90");
        browser.see(".results td", "a; 'b'; :c");
        assertThat(download()).contains("19.90");

        openTheEditor();
        browser.see(DIALECT + " option:checked", "PostgreSQL 15");
        run("SET TIME ZONE 'Asia/Kolkata'", "Done");
        browser.see(".zone", "Asia/Kolkata");
        browser.write("SELECT * FROM offer WHERE id = 1");
        press("Plan", "SEARCH offer");
        run("SELECT nmae FROM offer", "Error");
        browser.see(".wrong", "nmae");
        browser.write("BEGIN; DELETE FROM offer WHERE id = 1; SELECT 1 / 0; COMMIT");
        press("Run all", "The transaction was rolled back.");
        assertThat(rows("SELECT price FROM offer")).containsExactly("19.9");

        switchTo("SQLite");
        run("SELECT typeof(price) FROM offer", "real");
    }

    @Test
    void aDumpRunsInSqlitesSqlWhateverTheSwitchSays() throws Exception {
        switchTo("PostgreSQL");
        browser.write("""
                PRAGMA foreign_keys=OFF;
                BEGIN TRANSACTION;
                CREATE TABLE loose([it's], b REFERENCES parent);
                INSERT INTO loose VALUES(x'00ff', 7);
                COMMIT;
                SELECT b::text || $$;!$$ FROM loose;
                DROP TABLE loose;""");

        press("Run all", "7;!");

        browser.see(DIALECT + " option:checked", "PostgreSQL 15");
        switchTo("SQLite");
    }

    @Test
    void postgresqlGetsTheValuesAsTheyWereTyped() throws Exception {
        switchTo("PostgreSQL");
        run("CREATE TABLE offer(zip text, price numeric(8, 2), starts date)", "Done");
        browser.write("INSERT INTO offer VALUES ($1, $2, $3::date)");
        browser.see("input[name='$1']").sendKeys("01067");
        browser.see("input[name='$2']").sendKeys("39.6627");
        browser.see("input[name='$3']").sendKeys("2026-02-01");
        press("Run", "1 row changed");

        assertThat(rows("SELECT zip, price, starts || '' FROM offer")).containsExactly("01067|39.66|2026-02-01");

        make("INSERT INTO offer(zip) VALUES('10115')");
        browser.write("SELECT price FROM offer WHERE zip = $1; SELECT zip FROM offer WHERE zip = $1");
        press("Run all", "Enter a value for $1 of statement 1");
        browser.see("input[name='$1 of statement 1']").sendKeys("01067");
        browser.see("input[name='$1 of statement 2']").sendKeys("10115");
        press("Run all", "1 row");
        assertThat(browser.texts(".results td")).containsExactly("39.66", "10115");
    }
}
