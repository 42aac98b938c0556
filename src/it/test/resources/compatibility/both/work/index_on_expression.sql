-- An index on an expression over rows that are there: it can't be done in pieces.
CREATE TABLE event(id INTEGER PRIMARY KEY, at TEXT);
INSERT INTO event(at) WITH RECURSIVE n(i) AS (VALUES(1) UNION ALL SELECT i + 1 FROM n WHERE i < 12000) SELECT datetime(1700000000 + i * 600, 'unixepoch') FROM n;
CREATE INDEX event_day ON event(date(at));
CREATE TABLE seen AS SELECT count(*) AS n FROM event INDEXED BY event_day WHERE date(at) = '2024-01-15';
DELETE FROM event WHERE date(at) <> '2024-01-15';
