-- A dump whose database had ANALYZE run twice, then more rows.
PRAGMA foreign_keys=OFF;
BEGIN TRANSACTION;
CREATE TABLE word(w TEXT PRIMARY KEY, n INT) WITHOUT ROWID;
INSERT INTO word VALUES('a',1);
INSERT INTO word VALUES('b',2);
ANALYZE sqlite_schema;
INSERT INTO sqlite_stat1 VALUES('word','word','2 1');
ANALYZE sqlite_schema;
COMMIT;
INSERT INTO word VALUES('c',3);
ANALYZE;
