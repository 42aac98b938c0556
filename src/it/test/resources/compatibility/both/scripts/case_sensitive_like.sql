-- A setting that changes what LIKE finds, and so what is deleted.
CREATE TABLE w(a TEXT);
INSERT INTO w VALUES('abc'),('ABC');
PRAGMA case_sensitive_like = ON;
DELETE FROM w WHERE a LIKE 'a%';
