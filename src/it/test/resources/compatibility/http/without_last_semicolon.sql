-- A string needs no semicolon at its end: clients send single statements without one.
CREATE TABLE t(a);
INSERT INTO t VALUES(1)
