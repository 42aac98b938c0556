-- Lines as Windows ends them stay as they are in a text.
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
