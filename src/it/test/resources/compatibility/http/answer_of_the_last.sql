-- The answer to a string is that of its last statement.
-- answer: [[3]]
CREATE TABLE t(a);
INSERT INTO t VALUES(1),(2),(3);
SELECT max(a) FROM t;
