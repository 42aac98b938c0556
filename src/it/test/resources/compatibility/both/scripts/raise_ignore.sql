-- Triggers that leave rows out, and conflicts that replace or skip.
CREATE TABLE t(id INTEGER PRIMARY KEY ON CONFLICT REPLACE, a TEXT NOT NULL ON CONFLICT IGNORE);
CREATE TRIGGER no_bad BEFORE INSERT ON t WHEN new.a LIKE 'bad%' BEGIN SELECT RAISE(IGNORE); END;
INSERT INTO t VALUES(1,'good'),(2,'bad one'),(3,NULL),(1,'better');
