-- Writes in all their forms: REPLACE, OR IGNORE, upserts, RETURNING, UPDATE FROM, WITH.
CREATE TABLE k(id INTEGER PRIMARY KEY, name TEXT UNIQUE, n INT DEFAULT 0);
INSERT INTO k(name) VALUES('a'),('b'),('c') RETURNING id, name;
INSERT OR IGNORE INTO k(name) VALUES('a'),('d');
REPLACE INTO k(id, name) VALUES(2, 'c');
INSERT INTO k(name, n) VALUES('a', 5) ON CONFLICT(name) DO UPDATE SET n = k.n + excluded.n WHERE excluded.n > 1;
INSERT INTO k(name) VALUES('a') ON CONFLICT DO NOTHING;
WITH more(name, plus) AS (VALUES('a', 10),('d', 20)) UPDATE k SET n = n + plus FROM more WHERE k.name = more.name;
WITH gone AS (SELECT id FROM k WHERE n = 0) DELETE FROM k WHERE id IN (SELECT id FROM gone LIMIT 1);
INSERT INTO k SELECT id + 100, name || '!', n FROM k ORDER BY id DESC;
DELETE FROM k ORDER BY id LIMIT 1;
