-- A statement over three lines, as pasted from an editor.
CREATE TABLE u(id INTEGER PRIMARY KEY, tenant INTEGER);
INSERT INTO u VALUES(1,5),(2,5),(3,5),(4,6);
DELETE FROM u
WHERE id = 2
AND tenant = 5;
