-- The old table is renamed away first; legacy_alter_table keeps the children's keys on the old name.
CREATE TABLE shelf(id INTEGER PRIMARY KEY, label TEXT);
CREATE TABLE book(id INTEGER PRIMARY KEY, shelf_id INTEGER REFERENCES shelf(id));
CREATE VIEW labels AS SELECT label FROM shelf;
INSERT INTO shelf VALUES(1,'novels');
INSERT INTO book VALUES(1,1);
PRAGMA foreign_keys=OFF;
PRAGMA legacy_alter_table=ON;
BEGIN;
ALTER TABLE shelf RENAME TO old_shelf;
CREATE TABLE shelf(id INTEGER PRIMARY KEY, label TEXT, floor INT DEFAULT 0);
INSERT INTO shelf(id, label) SELECT id, label FROM old_shelf;
DROP TABLE old_shelf;
COMMIT;
PRAGMA legacy_alter_table=OFF;
PRAGMA foreign_keys=ON;
INSERT INTO book VALUES(2,1);
