-- A rebuild in one atomic request: keys are off, as nobody has switched them on.
CREATE TABLE shelf(id INTEGER PRIMARY KEY, label TEXT);
CREATE TABLE book(id INTEGER PRIMARY KEY, shelf INTEGER REFERENCES shelf(id) ON DELETE CASCADE);
INSERT INTO shelf VALUES(1,'novels'),(2,'maps');
INSERT INTO book VALUES(1,1),(2,1),(3,2);
CREATE TABLE new_shelf(id INTEGER PRIMARY KEY, label TEXT NOT NULL);
INSERT INTO new_shelf SELECT id, label FROM shelf;
DROP TABLE shelf;
ALTER TABLE new_shelf RENAME TO shelf;
