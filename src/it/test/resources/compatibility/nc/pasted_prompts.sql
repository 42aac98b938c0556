CREATE TABLE t(a);
INSERT INTO t VALUES(1),(2);
sqlite> DELETE FROM t
   ...> WHERE a = 1;
UPDATE t SET a = 3 WHERE a = 2;
