-- "Fresh": every table goes, whatever refers to it, and is made again.
PRAGMA foreign_keys = OFF;
CREATE TABLE a(id INTEGER PRIMARY KEY, b REFERENCES b(id));
CREATE TABLE b(id INTEGER PRIMARY KEY, a REFERENCES a(id));
INSERT INTO a VALUES(1,1);
INSERT INTO b VALUES(1,1);
PRAGMA foreign_keys = OFF;
DROP TABLE IF EXISTS a;
DROP TABLE IF EXISTS b;
PRAGMA foreign_keys = ON;
CREATE TABLE a(id INTEGER PRIMARY KEY);
