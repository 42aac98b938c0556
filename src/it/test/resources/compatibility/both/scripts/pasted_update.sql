-- Statements over several lines, as pasted from an editor: a WHERE on its own line counts.
CREATE TABLE u(id INTEGER PRIMARY KEY, n INT);
INSERT INTO u VALUES(1,0),
(2,0)
,(3,0);
UPDATE u
   SET n = n + 1

 WHERE id = 2
;
UPDATE u SET n = 9 WHERE
id IN (
  SELECT 3
);
