-- Rows made from a table's own rows.
CREATE TABLE d(id INTEGER PRIMARY KEY, a);
INSERT INTO d(a) VALUES('x'),('y');
INSERT INTO d(a) SELECT a || id FROM d;
INSERT INTO d(a) SELECT a || id FROM d ORDER BY id DESC;
INSERT INTO d(a) SELECT a FROM d LIMIT 3 OFFSET 2;
UPDATE d SET id = -id WHERE id % 2;
