package io.lightraft.backup.undo;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import io.lightraft.LongRunning;
import io.lightraft.backup.undo.StatementSearch.Match;
import io.lightraft.sql.api.WriteOptions;
import io.lightraft.sql.command.Statement;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests finding statements in the backup, and undoing them on a live node. */
@LongRunning
@Tag("thorough")
class UndoTests {

    private static final String SCHEMA = "SELECT type, name, sql FROM sqlite_schema ORDER BY name";
    private static final String NUMBERS =
            "WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n LIMIT 20000) ";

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

    private void createShop() {
        db.run(
                "CREATE TABLE customer(id INTEGER PRIMARY KEY, name TEXT UNIQUE ON CONFLICT REPLACE)",
                "CREATE TABLE purchase(id INTEGER PRIMARY KEY, customer REFERENCES customer ON DELETE CASCADE)",
                "INSERT INTO customer VALUES(1, 'ann'), (2, 'bob'), (3, 'cy')",
                "INSERT INTO purchase VALUES(10, 1), (20, 2), (30, 3)");
    }

    @Test
    void restoresCascadesAndSkipsReusedKeysWithTheirChildren() throws IOException {
        createShop();
        String script = db.script(db.run("DELETE FROM customer"), Undo.WHOLE_ENTRY);
        db.run("INSERT INTO customer VALUES(1, 'dora'), (9, 'bob')");

        assertThat(db.load(script))
                .satisfiesExactly(
                        line -> assertThat(line).contains("customer (id=1)", "key is now used"),
                        line -> assertThat(line).contains("customer (id=2)", "same \"name\""),
                        line -> assertThat(line).contains("purchase (id=10)", "parent"),
                        line -> assertThat(line).contains("purchase (id=20)", "parent"),
                        line -> assertThat(line).contains("reversed: 2", "skipped: 4"),
                        line -> assertThat(line).startsWith("WARNING: ").contains("4 of 6 rows"));
        assertThat(db.rows("SELECT * FROM customer ORDER BY id")).isEqualTo("1,dora 3,cy 9,bob");
        assertThat(db.rows("SELECT * FROM purchase")).isEqualTo("30,3");
        assertThat(db.load(script)).anyMatch(line -> line.contains("reversed: 0, already as before: 2"));
    }

    @Test
    void keepsRowsThatChangedSinceAndParentsThatAreInUse() throws IOException {
        createShop();
        long wrong = db.run(
                "BEGIN",
                "UPDATE customer SET name = upper(name)",
                "INSERT INTO customer VALUES(4, 'd'), (5, 'e')",
                "COMMIT");
        db.run(
                "UPDATE customer SET name = 'later' WHERE id = 1",
                "DELETE FROM customer WHERE id = 2",
                "INSERT INTO purchase VALUES(40, 4)");

        assertThat(db.undo(wrong))
                .satisfiesExactly(
                        line -> assertThat(line).contains("id=1", "changed since"),
                        line -> assertThat(line).contains("id=2", "deleted since"),
                        line -> assertThat(line).contains("id=4", "rows in purchase"));
        assertThat(db.rows("SELECT * FROM customer ORDER BY id")).isEqualTo("1,later 3,cy 4,d");
        assertThat(db.rows("SELECT id FROM purchase")).isEqualTo("10 30 40");
    }

    @Test
    void restoresOnlyTheColumnsThatTheEntryChangedAndNobodyWroteSince() throws IOException {
        db.run(
                "CREATE TABLE product(id INTEGER PRIMARY KEY, price, stock, version, cost CHECK(cost <= price))",
                "INSERT INTO product VALUES(1, 10, 5, 1, 0), (2, 20, 5, 1, 0), (3, 30, 5, 1, 0), (4, 40, 5, 1, 0)");
        String script = db.script(db.run("UPDATE product SET price = 99, version = 2"), Undo.WHOLE_ENTRY);
        db.run(
                "UPDATE product SET stock = 4",
                "UPDATE product SET version = 3 WHERE id = 2",
                "UPDATE product SET cost = 50 WHERE id = 3",
                "UPDATE product SET price = 40 WHERE id = 4");

        assertThat(db.load(script))
                .satisfiesExactly(
                        line -> assertThat(line).contains("id=2", "version changed since", "other columns"),
                        line -> assertThat(line).contains("id=3", "CHECK"),
                        line -> assertThat(line).contains("reversed: 2", "skipped: 2"),
                        line -> assertThat(line).startsWith("WARNING: "));
        String repaired = "1,10,4,1,0 2,20,4,3,0 3,99,4,2,50 4,40,4,1,0";
        assertThat(db.rows("SELECT * FROM product")).isEqualTo(repaired);
        db.load(script);
        assertThat(db.rows("SELECT * FROM product")).isEqualTo(repaired);
    }

    @Test
    void reversesWhatTriggersDidWithoutFiringThem() throws IOException {
        createShop();
        db.run(
                "CREATE TABLE audit(what)",
                "CREATE TRIGGER gone AFTER DELETE ON customer BEGIN INSERT INTO audit VALUES('-' || old.name); END",
                "CREATE TRIGGER sealed BEFORE DELETE ON audit BEGIN SELECT RAISE(ABORT, 'no'); END");
        long wrong = db.run("DELETE FROM customer WHERE id < 3");
        db.run("CREATE TRIGGER added AFTER INSERT ON customer BEGIN INSERT INTO audit VALUES('+' || new.name); END");
        String schema = db.rows(SCHEMA);

        assertThat(db.undo(wrong)).isEmpty();

        assertThat(db.rows("SELECT count(*) FROM customer UNION ALL SELECT count(*) FROM audit"))
                .isEqualTo("3 0");
        assertThat(db.rows(SCHEMA)).isEqualTo(schema);
    }

    @Test
    void restoresExactValuesInEveryKindOfTable() throws IOException {
        List<String> tables = List.of("keyless", "clustered", "\"odd \"\"name\"", "typed", "nullable");
        db.run(
                "CREATE TABLE keyless(k, v)",
                "CREATE TABLE clustered(k, v COLLATE NOCASE, PRIMARY KEY(k DESC)) WITHOUT ROWID",
                "CREATE TABLE \"odd \"\"name\"(k TEXT PRIMARY KEY, v, rowid AS (typeof(v)), size AS (length(v)) STORED)",
                "CREATE TABLE typed(k INTEGER PRIMARY KEY, v ANY) STRICT",
                "CREATE TABLE nullable(k, v, never PRIMARY KEY)");
        for (String table : tables) {
            db.run("INSERT INTO " + table
                    + "(k, v) SELECT row_number() OVER (), column1 FROM (VALUES (NULL), (1), (1.0), ('1'), ('a'), (0.1 + 0.2),"
                    + " (5e-324), (-0.0), (-9e999), (-9223372036854775808), (x''), (x'00ff'), ('a' || char(0) || 'b'),"
                    + " (char(13, 10) || '.quit' || char(10) || ''';'), (CAST(x'ff' AS TEXT)), ('größe'))");
        }
        String all = String.join(
                        " UNION ALL ",
                        tables.stream()
                                .map(table -> "SELECT k, typeof(v), hex(v), quote(v), atan2(v, -1) FROM " + table)
                                .toList())
                + " ORDER BY 1, 2, 3";
        String original = db.rows(all);
        db.sql.begin();
        tables.forEach(table -> db.run("UPDATE " + table + " SET v = iif(v IS 'a', 'A', 1)"));
        assertThat(db.undo(db.run("COMMIT"))).isEmpty();
        assertThat(db.rows(all)).isEqualTo(original);

        db.sql.begin();
        tables.forEach(table -> db.run("DELETE FROM " + table));
        assertThat(db.undo(db.run("COMMIT"))).isEmpty();
        assertThat(db.rows(all)).isEqualTo(original);
    }

    @Test
    void rowsWithoutKeyComeBackOnceUnderNewRowids() throws IOException {
        db.run("CREATE TABLE event(what)", "INSERT INTO event VALUES('a'), ('a'), (NULL)");
        String script = db.script(db.run("DELETE FROM event"), Undo.WHOLE_ENTRY);
        db.run("INSERT INTO event VALUES('later')");

        assertThat(db.load(script)).singleElement().asString().contains("reversed: 3");
        db.load(script);

        assertThat(db.rows("SELECT rowid, what FROM event")).isEqualTo("1,later 2,a 3,null 4,a");
    }

    @Test
    void respectsPartialAndExpressionIndexesAndSwapsUniqueValues() throws IOException {
        db.run(
                "CREATE TABLE seat(id INTEGER PRIMARY KEY, place UNIQUE, mail, active)",
                "CREATE UNIQUE INDEX mails ON seat(lower(trim(mail, ' ')) DESC) WHERE seat.active -- only those",
                "INSERT INTO seat VALUES(1, 1, 'a', 1), (2, 2, 'b', 1), (3, 3, 'c', 0), (4, 4, 'd', 1)");
        long wrong = db.run(
                "BEGIN",
                "DELETE FROM seat WHERE id > 2",
                "UPDATE seat SET place = -place",
                "UPDATE seat SET place = 3 + place",
                "COMMIT");
        db.run("INSERT INTO seat VALUES(5, 5, 'C', 1), (6, 6, 'D', 1)");

        assertThat(db.undo(wrong)).singleElement().asString().contains("id=4");
        assertThat(db.rows("SELECT id, place FROM seat ORDER BY id")).isEqualTo("1,1 2,2 3,3 5,5 6,6");
    }

    @Test
    void bringsBackADroppedTableWithIndexesTriggersAndSequence() throws IOException {
        db.run(
                "CREATE TABLE ticket(id INTEGER PRIMARY KEY AUTOINCREMENT, title)",
                "CREATE TABLE reply(ticket REFERENCES ticket ON DELETE SET NULL)",
                "INSERT INTO ticket VALUES(1, 'one'), (7, 'seven')",
                "INSERT INTO reply VALUES(1)",
                "DELETE FROM ticket WHERE id = 7",
                "CREATE UNIQUE INDEX titles ON ticket(title)",
                "CREATE TRIGGER opened AFTER INSERT ON ticket BEGIN INSERT INTO reply VALUES(new.id); END");
        String schema = db.rows(SCHEMA);

        assertThat(db.undo(db.run("DROP TABLE ticket"))).isEmpty();

        assertThat(db.rows(SCHEMA)).isEqualTo(schema);
        db.run("INSERT INTO ticket(title) VALUES('next')");
        assertThat(db.rows("SELECT * FROM ticket")).isEqualTo("1,one 8,next");
        assertThat(db.rows("SELECT * FROM reply")).isEqualTo("1 8");
    }

    @Test
    void bringsBackTheOnlyTable() throws IOException {
        db.run("INSERT INTO unrelated VALUES(1)");

        db.load(db.script(db.run("DROP TABLE unrelated"), Undo.WHOLE_ENTRY));

        assertThat(db.rows("SELECT * FROM unrelated")).isEqualTo("1");
    }

    @Test
    void fillsADroppedTableThatWasCreatedAgain() throws IOException {
        long wrong = db.run("CREATE TABLE t(k PRIMARY KEY)", "INSERT INTO t VALUES(1)", "DROP TABLE t");
        db.run("CREATE TABLE t(k PRIMARY KEY)", "INSERT INTO t VALUES(2)");

        assertThat(db.undo(wrong)).isEmpty();
        assertThat(db.rows("SELECT k FROM t ORDER BY k")).isEqualTo("1 2");
    }

    @Test
    void restoresVirtualTables() throws IOException {
        db.run(
                "CREATE TABLE post(id INTEGER PRIMARY KEY, body)",
                "CREATE VIRTUAL TABLE posts USING fts5(body, content='post', content_rowid='id')",
                "CREATE TRIGGER added AFTER INSERT ON post BEGIN INSERT INTO posts(rowid, body) VALUES(new.id, new.body); END",
                "CREATE TRIGGER gone AFTER DELETE ON post BEGIN INSERT INTO posts(posts, rowid, body) VALUES('delete', old.id, old.body); END",
                "CREATE VIRTUAL TABLE note USING fts5(body)",
                "CREATE VIRTUAL TABLE memo USING fts4(body)",
                "CREATE VIRTUAL TABLE box USING rtree(id, low, high, +label)",
                "INSERT INTO post VALUES(1, 'apple')",
                "INSERT INTO note VALUES('apple'), ('pear')",
                "INSERT INTO memo VALUES('apple')",
                "INSERT INTO box VALUES(1, 0.1, 0.2, 'apple')");
        long wrong = db.run(
                "BEGIN",
                "DELETE FROM post",
                "UPDATE note SET body = 'x'",
                "DROP TABLE memo",
                "DELETE FROM box",
                "COMMIT");
        db.run("INSERT INTO post VALUES(2, 'apple')", "UPDATE note SET body = 'later' WHERE rowid = 2");

        assertThat(db.undo(wrong)).singleElement().asString().contains("note (rowid=2)");

        assertThat(db.rows("SELECT rowid FROM posts('apple')")).isEqualTo("1 2");
        assertThat(db.rows("SELECT body FROM note('apple OR later')")).isEqualTo("apple later");
        assertThat(db.rows("SELECT docid FROM memo WHERE memo MATCH 'apple'")).isEqualTo("1");
        assertThat(db.rows("SELECT label FROM box WHERE low < 0.15")).isEqualTo("apple");
        assertThat(db.rows("PRAGMA integrity_check")).isEqualTo("ok");
    }

    @Test
    void followsSchemaChangesInTheBackupAndRefusesNewerOnes() throws IOException {
        createShop();
        long wrong = db.run("DELETE FROM customer");
        String outdated = db.script(wrong, Undo.WHOLE_ENTRY);
        db.run("ALTER TABLE customer ADD COLUMN level NOT NULL DEFAULT basic");

        assertThatThrownBy(() -> db.load(outdated)).hasMessageContaining("schema has changed");
        assertThat(db.rows("SELECT * FROM customer")).isEmpty();
        String script = db.script(wrong, Undo.WHOLE_ENTRY);
        db.run("CREATE TABLE review(customer REFERENCES customer)");
        assertThatThrownBy(() -> db.load(script)).hasMessageContaining("schema has changed");
        db.run("DROP TABLE review", "CREATE TABLE other(a)", "CREATE INDEX levels ON customer(level)");
        db.load(script);
        assertThat(db.rows("SELECT * FROM customer WHERE id = 1")).isEqualTo("1,ann,basic");
    }

    @Test
    void explainsWhatCannotBeUndone() throws IOException {
        createShop();
        long contentless = db.run(
                "CREATE VIRTUAL TABLE words USING fts5(body, content='')",
                "BEGIN",
                "INSERT INTO words(rowid, body) VALUES(1, 'a')",
                "DELETE FROM purchase",
                "COMMIT");
        assertThatThrownBy(() -> db.undo(contentless)).hasMessageContaining("--except words");
        db.load(db.script(contentless, Undo.WHOLE_ENTRY, "words"));
        assertThat(db.rows("SELECT count(*) FROM purchase")).isEqualTo("3");

        long deleted = db.run("DELETE FROM customer");
        long nothing = db.run("DELETE FROM customer");
        long renamed = db.run("ALTER TABLE customer RENAME name TO title");
        assertThatThrownBy(() -> db.undo(deleted)).hasMessageContaining("no longer has column \"name\"");
        assertThatThrownBy(() -> db.undo(nothing)).hasMessageContaining("changed nothing");
        assertThatThrownBy(() -> db.undo(renamed)).hasMessageContaining("ALTER TABLE");
        assertThatThrownBy(() -> db.undo(renamed + 1)).hasMessageContaining("intervalSeconds");
    }

    @Test
    void findsAndUndoesOneStatementOfATransactionOrBatch() throws IOException {
        createShop();
        db.run("BEGIN", "INSERT INTO unrelated VALUES(random())");
        db.sql.run("delete  from\n\"Customer\" WHERE name <> ?", "ann");
        long transaction = db.run("INSERT INTO customer VALUES(4, 'dora')", "COMMIT");
        db.sql.execute(
                List.of(
                        Statement.of("INSERT INTO unrelated VALUES(random())"),
                        Statement.of("DELETE FROM customer WHERE id = 1"),
                        Statement.of("DELETE FROM customer WHERE nonsense")),
                new WriteOptions(false, Duration.ofSeconds(30)));
        long batch = db.lastIndex();
        String unrelated = db.rows("SELECT * FROM unrelated");

        assertThat(db.search("DELETE FROM customer"))
                .extracting(Match::index, Match::effect, Match::number)
                .containsExactly(tuple(transaction, "2 rows", 2), tuple(batch, "1 row", 2), tuple(batch, "failed", 3));
        assertThat(db.search("[ann]")).extracting(Match::index).contains(transaction);
        db.load(db.script(transaction, 2));
        db.load(db.script(batch, 2));

        assertThat(db.rows("SELECT name FROM customer ORDER BY id")).isEqualTo("ann bob cy dora");
        assertThat(db.rows("SELECT * FROM unrelated")).isEqualTo(unrelated);
    }

    @Test
    void findsAndUndoesAnImportAsOneStatement() throws IOException {
        createShop();
        long created = db.importCsv("fresh", "a,b\n1,x\n");
        long imported = db.importCsv("purchase", "id,customer\n40,1\n50,2\n");
        db.run("INSERT INTO purchase VALUES(60, 3)");

        assertThat(db.search("import"))
                .extracting(Match::index, Match::effect, Match::of)
                .containsExactly(tuple(created, "1 row", 1), tuple(imported, "2 rows", 1));
        assertThat(db.search("INSERT INTO purchase")).extracting(Match::index).contains(imported);
        assertThat(db.search("sqlite_schema")).isEmpty();
        db.load(db.script(imported, 1));

        assertThat(db.rows("SELECT id FROM purchase")).isEqualTo("10 20 30 60");
    }

    @Test
    void findsAndUndoesHeavyAndLongWrites() throws IOException {
        db.run("CREATE TABLE t(id INTEGER PRIMARY KEY, v)", NUMBERS + "INSERT INTO t SELECT i, i FROM n");
        long firstAttempt = db.lastIndex() + 1;
        long heavy = db.run("DELETE FROM t WHERE v > 0");
        db.sql.run("INSERT INTO unrelated VALUES(?)", "long".repeat(400_000));
        long inParts = db.lastIndex();

        assertThat(heavy).isGreaterThan(firstAttempt);
        assertThat(db.search("DELETE"))
                .extracting(Match::index, Match::effect)
                .containsExactly(tuple(heavy, "20000 rows"));
        assertThat(db.search("longlong"))
                .extracting(Match::index, Match::effect)
                .containsExactly(tuple(inParts, "1 row"));
        assertThat(db.undo(firstAttempt)).isEmpty();
        assertThat(db.undo(inParts)).isEmpty();
        assertThat(db.rows("SELECT count(*) FROM t UNION ALL SELECT count(*) FROM unrelated"))
                .isEqualTo("20000 0");
    }
}
