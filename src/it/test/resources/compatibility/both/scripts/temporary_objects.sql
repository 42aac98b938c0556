-- TEMPORARY tables, views and triggers within a transaction; nothing of them stays.
CREATE TABLE kept(a, n INT);
INSERT INTO kept VALUES('x',1),('y',2),('x',3);
BEGIN;
CREATE TEMP TABLE IF NOT EXISTS sums(a PRIMARY KEY, n);
CREATE INDEX temp.sums_n ON sums(n);
INSERT INTO sums SELECT a, sum(n) FROM kept GROUP BY a;
CREATE TEMP VIEW top AS SELECT a FROM sums ORDER BY n DESC LIMIT 1;
CREATE TEMPORARY TRIGGER noted AFTER DELETE ON kept BEGIN INSERT INTO sums VALUES(old.a || old.n, -1); END;
DELETE FROM kept WHERE a = (SELECT a FROM top);
INSERT INTO kept SELECT a, n FROM temp.sums;
DROP TABLE temp.sums;
COMMIT;
