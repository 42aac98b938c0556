-- A table of tables, filled from the schema: Lightraft's own are not among them.
CREATE TABLE a(x);
CREATE TABLE b(y);
CREATE TABLE inventory AS SELECT name, sql FROM sqlite_master WHERE type = 'table' AND name NOT LIKE 'sqlite_%';
INSERT INTO inventory SELECT name, 'again' FROM sqlite_schema WHERE name NOT LIKE 'sqlite_%';
CREATE TABLE counted(n);
INSERT INTO counted VALUES((SELECT count(*) FROM sqlite_schema WHERE name NOT LIKE 'sqlite_%'));
WITH some AS (SELECT name FROM sqlite_schema WHERE name NOT LIKE 'sqlite_%') INSERT INTO counted SELECT count(*) FROM some;
DELETE FROM inventory WHERE sql = 'again' AND name NOT IN (SELECT name FROM sqlite_master);
