-- With `.bail off` COMMIT keeps what succeeded, as sqlite3 does.
-- error: UNIQUE constraint failed: u.id
CREATE TABLE u(id INTEGER PRIMARY KEY);
INSERT INTO u VALUES(1),(2);
