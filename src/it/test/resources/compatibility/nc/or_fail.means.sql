-- OR FAIL keeps what was done before the failure.
-- error: UNIQUE constraint failed: t.id
-- error: UNIQUE constraint failed: t.id
CREATE TABLE t(id INTEGER PRIMARY KEY, n INT);
INSERT INTO t VALUES(9,0),(2,0),(10,0);
