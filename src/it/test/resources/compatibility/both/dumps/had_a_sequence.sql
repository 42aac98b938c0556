-- Of a database whose last AUTOINCREMENT table was dropped.
PRAGMA foreign_keys=OFF;
BEGIN TRANSACTION;
CREATE TABLE t(a);
INSERT INTO t VALUES(1);
DELETE FROM sqlite_sequence;
COMMIT;
