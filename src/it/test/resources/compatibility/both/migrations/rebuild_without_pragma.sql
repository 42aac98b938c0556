-- People who never heard of foreign_keys: DROP TABLE keeps the children, and DELETE cascades.
CREATE TABLE shelf(id INTEGER PRIMARY KEY, label TEXT);
CREATE TABLE book(id INTEGER PRIMARY KEY, shelf_id INTEGER REFERENCES shelf(id) ON DELETE CASCADE, title TEXT);
INSERT INTO shelf VALUES(1,'novels'),(2,'maps');
INSERT INTO book VALUES(1,1,'Emma'),(2,1,'Ulysses'),(3,2,'Alps');
CREATE TABLE new_shelf(id INTEGER PRIMARY KEY, label TEXT NOT NULL DEFAULT '');
INSERT INTO new_shelf SELECT id, label FROM shelf;
DROP TABLE shelf;
ALTER TABLE new_shelf RENAME TO shelf;
DELETE FROM shelf WHERE id = 2;
