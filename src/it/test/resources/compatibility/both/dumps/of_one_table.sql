-- `.dump visits` of a table that is then filled again: an own transaction in a larger script.
CREATE TABLE shop(id INTEGER PRIMARY KEY, name TEXT);
INSERT INTO shop VALUES(1,'north');
PRAGMA foreign_keys=OFF;
BEGIN TRANSACTION;
CREATE TABLE visits(shop INTEGER REFERENCES shop(id), n INTEGER);
INSERT INTO visits VALUES(1,10);
INSERT INTO visits VALUES(9,11);
COMMIT;
UPDATE visits SET n = n + 1;
