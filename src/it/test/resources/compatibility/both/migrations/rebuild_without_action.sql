-- The twelve steps where keys have no action, and are on: without foreign_keys=OFF the DROP would fail.
PRAGMA foreign_keys=ON;
CREATE TABLE shelf(id INTEGER PRIMARY KEY, label TEXT);
CREATE TABLE book(id INTEGER PRIMARY KEY, shelf_id INTEGER REFERENCES shelf(id), title TEXT);
INSERT INTO shelf VALUES(1,'novels'),(2,'maps');
INSERT INTO book VALUES(1,1,'Emma'),(2,1,'Ulysses'),(3,2,'Alps');
PRAGMA foreign_keys=OFF;
BEGIN TRANSACTION;
CREATE TABLE new_shelf(id INTEGER PRIMARY KEY, label TEXT NOT NULL DEFAULT '');
INSERT INTO new_shelf SELECT id, label FROM shelf;
DROP TABLE shelf;
ALTER TABLE new_shelf RENAME TO shelf;
COMMIT;
PRAGMA foreign_keys=ON;
