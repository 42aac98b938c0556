-- AUTOINCREMENT goes on behind the largest number there ever was.
PRAGMA foreign_keys=OFF;
BEGIN TRANSACTION;
CREATE TABLE ticket(id INTEGER PRIMARY KEY AUTOINCREMENT, subject TEXT);
INSERT INTO ticket VALUES(41,'a');
CREATE TABLE quiet(id INTEGER PRIMARY KEY AUTOINCREMENT);
DELETE FROM sqlite_sequence;
INSERT INTO sqlite_sequence VALUES('ticket',42);
COMMIT;
INSERT INTO ticket(subject) VALUES('gets 43');
