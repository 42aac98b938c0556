package io.lightraft.backup.undo;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.lightraft.LongRunning;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** After an undo, full-text indexes and totals describe exactly the rows that the tables have. */
@LongRunning
class DerivedTablesTests {

    @TempDir
    Path directory;

    private UndoFixture db;

    @BeforeEach
    void open() throws IOException {
        db = new UndoFixture(directory);
    }

    @AfterEach
    void close() {
        db.close();
    }

    /** Creates a table with the index {@code f}, which triggers fill with the rows that meet a condition. */
    private void createIndexed(String key, String index, String condition) {
        boolean hasDeleteCommand = index.matches("fts5.*content.*");
        String remove = hasDeleteCommand
                ? "INSERT INTO f(f, rowid, body) VALUES('delete', old.rowid, old.body)"
                : "DELETE FROM f WHERE rowid = old.rowid";
        String when = condition.isEmpty() ? "" : " WHEN %s." + condition;
        db.run(
                "CREATE TABLE doc(id " + key + ", body, published DEFAULT 1)",
                "CREATE TABLE audit(id)",
                "CREATE VIRTUAL TABLE f USING " + index,
                "CREATE TRIGGER added AFTER INSERT ON doc" + when.formatted("new")
                        + " BEGIN INSERT INTO audit VALUES(new.id); INSERT INTO f(rowid, body) VALUES(new.rowid, new.body); END",
                "CREATE TRIGGER gone BEFORE DELETE ON doc" + when.formatted("old") + " BEGIN " + remove + "; END",
                "INSERT INTO doc(id, body) VALUES(1, 'apple'), (2, 'pear')");
    }

    private String search(String word) {
        return db.rows(
                "SELECT doc.id FROM f LEFT JOIN doc ON doc.rowid = f.rowid WHERE f MATCH '" + word + "' ORDER BY 1");
    }

    @Tag("thorough")
    @ParameterizedTest
    @ValueSource(
            strings = {
                "fts5(body)",
                "fts5(body, content=doc)",
                "fts5(body, content='')",
                "fts4(body)",
                "fts4(body, content=doc)"
            })
    void anIndexFollowsSkippedRowsAndNewRowidsAndLeavesOutDrafts(String index) throws IOException {
        createIndexed("INT PRIMARY KEY", index, "published");
        long wrong = db.run("DELETE FROM doc");
        db.run("INSERT INTO doc VALUES(3, 'draft', 0), (4, 'plum', 1), (2, 'later', 1)");

        assertThat(db.undo(wrong)).singleElement().asString().contains("doc (id=2)");

        assertThat(search("apple")).isEqualTo("1");
        assertThat(search("plum OR later")).isEqualTo("2 4");
        assertThat(search("pear OR draft")).isEmpty();
        assertThat(db.rows("SELECT id FROM audit")).isEqualTo("1 2 4 2");
    }

    @Tag("thorough")
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            INT PRIMARY KEY     | fts5(body)
            INT PRIMARY KEY     | fts5(body, content=doc)
            INT UNIQUE          | fts4(body)
            INTEGER PRIMARY KEY | fts5(body)
            INTEGER PRIMARY KEY | fts5(body, content=doc)
            """)
    void aReplacedRowGetsItsRowidBackAndIsFoundAgain(String key, String index) throws IOException {
        createIndexed(key, index, "");

        assertThat(db.undo(db.run("REPLACE INTO doc VALUES(1, 'oops', 1), (2, 'pear', 1)")))
                .isEmpty();

        assertThat(db.rows("SELECT rowid, body FROM doc")).isEqualTo("1,apple 2,pear");
        assertThat(search("apple OR pear")).isEqualTo("1 2");
        assertThat(search("oops")).isEmpty();
        db.run(
                index.startsWith("fts5")
                        ? "INSERT INTO f(f, rank) VALUES('integrity-check', 1)"
                        : "INSERT INTO f(f) VALUES('integrity-check')");
    }

    @Test
    void anIndexThatTheApplicationFillsIsRebuiltOnlyIfItHasAllRows() throws IOException {
        db.run(
                "CREATE TABLE doc(id INTEGER PRIMARY KEY, body)",
                "CREATE VIRTUAL TABLE f USING fts5(body, content=doc)",
                "INSERT INTO doc VALUES(1, 'apple')",
                "INSERT INTO f(f) VALUES('rebuild')");
        String[] deletion = {"BEGIN", "DELETE FROM f WHERE rowid = 1", "DELETE FROM doc WHERE id = 1", "COMMIT"};
        String script = db.script(db.run(deletion), Undo.WHOLE_ENTRY);
        db.load(script);
        assertThat(search("apple")).isEqualTo("1");

        db.run("INSERT INTO doc VALUES(2, 'draft')");
        long withDraft = db.run(deletion);

        assertThatThrownBy(() -> db.load(script)).hasMessageContaining("--except f");
        assertThatThrownBy(() -> db.undo(withDraft)).hasMessageContaining("--except f");
        assertThat(search("draft")).isEmpty();
    }

    @Test
    void anIndexThatIsNewerThanTheEntryGetsTheRestoredRows() throws IOException {
        long wrong = db.run(
                "CREATE TABLE doc(id INTEGER PRIMARY KEY, body)",
                "INSERT INTO doc VALUES(1, 'apple')",
                "DELETE FROM doc");
        db.run(
                "CREATE VIRTUAL TABLE f USING fts5(body)",
                "CREATE TRIGGER begin AFTER INSERT ON doc BEGIN INSERT INTO f(rowid, body) VALUES(new.id, new.body); END");

        assertThat(db.undo(wrong)).isEmpty();

        assertThat(search("apple")).isEqualTo("1");
    }

    @Test
    void aTotalThatTheEntryLeftAloneFollowsARowThatCountsByNow() throws IOException {
        db.run(
                "CREATE TABLE product(id INTEGER PRIMARY KEY, price, stock)",
                "CREATE TABLE worth AS SELECT 0 AS total",
                "CREATE TRIGGER changed AFTER UPDATE ON product BEGIN"
                        + " UPDATE worth SET total = total - old.price * old.stock + new.price * new.stock; END",
                "INSERT INTO product VALUES(1, 10, 0)");
        long wrong = db.run("UPDATE product SET price = 1");
        db.run("UPDATE product SET stock = 5");

        assertThat(db.undo(wrong)).isEmpty();

        assertThat(db.rows("SELECT total FROM worth")).isEqualTo("50");
    }

    /** Each case has the statements that are run after the entry, and the table to warn of. */
    @Tag("thorough")
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            CREATE TRIGGER newer AFTER INSERT ON line BEGIN UPDATE invoice SET lines = lines + 1; END | invoice
            CREATE TRIGGER newer AFTER INSERT ON line BEGIN UPDATE line SET share = 1; END            | line
            CREATE TABLE days(n) & CREATE TRIGGER newer AFTER INSERT ON line BEGIN REPLACE INTO days VALUES(1); END | days
            CREATE TABLE sales(n) & CREATE TRIGGER newer AFTER UPDATE ON invoice BEGIN UPDATE sales SET n = 1; END  | sales
            DROP TRIGGER added & CREATE TRIGGER added AFTER INSERT ON line BEGIN UPDATE invoice SET total = 1; END  | invoice
            """)
    void aTableThatANewerTriggerWritesIsWarnedOf(String later, String table) throws IOException {
        long wrong = deleteLinesOfATotal();
        db.run(later.split(" & "));

        String script = db.script(wrong, Undo.WHOLE_ENTRY);

        String warning = "WARNING: table " + table + " may be out of date";
        assertThat(script).contains("-- " + warning);
        assertThat(db.load(script)).anyMatch(line -> line.startsWith(warning));
    }

    @Test
    void newerTriggersThatDoNotMatterAreNotWarnedOf() throws IOException {
        long wrong = deleteLinesOfATotal();
        db.run(
                "CREATE TABLE audit(id)",
                "CREATE TRIGGER audited AFTER INSERT ON line BEGIN INSERT INTO audit VALUES(new.id); END",
                "CREATE TRIGGER checked BEFORE INSERT ON line WHEN new.amount < 0 BEGIN SELECT raise(ABORT, 'negative'); END",
                "CREATE TRIGGER elsewhere AFTER INSERT ON unrelated BEGIN UPDATE unrelated SET a = 1; END");

        assertThat(db.load(db.script(wrong, Undo.WHOLE_ENTRY, "audit"))).noneMatch(line -> line.startsWith("WARNING"));

        assertThat(db.rows("SELECT total FROM invoice")).isEqualTo("21");
    }

    @Test
    void aTotalInTheSameRowIsComputedFromOldAndNewValues() throws IOException {
        long wrong = zeroThePriceOfALine("total = new.price * new.amount");
        db.run("UPDATE line SET amount = 3 WHERE id = 1");

        assertThat(db.undo(wrong)).noneMatch(line -> line.startsWith("WARNING"));

        assertThat(db.rows("SELECT group_concat(total) FROM line")).isEqualTo("30,8");
        assertThat(db.rows("SELECT total FROM invoice")).isEqualTo("38");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "total = total + new.price * new.amount - old.price * old.amount",
                "total = new.price * new.amount, version = version + 1"
            })
    void aTotalThatCannotBeComputedAgainIsWarnedOfIfItsRowWasWrittenSince(String assignment) throws IOException {
        String script = db.script(zeroThePriceOfALine(assignment), Undo.WHOLE_ENTRY);
        db.run("UPDATE line SET amount = 3 WHERE id = 1");

        assertThat(db.load(script)).anyMatch(line -> line.startsWith("WARNING: table line may be out of date"));
    }

    @Tag("thorough")
    @Test
    void aCounterInARowThatWasNotWrittenSinceComesBackWithoutAWarning() throws IOException {
        long wrong = zeroThePriceOfALine("version = version + 1");

        assertThat(db.undo(wrong)).noneMatch(line -> line.startsWith("WARNING"));

        assertThat(db.rows("SELECT max(version) FROM line")).isEqualTo("0");
    }

    private long zeroThePriceOfALine(String assignment) {
        return db.run(
                "CREATE TABLE line(id INTEGER PRIMARY KEY, price, amount, total, version)",
                "INSERT INTO line VALUES(1, 10, 1, 10, 0), (2, 4, 2, 8, 0)",
                "CREATE TABLE invoice AS SELECT 18 AS total",
                "CREATE TRIGGER own AFTER UPDATE OF price, amount ON line BEGIN UPDATE line SET " + assignment
                        + " WHERE id = new.id; END",
                "CREATE TRIGGER sum AFTER UPDATE OF total ON line BEGIN"
                        + " UPDATE invoice SET total = total + new.total - old.total; END",
                "UPDATE line SET price = 0");
    }

    private long deleteLinesOfATotal() {
        return db.run(
                "CREATE TABLE invoice(id INTEGER PRIMARY KEY, total, lines)",
                "CREATE TABLE line(id INTEGER PRIMARY KEY, amount, share)",
                "CREATE TRIGGER added AFTER INSERT ON line BEGIN UPDATE invoice SET total = total + new.amount; END",
                "CREATE TRIGGER gone AFTER DELETE ON line BEGIN UPDATE invoice SET total = total - old.amount; END",
                "INSERT INTO invoice VALUES(1, 0, 0)",
                "INSERT INTO line(amount) VALUES(1), (20)",
                "DELETE FROM line");
    }

    @Test
    void aTotalCountsTheRestoredRowsAndLaterOnesButNotTheSkipped() throws IOException {
        db.run(
                "CREATE TABLE invoice(id INTEGER PRIMARY KEY, total)",
                "CREATE TABLE line(id INTEGER PRIMARY KEY, invoice REFERENCES invoice, amount)",
                "CREATE TRIGGER added AFTER INSERT ON line BEGIN UPDATE invoice SET total = total + new.amount WHERE id = new.invoice; END",
                "CREATE TRIGGER gone AFTER DELETE ON line BEGIN UPDATE invoice SET total = total - old.amount WHERE id = old.invoice; END",
                "INSERT INTO invoice VALUES(1, 0)",
                "INSERT INTO line VALUES(1, 1, 1), (2, 1, 20)");
        long wrong = db.run("DELETE FROM line");
        db.run("INSERT INTO line VALUES(1, 1, 300)");

        assertThat(db.undo(wrong)).singleElement().asString().contains("line (id=1)");

        assertThat(db.rows("SELECT total FROM invoice")).isEqualTo("320");
    }

    @Test
    void aTriggerMayBeNamedBegin() throws IOException {
        db.run(
                "CREATE TABLE doc(id INTEGER PRIMARY KEY, body)",
                "CREATE VIRTUAL TABLE f USING fts5(body, content='')",
                "CREATE TRIGGER added AFTER INSERT ON doc"
                        + " BEGIN INSERT INTO f(rowid, body) VALUES(new.id, new.body); END",
                "CREATE TRIGGER begin DELETE ON doc"
                        + " BEGIN INSERT INTO f(f, rowid, body) VALUES('delete', old.id, old.body); END");

        assertThat(db.undo(db.run("INSERT INTO doc VALUES(1, 'apple')"))).isEmpty();

        assertThat(db.rows("SELECT rowid FROM f('apple')")).isEmpty();
    }
}
