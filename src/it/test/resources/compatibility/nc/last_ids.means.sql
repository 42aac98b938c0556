-- What a session did last, asked by itself.
-- answer: id 3
-- answer: changed 2
CREATE TABLE t(id INTEGER PRIMARY KEY, a);
INSERT INTO t(a) VALUES('x'),(1),(1);
