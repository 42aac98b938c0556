package io.lightraft.sql.transaction;

import io.lightraft.sql.command.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.regex.Pattern;

/** Generates a schema, and statements for it that meet on the same few rows. No answer depends on the query plan. */
final class Workload {

    /** In a template, # is a small number, and {a|b} is one of its alternatives. */
    private static final Pattern CHOICE = Pattern.compile("#|\\{([^}]*)}");

    private static final List<String> TABLES = List.of(
            "CREATE TABLE parent(id INTEGER PRIMARY KEY{| AUTOINCREMENT}, code{| UNIQUE| UNIQUE ON CONFLICT ROLLBACK},"
                    + " n DEFAULT 0 CHECK(n IS NOT 7))",
            "CREATE TABLE child({id INTEGER PRIMARY KEY, |id INTEGER PRIMARY KEY AUTOINCREMENT, |}parent REFERENCES parent"
                    + "{| ON DELETE CASCADE| ON DELETE SET NULL| ON DELETE CASCADE| DEFERRABLE INITIALLY DEFERRED}, n)",
            "CREATE TABLE pair(k PRIMARY KEY, v){| WITHOUT ROWID}",
            "CREATE TABLE audit(id INTEGER PRIMARY KEY{| AUTOINCREMENT}, what)",
            "INSERT INTO parent(code, n) VALUES(1, 0), (2, 0), (3, 1), (4, 2), (5, 3)",
            "INSERT INTO child(parent, n) VALUES(1, 1), (2, 2)",
            "INSERT INTO pair VALUES(1, 0), (2, NULL), (3, '')");

    private static final List<String> EXTRAS = List.of(
            "CREATE UNIQUE INDEX one_child ON child(parent, n)",
            "CREATE TRIGGER logged AFTER INSERT ON parent BEGIN INSERT INTO audit(what) VALUES(new.id); END",
            "CREATE TRIGGER counted AFTER INSERT ON child BEGIN UPDATE parent SET n = n + 1 WHERE id = new.parent; END",
            "CREATE TRIGGER early BEFORE INSERT ON {child|audit} BEGIN INSERT OR REPLACE INTO pair VALUES(9, new.rowid); END",
            "CREATE TRIGGER guard {BEFORE|AFTER} UPDATE ON parent WHEN new.n = 4"
                    + " BEGIN SELECT RAISE({ABORT|FAIL|ROLLBACK}, 'not four'); END",
            "CREATE TRIGGER gone BEFORE DELETE ON pair BEGIN INSERT INTO audit(what) VALUES(old.v); END");

    private static final List<String> READS = List.of(
            "SELECT * FROM parent WHERE id = #",
            "SELECT n FROM parent WHERE code = #",
            "SELECT v FROM pair WHERE k = #",
            "SELECT v FROM pair WHERE k = ?",
            "SELECT rowid, n FROM child WHERE parent = # ORDER BY 1",
            "SELECT count(*) FROM {parent|child|pair|audit}",
            "SELECT EXISTS(SELECT 1 FROM child WHERE n = #)",
            "SELECT last_insert_rowid()",
            "SELECT missing FROM pair");

    private static final List<String> WRITES = List.of(
            "INSERT {||OR ROLLBACK |OR FAIL }INTO parent(code, n) VALUES({#|?|NULL|##}, #){|| RETURNING id}",
            "INSERT INTO parent VALUES({NULL|NULL|#|1#}, ?, 0)",
            "INSERT INTO child(parent, n) VALUES({#|?|last_insert_rowid()}, {#|##})",
            "INSERT INTO audit{ DEFAULT VALUES|(what) VALUES(?)|(what) VALUES((SELECT sum(n) FROM parent))}",
            "INSERT {|OR ROLLBACK |OR REPLACE |OR IGNORE }INTO pair VALUES({#|1#}, {NULL|0|''|#})",
            "INSERT INTO pair VALUES(#, 1) ON CONFLICT DO UPDATE SET v = coalesce(v, 0) + 1{| RETURNING v}",
            "UPDATE {||OR ROLLBACK }parent SET n = {n + 1|n - 1|#} WHERE id = {#|?}{|| RETURNING n}",
            "UPDATE parent SET code = # WHERE id = #",
            "UPDATE pair SET v = {NULL|0|''|0.0|x''|#|(SELECT count(*) FROM child)} WHERE k = #",
            "UPDATE child SET n = n + 10 WHERE parent = #",
            "DELETE FROM {parent|child|audit} WHERE rowid = {#|1#}",
            "DELETE FROM pair WHERE k = #",
            "DELETE FROM audit WHERE id = (SELECT max(id) FROM audit)");

    private static final List<String> RARE_WRITES = List.of(
            "INSERT INTO child(parent, n) VALUES(#, ##), (#, ##)",
            "INSERT INTO audit(what) SELECT id FROM parent ORDER BY id LIMIT 2",
            "REPLACE INTO parent(code) VALUES(#)",
            "INSERT INTO parent(code) VALUES(#) ON CONFLICT DO NOTHING",
            "INSERT INTO missing VALUES(1)",
            "{CREATE INDEX IF NOT EXISTS by_what ON audit(what)|DROP INDEX IF EXISTS by_what}");

    private final Random random;

    Workload(Random random) {
        this.random = random;
    }

    List<String> schema() {
        List<String> schema = new ArrayList<>(TABLES);
        EXTRAS.stream().filter(extra -> random.nextInt(3) == 0).forEach(schema::add);
        return schema.stream().map(this::fill).toList();
    }

    Statement read() {
        return oneOf(READS);
    }

    Statement write() {
        return oneOf(random.nextInt(20) == 0 ? RARE_WRITES : WRITES);
    }

    Statement savepoint() {
        return oneOf(List.of("{SAVEPOINT|SAVEPOINT|ROLLBACK TO|RELEASE} {a|a|b}"));
    }

    private Statement oneOf(List<String> templates) {
        String sql = fill(templates.get(random.nextInt(templates.size())));
        List<Object> values = new ArrayList<>();
        sql.chars().filter(letter -> letter == '?').forEach(parameter -> values.add(1L + random.nextInt(8)));
        return new Statement(sql, values, Map.of());
    }

    private String fill(String template) {
        return CHOICE.matcher(template).replaceAll(choice -> {
            if (choice.group(1) == null) {
                return Integer.toString(1 + random.nextInt(8));
            }
            String[] alternatives = choice.group(1).split("\\|", -1);
            return fill(alternatives[random.nextInt(alternatives.length)]);
        });
    }
}
