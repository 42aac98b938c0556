SELECT id, due FROM a WHERE due = ? LIMIT 1, 3
SELECT [id], `name`, a.n 'label' FROM main.a NOT INDEXED WHERE at >= ?;
SELECT id FROM a WHERE at NOT NULL AND due NOTNULL AND name ISNULL OR at IS NOT ?
SELECT id FROM a WHERE (due, id) > (?, 2) ORDER BY due DESC NULLS LAST
SELECT id FROM a WHERE (at, n) IN (SELECT due, n FROM b)
SELECT id FROM a WHERE at IN (SELECT due FROM b) AND n NOT IN ()
SELECT id FROM a WHERE at = (SELECT max(due) FROM b) OR at > (SELECT min(b.due) FROM b WHERE b.id > a.id)
SELECT CASE at WHEN '2026-03-01' THEN 1 WHEN ? THEN 2 END, nullif(at, '2026-03-01') FROM a
SELECT iif(paid, due, '2026-3-5') AS day FROM a WHERE day > '2026-3-1' ORDER BY day
SELECT id, lag(at, 1, '2026-01-01') OVER w FROM a WINDOW w AS (ORDER BY id ROWS 1 PRECEDING)
SELECT count(*) FILTER (WHERE at <= ?), group_concat(name, '|' ORDER BY id), total(n), sum(n > 0), sum(paid) FROM a
SELECT n, max(at) FROM a GROUP BY n HAVING max(at) >= '2026-03-02'
SELECT price / 2, n / 2, n / price, -price / 4, price * 0.5 / 2, n & 3, n << 1, ~n, 0x10, 1e2, .5 FROM a
SELECT name GLOB 'A*', name REGEXP '^a', name LIKE 'a!_%' ESCAPE '!', like('a%', name), name = 'ANN' COLLATE nocase FROM a
SELECT date(at, 'start of month'), strftime('%Y', at) + 1, julianday(at) - julianday(due), unixepoch(at) / 86400 FROM a
SELECT datetime(at, '+' || n || ' days'), substr(at, 1, 4) + 1, name + 1, '3' * n, paid + 1 FROM a
SELECT CAST(julianday(at) * 1.5 AS integer), CAST(n / 1e1 AS integer), CAST(n AS real), CAST(name AS blob) FROM a
SELECT json_extract('{"a": 2}', '$.a') + 1, '{"a": 2}' ->> 'a' * 2, json_array(n, name) FROM a
SELECT a.id, j.value FROM a, json_each('[1, 2]') j WHERE j.value = a.n
SELECT * FROM json_each('["2026-03-01"]') j JOIN a ON a.due = j.value
SELECT * FROM a NATURAL JOIN (SELECT id, due AS other FROM b) WHERE other = ?
SELECT a.id FROM (a JOIN b USING (id)) WHERE a.at = b.due
SELECT due FROM a UNION SELECT '2026-3-9' EXCEPT SELECT due FROM b WHERE id = 1
WITH RECURSIVE days(d) AS (SELECT min(due) FROM a UNION ALL SELECT date(d, '+9 days') FROM days WHERE d < ?) SELECT * FROM days
WITH given(x) AS (SELECT ?) SELECT id, x FROM a, given WHERE due = x OR at = x
SELECT rowid, a.rowid, typeof(price), printf('%.1f', price), ifnull(n, 0), max(n, 1) FROM a
SELECT name FROM pragma_table_info('a') WHERE type = 'DATE'
VALUES (1, 'a'), (2, NULL)
SELECT id /* it's ? */ FROM a WHERE due = ? -- and that's all
SELECT id FROM a WHERE due = ?1 OR at > ?1 OR ?1 IS NULL
SELECT id FROM a WHERE due = CAST(? AS date) FOR UPDATE
SELECT id FROM a WHERE at >= {ts '2026-03-02 00:00:00'}
SELECT public.a.id, due + 1, at + INTERVAL '1' DAY, price::text, name || n + 1 FROM public.a
SELECT x.due - y.due, extract(month FROM at), coalesce(at, x.due) FROM (SELECT due FROM a) x, (SELECT at, due FROM b) y
SELECT id FROM a WHERE name = ANY (ARRAY['Ann', 'ann']) AND at < now() AND due < current_date + 9999
SELECT n::boolean, paid::int, (n * 1.5)::int, price::int, due::timestamp, at::time FROM a
REPLACE INTO a(id, at, price) VALUES (1, ?, 1.005), (9, date('2026-03-04'), '2.5')
INSERT OR IGNORE INTO a SELECT id + 3, n, price / 3, at, due, name, 'yes' FROM b
INSERT INTO a(id, due) VALUES (1, ?) ON CONFLICT (id) DO UPDATE SET at = excluded.due, price = a.price * 1.19 RETURNING at, price
INSERT INTO a(id, due) SELECT id, at FROM b WHERE true ON CONFLICT DO NOTHING
INSERT INTO a(id, n) (SELECT id + 10, n FROM b) ON CONFLICT DO NOTHING
INSERT INTO a(id, name) VALUES (20, DEFAULT), ((SELECT max(id) + 20 FROM b), (SELECT max(name) FROM b))
UPDATE OR IGNORE a SET (due, at) = (SELECT b.at, b.due FROM b WHERE b.id = a.id)
UPDATE a SET price = (SELECT sum(price) / 3 FROM b WHERE b.id <= a.id), paid = n > 1
UPDATE a SET at = b.due, price = b.price / 7 FROM b WHERE b.id = a.id AND b.at <> ?
UPDATE a SET due = coalesce(nullif(?, ''), due), at = datetime(at, '+1 hour') RETURNING due, at, price / 2
UPDATE a SET n = (SELECT max(n) FROM a) WHERE rowid = 2
DELETE FROM a AS x WHERE x.at BETWEEN ? AND '2026-04-01'
DELETE FROM a x USING b WHERE b.id = x.id AND b.due > x.at
