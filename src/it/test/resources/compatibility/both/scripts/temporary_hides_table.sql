-- A TEMPORARY table hides one of the same name, for this transaction only.
CREATE TABLE t(a);
INSERT INTO t VALUES('real');
BEGIN;
CREATE TEMP TABLE t(a);
INSERT INTO t VALUES('temporary');
DELETE FROM t;
INSERT INTO main.t VALUES('real, too');
DROP TABLE t;
INSERT INTO t VALUES('and this');
COMMIT;
