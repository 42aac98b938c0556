-- Deferring is no help where keys are on and the table comes back by RENAME: COMMIT fails, in SQLite as well.
-- error: FOREIGN KEY constraint failed
PRAGMA foreign_keys=ON;
CREATE TABLE shelf(id INTEGER PRIMARY KEY, label TEXT);
CREATE TABLE book(id INTEGER PRIMARY KEY, shelf_id INTEGER REFERENCES shelf(id), title TEXT);
INSERT INTO shelf VALUES(1,'novels'),(2,'maps');
INSERT INTO book VALUES(1,1,'Emma'),(2,1,'Ulysses'),(3,2,'Alps');
