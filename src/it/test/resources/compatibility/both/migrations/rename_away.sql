-- The old table is renamed away first, without that setting: the children's keys follow it, in SQLite as well.
CREATE TABLE shelf(id INTEGER PRIMARY KEY, label TEXT);
CREATE TABLE book(id INTEGER PRIMARY KEY, shelf_id INTEGER REFERENCES shelf(id));
INSERT INTO shelf VALUES(1,'novels');
INSERT INTO book VALUES(1,1);
BEGIN;
ALTER TABLE shelf RENAME TO old_shelf;
CREATE TABLE shelf(id INTEGER PRIMARY KEY, label TEXT, floor INT DEFAULT 0);
INSERT INTO shelf(id, label) SELECT id, label FROM old_shelf;
DROP TABLE old_shelf;
COMMIT;
