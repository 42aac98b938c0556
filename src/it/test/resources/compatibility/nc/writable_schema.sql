CREATE TABLE t(a TEXT);
INSERT INTO t VALUES('1');
PRAGMA writable_schema = 1;
UPDATE sqlite_master SET sql = replace(sql, 'TEXT', 'INTEGER') WHERE name = 't';
PRAGMA writable_schema = 0;
DELETE FROM t WHERE typeof(a) = 'text';
