-- Of a database whose last AUTOINCREMENT table is gone: sqlite3 tells of an error there, and goes on.
CREATE TABLE t(a);
INSERT INTO t VALUES(1);
