-- An export by SQLiteStudio: keys switched off before and on behind, comments with dates and quotes.
--
-- File generated on Mon Dec 7 10:11:12 2026
--
-- Text encoding used: UTF-8
--
PRAGMA foreign_keys = off;
BEGIN TRANSACTION;

-- Table: line (don't edit)
DROP TABLE IF EXISTS line;

CREATE TABLE IF NOT EXISTS line (
    id   INTEGER PRIMARY KEY,
    stop INTEGER REFERENCES stop (id) ON DELETE RESTRICT
);

INSERT INTO line (id, stop) VALUES (1, 10);
INSERT INTO line (id, stop) VALUES (2, 11);

-- Table: stop
DROP TABLE IF EXISTS stop;

CREATE TABLE IF NOT EXISTS stop (
    id   INTEGER PRIMARY KEY,
    name TEXT
);

INSERT INTO stop (id, name) VALUES (10, 'Harbour');
INSERT INTO stop (id, name) VALUES (11, 'Mill');

COMMIT TRANSACTION;
PRAGMA foreign_keys = on;
