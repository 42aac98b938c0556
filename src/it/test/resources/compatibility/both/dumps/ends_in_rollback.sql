-- sqlite3 ends a dump with ROLLBACK when it found the database damaged: nothing of it stays, there as here.
PRAGMA foreign_keys=OFF;
BEGIN TRANSACTION;
CREATE TABLE t(a);
INSERT INTO t VALUES(1);
ROLLBACK; -- due to errors
