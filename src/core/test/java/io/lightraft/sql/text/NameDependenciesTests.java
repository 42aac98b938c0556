package io.lightraft.sql.text;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NameDependenciesTests {
    private final NameDependencies schema = new NameDependencies();

    NameDependenciesTests() {
        schema.add("table", "child", "CREATE TABLE child(p REFERENCES \"Parent\" ON DELETE CASCADE)");
        schema.add("table", "orphan", "CREATE TABLE orphan(p REFERENCES parent ON UPDATE SET NULL)");
        schema.add("table", "guard", "CREATE TABLE guard(p REFERENCES parent)");
        schema.add(
                "trigger",
                "child",
                "CREATE TRIGGER a AFTER DELETE ON child BEGIN INSERT INTO Ärger SELECT 1 FROM other; END");
        schema.add("view", "v", "CREATE VIEW v AS SELECT * FROM ärger");
        schema.add("view", "tables", "CREATE VIEW tables AS SELECT * FROM sqlite_schema");
        schema.add("table", "search", "CREATE VIRTUAL TABLE search USING fts5(a, content='doc')");
        schema.add("table", "words", "CREATE VIRTUAL TABLE words USING fts5vocab(search, row)");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
            true  | DELETE FROM main.parent                         | SELECT * FROM [PARENT]
            true  | DELETE FROM parent                              | SELECT * FROM 'child'
            true  | UPDATE OR REPLACE parent SET id = 1             | SELECT 1 IN orphan
            true  | DROP TABLE parent                               | SELECT * FROM v
            false | DELETE FROM parent                              | SELECT * FROM guard, other
            false | WITH x AS (SELECT 1 FROM v) DELETE FROM other   | SELECT * FROM v
            true  | UPDATE doc SET a = 1                            | SELECT * FROM search
            true  | INSERT INTO search VALUES(1)                    | SELECT * FROM words
            true  | INSERT INTO search VALUES(1)                    | SELECT * FROM search_data
            true  | CREATE VIRTUAL TABLE r USING rtree(id, a, b)    | SELECT * FROM r_node
            false | CREATE UNIQUE INDEX i ON parent(a)              | SELECT * FROM parent
            true  | DROP INDEX i                                    | SELECT * FROM parent INDEXED BY i
            true  | CREATE INDEX i ON parent(a)                     | SELECT * FROM tables
            true  | CREATE TABLE IF NOT EXISTS fresh AS SELECT 1    | SELECT * FROM fresh
            true  | ALTER TABLE other RENAME TO fresh               | SELECT * FROM fresh
            false | ALTER TABLE other RENAME TO fresh               | SELECT * FROM parent
            true  | CREATE TRIGGER b INSERT ON x BEGIN DELETE FROM child; END | SELECT * FROM v
            true  | INSERT INTO other VALUES(1)                     | SELECT * FROM sqlite_sequence
            true  | ANALYZE                                         | SELECT * FROM sqlite_stat1
            false | ANALYZE                                         | SELECT * FROM parent
            true  | PRAGMA user_version = 1                         | SELECT * FROM pragma_user_version
            false | PRAGMA foreign_keys = 0                         | SELECT * FROM parent
            true  | INSERT INTO sqlite_master VALUES(1, 2, 3, 4, 5) | SELECT * FROM parent
            """)
    void tellsWhetherAWriteCanAffectAQuery(boolean affects, String write, String query) {
        ChangedNames changes = new ChangedNames();
        changes.add(write);

        assertThat(schema.affectedBy(changes).test(query)).isEqualTo(affects);
    }
}
