-- The same in an atomic request.
CREATE TABLE t(id INTEGER PRIMARY KEY, a, b);
INSERT INTO t VALUES(1,'x','new'),(2,'y','new');
