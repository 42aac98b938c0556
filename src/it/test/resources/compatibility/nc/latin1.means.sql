-- A text in Latin-1 is refused rather than changed; writes behind it wait.
-- error: UTF-8
-- error: not run
CREATE TABLE t(a);
INSERT INTO t VALUES('plain');
