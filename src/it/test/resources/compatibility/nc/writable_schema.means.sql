-- A schema edited by hand is refused, and the writes behind it wait.
-- error: 
-- error: not run
CREATE TABLE t(a TEXT);
INSERT INTO t VALUES('1');
