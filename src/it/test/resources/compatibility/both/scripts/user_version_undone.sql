-- user_version within a transaction that is rolled back.
PRAGMA user_version = 4;
BEGIN;
PRAGMA user_version = 5;
CREATE TABLE t(a);
ROLLBACK;
