-- A migration keeps the rows of one table in a TEMPORARY one while it rebuilds another, with PRAGMAs before and behind.
PRAGMA foreign_keys=ON;
CREATE TABLE rule(id INTEGER PRIMARY KEY, name);
CREATE TABLE action(id INTEGER PRIMARY KEY, rule INTEGER REFERENCES rule ON DELETE CASCADE);
INSERT INTO rule VALUES(1, 'a'), (2, 'b');
INSERT INTO action VALUES(1, 1), (2, 1), (3, 2);
PRAGMA foreign_keys=OFF;
CREATE TEMPORARY TABLE `kept` AS SELECT * FROM action;
CREATE TABLE new_rule(id INTEGER PRIMARY KEY, name NOT NULL);
INSERT INTO new_rule SELECT * FROM rule;
DROP TABLE rule;
ALTER TABLE new_rule RENAME TO rule;
DELETE FROM action;
INSERT INTO action SELECT * FROM Kept;
DROP TABLE kept;
PRAGMA foreign_keys=ON;
CREATE INDEX action_rule ON action(rule);
DELETE FROM rule WHERE id = 2;
