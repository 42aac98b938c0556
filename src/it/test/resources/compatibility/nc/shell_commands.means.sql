-- Commands of sqlite3 that only change how it prints stand in many scripts; the SQL between them runs.
CREATE TABLE u(a);
INSERT INTO u VALUES(1);
