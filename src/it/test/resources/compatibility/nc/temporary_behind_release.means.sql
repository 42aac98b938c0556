-- The same where a savepoint stands for BEGIN, and its RELEASE for COMMIT.
-- error: not run: it may rely on what line 3 made
CREATE TABLE t(a);
INSERT INTO t VALUES('x'),('y');
