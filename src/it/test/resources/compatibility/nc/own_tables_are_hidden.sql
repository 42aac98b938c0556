CREATE TABLE shoe(id INTEGER PRIMARY KEY AUTOINCREMENT, size INT);
INSERT INTO shoe(size) VALUES(41),(42);
CREATE INDEX shoe_size ON shoe(size);
ANALYZE;
SELECT 'DROP TABLE "' || name || '";' as query FROM "sqlite_master" WHERE "type" = 'table' AND "name" != 'sqlite_sequence';
SELECT * FROM (SELECT * FROM sqlite_master UNION ALL SELECT * FROM sqlite_temp_master) WHERE type = 'table';
SELECT m.name, p.name FROM sqlite_master AS m JOIN pragma_table_info(m.name) AS p WHERE m.type = 'table';
PRAGMA table_list;
SELECT * FROM sqlite_stat1;
SELECT * FROM sqlite_sequence;
SELECT group_concat(name) FROM sqlite_schema;
SELECT 'tables: ' || count(*) AS n FROM sqlite_master WHERE name NOT LIKE 'sqlite_%';
SELECT 'first: ' || name AS n FROM sqlite_master WHERE name NOT LIKE 'sqlite_%' LIMIT 1;
SELECT rowid, name FROM sqlite_master ORDER BY rowid;
PRAGMA main.table_list;
SELECT tbl_name FROM main.sqlite_master LIMIT 20;
SELECT 'names: ' || count(*) AS n FROM pragma_table_list WHERE schema = 'main';
BEGIN;
SELECT * FROM sqlite_temp_master;
PRAGMA table_list;
COMMIT;
.tables
.schema
