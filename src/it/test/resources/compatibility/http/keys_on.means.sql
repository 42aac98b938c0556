-- In an atomic request a PRAGMA before all else counts as sent before BEGIN; a later one does nothing.
-- answer: [[1]]
PRAGMA foreign_keys = ON;
BEGIN;
CREATE TABLE shelf(id INTEGER PRIMARY KEY);
CREATE TABLE book(id INTEGER PRIMARY KEY, shelf INTEGER REFERENCES shelf(id) ON DELETE CASCADE);
INSERT INTO shelf VALUES(1),(2);
INSERT INTO book VALUES(1,1),(2,1),(3,2);
PRAGMA foreign_keys = OFF;
DELETE FROM shelf WHERE id = 1;
COMMIT;
