-- CREATE TABLE AS SELECT over a join of all with all.
CREATE TABLE a(x INTEGER);
INSERT INTO a WITH RECURSIVE n(i) AS (VALUES(1) UNION ALL SELECT i + 1 FROM n WHERE i < 400) SELECT i FROM n;
CREATE TABLE product AS SELECT a.x % 10 AS k, sum(b.x * a.x) AS s, count(*) AS n FROM a, a AS b WHERE (a.x + b.x) % 3 = 0 GROUP BY 1;
DROP TABLE a;
