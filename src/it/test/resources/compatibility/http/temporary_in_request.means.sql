-- A TEMPORARY table lives as long as its request, over several statements that stand by themselves.
CREATE TABLE t(id INTEGER PRIMARY KEY, a);
INSERT INTO t VALUES(11,'x'),(12,'y');
