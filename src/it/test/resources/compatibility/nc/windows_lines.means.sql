-- Lines as Windows ends them; within a statement they become plain ones, as in sqlite3's shell.
CREATE TABLE t(a,
  b);

INSERT INTO t VALUES(1,
 'x
y');
BEGIN;
UPDATE t
SET a = 5
WHERE b = 3;
COMMIT;
