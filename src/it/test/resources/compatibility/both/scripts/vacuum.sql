-- VACUUM where people put it, before and behind other writes.
CREATE TABLE t(id INTEGER PRIMARY KEY, a);
INSERT INTO t(a) VALUES(1),(2);
DELETE FROM t WHERE a = 1;
VACUUM;
INSERT INTO t(a) VALUES(3);
REINDEX;
ANALYZE;
VACUUM;
