-- The twelve steps with their PRAGMA, in one atomic request.
CREATE TABLE team(id INTEGER PRIMARY KEY);
CREATE TABLE player(team REFERENCES team(id));
INSERT INTO player VALUES(7);
INSERT INTO team VALUES(7);
CREATE TABLE new_team(id INTEGER PRIMARY KEY, name TEXT);
INSERT INTO new_team(id) SELECT id FROM team;
DROP TABLE team;
ALTER TABLE new_team RENAME TO team;
