-- Behind an error the next statement runs, as in sqlite3.
-- error: UNIQUE constraint failed: u.id
-- error: no such table: nowhere
-- error: near "SELEC": syntax error
CREATE TABLE u(id INTEGER PRIMARY KEY);
INSERT INTO u VALUES(1),(2),(4);
