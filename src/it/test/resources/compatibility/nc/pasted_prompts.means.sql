-- Copied from a terminal with its prompts: an error, and nothing is deleted.
-- error: near "sqlite": syntax error
CREATE TABLE t(a);
INSERT INTO t VALUES(1),(3);
