CREATE TABLE u(id INTEGER PRIMARY KEY, a);
INSERT INTO u VALUES(1,'a'),(2,'b');
ATTACH 'backup.db' AS backup;
CREATE TABLE backup.u AS SELECT * FROM u;
DELETE FROM u;
SELECT count(*) FROM u;
.continue
INSERT INTO u VALUES(3,'c');
