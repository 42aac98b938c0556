-- An analysed database: its statistics are rows of the dump.
PRAGMA foreign_keys=OFF;
BEGIN TRANSACTION;
CREATE TABLE visit(id INTEGER PRIMARY KEY, page TEXT, seconds INTEGER);
INSERT INTO visit VALUES(1,'/a',1);
INSERT INTO visit VALUES(2,'/a',2);
INSERT INTO visit VALUES(3,'/b',2);
INSERT INTO visit VALUES(4,'/c',9);
ANALYZE sqlite_schema;
INSERT INTO sqlite_stat1 VALUES('visit','visit_page_seconds','4 2 1');
INSERT INTO sqlite_stat1 VALUES('visit','visit_page','4 2');
CREATE INDEX visit_page ON visit(page);
CREATE INDEX visit_page_seconds ON visit(page, seconds);
COMMIT;
