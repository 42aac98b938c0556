-- Clean-ups of double rows with window functions and row values.
CREATE TABLE mail(address TEXT, at INT, PRIMARY KEY(address, at));
INSERT INTO mail VALUES('a',1),('a',2),('b',1),('b',5),('c',1);
DELETE FROM mail WHERE rowid NOT IN (SELECT min(rowid) FROM mail GROUP BY address);
INSERT INTO mail VALUES('a',9),('a',8);
DELETE FROM mail WHERE (address, at) IN (SELECT address, at FROM (SELECT address, at, row_number() OVER (PARTITION BY address ORDER BY at DESC) AS n FROM mail) WHERE n > 2);
