-- Several heavy statements and light ones in one transaction.
BEGIN;
CREATE TABLE w(id INTEGER PRIMARY KEY, a TEXT);
INSERT INTO w(a) WITH RECURSIVE n(i) AS (VALUES(1) UNION ALL SELECT i + 1 FROM n WHERE i < 20000) SELECT 'row ' || i FROM n;
UPDATE w SET a = upper(a) WHERE id % 2;
DELETE FROM w WHERE a LIKE 'row%9';
CREATE INDEX w_a ON w(a);
COMMIT;
DELETE FROM w WHERE id > 100;
