-- OR ROLLBACK ends the transaction: what was meant to be part of it doesn't run by itself.
-- error: UNIQUE constraint failed: u.id
-- error: not run
-- error: rolled back
CREATE TABLE u(id INTEGER PRIMARY KEY);
INSERT INTO u VALUES(1),(3);
