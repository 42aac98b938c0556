-- Parents go whose children have no index on their key: SQLite reads all children for each.
PRAGMA foreign_keys = ON;
CREATE TABLE run(id INTEGER PRIMARY KEY, host TEXT);
CREATE TABLE event(id INTEGER PRIMARY KEY, run_id INTEGER REFERENCES run(id) ON DELETE SET NULL);
INSERT INTO run WITH RECURSIVE n(i) AS (VALUES(1) UNION ALL SELECT i + 1 FROM n WHERE i < 400) SELECT i, 'pi' FROM n;
INSERT INTO event(run_id) WITH RECURSIVE n(i) AS (VALUES(1) UNION ALL SELECT i + 1 FROM n WHERE i < 4000) SELECT 301 + i % 100 FROM n;
DELETE FROM run WHERE id <= 310;
CREATE TABLE seen AS SELECT count(*) AS n, count(run_id) AS kept, (SELECT count(*) FROM run) AS runs FROM event;
DROP TABLE event;
