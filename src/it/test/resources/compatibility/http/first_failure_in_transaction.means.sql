-- A string that fails between BEGIN and COMMIT leaves nothing of the transaction.
-- error: UNIQUE constraint failed: t.a
CREATE TABLE t(a UNIQUE);
