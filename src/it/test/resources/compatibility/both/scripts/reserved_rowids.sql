-- Rowids that were given by hand, negative ones and gaps.
CREATE TABLE r(a);
INSERT INTO r(rowid, a) VALUES(-5, 'x'),(100, 'y');
INSERT INTO r(a) VALUES('z');
DELETE FROM r WHERE rowid = 101;
INSERT INTO r(a) VALUES('gets it again');
UPDATE r SET rowid = 7 WHERE a = 'y';
