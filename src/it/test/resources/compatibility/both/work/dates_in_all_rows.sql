-- Date functions over many rows, as clean-ups and reports have them.
CREATE TABLE event(id INTEGER PRIMARY KEY, at INTEGER, day TEXT);
INSERT INTO event(at) WITH RECURSIVE n(i) AS (VALUES(1) UNION ALL SELECT i + 1 FROM n WHERE i < 12000) SELECT 1700000000 + i * 600 FROM n;
UPDATE event SET day = strftime('%Y-%m-%d', at, 'unixepoch');
DELETE FROM event WHERE datetime(at, 'unixepoch') < '2024-01-01' OR unixepoch(day) < 1704153600;
CREATE TABLE per_day AS SELECT day, count(*) AS n FROM event GROUP BY day;
DROP TABLE event;
