-- A dump within somebody's own transaction: the second BEGIN is an error by itself and spoils nothing.
-- error: cannot start a transaction within a transaction
-- error: cannot commit - no transaction is active
CREATE TABLE t(a);
INSERT INTO t VALUES(1),(2);
