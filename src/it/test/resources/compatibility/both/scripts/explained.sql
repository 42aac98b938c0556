-- Questions between the writes.
CREATE TABLE q(a INTEGER PRIMARY KEY, b);
EXPLAIN QUERY PLAN SELECT * FROM q WHERE a = 1;
EXPLAIN DELETE FROM q;
INSERT INTO q VALUES(1,2);
EXPLAIN QUERY PLAN DELETE FROM q WHERE b = 2;
PRAGMA table_info(q); PRAGMA table_xinfo('q'); PRAGMA index_list("q"); PRAGMA foreign_key_list(q);
PRAGMA table_list; PRAGMA database_list; PRAGMA collation_list; PRAGMA compile_options; PRAGMA schema_version;
SELECT * FROM pragma_table_info('q');
VALUES(1),(2);
