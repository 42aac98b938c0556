-- A trigger that makes a light statement heavy.
CREATE TABLE item(id INTEGER PRIMARY KEY, n INT);
CREATE TABLE total(s INT);
INSERT INTO total VALUES(0);
INSERT INTO item WITH RECURSIVE c(i) AS (VALUES(1) UNION ALL SELECT i + 1 FROM c WHERE i < 3000) SELECT i, 1 FROM c;
CREATE TRIGGER item_update AFTER UPDATE ON item BEGIN UPDATE total SET s = s + new.n - old.n; END;
UPDATE item SET n = n + id;
DELETE FROM item WHERE id > 5;
