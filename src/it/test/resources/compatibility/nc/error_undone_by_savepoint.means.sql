-- A failure that ROLLBACK TO undid spoils nothing.
-- error: UNIQUE constraint failed: u.id
CREATE TABLE u(id INTEGER PRIMARY KEY);
INSERT INTO u VALUES(1),(2);
