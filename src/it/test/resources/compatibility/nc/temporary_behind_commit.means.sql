-- A TEMPORARY table that is meant to outlive its transaction, as in SQLite: rows parked in it must not get lost.
-- error: not run: it may depend on the temporary objects of line 4
-- error: not run either
CREATE TABLE t(id INTEGER PRIMARY KEY, a);
INSERT INTO t VALUES(1,'x'),(2,'y');
