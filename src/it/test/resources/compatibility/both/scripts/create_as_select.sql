-- Tables made from queries.
CREATE TABLE n(i INTEGER PRIMARY KEY, d TEXT);
INSERT INTO n WITH RECURSIVE c(i) AS (VALUES(1) UNION ALL SELECT i + 1 FROM c WHERE i < 500) SELECT i, date('2024-01-01', i || ' days') FROM c;
CREATE TABLE months AS SELECT strftime('%Y-%m', d) AS month, count(*) AS days, avg(i) AS mean, group_concat(i % 7, '') AS all_of_them FROM n GROUP BY 1;
CREATE TABLE IF NOT EXISTS months AS SELECT 1;
CREATE TABLE copy AS SELECT * FROM n WHERE i < 10;
CREATE VIEW recent AS SELECT * FROM n WHERE d > '2025-05-01';
CREATE INDEX n_month ON n(strftime('%m', d)) WHERE i > 10;
