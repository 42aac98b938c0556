CREATE TABLE t(id INTEGER PRIMARY KEY, a);
INSERT INTO t(a) VALUES('x'),('y'),('z');
SELECT 'id ' || last_insert_rowid();
UPDATE t SET a = 1 WHERE id > 1;
SELECT 'changed ' || changes();
