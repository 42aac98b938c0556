package io.lightraft.cluster.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.LongRunning;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.openqa.selenium.Keys;

/** Tests in a browser that the database gets the values that were typed into the fields of the console's editor. */
@Tag("thorough")
@LongRunning
class ConsoleParametersTests extends ConsoleEditor {

    @BeforeEach
    void makeATable() throws Exception {
        make("DROP TABLE IF EXISTS item", "CREATE TABLE item(qty INTEGER, code TEXT, price REAL)");
        openTheEditor();
    }

    private static void fill(String parameter, String value) {
        browser.see(".values input[name='" + parameter + "']").sendKeys(Keys.chord(Keys.CONTROL, "a"), value);
    }

    @Test
    void aDownloadHasTheValuesOfTheScreen() throws Exception {
        make("INSERT INTO item(qty) VALUES(3)");
        browser.write("SELECT qty * :pct / 100 AS tax FROM item");
        fill(":pct", "19.0");
        press("Run", "0.57");

        assertThat(download().lines()).containsExactly("tax", "0.57");
    }

    @Test
    void aTextColumnGetsWhatWasTyped() throws Exception {
        List<String> codes = List.of(
                "01067",
                "+491701234567",
                "1.10",
                "12e3",
                "-0",
                "0.00001",
                "19.0",
                "1234567890123456789",
                "12345678901234567890123",
                "0.12345678901234567");
        browser.write("INSERT INTO item(code) VALUES(?)");
        for (String code : codes) {
            fill("?1", code);
            press("Run", "1 row changed");
        }
        assertThat(rows("SELECT code FROM item")).isEqualTo(codes);

        browser.write("UPDATE item SET code = :new WHERE item.code = :old");
        fill(":new", "2.50");
        fill(":old", "01067");
        press("Run", "1 row changed");
        assertThat(rows("SELECT code FROM item LIMIT 1")).containsExactly("2.50");
    }

    @Test
    void aNumericColumnGetsAllDigits() throws Exception {
        browser.write("INSERT INTO item(qty, price) VALUES(:qty, :price)");
        fill(":qty", "1234567890123456789");
        fill(":price", "1.10");
        press("Run", "1 row changed");

        assertThat(rows("SELECT quote(qty), quote(price) FROM item")).containsExactly("1234567890123456789|1.1");
    }

    @Test
    void asksWhetherAValueIsANumberWhereNoColumnTells() throws Exception {
        make("INSERT INTO item(price) VALUES(20)");
        browser.write("SELECT 'found' FROM item GROUP BY code HAVING sum(price) > :least");
        fill(":least", "10.50");
        press("Run", "Choose whether 10.50 is a number or a text");

        browser.see(".values select").sendKeys("number");
        press("Run", "1 row");
    }

    @Test
    void fieldsKeepTheirValuesWhileAnotherStatementIsChosenOrTheirOwnIsEdited() throws Exception {
        browser.write("SELECT ?;\nINSERT INTO item(qty, code) VALUES(?, :code)");
        fill("?1", "5");
        fill(":code", "plum");
        browser.see(".CodeMirror-line").click();
        assertThat(browser.see(".values input").getDomProperty("value")).isEmpty();
        browser.see(".CodeMirror-code > :last-child .CodeMirror-line").click();
        browser.type(" RETURNING qty");

        press("Run", "1 row");

        assertThat(rows("SELECT qty, code FROM item")).containsExactly("5|plum");
    }

    @Test
    void anEmptyFieldIsNotTakenForNull() throws Exception {
        run("INSERT INTO item(qty) VALUES(:qty)", "Enter a value for :qty");
        assertThat(rows("SELECT qty FROM item")).isEmpty();

        fill(":qty", "null");
        press("Run", "1 row changed");
        assertThat(rows("SELECT typeof(qty) FROM item")).containsExactly("null");
    }

    @Test
    void eachQuestionMarkOfAScriptHasItsOwnValueAndANameHasOne() throws Exception {
        browser.write("INSERT INTO item VALUES(?, :code, 1);\nINSERT INTO item VALUES(?, :code, 2);");
        press("Run all", "Enter a value for ?1 of statement 1");
        assertThat(rows("SELECT qty FROM item")).isEmpty();

        fill("?1 of statement 1", "7");
        fill("?1 of statement 2", "8");
        fill(":code", "both");
        press("Run all", "1 row changed");

        assertThat(rows("SELECT qty, code FROM item")).containsExactly("7|both", "8|both");
    }
}
