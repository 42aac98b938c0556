-- A transaction in which a statement failed isn't committed: its COMMIT rolls back and names the line.
-- error: UNIQUE constraint failed: u.id
-- error: line 4
CREATE TABLE u(id INTEGER PRIMARY KEY);
INSERT INTO u VALUES(3);
