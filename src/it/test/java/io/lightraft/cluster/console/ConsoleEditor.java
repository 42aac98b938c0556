package io.lightraft.cluster.console;

import static org.awaitility.Awaitility.await;

import io.lightraft.cluster.fixture.ConsoleCluster;
import io.lightraft.cluster.fixture.LocalCluster;
import java.util.List;
import java.util.Objects;

/** What the tests of the console's SQL editor do with it. */
abstract class ConsoleEditor extends ConsoleCluster {

    static final String NUMBERS = "WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n LIMIT %d)";

    /** Opens it as in a new tab. */
    static void openTheEditor() {
        browser.go("/readyz");
        browser.evaluate("sessionStorage.clear()");
        browser.go("/console/#sql");
        browser.see(".CodeMirror", "SELECT"); // the example comes last
    }

    static void run(String sql) {
        browser.write(sql);
        forgetResults();
        browser.pressControlEnter();
    }

    static void run(String sql, String answer) {
        run(sql);
        seeAnswer(answer);
    }

    static void press(String button, String answer) {
        forgetResults();
        browser.press(button);
        seeAnswer(answer);
    }

    private static void seeAnswer(String answer) {
        browser.see(".results", answer);
        browser.see("button.primary:enabled");
    }

    /** Or an old answer could match. */
    private static void forgetResults() {
        browser.evaluate("document.querySelector('.results').replaceChildren()");
    }

    /** Presses Download, and returns the file's text. */
    static String download() {
        browser.evaluate("void (URL.createObjectURL = blob => (blob.text().then(text => { window.saved = text }), ''),"
                + " HTMLAnchorElement.prototype.click = function () { delete HTMLAnchorElement.prototype.click })");
        browser.press("Download");
        return await().atMost(LocalCluster.TIMEOUT)
                .until(() -> (String) browser.evaluate("window.saved"), Objects::nonNull);
    }

    static void make(String... statements) throws Exception {
        cluster.http(0).run(statements);
    }

    static List<String> rows(String query) throws Exception {
        return cluster.http(1).rows(query);
    }
}
