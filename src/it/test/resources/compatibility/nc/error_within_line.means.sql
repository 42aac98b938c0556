-- Statements of one line: sqlite3 runs none of them behind one that failed, so the rows that weren't archived stay.
-- error: UNIQUE constraint failed: archive.id
-- error: not run
CREATE TABLE old(id INTEGER PRIMARY KEY);
CREATE TABLE archive(id INTEGER PRIMARY KEY);
INSERT INTO old VALUES(1),(2),(3);
INSERT INTO archive VALUES(2);
