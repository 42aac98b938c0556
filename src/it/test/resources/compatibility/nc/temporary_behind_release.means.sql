-- The same where a savepoint stands for BEGIN, and its RELEASE for COMMIT.
-- error: not run: it may depend on the temporary objects of line 3
CREATE TABLE t(a);
INSERT INTO t VALUES('x'),('y');
