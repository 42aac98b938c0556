-- replace() over more rows than an entry's budget allows.
CREATE TABLE page(id INTEGER PRIMARY KEY, url TEXT);
INSERT INTO page(url) WITH RECURSIVE n(i) AS (VALUES(1) UNION ALL SELECT i + 1 FROM n WHERE i < 30000) SELECT 'http://example.org/' || i FROM n;
UPDATE page SET url = replace(url, 'http:', 'https:');
CREATE TABLE seen AS SELECT count(*) AS n, min(url) AS first, sum(length(url)) AS bytes FROM page;
DROP TABLE page;
