-- Without `transaction` each statement of a request stands by itself.
-- error: UNIQUE constraint failed: t.a
CREATE TABLE t(a UNIQUE);
INSERT INTO t VALUES(1),(2);
