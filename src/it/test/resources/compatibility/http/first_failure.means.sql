-- A string of statements runs up to its first failure.
-- error: UNIQUE constraint failed: t.a
CREATE TABLE t(a UNIQUE);
INSERT INTO t VALUES(1);
