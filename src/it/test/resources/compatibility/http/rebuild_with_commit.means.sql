-- The same as a row of statements with BEGIN and COMMIT among them: a request is one session.
CREATE TABLE team(id INTEGER PRIMARY KEY);
CREATE TABLE player(team REFERENCES team(id) ON DELETE CASCADE);
CREATE TABLE new_team(id INTEGER PRIMARY KEY, name TEXT);
DROP TABLE team;
ALTER TABLE new_team RENAME TO team;
