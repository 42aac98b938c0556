-- foreign_keys does nothing within a transaction, whichever way.
PRAGMA foreign_keys = OFF;
CREATE TABLE a(id INTEGER PRIMARY KEY);
CREATE TABLE b(a INTEGER REFERENCES a(id) ON DELETE CASCADE);
INSERT INTO a VALUES(1),(2);
INSERT INTO b VALUES(1),(2);
BEGIN;
PRAGMA foreign_keys = ON;
DELETE FROM a WHERE id = 1;
COMMIT;
PRAGMA foreign_keys = ON;
BEGIN;
PRAGMA foreign_keys = OFF;
DELETE FROM a WHERE id = 2;
COMMIT;
