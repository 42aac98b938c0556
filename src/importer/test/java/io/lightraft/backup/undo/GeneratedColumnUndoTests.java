package io.lightraft.backup.undo;

import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.Seeds;
import io.lightraft.sql.api.SqlFailure;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Undoes generated wrong UPDATEs among other writes to the same rows. Each value comes back unless it was written since,
 * and the indexes and totals describe exactly the rows that result.
 */
class GeneratedColumnUndoTests {

    private static final int ROUNDS = 4;

    private static final List<String> KEYS = List.of("id INTEGER PRIMARY KEY", "id INT PRIMARY KEY", "id INT UNIQUE");

    private static final List<String> COLUMNS = List.of("price", "stock", "title", "shown", "shelf", "place");

    /** In each {@code #} stands for a small random number. */
    private static final List<String> ASSIGNMENTS = List.of(
            "price = #",
            "price = price * 1.0",
            "price = NULL",
            "stock = stock + 1",
            "stock = #",
            "title = 'word#'",
            "title = upper(title)",
            "shown = NOT shown",
            "shown = 1",
            "shelf = #",
            "place = #");

    private static final String ADD = """
            INSERT INTO partial(rowid, title) SELECT new.rowid, new.title WHERE new.shown;
            INSERT INTO joined(rowid, words) VALUES(new.rowid, new.title || ' s' || new.stock);
            UPDATE totals SET stock = stock + new.stock;""";
    private static final String REMOVE = """
            INSERT INTO partial(partial, rowid, title) SELECT 'delete', old.rowid, old.title WHERE old.shown;
            DELETE FROM joined WHERE rowid = old.rowid;
            UPDATE totals SET stock = stock - old.stock;""";

    @TempDir
    Path directory;

    private Random random;

    static long[] seeds() {
        return Seeds.upTo(20);
    }

    @Tag("thorough")
    @ParameterizedTest
    @MethodSource("seeds")
    void restoresEachValueThatWasNotWrittenSince(long seed) throws IOException {
        random = new Random(seed);
        try (UndoFixture db = new UndoFixture(directory)) {
            db.run(
                    "CREATE TABLE item(" + KEYS.get((int) (seed % KEYS.size()))
                            + ", price, stock INT, title TEXT COLLATE NOCASE, shown,"
                            + " shelf, place, spot AS (shelf * 10 + place) UNIQUE, CHECK(price + stock < 16))",
                    "CREATE VIRTUAL TABLE partial USING fts5(title, content=item)",
                    "CREATE VIRTUAL TABLE joined USING fts5(words)",
                    "CREATE TABLE totals AS SELECT 0 AS stock",
                    "CREATE TRIGGER added AFTER INSERT ON item BEGIN " + ADD + " END",
                    "CREATE TRIGGER removed AFTER DELETE ON item BEGIN " + REMOVE + " END",
                    "CREATE TRIGGER changed AFTER UPDATE ON item BEGIN " + REMOVE + ADD + " END");
            for (int round = 0; round < ROUNDS; round++) {
                undoOneUpdate(db, "seed " + seed + ", round " + round);
            }
        }
    }

    private void undoOneUpdate(UndoFixture db, String where) throws IOException {
        Map<Long, List<Object>> before;
        Map<Long, List<Object>> after;
        String mistake;
        do {
            for (int id = 1; id <= 6; id++) {
                attempt(db, "INSERT INTO item VALUES(" + id + ", #, #, 'word#', # > 4, #, #)");
            }
            before = rows(db);
            mistake = attempt(db, "UPDATE OR IGNORE item SET " + assignments(3));
            after = rows(db);
        } while (after.equals(before));
        long index = db.lastIndex();
        writeLater(db);
        String script = db.script(index, Undo.WHOLE_ENTRY);
        writeLater(db);
        Map<Long, List<Object>> live = rows(db);

        List<String> report = db.load(script);

        String what = where + ", " + mistake + ", " + report;
        Map<Long, List<Object>> repaired = rows(db);
        assertThat(repaired.keySet()).as(what).isEqualTo(live.keySet());
        for (long id : live.keySet()) {
            String rowid = db.rows("SELECT rowid FROM item WHERE id = " + id);
            String line = report.stream()
                    .filter(each -> each.contains("(id=" + id + ")") || each.contains("(rowid=" + rowid + ")"))
                    .collect(Collectors.joining());
            Versions row = new Versions(
                    before.getOrDefault(id, live.get(id)), after.getOrDefault(id, live.get(id)), live.get(id));
            boolean breaksConstraint = line.contains("CHECK") || line.contains("same \"spot\"");
            assertThat(repaired.get(id))
                    .as("row %s, %s", id, what)
                    .isEqualTo(breaksConstraint ? row.live : row.merged());
            if (line.contains("CHECK")) {
                assertThat(((Number) row.merged().get(0)).doubleValue()
                                + (Long) row.merged().get(1))
                        .as(what)
                        .isGreaterThanOrEqualTo(16);
            } else if (!breaksConstraint) {
                assertThat(line.isEmpty())
                        .as("row %s is complete, %s", id, what)
                        .isEqualTo(row.isRepairable());
            }
        }
        assertDerivedDataIsExact(db, what);
    }

    private record Versions(List<Object> before, List<Object> after, List<Object> live) {

        List<Object> merged() {
            List<Object> merged = new ArrayList<>();
            for (int i = 0; i < live.size(); i++) {
                merged.add(Objects.equals(live.get(i), after.get(i)) ? before.get(i) : live.get(i));
            }
            return merged;
        }

        /** Whether every value that the mistake changed ends up as before. */
        boolean isRepairable() {
            for (int i = 0; i < live.size(); i++) {
                if (!Objects.equals(before.get(i), after.get(i)) && !Objects.equals(before.get(i), merged().get(i))) {
                    return false;
                }
            }
            return true;
        }
    }

    private static void assertDerivedDataIsExact(UndoFixture db, String what) {
        for (int word = 1; word <= 9; word++) {
            assertThat(db.rows("SELECT rowid FROM partial('word" + word + "')"))
                    .as(what)
                    .isEqualTo(db.rows("SELECT rowid FROM item WHERE shown AND title = 'word" + word + "' ORDER BY 1"));
        }
        assertThat(db.rows("SELECT rowid, words FROM joined"))
                .as(what)
                .isEqualTo(db.rows("SELECT rowid, title || ' s' || stock FROM item ORDER BY 1"));
        assertThat(db.rows("SELECT stock FROM totals"))
                .as(what)
                .isEqualTo(db.rows("SELECT coalesce(sum(stock), 0) FROM item"));
    }

    private void writeLater(UndoFixture db) {
        for (int left = random.nextInt(7); left > 0; left--) {
            attempt(
                    db,
                    random.nextInt(12) == 0
                            ? "DELETE FROM item WHERE id = #"
                            : "UPDATE item SET " + assignments(2) + " WHERE id IN (#, #)");
        }
    }

    private String assignments(int most) {
        return random.ints(1 + random.nextInt(most), 0, ASSIGNMENTS.size())
                .mapToObj(ASSIGNMENTS::get)
                .collect(Collectors.joining(", "));
    }

    private String attempt(UndoFixture db, String pattern) {
        String sql = Pattern.compile("#").matcher(pattern).replaceAll(match -> "" + (1 + random.nextInt(9)));
        try {
            db.run(sql);
        } catch (SqlFailure e) {
            assertThat(e).hasMessageContaining("constraint");
        }
        return sql;
    }

    private static Map<Long, List<Object>> rows(UndoFixture db) {
        Map<Long, List<Object>> rows = new TreeMap<>();
        db.sql
                .rows("SELECT id, " + String.join(", ", COLUMNS) + " FROM item")
                .forEach(row -> rows.put((Long) row.get(0), row.subList(1, row.size())));
        return rows;
    }
}
