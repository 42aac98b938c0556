package io.lightraft.backup.undo;

import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.Seeds;
import io.lightraft.sql.api.SqlFailure;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Undoes generated wrong statements among other writes: every later write stays, and old rows are back or listed. */
class GeneratedUndoTests {

    private static final int ROUNDS = 4;

    /** In each {@code #} stands for a small random number, so that keys collide often. */
    private static final List<String> WRITES = List.of(
            "INSERT INTO team VALUES(#, 'n#', NULL)",
            "INSERT INTO team VALUES(#, 'N#', (SELECT id FROM team WHERE id >= #))",
            "INSERT INTO member SELECT 'm#', id, #.5 FROM team WHERE id >= # LIMIT 1",
            "INSERT INTO member VALUES('m#', NULL, #)",
            "INSERT INTO badge SELECT code, #, x'00' FROM member WHERE code >= 'm#' LIMIT 2",
            "UPDATE team SET name = 'n#' WHERE id = #",
            "UPDATE member SET score = # WHERE code = 'm#'",
            "UPDATE badge SET data = randomblob(2) WHERE level = #",
            "DELETE FROM badge WHERE level = #",
            "DELETE FROM team WHERE id = #");

    private static final List<String> MISTAKES = List.of(
            "DELETE FROM team",
            "DELETE FROM team WHERE id > #",
            "DELETE FROM member WHERE score < #",
            "UPDATE OR IGNORE team SET name = 'n' || (substr(name, 2) + 1)",
            "UPDATE OR REPLACE member SET code = 'm#' WHERE score > #",
            "UPDATE OR IGNORE team SET id = id + #",
            "UPDATE member SET team = (SELECT max(id) FROM team), score = score * 1.1",
            "UPDATE OR IGNORE member SET code = 'm' || (substr(code, 2) + 1)",
            "REPLACE INTO member SELECT 'm' || id, id, # FROM team",
            "INSERT OR IGNORE INTO team SELECT id + #, name || 'x', id FROM team");

    /** Each row, under the name that the script's report gives it. */
    private static final String ROWS = """
            SELECT 'team (id=' || id || ')', quote(name) || ' ' || quote(parent) FROM team
            UNION ALL SELECT 'member (code=' || quote(code) || ')', quote(team) || ' ' || quote(score) FROM member
            UNION ALL SELECT 'badge (member=' || quote(member) || ', level=' || level || ')', hex(data) FROM badge
            UNION ALL SELECT 'audit (id=' || id || ')', what FROM audit""";

    @TempDir
    Path directory;

    static long[] seeds() {
        return Seeds.upTo(50);
    }

    @Tag("thorough")
    @ParameterizedTest
    @MethodSource("seeds")
    void keepsLaterWritesAndRestoresOrListsOldRows(long seed) throws IOException {
        Random random = new Random(seed);
        try (UndoFixture db = new UndoFixture(directory)) {
            db.run(
                    "CREATE TABLE team(id INTEGER PRIMARY KEY, name UNIQUE COLLATE NOCASE, parent REFERENCES team ON DELETE SET NULL ON UPDATE CASCADE)",
                    "CREATE TABLE member(code TEXT PRIMARY KEY, team REFERENCES team ON DELETE CASCADE ON UPDATE CASCADE, score)",
                    "CREATE TABLE badge(member REFERENCES member ON DELETE CASCADE ON UPDATE CASCADE, level, data, PRIMARY KEY(member, level)) WITHOUT ROWID",
                    "CREATE TABLE audit(id INTEGER PRIMARY KEY AUTOINCREMENT, what)",
                    "CREATE TRIGGER joined AFTER INSERT ON member BEGIN INSERT INTO audit(what) VALUES('+' || new.code); END",
                    "CREATE TRIGGER gone AFTER DELETE ON member BEGIN INSERT INTO audit(what) VALUES('-' || old.code); END");
            for (int round = 0; round < ROUNDS; round++) {
                undoOneMistake(db, random, "seed " + seed + ", round " + round);
            }
        }
    }

    /** SQLite leaves an orphan if UPDATE OR REPLACE deletes the parent of its row. In a trigger, that isn't refused. */
    @Tag("thorough")
    @Test
    void aRowThatTheMistakeHasMadeAnOrphanIsRestoredWithoutItsParent() throws IOException {
        try (UndoFixture db = new UndoFixture(directory)) {
            long mistake = db.run(
                    "CREATE TABLE team(id INTEGER PRIMARY KEY, name UNIQUE, parent REFERENCES team ON DELETE SET NULL)",
                    "INSERT INTO team VALUES(1, 'old', NULL), (2, 'young', 1)",
                    "CREATE VIEW names AS SELECT name FROM team",
                    "CREATE TRIGGER one INSTEAD OF INSERT ON names BEGIN UPDATE OR REPLACE team SET name = new.name; END",
                    "INSERT INTO names VALUES('same')");
            db.run("INSERT INTO team VALUES(3, 'old', NULL)");
            assertThat(db.rows("SELECT * FROM team ORDER BY id")).isEqualTo("2,same,1 3,old,null");

            assertThat(db.undo(mistake)).singleElement().asString().startsWith("skipped team (id=1)");

            assertThat(db.rows("SELECT * FROM team ORDER BY id")).isEqualTo("2,young,1 3,old,null");
        }
    }

    private static void undoOneMistake(UndoFixture db, Random random, String where) throws IOException {
        Map<String, String> before;
        Map<String, String> after;
        String mistake;
        do {
            write(db, random, 30);
            before = rows(db);
            mistake = attempt(db, random, MISTAKES);
            after = rows(db);
        } while (after.equals(before));
        long index = db.lastIndex();
        int laterWrites = random.nextInt(12);
        write(db, random, laterWrites);
        String script = db.script(index, Undo.WHOLE_ENTRY);
        write(db, random, laterWrites);
        Map<String, String> live = rows(db);

        List<String> report = db.load(script);

        Map<String, String> repaired = rows(db);
        Set<String> keys = new HashSet<>();
        List.of(before, after, live, repaired).forEach(state -> keys.addAll(state.keySet()));
        for (String key : keys) {
            boolean isAffected = !Objects.equals(before.get(key), after.get(key));
            boolean isWrittenLater = !Objects.equals(after.get(key), live.get(key));
            boolean isListed = report.stream().anyMatch(line -> line.contains(" " + key + ":"));
            String what = where + ", " + mistake + ", " + key + ", " + report;
            boolean isUpdatedTwice = isAffected
                    && isWrittenLater
                    && Stream.of(before, after, live).allMatch(state -> state.containsKey(key));
            if (isUpdatedTwice) {
                assertMerged(before.get(key), after.get(key), live.get(key), repaired.get(key), isListed, what);
                continue;
            }
            if (!isAffected || isWrittenLater || isListed) {
                assertThat(repaired.get(key)).as("kept: %s", what).isEqualTo(live.get(key));
            }
            if (isAffected && !isListed) {
                assertThat(repaired.get(key)).as("restored: %s", what).isEqualTo(before.get(key));
            }
        }
        if (live.equals(after)) {
            assertThat(repaired).as(where).isEqualTo(before);
        }
        assertThat(db.sql.rows("PRAGMA foreign_key_check"))
                .as("%s, %s", where, mistake)
                .isEmpty();
    }

    /** Values written since must stay. The others are back, unless the row is listed. */
    private static void assertMerged(
            String before, String after, String live, String repaired, boolean isListed, String what) {
        List<String[]> rows = Stream.of(before, after, live, repaired)
                .map(row -> row.split(" ", -1))
                .toList();
        for (int column = 0; column < rows.get(0).length; column++) {
            String liveValue = rows.get(2)[column];
            String wanted = liveValue.equals(rows.get(1)[column]) ? rows.get(0)[column] : liveValue;
            assertThat(rows.get(3)[column]).as("merged: %s", what).isIn(wanted, isListed ? liveValue : wanted);
        }
    }

    private static void write(UndoFixture db, Random random, int count) {
        for (int i = 0; i < count; i++) {
            attempt(db, random, WRITES);
        }
    }

    private static String attempt(UndoFixture db, Random random, List<String> patterns) {
        String sql = Pattern.compile("#")
                .matcher(patterns.get(random.nextInt(patterns.size())))
                .replaceAll(match -> "" + (1 + random.nextInt(9)));
        try {
            db.run(sql);
        } catch (SqlFailure e) {
            assertThat(e).hasMessageContaining("constraint");
        }
        return sql;
    }

    private static Map<String, String> rows(UndoFixture db) {
        Map<String, String> rows = new TreeMap<>();
        db.sql.rows(ROWS).forEach(row -> rows.put((String) row.get(0), (String) row.get(1)));
        return rows;
    }
}
