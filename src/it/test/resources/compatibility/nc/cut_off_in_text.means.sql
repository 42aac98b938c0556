-- A quote too many: what follows belongs to a text that never ends, and isn't run, as in sqlite3.
-- error: INSERT INTO u
CREATE TABLE u(a);
INSERT INTO u VALUES('whole');
